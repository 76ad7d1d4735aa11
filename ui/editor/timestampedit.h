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
class TimeEdit final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the widget.
    explicit TimeEdit(const Clock &clock, QWidget *parent = nullptr);

    void followClock();
    void setRecordedAt(const RecordedAt &recordedAt);
    /// InvalidTime where the clocks here skip what was typed (the start of summer time).
    Result<RecordedAt> recordedAt() const;

    void setAccessibleNames(const QString &time);

private:
    void display(const RecordedAt &recordedAt);
    void findMoments();
    void leaveClock();
    void tick();

    const Clock &m_clock;
    QDateTimeEdit *m_edit;
    QLabel *m_offset;
    QComboBox *m_which; ///< of m_moments
    QToolButton *m_now;
    QTimer *m_ticks;
    RecordedAt m_shown;
    QDateTime m_untouched;
    QList<RecordedAt> m_moments; ///< that the time can mean
};

} // namespace daybook
