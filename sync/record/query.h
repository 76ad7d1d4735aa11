#pragma once

#include <DaybookSync/Record>
#include <DaybookSync/Result>

#include <QHash>
#include <QSharedDataPointer>
#include <QVariant>

#include <functional>
#include <limits>
#include <span>

namespace daybook {

struct QueryData;

/// Selects and orders the records of one collection. Implicitly shared.
///
/// Each function returns a copy with a further restriction:
///
///     Query("inspections").where("site", Query::Equal, "North").orderBy("due").limit(10)
///
/// A query is checked when it runs. An unknown field, or a value that does not fit the type of its field, is
/// an error that names the field. In QML, start with Database::query().
class DAYBOOKSYNC_EXPORT Query
{
    Q_GADGET

public:
    static constexpr int noLimit = std::numeric_limits<int>::max();
    /// The name that orders by SyncState in orderBy().
    static constexpr QLatin1StringView syncStateField{"$syncState"};

    /// An absent text counts as empty, and an absent Boolean as false. Any other absent value is Equal to an
    /// invalid QVariant, and is neither less nor greater than a value. Times are compared by their instants.
    /// A reference supports Equal, NotEqual and In.
    enum Operator {
        Equal,
        NotEqual,
        Less,
        LessOrEqual,
        Greater,
        GreaterOrEqual,
        In,                ///< equals an element of a list
        EqualIgnoringCase, ///< for text, with Unicode case folding
        Contains,          ///< a set of texts has this element
    };
    Q_ENUM(Operator)

    /// Selects among the records that were deleted on this device, but not yet on the server.
    enum Deletions {
        NoDeletions,         ///< the default, and the only value that can use Collection::indexes
        UnresolvedDeletions, ///< those that are in conflict or need attention
        AllDeletions,
    };
    Q_ENUM(Deletions)

    /// The values that one record has for a list of fields, in the order of that list.
    using Values = std::span<const FieldValue>;
    /// Returns the value by which a record is ordered. It can be called in any thread.
    using SortKey = std::function<FieldValue(Values)>;
    /// Returns the text of a record that a search examines. It can be called in any thread.
    using SearchedText = std::function<QString(Values)>;

    /// Selects all records of \p collection in ascending order of their ids. For generated ids, this is the
    /// order of creation, also within a transaction.
    explicit Query(const QString &collection = {});
    Query(const Query &other);
    Query &operator=(const Query &other);
    ~Query();

    QString collection() const;

    /// \p value has a type of Field::fromVariant(). A date can also be text such as `2027-03-01`.
    [[nodiscard]] Q_INVOKABLE daybook::Query where(const QString &field, daybook::Query::Operator op,
                                                   const QVariant &value) const;
    /// Selects the records that are in one of \p states.
    [[nodiscard]] Query whereSyncState(const QList<SyncState> &states) const;
    /// Selects the records whose SyncStatus::errorCode is \p code.
    [[nodiscard]] Query whereErrorCode(const QString &code) const;
    /// Selects the records with a reference to a record that is missing; see ReferencedRecord::isMissing.
    [[nodiscard]] Q_INVOKABLE daybook::Query whereOrphaned() const;
    [[nodiscard]] Q_INVOKABLE daybook::Query including(daybook::Query::Deletions deletions) const;
    /// Selects the records in which each of \p words occurs in a text field, ignoring case and accents.
    /// Replaces an earlier search. A reference is not a text. A search reads all records that meet the other
    /// conditions.
    [[nodiscard]] Q_INVOKABLE daybook::Query search(const QString &words) const;
    /// Searches only the \p text that results from \p fields, for example to find a name instead of an id.
    [[nodiscard]] Query search(const QString &words, const QStringList &fields,
                               const SearchedText &text) const;

    /// Orders the records that are equal in all earlier orderBy() calls by \p field.
    ///
    /// Absent values come first in ascending order. Text is compared ignoring case and accents. A
    /// reference is ordered by its Field::displayField.
    ///
    /// SQLite provides the last order if it is by a number, date, time or Boolean. Equal
    /// records then follow the order in which this device stored them, in the same direction. With an index,
    /// the first records are found without reading the others. Any other order reads all selected records.
    [[nodiscard]] Q_INVOKABLE daybook::Query orderBy(const QString &field,
                                                     Qt::SortOrder direction = Qt::AscendingOrder) const;
    /// Orders by the \p key that results from \p fields. Reads all selected records.
    [[nodiscard]] Query orderBy(const QStringList &fields, Qt::SortOrder direction, const SortKey &key) const;
    /// Removes the effect of all orderBy() calls.
    [[nodiscard]] Query unordered() const;
    /// Selects only the first \p count records. If several limits are set, the lowest applies.
    [[nodiscard]] Q_INVOKABLE daybook::Query limit(int count) const;

    /// Returns true if the query is valid and \p record meets its conditions. Ignores limit().
    bool matches(const Record &record) const;
    /// Returns true if \p a is listed before \p b. Returns false if the order of storage decides.
    bool precedes(const Record &a, const Record &b) const;

private:
    friend struct QueryData;

    QSharedDataPointer<QueryData> d;
};

} // namespace daybook
