#include "app/server/auth/accountservice.h"

#include "app/server/auth/invitationrepository.h"
#include "app/server/common/crypto.h"
#include "app/server/common/response.h"
#include "app/server/common/timerthread.h"
#include "app/server/storage/accountstate.h"
#include "app/server/storage/erasure.h"
#include "app/server/storage/lostaccounts.h"
#include "app/server/storage/transactionalhandler.h"
#include "sync/internal/logging.h"

#include <QDateTime>
#include <QRandomGenerator>
#include <QSet>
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

ServerResponse invitationRejected(ProblemCode code)
{
    return problemResponse(
        {code, u"%1. Ask the server administrator for a new link."_s.arg(problemInfo(code).title)});
}

/// Returns whether \p text combines scripts that the level Highly Restrictive of UTS #39, section 5.2, does
/// not allow together.
bool hasMixedScripts(const QString &text)
{
    using Scripts = QSet<QChar::Script>;
    Scripts scripts;
    for (const QList<uint> codePoints = text.toUcs4(); const uint codePoint : codePoints)
        scripts.insert(QChar::script(codePoint));
    scripts -= Scripts{QChar::Script_Common, QChar::Script_Inherited};
    if (scripts.size() <= 1)
        return false;
    scripts -= Scripts{QChar::Script_Latin, QChar::Script_Han};
    return !Scripts{QChar::Script_Hiragana, QChar::Script_Katakana}.contains(scripts) &&
           scripts != Scripts{QChar::Script_Hangul} && scripts != Scripts{QChar::Script_Bopomofo};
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
    Rows rows = transaction.execute(
        "SELECT actor_id, account_id, username, display_name, disabled, created_at, quota_bytes"
        " FROM accounts WHERE ? = 1 OR username_key = ? ORDER BY username_key",
        {username.isEmpty(), usernameKey(username)});
    while (rows.next())
        accounts.append({rows.integer(0),
                         {{rows.text(1), rows.text(2), rows.text(3)},
                          rows.flag(4),
                          fromEpochMilliseconds(rows.integer(5)),
                          {},
                          rows.optionalInteger(6)}});
    return accounts;
}

/// Returns the actor ID of \p username. If it is empty, returns all actor IDs, followed by an empty value for
/// the invitations.
QList<std::optional<qint64>> selectCredentialOwners(Transaction &transaction, const QString &username)
{
    QList<std::optional<qint64>> owners;
    for (const auto &account : selectAccounts(transaction, username))
        owners.emplaceBack(account.first);
    if (username.isEmpty())
        owners.emplaceBack(std::nullopt);
    return owners;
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
    "DELETE FROM collections WHERE actor_id = ? AND name IN"
    " (SELECT name FROM collections WHERE actor_id = ? LIMIT 500)",
};

/// Deletes one batch of the account's rows. Returns true when the account is completely removed.
bool removeNextBatch(Transaction &transaction, qint64 actorId)
{
    transaction.admit(actorId);
    // A request that was authenticated before the sessions were revoked may still be writing.
    transaction.lock("SELECT 1 FROM account_state WHERE actor_id = ? FOR UPDATE", {actorId});
    const bool hasMore =
        std::any_of(batchDeleteStatements.begin(), batchDeleteStatements.end(), [&](const char *sql) {
            return transaction.execute(sql, {actorId, actorId}).hasAffectedRows();
        });
    if (hasMore)
        return false;
    transaction.execute("DELETE FROM account_state WHERE actor_id = ?", {actorId});
    transaction.execute("DELETE FROM invitations WHERE actor_id = ?", {actorId});
    transaction.execute("DELETE FROM webhooks WHERE actor_id = ?", {actorId});
    addRemovalMarker(transaction, actorId);
    transaction.execute("DELETE FROM accounts WHERE actor_id = ?", {actorId});
    return true;
}

/// Returns AccountState::storedBytes by actor ID, or an empty hash after a failure. Makes one attempt with a
/// time limit on its own connection, because a Citus worker may hang.
QHash<qint64, qint64> readStoredBytes(const QString &location)
{
    const auto database = Database::open(location, Database::OpenMode::ReadOnly);
    if (!database)
        return {};
    (*database)->setTimeLimit(TimeLimit::PerStatement);
    if ((*database)->beginRead().has_value())
        return {};
    QHash<qint64, qint64> storedBytes;
    const auto rows = (*database)->query("SELECT actor_id, stored_bytes FROM account_state", {});
    while (rows->next())
        storedBytes.insert(rows->integer(0), rows->integer(1));
    if (rows->failure() || (*database)->commit())
        return {};
    return storedBytes;
}

} // namespace

AccountService::AccountService(TransactionExecutor &executor, const Authenticator &authenticator,
                               const Clock &clock)
    : m_executor(executor),
      m_authenticator(authenticator),
      m_clock(clock)
{
}

Result<Invitation> AccountService::invite(std::chrono::seconds lifetime, const QString &username)
{
    Invitation invitation;
    if (username.isEmpty()) {
        TRY(toResult(m_executor.writeBlocking([&](Transaction &transaction) {
            invitation.code = InvitationRepository(transaction, m_clock.now()).create(lifetime, std::nullopt);
        })));
        return invitation;
    }
    std::optional<StoredAccount> stored;
    TRY(toResult(findAccount(username, stored)));
    if (!stored)
        return unknownAccountError();
    invitation.username = stored->account.username;
    QString linkId;
    TRY(toResult(m_executor.writeBlocking([&](Transaction &transaction) {
        m_authenticator.credentials(transaction).apply(CredentialEvent::NewResetLink, stored->actorId);
        InvitationRepository invitations(transaction, m_clock.now());
        invitation.code = invitations.create(lifetime, stored->actorId);
        linkId = invitations.find(invitation.code).value_or(StoredInvitation()).id;
    })));
    qCWarning(lcServer, "The reset link %s was created for the account %s", qUtf8Printable(linkId),
              qUtf8Printable(stored->account.accountId));
    return invitation;
}

Result<std::optional<Invitation>> AccountService::inviteFirstAccount(std::chrono::seconds lifetime)
{
    std::optional<Invitation> invitation;
    TRY(toResult(m_executor.readBlocking([&](Transaction &transaction) {
        invitation.reset(); // The transaction may be retried.
        if (transaction.execute("SELECT 1 FROM accounts WHERE password_hash <> '' LIMIT 1").next())
            return;
        if (!transaction.isWritable())
            return transaction.restartAsWrite();
        invitation =
            Invitation{{}, InvitationRepository(transaction, m_clock.now()).createForFirstAccount(lifetime)};
    })));
    return invitation;
}

ServerResponse AccountService::signUp(const SignUpRequest &request)
{
    if (request.invitation.isEmpty())
        return findOrCreateAccount(request);
    std::optional<StoredInvitation> invitation;
    const auto find = [&](Transaction &transaction) {
        invitation = InvitationRepository(transaction, m_clock.now()).find(request.invitation);
    };
    if (const Outcome outcome = m_executor.readBlocking(find); outcome != Outcome::Committed)
        return storageErrorResponse(outcome);
    if (!invitation)
        return invitationRejected(ProblemCode::InvitationInvalid);
    if (invitation->isExpired)
        return invitationRejected(ProblemCode::InvitationExpired);
    if (invitation->username.isEmpty())
        return findOrCreateAccount(request);

    std::optional<StoredAccount> stored;
    if (const Outcome outcome = findAccount(invitation->username, stored); outcome != Outcome::Committed)
        return storageErrorResponse(outcome);
    const bool isSameUser = usernameKey(request.username) == usernameKey(invitation->username);
    if (!invitation->isUsed) {
        if (!stored || !isSameUser)
            return invitationRejected(ProblemCode::InvitationInvalid);
        return resetPassword(request, *stored, *invitation);
    }
    // Verify the password for any username, so that timing does not reveal which account has used the
    // invitation.
    const bool isRetry = stored && verifyPassword(request.password, stored->passwordHash) && isSameUser;
    if (!isRetry)
        return invitationRejected(ProblemCode::InvitationUsed);
    return jsonResponse(200, encodeAccount(stored->account));
}

ServerResponse AccountService::resetPassword(const SignUpRequest &request, const StoredAccount &stored,
                                             const StoredInvitation &link)
{
    const QByteArray passwordHash = hashPassword(request.password);
    if (passwordHash.isEmpty())
        return storageErrorResponse(Outcome::Unavailable);
    bool isUnused = false;
    const Outcome outcome = m_executor.writeBlocking([&](Transaction &transaction) {
        transaction.lock("SELECT 1 FROM accounts WHERE actor_id = ? FOR NO KEY UPDATE", {stored.actorId});
        InvitationRepository invitations(transaction, m_clock.now());
        isUnused = invitations.lockUnused(request.invitation);
        if (!isUnused)
            return;
        invitations.markUsed(request.invitation, stored.actorId);
        transaction.execute("UPDATE accounts SET password_hash = ? WHERE actor_id = ?",
                            {QString::fromLatin1(passwordHash), stored.actorId});
        m_authenticator.credentials(transaction).apply(CredentialEvent::PasswordReset, stored.actorId);
    });
    if (outcome != Outcome::Committed)
        return storageErrorResponse(outcome);
    if (!isUnused)
        return signUp(request);
    // The link was created by another process, whose log may not have been kept.
    qCWarning(lcServer, "The password of the account %s was reset with the link %s, created at %s",
              qUtf8Printable(stored.account.accountId), qUtf8Printable(link.id),
              qUtf8Printable(toUtcDateTime(link.createdAt).toString(Qt::ISODate)));
    return jsonResponse(200, encodeAccount(stored.account));
}

ServerResponse AccountService::findOrCreateAccount(const SignUpRequest &request)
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
    if (hasMixedScripts(usernameKey(request.username)))
        return problemResponse(validationFailed(
            {{u"/username"_s, u"the username must not mix alphabets, such as Latin and Cyrillic"_s}}));
    const QByteArray passwordHash = hashPassword(request.password);
    if (passwordHash.isEmpty())
        return storageErrorResponse(Outcome::Unavailable);
    const AccountResource account{QUuid::createUuid().toString(QUuid::WithoutBraces), request.username,
                                  request.displayName};
    bool added = false;
    const Outcome outcome = m_executor.writeBlocking([&](Transaction &transaction) {
        InvitationRepository invitations(transaction, m_clock.now());
        const bool isInvited = !request.invitation.isEmpty();
        const bool isAllowed = !isInvited || invitations.lockUnused(request.invitation);
        const auto actorId = isAllowed ? insertAccount(transaction, account, passwordHash) : std::nullopt;
        added = actorId.has_value();
        if (!actorId)
            return;
        if (isInvited)
            invitations.markUsed(request.invitation, *actorId);
        invitations.revokeFirstAccountInvitations();
    });
    if (outcome != Outcome::Committed)
        return storageErrorResponse(outcome);
    // If nothing was inserted, a concurrent sign-up took the username or the invitation. Start again.
    return added ? jsonResponse(201, encodeAccount(account)) : signUp(request);
}

/// Returns the new actor ID, or nothing if the username is taken.
std::optional<qint64> AccountService::insertAccount(Transaction &transaction, const AccountResource &account,
                                                    const QByteArray &passwordHash) const
{
    // A restored Citus coordinator would repeat a sequential ID, whose records may still be on a worker.
    constexpr int maxDraws = 32;
    qint64 actorId = 0;
    for (int i = 0; i < maxDraws && (i == 0 || m_executor.isWorkerFailing(transaction, actorId)); ++i)
        actorId = QRandomGenerator::system()->bounded(qint64(1), std::numeric_limits<qint64>::max());
    transaction.admit(actorId);
    const bool isAdded =
        transaction
            .execute("INSERT INTO accounts (actor_id, account_id, username, username_key, display_name,"
                     " password_hash, created_at) VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
                     {actorId, account.accountId, account.username, usernameKey(account.username),
                      account.displayName, QString::fromLatin1(passwordHash),
                      toEpochMilliseconds(m_clock.now())})
            .hasAffectedRows();
    if (!isAdded || !AccountState::create(transaction, actorId))
        return std::nullopt;
    return actorId;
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
            m_authenticator.credentials(transaction)
                .apply(CredentialEvent::PasswordChange, actor.id, actor.credentialId);
    });
    if (outcome != Outcome::Committed)
        return storageErrorResponse(outcome);
    // If nothing was updated, the password changed concurrently. Start again with the new hash.
    return changed ? success : changePassword(actor, change);
}

Result<RevocationReport> AccountService::changePassword(const QString &username, const QString &newPassword)
{
    const Error storeError{ErrorKind::StoreUnavailable, u"Cannot store the password."_s};
    const QByteArray passwordHash = hashPassword(newPassword);
    if (passwordHash.isEmpty())
        return storeError;
    bool changed = false;
    QString accountId;
    RevocationReport report;
    const Outcome outcome = m_executor.writeBlocking([&](Transaction &transaction) {
        Rows rows = transaction.execute(
            "UPDATE accounts SET password_hash = ? WHERE username_key = ? AND password_hash <> ''"
            " RETURNING actor_id, account_id", // An empty hash marks an account that is being removed.
            {QString::fromLatin1(passwordHash), usernameKey(username)});
        changed = rows.next();
        if (!changed)
            return;
        accountId = rows.text(1);
        report =
            m_authenticator.credentials(transaction).apply(CredentialEvent::PasswordReset, rows.integer(0));
    });
    if (outcome != Outcome::Committed)
        return storeError;
    if (!changed)
        return unknownAccountError();
    qCWarning(lcServer, "The password of the account %s was reset by the operator",
              qUtf8Printable(accountId));
    return report;
}

ServerResponse AccountService::deleteAccount(const Actor &actor, const QString &password)
{
    std::optional<StoredAccount> stored;
    if (const Outcome outcome = findAccount(actor.account.username, stored); outcome != Outcome::Committed)
        return storageErrorResponse(outcome);
    if (!stored || stored->actorId != actor.id) // A concurrent request has deleted the account.
        return problemResponse({ProblemCode::Unauthenticated, u"The session has ended."_s});
    if (!verifyPassword(password, stored->passwordHash))
        return invalidCredentials();
    const QString placeholder = "deleted "_L1 + actor.account.accountId; // No username contains a space.
    bool isDeleted = false;
    const Outcome outcome = m_executor.writeBlocking([&](Transaction &transaction) {
        transaction.execute(
            "UPDATE accounts SET username = ?, username_key = ? WHERE actor_id = ? AND password_hash = ?",
            {placeholder, usernameKey(placeholder), actor.id, QString::fromLatin1(stored->passwordHash)});
        isDeleted = beginRemoval(transaction, placeholder).has_value();
    });
    if (outcome != Outcome::Committed)
        return storageErrorResponse(outcome);
    if (isDeleted)
        qCWarning(lcServer, "The account %s was deleted by its user",
                  qUtf8Printable(actor.account.accountId));
    // If nothing was updated, the password changed concurrently. Start again with the new hash.
    return isDeleted ? ServerResponse{204, {}, {}, {}} : deleteAccount(actor, password);
}

/// Clears the password hash, which prevents sign-in, and revokes the credentials.
/// \returns the actor ID, or nothing if the account does not exist.
std::optional<qint64> AccountService::beginRemoval(Transaction &transaction, const QString &username) const
{
    Rows rows = transaction.execute(
        "UPDATE accounts SET password_hash = '' WHERE username_key = ? RETURNING actor_id, account_id",
        {usernameKey(username)});
    if (!rows.next())
        return std::nullopt;
    recordAccountRemoval(transaction, rows.text(1));
    m_authenticator.credentials(transaction).apply(CredentialEvent::AccountRemoval, rows.integer(0));
    return rows.integer(0);
}

Result<void> AccountService::removeAccount(const QString &username)
{
    std::optional<qint64> actorId;
    Outcome outcome = m_executor.writeBlocking(
        [&](Transaction &transaction) { actorId = beginRemoval(transaction, username); });
    if (outcome == Outcome::Committed && !actorId)
        return unknownAccountError();
    if (outcome == Outcome::Committed)
        outcome = finishRemoval(*actorId);
    if (outcome != Outcome::Committed)
        return Error{ErrorKind::StoreUnavailable,
                     u"The account could not be removed completely. Run the command again."_s};
    if (eraseRemovedAccounts(m_executor) != Outcome::Committed)
        return Error{
            ErrorKind::StoreUnavailable,
            u"The account is removed, but the database files still contain its data. Run \"purge\"."_s};
    return {};
}

Outcome AccountService::beginOrphanRemoval(qint64 actorId)
{
    // A Citus worker can commit a sign-up before the coordinator does, so the rows of a new account may seem
    // to have no account. The insert waits for that transaction, and then does nothing.
    const QString placeholder =
        orphanAccountPrefix + QString::number(actorId); // No username contains a space.
    return m_executor.writeBlocking([&](Transaction &transaction) {
        transaction.execute(
            "INSERT INTO accounts (actor_id, account_id, username, username_key, display_name,"
            " password_hash, created_at) VALUES (?, ?, ?, ?, '', '', ?) ON CONFLICT DO NOTHING",
            {actorId, placeholder, placeholder, usernameKey(placeholder),
             toEpochMilliseconds(m_clock.now())});
        beginRemoval(transaction, placeholder);
    });
}

Outcome AccountService::finishRemoval(qint64 actorId, const std::stop_token &stopToken)
{
    Outcome outcome = Outcome::Committed;
    for (bool isDone = false; outcome == Outcome::Committed && !isDone && !stopToken.stop_requested();) {
        const auto startedAt = std::chrono::steady_clock::now();
        outcome = m_executor.writeBlocking(
            [&](Transaction &transaction) { isDone = removeNextBatch(transaction, actorId); });
        if (!isDone && outcome == Outcome::Committed)
            pauseBetweenBatches(startedAt, stopToken);
    }
    return outcome;
}

Result<void> AccountService::setQuota(const QString &username, std::optional<qint64> bytes)
{
    const SqlValue quota = bytes ? SqlValue(*bytes) : SqlValue();
    return updateAccount("UPDATE accounts SET quota_bytes = ? WHERE username_key = ?", quota, username);
}

Result<void> AccountService::setDisabled(const QString &username, bool isDisabled)
{
    return updateAccount("UPDATE accounts SET disabled = ? WHERE username_key = ?", isDisabled, username);
}

Result<void> AccountService::updateAccount(const char *sql, const SqlValue &value, const QString &username)
{
    bool exists = false;
    TRY(toResult(m_executor.writeBlocking([&](Transaction &transaction) {
        exists = transaction.execute(sql, {value, usernameKey(username)}).hasAffectedRows();
    })));
    return exists ? Result<void>() : unknownAccountError();
}

Result<QList<AccountSummary>> AccountService::summaries(const QString &username)
{
    const QHash<qint64, qint64> storedBytes = readStoredBytes(m_executor.location());
    QList<AccountSummary> accounts;
    TRY(toResult(m_executor.readBlocking([&](Transaction &transaction) {
        accounts.clear(); // The transaction may be retried.
        for (auto &[actorId, summary] : selectAccounts(transaction, username)) {
            summary.credentials = m_authenticator.sessions(transaction).list(actorId);
            if (storedBytes.contains(actorId))
                summary.storedBytes = storedBytes.value(actorId);
            accounts.append(summary);
        }
    })));
    if (accounts.isEmpty() && !username.isEmpty())
        return unknownAccountError();
    return accounts;
}

Result<QList<StoredCredential>> AccountService::credentials(const QString &username)
{
    bool exists = false;
    QList<StoredCredential> credentials;
    TRY(toResult(m_executor.readBlocking([&](Transaction &transaction) {
        credentials.clear(); // The transaction may be retried.
        const QList<std::optional<qint64>> owners = selectCredentialOwners(transaction, username);
        exists = !owners.isEmpty();
        for (const std::optional<qint64> &owner : owners)
            credentials += m_authenticator.credentials(transaction).list(owner);
    })));
    if (!exists)
        return unknownAccountError();
    return credentials;
}

Result<RevocationReport> AccountService::revokeCredential(const QString &id)
{
    std::optional<RevocationReport> report;
    TRY(toResult(m_executor.writeBlocking(
        [&](Transaction &transaction) { report = m_authenticator.credentials(transaction).revoke(id); })));
    if (report)
        return *report;
    return Error{ErrorKind::NotFound, u"No credential with this ID exists. See \"session list\"."_s};
}

Result<int> AccountService::revokeAllCredentials(const QString &username)
{
    const CredentialEvent event =
        username.isEmpty() ? CredentialEvent::ServerRevocation : CredentialEvent::AccountRevocation;
    TRY_ASSIGN(const RevocationReport report, applyToAccounts(event, username));
    return static_cast<int>(report.revoked.size());
}

Result<RevocationReport> AccountService::revokeRestoredCredentials()
{
    return applyToAccounts(CredentialEvent::Restore, {});
}

/// Applies \p event to \p username, or to the whole server if it is empty.
Result<RevocationReport> AccountService::applyToAccounts(CredentialEvent event, const QString &username)
{
    bool exists = false;
    RevocationReport total;
    TRY(toResult(m_executor.writeBlocking([&](Transaction &transaction) {
        total = {}; // The transaction may be retried.
        const QList<std::optional<qint64>> owners = selectCredentialOwners(transaction, username);
        exists = !owners.isEmpty();
        for (const std::optional<qint64> &owner : owners) {
            const RevocationReport report = m_authenticator.credentials(transaction).apply(event, owner);
            total.revoked += report.revoked;
            total.exposed += report.exposed;
        }
    })));
    if (!exists)
        return unknownAccountError();
    return total;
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
