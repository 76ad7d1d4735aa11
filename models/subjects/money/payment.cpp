#include "models/subjects/money/payment.h"

#include "models/subjects/subject.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns the keys of the income fields in the currency of the spending field, which must exist.
QStringList incomeKeys(const Tracker &tracker)
{
    QStringList keys;
    for (const TrackerField &field : tracker.fields) {
        if (field.isIncome && !field.isHidden && field.unit == tracker.spendingField()->unit)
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
    QSet<QString> currencies;
    const auto amountOf = [&](const QString &key) {
        const Quantity value = entry.values.value(key);
        if (value.number != Decimal())
            currencies += value.unit;
        return value.number.thousandths();
    };
    const int spendingSign = spending->spendingSign < 0 ? -1 : 1;
    const qint64 spent = amountOf(spending->key) * spendingSign;
    qint64 income = 0;
    for (const QStringList keys = incomeKeys(tracker); const QString &key : keys)
        income += amountOf(key);
    // An amount that Daybook 3.0 has added to a transfer counts in the figures, so it takes precedence.
    const qint64 sent = spent == 0 && income == 0 ? amountOf(transferKey) : 0;
    const auto amount = Decimal::fromThousandths(std::abs(spent) + income + std::abs(sent));
    if (!amount || income < 0 || int(spent != 0) + int(income != 0) + int(sent != 0) != 1 ||
        currencies.size() != 1)
        return {};
    const QString &currency = *currencies.cbegin();
    if (sent != 0)
        return Payment{PaymentKind::Transfer, *amount, currency, sent < 0};
    if (income > 0)
        return Payment{PaymentKind::Income, *amount, currency, true};
    if (spent > 0)
        return Payment{PaymentKind::Spending, *amount, currency};
    return Payment{PaymentKind::Refund, *amount, currency, true};
}

QString payeeOf(const EntryFields &entry) { return entry.payee.isEmpty() ? entry.note : entry.payee; }

EntryFields withPayee(EntryFields entry, const QString &text)
{
    const QList<uint> codePoints = text.simplified().toUcs4().mid(0, maximumPayeeCodePoints);
    const std::u32string payee(codePoints.cbegin(), codePoints.cend());
    entry.payee = text == entry.note ? QString() : QString::fromStdU32String(payee).trimmed();
    return entry;
}

QString payeeKey(const EntryFields &entry)
{
    static const QStringList checkWords =
        u"check|check no|check number|check paid|chk|cheque|cheque no|chq|chèque|chèque n|scheck|scheck nr|수표"_s
            .split(u'|');
    const QString payee = payeeOf(entry);
    const QString words = descriptionWords(payee);
    if (!checkWords.contains(words))
        return words;
    // A statement does not name the payee of a check, so only the same number means the same payee.
    const bool hasNumber = std::ranges::any_of(payee, [](QChar c) { return c.isDigit(); });
    return hasNumber ? payee.simplified().toCaseFolded() : QString();
}

QString descriptionWords(const QString &text)
{
    // An import calls this for each row, which takes too long with a regular expression.
    QString words;
    qsizetype start = 0; // of the last word
    bool hasDigit = false;
    for (const QString folded = text.toCaseFolded() + u' '; const QChar c : folded) {
        if (c.isLetterOrNumber() || c.isMark() || c.isSurrogate()) {
            words += c;
            hasDigit |= c.isDigit();
            continue;
        }
        if (std::exchange(hasDigit, false))
            words.truncate(start);
        else if (words.size() > start)
            words += u' ';
        start = words.size();
    }
    return words.isEmpty() ? text.simplified() : words.trimmed();
}

EntryFields withPaymentKind(const Tracker &tracker, EntryFields entry, PaymentKind kind)
{
    auto payment = paymentOf(tracker, entry);
    if (!payment || payment->kind == kind)
        return entry;
    payment->kind = kind;
    if (kind != PaymentKind::Transfer)
        payment->isReceived = kind != PaymentKind::Spending;
    return withPayment(tracker, std::move(entry), *payment);
}

EntryFields withEditableTransfer(const Tracker &tracker, const EntryFields &entry)
{
    const auto payment = paymentOf(tracker, entry);
    if (!payment || payment->kind != PaymentKind::Transfer)
        return entry;
    const PaymentKind received = pairedIncomeKey(tracker) ? PaymentKind::Income : PaymentKind::Refund;
    EntryFields editable =
        withPaymentKind(tracker, entry, payment->isReceived ? received : PaymentKind::Spending);
    editable.isConfirmed = entry.isConfirmed; // The user has corrected nothing yet.
    return editable;
}

EntryFields withPayment(const Tracker &tracker, EntryFields entry, const Payment &payment)
{
    const TrackerField &spending = *tracker.spendingField();
    const QStringList income = incomeKeys(tracker);
    if (payment.kind == PaymentKind::Income && income.isEmpty())
        return entry;
    // An import must not treat the next payment to this counterparty like an earlier transfer.
    entry.isConfirmed |= entry.value(transferKey) && payment.kind != PaymentKind::Transfer;
    for (const QStringList keys = income + QStringList{spending.key, transferKey}; const QString &key : keys)
        entry.values.remove(key);
    const auto set = [&](const QString &key, qint64 thousandths) {
        entry.values.insert(key, {*Decimal::fromThousandths(thousandths), payment.currency});
    };
    if (payment.kind == PaymentKind::Income)
        set(income.first(), payment.amount.thousandths());
    else if (payment.kind == PaymentKind::Transfer)
        set(transferKey, payment.outflow());
    else
        set(spending.key, spending.spendingSign < 0 ? -payment.outflow() : payment.outflow());
    return entry;
}

std::optional<QString> pairedIncomeKey(const Tracker &tracker)
{
    if (!traitsOf(tracker).hasPayments)
        return {};
    const QStringList keys = incomeKeys(tracker);
    return keys.isEmpty() ? std::nullopt : std::optional(keys.first());
}

Quantity withTypedSign(const Tracker &tracker, const QString &fieldKey, Quantity value)
{
    const TrackerField *spending = tracker.spendingField();
    if (spending && spending->key == fieldKey && spending->spendingSign < 0 && pairedIncomeKey(tracker))
        value.number = *Decimal::fromThousandths(-value.number.thousandths());
    return value;
}

TrackerField moneyField(const QString &key, const QString &name, const QLocale &locale)
{
    const QString currency = locale.currencySymbol(QLocale::CurrencyIsoCode);
    return {.key = key,
            .name = name,
            .unit = currency,
            .decimals = currencyDecimals(currency),
            .spendingSign = 1};
}

Tracker withIncomeField(Tracker tracker)
{
    if (!incomeKeys(tracker).isEmpty())
        return tracker;
    const TrackerField spending = *tracker.spendingField();
    SeededRandom random(qFromBigEndian<quint64>(tracker.id.uuid().data4) + quint64(tracker.fields.size()));
    tracker.addField({.key = {},
                      .name = QCoreApplication::translate("MoneySubject", "Income"),
                      .unit = spending.unit,
                      .decimals = spending.decimals,
                      .aggregation = spending.aggregation,
                      .isIncome = true},
                     random);
    return tracker;
}

} // namespace daybook
