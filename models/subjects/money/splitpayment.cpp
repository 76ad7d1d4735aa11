#include "models/subjects/money/splitpayment.h"

#include "models/entry/paymentshares.h"
#include "models/tracker/valuetext.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Provides the translation context.
struct SplitPayment
{
    Q_DECLARE_TR_FUNCTIONS(SplitPayment)
};

/// Returns the spelling of \p label that \p amounts uses.
QString spellingIn(const QMap<QString, qint64> &amounts, const QString &label)
{
    const auto found = std::find_if(amounts.keyBegin(), amounts.keyEnd(), [&label](const QString &other) {
        return other.compare(label, Qt::CaseInsensitive) == 0;
    });
    return found == amounts.keyEnd() ? label : *found;
}

/// Gives \p entry the \p amounts, which are in thousandths by label.
void setLabelAmounts(EntryFields &entry, QMap<QString, qint64> amounts)
{
    amounts.removeIf([](const QMap<QString, qint64>::iterator &amount) { return *amount == 0; });
    entry.parts.clear();
    entry.label = amounts.size() == 1 ? amounts.firstKey() : QString();
    for (const auto &[label, thousandths] : amounts.asKeyValueRange()) {
        if (amounts.size() > 1 && !label.isEmpty())
            entry.parts.insert(label, shareAmount(thousandths));
    }
}

/// Returns the entries of \p entries that a user has typed as one entry, with the id of the first.
Result<Entry> typedPaymentOf(const Tracker &tracker, const QList<Entry> &entries)
{
    QList<EntryFields> parts;
    for (const Entry &entry : entries)
        parts += entry.fields;
    const auto combined = parts.size() == 1 ? std::optional(parts.first()) : combinedParts(tracker, parts);
    if (!combined)
        return Error{
            ErrorKind::InvalidArgument,
            SplitPayment::tr("The typed entries cannot be parts of one payment. Select other entries.")};
    Entry typed = entries.first();
    typed.fields = *combined;
    return typed;
}

} // namespace

Result<EntryFields, SplitProblem> withParts(const Tracker &tracker, EntryFields entry,
                                            const QList<TypedPart> &parts, const QLocale &locale)
{
    constexpr qsizetype maxParts = 30;
    const auto payment = paymentOf(tracker, entry);
    if (!payment || (payment->kind != PaymentKind::Spending && payment->kind != PaymentKind::Refund))
        return SplitProblem{
            0, SplitPayment::tr(
                   "Only spending or a refund can be split. Enter its whole amount, or remove the parts.")};
    if (parts.size() > maxParts)
        return SplitProblem{maxParts, SplitPayment::tr("A payment can have at most %1 parts.").arg(maxParts)};
    // The parts of a refund are negative like its amount, unless the user has omitted all signs.
    const auto isNegative = [](const TypedPart &part) { return part.amount && *part.amount < Decimal(); };
    const qint64 sign = payment->isReceived && std::ranges::any_of(parts, isNegative) ? -1 : 1;
    QMap<QString, qint64> amounts;
    qint64 sum = 0;
    qsizetype rest = -1;
    for (qsizetype index = 0; index < parts.size(); ++index) {
        const auto &[label, amount] = parts[index];
        if (label.toUcs4().size() > maximumLabelCodePoints)
            return SplitProblem{
                index,
                SplitPayment::tr("A label can have at most %1 characters.").arg(maximumLabelCodePoints)};
        if (!amount && std::exchange(rest, index) >= 0)
            return SplitProblem{
                index, SplitPayment::tr("Enter the amount of this part. Only one part can take the rest.")};
        amounts[spellingIn(amounts, label)] += amount.value_or(Decimal()).thousandths() * sign;
        sum += amount.value_or(Decimal()).thousandths() * sign;
    }
    const qint64 missing = payment->amount.thousandths() - sum;
    if (rest >= 0 ? missing < 0 : missing != 0) {
        const auto money = [&](qint64 thousandths) {
            return formatQuantity(*tracker.spendingField(), {shareAmount(thousandths), payment->currency},
                                  locale);
        };
        const QString text =
            missing > 0
                ? SplitPayment::tr("The parts add up to %1, which is %2 less than the payment. Correct an "
                                   "amount, or add a part for the rest.")
                : SplitPayment::tr(
                      "The parts add up to %1, which is %2 more than the payment. Correct an amount.");
        return SplitProblem{parts.size() - 1, text.arg(money(sum), money(std::abs(missing)))};
    }
    if (rest >= 0)
        amounts[spellingIn(amounts, parts[rest].label)] += missing;
    setLabelAmounts(entry, amounts);
    return entry;
}

QList<TypedPart> typedPartsOf(const Tracker &tracker, const EntryFields &entry)
{
    QList<TypedPart> parts;
    if (entry.parts.isEmpty())
        return parts;
    const qint64 amount = paymentOf(tracker, entry).value_or(Payment()).outflow();
    for (const auto shares = sharesOf(amount, entry.parts, entry.label); const PaymentShare &share : shares)
        parts.append({share.label, shareAmount(share.thousandths)});
    return parts;
}

QString labelsText(const Tracker &tracker, const EntryFields &entry, const QLocale &locale)
{
    const TrackerField *field = entry.parts.isEmpty() ? nullptr : tracker.spendingField();
    if (!field)
        return entry.parts.isEmpty() ? entry.label : entry.parts.keys().join(u", "_s);
    QStringList texts;
    for (const auto parts = typedPartsOf(tracker, entry); const auto &[label, amount] : parts)
        texts += (label.isEmpty() ? SplitPayment::tr("no label") : label) + u' ' +
                 formatValue(*field, {*amount, field->unit}, locale);
    if (!entry.label.isEmpty() && texts.size() == entry.parts.size()) // It labels no remainder.
        texts += entry.label;
    return texts.join(u" · "_s);
}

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

    setLabelAmounts(combined, amounts);
    whole->amount = *sum;
    return withPayment(tracker, combined, *whole);
}

Result<Entry> joinedPayment(const Tracker &tracker, QList<Entry> entries)
{
    const auto refuse = [](const QString &text) { return Error{ErrorKind::InvalidArgument, text}; };
    const auto first = paymentOf(tracker, entries.value(0).fields);
    bool isTransfer = false;
    for (const Entry &entry : std::as_const(entries)) {
        const auto payment = paymentOf(tracker, entry.fields);
        if (entries.size() < 2 || !first || !payment || entry.deleted || entry.fields.trackerId != tracker.id)
            return refuse(SplitPayment::tr("Select two payments of one tracker."));
        if (payment->isReceived != first->isReceived)
            return refuse(SplitPayment::tr("One payment was sent, and the other was received. If they are "
                                           "the two sides of a transfer, mark both as a transfer."));
        isTransfer = isTransfer || payment->kind == PaymentKind::Transfer;
    }
    // The last entry has the amount: an imported row, or else the entry with the later date.
    std::ranges::stable_sort(entries, std::less(), [](const Entry &entry) {
        return std::tuple(entry.hasImportedRow(), entry.id.isDerived(), entry.fields.recordedAt.sortKey());
    });
    const Entry other = entries.takeLast();
    if (entries.size() > 1 && (!other.hasImportedRow() || entries.last().hasImportedRow()))
        return refuse(SplitPayment::tr("Select two payments, or one imported payment and its typed parts."));
    TRY_ASSIGN(Entry kept, typedPaymentOf(tracker, entries));

    EntryFields &fields = kept.fields;
    Payment payment = *paymentOf(tracker, other.fields);
    payment.kind = isTransfer ? PaymentKind::Transfer : paymentOf(tracker, fields)->kind;
    fields = withPayment(tracker, fields, payment);
    if (fields.label.isEmpty() && fields.parts.isEmpty()) {
        fields.label = other.fields.label;
        fields.parts = other.fields.parts;
    }
    // The text of a row remains as the payee.
    if (fields.note.isEmpty() || (!other.id.isDerived() && !fields.note.contains(other.fields.note)))
        fields.note = fields.note.isEmpty() ? other.fields.note : fields.note + u"; "_s + other.fields.note;
    if (fields.note.toUcs4().size() > maximumNoteCodePoints)
        return refuse(SplitPayment::tr("The notes are too long for one entry. Shorten one of them."));
    if (!tracker.ownOccurrence(fields))
        fields.occurrence = other.fields.occurrence;
    if (other.hasImportedRow() && fields.importedRow.isNull()) {
        const bool isRow = other.id.isDerived();
        fields.importedRow = isRow ? other.id : other.fields.importedRow;
        fields.bookingDate = isRow ? other.fields.recordedAt.date() : other.fields.bookingDate;
        fields = withPayee(fields, payeeOf(other.fields));
    }
    for (const auto &[key, value] : other.fields.values.asKeyValueRange()) {
        const TrackerField *field = tracker.field(key);
        if (field && field != tracker.spendingField() && !field->isIncome && !fields.values.contains(key))
            fields.values.insert(key, value);
    }
    return kept;
}

} // namespace daybook
