#pragma once

#include "models/entry/entry.h"
#include "models/io/importedentry.h"

#include <DaybookSync/Record>

#include <QHash>
#include <QSet>

namespace daybook {

class RecordStore;

/// Finds out whether the rows of a CSV file have been imported before. Use it only in the thread that owns
/// its RecordStore.
class ImportedRowIndex
{
public:
    /// The state of the entry with a derived id.
    enum class State {
        Unknown,
        Present, ///< the entry exists, and may have been edited
        Deleted,
        Undone, ///< the import was undone on this device
    };

    explicit ImportedRowIndex(const RecordStore &store) : m_store(store) {}

    /// Looks up the derived ids of \p entries in bulk. Call it before stateOf(), in the same transaction.
    Result<void> lookUp(const QList<ImportedEntry> &entries);
    Result<State> stateOf(const RecordId &id) const;

    /// Sets the derived ids of all rows in the file. Their entries are never similar to another row.
    void setFileIds(const QSet<RecordId> &ids) { m_matchedIds = ids; }
    /// Makes an edited entry match by its earlier \p fields.
    void addRevision(const RecordId &id, const Fields &fields);
    /// Returns true if an entry with another id was probably made from the same row as \p entry: by hand, by
    /// version 0.1, or from a file with other column names. Each stored entry matches only once.
    ///
    /// The time and the primary value must be equal, and the other fields must not contradict the row.
    Result<bool> takeSimilarEntry(const ImportedEntry &entry);
    /// Returns how often takeSimilarEntry() has found no match, but an entry that may be an outdated version
    /// of the row: one with the same time and tracker or, for money, the same time and amount.
    qint64 possibleDuplicateCount() const { return m_possibleDuplicateCount; }

private:
    struct Candidate
    {
        RecordId id;
        QString trackerKey;
        QString note;
        EntryValues values;

        bool fits(const EntryFields &entry, const QString &rowText, bool isMoney) const;
    };

    Result<void> loadCandidates();

    const RecordStore &m_store;
    QHash<RecordId, IdState> m_usedIds; ///< from the last lookUp()
    bool m_hasCandidates = false;
    /// By value in thousandths, and by instant or clock time in milliseconds.
    using Candidates = QMultiHash<std::pair<qint64, qint64>, Candidate>;
    Candidates m_byInstant;
    Candidates m_byClockTime; ///< finds entries that were imported in another time zone
    QSet<RecordId> m_matchedIds;
    QSet<std::pair<QString, qint64>> m_usedTimes; ///< categories and instants of the candidates
    qint64 m_possibleDuplicateCount = 0;
};

} // namespace daybook
