#include "models/subjects/money/splitpayment.h"

#include "models/entry/paymentshares.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns the spelling of \p label that \p amounts uses.
QString spellingIn(const QMap<QString, qint64> &amounts, const QString &label)
{
    const auto found = std::find_if(amounts.keyBegin(), amounts.keyEnd(), [&label](const QString &other) {
        return other.compare(label, Qt::CaseInsensitive) == 0;
    });
    return found == amounts.keyEnd() ? label : *found;
}

} // namespace

std::optional<EntryFields> combinedParts(const Tracker &tracker, const QList<EntryFields> &entries)
{
    EntryFields combined = entries.value(0);
    std::optional<Payment> whole = paymentOf(tracker, combined);
    QMap<QString, qint64> amounts;
    QStringList notes;
    qint64 total = 0;
    for (const EntryFields &entry : entries) {
        const auto payment = paymentOf(tracker, entry);
        if (!whole || !payment || payment->kind != whole->kind || payment->isReceived != whole->isReceived ||
            payment->currency != whole->currency ||
            (entry.occurrence && combined.occurrence && entry.occurrence != combined.occurrence))
            return {};
        total += payment->amount.thousandths();
        for (const auto shares = sharesOf(payment->amount.thousandths(), entry.parts, entry.label);
             const PaymentShare &share : shares)
            amounts[spellingIn(amounts, share.label)] += share.thousandths;
        if (!entry.note.isEmpty() && !notes.contains(entry.note))
            notes += entry.note;
        if (entry.occurrence)
            combined.occurrence = entry.occurrence;
    }
    const auto sum = Decimal::fromThousandths(total);
    combined.note = notes.join(u"; "_s);
    if (!whole || !sum || combined.note.toUcs4().size() > maximumNoteCodePoints)
        return {};

    combined.parts.clear();
    combined.label = amounts.size() == 1 ? amounts.firstKey() : QString();
    for (const auto &[label, thousandths] : amounts.asKeyValueRange()) {
        if (amounts.size() > 1 && !label.isEmpty())
            combined.parts.insert(label, Decimal::fromThousandths(thousandths).value_or(Decimal()));
    }
    whole->amount = *sum;
    return withPayment(tracker, combined, *whole);
}

} // namespace daybook
