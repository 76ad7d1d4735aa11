#pragma once

#include "models/store/entrystore.h"

namespace daybook {

/// The origin of the deletion of an occurrence, which its tombstone does not show.
enum class DeletionCause { None, User, Rule };

/// Creates the occurrences of an account's recurrences, and keeps the untouched ones in line with their
/// rules. See "Recurring entries" in trackers.md.
///
/// Works on the state at the time of open(), so use an object for one task, in the thread of its store.
class RecurringEntries
{
public:
    /// The occurrences that are due but do not exist.
    struct Backlog
    {
        qsizetype count = 0;
        QDate since = {}; ///< the day of the oldest
        QDate today = {};

        /// Returns true if the user must confirm the creation, because the clock may be wrong.
        bool isLarge() const { return count > 20 || (count > 0 && since.daysTo(today) > 45); }
        bool operator==(const Backlog &) const = default;
    };

    /// Specifies what happens to a Backlog::isLarge().
    enum class Answer {
        None, ///< it remains
        Create,
        Skip, ///< see Recurrence::skippedBefore
    };

    /// Reads the rules and the current day. \p store must outlive the result.
    static Result<RecurringEntries> open(EntryStore &store);

    /// Returns the rules for the tracker \p key that have not ended, including those of merged trackers.
    /// Their entries are converted to that tracker.
    QList<Recurrence> rulesOf(const QString &key) const;
    QDate today() const { return m_today; }

    /// Returns the occurrences of the tracker \p key on \p days that have never existed, even if they are not
    /// due yet.
    static Result<QList<Entry>> missingOccurrences(const EntryStore &store, const TrackerList &trackers,
                                                   const QString &key, const DateRange &days);

    /// Returns the change that records \p cause for an \p occurrence of the tracker \p key. Apply it in the
    /// undo step that deletes or restores the occurrence. The cause has a record of its own, which syncs even
    /// while the rule is in conflict.
    static RecordChange causeChange(const EntryStore &store, const QString &key, const RecordId &occurrence,
                                    DeletionCause cause);
    /// Works like RecordStore::remove(), and records that a user has deleted the occurrences among \p ids.
    static Result<void> remove(EntryStore &store, const QList<RecordId> &ids);
    /// Works like RecordStore::undoDeletions(). An occurrence that its rule no longer schedules stops being
    /// untouched, so that the rule does not delete it again. Many entries can take two undo steps.
    static Result<void> undoDeletions(EntryStore &store, const QList<RecordId> &ids);

    /// Returns the occurrences that save() would create for \p rule.
    Result<Backlog> backlogOf(Recurrence rule) const;
    /// Saves \p rule as its next revision, and creates and updates its occurrences, as one undo step.
    /// \p original is the state that the user has edited, or null for a new rule. The occurrences that the
    /// stored rule schedules too are created by update(), so that undo does not delete them.
    Result<void> save(Recurrence rule, const Recurrence *original);

    /// The result of update().
    struct Outcome
    {
        bool isChanged = false;
        Backlog unconfirmed = {};
    };
    /// Resolves the conflicts of occurrences that need no decision, and creates and updates the occurrences
    /// of all rules. Changes the undo history, so use a store of its own.
    Result<Outcome> update(Answer answer = Answer::None);
    /// Adds the occurrences that a user has deleted to Recurrence::deletedDays. update() does this
    /// too. Returns true if a record has changed.
    Result<bool> recordDeletions();

private:
    /// The changes for the occurrences of some rules.
    struct Plan
    {
        QList<NewRecord> additions;
        QList<RecordChange> clearedCauses; ///< for the additions that restore a deleted occurrence
        QList<RecordChange> changes;
        Backlog backlog;
    };

    RecurringEntries(EntryStore &store, TrackerList trackers, QDate today);

    QList<Recurrence> activeRules() const;
    QMap<RecordId, QDate> scheduledDays(const Recurrence &rule) const;
    bool isDisputed(const Recurrence &rule) const;
    Result<Plan> planToSave(Recurrence &rule) const;
    Result<void> addToPlan(const Recurrence &rule, Plan &plan, const Recurrence *stored = nullptr) const;
    Result<void> planUpdates(const Recurrence &rule, const QMap<RecordId, QDate> &days, Plan &plan) const;
    Result<int> highestReplacedRevision(const Recurrence &rule) const;
    Result<void> write(const Plan &plan);
    Result<void> writeRule(const Recurrence &rule, const Recurrence *original);
    Result<bool> settleConflicts();
    Result<bool> discardLostDeletions();

    EntryStore *m_store;
    TrackerList m_trackers;
    QDate m_today;
};

} // namespace daybook
