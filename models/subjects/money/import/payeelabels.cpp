#include "models/subjects/money/import/payeelabels.h"

#include "models/entry/entryscan.h"
#include "models/store/entrystore.h"
#include "models/subjects/money/counterparty.h"

#include <limits>

using namespace Qt::StringLiterals;

namespace daybook {

Result<PayeeLabels> PayeeLabels::load(const EntryStore &store, const Tracker &tracker)
{
    // This covers many years of a household, and limits the memory.
    constexpr int maxEntries = 20'000;
    const Query all = EntryFilter{.trackerId = tracker.id}.toQuery();
    PayeeLabels labels;
    for (const QString &member : {u"label"_s, u"parts"_s}) {
        TRY_ASSIGN(RecordCursor cursor,
                   store.cursor(all.where(member, Query::NotEqual, {}).limit(maxEntries)));
        for (;;) {
            TRY_ASSIGN(const bool hasRecord, cursor.next());
            if (!hasRecord)
                break;
            TRY_ASSIGN(const Record record, cursor.record());
            if (!record.deleted)
                labels.add({record.id, EntryFields::from(record.fields)});
        }
    }
    return labels;
}

void PayeeLabels::add(const Entry &entry)
{
    const EntryFields &fields = entry.fields;
    if (!fields.label.isEmpty() || !fields.parts.isEmpty())
        insert(fields, {fields.recordedAt.sortKey(), fields.parts.isEmpty() ? fields.label : QString(),
                        entry.hasImportedRow() ? QDate() : fields.recordedAt.date()});
}

void PayeeLabels::choose(const EntryFields &row, const QString &label)
{
    // Of several choices, the last one in the file applies.
    insert(row, {std::numeric_limits<qint64>::max() / 2 + m_choiceCount++, label});
}

void PayeeLabels::insert(const EntryFields &entry, const Use &use)
{
    const Counterparty party = counterpartyOf(entry);
    if (party.words.isEmpty())
        return;
    for (const QString &key : {party.key(), party.words}) {
        const auto known = m_labels.find(key);
        if (known == m_labels.end())
            m_labels.insert(key, use);
        else if (use.typedDay.isValid() && use.typedDay == known->typedDay && use.label != known->label)
            known->label.clear(); // The user has typed the parts of one payment.
        else if (known->time < use.time || (known->time == use.time && use.label.isEmpty()))
            *known = use;
    }
}

QString PayeeLabels::labelFor(const EntryFields &entry) const
{
    if (m_labels.isEmpty() || !entry.parts.isEmpty())
        return {};
    // A text without an account number, such as a typed note, fits any account.
    const Counterparty party = counterpartyOf(entry);
    const QString otherKey = party.accounts.isEmpty() ? party.words : Counterparty{party.words, {}}.key();
    return m_labels.value(party.key(), m_labels.value(otherKey)).label;
}

} // namespace daybook
