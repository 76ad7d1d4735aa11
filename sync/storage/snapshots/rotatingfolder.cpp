#include "sync/storage/snapshots/rotatingfolder.h"

#include "sync/storage/snapshots/recordinventory.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::days migrationCopyLifetime(30);

QString snapshotFileName(qint64 serial, Instant createdAt, Snapshot::Reason reason)
{
    return u"%1-%2-%3.daybook"_s.arg(QString::number(serial).rightJustified(6, u'0'),
                                     toUtcDateTime(createdAt).toString(u"yyyy-MM-dd'T'HHmmss'Z'"),
                                     reason == Snapshot::Reason::Daily ? "daily"_L1 : "upgrade"_L1);
}

std::optional<Snapshot> parseSnapshotFileName(const QFileInfo &file)
{
    static const QRegularExpression pattern(
        uR"(^(\d{6,9})-(\d{4}-\d\d-\d\d)T(\d{6})Z-(daily|upgrade)\.daybook$)"_s);
    const QRegularExpressionMatch match = pattern.match(file.fileName());
    const QDateTime time(QDate::fromString(match.captured(2), Qt::ISODate),
                         QTime::fromString(match.captured(3), u"HHmmss"), utcZone);
    if (!time.isValid())
        return std::nullopt;
    return Snapshot{file.filePath(), fromEpochMilliseconds(time.toMSecsSinceEpoch()),
                    match.captured(4) == "daily"_L1 ? Snapshot::Reason::Daily : Snapshot::Reason::Migration,
                    match.captured(1).toLongLong()};
}

QDate localDateOf(Instant instant) { return toUtcDateTime(instant).toLocalTime().date(); }

Result<void> removeCopyFile(const QString &path)
{
    if (QFile file(path); file.exists() && !file.remove())
        return Error{ErrorKind::StoreUnavailable, u"cannot remove %1; check the permissions"_s.arg(path)};
    return {};
}

/// Applies the rule of RotatingFolder to \p copies. \p later is the inventory of the first copy.
Result<void> removeRedundantCopies(Connection &connection, const QList<Snapshot> &copies,
                                   RecordInventory later, Instant now)
{
    QList<QDate> days;
    int migrationCount = 0;
    const auto countIfRecent = [&](const Snapshot &copy) {
        const bool hasAllDays = days.size() == maxSnapshotsPerReason;
        if (copy.reason == Snapshot::Reason::Migration)
            return ++migrationCount <= maxSnapshotsPerReason &&
                   !(hasAllDays && now - copy.createdAt > migrationCopyLifetime);
        if (hasAllDays || days.contains(localDateOf(copy.createdAt)))
            return false;
        days += localDateOf(copy.createdAt);
        return true;
    };
    QStringList unread; // The new copy usually covers everything, so the recent copies are read on demand.
    for (const Snapshot &copy : copies) {
        if (countIfRecent(copy)) {
            unread += copy.path;
        } else if (const auto inventory = RecordInventory::ofCopy(connection, copy.path)) {
            while (!unread.isEmpty() && !later.covers(*inventory)) {
                if (const auto recent = RecordInventory::ofCopy(connection, unread.takeLast()))
                    later.unite(*recent);
            }
            if (later.covers(*inventory))
                TRY(removeSnapshot(copy));
            later.unite(*inventory);
        }
    }
    return {};
}

} // namespace

QList<Snapshot> RotatingFolder::copies() const
{
    QList<Snapshot> found;
    for (const QFileInfo &file : QDir(m_path).entryInfoList(QDir::Files)) {
        if (const auto copy = parseSnapshotFileName(file))
            found.append(*copy);
    }
    std::ranges::sort(found, std::greater(),
                      [](const Snapshot &copy) { return std::pair(copy.serial, copy.createdAt); });
    return found;
}

bool RotatingFolder::isDailyCopyDue(Instant now) const
{
    const QList<Snapshot> all = copies();
    const auto last = std::ranges::find(all, Snapshot::Reason::Daily, &Snapshot::reason);
    return last == all.end() || localDateOf(last->createdAt) != localDateOf(now);
}

Result<void> RotatingFolder::add(Connection &connection, Instant now, Snapshot::Reason reason,
                                 const std::function<Result<void>(const QString &)> &write) const
{
    const QString path = QDir(m_path).filePath(snapshotFileName(copies().value(0).serial + 1, now, reason));
    TRY(write(path));
    auto inventory = RecordInventory::ofCopy(connection, path);
    if (inventory)
        return removeRedundantCopies(connection, copies(), *std::move(inventory), now);
    if (reason == Snapshot::Reason::Migration) // An older schema may lack the tables of the inventory.
        return {};
    TRY(removeCopyFile(path)); // The daily copy stays due.
    return inventory.error();
}

Result<void> RotatingFolder::removePartialFiles() const
{
    for (const QFileInfo &file : QDir(m_path).entryInfoList({u"*.part-*"_s}, QDir::Files))
        TRY(removeCopyFile(file.filePath()));
    return {};
}

Result<void> removeSnapshot(const Snapshot &snapshot)
{
    for (const auto suffix : {"-wal"_L1, "-shm"_L1, "-journal"_L1, ""_L1})
        TRY(removeCopyFile(snapshot.path + suffix));
    return {};
}

} // namespace daybook
