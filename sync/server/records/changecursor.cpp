#include "sync/server/records/changecursor.h"

#include "sync/server/common/crypto.h"
#include "sync/server/records/entryrepository.h"

#include <algorithm>

namespace daybook::server {
namespace {

/// Clients reject responses larger than 1 MiB.
constexpr qsizetype maxPageBytes = 900'000;

/// Returns an upper bound for the JSON size of \p entry. An escaped control character takes six bytes.
qsizetype maxEncodedSize(const StoredEntry &entry)
{
    return 400 + 6 * (entry.resource.fields.category.size() + entry.resource.fields.note.size());
}

QString shortHashString(const QByteArray &id) { return QString::fromLatin1(shortHash(id)); }

/// Returns whether \p cursor shows that the database was restored without running `restored`: its change
/// number is unused or belongs to a different operation. The second case cannot be detected if that entry has
/// changed again.
bool wasRestored(const EntryRepository &entries, const ChangeCursor &cursor, qint64 latest)
{
    if (cursor.number == 0 || cursor.number > latest)
        return cursor.number > latest;
    const std::vector<StoredEntry> next = entries.changedAfter(cursor.number - 1, 1);
    return !next.empty() && next.front().changeNumber == cursor.number &&
           shortHashString(next.front().lastOperationId) != cursor.operationHash;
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

ChangePage pageAfter(ChangeCursor cursor, const EntryRepository &entries, int limit)
{
    ChangePage page;
    qsizetype bytes = 0;
    for (const StoredEntry &entry : entries.changedAfter(cursor.number, limit + 1)) {
        bytes += maxEncodedSize(entry);
        page.hasMore = static_cast<int>(page.changes.size()) == limit || bytes > maxPageBytes;
        if (page.hasMore)
            break;
        page.changes.push_back({entry.resource, entry.deleted});
        cursor.number = entry.changeNumber;
        cursor.operationHash = shortHashString(entry.lastOperationId);
    }
    page.nextCursor = cursor.toString();
    return page;
}

} // namespace

// The checksum prevents a corrupted cursor from being mistaken for evidence of a restore.
QString ChangeCursor::toString() const
{
    const QString position =
        QStringList{epoch, accountHash, operationHash, QString::number(number)}.join(QLatin1Char('.'));
    return position + QLatin1Char('.') + shortHashString(position.toLatin1());
}

std::optional<ChangeCursor> ChangeCursor::fromString(const QString &text)
{
    const QStringList parts = text.split(QLatin1Char('.'));
    if (parts.size() != 5)
        return std::nullopt;
    const ChangeCursor cursor{parts[0], parts[1], parts[2], parts[3].toLongLong()};
    return cursor.number >= 0 && cursor.toString() == text ? std::optional(cursor) : std::nullopt;
}

Decoded<ChangePage> findChanges(Transaction &transaction, const Actor &actor,
                                const std::optional<ChangeCursor> &after, int limit, Instant now)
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
    const EntryRepository entries(transaction, actor.id);
    if (!after)
        return pageAfter(start, entries, limit);
    const bool isCurrentEpoch = after->epoch == start.epoch;
    if (isCurrentEpoch && after->accountHash != start.accountHash)
        return Problem{ProblemCode::InvalidCursor, QStringLiteral("The cursor belongs to another account.")};
    const bool isRestoreDetected = isCurrentEpoch && wasRestored(entries, *after, latest);
    if (isRestoreDetected)
        beginAccountEpoch(transaction, actor, lowestVersion, now);
    if (isRestoreDetected || !isCurrentEpoch)
        return Problem{
            ProblemCode::CursorExpired,
            QStringLiteral("The database was restored from a backup. Read the feed again from the start.")};
    return pageAfter(*after, entries, limit);
}

} // namespace daybook::server
