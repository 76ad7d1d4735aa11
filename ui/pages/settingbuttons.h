#pragma once

#include "models/tracker/tracker.h"

#include <QWidget>

class QPushButton;

namespace daybook {

struct MainWindowActions;

/// Offers the schedule, the recurring entries, the budgets, the labels by month, the prices and the advance
/// of a tracker on its page. It is hidden if the tracker can have none of them.
class SettingButtons final : public QWidget
{
    Q_OBJECT

public:
    /// The buttons trigger \p actions, which must outlive the widget.
    explicit SettingButtons(const MainWindowActions &actions, QWidget *parent = nullptr);

    /// Shows the buttons for \p tracker. Call MainWindowActions::updateForTracker() first.
    void setTracker(const std::optional<Tracker> &tracker);

Q_SIGNALS:
    void scheduleRequested();

private:
    QPushButton *addButton(const char *name, const QString &text, QAction *action = nullptr);

    const MainWindowActions &m_actions;
    QPushButton *m_scheduleButton = nullptr;
    QPushButton *m_recurringButton = nullptr;
    QPushButton *m_budgetsButton = nullptr;
    QPushButton *m_monthsButton = nullptr;
    QPushButton *m_pricesButton = nullptr;
    QPushButton *m_advanceButton = nullptr;
};

} // namespace daybook
