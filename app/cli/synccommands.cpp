#include "app/cli/accountformat.h"
#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/queueformat.h"
#include "app/cli/recordformat.h"
#include "app/cli/sharedoptions.h"
#include "app/cli/waitfor.h"
#include "app/profile/accountregistry.h"
#include "models/store/latechanges.h"
#include "sync/internal/text.h"

#include <DaybookSync/DatabaseInternals>

#include <QJsonArray>
#include <QTimer>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

Error connectionError(const ServiceStatus &status)
{
    QString detail = status.lastErrorDetail;
    if (status.untrustedCertificate)
        detail = certificateAdvice(*status.untrustedCertificate);
    else if (detail.isEmpty())
        detail = u"Not all changes were fetched. Run the command again."_s;
    return withConnectionAdvice({ErrorKind::Network, detail, status.lastErrorCode});
}

constexpr const char *faultHelp = R"(Faults:
  lose-request   The request does not reach the server
  lose-reply     The server applies the request, but the response is lost
  cut-reply      The connection closes in the middle of the response
  endless-reply  The response does not end within the 30 s timeout
  latency=MS     The response is delayed by MS milliseconds
  status=CODE[,retry-after=S]
                 The client receives this HTTP status. For 412, the server
                 rejects an invalid version, once per record. 404, 410, 425,
                 502, 504, and 503 without retry-after, simulate a gateway
                 error and are retried.
  html           A captive portal page replaces the response
  duplicate      The server receives the request twice at once
  late           The request seems lost, and arrives after its retry
  offline        No connection can be established (default: on=all)
  mix            Each request gets a random fault

Fault modifiers:
  ,on=TARGET     Affect push (default; includes batches), batch, pull,
                 receipts, refresh or all
  ,record=ID     Affect only requests that contain this record
  ,times=N       Affect at most N requests
  ,percent=P     Affect each request with this probability
  ,seed=N        Seed the random choices of mix and percent)";

/// Applies unless the user specifies `--timeout`.
constexpr int maxSecondsWithoutProgress = 60;

struct SyncArguments
{
    std::optional<int> timeoutSeconds;
    QList<Fault> faults = {};
};

/// The service status and the queue contents after a sync has ended.
struct SyncRun
{
    ServiceStatus status;
    QJsonArray faultHits;
    QueueSummary queue;
    RecordCounts entries;
    QList<InvalidRecord> invalidRecords;
    qint64 lostDeletionCount = 0;
    qint64 tooLongCount = 0;
};

Result<qint64> countFailures(const EntryStore &store, const QString &errorCode)
{
    TRY_ASSIGN(const auto groups, store.failureGroups());
    const auto group = std::ranges::find(groups, errorCode, &FailureGroup::errorCode);
    return group == groups.end() ? 0 : group->recordCount;
}

/// Syncs the current account, ignoring any backoff, until syncing is idle or the timeout expires. Leaves the
/// counts of the result empty.
Result<SyncRun> runUntilIdle(const CommandContext &context, const SyncArguments &arguments)
{
    SyncRun run;
    std::optional<Error> storeError;
    std::optional<ServiceStatus> finalStatus;
    bool needsRetry = false; // A late request reaches the server only after its retry.
    QEventLoop loop;
    Database database;
    const auto stop = [&] {
        if (!finalStatus)
            finalStatus = database.internals().status();
        loop.quit();
    };
    QObject::connect(&database, &Database::statusChanged, &loop, [&] {
        const ServiceStatus status = database.internals().status();
        const QLatin1StringView activity = status.isRepairing ? "Repairing"_L1 : "Syncing"_L1;
        context.console.showProgress(
            u"%1: %2 sent, %3 received"_s.arg(activity).arg(status.totalSent).arg(status.totalReceived));
    });
    QObject::connect(&database.internals(), &DatabaseInternals::faultHit, &loop, [&](const FaultHit &hit) {
        run.faultHits.append(toJson(hit));
        needsRetry |= hit.fault == Fault{Fault::Kind::Late}.toText();
        context.console.printDiagnostic(toLine(hit));
    });
    QObject::connect(&database, &Database::failed, &loop, [&](const Error &error) { storeError = error; });
    QObject::connect(&database, &Database::idle, &loop, [&] {
        if (std::exchange(needsRetry, false))
            database.syncNow();
        else
            stop();
    });
    QTimer timeout;
    timeout.callOnTimeout(&loop, stop);
    timeout.start(std::chrono::seconds(arguments.timeoutSeconds.value_or(maxSecondsWithoutProgress)));
    QObject::connect(&database, &Database::statusChanged, &timeout, [&, lastCount = qint64(0)]() mutable {
        const ServiceStatus status = database.internals().status();
        const qint64 count = status.totalSent + status.totalReceived + status.receivedCount;
        if (std::exchange(lastCount, count) < count && !arguments.timeoutSeconds)
            timeout.start();
    });
    database.internals().setFaults(arguments.faults);
    TRY(database.internals().open(
        context.paths.databasePath(), context.paths.database().schema,
        {.accounts = accountOptions(context.paths), .syncMode = DatabaseOptions::SyncMode::Once}));
    if (database.internals().account().isLocalOnly())
        return notSignedInError();
    loop.exec();

    if (!arguments.faults.isEmpty() && run.faultHits.isEmpty())
        context.console.printWarning(
            u"No request was affected by a fault. Check the options on= and record=."_s);
    if (storeError)
        return *storeError;
    run.status = finalStatus.value_or(database.internals().status());
    return run;
}

/// Calls runUntilIdle(), and then counts the queue. By then, the aborted requests have released their leases.
Result<SyncRun> syncOnce(const CommandContext &context, const SyncArguments &arguments)
{
    TRY_ASSIGN(const Account account, context.signedInAccount());
    TRY_ASSIGN(const auto store, context.openStore(account.id));
    // A failure must not prevent the sync, and the next run tries again.
    std::ignore = store->shareSystemSettings();
    if (const auto trackers = store->trackers())
        std::ignore = store->storeImpliedSettings(*trackers);
    Result<SyncRun> result = runUntilIdle(context, arguments);
    if (const auto late = reconcileLateChanges(store->handle()); result && late && !late->isEmpty()) {
        if (late->restored > 0)
            context.console.printWarning(
                u"The undone import keeps %1 that another device has entered too."_s.arg(
                    formatEntryCount(late->restored)));
        const ServiceStatus first = result->status;
        result = runUntilIdle(context, arguments);
        if (result) {
            result->status.totalSent += first.totalSent;
            result->status.totalReceived += first.totalReceived;
        }
    }
    context.notifyDataChanged();
    TRY_ASSIGN(SyncRun run, result);
    TRY_ASSIGN(run.queue, store->queueSummary());
    TRY_ASSIGN(run.entries, store->recordCounts());
    TRY_ASSIGN(run.invalidRecords, store->invalidRecords());
    TRY_ASSIGN(run.lostDeletionCount, countFailures(*store, clientcode::lostByServer));
    TRY_ASSIGN(run.tooLongCount, countFailures(*store, clientcode::exceedsServerLimit));
    return run;
}

Error overQuotaError()
{
    return {ErrorKind::Rejected,
            u"Your storage on the server is full, so changes stay queued. Delete entries that you no "
            "longer need, or ask the server administrator for more space."_s,
            u"QUOTA_EXCEEDED"_s};
}

/// Fails if \p status shows that the sync had no valid session.
Result<void> checkSession(const ServiceStatus &status)
{
    if (status.isKeychainLocked)
        return Error{
            ErrorKind::Credentials,
            u"The session cannot be read from the keychain. Unlock the keychain and try again, or run "
            "'daybook-cli sign-in'."_s,
            keychainLockedCode};
    if (status.connection == ServiceStatus::Connection::SignInNeeded)
        return sessionEndedError();
    return {};
}

/// Returns the reason why \p run has not completed the download.
Error downloadError(const Result<SyncRun> &run)
{
    if (!run)
        return run.error();
    if (const auto session = checkSession(run->status); !session)
        return session.error();
    return run->status.isAccountDisabled ? accountDisabledError() : connectionError(run->status);
}

/// Returns the exit status for the state of the queue after \p run, and prints why changes are pending.
Result<ExitCode> checkQueue(Console &console, const SyncRun &run)
{
    TRY(checkSession(run.status));
    if (run.status.isAccountDisabled) {
        if (run.queue.queued() > 0)
            return console.printError(accountDisabledError(), ExitCode::ChangesPending);
        return accountDisabledError();
    }
    if (run.queue.isOverQuota && run.status.connection == ServiceStatus::Connection::Online)
        return console.printError(overQuotaError(), ExitCode::ChangesPending);
    if (run.queue.sending > 0)
        console.printWarning(u"Another process is sending changes. If it does not finish, they can be "
                             "retried within 90 seconds."_s);
    // A failed operation blocks the later operations of its entry, so those do not count as pending. Other
    // changes are pending only if more entries are unsynced than operations have failed. The entry count is
    // read separately and may be newer, so it is used only if an operation has failed.
    const qint64 failed = run.queue.needAttention() + run.queue.conflict;
    if (run.queue.queued() > 0 && (failed == 0 || run.entries.notSynced > failed)) {
        if (!run.status.lastErrorDetail.isEmpty())
            console.printError(connectionError(run.status), ExitCode::ChangesPending);
        return ExitCode::ChangesPending;
    }
    return run.queue.unfinished() > 0 ? ExitCode::NeedsAttention : ExitCode::Success;
}

/// Returns true if the tokens of \p account can be loaded. Prints a failure as a warning.
bool hasStoredSession(const CommandContext &context, const Account &account)
{
    const auto hasSession = waitFor(context.accounts.hasSession(account));
    if (!hasSession)
        context.console.printWarning(hasSession.error().detail);
    return hasSession && *hasSession;
}

QJsonObject accountIdentityJson(const Account &account)
{
    return {{u"username"_s, account.username},
            {u"server"_s, account.serverOrigin},
            {u"accountId"_s, account.serverAccountId}};
}

QString describeAccount(const Account &account)
{
    if (account.isLocalOnly())
        return u"none (entries stay on this computer)"_s;
    QString text = u"%1 at %2"_s.arg(toSingleLine(account.username), account.serverOrigin);
    if (!account.signedIn)
        text += u" (no stored session; run 'daybook-cli sign-in')"_s;
    return text;
}

QString describeServerRestore(const ServiceStatus &status)
{
    if (status.repairCount == 0)
        return {};
    const qint64 count = status.reuploadedCount;
    if (count == 0)
        return u"The server was restored from a backup. All entries were compared with the server.\n"_s;
    const QLatin1StringView verb = count == 1 ? "was"_L1 : "were"_L1;
    return u"The server was restored from a backup. %1 %2 uploaded again.\n"_s.arg(formatChangeCount(count),
                                                                                   verb);
}

QString describeLostDeletions(qint64 count)
{
    if (count == 0)
        return {};
    const QLatin1StringView pronoun = count == 1 ? "it"_L1 : "them"_L1;
    return u"deleted, but on the server again: %1 (the restore may have been meant to bring %2 back)\n"
           "  list:          daybook-cli list --show attention --cause %3\n"
           "  delete again:  daybook-cli retry --all --cause %3\n"
           "  keep:          daybook-cli discard --all --cause %3\n"_s.arg(formatEntryCount(count), pronoun,
                                                                           clientcode::lostByServer);
}

QString describeTooLong(qint64 count)
{
    if (count == 0)
        return {};
    return u"too long for this server: %1 (kept here, and sent after the server has been updated)\n"_s.arg(
        formatEntryCount(count));
}

QString describeQueue(const QueueSummary &queue)
{
    QString text =
        u"pending: %1 (%2 ready, %3 in flight, %4 waiting to retry)\nneeds attention: %5, conflicts: %6\n"_s
            .arg(queue.queued())
            .arg(queue.pending)
            .arg(queue.sending)
            .arg(queue.retryWaiting)
            .arg(queue.needAttention())
            .arg(queue.conflict);
    const auto addTime = [&text](const QString &label, const std::optional<Instant> &time) {
        if (time)
            text += u"%1: %2\n"_s.arg(label, formatInstant(*time));
    };
    addTime(u"oldest pending change"_s, queue.oldestQueuedAt);
    addTime(u"next attempt"_s, queue.nextAttemptAt);
    addTime(u"deferred by the server until"_s, queue.throttledUntil);
    addTime(u"last acknowledgment"_s, queue.lastAcknowledgedAt);
    return text;
}

Result<ExitCode> runSync(const CommandContext &context, const SyncArguments &arguments)
{
    TRY_ASSIGN(const SyncRun run, syncOnce(context, arguments));
    const ServiceStatus &status = run.status;
    QJsonObject json = toJson(run.queue);
    json[u"sent"_s] = status.totalSent;
    json[u"received"_s] = status.totalReceived;
    json[u"serverRestored"_s] = status.repairCount > 0;
    json[u"reuploaded"_s] = status.reuploadedCount;
    json[u"lostDeletions"_s] = run.lostDeletionCount;
    json[u"faultHits"_s] = run.faultHits;
    json[u"invalidRecords"_s] = toJson(run.invalidRecords);
    json[u"clockDifferenceSeconds"_s] =
        status.clockOffset ? std::chrono::duration<double>(*status.clockOffset).count() : QJsonValue();
    context.console.printResult(
        json, describeServerRestore(status) +
                  u"sent: %1, received: %2\npending: %3, needs attention: %4, conflicts: %5\n"_s
                      .arg(status.totalSent)
                      .arg(status.totalReceived)
                      .arg(run.queue.queued())
                      .arg(run.queue.needAttention())
                      .arg(run.queue.conflict) +
                  describeTooLong(run.tooLongCount) + describeLostDeletions(run.lostDeletionCount) +
                  toText(run.invalidRecords));
    if (run.queue.conflict > 0)
        context.console.printHint(conflictAdvice());

    TRY_ASSIGN(const ExitCode code, checkQueue(context.console, run));
    const bool isUpToDate =
        status.connection == ServiceStatus::Connection::Online && !status.isBusy && status.isPullComplete;
    if (code == ExitCode::ChangesPending || isUpToDate)
        return code;
    return connectionError(status);
}

Result<ExitCode> runStatus(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const QueueSummary queue, store->queueSummary());
    TRY_ASSIGN(const auto invalidRecords, store->invalidRecords());
    TRY_ASSIGN(const qint64 lostDeletionCount, countFailures(*store, clientcode::lostByServer));
    TRY_ASSIGN(const qint64 tooLongCount, countFailures(*store, clientcode::exceedsServerLimit));
    TRY_ASSIGN(const ProfileSummary profile, profileSummary(context.paths));
    Account account = store->account();
    account.signedIn = account.signedIn && hasStoredSession(context, account);
    TRY_ASSIGN(const bool isDisabled, account.signedIn ? context.accounts.isDisabled(account.id) : false);

    QJsonObject accountJson = accountIdentityJson(account);
    accountJson[u"signedIn"_s] = account.signedIn;
    accountJson[u"disabled"_s] = isDisabled;
    QString text = u"account: %1\n"_s.arg(describeAccount(account));
    if (isDisabled)
        text += u"  The last sync found that the account is disabled. Ask the server administrator to enable "
                "it.\n"_s;
    if (queue.isOverQuota)
        text += u"  %1\n"_s.arg(overQuotaError().detail);
    text += describeQueue(queue) + describeTooLong(tooLongCount) + describeLostDeletions(lostDeletionCount) +
            toText(invalidRecords);
    QJsonArray signedOutAccounts;
    QJsonArray unsyncedAccounts;
    for (const SignedOutAccount &summary : profile.signedOutAccounts) {
        QJsonObject json = accountIdentityJson(summary.account);
        json[u"replaced"_s] = summary.isReplaced;
        json[u"entries"_s] = summary.unsyncedCount;
        if (summary.unsyncedCount > 0)
            unsyncedAccounts.append(json);
        json[u"entries"_s] = summary.entryCount;
        json[u"unsynced"_s] = summary.unsyncedCount;
        signedOutAccounts.append(json);
        TRY_ASSIGN(const QString removal, removalCommandLine(context.paths, summary.account));
        text += toText(summary) + removalHint(removal);
    }
    if (!account.isLocalOnly())
        text += adoptionHint(profile.localEntryCount, profile.localRecordCount, profile.hasReplacedEntries);
    return context.console.printResult({{u"account"_s, accountJson},
                                        {u"queue"_s, toJson(queue)},
                                        {u"invalidRecords"_s, toJson(invalidRecords)},
                                        {u"lostDeletions"_s, lostDeletionCount},
                                        {u"kept"_s, unsyncedAccounts},
                                        {u"signedOutAccounts"_s, signedOutAccounts},
                                        {u"localEntries"_s, profile.localEntryCount}},
                                       text);
}

} // namespace

Result<ExitCode> syncWithoutSummary(const CommandContext &context, std::optional<int> timeoutSeconds)
{
    TRY_ASSIGN(const SyncRun run, syncOnce(context, {timeoutSeconds}));
    return checkQueue(context.console, run);
}

void addNoSyncOption(Command command, bool &isSkipped)
{
    command.addFlag("--no-sync", "Do not download the account first", isSkipped);
}

Result<void> ensureDownloaded(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const bool wasDownloaded, store->hasPulled());
    return wasDownloaded || store->account().isLocalOnly() ? Result<void>() : downloadLatestChanges(context);
}

Result<void> downloadLatestChanges(const CommandContext &context)
{
    Console &console = context.console;
    console.printHint(u"Downloading the account first, so that no entry is added twice."_s);
    const Result<SyncRun> run = syncOnce(context, {});
    if (run && run->status.isPullComplete)
        return {};

    console.printWarning(downloadError(run).detail);
    const QString risk = u"This computer has not finished downloading the account, so entries could be added "
                         "twice or cause conflicts."_s;
    if (!console.canAsk())
        return Error{ErrorKind::InvalidArgument,
                     risk + " Try again later, or add --no-sync to continue without the download."_L1,
                     u"DOWNLOAD_QUESTION"_s};
    if (console.confirm(risk + " Continue anyway?"_L1))
        return {};
    return Error{ErrorKind::Canceled, u"Nothing was changed."_s};
}

void addSyncCommands(Command parent)
{
    const Command command = parent.addCommand("sync", "Send pending changes and fetch new ones",
                                              {"--timeout 300", "--fault lose-reply,times=1"}, faultHelp);
    SyncArguments &arguments = command.setHandler(runSync, CommandKind::ChangesEntries);
    addTimeoutOption(command, arguments.timeoutSeconds);
    command.addListOption("--fault", "FAULT", "Simulate a network fault", arguments.faults, Fault::fromText);
    parent.addCommand("status", "Show the account and its queue", {"--json"}).setHandler(runStatus);
}

} // namespace daybook
