#include "models/statistics/payment.h"

#include <QCoreApplication>

namespace daybook {

namespace {

/// Returns the keys of the income fields in the currency of the spending field, which must exist.
QStringList incomeKeys(const Tracker &tracker)
{
    QStringList keys;
    for (const TrackerField &field : tracker.fields) {
        if (field.isIncome && !field.isHidden &&
            unitSymbol(field.unit) == unitSymbol(tracker.spendingField()->unit))
            keys += field.key;
    }
    return keys;
}

} // namespace

std::optional<Payment> paymentOf(const Tracker &tracker, const EntryFields &entry)
{
    const TrackerField *spending = tracker.spendingField();
    if (!spending)
        return {};
    const auto amountOf = [&](const QString &key) {
        return tracker.valueOf(entry, key).value_or(Quantity()).number.thousandths();
    };
    const qint64 spent = amountOf(spending->key) * (spending->spendingSign < 0 ? -1 : 1);
    qint64 income = 0;
    for (const QStringList keys = incomeKeys(tracker); const QString &key : keys)
        income += amountOf(key);
    const auto amount = Decimal::fromThousandths(std::abs(spent) + income);
    if (!amount || income < 0 || (spent == 0) == (income == 0))
        return {};
    using enum PaymentKind;
    return Payment{income > 0 ? Income : spent > 0 ? Spending : Refund, *amount};
}

EntryFields withPaymentKind(const Tracker &tracker, EntryFields entry, PaymentKind kind)
{
    const auto payment = paymentOf(tracker, entry);
    if (!payment || payment->kind == kind)
        return entry;
    const TrackerField &spending = *tracker.spendingField();
    const QStringList keys = incomeKeys(tracker) << spending.key;
    const bool isIncome = kind == PaymentKind::Income;
    if (isIncome && keys.size() == 1)
        return entry;
    const bool isNegative = !isIncome && (kind == PaymentKind::Spending) == (spending.spendingSign < 0);
    // Only the conversion of a unit can fail.
    for (const QString &key : keys)
        std::ignore = tracker.setValue(entry, key, {});
    std::ignore =
        tracker.setValue(entry, isIncome ? keys.first() : spending.key,
                         *Decimal::fromThousandths(payment->amount.thousandths() * (isNegative ? -1 : 1)));
    return entry;
}

Tracker withIncomeField(Tracker tracker)
{
    if (!incomeKeys(tracker).isEmpty())
        return tracker;
    const TrackerField spending = *tracker.spendingField();
    SeededRandom random(tracker.id().uuid().data1 + quint64(tracker.fields.size()));
    tracker.addField({.key = {},
                      .name = QCoreApplication::translate("TrackerTemplates", "Income"),
                      .unit = spending.unit,
                      .decimals = spending.decimals,
                      .aggregation = spending.aggregation,
                      .isIncome = true},
                     random);
    return tracker;
}

} // namespace daybook
