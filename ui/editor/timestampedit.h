#pragma once

#include "sync/core/offsetdatetime.h"

#include <QWidget>

class QComboBox;
class QDateTimeEdit;
class QLabel;
class QTimer;
class QToolButton;

namespace daybook {

/// The time of an entry as its wall clock. Either it follows the clock ("now") until somebody types in it, or
/// it shows a given time, which stays as it is to the millisecond and with its offset unless it is edited. In
/// the hour that comes again when the clocks are put back it lets choose which one is meant.
class TimestampEdit final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the widget.
    explicit TimestampEdit(const Clock &clock, QWidget *parent = nullptr);

    void followClock();
    void setRecordedAt(const OffsetDateTime &recordedAt);
    /// InvalidTime where the clocks here skip what was typed (the start of summer time).
    Result<OffsetDateTime> recordedAt() const;

    void setEditorAccessibleName(const QString &name);

private:
    void display(const OffsetDateTime &recordedAt);
    void updateCandidates();
    void stopFollowingClock();
    void tick();

    const Clock &m_clock;
    QDateTimeEdit *m_edit;
    QLabel *m_offset;
    QComboBox *m_occurrence; ///< of m_moments
    QToolButton *m_nowButton;
    QTimer *m_tickTimer;
    OffsetDateTime m_initial;
    QDateTime m_initialDateTime;
    QList<OffsetDateTime> m_candidates; ///< that the time can mean
};

} // namespace daybook
