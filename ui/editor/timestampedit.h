#pragma once

#include "sync/core/offsetdatetime.h"

#include <QWidget>

class QComboBox;
class QDateTimeEdit;
class QLabel;
class QTimer;
class QToolButton;

namespace daybook {

/// Edits the time of an entry as wall-clock time.
///
/// The widget either follows the clock until the user edits it, or shows a given time. An unedited time keeps
/// its milliseconds and UTC offset. If a time occurs twice at the end of daylight saving time, the user can
/// select the occurrence.
class TimestampEdit final : public QWidget
{
    Q_OBJECT

public:
    explicit TimestampEdit(QWidget *parent = nullptr);

    /// Sets the source of the current time. Call this function first. \p clock must outlive the widget.
    void setClock(const Clock &clock) { m_clock = &clock; }

    /// Shows the current time and updates it every minute until the user edits the field.
    void followClock();
    /// Shows \p recordedAt and hides the button that selects the current time.
    void setRecordedAt(const OffsetDateTime &recordedAt);
    /// Returns the time. Fails with InvalidTime if the time is skipped at the start of daylight saving time.
    Result<OffsetDateTime> recordedAt() const;

    /// Sets the accessible name of the inner date and time field, which receives the focus.
    void setEditorAccessibleName(const QString &name);

private:
    void display(const OffsetDateTime &recordedAt);
    void updateCandidates();
    void stopFollowingClock();
    void tick();

    const Clock *m_clock = nullptr;
    QDateTimeEdit *m_edit;
    QLabel *m_offset;
    QComboBox *m_occurrence; ///< Selects an element of m_candidates.
    QToolButton *m_nowButton;
    QTimer *m_tickTimer;
    OffsetDateTime m_initial;
    QDateTime m_initialDateTime;
    QList<OffsetDateTime> m_candidates; ///< The instants that match the wall-clock time: none, one or two.
};

} // namespace daybook
