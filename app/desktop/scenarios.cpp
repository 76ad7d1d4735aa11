#include "app/desktop/scenarios.h"

#include "app/desktop/scenariorun.h"
#include "app/platform/terminationsignals.h"
#include "sync/internal/filesystem.h"
#include "sync/internal/protocol/problem.h"

#include <DaybookSync/DatabaseInternals>

#include <QCoreApplication>
#include <QFile>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

using RequestKind = RequestPurpose::Kind;

/// A scenario and its script. A script returns the sorted values that the account must have in the end.
struct Scenario
{
    Q_DECLARE_TR_FUNCTIONS(Scenario)

public:
    ScenarioInfo info;
    Result<QStringList> (*script)(ScenarioRun &);
};

/// Returns the statuses of the finished pushes, such as `201 lost, 201 replayed`.
QString pushResults(ScenarioRun &run)
{
    QStringList results;
    for (const HttpExchange &push : run.exchanges(RequestKind::Push)) {
        QString result = QString::number(push.status);
        if (!push.error.isEmpty())
            result += " lost"_L1;
        else if (push.replayedCount > 0)
            result += " replayed"_L1;
        results << result;
    }
    return results.join(u", "_s);
}

Result<void> expectPushes(ScenarioRun &run, const QString &text, const QString &results)
{
    return run.expect(text, [&] { return pushResults(run) == results; });
}

Result<void> expectOnServer(ScenarioRun &run, const QString &value)
{
    return run.expect(Scenario::tr("The server has stored the entry."), [&] {
        const auto values = run.serverValues();
        return values && values->contains(value);
    });
}

/// Waits until the server has replayed its response to the latest attempt to send the record \p id.
Result<void> expectReplay(ScenarioRun &run, const RecordId &id)
{
    return run.expect(Scenario::tr("The server recognizes the key and replays its response."), [&] {
        const auto details = run.session().store().details(id);
        return details && details->record.sync.state == SyncState::Synced &&
               details->operations.size() == 1 && details->operations.first().attempts.last().replayed;
    });
}

Result<QStringList> offlineAndReconnect(ScenarioRun &run)
{
    const QStringList values{u"71.8"_s, u"72.1"_s, u"72.4"_s};
    TRY(run.announce(Scenario::tr("The network goes down, and three entries are saved.")));
    run.setFault(u"offline"_s);
    for (const QString &value : values)
        TRY(run.addEntry(value));
    TRY(run.expect(Scenario::tr("The window reports the outage, and all three entries wait in the queue."),
                   [&] {
                       const ViewState state = run.session().viewState();
                       return state.service.connection == ServiceStatus::Connection::NotReachable &&
                              state.queue.queued() == values.size();
                   }));
    TRY(run.announce(Scenario::tr("The network comes back.")));
    run.setFault({});
    TRY(run.expect(Scenario::tr("The queue drains."),
                   [&] { return run.session().viewState().queue.unfinished() == 0; }));
    return values;
}

Result<QStringList> lostResponse(ScenarioRun &run)
{
    TRY(run.pause());
    TRY(run.announce(Scenario::tr("An entry is saved while syncing is paused.")));
    TRY_ASSIGN(const RecordId id, run.addEntry(u"72.4"_s));
    TRY(run.announce(Scenario::tr("The request is sent, and its response is lost.")));
    run.setFault(u"lose-reply,times=1"_s);
    run.step();
    TRY(run.expect(Scenario::tr("The client does not know whether the entry has arrived."),
                   [&] { return run.hasState(id, SyncState::AwaitingReply); }));
    TRY(expectOnServer(run, u"72.4"_s));
    TRY(run.announce(Scenario::tr("The client retries with the same idempotency key.")));
    run.step();
    TRY(expectReplay(run, id));
    return QStringList{u"72.4"_s};
}

Result<QStringList> crashWhileSending(ScenarioRun &run)
{
    TRY(run.pause());
    TRY(run.announce(
        Scenario::tr("An entry is saved. Another process sends it and waits for the response.")));
    TRY_ASSIGN(const RecordId id, run.addEntry(u"72.4"_s));
    TRY_ASSIGN(QProcess *const sender, run.startCli({u"sync"_s, u"--fault=endless-reply"_s}));
    TRY(expectOnServer(run, u"72.4"_s));
    run.database().internals().reloadRecords();
    TRY(run.announce(Scenario::tr("The process is killed.")));
    TRY(run.kill(*sender));
    TRY(run.expect(Scenario::tr("The operation is still leased by the dead process."),
                   [&] { return run.hasState(id, SyncState::Sending); }));
    TRY(run.announce(Scenario::tr("Syncing resumes, reclaims the lease and retries.")));
    run.database().internals().setSingleStepping(false);
    TRY(expectReplay(run, id));
    return QStringList{u"72.4"_s};
}

Result<QStringList> sameKeyTwice(ScenarioRun &run)
{
    TRY(run.announce(Scenario::tr("An entry is saved, and the network delivers its request twice at once.")));
    run.setFault(u"duplicate,times=1"_s);
    TRY(run.addEntry(u"72.4"_s));
    TRY(run.waitUntilSynced());
    TRY(run.expect(Scenario::tr("The server executes exactly one of the requests."), [&] {
        const QList<HttpExchange> pushes = run.exchanges(RequestKind::Push);
        const auto isExecuted = [](const HttpExchange &push) {
            return push.status < 300 && push.replayedCount == 0;
        };
        return pushes.size() >= 2 && std::ranges::count_if(pushes, isExecuted) == 1;
    }));
    return QStringList{u"72.4"_s};
}

Result<QStringList> sameKeyOtherPayload(ScenarioRun &run)
{
    TRY(run.announce(Scenario::tr("An entry is saved and synced.")));
    TRY_ASSIGN(const RecordId id, run.addEntry(u"72.4"_s));
    TRY(run.waitUntilSynced());
    TRY(run.announce(Scenario::tr("A faulty client sends the same key with the value 99.9.")));
    TRY_ASSIGN(auto operations, run.session().store().operations(id));
    operations.first().payload.replace("72.4", "99.9");
    TRY_ASSIGN(const ServerProbe::Response reply, run.probe().send(operations.first()));
    TRY(run.expect(Scenario::tr("The server responds with 409 IDEMPOTENCY_KEY_REUSED."), [&] {
        return reply.status == 409 &&
               reply.body.contains(problemInfo(ProblemCode::IdempotencyKeyReused).name.data());
    }));
    return QStringList{u"72.4"_s};
}

Result<QStringList> rateLimit(ScenarioRun &run)
{
    TRY(run.announce(Scenario::tr("An entry is saved, and the response is 429 with Retry-After: 2.")));
    run.setFault(u"status=429,retry-after=2,times=1"_s);
    TRY(run.addEntry(u"72.4"_s));
    TRY(expectPushes(run, Scenario::tr("The client retries by itself."), u"429, 201"_s));
    const QList<HttpExchange> pushes = run.exchanges(RequestKind::Push);
    TRY(run.expect(Scenario::tr("The client has waited for at least 2 seconds."),
                   [&] { return pushes[1].startedAt - pushes[0].startedAt >= std::chrono::seconds(2); }));
    return QStringList{u"72.4"_s};
}

Result<QStringList> rejectionAndCorrection(ScenarioRun &run)
{
    TRY(run.announce(Scenario::tr("An entry with the value 724 is saved, and the response is 422.")));
    run.setFault(u"status=422,times=1"_s);
    TRY_ASSIGN(const RecordId id, run.addEntry(u"724"_s));
    TRY(run.expect(Scenario::tr("The entry is kept and shows an error."),
                   [&] { return run.hasState(id, SyncState::NeedsAttention); }));
    TRY(run.announce(Scenario::tr("The user corrects the value to 72.4.")));
    TRY(run.editEntry(id, u"72.4"_s));
    TRY(run.expect(Scenario::tr("The correction is sent with a new key."), [&] {
        const QList<HttpExchange> pushes = run.exchanges(RequestKind::Push);
        return pushResults(run) == "422, 201"_L1 &&
               pushes[0].purpose.operations != pushes[1].purpose.operations;
    }));
    return QStringList{u"72.4"_s};
}

Result<QStringList> expiredToken(ScenarioRun &run)
{
    TRY(run.announce(Scenario::tr("An entry is saved, and the response is 401 TOKEN_EXPIRED.")));
    run.setFault(u"status=401,times=1"_s);
    TRY(run.addEntry(u"72.4"_s));
    TRY(run.expect(Scenario::tr("The client refreshes its tokens once."), [&] {
        const QList<HttpExchange> refreshes = run.exchanges(RequestKind::Refresh);
        return refreshes.size() == 1 && refreshes.first().status == 200;
    }));
    TRY(expectPushes(run, Scenario::tr("The client retries by itself."), u"401, 201"_s));
    return QStringList{u"72.4"_s};
}

Result<QStringList> signOutWhileSending(ScenarioRun &run)
{
    const QString username = run.session().account().username;
    TRY(run.announce(Scenario::tr("An entry is saved, and the response to its request does not arrive.")));
    run.setFault(u"endless-reply"_s);
    TRY_ASSIGN(const RecordId id, run.addEntry(u"72.4"_s));
    TRY(expectOnServer(run, u"72.4"_s));
    TRY(run.announce(Scenario::tr("The user signs out, and another user signs in.")));
    TRY(run.database().internals().signOut());
    TRY(run.signIn(u"other-"_s + username));
    TRY_ASSIGN(const QStringList otherValues, run.serverValues());
    TRY(run.expect(Scenario::tr("The other account has no entries, here or on the server."), [&] {
        return otherValues.isEmpty() && run.session().model().rowCount() == 0 &&
               !run.session().store().record(id);
    }));
    TRY(run.announce(Scenario::tr("The first user signs in again, and the client retries.")));
    TRY(run.signIn(username));
    TRY(expectReplay(run, id));
    return QStringList{u"72.4"_s};
}

Result<QStringList> editConflict(ScenarioRun &run)
{
    TRY(run.announce(Scenario::tr("An entry is saved and synced.")));
    TRY_ASSIGN(const RecordId id, run.addEntry(u"72.4"_s));
    TRY(run.pause());
    TRY(run.announce(
        Scenario::tr("This device changes the value to 73.5 while paused. Another device syncs 71.9.")));
    TRY(run.editEntry(id, u"73.5"_s));
    TRY(run.runOnOtherDevice({u"sync"_s}));
    TRY(run.runOnOtherDevice({u"edit"_s, id.toString(), u"71.9"_s}));
    TRY(run.runOnOtherDevice({u"sync"_s}));
    TRY(run.announce(Scenario::tr("Syncing resumes.")));
    run.database().internals().setSingleStepping(false);
    TRY(run.expect(Scenario::tr("The entry is in conflict."),
                   [&] { return run.hasState(id, SyncState::Conflict); }));
    TRY(expectPushes(run, Scenario::tr("The server has refused to overwrite the newer version."),
                     u"201, 412"_s));
    TRY(run.announce(Scenario::tr("The user keeps the value of this device.")));
    TRY_ASSIGN(const RecordDetails details, run.session().store().details(id));
    const RecordConflict conflict = findConflict(details).value_or(RecordConflict());
    TRY(run.session().store().resolveConflict({id, conflict.serverVersion, conflict.local, {}}));
    return QStringList{u"73.5"_s};
}

Result<QStringList> serverRollback(ScenarioRun &run)
{
    const QString backup = run.filePath(u"backup.sqlite"_s);
    TRY(run.announce(Scenario::tr("One entry is synced before a backup of the server, and one after it.")));
    TRY(run.addEntry(u"72.1"_s));
    TRY(run.waitUntilSynced());
    TRY(run.runServerCommand({u"backup"_s, backup}));
    TRY(run.addEntry(u"72.4"_s));
    TRY(run.pause());
    TRY(run.announce(Scenario::tr("The server is restored from the backup.")));
    TRY(run.stopServer());
    // Replace the file, as the rollback of a disk does. The command `restore` would also end the session.
    const QString database = run.filePath(u"server.sqlite"_s);
    for (const QString &suffix : {u""_s, u"-wal"_s, u"-shm"_s})
        QFile::remove(database + suffix);
    if (!QFile::rename(backup, database))
        return Error{ErrorKind::Internal, u"cannot replace %1"_s.arg(database)};
    TRY(run.startServer());
    TRY_ASSIGN(const QStringList restored, run.serverValues());
    TRY(run.expect(Scenario::tr("The server has lost the second entry."),
                   [&] { return restored == QStringList{u"72.1"_s}; }));
    TRY(run.announce(Scenario::tr("Syncing resumes.")));
    run.database().internals().setSingleStepping(false);
    TRY(run.expect(Scenario::tr("The client detects the rollback and uploads the lost entry again."),
                   [&] { return run.session().viewState().service.reuploadedCount == 1; }));
    return QStringList{u"72.1"_s, u"72.4"_s};
}

QList<Scenario> allScenarios()
{
    return {
        {{u"offline"_s, Scenario::tr("Offline and reconnect"),
          Scenario::tr("Three entries are saved without a network. They wait in the queue, and sync when the "
                       "network comes back.")},
         offlineAndReconnect},
        {{u"lost-response"_s, Scenario::tr("Lost response and replay"),
          Scenario::tr("The server stores an entry, but its response is lost. The retry has the same key, so "
                       "the server replays the response and creates no duplicate.")},
         lostResponse},
        {{u"crash"_s, Scenario::tr("Crash while sending"),
          Scenario::tr("A process is killed after the server has stored its entry. The client reclaims the "
                       "lease and retries, and the server replays the response.")},
         crashWhileSending},
        {{u"duplicate"_s, Scenario::tr("Same key twice at once"),
          Scenario::tr("The server receives two copies of a request at once. It executes one, and responds "
                       "to the other with a replay or with 409 OPERATION_IN_PROGRESS.")},
         sameKeyTwice},
        {{u"key-reuse"_s, Scenario::tr("Same key with another payload"),
          Scenario::tr("A used idempotency key is sent with another value. The server rejects the request "
                       "and keeps the original entry.")},
         sameKeyOtherPayload},
        {{u"rate-limit"_s, Scenario::tr("429 with Retry-After"),
          Scenario::tr("A request is rejected with 429. The client waits as long as Retry-After demands, and "
                       "then retries.")},
         rateLimit},
        {{u"rejection"_s, Scenario::tr("Rejection and correction"),
          Scenario::tr("An entry is rejected permanently. The client keeps it and does not retry. A "
                       "correction replaces the rejected operation.")},
         rejectionAndCorrection},
        {{u"expired-token"_s, Scenario::tr("Expired token"),
          Scenario::tr("A request is rejected with 401. The client refreshes its tokens and retries without "
                       "asking the user.")},
         expiredToken},
        {{u"sign-out"_s, Scenario::tr("Sign-out while sending"),
          Scenario::tr("The user signs out while a request is in flight. The entry never appears in another "
                       "account, and is confirmed after the next sign-in.")},
         signOutWhileSending},
        {{u"conflict"_s, Scenario::tr("Edit conflict"),
          Scenario::tr("Two devices change the same value. The later request is rejected with 412, and the "
                       "user chooses which value to keep.")},
         editConflict},
        {{u"rollback"_s, Scenario::tr("Server rollback"),
          Scenario::tr("The server is restored from a backup that lacks a synced entry. The client notices "
                       "the loss and uploads the entry again.")},
         serverRollback},
    };
}

Result<void> play(const Scenario &scenario, ScenarioRun &run)
{
    TRY(run.start(scenario.info.title, scenario.info.expectation));
    TRY_ASSIGN(const QStringList values, scenario.script(run));
    return run.compareWithServer(values);
}

/// Returns true if \p scenario has passed. Fails with Stale if it was stopped.
Result<bool> runScenario(const Scenario &scenario, const ScenarioOptions &options,
                         const TerminationSignals &termination)
{
    printScenarioLine(u"== %1\n%2"_s.arg(scenario.info.title, scenario.info.expectation));
    ScenarioRun run(options.isWatched);
    QObject::connect(&termination, &TerminationSignals::received, &run, &ScenarioRun::stop);
    Result<void> result = play(scenario, run);
    QString verdict;
    if (result)
        verdict = Scenario::tr("The scenario has passed.") + u' ' + scenario.info.expectation;
    else
        verdict = Scenario::tr("The scenario has failed. %1").arg(result.error().detail);
    if (const auto concluded = run.conclude(verdict, options.screenshotPath); result)
        result = concluded;
    if (run.isStopped())
        return Error{ErrorKind::Canceled, Scenario::tr("The scenario was stopped.")};
    if (result)
        printScenarioLine(scenarioPassedPrefix + scenario.info.name);
    else
        printScenarioLine(scenarioFailedPrefix + scenario.info.name + ": "_L1 + result.error().detail);
    if (options.isWatched && options.name == scenario.info.name)
        run.waitUntilStopped();
    return result.has_value();
}

} // namespace

Result<void> checkScenarioSupport()
{
    if (!isWindows)
        return {};
    return Error{ErrorKind::NotFound,
                 Scenario::tr("Scenarios start their own server, which needs Linux. On Windows, sign in to a "
                              "server and inject faults in the Sync Inspector instead.")};
}

QList<ScenarioInfo> scenarioInfos()
{
    QList<ScenarioInfo> infos;
    for (const Scenario &scenario : allScenarios())
        infos.append(scenario.info);
    return infos;
}

Result<bool> runScenarios(const ScenarioOptions &options, const TerminationSignals &termination)
{
    TRY(checkScenarioSupport());
    QStringList names{u"all"_s};
    bool haveAllPassed = true;
    for (const Scenario &scenario : allScenarios()) {
        names.append(scenario.info.name);
        if (options.name != names.first() && options.name != scenario.info.name)
            continue;
        TRY_ASSIGN(const bool hasPassed, runScenario(scenario, options, termination));
        haveAllPassed = haveAllPassed && hasPassed;
    }
    if (!names.contains(options.name))
        return Error{ErrorKind::InvalidArgument,
                     u"unknown scenario '%1'; use one of %2"_s.arg(options.name, names.join(u", "_s))};
    return haveAllPassed;
}

} // namespace daybook
