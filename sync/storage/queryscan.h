#pragma once

#include "sync/core/progress.h"
#include "sync/core/result.h"
#include "sync/internal/textsearch.h"
#include "sync/record/querydata.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/referencereader.h"

#include <memory>
#include <vector>

namespace daybook {

class CollectionTable;
struct StoreContext;

/// Translates a Query to SQL and steps through its rows. Use it only in the thread of its StoreContext.
///
/// Applies the conditions, the search, the limit and the order that SQLite provides, but no other order.
/// Searching happens here, because SQLite ignores case only for ASCII.
class QueryScan
{
public:
    /// The columns at the start of each row. Qt SQL converts every column of every row and needs about 10%
    /// longer for each, so a scan selects only the necessary columns.
    enum class Head {
        Count, ///< one row with the number of records; only for a query without a search
        Id,
        Key,
        KeyAndId,
        WholeRecord, ///< CollectionTable::recordColumns()
    };

    /// Prepares a scan that also reads \p fields. With \p keys, it visits those rows in that order.
    static Result<std::unique_ptr<QueryScan>> open(const StoreContext &context, const Query &query, Head head,
                                                   const QStringList &fields = {},
                                                   const std::optional<QList<qint64>> &keys = {});

    /// Advances to the next record, and returns false at the end. Checks \p progress before each row.
    Result<bool> next(const Progress &progress = {});
    /// Ignores Query::limit(), so that the caller can apply it after sorting.
    void removeLimit() { m_remaining = Query::noLimit; }

    Result<Record> record() const; ///< the current record; only for Head::WholeRecord
    const CollectionTable &table() const { return m_table; }
    const ReferenceReader &references() const { return m_references; }
    const Statement &row() const { return m_row; }
    const QList<Field> &fields() const { return m_fields; }
    /// Returns a value for each requested field. Only Head::Id converts the values of derived fields.
    Query::Values values() const { return Query::Values(m_values).first(m_requestedCount); }
    qint64 derivedValue(int index) const { return m_row.number(m_firstFieldColumn + index); }

private:
    QueryScan(const StoreContext &context, const QString &sql, const CollectionTable &table,
              const Query &query);

    Result<void> readValues();

    const StoreContext &m_context;
    const CollectionTable &m_table;
    ReferenceReader m_references;
    Statement m_row;
    Query m_query;
    TextSearch m_search;
    int m_remaining;
    QList<Field> m_fields; ///< the requested fields, followed by the searched fields
    size_t m_requestedCount = 0;
    std::vector<FieldValue> m_values;    ///< by field
    std::vector<int> m_convertedIndexes; ///< the elements of m_values that readValues() sets
    int m_firstFieldColumn = 0;
};

/// Returns the quoted name of the first column of \p field.
QString quotedColumnOf(const Field &field);

/// Returns the table of the collection \p name, or an error that names it.
Result<const CollectionTable *> findTable(const StoreContext &context, const QString &name);

} // namespace daybook
