#pragma once

#include "sync/record/record.h"
#include "sync/record/schema.h"

#include <QVariantList>

namespace daybook {

class Statement;

/// Maps the records of one collection to the rows of its SQLite table. Performs no I/O.
///
/// The table has the name of the collection, the columns that schema.sql lists, and a typed column for each
/// described field. A field `recordedAt` has the column `recorded_at`; a time has a second column with the
/// suffix `_offset`. The columns of the derived fields are always the last ones.
class CollectionTable
{
public:
    /// A column that stores a described field, or its UTC offset.
    struct Column
    {
        QString name;
        QString definition; ///< the type and constraints, for CREATE TABLE and ADD COLUMN
    };

    explicit CollectionTable(const Collection &collection);

    static QList<Column> columnsOf(const Field &field);
    /// Returns the content of the first column of \p field for \p value, which sorts like the values. A value
    /// of another type counts as absent.
    static QVariant columnValue(const Field &field, const FieldValue &value);
    /// Reads \p field from its columns, which start at \p column and are not NULL.
    static Result<FieldValue> readColumn(const Field &field, const Statement &row, int column);

    /// Returns the indexed expression for the id, as text, that the reference \p field has in
    /// `server_fields`.
    static QString serverReferenceSql(const Field &field);

    const Collection &collection() const { return m_collection; }
    const QString &name() const { return m_name; } ///< the quoted table name

    /// Fails with InvalidArgument and names the field if two columns would have the same name.
    Result<void> check() const;
    QString createTableSql() const;
    /// Returns the CREATE INDEX statements by index name.
    QMap<QString, QString> createIndexSql() const;
    /// Returns true if the field \p fieldName has an index that omits the records in which it is absent.
    bool hasSparseIndex(const QString &fieldName) const;

    /// Returns the quoted columns that store the local fields: the typed columns and `extra_fields`.
    const QStringList &fieldColumns() const { return m_fieldColumns; }
    const QStringList &derivedColumns() const { return m_derivedColumns; } ///< quoted
    QStringList writtenColumns() const { return m_fieldColumns + m_derivedColumns; }
    /// Returns the values of writtenColumns() for \p fields.
    QVariantList fieldValues(const Fields &fields) const;
    /// Reads fieldColumns(), starting at \p column. Fails with StoreCorrupt if a value is invalid.
    Result<Fields> readFields(const Statement &row, int column) const;

    /// Returns the comma-separated columns that readRecord() expects at the start of a row. Further columns
    /// start at the index recordColumnCount().
    const QString &recordColumns() const { return m_recordColumns; }
    int recordColumnCount() const;
    /// Returns recordColumns() with the stored sync state instead of syncStateSql.
    QString storedColumns() const;
    Result<Record> readRecord(const Statement &row) const;

private:
    Collection m_collection;
    QString m_name;
    QStringList m_fieldColumns;
    QStringList m_derivedColumns;
    QString m_recordColumns;
};

/// Selects the SyncState of a record. The stored state stays Pending while the operation is leased, so that a
/// push rewrites each record only once.
inline constexpr QLatin1StringView
    syncStateSql("iif(sync_state = 1 AND EXISTS (SELECT 1 FROM (SELECT account_id AS owner, local_entity_id "
                 "FROM offline_operations INDEXED BY operations_of_record WHERE state = 1) WHERE owner = "
                 "account_id AND local_entity_id = local_id), "
                 "2, sync_state)");

/// Returns a parenthesized subquery over the tables of all collections in \p schema. Its columns are
/// `collection` and the comma-separated \p columns, which all of those tables must have.
QString allRecordsSql(const Schema &schema, const QString &columns);

} // namespace daybook
