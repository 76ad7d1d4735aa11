#include "app/cli/formatting.h"

#include "models/entry/fieldtext.h"
#include "sync/core/text.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QJsonValue toJsonOrNull(const std::optional<Instant> &instant)
{
    return instant ? formatInstant(*instant) : QJsonValue();
}

QJsonValue toJsonOrNull(const std::optional<qint64> &number) { return number ? *number : QJsonValue(); }

/// The text output lists at most this many invalid records.
constexpr qsizetype maxListedInvalidRecords = 10;
constexpr qsizetype maxListedDifferences = 50;

/// Returns the described fields. Additional fields are omitted if they are absent, and other fields are
/// empty.
QJsonObject toJson(const Collection &collection, const Fields &fields)
{
    QJsonObject object;
    for (const FieldSpec &field : collection.fields) {
        const FieldValue value = fields.value(field.name);
        // A decimal has at most 15 significant digits, so a double preserves it.
        if (const auto *number = std::get_if<Decimal>(&value))
            object[field.name] = static_cast<double>(number->thousandths()) / 1000.0;
        else if (fields.contains(field.name) || !additionalEntryFields().contains(field))
            object[field.name] = formatFieldValue(value);
    }
    return object;
}

/// Returns the optional fields that have a value, each preceded by two spaces. Additional fields have the
/// form `name=value`.
QString formatOptionalFields(const Collection &collection, const Fields &fields)
{
    QString text;
    for (const FieldSpec &field : collection.fields) {
        if (field.isRequired || !fields.contains(field.name))
            continue;
        const QString prefix = additionalEntryFields().contains(field) ? field.name + u'=' : QString();
        text += "  "_L1 + prefix + toSingleLine(formatFieldValue(fields.value(field.name)));
    }
    return text;
}

QString formatTimeAndValue(const Fields &fields)
{
    const EntryFields entry = EntryFields::from(fields);
    return u"%1  %2"_s.arg(entry.recordedAt.toRfc3339(), -25).arg(entry.value.toString(), 12);
}

QString formatFields(const Collection &collection, const Fields &fields)
{
    return formatTimeAndValue(fields) + formatOptionalFields(collection, fields);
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

QLatin1StringView differenceName(RecordDifference::Kind kind)
{
    switch (kind) {
    case RecordDifference::Kind::MissingOnServer: return "missing_on_server"_L1;
    case RecordDifference::Kind::DifferentContent: return "different_content"_L1;
    case RecordDifference::Kind::MissingLocally: return "missing_locally"_L1;
    case RecordDifference::Kind::NotDownloaded: return "not_downloaded"_L1;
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

QJsonObject toJson(const Record &entry)
{
    QJsonObject object = toJson(entry.collection, entry.fields);
    object[u"clientEntryId"_s] = entry.id.toString();
    object[u"deleted"_s] = entry.deleted;
    object[u"syncState"_s] = QString(name(entry.sync.state));
    object[u"syncError"_s] = entry.sync.errorCode;
    object[u"nextAttemptAt"_s] = toJsonOrNull(entry.sync.nextAttemptAt);
    object[u"entryId"_s] = entry.server ? QJsonValue(entry.server->serverId) : QJsonValue();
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

QString toLine(const Record &entry)
{
    return u"%1  %2  %3%4%5\n"_s.arg(QString(name(entry.sync.state)).leftJustified(21),
                                     formatTimeAndValue(entry.fields), entry.id.toString(),
                                     entry.deleted ? u"  [deleted]"_s : QString(),
                                     formatOptionalFields(entry.collection, entry.fields));
}

QString toText(const Operation &operation, const QList<Attempt> &attempts)
{
    QString text = u"  operation %1  %2  %3"_s.arg(operation.id.toString(), QString(name(operation.type)),
                                                   QString(name(operation.state)));
    if (operation.cancelRequested)
        text += u"  cancel requested"_s;
    if (!operation.lastErrorCode.isEmpty())
        text += toSingleLine(operation.lastErrorDetail.isEmpty()
                                 ? u"  %1"_s.arg(operation.lastErrorCode)
                                 : u"  %1: %2"_s.arg(operation.lastErrorCode, operation.lastErrorDetail));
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

QJsonObject toJson(const Collection &collection, const Revision &revision)
{
    QJsonObject object = toJson(collection, revision.fields);
    object[u"reason"_s] = reasonName(revision.reason);
    object[u"replacedAt"_s] = formatInstant(revision.replacedAt);
    object[u"version"_s] = toJsonOrNull(revision.version);
    return object;
}

QString toLine(const Collection &collection, const Revision &revision)
{
    return u"%1  %2  %3\n"_s.arg(formatInstant(revision.replacedAt).leftJustified(24),
                                 QString(reasonName(revision.reason)).leftJustified(17),
                                 formatFields(collection, revision.fields));
}

QJsonObject toJson(const RecordConflict &conflict)
{
    const auto fieldsOrNull = [&conflict](const std::optional<Fields> &fields) {
        return fields ? toJson(conflict.collection, *fields) : QJsonValue();
    };
    return {{u"base"_s, fieldsOrNull(conflict.base)},
            {u"mine"_s, fieldsOrNull(conflict.local)},
            {u"theirs"_s, fieldsOrNull(conflict.remote)},
            {u"version"_s, toJsonOrNull(conflict.serverVersion)}};
}

QString toText(const RecordConflict &conflict)
{
    const auto describe = [&conflict](const std::optional<Fields> &fields, const QString &fallback) {
        return fields ? formatFields(conflict.collection, *fields) : fallback;
    };
    const QString cause =
        conflict.isRaisedByRepair ? u" the server no longer has the version that was synced"_s : QString();
    return u"  conflict:%1\n"
           "    merge base:       %2\n"
           "    mine (local):     %3\n"
           "    theirs (server):  %4\n"_s.arg(cause, describe(conflict.base, u"unknown"_s),
                                              describe(conflict.local, u"deleted"_s),
                                              describe(conflict.remote, u"deleted"_s));
}

QJsonObject toJson(const ServerComparison &comparison)
{
    QJsonArray differences;
    for (const auto &[kind, collection, id, local, remote] : comparison.differences)
        differences.append(QJsonObject{{u"kind"_s, differenceName(kind)},
                                       {u"collection"_s, collection.name},
                                       {u"id"_s, id.toString()},
                                       {u"mine"_s, local ? toJson(collection, *local) : QJsonValue()},
                                       {u"theirs"_s, remote ? toJson(collection, *remote) : QJsonValue()}});
    return {{u"compared"_s, comparison.comparedCount},
            {u"unsynced"_s, comparison.unsyncedCount},
            {u"mismatches"_s, comparison.mismatchCount()},
            {u"notDownloaded"_s, comparison.count(RecordDifference::Kind::NotDownloaded)},
            {u"differences"_s, differences}};
}

QString toText(const ServerComparison &comparison)
{
    QString text = u"compared with the server: %1, mismatches: %2, not downloaded yet: %3, unsynced: %4\n"_s
                       .arg(comparison.comparedCount)
                       .arg(comparison.mismatchCount())
                       .arg(comparison.count(RecordDifference::Kind::NotDownloaded))
                       .arg(comparison.unsyncedCount);
    for (const auto &[kind, collection, id, local, remote] :
         comparison.differences.mid(0, maxListedDifferences)) {
        text += u"  %1  %2\n"_s.arg(QString(differenceName(kind)).leftJustified(17), id.toString());
        if (local)
            text += u"    mine (local):     %1\n"_s.arg(formatFields(collection, *local));
        if (kind != RecordDifference::Kind::MissingOnServer)
            text += u"    theirs (server):  %1\n"_s.arg(remote ? formatFields(collection, *remote)
                                                               : u"deleted"_s);
    }
    if (comparison.differences.size() > maxListedDifferences)
        text += u"  Use --json to list all differences.\n"_s;
    return text;
}

QJsonArray toJson(const QList<InvalidRecord> &records)
{
    QJsonArray array;
    for (const InvalidRecord &record : records)
        array.append(QJsonObject{{u"collection"_s, record.collection},
                                 {u"id"_s, record.id.isNull() ? QJsonValue() : record.id.toString()},
                                 {u"version"_s, record.version},
                                 {u"detail"_s, record.detail}});
    return array;
}

QString toText(const QList<InvalidRecord> &records)
{
    if (records.isEmpty())
        return {};
    QString text =
        u"invalid records on the server: %1 (not shown; update Daybook, or correct them on another device)\n"_s
            .arg(records.size());
    for (const InvalidRecord &record : records.mid(0, maxListedInvalidRecords))
        text += toSingleLine(u"  %1 %2: %3"_s.arg(record.collection, record.id.toString(), record.detail)) +
                u'\n';
    if (records.size() > maxListedInvalidRecords)
        text += u"  Use --json to list all of them.\n"_s;
    return text;
}

QString formatInstant(Instant instant) { return OffsetDateTime{instant, {}}.toRfc3339(); }

QString formatEntryCount(qint64 count) { return (count == 1 ? u"%1 entry"_s : u"%1 entries"_s).arg(count); }

QString formatChangeCount(qint64 count) { return (count == 1 ? u"%1 change"_s : u"%1 changes"_s).arg(count); }

QString toText(const SignedOutAccountSummary &summary)
{
    QString text =
        u"on this computer: %1 of %2 at %3 (%4), %5 unsynced\n  export without signing in: %6\n"_s.arg(
            formatEntryCount(summary.recordCount), toSingleLine(summary.account.username),
            summary.account.serverOrigin,
            summary.isReplaced ? u"the account no longer exists"_s : u"signed out"_s,
            QString::number(summary.unsyncedCount), toSingleLine(summary.exportCommand));
    if (!summary.transferCommand.isEmpty())
        text += u"  upload to the current account, if it replaces that account: %1\n"_s.arg(
            toSingleLine(summary.transferCommand));
    return text;
}

QString removalHint(const QString &command)
{
    return u"  remove from this computer, and lose any entries that the server does not have: %1\n"_s.arg(
        toSingleLine(command));
}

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
