#pragma once

#include "models/calendar/calendar.h"
#include "models/checks/checkedentry.h"
#include "models/query/entryfilter.h"
#include "models/store/daybookschema.h"
#include "models/tracker/trackerlist.h"

#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/RecordStore>

#include <memory>

namespace daybook {

/// A RecordStore for daybookSchema() that adds typed access to entries, and their queries.
///
/// It hides the functions that write arbitrary fields, so that a user's input must pass checkEntry().
class EntryStore final : public RecordStore
{
    Q_OBJECT

public:
    /// Opens the database like RecordStore::open(). Its schema must contain the collection `entries`.
    static Result<std::unique_ptr<EntryStore>> open(const DatabaseHandle &database);

    RecordId newId() const;      ///< for a Recurrence; uses the clock and the random numbers of the store
    Result<QDate> today() const; ///< according to the clock of the store and the settings of the account

    /// Adds \p entry and returns its id. See RecordStore::create(). If \p tracker is new or edited, it is
    /// saved in the same transaction.
    ///
    /// The entry of a DueItem gets its Occurrence::entryId(). Fails with Stale if the period is settled
    /// already.
    Result<RecordId> addEntry(const CheckedEntry &entry, const std::optional<Tracker> &tracker = {});
    /// Adds all \p entries or none, as one undo step.
    Result<void> addEntries(const QList<CheckedEntry> &entries);
    /// Changes \p original, the state that the user has edited, to \p edited; see RecordStore::update().
    /// Saves \p tracker like addEntry().
    Result<void> editEntry(const Entry &original, const CheckedEntry &edited,
                           const std::optional<Tracker> &tracker = {});
    /// Runs \p edit, which changes an entry, and saves \p tracker like addEntry() in the same transaction.
    Result<void> editWithTracker(const std::optional<Tracker> &tracker,
                                 const std::function<Result<void>()> &edit);
    /// Changes \p current to the earlier \p revision, which is not checked again.
    Result<void> restoreRevision(const Record &current, const Revision &revision);
    /// Works like RecordStore::undoDeletions(), and also restores the deleted trackers of the entries.
    Result<void> restoreEntries(const QList<RecordId> &ids);
    /// Unchecks the day of the habit \p tracker that has \p entries, oldest first, as one undo step. Removes
    /// the
    /// last count, or all checks of a yes/no habit. An entry that also has a note or other values keeps them.
    Result<void> uncheck(const Tracker &tracker, QList<Entry> entries);
    Result<Entry> entry(const RecordId &id) const; ///< includes entries whose deletion is pending

    /// Returns the ids of the first \p limit entries that match \p filter.
    Result<QList<RecordId>> entryIds(const EntryFilter &filter = {}, const EntryOrder &order = {},
                                     int limit = Query::noLimit) const;
    /// Returns the entries that entryIds() lists.
    Result<QList<Entry>> entries(const EntryFilter &filter = {}, const EntryOrder &order = {},
                                 int limit = Query::noLimit) const;

    /// Returns the trackers that have a record or entries. The cost is proportional to their number.
    Result<TrackerList> trackers() const;
    /// Saves \p tracker with its settings and rules, as one undo step. It must come from trackers() or
    /// newTracker(). Changes that another device has since made to other members are kept. A changed target
    /// applies from \p targetStart, or for all time if that is null.
    ///
    /// Fails with InvalidArgument if the definition is invalid. The code is duplicateTrackerName if the
    /// tracker takes the name of another listed tracker.
    Result<void> saveTracker(const Tracker &tracker, QDate targetStart = {});
    /// Archives \p tracker, or makes an archived, deleted or merged tracker active again; see
    /// Tracker::setState().
    Result<void> archiveTracker(const Tracker &tracker);
    Result<void> restoreTracker(const Tracker &tracker); ///< see archiveTracker()
    /// Returns the changes that give \p tracker the \p state from today, also in the settings of its subject.
    Result<QList<RecordChange>> stateChanges(Tracker tracker, TrackerState state) const;

    /// Counts the entries of the tracker \p trackerId by the unit of their value for \p fieldKey. Reads all
    /// of them.
    Result<QMap<QString, qint64>> unitCounts(const RecordId &trackerId, const QString &fieldKey) const;

    /// Returns true if an account with \p trackers and \p settings needs shareSystemSettings().
    bool lacksSystemSettings(const TrackerList &trackers, const AccountSettings &settings) const;
    /// Stores the week start and time zone of this system for all devices, unless the account has them. It is
    /// no undo step. Call it before a sync. \returns true if it has changed a record.
    Result<bool> shareSystemSettings();
    /// Stores the settings that the subjects derive, such as the schedule
    /// that Daybook 3.0 has edited. It reads the trackers only if their \p recent state lacks a setting. It
    /// is no undo step. \returns true if it has changed a record.
    Result<bool> storeImpliedSettings(const TrackerList &recent);

    /// Returns the sign of most recent values in the first field of \p tracker, or 0. Ignores
    /// the entries \p excludedIds.
    Result<int> usualSign(const Tracker &tracker, const QList<RecordId> &excludedIds = {}) const;
    /// Returns the entries of \p tracker that checkEntry() needs for an entry at \p time. Omits the
    /// entry \p excludedId, which may be null.
    Result<AdjacentEntries> adjacentEntries(const Tracker &tracker, const EntryTime &time,
                                            const RecordId &excludedId) const;
    /// Returns the confirmation() of the subject for the stored entry \p id of \p tracker, or an empty
    /// string.
    QString confirmation(const Tracker &tracker, const RecordId &id, const QLocale &locale) const;

    Result<AccountSettings> settings() const;
    /// Writes a record for each member in which \p settings differs from the stored settings.
    Result<void> saveSettings(const AccountSettings &settings);

private:
    friend class BulkEditor;
    friend class DoseEditor;
    friend class ImportWriter; // Takes checked entries, and stores them under the ids of their rows.
    friend class RecurrenceEditor;

    EntryStore() = default;

    using RecordStore::apply;
    using RecordStore::applyInBatches;
    using RecordStore::create;
    using RecordStore::insert;
    using RecordStore::replayEdit;
    using RecordStore::undoDeletion;
    using RecordStore::undoDeletions;
    using RecordStore::update;

    Result<QList<RecordChange>> changesToSave(const Tracker &tracker) const;
    Result<QList<RecordChange>> datedChanges(Tracker tracker, QDate targetStart) const;
    Result<void> applyWithoutUndo(const QList<RecordChange> &changes);
    Result<void> checkName(const Tracker &tracker) const;
    Result<RecordId> insertEntry(const EntryFields &fields);
};

} // namespace daybook
