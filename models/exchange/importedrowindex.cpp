#include "models/exchange/importedrowindex.h"

#include <DaybookSync/RecordStore>

namespace daybook {

Result<void> ImportedRowIndex::lookUp(const QList<ImportedEntry> &entries)
{
    QList<RecordId> ids;
    for (const ImportedEntry &entry : entries) {
        if (entry.source)
            ids += *entry.id;
    }
    TRY_ASSIGN(const QList<IdState> states, m_store.idStates(ids));
    m_usedIds.clear();
    for (qsizetype i = 0; i < ids.size(); ++i) {
        if (states[i] != IdState::Unused)
            m_usedIds.insert(ids[i], states[i]);
    }
    return {};
}

Result<ImportedRowIndex::State> ImportedRowIndex::stateOf(const RecordId &id) const
{
    const IdState state = m_usedIds.value(id, IdState::Unused);
    if (state != IdState::Deleted)
        return state == IdState::Present ? State::Present : State::Unknown;
    TRY_ASSIGN(const auto revisions, m_store.revisions(id));
    return !revisions.isEmpty() && revisions.first().reason == RevisionReason::BulkInsertUndone
               ? State::Undone
               : State::Deleted;
}

void ImportedRowIndex::addRevision(const RecordId &id, const Fields &fields)
{
    if (m_matchedIds.contains(id))
        return;
    const EntryFields entry = EntryFields::from(fields);
    const auto &[instant, offset] = entry.recordedAt;
    const Candidate candidate{id, entry.trackerKey, entry.note, entry.values};
    m_byInstant.insert({entry.value.value_or(Decimal()).thousandths(), toEpochMilliseconds(instant)},
                       candidate);
    m_usedTimes += {entry.trackerKey, toEpochMilliseconds(instant)};
    const Instant clockTime = instant + offset;
    // Version 1.0 stored a date without a time as the start of the day.
    if (!id.isDerived() || clockTime == std::chrono::floor<std::chrono::days>(clockTime))
        m_byClockTime.insert({entry.value.value_or(Decimal()).thousandths(), toEpochMilliseconds(clockTime)},
                             candidate);
}

Result<bool> ImportedRowIndex::takeSimilarEntry(const ImportedEntry &entry)
{
    TRY(loadCandidates());
    if (m_byInstant.isEmpty())
        return false;
    const EntryFields fields = EntryFields::from(entry.fields);
    const QString text = (entry.source->text + fields.note).simplified();
    for (const auto &[candidates, time] :
         {std::pair(&m_byInstant, fields.recordedAt.instant), {&m_byClockTime, entry.source->clockTime}}) {
        const auto [begin, end] =
            std::as_const(*candidates)
                .equal_range({fields.value.value_or(Decimal()).thousandths(), toEpochMilliseconds(time)});
        const auto match = std::find_if(begin, end, [&](const Candidate &candidate) {
            return !m_matchedIds.contains(candidate.id) &&
                   candidate.fits(fields, text, entry.source->isMoney);
        });
        if (match != end) {
            m_matchedIds += match->id;
            return true;
        }
    }
    const qint64 instant = toEpochMilliseconds(fields.recordedAt.instant);
    const qint64 value = fields.value.value_or(Decimal()).thousandths();
    const bool isSuspect = entry.source->isMoney ? m_byInstant.contains({value, instant}) ||
                                                       m_byInstant.contains({-value, instant})
                                                 : m_usedTimes.contains({fields.trackerKey, instant});
    m_possibleDuplicateCount += isSuspect ? 1 : 0;
    return false;
}

bool ImportedRowIndex::Candidate::fits(const EntryFields &entry, const QString &rowText, bool isMoney) const
{
    for (const auto &[key, value] : values.asKeyValueRange()) {
        if (entry.values.value(key, value) != value)
            return false;
    }
    const bool isSameTracker = foldTrackerKey(trackerKey) == foldTrackerKey(entry.trackerKey);
    // The user may have extended the note in the file. Equal payments with different ids come from different
    // accounts or transactions.
    if (id.isDerived())
        return isSameTracker &&
               (note == entry.note ? !isMoney : note.contains(entry.note) || entry.note.contains(note));
    // Version 0.1 used one text column as the note, and another or none as the category.
    return note.isEmpty() ? isSameTracker || rowText.contains(trackerKey.simplified())
                          : rowText.contains(note.simplified());
}

Result<void> ImportedRowIndex::loadCandidates()
{
    if (std::exchange(m_hasCandidates, true))
        return {};
    TRY_ASSIGN(RecordCursor cursor, m_store.cursor(Query(entryCollection().name)));
    for (;;) {
        TRY_ASSIGN(const bool hasRecord, cursor.next());
        if (!hasRecord)
            return {};
        TRY_ASSIGN(const Record record, cursor.record());
        addRevision(record.id, record.fields);
    }
}

} // namespace daybook
