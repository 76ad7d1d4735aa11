#pragma once

#include "models/calendar/calendar.h"
#include "models/entry/entry.h"

#include <QSet>

#include <memory>

namespace daybook {

/// Steps through some stored fields of entries, without converting each entry to EntryFields.
class EntryRows
{
public:
    virtual ~EntryRows() = default;

    /// Advances to the next entry, and returns false at the end. The first call reads the first entry.
    virtual Result<bool> next() = 0;

    virtual qint64 key() const = 0;  ///< identifies the current entry in its EntrySource
    virtual RecordId id() const = 0; ///< only for the result of EntrySource::rowsAt()
    virtual EntryTime recordedAt() const = 0;
    /// Returns the requested field number \p index. It is valid until next() is called.
    virtual const FieldValue &value(int index) const = 0;
};

/// The interface through which summaries and due items read the entries of one account. The database of a
/// device and that of the server implement it, so that both compute their figures with the same code.
///
/// The entries of a range are those whose EntryTime::date() is in it, ordered by EntryTime::sortKey().
class EntrySource
{
public:
    using Rows = Result<std::unique_ptr<EntryRows>>;

    virtual ~EntrySource() = default;

    /// Reads \p fields of the entries of the tracker \p trackerId in \p dates.
    virtual Rows rows(const RecordId &trackerId, const DateRange &dates, Qt::SortOrder order,
                      const QStringList &fields) const = 0;
    /// Reads \p fields of the entries with the EntryRows::key() \p keys, in the same order.
    virtual Rows rowsAt(const QList<qint64> &keys, const QStringList &fields) const = 0;
    /// Returns the entries of the tracker \p trackerId in \p dates, oldest first.
    virtual Result<QList<Entry>> entries(const RecordId &trackerId, const DateRange &dates) const = 0;

    /// Returns the entries that name the rule \p ruleId of the tracker \p trackerId.
    virtual Result<QList<Entry>> ruleEntries(const RecordId &trackerId, const RecordId &ruleId) const = 0;
    /// Returns the Occurrence::period of each of the ruleEntries().
    virtual Result<QSet<QString>> rulePeriods(const RecordId &trackerId, const RecordId &ruleId) const = 0;
    /// Returns those of \p ids with which no entry can be added now.
    virtual Result<QSet<RecordId>> unavailableIds(const QList<RecordId> &ids) const = 0;
};

} // namespace daybook
