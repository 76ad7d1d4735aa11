#include "sync/database.h"

#include "sync/account/accountmanager_p.h"
#include "sync/core/account/invitation.h"
#include "sync/core/account/serveraddress.h"
#include "sync/databaseinternals.h"
#include "sync/internal/errordetail.h"
#include "sync/internal/problemtext.h"
#include "sync/internal/protocol/problem.h"
#include "sync/internal/protocol/sessionmessages.h"
#include "sync/maintenancethread.h"
#include "sync/storage/maintenance/lostrecords.h"
#include "sync/storage/maintenance/recovery.h"

#include <QFutureWatcher>
#include <QTimer>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

void reportAccountAction(Database &database, const Result<void> &result)
{
    if (!result)
        Q_EMIT database.accountActionFailed(result.error());
}

void reportSignIn(Database &database, const Result<SignInResult> &result)
{
    if (!result) {
        Q_EMIT database.accountActionFailed(result.error());
    } else if (!result->isSignedIn()) {
        const QString detail = errorDetail(QT_TRANSLATE_NOOP(
            "Error",
            "this device has the account at %1; use that address, or confirm that the server has moved"));
        Q_EMIT database.accountActionFailed(
            {ErrorKind::Rejected, detail.arg(result->previous.serverOrigin), u"SERVER_MOVED"_s});
    }
}

void reportSignInLater(Database &database, const AccountFuture<SignInResult> &future)
{
    auto *watcher = new QFutureWatcher<AccountResult<SignInResult>>(&database);
    QObject::connect(watcher, &QFutureWatcherBase::finished, &database, [&database, watcher] {
        watcher->deleteLater();
        if (!watcher->isCanceled())
            reportSignIn(database, watcher->result());
    });
    watcher->setFuture(future);
}

Result<void> reportUndo(Database &database, const Result<void> &result)
{
    if (!result)
        Q_EMIT database.undoFailed(result.error());
    return result;
}

RecordCounts recordCountsOf(const Database &database)
{
    const auto counts = database.isOpen() ? database.internals().store().recordCounts() : notOpenError();
    return counts ? *counts : RecordCounts();
}

enum class SignInMode { ExistingAccount, NewAccount };

/// Starts a sign-in with \p input, whose server is an address or a link.
void startSignIn(Database &database, SignInInput input, SignInMode mode)
{
    Result<Invitation> link = Invitation::fromLinkOrAddress(input.server);
    // Text around a link would hide plain HTTP from the application's own check.
    if (link && requiresPlainHttpConsent(QUrl(link->server)) &&
        !requiresPlainHttpConsent(QUrl(input.server.trimmed())))
        link = Error{
            ErrorKind::InvalidArgument,
            errorDetail(QT_TRANSLATE_NOOP("Error", "the server must be a URL such as https://example.org"))};
    if (!link)
        return QTimer::singleShot(
            0, &database, [&database, error = link.error()] { reportAccountAction(database, error); });
    input.server = link->server;
    input.key = link->key;
    if (input.username.isEmpty())
        input.username = link->username;
    AccountManager &accounts = database.internals().accounts();
    if (mode == SignInMode::ExistingAccount && !link->isPasswordReset())
        return reportSignInLater(database, accounts.signIn(input));
    // The server checks the same rules, but its error message is written for developers.
    for (const Result<void> &checked : {checkUsername(input.username), checkNewPassword(input.password)}) {
        if (!checked)
            return reportAccountAction(database, checked);
    }
    reportSignInLater(database, accounts.signUp(input, {}, link->code));
}

} // namespace

Database::Database(QObject *parent) : QObject(parent), d(std::make_unique<DatabaseInternals>(*this))
{
    connect(&d->accounts(), &AccountManager::signedIn, this, &Database::signedIn);
    connect(this, &Database::accountChanged, this, &Database::undoChanged);
    connect(this, &Database::accountChanged, this, &Database::countsChanged);
    connect(this, &Database::recordsChanged, this, &Database::countsChanged);
    connect(this, &Database::reloaded, this, &Database::countsChanged);
}

Database::~Database() = default;

Result<void> Database::open(const QString &path, const Schema &schema, const DatabaseOptions &options)
{
    TRY(d->open(path, schema, {options.accounts, options.syncMode}));
    m_maintenance = std::make_unique<MaintenanceThread>(*this, options);
    return {};
}

Result<void> Database::open(const DatabaseHandle &handle) { return d->openStore(handle); }

bool Database::isOpen() const { return d->isOpen(); }

DatabaseHandle Database::handle() const { return isOpen() ? d->store().handle() : DatabaseHandle(); }

Result<void> Database::reload() { return d->reload(); }

Result<RecoveryReport> Database::recover(const QString &path, const Schema &schema)
{
    return recoverDatabase({path, schema});
}

Result<Record> Database::record(const RecordId &id) const
{
    return isOpen() ? d->store().record(id) : notOpenError();
}

Result<QList<Record>> Database::records(const Query &query) const
{
    return isOpen() ? d->store().records(query) : notOpenError();
}

Result<qint64> Database::count(const Query &query) const
{
    return isOpen() ? d->store().count(query) : notOpenError();
}

Result<QList<Revision>> Database::revisions(const RecordId &id) const
{
    return isOpen() ? d->store().revisions(id) : notOpenError();
}

Result<QList<InvalidRecord>> Database::invalidRecords() const
{
    return isOpen() ? d->store().invalidRecords() : notOpenError();
}

Result<RecordId> Database::create(const QString &collection, const QVariantMap &values)
{
    return isOpen() ? d->store().create(collection, values) : notOpenError();
}

Result<InsertOutcome> Database::create(const QString &collection, const RecordId &id,
                                       const QVariantMap &values, const InsertPolicy &policy)
{
    return isOpen() ? d->store().create(collection, id, values, policy) : notOpenError();
}

Result<void> Database::update(const Record &record, const QVariantMap &changes)
{
    return isOpen() ? d->store().update(record, changes) : notOpenError();
}

Result<void> Database::remove(const Record &record)
{
    return isOpen() ? d->store().remove(record) : notOpenError();
}

Result<void> Database::runTransaction(const std::function<Result<void>()> &work)
{
    return isOpen() ? d->store().transaction(work) : notOpenError();
}

Result<void> Database::undo() { return reportUndo(*this, isOpen() ? d->store().undo() : notOpenError()); }

Result<void> Database::redo() { return reportUndo(*this, isOpen() ? d->store().redo() : notOpenError()); }

bool Database::canUndo() const { return isOpen() && d->store().undoState().undo; }

bool Database::canRedo() const { return isOpen() && d->store().undoState().redo; }

Result<void> Database::resolve(const Record &record, KeptVersion kept)
{
    return isOpen() ? d->store().resolve(record, kept) : notOpenError();
}

Result<void> Database::retry(const RecordId &id)
{
    if (!isOpen())
        return notOpenError();
    const auto stored = record(id);
    if (stored && stored->sync.errorCode == clientcode::brokenReference)
        return Error{ErrorKind::Stale, stored->rejectionReason, stored->sync.errorCode};
    const bool isQueued =
        stored && isUnsynced(stored->sync.state) && stored->sync.state != SyncState::NeedsAttention;
    auto retried = isQueued ? Result<void>() : d->store().retryChange(id);
    syncNow();
    return retried;
}

Result<void> Database::discard(const RecordId &id)
{
    return isOpen() ? d->store().discardChange(id) : notOpenError();
}

QString Database::accountId() const { return d->account().serverAccountId; }

QString Database::username() const { return d->account().username; }

bool Database::needsSignIn() const
{
    const ServiceStatus status = d->status();
    return d->account().isLocalOnly() || status.connection == ServiceStatus::Connection::SignInNeeded ||
           status.lastErrorCode == problemInfo(ProblemCode::AccountMismatch).name;
}

int Database::transferableCount()
{
    const auto count = d->accounts().transferableCount();
    if (!count)
        reportAccountAction(*this, count.error());
    return count ? static_cast<int>(*count) : 0;
}

bool Database::isOnline() const { return d->status().connection == ServiceStatus::Connection::Online; }

bool Database::isSyncing() const { return d->status().isBusy; }

QString Database::syncError() const
{
    const ServiceStatus status = d->status();
    if (status.lastErrorCode == "NO_TOKEN"_L1 && !status.lastErrorDetail.isEmpty())
        return status.lastErrorDetail; // The reason of TokenRequest::fail() is written for the user.
    if (!status.lastErrorCode.isEmpty())
        return syncFailureText(status.lastErrorCode, status.lastErrorDetail);
    const auto invalid = invalidRecords();
    if (!invalid || invalid->isEmpty())
        return {};
    const InvalidRecord &first = invalid->constFirst();
    return errorDetail(QT_TRANSLATE_NOOP("Error", "A change in %1 needs a newer version of the application, "
                                                  "or violates the rule \"feed-page\" or \"versions\": %2."))
        .arg(first.collection, first.detail);
}

bool Database::isWorkingOffline() const { return d->isWorkingOffline(); }

qint64 Database::unsyncedCount() const { return recordCountsOf(*this).notSynced; }

qint64 Database::needsAttentionCount() const
{
    // Unlike the stored counts, a query includes the records with a broken reference.
    qint64 total = 0;
    for (const Schema schema = handle().schema; const Collection &collection : schema.collections) {
        const auto found = count(Query(collection.name)
                                     .including(Query::AllDeletions)
                                     .whereSyncState({SyncState::NeedsAttention}));
        total += found ? *found : 0;
    }
    return total;
}

qint64 Database::conflictCount() const { return recordCountsOf(*this).conflicts; }

void Database::signIn(const QString &server, const QString &username, const QString &password)
{
    startSignIn(*this, {server, username, password}, SignInMode::ExistingAccount);
}

void Database::signUp(const QString &server, const QString &username, const QString &password)
{
    startSignIn(*this, {server, username, password}, SignInMode::NewAccount);
}

void Database::signInAs(const QString &server, const QString &accountId)
{
    reportSignIn(*this, d->accounts().signInAs(server, accountId));
}

void Database::signOut() { reportAccountAction(*this, d->signOut()); }

void Database::removeAccountData()
{
    // The change of the account starts the maintenance, which finishes the removal.
    const bool isLossConfirmed = false;
    reportAccountAction(*this, d->accounts().scheduleRemoval(d->account().id, isLossConfirmed));
}

void Database::transferRecords()
{
    if (m_maintenance)
        m_maintenance->transferRecords();
    else
        reportAccountAction(*this, notOpenError());
}

void Database::restoreLostRecords()
{
    if (m_maintenance)
        m_maintenance->restoreLostRecords();
    else
        reportAccountAction(*this, notOpenError());
}

void Database::dismissLostRecords() { reportAccountAction(*this, closeLostRecordsOffer(handle())); }

void Database::changeServer(const QString &previous, const QString &next)
{
    const Result<void> changed = d->accounts().changeAddress(previous, next);
    reportAccountAction(*this, changed ? reload() : changed);
}

void Database::syncNow() { d->syncNow(); }

void Database::repair()
{
    if (d->account().isLocalOnly())
        return;
    if (const auto requested = d->store().requestRepair(); !requested)
        Q_EMIT failed(requested.error());
    syncNow();
}

void Database::setWorkingOffline(bool offline) { d->setWorkingOffline(offline); }

} // namespace daybook
