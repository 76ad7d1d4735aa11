#include "models/subjects/money/cashflow.h"

namespace daybook {

namespace {

bool isIncomeFor(const TrackerField &field, const TrackerField &spending)
{
    return field.isIncome && spending.accepts(field.unit);
}

} // namespace

std::optional<CashFlow> cashFlowOf(const Tracker &tracker, const Bucket &bucket)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    if (!tracker.hasIncome() || !tracker.spendingField() ||
        tracker.spendingField()->key != fields.first().key)
        return {};
    const Rational sign(fields.first().spendingSign < 0 ? -1 : 1);
    CashFlow flow{bucket.fields.first().total.value_or(Rational()) * sign, {}};
    for (qsizetype i = 0; i < fields.size(); ++i) {
        if (isIncomeFor(fields[i], fields.first()))
            flow.income = flow.income + bucket.fields[i].total.value_or(Rational());
    }
    return flow;
}

void addIncomeOmissions(TrackerStatistics &statistics)
{
    if (!cashFlowOf(statistics.tracker, statistics.overall))
        return;
    const QList<TrackerField> fields = statistics.tracker.visibleFields();
    for (qsizetype index = 0; const TrackerField &field : fields) {
        const qint64 count = statistics.overall.fields.at(index++).count;
        if (count > 0 && field.isIncome && !isIncomeFor(field, fields.first()))
            statistics.omissions.append({Omission::Kind::Income, field.key, field.unit, count});
    }
}

} // namespace daybook
