#pragma once

#include "models/query/exportscope.h"

#include <DaybookSync/Progress>
#include <DaybookSync/RecordReader>

namespace daybook {

/// Iterates over a snapshot of an account's entries in pages.
///
/// The cursor has its own connection and does not block writers. Use it only in the thread that created it.
class EntryCursor
{
public:
    /// Opens a cursor over the entries in \p scope. Fails with Canceled if \p progress cancels it.
    static Result<std::unique_ptr<EntryCursor>>
    open(const DatabaseHandle &database, const ExportScope &scope = {}, const Progress &progress = {});

    /// Returns the next page, or an empty list at the end.
    Result<QList<Record>> next();
    /// Returns the number of entries in the scope. Listed ids count even if their entries are deleted.
    Result<qint64> count() const;
    /// Starts again at the first entry of the same snapshot.
    void rewind();

private:
    EntryCursor(std::unique_ptr<RecordReader> reader, std::optional<QList<RecordId>> ids);

    Result<void> readAllEntries(QList<Record> &page);
    Result<void> readListedEntries(QList<Record> &page);

    std::unique_ptr<RecordReader> m_reader;
    std::optional<QList<RecordId>> m_ids; ///< empty if the scope is everything
    qsizetype m_nextIndex = 0;            ///< in m_ids
    std::optional<RecordCursor> m_rows;   ///< used if there are no ids; must be destroyed before m_reader
};

} // namespace daybook
