#pragma once

#include "models/subjects/subject.h"

namespace daybook {

/// A meter, whose readings give a consumption and its cost.
class MeterSubject : public Subject
{
    Q_DECLARE_TR_FUNCTIONS(MeterSubject)

public:
    using Subject::Subject;

    SettingText settingText(const SubjectSetting &setting, const Tracker &tracker,
                            const QLocale &locale) const override;
    Result<void> addStatistics(TrackerStatistics &statistics, ReadingSource &source) const override;
    QList<Figure> figures(const FigureBuilder &builder) const override;
    Result<void> addSummary(TrackerSummary &summary, ReadingSource &source, const TrackerView &view,
                            const Calendar &calendar) const override;
    SummaryText describe(const Tracker &tracker, const TrackerSummary &summary,
                         const QLocale &locale) const override;
};

} // namespace daybook
