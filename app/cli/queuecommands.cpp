#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "sync/core/text.h"
#include "sync/queue/attemptlog.h"
#include "sync/queue/queuelisting.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "sync/store/opendatabase.h"

#include <QDeadlineTimer>
#include <QThread>

#include <cstdio>
#include <map>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int defaultListedOperations = 50;
constexpr int watchIntervalMs = 50;

std::optional<Instant> nextRetryTime(const Operation &operation)
{
    return operation.backoffStartedAt ? std::optional(*operation.backoffStartedAt + operation.backoffDuration)
                                      : std::nullopt;
}

/// Returns the members that `queue` and `watch` print. They contain no values or notes.
QJsonObject queueRowJson(const Operation &operation)
{
    const auto timeOrNull = [](const std::optional<Instant> &time) {
        return time ? QJsonValue(formatInstant(*time)) : QJsonValue();
    };
    QJsonObject json = toJson(operation, {});
    json.remove(u"attempts"_s);
    json[u"attemptCount"_s] = operation.attemptCount;
    json[u"collection"_s] = operation.collection.name;
    json[u"recordId"_s] = operation.recordId.toString();
    json[u"leaseOwner"_s] = operation.leaseOwner.isEmpty() ? QJsonValue() : operation.leaseOwner;
    json[u"leaseExpiresAt"_s] = timeOrNull(operation.leaseExpiresAt);
    json[u"nextRetryAt"_s] = timeOrNull(nextRetryTime(operation));
    return json;
}

QString queueRowText(const Operation &operation)
{
    QString text = u"%1  %2  %3  %4/%5  attempts: %6"_s.arg(
        operation.id.toString(), QString(name(operation.state)).leftJustified(16),
        QString(name(operation.type)), toSingleLine(operation.collection.name), operation.recordId.toString(),
        QString::number(operation.attemptCount));
    if (operation.leaseExpiresAt)
        text += u"  leased until "_s + formatInstant(*operation.leaseExpiresAt);
    if (const auto retryAt = nextRetryTime(operation))
        text += u"  next retry "_s + formatInstant(*retryAt);
    if (!operation.lastErrorCode.isEmpty())
        text += u"  "_s + toSingleLine(operation.lastErrorCode);
    return text + u'\n';
}

/// Prints the changes that other processes make to the queue of the current account.
///
/// An operation can pass through several states between two calls of poll(). Its attempts are stored, so
/// each of them is printed nevertheless.
class QueueWatcher
{
public:
    QueueWatcher(const CommandContext &context, Connection &connection)
        : m_context(context),
          m_connection(connection)
    {
    }

    Result<void> poll()
    {
        TRY_ASSIGN(const qint64 version, selectOne(m_connection, u"PRAGMA data_version"_s, readNumber));
        if (std::exchange(m_dataVersion, version) == version)
            return {};
        TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(m_connection));
        TRY_ASSIGN(const Account account, AccountRepository(m_connection).current());
        const QueueListing listing(m_connection, daybookSchema(), account.id);
        TRY_ASSIGN(const qint64 lastSequence, listing.lastSequence());
        const bool isNewAccount = std::exchange(m_account, account.id) != account.id;
        if (isNewAccount) {
            m_known.clear();
            m_lastSequence = lastSequence;
            print(u"account"_s, {{u"username"_s, account.username}, {u"server"_s, account.serverOrigin}},
                  u"watching %1\n"_s.arg(account.isLocalOnly() ? u"no account"_s
                                                               : toSingleLine(account.username)));
        }
        TRY_ASSIGN(const auto rows, listing.progress(std::exchange(m_lastSequence, lastSequence)));
        Known current;
        for (const QueueListing::Progress &row : rows)
            current.emplace_hint(current.end(), row.sequence, row);
        const Known previous = std::exchange(m_known, current);
        std::erase_if(m_known, [](const auto &row) { return !isUnfinished(row.second.state); });

        current.insert(previous.begin(), previous.end()); // Adds the operations that have finished.
        for (const auto &[sequence, row] : current) {
            const auto before = previous.find(sequence);
            if (before == previous.end())
                TRY(printChange(listing, sequence, std::nullopt, isNewAccount));
            else if (before->second != row || !m_known.contains(sequence))
                TRY(printChange(listing, sequence, before->second, false));
        }
        return {};
    }

private:
    using Known = std::map<qint64, QueueListing::Progress>;

    Result<void> printChange(const QueueListing &listing, qint64 sequence,
                             const std::optional<QueueListing::Progress> &before, bool skipsAttempts)
    {
        TRY_ASSIGN(const auto operation, listing.operationAt(sequence));
        if (!operation)
            return {};
        // The attempt that was in flight before has not been printed yet.
        const int printedCount =
            before ? before->attemptCount - (before->state == OperationState::Sending ? 1 : 0) : 0;
        if (!skipsAttempts && operation->attemptCount > printedCount) {
            TRY_ASSIGN(const auto attempts, AttemptLog(m_connection, *m_account).attemptsOf(*operation));
            for (const Attempt &attempt : attempts) {
                if (attempt.number <= printedCount || !attempt.result)
                    continue;
                QJsonObject json = toJson(attempt);
                json[u"operationId"_s] = operation->id.toString();
                json[u"recordId"_s] = operation->recordId.toString();
                print(u"attempt"_s, json,
                      operation->id.toString() + u"  "_s + toText(attempt).trimmed() + u'\n');
            }
        }
        QJsonObject json = queueRowJson(*operation);
        json[u"previousState"_s] = before ? QJsonValue(name(before->state)) : QJsonValue();
        print(u"state"_s, json, queueRowText(*operation));
        return {};
    }

    void print(const QString &event, QJsonObject json, const QString &text) const
    {
        const QString now = formatInstant(m_context.clock.now());
        json[u"event"_s] = event;
        json[u"at"_s] = now;
        m_context.console.printEvent(json, now + u"  "_s + text);
    }

    const CommandContext &m_context;
    Connection &m_connection;
    std::optional<qint64> m_dataVersion;
    std::optional<AccountId> m_account;
    qint64 m_lastSequence = 0;
    Known m_known; ///< the unfinished operations at the previous poll
};

struct QueueArguments
{
    std::optional<OperationState> operationState;
    bool listsFinished = false;
    std::optional<int> limit;
    bool all = false;
};

Result<ExitCode> runQueue(const CommandContext &context, const QueueArguments &arguments)
{
    TRY_ASSIGN(const auto connection, openDatabase(context.paths.databasePath(), daybookSchema()));
    TRY_ASSIGN(const auto snapshot, ReadTransaction::begin(*connection));
    TRY_ASSIGN(const Account account, AccountRepository(*connection).current());
    TRY_ASSIGN(const QueueSummary summary, queueSummary(*connection, account.id, context.clock.now()));
    const QueueListing listing(*connection, daybookSchema(), account.id);
    const int limit = arguments.all ? std::numeric_limits<int>::max() - 1
                                    : std::min(arguments.limit.value_or(defaultListedOperations),
                                               std::numeric_limits<int>::max() - 1);
    TRY_ASSIGN(auto operations, arguments.listsFinished
                                    ? listing.recentlyFinished(limit + 1)
                                    : listing.unfinished(arguments.operationState, limit + 1));
    const bool hasMore = operations.size() > limit;
    if (hasMore)
        operations.removeLast();

    QJsonArray array;
    QString text = operations.isEmpty() ? u"No operations.\n"_s : QString();
    for (const Operation &operation : std::as_const(operations)) {
        array.append(queueRowJson(operation));
        text += queueRowText(operation);
    }
    if (hasMore)
        text += u"There are more operations. Use --limit or --all to list them.\n"_s;
    context.console.printResult(
        {{u"operations"_s, array}, {u"hasMore"_s, hasMore}, {u"queue"_s, toJson(summary)}}, text);
    return ExitCode::Success;
}

void addQueueCommand(Command parent)
{
    const Command command = parent.addCommand("queue", "List the unfinished operations in queue order",
                                              {"--json", "--state retry_waiting --all", "--finished"});
    QueueArguments &arguments = command.setHandler(runQueue);
    Choices<OperationState> states;
    for (const OperationState state : allOperationStates) {
        if (isUnfinished(state))
            states.push_back({name(state).data(), state});
    }
    const Option state =
        command.addChoiceOption("--state", "STATE", "State", arguments.operationState, states);
    command.addFlag("--finished", "List finished operations, newest first", arguments.listsFinished)
        .excludes(state);
    const Option limit = command.addOption("--limit", "N", "List at most N operations (default: 50)",
                                           arguments.limit, parsePositive);
    command.addFlag("--all", "List all matching operations", arguments.all).excludes(limit);
}

Result<ExitCode> runWatch(const CommandContext &context, const std::optional<int> &seconds)
{
    TRY_ASSIGN(const auto connection, openDatabase(context.paths.databasePath(), daybookSchema()));
    QueueWatcher watcher(context, *connection);
    const QDeadlineTimer deadline =
        seconds ? QDeadlineTimer(std::chrono::seconds(*seconds)) : QDeadlineTimer::Forever;
    for (;;) {
        TRY(watcher.poll());
        // checkStandardOutputAtExit() reports a failed write.
        if (deadline.hasExpired() || std::ferror(stdout) != 0)
            return ExitCode::Success;
        QThread::msleep(watchIntervalMs);
    }
}

void addWatchCommand(Command parent)
{
    const Command command = parent.addCommand(
        "watch", "Print the state changes of operations as they happen", {"--json", "--timeout 60"},
        "Reports changes by other processes, and does not sync. With --json, each line is\n"
        "one object. Press Ctrl+C to stop.");
    std::optional<int> &seconds = command.setHandler(runWatch);
    command.addOption("--timeout", "SECONDS", "Stop after this time", seconds, parsePositive);
}

} // namespace

void addQueueCommands(Command parent)
{
    addQueueCommand(parent);
    addWatchCommand(parent);
}

} // namespace daybook
