#include "models/checks/checkedentry.h"

#include "models/subjects/journal/notelimit.h"
#include "models/subjects/money/payment.h"
#include "models/subjects/money/paymentmatcher.h"
#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Normalizes those \p values that differ from \p original.
Result<void> checkValues(const Tracker &tracker, EntryValues &values, const EntryValues &original)
{
    for (auto value = values.begin(); value != values.end(); ++value) {
        if (original.contains(value.key()) && original.value(value.key()) == *value)
            continue;
        const TrackerField *field =
            value.key() == transferKey ? tracker.spendingField() : tracker.field(value.key());
        if (!field)
            return Error{ErrorKind::InvalidValue, u"%1 has no field \"%2\""_s.arg(tracker.name, value.key())};
        TRY_ASSIGN(*value, checkValue(*field, *value));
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

Result<void> parseValues(const Tracker &tracker, const QString &text, EntryFields &entry,
                         const QLocale &locale)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    const QStringList meanings = possibleMeanings(text, fields, locale);
    if (meanings.size() > 1)
        return Error{ErrorKind::InvalidValue, u"write either %1"_s.arg(meanings.join(" or "_L1))};
    const QStringList texts = splitValues(meanings.first(), fields);
    if (texts.size() > fields.size())
        return Error{
            ErrorKind::InvalidValue,
            u"%1 values were given, but the tracker has only %2"_s.arg(texts.size()).arg(fields.size())};
    EntryFields parsed = entry;
    for (qsizetype i = 0; i < fields.size(); ++i) {
        std::optional<Quantity> value;
        if (!texts.value(i).isEmpty() || (i == 0 && texts.join(QString()).isEmpty())) {
            TRY_ASSIGN(const Quantity typed, parseValue(fields.at(i), texts.at(i), locale));
            value = withTypedSign(tracker, fields.at(i).key, typed);
        }
        parsed.setValue(fields.at(i).key, value);
    }
    entry = parsed;
    return {};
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
    TRY(checkNoteLength(tracker, draft));
    TRY(entryCollection().check(draft));

    CheckedEntry checked(draft);
    if (isEdit && draft.values == before.values && draft.replacedReadings == before.replacedReadings &&
        draft.recordedAt == before.recordedAt)
        return checked;
    if (original) // The user has confirmed other values. A corrected transfer is marked as in withPayment().
        checked.m_fields.isConfirmed = before.value(transferKey) && !draft.value(transferKey);
    checked.m_question = subjectOf(tracker).findQuestion(tracker, draft, adjacent, !original);
    if (!checked.m_question)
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
