#pragma once

#include "models/statistics/statistics.h"
#include "models/tracker/editing/unitcorrection.h"
#include "sync/internal/widgets/inlinemessage.h"

namespace daybook {

/// Names the data that the figures of a tracker leave out, and offers to correct its unit.
class OmissionNotice final : public InlineMessage
{
    Q_OBJECT

public:
    explicit OmissionNotice(QWidget *parent = nullptr);

    /// Hides the notice if \p omissions is empty.
    void setOmissions(const Tracker &tracker, const QList<Omission> &omissions);

Q_SIGNALS:
    /// Requests to propose \p corrections to the user.
    void correctionRequested(const QList<daybook::UnitCorrection> &corrections);

private:
    QList<UnitCorrection> m_corrections;
};

} // namespace daybook
