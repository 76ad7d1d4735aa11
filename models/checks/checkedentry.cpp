#include "models/checks/checkedentry.h"

#include "models/subjects/money/payment.h"
#include "models/subjects/money/paymentmatcher.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Normalizes those \p values that differ from \p original.
Result<void> checkValues(const Tracker &tracker, EntryValues &values, const EntryValues &original)
{
    for (auto value = values.begin(); value != values.end(); ++value) {
        if (original.contains(value.key()) && original.value(value.key()) == *value)
            continue;
        const TrackerField *field = tracker.field(value.key());
        if (!field)
            return Error{ErrorKind::InvalidValue, u"%1 has no field \"%2\""_s.arg(tracker.name, value.key())};
        TRY_ASSIGN(*value, checkValue(*field, *value));
    }
    return {};
}

/// Finds the bank row or the recurring entry that the typed \p draft probably repeats.
std::optional<UnusualValue> findSamePayment(const Tracker &tracker, const EntryFields &draft,
                                            const AdjacentEntries &adjacent)
{
    if (draft.occurrence || !paymentOf(tracker, draft))
        return {};
    const QList<Entry> typed{{{}, draft}};
    for (const QList<Entry> others = adjacent.earlier + adjacent.later; const Entry &other : others) {
        const bool repeatsRule = other.fields.occurrence && !matchPayments(tracker, {other}, typed).isEmpty();
        const bool repeatsRow = other.id.isDerived() && !matchPayments(tracker, typed, {other}).isEmpty();
        if (!repeatsRule && !repeatsRow)
            continue;
        if (const auto payment = paymentOf(tracker, other.fields))
            return UnusualValue{.reason = UnusualValue::Reason::SamePayment,
                                .field = *tracker.spendingField(),
                                .adjacentValue = {payment->amount, payment->currency},
                                .adjacentDate = other.fields.recordedAt.date()};
    }
    return {};
}

/// Finds the value for which findUnlikelyEntries() would mark both \p draft and the nearest of the entries
/// \p earlier. An unconfirmed typing error would otherwise make its repetition look usual.
std::optional<UnusualValue> findRepeatedTypingError(const Tracker &tracker, const EntryFields &draft,
                                                    const QList<Entry> &earlier)
{
    if (earlier.isEmpty())
        return {};
    QList<Entry> entries(earlier.crbegin(), earlier.crend());
    entries.append(Entry{{}, draft});
    const QList<UnlikelyEntry> unlikely = findUnlikelyEntries(tracker, entries);
    if (unlikely.size() < 2 || unlikely.last().entry != entries.last() ||
        unlikely[unlikely.size() - 2].entry != earlier.first() ||
        unlikely.last().value.reason == UnusualValue::Reason::SamePayment)
        return {};
    return unlikely.last().value;
}

} // namespace

Result<Quantity> checkValue(const TrackerField &field, const Quantity &value)
{
    const auto isWholeNumberIn = [thousandths = value.number.thousandths()](qint64 minimum, qint64 maximum) {
        return thousandths % 1000 == 0 && thousandths / 1000 >= minimum && thousandths / 1000 <= maximum;
    };
    if (field.type == FieldType::Rating && !isWholeNumberIn(1, field.ratingWords.size()))
        return Error{ErrorKind::InvalidValue,
                     u"a rating must be a whole number from 1 to %1"_s.arg(field.ratingWords.size())};
    if (field.type == FieldType::CheckMark && !isWholeNumberIn(0, 1))
        return Error{ErrorKind::InvalidValue, u"a check mark must be x, 1 or 0"_s};
    return field.normalized(value);
}

Result<CheckedEntry> checkEntry(EntryFields draft, const Tracker &tracker, const AdjacentEntries &adjacent,
                                const std::optional<EntryFields> &original)
{
    draft.trackerId = tracker.id;
    const bool isEdit = original && original->trackerId == tracker.id;
    const EntryFields before = isEdit ? *original : EntryFields();
    TRY(checkValues(tracker, draft.values, before.values));
    TRY(checkValues(tracker, draft.replacedReadings, before.replacedReadings));
    if (draft.values.isEmpty() && draft.note != before.note && draft.note.trimmed().isEmpty())
        draft.note.clear(); // White space alone is no entry.
    TRY(entryCollection().check(draft));

    CheckedEntry checked(draft);
    if (isEdit && draft.values == before.values && draft.replacedReadings == before.replacedReadings &&
        draft.recordedAt == before.recordedAt)
        return checked;
    if (original) // The user has confirmed other values.
        checked.m_fields.isConfirmed = false;
    checked.m_question = findUnusualValue(tracker, draft, adjacent);
    if (!checked.m_question)
        checked.m_question = findRepeatedTypingError(tracker, checked.m_fields, adjacent.earlier);
    if (!checked.m_question && !original)
        checked.m_question = findSamePayment(tracker, draft, adjacent);
    return checked;
}

CheckedEntry CheckedEntry::confirmed() const
{
    CheckedEntry entry(m_fields);
    entry.m_fields.isConfirmed = m_fields.isConfirmed || m_question;
    return entry;
}

} // namespace daybook
