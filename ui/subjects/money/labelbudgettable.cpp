#include "ui/subjects/money/labelbudgettable.h"

#include "models/figures/targettext.h"

#include <QCoreApplication>

namespace daybook {

struct LabelBudgetTable
{
    Q_DECLARE_TR_FUNCTIONS(LabelBudgetTable)
};

PageTable labelBudgetTable(const TrackerStatistics &statistics, const QColor &color, const QLocale &locale)
{
    PageTable table{LabelBudgetTable::tr("Budgets by Label"),
                    {{LabelBudgetTable::tr("Label")},
                     {LabelBudgetTable::tr("Spending"), Qt::AlignRight},
                     {},
                     {LabelBudgetTable::tr("Budget")}}};
    const TrackerField field = statistics.tracker.visibleFields().constFirst();
    for (const LabelTotal &label : statistics.labels) {
        if (!label.hasBudget())
            continue;
        const bool isExceeded = label.budget && label.budget->isExceeded();
        const PageTable::Cell state =
            PageTable::Cell::marked(labelBudgetText(field, label, locale), isExceeded ? 1 : 0);
        PageTable::Cell bar{QString(), isExceeded ? state.color : color};
        if (label.budget)
            bar.barPercentage = label.budget->percentage();
        table.rows.append({{label.label}, {labelAmountText(field, label, locale)}, bar, state});
    }
    return table;
}

} // namespace daybook
