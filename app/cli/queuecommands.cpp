#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/queueformat.h"
#include "sync/internal/text.h"

#include <QDeadlineTimer>
#include <QThread>

#include <cstdio>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int defaultListedOperations = 50;
constexpr int watchIntervalMs = 50;

std::optional<Instant> nextRetryTime(const Operation &operation)
{
    if (!operation.backoffStartedAt)
        return std::nullopt;
    return *operation.backoffStartedAt + operation.backoffDuration;
}

/// Returns the members that `queue` and `watch` print. They contain no values or notes.
QJsonObject queueRowJson(const Operation &operation)
{
    QJsonObject json = toJson(operation, {});
    json.remove(u"attempts"_s);
    json[u"attemptCount"_s] = operation.attemptCount;
    json[u"collection"_s] = operation.collection.name;
    json[u"recordId"_s] = operation.recordId.toString();
    json[u"leaseOwner"_s] = nonEmptyOrNull(operation.leaseOwner);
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

void printEvent(const CommandContext &context, const QString &event, QJsonObject json, const QString &text)
{
    const QString now = formatInstant(context.clock.now());
    json[u"event"_s] = event;
    json[u"at"_s] = now;
    context.console.printEvent(json, now + u"  "_s + text);
}

void printOperationChange(const CommandContext &context, const OperationChange &change)
{
    const Operation &operation = change.operation;
    for (const Attempt &attempt : change.attempts) {
        QJsonObject json = toJson(attempt);
        json[u"operationId"_s] = operation.id.toString();
        json[u"recordId"_s] = operation.recordId.toString();
        printEvent(context, u"attempt"_s, json,
                   operation.id.toString() + u"  "_s + toText(attempt).trimmed() + u'\n');
    }
    QJsonObject json = queueRowJson(operation);
    json[u"previousState"_s] = change.previousState ? QJsonValue(name(*change.previousState)) : QJsonValue();
    printEvent(context, u"state"_s, json, queueRowText(operation));
}

/// Prints the changes to the queue of the current account. Replaces \p store if it is null or belongs to
/// another account.
Result<void> printQueueChanges(const CommandContext &context, std::unique_ptr<EntryStore> &store)
{
    TRY_ASSIGN(const Account account, context.accounts.current());
    if (!store || store->account().id != account.id) {
        TRY_ASSIGN(store, context.openStore(account.id));
        const QString owner = account.isLocalOnly() ? u"no account"_s : toSingleLine(account.username);
        printEvent(context, u"account"_s,
                   {{u"username"_s, account.username}, {u"server"_s, account.serverOrigin}},
                   u"watching %1\n"_s.arg(owner));
    }
    return store->pollQueue(
        [&context](const OperationChange &change) { printOperationChange(context, change); });
}

struct QueueArguments
{
    std::optional<OperationState> operationState;
    bool listsFinished = false;
    std::optional<int> limit;
    bool all = false;
};

Result<ExitCode> runQueue(const CommandContext &context, const QueueArguments &arguments)
{
    TRY_ASSIGN(const Account account, context.accounts.current());
    TRY_ASSIGN(const auto snapshot, RecordReader::open(context.paths.database(account.id)));
    TRY_ASSIGN(const QueueSummary summary, snapshot->queueSummary());
    // One extra operation shows whether the list continues.
    constexpr int maxLimit = std::numeric_limits<int>::max() - 1;
    const int requestedLimit = arguments.all ? maxLimit : arguments.limit.value_or(defaultListedOperations);
    const int limit = std::min(requestedLimit, maxLimit);
    QList<Operation> operations;
    if (arguments.listsFinished) {
        TRY_ASSIGN(operations, snapshot->finishedOperations(limit + 1));
    } else {
        TRY_ASSIGN(operations, snapshot->unfinishedOperations(limit + 1, arguments.operationState));
    }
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
    return context.console.printResult(
        {{u"operations"_s, array}, {u"hasMore"_s, hasMore}, {u"queue"_s, toJson(summary)}}, text);
}

Result<ExitCode> runWatch(const CommandContext &context, const std::optional<int> &seconds)
{
    // Versions are comparable only within one connection, so this store outlives account changes.
    TRY_ASSIGN(const auto versionSource, context.openStore());
    std::optional<qint64> lastVersion;
    std::unique_ptr<EntryStore> store;
    const QDeadlineTimer deadline =
        seconds ? QDeadlineTimer(std::chrono::seconds(*seconds)) : QDeadlineTimer::Forever;
    for (;;) {
        TRY_ASSIGN(const qint64 version, versionSource->dataVersion());
        if (std::exchange(lastVersion, version) != version)
            TRY(printQueueChanges(context, store));
        // checkStandardOutputAtExit() reports a failed write.
        if (deadline.hasExpired() || std::ferror(stdout) != 0)
            return ExitCode::Success;
        QThread::msleep(watchIntervalMs);
    }
}

} // namespace

void addQueueCommands(Command parent)
{
    const Command queue = parent.addCommand("queue", "List the unfinished operations in queue order",
                                            {"--json", "--state retry_waiting --all", "--finished"});
    QueueArguments &arguments = queue.setHandler(runQueue);
    Choices<OperationState> states;
    for (const OperationState state : allOperationStates) {
        if (isUnfinished(state))
            states.push_back({name(state).data(), state});
    }
    const Option state = queue.addChoiceOption("--state", "STATE", "State", arguments.operationState, states);
    queue.addFlag("--finished", "List finished operations, newest first", arguments.listsFinished)
        .excludes(state);
    const Option limit = queue.addOption("--limit", "N", "List at most N operations (default: 50)",
                                         arguments.limit, parsePositive);
    queue.addFlag("--all", "List all matching operations", arguments.all).excludes(limit);

    const Command watch = parent.addCommand(
        "watch", "Print the state changes of operations as they happen", {"--json", "--timeout 60"},
        "Reports changes by other processes, and does not sync. With --json, each line is\n"
        "one object. Press Ctrl+C to stop.");
    std::optional<int> &seconds = watch.setHandler(runWatch);
    watch.addOption("--timeout", "SECONDS", "Stop after this time", seconds, parsePositive);
}

} // namespace daybook
