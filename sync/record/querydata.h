#pragma once

#include "sync/record/query.h"

namespace daybook {

/// Orders the values of one field in memory.
struct SortValue
{
    qint64 number = std::numeric_limits<qint64>::min();
    QString text = {};

    static SortValue of(Field::Type type, const FieldValue &value);
    static SortValue of(const ReferencedRecord &record); ///< by its display field
    /// Returns a number that is less than, equal to or greater than zero, like QString::compare().
    int compare(const SortValue &other) const
    {
        if (number != other.number)
            return number < other.number ? -1 : 1;
        return text.compare(other.text);
    }
};

/// The content of a Query. Query::matches() evaluates it in memory, and QueryScan in the database.
struct QueryData : QSharedData
{
    struct Condition
    {
        QString field;
        Query::Operator op;
        QVariant value;
    };

    /// A Condition whose field exists and whose values have its type.
    struct CheckedCondition
    {
        Field field;
        Query::Operator op;
        QList<FieldValue> values; ///< one value, except for Query::In

        bool isMetBy(const FieldValue &value) const;
    };

    struct Order
    {
        QStringList fields; ///< one field, unless there is a `key`
        Qt::SortOrder direction;
        Query::SortKey key;

        /// \p type is that of the first field.
        SortValue sortValue(Field::Type type, Query::Values values) const;
        /// Returns true if the referenced record determines the order. \p first is the first field.
        bool isByReference(const Field &first) const { return !key && first.type == Field::Reference; }
    };

    static const QueryData &of(const Query &query) { return *query.d; }

    /// Returns the field or derived field \p name of \p descriptor, or an error that names it.
    /// Query::syncStateField is described as a Decimal whose thousandths are the SyncState.
    static Result<Field> findField(const Collection &descriptor, const QString &name);
    /// Checks all fields and values against \p descriptor, and returns the converted conditions.
    Result<QList<CheckedCondition>> check(const Collection &descriptor) const;
    /// Returns true if SQLite provides the last order. See Query::orderBy().
    bool isLastOrderInSql(const Collection &descriptor) const;

    QStringList searchedFields(const Collection &descriptor) const; ///< empty without a search
    /// Returns the text to search for \p values of the searchedFields().
    QString searchedText(Query::Values values) const;

    QString collection;
    QList<Condition> conditions;
    std::optional<QList<SyncState>> syncStates;
    std::optional<QString> errorCode;
    bool selectsOrphans = false;
    Query::Deletions deletions = Query::NoDeletions;
    QString search;
    QStringList customSearchFields;
    Query::SearchedText customSearchText; ///< if null, all text fields are searched
    QList<Order> orders;
    int limit = Query::noLimit;
};

} // namespace daybook
