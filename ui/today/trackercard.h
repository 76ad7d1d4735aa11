#pragma once

#include "models/subjects/subject.h"

#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;

namespace daybook {

class ChoiceButtons;
class EntryLookup;
class HabitStrip;
class IconLabel;
class InlineMessage;
class SuggestionEdit;

/// Shows the state of one tracker on the TodayPage, with the inputs that suit its subject: the days of a
/// habit, the points of a rating, or a text field.
///
/// The height depends only on the definition of the tracker and on an error message, not on the summary.
class TrackerCard final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the card.
    explicit TrackerCard(const Clock &clock, QWidget *parent = nullptr);

    const Tracker &tracker() const { return m_tracker; }
    /// \p summary is empty while it is being loaded. Keeps the input.
    void setTracker(const Tracker &tracker, const std::optional<TrackerSummary> &summary);

    /// Sets the source of the suggested labels. \p lookup may be null and is not owned.
    void setLookup(const EntryLookup *lookup) { m_lookup = lookup; }

    QString text() const;       ///< the input, without surrounding spaces
    QString valuesText() const; ///< text() with the check mark EntryStyle::cardCheckKey
    void clear();
    void showError(const QString &text);
    /// Puts the controls of this card after \p previous in the tab order, and returns the last of them.
    QWidget *appendToTabOrder(QWidget *previous);
    void focusInput(); ///< Focuses the input for the values.
    /// Returns true if the input may get the focus without a user action, because no single key records an
    /// entry.
    bool isSafeToFocus() const
    {
        return (!isRating() || traitsOf(m_tracker).isMainlyNote) && !isRecordedByOneKey(m_tracker);
    }

Q_SIGNALS:
    /// Emitted for valid input. The time of \p fields is not set.
    void addRequested(const daybook::EntryFields &fields);
    void dayCheckRequested(QDate day, bool isChecked);
    void clicked(); ///< Emitted for a click outside the controls.

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;

private:
    void setupUi();
    void updateInput();
    bool isRating() const;
    QString label() const;
    void submit();
    void submitRating(int index);
    void explainInvalidInput();

    const Clock &m_clock;
    Tracker m_tracker;
    Tracker m_typedFor; ///< the definition when the typing began; another device can change the units
    TrackerSummary m_summary;
    EntryStyle m_style;
    const EntryLookup *m_lookup = nullptr;
    IconLabel *m_icon;
    QWidget *m_sparklineArea;
    QWidget *m_progressArea;
    QLabel *m_name;
    IconLabel *m_syncIcon;
    QLabel *m_value;
    QLabel *m_age;
    QLabel *m_target;
    QLabel *m_reading; ///< shows how a duration or a calculation is read
    HabitStrip *m_days;
    ChoiceButtons *m_choices; ///< the points of a rating, the suggested labels, or a check mark
    int m_chosenIndex = -1;   ///< in `m_choices`; for a rating, the last one of today
    QLineEdit *m_input;
    SuggestionEdit *m_label;
    QPushButton *m_addButton;
    InlineMessage *m_message;
};

} // namespace daybook
