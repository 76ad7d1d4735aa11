#include "ui/subjects/money/labelbudgetdialog.h"

#include "models/calendar/datetimeformat.h"
#include "models/subjects/money/labelbudget.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/textsearch.h"
#include "ui/editor/entryvalidation.h"
#include "ui/editor/suggestionedit.h"
#include "ui/editor/valueedit.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/screenfitter.h"

#include <QBoxLayout>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

LabelBudgetDialog::LabelBudgetDialog(const Tracker &tracker, QDate start, const QStringList &labels,
                                     QWidget *parent)
    : TrackerDialog(tr("Budgets by Label"), tr("&Save"), parent),
      m_tracker(tracker),
      m_field(tracker.visibleFields().constFirst()),
      m_budgets(currentLabelBudgets(m_field)),
      m_start(start),
      m_labels(labels),
      m_grid(new QGridLayout)
{
    addWidget(
        createWrappingLabel(tr("Changes apply from %1, and earlier periods keep their budgets. To remove a "
                               "budget, clear its amount.")
                                .arg(locale().toString(start, dateFormat(locale())))));
    m_grid->addWidget(new QLabel(tr("Label")), 0, 0);
    m_grid->addWidget(new QLabel(tr("Budget")), 0, 1);
    m_grid->setColumnStretch(0, 1);

    QPushButton *addButton =
        createIconButton("add"_L1, tr("&Add Budget"), tr("Add a budget for another label"));
    addButton->setObjectName(u"addBudgetButton"_s);
    addRows(m_grid, addButton);
    for (const Target &budget : std::as_const(m_budgets))
        addRow(budget);
    addRow({});
    setTabOrder(m_rows.last().amount, addButton);
    m_rows.last().label->setFocus();
    resize((QSize(30, 20) * fontMetrics().height()).boundedTo(availableClientArea(*this).size()));

    connect(this, &TrackerDialog::submitted, this, &LabelBudgetDialog::save);
    connect(addButton, &QPushButton::clicked, this, [this] {
        addRow({});
        m_rows.last().label->show();
        m_rows.last().label->setFocus();
    });
}

void LabelBudgetDialog::addRow(const Target &budget)
{
    const Row row{new SuggestionEdit, new ValueEdit, new QLabel};
    row.label->setObjectName(u"budgetLabelEdit"_s);
    row.label->setAccessibleName(tr("Label"));
    row.label->setSuggestions(m_labels);
    row.label->setText(budget.label);
    row.amount->setObjectName(u"budgetAmountEdit"_s);
    row.amount->setAccessibleName(tr("Budget"));
    row.amount->setUnit(unitSymbol(m_field.unit, locale()));
    row.amount->setText(amountText(budget));
    const int gridRow = static_cast<int>(m_rows.size()) + 1;
    m_grid->addWidget(row.label, gridRow, 0);
    m_grid->addWidget(row.amount, gridRow, 1);
    m_grid->addWidget(row.period, gridRow, 2);
    if (!m_rows.isEmpty())
        setTabOrder(m_rows.last().amount, row.label);
    setTabOrder(row.label, row.amount);
    connect(row.label, &QLineEdit::textChanged, this, &LabelBudgetDialog::updatePeriods);
    connect(row.amount, &QLineEdit::textChanged, this, &LabelBudgetDialog::updatePeriods);
    m_rows += row;
    updatePeriods();
}

QString LabelBudgetDialog::amountText(const Target &budget) const
{
    return budget.maximum ? formatValue(m_field, *budget.maximum, locale()) : QString();
}

/// Returns the stored budget that \p row shows, or no value if the row is new or edited.
std::optional<Target> LabelBudgetDialog::unchangedBudget(const Row &row) const
{
    const auto stored = m_budgets.constFind(foldCase(cleanText(*row.label)));
    if (stored == m_budgets.cend() || amountText(*stored) != row.amount->text())
        return {};
    return *stored;
}

/// An unchanged budget keeps its period, even if the tracker now has another one.
void LabelBudgetDialog::updatePeriods()
{
    for (const Row &row : std::as_const(m_rows)) {
        const std::optional<Target> stored = unchangedBudget(row);
        const PeriodUnit period = stored ? stored->period : labelBudgetPeriod(m_tracker);
        row.period->setText(period == PeriodUnit::Week ? tr("per week") : tr("per month"));
        row.amount->setAccessibleDescription(row.period->text());
    }
}

void LabelBudgetDialog::save()
{
    Tracker edited = m_tracker;
    QSet<QString> keptKeys;
    for (const Row &row : std::as_const(m_rows)) {
        if (cleanText(*row.amount).isEmpty())
            continue;
        const QString label = cleanText(*row.label);
        if (keptKeys.contains(foldCase(label)))
            return showMessage(tr("“%1” has two budgets. Clear the amount of one of them.").arg(label),
                               row.label);
        keptKeys.insert(foldCase(label));
        if (unchangedBudget(row))
            continue;
        const auto limit = validateValue(m_field, row.amount->text(), locale());
        if (!limit)
            return showMessage(limit.error().text, row.amount);
        if (const auto result = setLabelBudget(edited, label, *limit, m_start); !result) {
            if (limit->number <= Decimal())
                return showMessage(result.error().detail, row.amount);
            return showMessage(result.error().detail, row.label);
        }
    }
    for (const auto &[key, budget] : std::as_const(m_budgets).asKeyValueRange()) {
        if (keptKeys.contains(key))
            continue;
        if (const auto result = setLabelBudget(edited, budget.label, std::nullopt, m_start); !result)
            return showMessage(result.error().detail);
    }
    Q_EMIT saveRequested(edited);
}

} // namespace daybook
