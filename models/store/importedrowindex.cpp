#include "models/store/importedrowindex.h"

#include "sync/sql/statement.h"
#include "sync/store/storecontext.h"

using namespace Qt::StringLiterals;

namespace daybook {

Result<void> ImportedRowIndex::lookUp(const QList<ImportedEntry> &entries)
{
    constexpr qsizetype idsPerQuery = 50;
    m_usedIds.clear();
    QVariantList ids;
    for (const ImportedEntry &entry : entries) {
        if (entry.source)
            ids += toColumn(*entry.id);
    }
    for (const auto table : {"entries"_L1, "record_tombstones"_L1}) {
        const QString sql = u"SELECT local_id FROM %1 WHERE account_id = ? AND local_id IN (?%2)"_s.arg(
            table, u", ?"_s.repeated(idsPerQuery - 1));
        for (qsizetype offset = 0; offset < ids.size(); offset += idsPerQuery) {
            QVariantList parameters =
                QVariantList{toColumn(m_context.account.id)} + ids.mid(offset, idsPerQuery);
            parameters.resize(idsPerQuery + 1);
            TRY_ASSIGN(const auto found,
                       selectAll(
                           *m_context.connection, sql,
                           [](const Statement &row) -> Result<RecordId> { return row.id<RecordId>(0); },
                           parameters));
            m_usedIds.unite({found.begin(), found.end()});
        }
    }
    return {};
}

Result<ImportedRowIndex::State> ImportedRowIndex::stateOf(const RecordId &id) const
{
    if (!m_usedIds.contains(id))
        return State::Unknown;
    TRY_ASSIGN(const auto record, m_context.records.find(id));
    if (record && (!record->deleted || record->sync.state == SyncState::Conflict))
        return State::Present;
    TRY_ASSIGN(const auto revisions, m_context.revisions.revisionsOf(id, 1));
    return !revisions.isEmpty() && revisions.first().reason == RevisionReason::ImportUndone ? State::Undone
                                                                                            : State::Deleted;
}

void ImportedRowIndex::addRevision(const RecordId &id, const Fields &fields)
{
    if (m_matchedIds.contains(id))
        return;
    const EntryFields entry = EntryFields::from(fields);
    const auto &[instant, offset] = entry.recordedAt;
    const Candidate candidate{id, entry.category, entry.note, entry.values};
    m_byInstant.insert({entry.value.thousandths(), toEpochMilliseconds(instant)}, candidate);
    m_usedTimes += {entry.category, toEpochMilliseconds(instant)};
    if (!id.isDerived())
        m_byClockTime.insert({entry.value.thousandths(), toEpochMilliseconds(instant + offset)}, candidate);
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
            std::as_const(*candidates).equal_range({fields.value.thousandths(), toEpochMilliseconds(time)});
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
    const qint64 value = fields.value.thousandths();
    const bool isSuspect = entry.source->isMoney ? m_byInstant.contains({value, instant}) ||
                                                       m_byInstant.contains({-value, instant})
                                                 : m_usedTimes.contains({fields.category, instant});
    m_possibleDuplicateCount += isSuspect ? 1 : 0;
    return false;
}

bool ImportedRowIndex::Candidate::fits(const EntryFields &entry, const QString &rowText, bool isMoney) const
{
    for (const auto &[key, value] : values.asKeyValueRange()) {
        if (entry.values.value(key, value) != value)
            return false;
    }
    const bool isSameTracker = foldCategory(category) == foldCategory(entry.category);
    // The user may have extended the note in the file. Equal payments with different ids come from different
    // accounts or transactions.
    if (id.isDerived())
        return isSameTracker &&
               (note == entry.note ? !isMoney : note.contains(entry.note) || entry.note.contains(note));
    // Version 0.1 used one text column as the note, and another or none as the category.
    return note.isEmpty() ? isSameTracker || rowText.contains(category.simplified())
                          : rowText.contains(note.simplified());
}

Result<void> ImportedRowIndex::loadCandidates()
{
    if (std::exchange(m_hasCandidates, true))
        return {};
    const CollectionTable &table = m_context.records.table(entryCollection());
    Statement row(*m_context.connection, u"SELECT %1 FROM entries WHERE account_id = ? AND deleted = 0"_s.arg(
                                             table.recordColumns()));
    row.bind(m_context.account.id);
    for (;;) {
        TRY_ASSIGN(const bool hasRow, row.next());
        if (!hasRow)
            return {};
        TRY_ASSIGN(const Record record, table.readRecord(row));
        addRevision(record.id, record.fields);
    }
}

} // namespace daybook
