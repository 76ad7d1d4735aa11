#pragma once

#include "sync/core/account/account.h"
#include "sync/core/result.h"

#include <QSet>

/// \file
/// Determines the owner of the local-only records in an older copy of the database, such as a snapshot.
///
/// Several users can use the local-only account in turn. The time between two complete transfers is a
/// *period*. A copy contains the id of its period, and the database stores the account that received the
/// records of each period. Record ids alone are not sufficient, because users can have records with equal
/// ids.

namespace daybook {

class Connection;
class Transaction;
struct Schema;

/// The `meta` key of the current period. The first period has no such key, and uses the installation id.
constexpr QLatin1StringView localPeriodKey("local_period");

/// Assigns the current period to \p owner, and starts a new period.
Result<void> endLocalPeriod(Connection &database, Transaction &transaction, AccountId owner);
/// Assigns the periods of the replaced account \p source to \p target.
Result<void> reassignLocalPeriods(Connection &database, Transaction &transaction, AccountId source,
                                  AccountId target);
/// Assigns the \p periods of another database to \p owner. The local-only account continues such a period if
/// \p database is still in its first one.
Result<void> addLocalPeriods(Connection &database, Transaction &transaction, const Account &owner,
                             const QStringList &periods);
/// Adds the owners that the attached database `copy` knows and the recovered \p database lacks. A missing
/// account is added as signed out.
Result<void> copyLocalPeriodOwners(Connection &database);
/// Returns the account of \p database that has received the local-only records of \p copy, if there is one.
/// The account may have been removed since.
Result<std::optional<AccountId>> localRecordOwner(Connection &database, Connection &copy);
/// Returns the local-only records of \p copy that now belong to another user than the user of \p account.
Result<QSet<RecordId>> localRecordsOfOtherUsers(Connection &database, Connection &copy, const Schema &schema,
                                                AccountId account);

} // namespace daybook
