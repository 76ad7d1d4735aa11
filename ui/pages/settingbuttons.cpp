#include "ui/pages/settingbuttons.h"

#include "models/subjects/subject.h"
#include "ui/actions/mainwindowactions.h"

#include <QAction>
#include <QHBoxLayout>
#include <QPushButton>

namespace daybook {

SettingButtons::SettingButtons(const MainWindowActions &actions, QWidget *parent)
    : QWidget(parent),
      m_actions(actions)
{
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins({});
    m_scheduleButton = addButton("scheduleButton", tr("Schedule…"));
    m_recurringButton =
        addButton("recurringEntriesButton", tr("Recurring Entries…"), actions.recurringEntries);
    m_budgetsButton = addButton("labelBudgetsButton", tr("Budgets…"), actions.labelBudgets);
    m_monthsButton = addButton("labelsByMonthButton", tr("By Month"), actions.labelsByMonth);
    m_monthsButton->setCheckable(true);
    connect(actions.labelsByMonth, &QAction::toggled, m_monthsButton, &QPushButton::setChecked);
    m_pricesButton = addButton("pricesButton", tr("Prices…"), actions.prices);
    m_advanceButton = addButton("advanceButton", tr("Advance…"), actions.advance);
    connect(m_scheduleButton, &QPushButton::clicked, this, &SettingButtons::scheduleRequested);
    hide();
}

QPushButton *SettingButtons::addButton(const char *name, const QString &text, QAction *action)
{
    auto *button = new QPushButton(text);
    button->setObjectName(QLatin1StringView(name));
    layout()->addWidget(button);
    if (action) {
        button->setToolTip(action->toolTip());
        connect(button, &QPushButton::clicked, action, &QAction::trigger);
    }
    return button;
}

void SettingButtons::setTracker(const std::optional<Tracker> &tracker)
{
    m_scheduleButton->setVisible(tracker && traitsOf(*tracker).hasPortions);
    m_recurringButton->setVisible(m_actions.recurringEntries->isVisible());
    m_budgetsButton->setVisible(m_actions.labelBudgets->isVisible());
    m_monthsButton->setVisible(m_actions.labelsByMonth->isVisible());
    // A car has a meter too, but its cost is in its entries. Most volumes, such as a drink, have no price.
    const bool isMeterOrPriced =
        tracker && std::ranges::any_of(tracker->visibleFields(), [&](const TrackerField &field) {
            return tracker->aggregationOf(field) == TrackerKind::Meter || isConsumption(*tracker, field) ||
                   !field.tariffs.isEmpty();
        });
    m_pricesButton->setVisible(isMeterOrPriced && !traitsOf(*tracker).leadsWithRatio);
    m_advanceButton->setVisible(m_actions.advance->isVisible());
    setHidden(std::ranges::all_of(findChildren<QPushButton *>(), &QWidget::isHidden));
}

} // namespace daybook
