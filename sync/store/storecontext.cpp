#include "sync/store/storecontext.h"

#include "sync/sql/connection.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "sync/store/mutations/coalescing.h"
#include "sync/testhooks/failpoint.h"

#include <span>
#include <utility>

namespace daybook {

namespace {

/// Nobody looks back farther, and details are read anew with each change.
constexpr int shownPast = 100;

} // namespace

Result<std::unique_ptr<AccountTables>> AccountTables::open(const QString &databasePath, AccountId account,
                                                           Clock &clock, Random &random)
{
    auto connection = Connection::open(databasePath);
    if (!connection)
        return connection.error();
    auto owner = AccountRepository(**connection).byId(account);
    if (!owner)
        return owner.error();
    return std::unique_ptr<AccountTables>(
        new AccountTables(*std::move(connection), *std::move(owner), clock, random));
}

AccountTables::AccountTables(std::unique_ptr<Connection> opened, Account owner, Clock &clock_,
                             Random &random_)
    : connection(std::move(opened)),
      account(std::move(owner)),
      clock(clock_),
      random(random_),
      entries(*connection, account.id),
      queue(*connection, account.id),
      attempts(*connection, account.id),
      history(*connection, account.id)
{
}

AccountTables::~AccountTables() = default;

Result<void> AccountTables::settle(Transaction &transaction, const ClientEntryId &id, HistoryReason reason)
{
    if (const auto promoted = queue.promoteHead(transaction, id); !promoted)
        return promoted;
    const auto head = queue.head(id);
    if (!head)
        return head.error();
    if (*head)
        return settle(transaction, **head);
    crashPoint(CrashPoint::OperationsMoved);
    const auto entry = entries.find(id);
    if (!entry)
        return entry.error();
    return *entry ? showServerState(transaction, **entry, reason) : Result<void>();
}

/// It decides the badge, since the others wait for it.
Result<void> AccountTables::settle(Transaction &transaction, const Operation &head)
{
    crashPoint(CrashPoint::OperationsMoved);
    const auto charged =
        head.state == OperationState::RetryWaiting ? attempts.charged(head.id) : Result<qint64>(0);
    return charged ? entries.setStatus(transaction, head.entryId, statusOf(head, *charged)) : charged.error();
}

Result<void> AccountTables::showServerState(Transaction &transaction, const Entry &entry,
                                            HistoryReason reason)
{
    const bool remains = entry.server && !entry.server->deleted;
    if (const auto shown =
            show(transaction, entry, remains ? std::optional(entry.server->fields) : std::nullopt, reason);
        !shown)
        return shown;
    return remains ? entries.setStatus(transaction, entry.id, deriveSyncStatus({}, false))
                   : entries.remove(transaction, entry.id);
}

Result<void> AccountTables::showWithout(Transaction &transaction, const Operation &givenUp,
                                        const Entry &entry, HistoryReason reason)
{
    const auto operations = queue.ofEntry(entry.id);
    if (!operations)
        return operations.error();
    return show(transaction, entry, shownWithout(givenUp, entry.server, tombstoneOf(*operations)), reason);
}

Result<void> AccountTables::show(Transaction &transaction, const Entry &entry,
                                 const std::optional<EntryFields> &fields, HistoryReason reason)
{
    if (!entry.deleted && fields != entry.fields)
        if (const auto kept = history.keep(transaction, entry, reason, clock.now()); !kept)
            return kept;
    return entries.show(transaction, entry.id, fields.value_or(entry.fields), !fields);
}

Result<void> AccountTables::replaceOperations(Transaction &transaction, const ClientEntryId &id,
                                              const Operation *successor)
{
    const OperationId heir = successor == nullptr ? OperationId() : successor->id;
    if (const auto done = queue.closeAll(transaction, id, OperationState::Superseded, heir, clock.now());
        !done)
        return done;
    crashPoint(CrashPoint::OperationsReplaced);
    return successor == nullptr ? Result<void>() : queue.append(transaction, *successor);
}

Result<EntryDetails> AccountTables::details(const ClientEntryId &id) const
{
    const auto moment = ReadTransaction::begin(*connection);
    if (!moment)
        return moment.error();
    const auto entry = entries.find(id);
    if (!entry)
        return entry.error();
    if (!*entry)
        return Error{ErrorKind::NotFound, QStringLiteral("there is no such entry any more")};
    const auto operations = queue.ofEntry(id);
    if (!operations)
        return operations.error();
    EntryDetails details{**entry, {}};
    for (const Operation &operation : *operations) {
        const auto made = attempts.of(operation.id);
        if (!made)
            return made.error();
        details.operations.append({operation, *made});
    }
    const auto past = history.of(id, shownPast);
    if (!past)
        return past.error();
    details.past = *past;
    return details;
}

} // namespace daybook
