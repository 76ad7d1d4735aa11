#pragma once

#include "models/subjects/subject.h"

namespace daybook {

/// A meter, whose readings give a consumption and its cost.
class MeterSubject : public Subject
{
    Q_DECLARE_TR_FUNCTIONS(MeterSubject)

public:
    using Subject::Subject;

    QList<Figure> figures(const FigureBuilder &builder) const override;
    SummaryText describe(const Tracker &tracker, const TrackerSummary &summary,
                         const QLocale &locale) const override;
};

} // namespace daybook
