#include "sync/server/records/changecursor.h"

#include "sync/server/common/crypto.h"
#include "sync/server/records/recordrepository.h"

#include <algorithm>

namespace daybook::server {
namespace {

QString shortHashString(const QByteArray &id) { return QString::fromLatin1(shortHash(id)); }

/// Returns whether \p cursor shows that the database was restored without running `restored`: its change
/// number is unused or belongs to a different operation. The second case cannot be detected if that record
/// has changed again.
bool wasRestored(const RecordRepository &records, const ChangeCursor &cursor, qint64 latest)
{
    if (cursor.number == 0 || cursor.number > latest)
        return cursor.number > latest;
    const std::optional<QByteArray> operationId = records.operationOfChange(cursor.number);
    return operationId && shortHashString(*operationId) != cursor.operationHash;
}

/// Expires the cursors of one account and raises its lowest version, so that no version is issued twice. The
/// `restored` command has the same effect on all accounts.
void beginAccountEpoch(Transaction &transaction, const Actor &actor, qint64 lowestVersion, Instant now)
{
    if (!transaction.isWritable())
        return transaction.restartAsWrite();
    transaction.execute(
        "UPDATE accounts SET lowest_version = ? WHERE actor_id = ? AND lowest_version = ?",
        {std::max(lowestVersion + 1, toEpochMilliseconds(now) / 1000), actor.id, lowestVersion});
}

/// \p latest is the last change number of the account.
ChangePage pageAfter(ChangeCursor cursor, const RecordRepository &records, const QStringList &collections,
                     int limit, qint64 latest)
{
    ChangePage page;
    if (cursor.number < latest) {
        const ChangedRecords changed = records.changedAfter(cursor.number, collections, limit);
        for (const StoredRecord &record : changed.records)
            page.changes.push_back({record.collection, record.resource, record.deleted});
        page.hasMore = changed.hasMore;
        // A PostgreSQL write transaction has no snapshot, so the page can include changes after `latest`.
        const qint64 lastReturned = changed.records.empty() ? 0 : changed.records.back().changeNumber;
        cursor.number = page.hasMore ? lastReturned : std::max(lastReturned, latest);
        cursor.operationHash =
            shortHashString(records.operationOfChange(cursor.number).value_or(QByteArray()));
    }
    page.nextCursor = cursor.toString();
    return page;
}

} // namespace

// The checksum prevents a corrupted cursor from being mistaken for evidence of a restore.
QString ChangeCursor::toString() const
{
    QStringList parts = {epoch, accountHash, operationHash, QString::number(number)};
    if (!collectionsHash.isEmpty())
        parts.prepend(collectionsHash);
    const QString position = parts.join(QLatin1Char('.'));
    return position + QLatin1Char('.') + shortHashString(position.toLatin1());
}

std::optional<ChangeCursor> ChangeCursor::fromString(const QString &text)
{
    QStringList parts = text.split(QLatin1Char('.'));
    const QString collectionsHash = parts.size() == 6 ? parts.takeFirst() : QString();
    if (parts.size() != 5)
        return std::nullopt;
    const ChangeCursor cursor{collectionsHash, parts[0], parts[1], parts[2], parts[3].toLongLong()};
    return cursor.number >= 0 && cursor.toString() == text ? std::optional(cursor) : std::nullopt;
}

Decoded<ChangePage> findChanges(Transaction &transaction, const Schema &schema, const Actor &actor,
                                const ChangeQuery &query, Instant now)
{
    ChangeCursor start;
    qint64 latest = 0;
    qint64 lowestVersion = 0;
    {
        Rows rows = transaction.execute("SELECT value, last_change, lowest_version FROM meta, accounts"
                                        " WHERE name = 'epoch' AND actor_id = ?",
                                        {actor.id});
        if (rows.next()) {
            latest = rows.integer(1);
            lowestVersion = rows.integer(2);
            start.epoch = rows.text(0) + QLatin1Char('-') + QString::number(lowestVersion);
            start.accountHash = shortHashString(actor.account.accountId.toLatin1());
        }
    }
    QStringList collections = query.collections;
    if (!collections.isEmpty())
        start.collectionsHash = shortHashString(collections.join(QLatin1Char(',')).toLatin1());
    else if (const Collection *flat = schema.flatCollection())
        collections.append(flat->name);
    const RecordRepository records(transaction, schema, actor.id);
    const ChangeCursor after = query.cursor.value_or(start);
    const bool isCurrentEpoch = after.epoch == start.epoch;
    if (isCurrentEpoch && after.accountHash != start.accountHash)
        return Problem{ProblemCode::InvalidCursor, QStringLiteral("The cursor belongs to another account.")};
    const bool isRestoreDetected = isCurrentEpoch && wasRestored(records, after, latest);
    if (isRestoreDetected)
        beginAccountEpoch(transaction, actor, lowestVersion, now);
    if (isRestoreDetected || !isCurrentEpoch)
        return Problem{
            ProblemCode::CursorExpired,
            QStringLiteral("The database was restored from a backup. Read the feed again from the start.")};
    return pageAfter(after.collectionsHash == start.collectionsHash ? after : start, records, collections,
                     query.limit, latest);
}

} // namespace daybook::server
