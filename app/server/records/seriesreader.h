#pragma once

#include "app/server/storage/transaction.h"

#include <DaybookSync/Record>

namespace daybook::server {

/// A record whose fields are not decoded.
struct SeriesRow
{
    RecordId id;
    qint64 changeNumber = 0;
    qint64 sortKey = 0;
    qint64 createdAt = 0; ///< in Unix milliseconds
    QByteArray fields;    ///< the result of encodeFields()
};

/// A part of a series; see RecordRepository::latest().
struct SeriesRange
{
    QString collection;
    QString series;
    qint64 minSortKey = std::numeric_limits<qint64>::min();
    qint64 maxSortKey = std::numeric_limits<qint64>::max();

    bool isEmpty() const { return minSortKey > maxSortKey; }
};

/// Reads the series of one account in pages, so that memory use does not grow with their length.
class SeriesReader
{
public:
    SeriesReader(Transaction &transaction, qint64 actorId) : m_transaction(transaction), m_actorId(actorId) {}

    /// Returns about \p size rows from the start of \p range in \p order, and removes them from \p range.
    /// Rows with equal sort keys are on one page, in the order of their creation.
    std::vector<SeriesRow> takePage(SeriesRange &range, Qt::SortOrder order, int size) const;
    /// Returns the rows of \p series whose JSON has the text field \p field. It can also return other rows.
    std::vector<SeriesRow> withTextField(const QString &collection, const QString &series,
                                         const QString &field) const;
    /// Returns the row that has the \p changeNumber, unless it has changed again.
    std::optional<SeriesRow> find(qint64 changeNumber) const;

    /// Returns a value that differs after each change of the account's records, also after a rollback.
    QByteArray changeStamp() const;
    /// Returns true if a statement has failed, so that the results may be incomplete.
    bool hasFailed() const { return m_transaction.hasFailed(); }

private:
    Transaction &m_transaction;
    qint64 m_actorId;
};

} // namespace daybook::server
