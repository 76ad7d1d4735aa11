#include "ui/trackers/trackerchoicedialog.h"

#include "ui/presentation/theme.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/dialogsize.h"

#include <QLabel>
#include <QPushButton>
#include <QTreeWidget>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

TrackerChoiceDialog::TrackerChoiceDialog(const QString &title, const QString &acceptText,
                                         const QString &prompt, const QList<Choice> &choices, QWidget *parent)
    : TrackerDialog(title, acceptText, parent),
      m_choices(choices),
      m_list(new QTreeWidget)
{
    addWidget(createWrappingLabel(prompt));
    addWidget(m_list, 1);

    m_list->setObjectName(u"choiceList"_s);
    m_list->setAccessibleName(prompt);
    m_list->setColumnCount(2);
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setAllColumnsShowFocus(true);
    const int rowHeight = fontMetrics().height() + 12;
    int titleWidth = 0;
    for (const Choice &choice : choices) {
        auto *item = new QTreeWidgetItem(m_list, {choice.tracker.title(), choice.description});
        item->setData(0, Qt::UserRole, choice.id);
        item->setData(0, Qt::AccessibleDescriptionRole, choice.description);
        item->setIcon(0, trackerIcon(choice.tracker, palette()));
        item->setSizeHint(0, {0, rowHeight});
        item->setForeground(1, palette().placeholderText());
        item->setToolTip(1, plainToolTip(choice.description));
        titleWidth = std::max(titleWidth, fontMetrics().horizontalAdvance(choice.tracker.title()));
    }
    m_list->setColumnWidth(0, std::min(titleWidth + 48, 320));
    m_list->setCurrentItem(m_list->topLevelItem(0));
    m_list->setHidden(choices.isEmpty());
    m_list->setFocus();
    acceptButton().setEnabled(!choices.isEmpty());
    connect(m_list, &QTreeWidget::currentItemChanged, this, &TrackerChoiceDialog::choiceChanged);
    connect(m_list, &QTreeWidget::doubleClicked, &acceptButton(), &QPushButton::click);

    const int rowCount = static_cast<int>(choices.size());
    const int dialogHeight = choices.isEmpty() ? 0 : std::clamp(rowCount * rowHeight + 100, 300, 440);
    resize(600, dialogHeight);
}

const TrackerChoiceDialog::Choice &TrackerChoiceDialog::choice() const
{
    return m_choices[m_list->currentIndex().row()];
}

void TrackerChoiceDialog::showEvent(QShowEvent *event)
{
    TrackerDialog::showEvent(event);
    growToFit(*this);
}

} // namespace daybook
