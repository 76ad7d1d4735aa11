#include "app/cli/formatting.h"

#include "app/io/exporter.h"
#include "sync/core/text.h"

#include <QJsonArray>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QJsonValue toJsonOrNull(const std::optional<Instant> &instant)
{
    return instant ? formatInstant(*instant) : QJsonValue();
}

QJsonValue toJsonOrNull(const std::optional<qint64> &number) { return number ? *number : QJsonValue(); }

/// Returns the category and the note, each preceded by two spaces. Omits empty fields.
QString formatCategoryAndNote(const EntryFields &fields)
{
    QString text;
    for (const QString &field : {fields.category, fields.note}) {
        if (!field.isEmpty())
            text += "  "_L1 + toSingleLine(field);
    }
    return text;
}

QString formatTimeAndValue(const EntryFields &fields)
{
    return u"%1  %2"_s.arg(fields.recordedAt.toRfc3339(), -25).arg(fields.value.toString(), 12);
}

QString formatFields(const EntryFields &fields)
{
    return formatTimeAndValue(fields) + formatCategoryAndNote(fields);
}

QLatin1StringView reasonName(RevisionReason reason)
{
    switch (reason) {
    case RevisionReason::Edited: return "edited"_L1;
    case RevisionReason::Deleted: return "deleted"_L1;
    case RevisionReason::Merged: return "merged"_L1;
    case RevisionReason::ChangedRemotely: return "changed_remotely"_L1;
    case RevisionReason::Discarded: return "discarded"_L1;
    case RevisionReason::ConflictResolved: return "conflict_resolved"_L1;
    }
    return {};
}

QJsonObject toJson(const Attempt &attempt)
{
    return {
        {u"number"_s, attempt.number},
        {u"trigger"_s, QString(name(attempt.trigger))},
        {u"startedAt"_s, formatInstant(attempt.startedAt)},
        {u"finishedAt"_s, toJsonOrNull(attempt.finishedAt)},
        {u"result"_s, attempt.result ? QJsonValue(QString(name(*attempt.result))) : QJsonValue()},
        {u"httpStatus"_s, attempt.httpStatus},
        {u"errorCode"_s, attempt.errorCode},
        {u"replayed"_s, attempt.replayed},
        {u"charged"_s, attempt.countsTowardBackoff},
    };
}

QString toText(const Attempt &attempt)
{
    QStringList parts = {formatInstant(attempt.startedAt), QString(name(attempt.trigger)),
                         attempt.result ? QString(name(*attempt.result)) : u"in flight"_s};
    if (attempt.httpStatus != 0)
        parts += u"HTTP %1"_s.arg(attempt.httpStatus);
    if (!attempt.errorCode.isEmpty())
        parts += toSingleLine(attempt.errorCode);
    if (attempt.replayed)
        parts += u"replayed"_s;
    if (attempt.finishedAt)
        parts += u"%1 ms"_s.arg((*attempt.finishedAt - attempt.startedAt).count());
    return u"    attempt %1: %2\n"_s.arg(attempt.number).arg(parts.join(u", "_s));
}

} // namespace

QLatin1StringView name(SyncState state)
{
    switch (state) {
    case SyncState::Synced: return "synced"_L1;
    case SyncState::Pending: return "waiting"_L1;
    case SyncState::Sending: return "sending"_L1;
    case SyncState::AwaitingReply: return "awaiting_confirmation"_L1;
    case SyncState::RetryWaiting: return "retry_waiting"_L1;
    case SyncState::NeedsAttention: return "needs_attention"_L1;
    case SyncState::Conflict: return "conflict"_L1;
    case SyncState::LocalOnly: return "local_only"_L1;
    }
    return {};
}

QJsonObject toJson(const Entry &entry)
{
    QJsonObject object = toJson(entry.fields);
    object[u"clientEntryId"_s] = entry.id.toString();
    object[u"deleted"_s] = entry.deleted;
    object[u"syncState"_s] = QString(name(entry.sync.state));
    object[u"syncError"_s] = entry.sync.errorCode;
    object[u"nextAttemptAt"_s] = toJsonOrNull(entry.sync.nextAttemptAt);
    object[u"entryId"_s] = entry.server ? QJsonValue(entry.server->entryId) : QJsonValue();
    object[u"version"_s] = entry.server ? QJsonValue(entry.server->version) : QJsonValue();
    return object;
}

QJsonObject toJson(const Operation &operation, const QList<Attempt> &attempts)
{
    QJsonArray attemptArray;
    for (const Attempt &attempt : attempts)
        attemptArray.append(toJson(attempt));
    return {
        {u"operationId"_s, operation.id.toString()},
        {u"sequence"_s, operation.sequence},
        {u"type"_s, QString(name(operation.type))},
        {u"state"_s, QString(name(operation.state))},
        {u"baseVersion"_s, toJsonOrNull(operation.baseVersion)},
        {u"fingerprint"_s, QString::fromLatin1(operation.fingerprint.toHex())},
        {u"lastErrorCode"_s, operation.lastErrorCode},
        {u"lastErrorDetail"_s, operation.lastErrorDetail},
        {u"givenUp"_s, operation.cancelRequested},
        {u"supersededBy"_s,
         operation.supersededBy ? QJsonValue(operation.supersededBy->toString()) : QJsonValue()},
        {u"createdAt"_s, formatInstant(operation.createdAt)},
        {u"completedAt"_s, toJsonOrNull(operation.completedAt)},
        {u"attempts"_s, attemptArray},
    };
}

QJsonObject toJson(const QueueSummary &summary)
{
    return {
        {u"pending"_s, summary.pending},
        {u"sending"_s, summary.sending},
        {u"retryWaiting"_s, summary.retryWaiting},
        {u"permanentFailed"_s, summary.permanentFailed},
        {u"conflict"_s, summary.conflict},
        {u"quarantined"_s, summary.quarantined},
        {u"oldestWaitingAt"_s, toJsonOrNull(summary.oldestQueuedAt)},
        {u"nextAttemptAt"_s, toJsonOrNull(summary.nextAttemptAt)},
        {u"blockedUntil"_s, toJsonOrNull(summary.throttledUntil)},
        {u"lastConfirmedAt"_s, toJsonOrNull(summary.lastAcknowledgedAt)},
    };
}

QString toLine(const Entry &entry)
{
    return u"%1  %2  %3%4%5\n"_s.arg(QString(name(entry.sync.state)).leftJustified(21),
                                     formatTimeAndValue(entry.fields), entry.id.toString(),
                                     entry.deleted ? u"  [deleted]"_s : QString(),
                                     formatCategoryAndNote(entry.fields));
}

QString toText(const Operation &operation, const QList<Attempt> &attempts)
{
    QString text = u"  operation %1  %2  %3"_s.arg(operation.id.toString(), QString(name(operation.type)),
                                                   QString(name(operation.state)));
    if (operation.cancelRequested)
        text += u"  cancel requested"_s;
    if (!operation.lastErrorCode.isEmpty())
        text += toSingleLine(u"  %1: %2"_s.arg(operation.lastErrorCode, operation.lastErrorDetail));
    if (operation.supersededBy)
        text += u"  by %1"_s.arg(operation.supersededBy->toString());
    text += QLatin1Char('\n');
    for (const Attempt &attempt : attempts)
        text += toText(attempt);
    return text;
}

QJsonObject toJson(const QueueMetrics &metrics)
{
    const auto counts = [](const auto &map, auto toKey) {
        QJsonObject object;
        for (auto it = map.begin(); it != map.end(); ++it)
            object[toKey(it.key())] = it.value();
        return object;
    };
    const auto enumName = [](auto key) { return QString(name(key)); };
    return {
        {u"operations"_s, counts(metrics.operations, enumName)},
        {u"attempts"_s, counts(metrics.attempts, enumName)},
        {u"permanentFailures"_s, counts(metrics.permanentFailures, [](const QString &code) { return code; })},
        {u"replays"_s, metrics.replays},
        {u"leaseRecoveries"_s, metrics.leaseRecoveries},
        {u"databaseBytes"_s, metrics.databaseBytes},
        {u"oldestWaitingAt"_s, toJsonOrNull(metrics.oldestQueuedAt)},
    };
}

QJsonObject toJson(const FaultHit &hit)
{
    return {
        {u"at"_s, formatInstant(hit.at)},
        {u"fault"_s, hit.fault},
        {u"request"_s, hit.request},
        {u"operationId"_s, hit.operationId.isEmpty() ? QJsonValue() : QJsonValue(hit.operationId)},
    };
}

QString toLine(const FaultHit &hit)
{
    QString line = u"fault: %1 hit %2"_s.arg(hit.fault, hit.request);
    if (!hit.operationId.isEmpty())
        line += u", operation %1"_s.arg(hit.operationId);
    return line + QLatin1Char('\n');
}

QJsonObject toJson(const Revision &revision)
{
    QJsonObject object = toJson(revision.fields);
    object[u"reason"_s] = reasonName(revision.reason);
    object[u"replacedAt"_s] = formatInstant(revision.replacedAt);
    object[u"version"_s] = toJsonOrNull(revision.version);
    return object;
}

QString toLine(const Revision &revision)
{
    return u"%1  %2  %3\n"_s.arg(formatInstant(revision.replacedAt).leftJustified(24),
                                 QString(reasonName(revision.reason)).leftJustified(17),
                                 formatFields(revision.fields));
}

QJsonObject toJson(const EntryConflict &conflict)
{
    const auto fieldsOrNull = [](const std::optional<EntryFields> &fields) {
        return fields ? toJson(*fields) : QJsonValue();
    };
    return {{u"base"_s, fieldsOrNull(conflict.base)},
            {u"mine"_s, fieldsOrNull(conflict.local)},
            {u"theirs"_s, fieldsOrNull(conflict.remote)},
            {u"version"_s, toJsonOrNull(conflict.serverVersion)}};
}

QString toText(const EntryConflict &conflict)
{
    const auto describe = [](const std::optional<EntryFields> &fields, const QString &fallback) {
        return fields ? formatFields(*fields) : fallback;
    };
    return u"  conflict:\n"
           "    merge base:       %1\n"
           "    mine (local):     %2\n"
           "    theirs (server):  %3\n"_s.arg(describe(conflict.base, u"unknown"_s),
                                              describe(conflict.local, u"deleted"_s),
                                              describe(conflict.remote, u"deleted"_s));
}

QString formatInstant(Instant instant) { return OffsetDateTime{instant, {}}.toRfc3339(); }

QString formatEntryCount(qint64 count) { return (count == 1 ? u"%1 entry"_s : u"%1 entries"_s).arg(count); }

QString formatChangeCount(qint64 count) { return (count == 1 ? u"%1 change"_s : u"%1 changes"_s).arg(count); }

QString adoptionHint(qint64 localEntryCount)
{
    if (localEntryCount == 0)
        return {};
    return (localEntryCount == 1
                ? u"%1 local entry is not in this account. Run 'daybook-cli adopt' to move it.\n"_s
                : u"%1 local entries are not in this account. Run 'daybook-cli adopt' to move them.\n"_s)
        .arg(localEntryCount);
}

} // namespace daybook
