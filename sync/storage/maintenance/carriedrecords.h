#pragma once

#include <DaybookSync/Account>
#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Progress>
#include <DaybookSync/Record>
#include <DaybookSync/Result>

/// \file
/// Writes the accounts of a database whose format the library cannot open. The application reads that
/// database, and converts the fields of its records.

namespace daybook {

/// The state of a record in the other database.
struct CarriedRecord
{
    /// Describes how `local` relates to `server`.
    enum class Relation {
        Descendant, ///< `local` equals `server`, or is an unsent change of it
        Original,   ///< if the server has any state of the record, that state is newer
        Conflict,   ///< the user must choose one of them
    };

    /// The `serial` of a server state that the application has derived from other records. If the server
    /// lacks the record, the first sync uploads it, or removes it if its `version` is 0.
    static constexpr qint64 assumedSerial = -1;

    QString collection; ///< can be empty if both states are empty
    RecordId id;
    std::optional<Fields> local = {};  ///< empty if the record is deleted
    std::optional<Fields> server = {}; ///< empty if the server lacks the record, or has deleted it
    Relation relation = Relation::Descendant;
    qint64 version = 0;         ///< of the server state or the tombstone
    qint64 serial = 0;          ///< of the response that delivered that version
    bool isCreatedHere = false; ///< see RecordStore::isCreatedHere()
};

/// An earlier state of a record in the other database.
struct CarriedRevision
{
    QString collection;
    RecordId id;
    Revision revision;
};

/// The position of an account in the history of its server. schema.sql describes the members.
struct CarriedPosition
{
    QString cursor = {};
    qint64 repairSerial = 0;
    qint64 responseSerial = 0;
    std::optional<qint64> reuploadedCount = {};
    QString checkpoints = {}; ///< a JSON array with an array for each row, without its account
};

/// An account of the other database.
struct CarriedAccount
{
    Account account; ///< its id is ignored
    QList<CarriedRecord> records = {};
    QList<CarriedRevision> revisions = {}; ///< oldest first
    CarriedPosition position = {};
    /// The periods whose local-only records the account has received, or the current period of the local-only
    /// account; see localownership.h.
    QStringList localPeriods = {};
    bool isBackup = false; ///< makes the database a backup of this account
};

/// Writes \p carried to \p database in one transaction. Ignores DatabaseHandle::account.
///
/// An account that is new or empty gets the complete state, and is signed in if it was and no other account
/// is. It sends nothing until it has read the change feed, so an outdated server receives no operation.
///
/// An account that is in use gets the changes that it has never had and will not download. A change that is
/// not based on its current state becomes a conflict, or a revision in the local-only account.
DAYBOOKSYNC_EXPORT Result<AccountId> carryAccount(const DatabaseHandle &database, CarriedAccount carried,
                                                  const Progress &progress);

/// Removes the synced records of the account of \p database, unless it has synced since carryAccount(). Call
/// this before a transfer to an account that already has these records, or has deleted them.
DAYBOOKSYNC_EXPORT Result<void> dropCarriedRecords(const DatabaseHandle &database);

} // namespace daybook
