#include "sync/server/auth/accountservice.h"

#include "sync/server/common/crypto.h"
#include "sync/server/common/response.h"
#include "sync/server/storage/transactionalhandler.h"

#include <QUuid>

namespace daybook::server {
namespace {

using Outcome = TransactionExecutor::Outcome;

ServerResponse usernameTaken()
{
    return problemResponse({ProblemCode::UsernameTaken, QStringLiteral("This user name is already taken.")});
}

ServerResponse invalidCredentials()
{
    return problemResponse(
        {ProblemCode::InvalidCredentials, QStringLiteral("The user name or password is incorrect.")});
}

} // namespace

AccountService::AccountService(TransactionExecutor &executor, const Clock &clock,
                               std::chrono::seconds accessTokenLifetime)
    : m_executor(executor),
      m_clock(clock),
      m_accessTokenLifetime(accessTokenLifetime)
{
}

ServerResponse AccountService::signUp(const SignUpRequest &request)
{
    std::optional<StoredAccount> stored;
    if (const Outcome outcome = findAccount(request.username, stored); outcome != Outcome::Committed)
        return storageErrorResponse(outcome);
    if (!stored)
        return createAccount(request);
    if (!verifyPassword(request.password, stored->passwordHash))
        return usernameTaken();
    return jsonResponse(200, encodeAccount(stored->account));
}

ServerResponse AccountService::createAccount(const SignUpRequest &request)
{
    const QByteArray passwordHash = hashPassword(request.password);
    if (passwordHash.isEmpty())
        return storageErrorResponse(Outcome::Unavailable);
    const AccountResource account{QUuid::createUuid().toString(QUuid::WithoutBraces), request.username,
                                  request.displayName};
    bool added = false;
    const Outcome outcome = m_executor.writeBlocking([&](Transaction &transaction) {
        added = transaction
                    .execute("INSERT INTO accounts (account_id, username, username_key, display_name,"
                             " password_hash, created_at) VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                             {account.accountId, account.username, usernameKey(account.username),
                              account.displayName, QString::fromLatin1(passwordHash),
                              toEpochMilliseconds(m_clock.now())})
                    .hasAffectedRows();
    });
    if (outcome != Outcome::Committed)
        return storageErrorResponse(outcome);
    // lost a race with another sign-up
    return added ? jsonResponse(201, encodeAccount(account)) : signUp(request);
}

ServerResponse AccountService::signIn(const SignInRequest &request)
{
    std::optional<StoredAccount> stored;
    if (const Outcome outcome = findAccount(request.username, stored); outcome != Outcome::Committed)
        return storageErrorResponse(outcome);
    if (!stored) {
        hashPassword(request.password); // Prevents timing from revealing whether the account exists.
        return invalidCredentials();
    }
    if (!verifyPassword(request.password, stored->passwordHash))
        return invalidCredentials();

    std::optional<SessionResource> session;
    const Outcome outcome = m_executor.writeBlocking([&](Transaction &transaction) {
        // The password may have changed during verification. That change revokes only existing sessions, so
        // check the hash again under the lock.
        transaction.lock("SELECT 1 FROM accounts WHERE actor_id = ? FOR NO KEY UPDATE", {stored->actorId});
        if (!transaction
                 .execute("SELECT 1 FROM accounts WHERE actor_id = ? AND password_hash = ?",
                          {stored->actorId, QString::fromLatin1(stored->passwordHash)})
                 .next())
            return;
        session = SessionRepository(transaction, m_clock.now(), m_accessTokenLifetime)
                      .create(stored->actorId, stored->account, request.deviceName);
    });
    if (outcome != Outcome::Committed)
        return storageErrorResponse(outcome);
    return session ? jsonResponse(201, encodeSession(*session)) : invalidCredentials();
}

ServerResponse AccountService::changePassword(const Actor &actor, const PasswordChange &change)
{
    const ServerResponse success{204, {}, {}, {}};
    std::optional<StoredAccount> stored;
    if (const Outcome outcome = findAccount(actor.account.username, stored); outcome != Outcome::Committed)
        return storageErrorResponse(outcome);
    if (!stored || !verifyPassword(change.currentPassword, stored->passwordHash))
        return stored && verifyPassword(change.newPassword, stored->passwordHash) ? success
                                                                                  : invalidCredentials();

    const QByteArray passwordHash = hashPassword(change.newPassword);
    if (passwordHash.isEmpty())
        return storageErrorResponse(Outcome::Unavailable);
    bool changed = false;
    const Outcome outcome = m_executor.writeBlocking([&](Transaction &transaction) {
        changed =
            transaction
                .execute("UPDATE accounts SET password_hash = ? WHERE actor_id = ? AND password_hash = ?",
                         {QString::fromLatin1(passwordHash), stored->actorId,
                          QString::fromLatin1(stored->passwordHash)})
                .hasAffectedRows();
        if (changed)
            SessionRepository(transaction, m_clock.now(), m_accessTokenLifetime)
                .revokeAll(stored->actorId, actor.sessionId);
    });
    if (outcome != Outcome::Committed)
        return storageErrorResponse(outcome);
    return changed ? success : changePassword(actor, change); // lost a race with another change
}

Result<void> AccountService::changePassword(const QString &username, const QString &newPassword)
{
    const Error storeError{ErrorKind::StoreUnavailable, QStringLiteral("Cannot store the password.")};
    const QByteArray passwordHash = hashPassword(newPassword);
    if (passwordHash.isEmpty())
        return storeError;
    bool changed = false;
    const Outcome outcome = m_executor.writeBlocking([&](Transaction &transaction) {
        Rows rows = transaction.execute(
            "UPDATE accounts SET password_hash = ? WHERE username_key = ? AND password_hash <> ''"
            " RETURNING actor_id", // An empty hash marks an account that is being removed.
            {QString::fromLatin1(passwordHash), usernameKey(username)});
        changed = rows.next();
        if (changed)
            SessionRepository(transaction, m_clock.now(), m_accessTokenLifetime).revokeAll(rows.integer(0));
    });
    if (outcome != Outcome::Committed)
        return storeError;
    if (!changed)
        return Error{ErrorKind::NotFound, QStringLiteral("No account with this user name exists.")};
    return {};
}

TransactionExecutor::Outcome AccountService::findAccount(const QString &username,
                                                         std::optional<StoredAccount> &stored)
{
    return m_executor.readBlocking([&](Transaction &transaction) {
        Rows rows = transaction.execute("SELECT actor_id, account_id, username, display_name, password_hash"
                                        " FROM accounts WHERE username_key = ?",
                                        {usernameKey(username)});
        if (rows.next())
            stored = StoredAccount{
                rows.integer(0), {rows.text(1), rows.text(2), rows.text(3)}, rows.text(4).toLatin1()};
    });
}

QString usernameKey(const QString &username)
{
    return username.normalized(QString::NormalizationForm_KC)
        .toCaseFolded()
        .normalized(QString::NormalizationForm_KC);
}

} // namespace daybook::server
