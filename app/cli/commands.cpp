#include "app/cli/commands.h"

#include "app/platform/singleinstance.h"
#include "app/profile/accountregistry.h"

namespace daybook {

Result<std::unique_ptr<EntryStore>> CommandContext::openStore() const
{
    TRY_ASSIGN(const Account account, currentAccount(paths));
    return openStore(account.id);
}

Result<std::unique_ptr<EntryStore>> CommandContext::openStore(AccountId account) const
{
    return EntryStore::open(paths.databasePath(), account, clock, random);
}

CredentialScope CommandContext::credentialScope(const Account &account) const
{
    return {paths.path(), account.serverOrigin, account.serverAccountId, arguments.keepSessionInFile};
}

void CommandContext::notifyDataChanged() const { notifyInstance(paths, InstanceMessage::DataChanged); }

Error incompleteRemovalError(Error cause)
{
    cause.detail = QStringLiteral("Some data of the removed account may still be readable: %1. The next "
                                  "command continues the removal.")
                       .arg(cause.detail);
    return cause;
}

Result<Tracker> findTracker(const TrackerList &trackers, const QString &name)
{
    const Tracker tracker = trackers.resolve(name);
    if (tracker.latestEntryAt || (tracker.record && tracker.isListed()))
        return tracker;
    return Error{ErrorKind::NotFound,
                 QStringLiteral("No tracker is named '%1'. Run 'daybook-cli tracker list' to see the names.")
                     .arg(name)};
}

Result<void> checkDateRange(const EntryFilter &filter)
{
    if (filter.to.isValid() && filter.from > filter.to)
        return Error{ErrorKind::InvalidArgument,
                     QStringLiteral("The --from date is after the --to date. Swap the dates.")};
    return {};
}

Error notSignedInError()
{
    return {ErrorKind::Credentials,
            QStringLiteral("No account is signed in. Run 'daybook-cli sign-in' first.")};
}

} // namespace daybook
