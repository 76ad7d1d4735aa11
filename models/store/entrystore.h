#pragma once

#include "models/entry/entryfilter.h"
#include "models/store/daybookschema.h"
#include "models/tracker/calendar.h"
#include "models/tracker/trackerlist.h"
#include "models/tracker/unusualvalue.h"

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/RecordStore>

#include <QStringList>

#include <memory>

namespace daybook {

/// A RecordStore for daybookSchema() that adds typed access to entries, and their queries.
class EntryStore final : public RecordStore
{
    Q_OBJECT

public:
    /// Opens the database like RecordStore::open(). Its schema must contain the collection `entries`.
    static Result<std::unique_ptr<EntryStore>> open(const DatabaseHandle &database);

    /// Adds an entry and returns its id. See RecordStore::create().
    Result<RecordId> addEntry(const EntryFields &fields);
    Result<Entry> entry(const RecordId &id) const; ///< includes entries whose deletion is pending

    /// Returns the ids of the first \p limit entries that match \p filter.
    Result<QList<RecordId>> entryIds(const EntryFilter &filter = {}, const EntryOrder &order = {},
                                     int limit = Query::noLimit) const;
    /// Returns the entries that entryIds() lists.
    Result<QList<Entry>> entries(const EntryFilter &filter = {}, const EntryOrder &order = {},
                                 int limit = Query::noLimit) const;

    /// Returns the trackers that have a record or entries. The cost is proportional to their number.
    Result<TrackerList> trackers() const;
    /// Saves \p tracker, which must come from trackers() or TrackerList::prepareNew(). Changes that another
    /// device made to other members meanwhile are kept.
    ///
    /// Fails with InvalidArgument if the definition is invalid, and with the code duplicateTrackerName if
    /// another listed tracker has the name.
    Result<void> saveTracker(const Tracker &tracker);
    /// Moves all entries of \p source to \p target and hides \p source, as one undo step.
    ///
    /// Fails with the code incompatibleTrackers unless Tracker::canMergeInto() is true.
    Result<void> mergeTracker(const Tracker &source, const Tracker &target);
    /// Deletes the entries of \p tracker and hides it, as one undo step.
    Result<void> deleteTracker(const Tracker &tracker);
    /// Moves the entries \p ids to \p target as one undo step. See Tracker::adopt().
    Result<void> moveEntries(const QList<RecordId> &ids, const Tracker &target);
    /// Sets the label of the entries \p ids as one undo step. An empty \p label removes it.
    Result<void> setLabel(const QList<RecordId> &ids, const QString &label);
    /// Returns up to \p limit labels of the newest entries of the tracker \p key, most frequent first.
    Result<QStringList> labels(const QString &key, int limit) const;
    /// Returns the entries of \p tracker that findUnusualValue() needs for an entry at \p time. Omits the
    /// entry \p excludedId, which may be null.
    Result<AdjacentEntries> adjacentEntries(const Tracker &tracker, const OffsetDateTime &time,
                                            const RecordId &excludedId) const;

    Result<AccountSettings> settings() const;
    /// Writes a record for each member in which \p settings differs from the stored settings.
    Result<void> saveSettings(const AccountSettings &settings);

private:
    EntryStore() = default;

    Result<QList<RecordChange>> editsOf(const QList<RecordId> &ids,
                                        const std::function<void(EntryFields &)> &edit) const;
};

/// Returns every category that an entry has, including the empty one, with the time of its newest entry.
Result<QMap<QString, Instant>> trackerKeysInUse(const RecordReader &reader);

} // namespace daybook
