#include "sync/server/records/changecursor.h"

#include "sync/server/common/crypto.h"
#include "sync/server/records/entryrepository.h"

#include <algorithm>

namespace daybook {
namespace {

/// Clients take no reply of more than 1 MiB.
constexpr qsizetype mostBytes = 900'000;

/// At most so many bytes as JSON: a control character takes six.
qsizetype bytesOf(const StoredEntry &entry)
{
    return 400 + 6 * (entry.resource.fields.category.size() + entry.resource.fields.note.size());
}

QString hashOf(const QByteArray &id) { return QString::fromLatin1(shortHash(id)); }

/// Whether the cursor's number was given to another change, or to none yet: then the database is a copy from
/// before, and nobody has said so. Not known where that entry has changed again.
bool hasGoneBack(const EntryLog &log, const ChangeCursor &cursor, qint64 latest)
{
    if (cursor.number == 0 || cursor.number > latest)
        return cursor.number > latest;
    const std::vector<StoredEntry> next = log.changedAfter(cursor.number - 1, 1);
    return !next.empty() && next.front().changeNumber == cursor.number &&
           hashOf(next.front().lastOperationId) != cursor.operation;
}

/// As `restored` does for all accounts: the others who read this one begin anew as well, and no version is
/// given twice.
void beginEpoch(StorageTransaction &transaction, const Actor &actor, qint64 lowestVersion, Instant now)
{
    if (!transaction.mayWrite())
        return transaction.repeatAsWrite();
    transaction.execute(
        "UPDATE accounts SET lowest_version = ? WHERE actor_id = ? AND lowest_version = ?",
        {std::max(lowestVersion + 1, toEpochMilliseconds(now) / 1000), actor.id, lowestVersion});
}

ChangePage pageAfter(ChangeCursor cursor, const EntryLog &log, int limit)
{
    ChangePage page;
    qsizetype bytes = 0;
    for (const StoredEntry &entry : log.changedAfter(cursor.number, limit + 1)) {
        bytes += bytesOf(entry);
        page.hasMore = static_cast<int>(page.changes.size()) == limit || bytes > mostBytes;
        if (page.hasMore)
            break;
        page.changes.push_back({entry.resource, entry.deleted});
        cursor.number = entry.changeNumber;
        cursor.operation = hashOf(entry.lastOperationId);
    }
    page.nextCursor = cursor.toString();
    return page;
}

} // namespace

/// With a checksum: a cursor that was mangled on its way must not pass for one of a restored database.
QString ChangeCursor::toString() const
{
    const QString place =
        QStringList{epoch, owner, operation, QString::number(number)}.join(QLatin1Char('.'));
    return place + QLatin1Char('.') + hashOf(place.toLatin1());
}

std::optional<ChangeCursor> ChangeCursor::fromString(const QString &text)
{
    const QStringList parts = text.split(QLatin1Char('.'));
    if (parts.size() != 5)
        return std::nullopt;
    const ChangeCursor cursor{parts[0], parts[1], parts[2], parts[3].toLongLong()};
    return cursor.number >= 0 && cursor.toString() == text ? std::optional(cursor) : std::nullopt;
}

Decoded<ChangePage> findChanges(StorageTransaction &transaction, const Actor &actor,
                                const std::optional<ChangeCursor> &after, int limit, Instant now)
{
    ChangeCursor beginning;
    qint64 latest = 0;
    qint64 lowestVersion = 0;
    {
        Rows rows = transaction.execute("SELECT value, last_change, lowest_version FROM meta, accounts"
                                        " WHERE name = 'epoch' AND actor_id = ?",
                                        {actor.id});
        if (rows.next()) {
            latest = rows.integer(1);
            lowestVersion = rows.integer(2);
            beginning.epoch = rows.text(0) + QLatin1Char('-') + QString::number(lowestVersion);
            beginning.owner = hashOf(actor.account.accountId.toLatin1());
        }
    }
    const EntryLog log(transaction, actor.id);
    if (!after)
        return pageAfter(beginning, log, limit);
    const bool isOfThisEpoch = after->epoch == beginning.epoch;
    if (isOfThisEpoch && after->owner != beginning.owner)
        return Problem{ProblemCode::InvalidCursor, QStringLiteral("The cursor is that of another account.")};
    const bool isNews = isOfThisEpoch && hasGoneBack(log, *after, latest);
    if (isNews)
        beginEpoch(transaction, actor, lowestVersion, now);
    if (isNews || !isOfThisEpoch)
        return Problem{ProblemCode::CursorExpired,
                       QStringLiteral("The database has been restored since: read everything anew.")};
    return pageAfter(*after, log, limit);
}

} // namespace daybook
