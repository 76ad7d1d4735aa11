#pragma once

#include "models/statistics/statistics.h"

#include <QWidget>

class QLabel;
class QLineEdit;
class QPushButton;

namespace daybook {

class IconLabel;
class InlineMessage;

/// Shows the state of one tracker on the OverviewPage, with an input for a new entry.
///
/// The height depends only on the definition of the tracker and on an error message, not on the summary.
class TrackerCard final : public QWidget
{
    Q_OBJECT

public:
    explicit TrackerCard(QWidget *parent = nullptr);

    const Tracker &tracker() const { return m_tracker; }
    /// \p summary is empty while it is being loaded. Keeps the input.
    void setTracker(const Tracker &tracker, const std::optional<TrackerSummary> &summary);

    QString text() const; ///< the input, without surrounding spaces
    void clear();
    void showError(const QString &text);
    /// Puts the controls of this card after \p previous in the tab order, and returns the last of them.
    QWidget *appendToTabOrder(QWidget *previous);
    void focusInput(); ///< Focuses the input for the values.

Q_SIGNALS:
    /// Emitted for valid input. The time of \p fields is not set.
    void addRequested(const daybook::EntryFields &fields);
    void clicked(); ///< Emitted for a click outside the controls.

protected:
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;

private:
    void setupUi();
    void updateInput();
    void submit();
    QString invalidInputText() const;

    Tracker m_tracker;
    Tracker m_typedFor; ///< the definition when the typing began; another device can change the units
    TrackerSummary m_summary;
    QWidget *m_dotArea;
    QWidget *m_sparklineArea;
    QWidget *m_progressArea;
    QLabel *m_name;
    IconLabel *m_syncIcon;
    QLabel *m_value;
    QLabel *m_age;
    QLabel *m_target;
    QLabel *m_streak;
    QLineEdit *m_input;
    QPushButton *m_addButton;
    InlineMessage *m_message;
};

} // namespace daybook
