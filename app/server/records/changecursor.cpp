#include "app/server/records/changecursor.h"

#include "app/server/auth/accounthistory.h"
#include "app/server/common/crypto.h"
#include "app/server/records/recordrepository.h"
#include "app/server/storage/accountstate.h"

#include <algorithm>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

QString shortHashString(const QByteArray &id) { return QString::fromLatin1(shortHash(id)); }

/// Returns whether \p cursor refers to changes that the server has lost. \p latest is the last change number
/// of the account.
bool isRolledBack(const ChangeCursor &cursor, const AccountHistory &history, qint64 latest)
{
    const std::optional<Checkpoint> checkpoint = Checkpoint::fromText(cursor.checkpoint.toLatin1());
    return cursor.number > latest || (checkpoint && !history.contains(*checkpoint));
}

} // namespace

// The checksum prevents a corrupted cursor from being mistaken for evidence of a restore.
QString ChangeCursor::toString() const
{
    const QStringList parts = {collectionsHash, epoch, accountHash, checkpoint, QString::number(number)};
    const QString position = parts.join(QLatin1Char('.'));
    return position + QLatin1Char('.') + shortHashString(position.toLatin1());
}

std::optional<ChangeCursor> ChangeCursor::fromString(const QString &text)
{
    const QStringList parts = text.split(QLatin1Char('.'));
    if (parts.size() != 6)
        return std::nullopt;
    const ChangeCursor cursor{parts[0], parts[1], parts[2], parts[3], parts[4].toLongLong()};
    return cursor.number >= 0 && cursor.toString() == text ? std::optional(cursor) : std::nullopt;
}

Decoded<ChangePage> findChanges(Transaction &transaction, const Schema &schema, const Actor &actor,
                                const ChangeQuery &query)
{
    ChangeCursor start;
    const AccountState state = AccountState::read(transaction, actor.id).value_or(AccountState());
    const qint64 latest = state.lastChange;
    if (Rows rows = transaction.execute("SELECT value FROM meta WHERE name = 'epoch'"); rows.next())
        start.epoch = rows.text(0) + QLatin1Char('-') + QString::number(state.lowestVersion);
    start.accountHash = shortHashString(actor.account.accountId.toLatin1());
    QStringList collections = query.collections;
    if (collections.isEmpty()) {
        for (const Collection &collection : schema.collections)
            collections += collection.name;
    }
    start.collectionsHash = shortHashString(collections.join(QLatin1Char(',')).toLatin1());
    AccountHistory history(transaction, actor.id);
    const ChangeCursor after = query.cursor.value_or(start);
    const bool isCurrentEpoch = after.epoch == start.epoch;
    if (isCurrentEpoch && after.accountHash != start.accountHash)
        return Problem{ProblemCode::InvalidCursor, u"The cursor belongs to another account."_s};
    if (!isCurrentEpoch || isRolledBack(after, history, latest))
        return Problem{ProblemCode::CursorExpired,
                       u"The database was restored from a backup. Read the feed again from the start."_s};

    ChangeCursor cursor = after.collectionsHash == start.collectionsHash ? after : start;
    ChangePage page;
    if (cursor.number < latest) {
        const ChangedRecords changed =
            RecordRepository(transaction, schema, actor.id)
                .changedAfter(cursor.number, query.skipped, collections, query.limit);
        for (const StoredRecord &record : changed.records)
            page.changes.push_back({record.collection,
                                    record.resource,
                                    record.deleted,
                                    {},
                                    query.withChangeNumbers ? record.changeNumber : 0});
        page.hasMore = changed.hasMore;
        // A PostgreSQL write transaction has no snapshot, so the page can include changes after `latest`.
        const qint64 lastReturned = changed.records.empty() ? 0 : changed.records.back().changeNumber;
        cursor.number = page.hasMore ? lastReturned : std::max(lastReturned, latest);
        cursor.checkpoint = QString::fromLatin1(history.current().toText());
    }
    page.nextCursor = cursor.toString();
    return page;
}

} // namespace daybook::server
