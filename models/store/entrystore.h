#pragma once

#include "models/entry/entryfilter.h"
#include "models/statistics/payment.h"
#include "models/store/daybookschema.h"
#include "models/tracker/calendar.h"
#include "models/tracker/trackerlist.h"
#include "models/tracker/trackermapping.h"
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

    /// Adds an entry and returns its id. See RecordStore::create(). If \p tracker is new or edited, it is
    /// saved in the same transaction.
    Result<RecordId> addEntry(const EntryFields &fields, const std::optional<Tracker> &tracker = {});
    /// Adds all \p entries or none, as one undo step.
    Result<void> addEntries(const QList<EntryFields> &entries);

    /// Applies \p edit, and saves \p tracker like addEntry().
    Result<void> editEntry(const RecordEdit &edit, const std::optional<Tracker> &tracker);
    Result<Entry> entry(const RecordId &id) const; ///< includes entries whose deletion is pending

    /// Returns the ids of the first \p limit entries that match \p filter.
    Result<QList<RecordId>> entryIds(const EntryFilter &filter = {}, const EntryOrder &order = {},
                                     int limit = Query::noLimit) const;
    /// Returns the entries that entryIds() lists.
    Result<QList<Entry>> entries(const EntryFilter &filter = {}, const EntryOrder &order = {},
                                 int limit = Query::noLimit) const;

    /// Returns the trackers that have a record or entries. The cost is proportional to their number.
    Result<TrackerList> trackers() const;
    /// Saves \p tracker, which must come from trackers() or newTracker(). Changes that another device made to
    /// other members meanwhile are kept. A changed target applies from \p targetStart, or for all time if
    /// that is null.
    ///
    /// Fails with InvalidArgument if the definition is invalid. The code is duplicateTrackerName if the
    /// tracker takes the name of another listed tracker.
    Result<void> saveTracker(const Tracker &tracker, QDate targetStart = {});
    /// Saves the tariffs, skipped days and recurrences in which \p edited differs from \p original, which
    /// must come from trackers(), as one undo step.
    Result<void> saveTrackerSettings(const Tracker &original, const Tracker &edited);

    /// Saves \p edited, and declares that the numbers in its entries, targets and default value were meant in
    /// the display units that it changes: 80 kg becomes 80 lb. It is one undo step.
    ///
    /// If such a unit cannot be converted, a new tracker replaces \p edited, because entries that arrive
    /// later must keep their unit. \returns the key of the tracker that has the entries.
    Result<QString> correctUnits(const Tracker &edited);
    /// Declares that the entries \p ids of \p tracker have their numbers for \p fieldKey in \p unit, as one
    /// undo step. Fails with InvalidValue if the field cannot convert \p unit.
    Result<void> correctUnit(const QList<RecordId> &ids, const Tracker &tracker, const QString &fieldKey,
                             const QString &unit);
    /// Moves the entries of the source of \p mapping to its target, and records that in the source, as one
    /// undo step. Entries that TrackerMapping::apply() rejects stay in the source. Fails like
    /// TrackerMapping::check(). The entries \p duplicates, from importedDuplicates(), are deleted instead.
    Result<void> mergeTracker(const TrackerMapping &mapping, const QList<RecordId> &duplicates = {});
    /// Returns one copy of each row that was imported into both trackers of \p mapping, unless deleting it
    /// would lose an edit. The choice does not depend on the direction, so opposite merges cannot delete both
    /// copies.
    Result<QList<RecordId>> importedDuplicates(const TrackerMapping &mapping) const;
    /// Returns true if the record \p id has changed since its creation, on any device.
    Result<bool> isEdited(const RecordId &id) const;
    /// Deletes the entries of \p tracker and hides it, as one undo step.
    Result<void> deleteTracker(const Tracker &tracker);
    /// Moves those of the entries \p ids that belong to a source of \p mappings to their common target, as
    /// one undo step. Fails like TrackerMapping::check() and TrackerMapping::apply(), and then changes
    /// nothing.
    Result<void> moveEntries(const QList<RecordId> &ids, const QList<TrackerMapping> &mappings);
    /// Resolves the conflict of the tracker record \p id, which two devices have created independently, by
    /// keeping both. A new tracker gets the local definition and the entries that originate from this device.
    Result<void> separateTracker(const RecordId &id);

    /// Returns true if maintainDefinitions() may have work to do in an account with \p trackers and
    /// \p settings.
    bool needsMaintenance(const TrackerList &trackers, const AccountSettings &settings) const;
    /// Makes the changes that keep values unambiguous among the devices of an account, without an undo step.
    /// See "Maintenance" in trackers.md. Call it before a sync, and after trackers have changed.
    /// \returns true if it has changed a record.
    Result<bool> maintainDefinitions();

    /// Sets the label of the entries \p ids as one undo step. An empty \p label removes it.
    Result<void> setLabel(const QList<RecordId> &ids, const QString &label);
    /// Applies withPaymentKind() to those entries \p ids that belong to \p tracker, as one undo step. Adds
    /// the field for income if it is needed, and sets an unknown sign of spending to the usualSign().
    Result<void> setPaymentKind(const QList<RecordId> &ids, Tracker tracker, PaymentKind kind);
    /// Returns the sign of most recent values in the first field of the tracker \p trackerKey, or 0. Ignores
    /// the entries \p excludedIds.
    Result<int> usualSign(const QString &trackerKey, const QList<RecordId> &excludedIds = {}) const;
    /// Returns the entries of \p tracker that findUnusualValue() needs for an entry at \p time. Omits the
    /// entry \p excludedId, which may be null.
    Result<AdjacentEntries> adjacentEntries(const Tracker &tracker, const OffsetDateTime &time,
                                            const RecordId &excludedId) const;

    Result<AccountSettings> settings() const;
    /// Writes a record for each member in which \p settings differs from the stored settings.
    Result<void> saveSettings(const AccountSettings &settings);

private:
    EntryStore() = default;

    using EntryEdit = std::function<Result<void>(EntryFields &)>;
    Result<void> editEntries(const QList<RecordChange> &changes, const QList<RecordId> &ids,
                             const EntryEdit &edit, const QList<RecordChange> &lastChanges = {});
    Result<void> checkAndEditEntries(const QList<RecordChange> &changes, const QList<RecordId> &ids,
                                     const EntryEdit &edit, const QList<RecordChange> &lastChanges = {});
    Result<QList<RecordChange>> changesToSave(const Tracker &tracker) const;
    Result<bool> settleConflict(const RecordId &id);
};

/// Returns the records of trackerCollection() and trackerSettingCollection(), as TrackerList needs them.
Result<QList<Record>> trackerRecords(const RecordReader &reader);
/// Returns up to \p limit labels of the newest entries of the tracker \p key, most frequent first.
Result<QStringList> recentLabels(const RecordReader &reader, const QString &key, int limit);

/// Returns every category that an entry has, including the empty one, with the time of its newest entry.
Result<QMap<QString, Instant>> trackerKeysInUse(const RecordReader &reader);

} // namespace daybook
