#include "sync/server/auth/accountservice.h"

#include "sync/server/common/crypto.h"
#include "sync/server/common/response.h"
#include "sync/server/common/timerthread.h"
#include "sync/server/storage/transactionalhandler.h"

#include <QUuid>

#include <algorithm>
#include <array>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

using Outcome = TransactionExecutor::Outcome;

ServerResponse usernameTaken()
{
    return problemResponse({ProblemCode::UsernameTaken, u"This username is already taken."_s});
}

ServerResponse invalidCredentials()
{
    return problemResponse({ProblemCode::InvalidCredentials, u"The username or password is incorrect."_s});
}

Error unknownAccountError()
{
    return {ErrorKind::NotFound, u"No account with this username exists. See \"account list\"."_s};
}

/// Returns the account \p username, or all accounts by name if it is empty, each with its actor ID. Omits the
/// credentials.
QList<std::pair<qint64, AccountSummary>> selectAccounts(Transaction &transaction, const QString &username)
{
    QList<std::pair<qint64, AccountSummary>> accounts;
    Rows rows =
        transaction.execute("SELECT actor_id, account_id, username, display_name, disabled, created_at"
                            " FROM accounts WHERE ? = 1 OR username_key = ? ORDER BY username_key",
                            {username.isEmpty(), usernameKey(username)});
    while (rows.next())
        accounts.append({rows.integer(0),
                         {{rows.text(1), rows.text(2), rows.text(3)},
                          rows.flag(4),
                          fromEpochMilliseconds(rows.integer(5)),
                          {}}});
    return accounts;
}

/// Idempotency records are deleted first, so that a completed operation never lacks its record.
constexpr std::array batchDeleteStatements = {
    "DELETE FROM outbox WHERE actor_id = ? AND event_number IN"
    " (SELECT event_number FROM outbox WHERE actor_id = ? LIMIT 500)",
    "DELETE FROM idempotency_records WHERE actor_id = ? AND operation_id IN"
    " (SELECT operation_id FROM idempotency_records WHERE actor_id = ? LIMIT 500)",
    "DELETE FROM records WHERE actor_id = ? AND record_id IN"
    " (SELECT record_id FROM records WHERE actor_id = ? LIMIT 500)",
    "DELETE FROM history WHERE actor_id = ? AND change_number IN"
    " (SELECT change_number FROM history WHERE actor_id = ? LIMIT 500)",
};

/// Clears the password hash, which prevents sign-in, and revokes all sessions.
/// \returns the actor ID, or nothing if the account does not exist.
std::optional<qint64> beginRemoval(Transaction &transaction, const QString &username)
{
    Rows rows = transaction.execute(
        "UPDATE accounts SET password_hash = '' WHERE username_key = ? RETURNING actor_id",
        {usernameKey(username)});
    if (!rows.next())
        return std::nullopt;
    transaction.execute("DELETE FROM sessions WHERE actor_id = ?", {rows.integer(0)});
    return rows.integer(0);
}

/// Deletes one batch of the account's rows. Returns true when the account is completely removed.
bool removeNextBatch(Transaction &transaction, qint64 actorId)
{
    // A request that was authenticated before the sessions were revoked may still be writing.
    transaction.lock("SELECT 1 FROM accounts WHERE actor_id = ? FOR UPDATE", {actorId});
    // Another process may have finished the removal, and a new account may have reused the ID.
    if (!transaction.execute("SELECT 1 FROM accounts WHERE actor_id = ? AND password_hash = ''", {actorId})
             .next())
        return true;
    const bool hasMore =
        std::any_of(batchDeleteStatements.begin(), batchDeleteStatements.end(), [&](const char *sql) {
            return transaction.execute(sql, {actorId, actorId}).hasAffectedRows();
        });
    if (hasMore)
        return false;
    transaction.execute("DELETE FROM collections WHERE actor_id = ?", {actorId});
    transaction.execute("DELETE FROM webhooks WHERE actor_id = ?", {actorId});
    transaction.execute("DELETE FROM accounts WHERE actor_id = ?", {actorId});
    return true;
}

} // namespace

AccountService::AccountService(TransactionExecutor &executor, const Authenticator &authenticator,
                               const Clock &clock)
    : m_executor(executor),
      m_authenticator(authenticator),
      m_clock(clock)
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
    // If nothing was inserted, a concurrent sign-up took the username. Start again to compare the password.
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
    if (stored->isDisabled)
        return problemResponse(accountDisabledProblem());

    std::optional<SessionResource> session;
    const Outcome outcome = m_executor.writeBlocking([&](Transaction &transaction) {
        session.reset(); // The transaction may be retried.
        // The password may have changed during verification. That change revokes only existing sessions, so
        // check the hash again under the lock.
        transaction.lock("SELECT 1 FROM accounts WHERE actor_id = ? FOR NO KEY UPDATE", {stored->actorId});
        if (!transaction
                 .execute("SELECT 1 FROM accounts WHERE actor_id = ? AND password_hash = ?",
                          {stored->actorId, QString::fromLatin1(stored->passwordHash)})
                 .next())
            return;
        session = m_authenticator.sessions(transaction)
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
    if (!stored)
        return invalidCredentials();
    if (!verifyPassword(change.currentPassword, stored->passwordHash)) {
        const bool isRetry = stored->passwordChangedBy == actor.sessionId &&
                             verifyPassword(change.newPassword, stored->passwordHash);
        return isRetry ? success : invalidCredentials();
    }

    const QByteArray passwordHash = hashPassword(change.newPassword);
    if (passwordHash.isEmpty())
        return storageErrorResponse(Outcome::Unavailable);
    bool changed = false;
    const Outcome outcome = m_executor.writeBlocking([&](Transaction &transaction) {
        changed = transaction
                      .execute("UPDATE accounts SET password_hash = ?, password_changed_by = ?"
                               " WHERE actor_id = ? AND password_hash = ?",
                               {QString::fromLatin1(passwordHash), actor.sessionId, stored->actorId,
                                QString::fromLatin1(stored->passwordHash)})
                      .hasAffectedRows();
        if (changed)
            m_authenticator.sessions(transaction).revokeAfterPasswordChange(actor.id, actor.sessionId);
    });
    if (outcome != Outcome::Committed)
        return storageErrorResponse(outcome);
    // If nothing was updated, the password changed concurrently. Start again with the new hash.
    return changed ? success : changePassword(actor, change);
}

Result<QList<Credential>> AccountService::changePassword(const QString &username, const QString &newPassword)
{
    const Error storeError{ErrorKind::StoreUnavailable, u"Cannot store the password."_s};
    const QByteArray passwordHash = hashPassword(newPassword);
    if (passwordHash.isEmpty())
        return storeError;
    bool changed = false;
    QList<Credential> tokens;
    const Outcome outcome = m_executor.writeBlocking([&](Transaction &transaction) {
        Rows rows = transaction.execute(
            "UPDATE accounts SET password_hash = ? WHERE username_key = ? AND password_hash <> ''"
            " RETURNING actor_id", // An empty hash marks an account that is being removed.
            {QString::fromLatin1(passwordHash), usernameKey(username)});
        changed = rows.next();
        if (changed)
            tokens = m_authenticator.sessions(transaction).revokeAfterPasswordChange(rows.integer(0));
    });
    if (outcome != Outcome::Committed)
        return storeError;
    if (!changed)
        return unknownAccountError();
    return tokens;
}

Result<void> AccountService::removeAccount(const QString &username)
{
    std::optional<qint64> actorId;
    Outcome outcome = m_executor.writeBlocking(
        [&](Transaction &transaction) { actorId = beginRemoval(transaction, username); });
    if (outcome == Outcome::Committed && !actorId)
        return unknownAccountError();
    for (bool isDone = false; outcome == Outcome::Committed && !isDone;) {
        const auto startedAt = std::chrono::steady_clock::now();
        outcome = m_executor.writeBlocking(
            [&](Transaction &transaction) { isDone = removeNextBatch(transaction, *actorId); });
        if (!isDone)
            pauseBetweenBatches(startedAt);
    }
    if (outcome == Outcome::Committed)
        return {};
    return Error{ErrorKind::StoreUnavailable,
                 u"The account could not be removed completely. Run the command again."_s};
}

Result<void> AccountService::setDisabled(const QString &username, bool isDisabled)
{
    bool exists = false;
    TRY(toResult(m_executor.writeBlocking([&](Transaction &transaction) {
        exists = transaction
                     .execute("UPDATE accounts SET disabled = ? WHERE username_key = ?",
                              {isDisabled, usernameKey(username)})
                     .hasAffectedRows();
    })));
    return exists ? Result<void>() : unknownAccountError();
}

Result<QList<AccountSummary>> AccountService::summaries(const QString &username)
{
    QList<AccountSummary> accounts;
    TRY(toResult(m_executor.readBlocking([&](Transaction &transaction) {
        accounts.clear(); // The transaction may be retried.
        for (auto &[actorId, summary] : selectAccounts(transaction, username)) {
            summary.credentials = m_authenticator.sessions(transaction).list(actorId);
            accounts.append(summary);
        }
    })));
    if (accounts.isEmpty() && !username.isEmpty())
        return unknownAccountError();
    return accounts;
}

Result<QList<Credential>> AccountService::revokeCredential(const QString &id)
{
    std::optional<QList<Credential>> tokens;
    TRY(toResult(m_executor.writeBlocking([&](Transaction &transaction) {
        tokens = m_authenticator.sessions(transaction).revokeCredential(id);
    })));
    if (tokens)
        return *tokens;
    return Error{ErrorKind::NotFound, u"No session with this ID exists. See \"session list\"."_s};
}

Result<int> AccountService::revokeAllCredentials(const QString &username)
{
    bool exists = username.isEmpty();
    int count = 0;
    TRY(toResult(m_executor.writeBlocking([&](Transaction &transaction) {
        count = 0; // The transaction may be retried.
        for (const auto &account : selectAccounts(transaction, username)) {
            exists = true;
            count += m_authenticator.sessions(transaction).revokeAll(account.first);
        }
    })));
    return exists ? Result<int>(count) : unknownAccountError();
}

TransactionExecutor::Outcome AccountService::findAccount(const QString &username,
                                                         std::optional<StoredAccount> &stored)
{
    return m_executor.readBlocking([&](Transaction &transaction) {
        Rows rows = transaction.execute("SELECT actor_id, account_id, username, display_name, password_hash,"
                                        " disabled, password_changed_by FROM accounts WHERE username_key = ?",
                                        {usernameKey(username)});
        if (rows.next())
            stored = StoredAccount{rows.integer(0),
                                   {rows.text(1), rows.text(2), rows.text(3)},
                                   rows.text(4).toLatin1(),
                                   rows.flag(5),
                                   rows.integer(6)};
    });
}

QString usernameKey(const QString &username)
{
    return username.trimmed()
        .normalized(QString::NormalizationForm_KC)
        .toCaseFolded()
        .normalized(QString::NormalizationForm_KC);
}

} // namespace daybook::server
