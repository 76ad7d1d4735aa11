#pragma once

#include "models/calendar/typeddatetime.h"
#include "models/entry/entrytime.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QLabel;
class QToolButton;

namespace daybook {

class DateTimeEdit;

/// Edits the time of an entry as wall-clock time.
///
/// The widget either follows the clock or shows a given time. An unedited time keeps
/// its milliseconds and UTC offset. If a time occurs twice at the end of daylight saving time, the user can
/// select the occurrence. The time of day is optional.
///
/// After followClock(), a date that is typed alone has no time. Otherwise it keeps the recorded time, which
/// appears in gray until the user selects "No time".
class TimestampEdit final : public QWidget
{
    Q_OBJECT

public:
    /// The input of the widget, which may be invalid.
    struct Draft
    {
        EntryTime initial;
        TypedDateTime previous;
        QString text;
        int occurrence;
        bool isKept;
    };

    /// \p clock must outlive the widget.
    explicit TimestampEdit(const Clock &clock, QWidget *parent = nullptr);

    /// Shows "Now" until the user chooses another time. After the first call, a button returns to "Now".
    void followClock();
    bool isFollowingClock() const { return m_isFollowingClock; }
    /// Returns true if the user wants the shown time for the next entry too.
    bool isKept() const;
    void setRecordedAt(const EntryTime &recordedAt);
    /// Returns the time. Fails with InvalidTime and a message for the user if the text is invalid, or if the
    /// time is skipped at the start of daylight saving time.
    Result<EntryTime> recordedAt() const;
    Draft draft() const;
    void setDraft(const Draft &draft);

Q_SIGNALS:
    void changed(); ///< Emitted after recordedAt() can have another date or time of day.

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void display(const EntryTime &recordedAt);
    bool handlePresetKey(const QKeyEvent &key);
    void completeWord(const QString &typed);
    void startEditing(int daysAgo);
    void setHasTime(bool hasTime);
    QList<EntryTime> candidatesFor(const TypedDateTime &typed) const;
    bool hasForeignOffset() const;
    void updateCandidates();
    void setFollowingClock(bool isFollowing);

    const Clock &m_clock;
    QComboBox *m_presets; ///< Replaces the other widgets while the widget follows the clock.
    DateTimeEdit *m_edit;
    QLabel *m_offset;
    QComboBox *m_occurrence; ///< Selects an element of m_candidates.
    QToolButton *m_nowButton;
    QToolButton *m_keepButton;
    QCheckBox *m_noTime;
    QString m_presetLetter; ///< the letter that has chosen a preset, until the next character is typed
    bool m_isFollowingClock = false;
    bool m_canFollowClock = false;
    EntryTime m_initial;
    QList<EntryTime> m_candidates; ///< The times that match the wall-clock time: none, one or two.
};

} // namespace daybook
