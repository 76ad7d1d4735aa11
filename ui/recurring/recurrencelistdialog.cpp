#include "ui/recurring/recurrencelistdialog.h"

#include "models/calendar/datetimeformat.h"
#include "models/items/entrycolumns.h"
#include "models/subjects/money/splitpayment.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/screenfitter.h"

#include <QBoxLayout>
#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>
#include <QTreeWidget>

namespace daybook {

using namespace Qt::StringLiterals;

RecurrenceListDialog::RecurrenceListDialog(QWidget *parent)
    : QDialog(parent),
      m_list(new QTreeWidget),
      m_message(new InlineMessage),
      m_editButton(createIconButton("edit"_L1, tr("&Edit…"), tr("Change the selected recurring entry"))),
      m_endButton(
          createIconButton("delete"_L1, tr("S&top"), tr("End the schedule, and keep the existing entries")))
{
    setWindowTitle(tr("Recurring Entries"));
    QLabel *explanation = createWrappingLabel(
        tr("When one of these entries is due, the tracker and the Today page offer to add it."));
    QPushButton *addButton = createIconButton("add"_L1, tr("&Add…"), tr("Add a recurring entry"));
    addButton->setObjectName(u"addRuleButton"_s);
    m_editButton->setObjectName(u"editRuleButton"_s);
    m_endButton->setObjectName(u"endRuleButton"_s);
    m_list->setObjectName(u"ruleList"_s);
    m_list->setAccessibleName(windowTitle());
    m_list->setHeaderLabels({tr("Value"), tr("Repeats"), tr("Next"), tr("Description")});
    m_list->setRootIsDecorated(false);
    m_list->setAllColumnsShowFocus(true);

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    buttons->button(QDialogButtonBox::Close)->setAutoDefault(false);
    auto *row = new QHBoxLayout;
    for (QWidget *widget : QWidgetList{addButton, m_editButton, m_endButton, buttons})
        row->addWidget(widget);
    auto *column = new QVBoxLayout(this);
    column->addWidget(explanation);
    column->addWidget(m_list, 1);
    column->addWidget(m_message);
    column->addLayout(row);
    resize((QSize(44, 20) * fontMetrics().height()).boundedTo(availableClientArea(*this).size()));

    const auto edit = [this] { Q_EMIT editRequested(m_rules.at(m_list->currentIndex().row())); };
    connect(addButton, &QPushButton::clicked, this, [this] { Q_EMIT editRequested({}); });
    connect(m_editButton, &QPushButton::clicked, this, edit);
    connect(m_list, &QTreeWidget::activated, this, edit);
    connect(m_endButton, &QPushButton::clicked, this,
            [this] { Q_EMIT endRequested(Recurrence(m_rules.at(m_list->currentIndex().row()))); });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

void RecurrenceListDialog::setRules(const Tracker &tracker, const QList<Recurrence> &rules, QDate today)
{
    const int current = m_list->currentIndex().row();
    m_rules = rules;
    std::ranges::sort(m_rules, {}, [today](const Recurrence &rule) {
        return std::pair(rule.next(today.addDays(1)), rule.id);
    });
    m_list->clear();
    for (const Recurrence &rule : std::as_const(m_rules)) {
        const QList<Recurrence::Term> terms = rule.upcomingTerms(today);
        const auto &[entry, schedule, from] = terms.first();
        QStringList description{entry.note.simplified(), labelsText(tracker, entry, locale())};
        for (const Recurrence::Term &later : terms.sliced(1))
            description +=
                tr("From %1: %2")
                    .arg(dayText(later.from, today, locale()), readingsText(tracker, later.entry, locale()));
        description.removeAll(QString());
        auto *item = new QTreeWidgetItem(
            m_list, {readingsText(tracker, entry, locale()), scheduleText(schedule, locale()),
                     dayText(from, today, locale()), description.join(u" · "_s)});
        item->setToolTip(m_list->columnCount() - 1, plainToolTip(description.join(u'\n')));
    }
    const int line = fontMetrics().height();
    for (int row = 0; row < m_list->topLevelItemCount(); ++row)
        m_list->topLevelItem(row)->setSizeHint(m_list->columnCount() - 1, {0, line * 7 / 4});
    for (int column = 0; column + 1 < m_list->columnCount(); ++column) {
        m_list->resizeColumnToContents(column);
        m_list->setColumnWidth(column, m_list->columnWidth(column) + line);
    }
    m_list->setCurrentItem(
        m_list->topLevelItem(std::max(std::min(current, m_list->topLevelItemCount() - 1), 0)));
    m_editButton->setEnabled(!rules.isEmpty());
    m_endButton->setEnabled(!rules.isEmpty());
}

} // namespace daybook
