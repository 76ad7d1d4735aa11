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

Error notSignedInError()
{
    return {ErrorKind::Credentials,
            QStringLiteral("No account is signed in. Run 'daybook-cli sign-in' first.")};
}

} // namespace daybook
