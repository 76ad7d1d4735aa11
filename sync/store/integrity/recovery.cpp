#include "sync/store/integrity/recovery.h"

#include "sync/sql/connection.h"
#include "sync/sql/migrator.h"
#include "sync/sql/sqlerror.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/integrity/btreescanner.h"
#include "sync/store/integrity/queuerepair.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>

#include <algorithm>
#include <filesystem>

namespace daybook {

namespace {

/// Where the first page says for which change its number of pages holds.
constexpr qsizetype validFor = 92;

/// An empty store of an older schema that only its owner can read.
Result<std::unique_ptr<Connection>> makeStore(const QString &path, int version)
{
    if (!QFile(path).open(QIODevice::WriteOnly, QFile::ReadOwner | QFile::WriteOwner))
        return Error{ErrorKind::StoreReadOnly, QStringLiteral("%1 cannot be made").arg(path)};
    return Connection::make(path, version);
}

/// Whether an error is about what is read, and not about what is written.
bool isDamage(const Error &error)
{
    return error.kind != ErrorKind::DiskFull && error.kind != ErrorKind::StoreBusy &&
           error.kind != ErrorKind::StoreReadOnly && error.kind != ErrorKind::StoreTooNew;
}

/// A table with row numbers, and with how many columns it came into the schema.
struct Table
{
    const char *name;
    qsizetype columns;
};

/// Takes the rows from wherever they stand in the file, since the way to them is damaged. Tables are told
/// apart by their numbers of columns.
Result<void> collectRows(Connection &connection, const Table &table, LeafPages &pages)
{
    const QString name = QString::fromLatin1(table.name);
    const auto columns = selectAll(
        connection, QStringLiteral("SELECT name FROM pragma_table_info(?, 'main')"), readText, name);
    if (!columns)
        return columns.error();
    return inTransaction(connection, [&](Transaction &) -> Result<void> {
        Result<void> written;
        pages.read([&](qint64 number, QVariantList row) {
            if (!written || row.size() < table.columns || row.size() > columns->size())
                return;
            if (row.first().isNull())
                row.first() = number;
            Statement insert(connection,
                             QStringLiteral("INSERT OR IGNORE INTO main.%1 (%2) VALUES (?%3)")
                                 .arg(name, QStringList(columns->first(row.size())).join(QLatin1Char(',')),
                                      QStringLiteral(", ?").repeated(row.size() - 1)));
            insert.bind(row);
            if (const auto inserted = insert.run(); !inserted && !isDamage(inserted.error()))
                written = inserted.error();
        });
        return written;
    });
}

/// Where rows are copied from.
struct Source
{
    LeafPages pages;
    /// Unless an error shows that a table is damaged, its rows are those that can be reached.
    bool leadsToAll;
};

/// How many rows are lost; empty where no index is left that tells.
using Lost = std::optional<qint64>;
Result<Lost> copyTable(Connection &connection, const Table &table, Source &source)
{
    const QString name = QString::fromLatin1(table.name);
    const auto copied = execute(
        connection,
        QStringLiteral("INSERT OR IGNORE INTO main.%1 SELECT * FROM damaged.%1 NOT INDEXED").arg(name));
    if (copied && source.leadsToAll)
        return Lost(0);
    if (!copied && !isDamage(copied.error()))
        return copied.error();
    if (const auto collected = collectRows(connection, table, source.pages); !collected)
        return collected.error();
    const auto index = selectFirst(
        connection, QStringLiteral("SELECT name FROM pragma_index_list(?, 'main') WHERE partial = 0"),
        readText, name);
    if (!index || !*index)
        return Lost();
    const auto lost = selectOnly(connection,
                                 QStringLiteral("SELECT (SELECT count(*) FROM damaged.%1 INDEXED BY %2) - "
                                                "(SELECT count(*) FROM main.%1)")
                                     .arg(name, **index),
                                 readNumber);
    // An index may be as new and empty as the beginning that the file was given.
    const bool isTold = lost && (source.leadsToAll || *lost > 0);
    return isTold ? Lost(std::max<qint64>(0, *lost)) : Lost();
}

/// These have no row numbers: an operation at a time where not all can be read.
Result<void> copyAttempts(Connection &connection)
{
    const QString copy = QStringLiteral("INSERT OR IGNORE INTO main.operation_attempts "
                                        "SELECT * FROM damaged.operation_attempts");
    const auto copied = execute(connection, copy);
    if (copied || !isDamage(copied.error()))
        return copied;
    const auto readId = [](const Statement &row) -> Result<OperationId> { return row.id<OperationId>(0); };
    const auto operations =
        selectAll(connection, QStringLiteral("SELECT operation_id FROM main.offline_operations"), readId);
    if (!operations)
        return operations.error();
    for (const OperationId &id : *operations)
        if (const auto done = execute(connection, copy + QLatin1StringView(" WHERE operation_id = ?"), id);
            !done && !isDamage(done.error()))
            return done;
    return {};
}

/// What is small and wanted by all others. Whatever fails stays as a new store has it.
Result<void> copyAccounts(Connection &connection, Source &source)
{
    const auto copied = copyTable(connection, {"accounts", 12}, source);
    if (!copied)
        return copied.error();
    // Who they are, where only the index tells; the rest comes with the next sign-in.
    for (const char *statement :
         {"INSERT OR IGNORE INTO main.accounts "
          "(account_id, server_origin, server_account_id, username, display_name, signed_in) "
          "SELECT account_id, server_origin, server_account_id, server_account_id, '', 0 "
          "FROM damaged.accounts INDEXED BY sqlite_autoindex_accounts_1",
          "INSERT OR REPLACE INTO main.meta SELECT * FROM damaged.meta",
          "UPDATE main.accounts SET change_cursor = ''"})
        if (const auto done = execute(connection, QString::fromLatin1(statement));
            !done && !isDamage(done.error()))
            return done;
    return {};
}

/// Whose account nobody knows any more: what only this computer has goes to those without one, from where it
/// can move into an account; the rest is on a server.
Result<void> keepStrangers(Connection &connection)
{
    for (const char *statement :
         {"DELETE FROM main.entries WHERE account_id NOT IN (SELECT account_id FROM main.accounts) "
          "AND (sync_state = 0 OR deleted = 1)",
          "UPDATE OR IGNORE main.entries SET account_id = 1, sync_state = 7, sync_error = '', "
          "next_attempt_at = NULL, server_id = NULL, version = NULL "
          "WHERE account_id NOT IN (SELECT account_id FROM main.accounts)",
          "DELETE FROM main.offline_operations WHERE account_id NOT IN (SELECT account_id FROM "
          "main.accounts)",
          "DELETE FROM main.operation_attempts "
          "WHERE operation_id NOT IN (SELECT operation_id FROM main.offline_operations)",
          "DELETE FROM main.entry_history WHERE account_id NOT IN (SELECT account_id FROM main.accounts)"})
        if (const auto done = execute(connection, QString::fromLatin1(statement)); !done)
            return done;
    return {};
}

/// Holds the damaged file for itself until the connection ends; which schema it has.
Result<int> attach(Connection &connection, const QString &damaged)
{
    if (QFileInfo(damaged).size() <
        databasePageSize) // SQLite would begin a new one, and throw its journal away
        return damagedRow(QStringLiteral("%1 was emptied").arg(damaged));
    if (const auto attached = execute(connection, QStringLiteral("ATTACH ? AS damaged"), damaged); !attached)
        return attached.error();
    // Only succeeds where nobody else has it open.
    const auto locked =
        selectFirst(connection, QStringLiteral("PRAGMA damaged.locking_mode = EXCLUSIVE"), readText);
    if (!locked)
        return locked.error();
    const auto application =
        selectOnly(connection, QStringLiteral("PRAGMA damaged.application_id"), readNumber);
    if (!application)
        return application.error();
    if (*application != storeApplicationId)
        return damagedRow(QStringLiteral("%1 is no store").arg(damaged));
    const auto version = selectOnly(connection, QStringLiteral("PRAGMA damaged.user_version"), readNumber);
    if (!version)
        return version.error();
    if (*version > latestSchemaVersion())
        return Error{ErrorKind::StoreTooNew,
                     QStringLiteral("%1 was written by a newer program").arg(damaged)};
    // All of it in one file, which is the one to be kept.
    for (const auto &statement : {QStringLiteral("PRAGMA damaged.journal_mode = DELETE"),
                                  QStringLiteral("SELECT count(*) FROM damaged.sqlite_schema")})
        if (const auto done = selectFirst(connection, statement, readText); !done)
            return done.error();
    return static_cast<int>(*version);
}

/// A new store at \p path with what can be read of \p damaged, and how many entries cannot.
struct Copied
{
    QString path;
    std::unique_ptr<Source> source; ///< goes after the connection that has it locked
    std::unique_ptr<Connection> connection;
    Lost lost;
};
Result<Copied> copyReadable(const QString &path, const QString &damaged, bool leadsToAll)
{
    auto made = makeStore(path, 0);
    if (!made)
        return made.error();
    Connection &connection = **made;
    const auto version = attach(connection, damaged);
    if (!version)
        return version.error();
    for (const auto &setting :
         {QStringLiteral("PRAGMA main.synchronous = NORMAL"), QStringLiteral("PRAGMA foreign_keys = OFF")})
        if (const auto set = execute(connection, setting); !set)
            return set.error();
    if (const auto migrated = migrate(connection, *version); !migrated)
        return migrated.error();
    std::unique_ptr<Source> source(new Source{LeafPages(damaged), leadsToAll});
    if (const auto copied = copyAccounts(connection, *source); !copied)
        return copied.error();
    const auto lost = copyTable(connection, {"entries", 19}, *source);
    if (!lost)
        return lost.error();
    for (const Table &table : {Table{"entry_history", 11}, Table{"offline_operations", 24}})
        if (const auto copied = copyTable(connection, table, *source); !copied)
            return copied.error();
    if (const auto copied = copyAttempts(connection); !copied)
        return copied.error();
    if (const auto kept = keepStrangers(connection); !kept)
        return kept.error();
    return Copied{path, std::move(source), *std::move(made), *lost};
}

/// What the disk does not give back any more is empty, so that the rest stays in its place.
bool copyPages(const QString &from, const QString &to)
{
    QFile source(from);
    QFile target(to);
    if (!source.open(QIODevice::ReadOnly | QIODevice::Unbuffered) || !target.open(QIODevice::WriteOnly))
        return false;
    for (qint64 place = 0; place < source.size(); place += databasePageSize) {
        QByteArray page = source.seek(place) ? source.read(databasePageSize) : QByteArray();
        if (page.isEmpty())
            page = QByteArray(databasePageSize, '\0');
        if (target.write(page) != page.size())
            return false;
    }
    return target.flush();
}

/// Without the beginning of a file and its schema nothing of it can be read. They are the same in every new
/// store: makes a copy of \p damaged that has them again.
Result<void> copyWithNewBeginning(const QString &damaged, const QString &copy)
{
    const QString newPath = copy + QLatin1StringView(".new");
    if (const auto made = makeStore(newPath, latestSchemaVersion()); !made)
        return made.error();
    const Error noRoom{ErrorKind::DiskFull, QStringLiteral("%1 cannot be copied").arg(damaged)};
    for (const auto *side : {"", "-wal"}) {
        const QString from = damaged + QLatin1StringView(side);
        if (QFileInfo::exists(from) && !copyPages(from, copy + QLatin1StringView(side)))
            return noRoom;
    }
    QFile from(newPath);
    QFile to(copy);
    if (!from.open(QIODevice::ReadOnly) || !to.open(QIODevice::ReadWrite))
        return noRoom;
    const qint64 size = to.size();
    for (qint64 place = 0; place < from.size(); place += databasePageSize) {
        QByteArray page = from.read(databasePageSize);
        if (place == 0)
            page.replace(validFor, 4, QByteArray(4, '\0')); // its length is that of another file
        if (place == 0 || place >= size || page.contains("CREATE ")) {
            to.seek(place);
            to.write(page);
        }
    }
    return to.flush() ? Result<void>() : noRoom;
}

/// Where nothing can be read, a new store has nothing.
Result<Copied> copyWhatever(const QTemporaryDir &place, const QString &damaged)
{
    auto copied = copyReadable(place.filePath(QStringLiteral("first")), damaged, true);
    if (copied || !isDamage(copied.error()))
        return copied;
    const QString again = place.filePath(QStringLiteral("copy"));
    if (const auto begun = copyWithNewBeginning(damaged, again); !begun)
        return begun.error();
    copied = copyReadable(place.filePath(QStringLiteral("second")), again, false);
    if (copied || !isDamage(copied.error()))
        return copied;
    const QString nothing = place.filePath(QStringLiteral("nothing"));
    auto empty = makeStore(nothing, latestSchemaVersion());
    return empty ? Result<Copied>(Copied{nothing, nullptr, *std::move(empty), {}})
                 : Result<Copied>(empty.error());
}

/// The damaged file gets another name as well before the new one takes its own: at no moment there is none,
/// which would be a fresh start.
Result<QString> replace(const QString &path, const QString &store, Instant now)
{
    const auto native = [](const QString &name) { return QFileInfo(name).filesystemFilePath(); };
    const QFileInfo file(path);
    const QString kept = QStringLiteral("%1/%2-damaged-%3.%4")
                             .arg(file.absolutePath(), file.completeBaseName(),
                                  QDateTime::fromMSecsSinceEpoch(toEpochMilliseconds(now))
                                      .toString(QStringLiteral("yyyy-MM-dd-HHmmss-zzz")),
                                  file.suffix());
    std::error_code failed;
    for (const auto *side : {"", "-wal"}) {
        const QString from = path + QLatin1StringView(side);
        const QString to = kept + QLatin1StringView(side);
        if (!QFileInfo::exists(from))
            continue;
        std::filesystem::create_hard_link(native(from), native(to), failed);
        if (failed && !QFile::copy(from, to)) // not every file system has links
            return Error{ErrorKind::StoreUnavailable, QStringLiteral("%1 cannot be made").arg(to)};
    }
    for (const auto *side : {"-wal", "-shm"}) // the new one would take it for its own
        QFile::remove(path + QLatin1StringView(side));
    std::filesystem::rename(native(store), native(path), failed);
    if (failed)
        return Error{ErrorKind::StoreUnavailable, QStringLiteral("%1 cannot be replaced").arg(path)};
    return kept;
}

} // namespace

Result<Rescued> rescue(const QString &path, Clock &clock, Random &random)
{
    if (!QFileInfo(path).isFile())
        return Error{ErrorKind::StoreUnavailable, QStringLiteral("there is no file %1").arg(path)};
    const QTemporaryDir place(Connection::unfinished(path));
    if (!place.isValid())
        return Error{ErrorKind::StoreReadOnly,
                     QStringLiteral("nothing can be written beside %1: %2").arg(path, place.errorString())};
    const auto copied = copyWhatever(place, path);
    if (!copied)
        return copied.error();
    Connection &connection = *copied->connection;
    const auto count = [&connection](const char *rows) {
        const auto found = selectOnly(
            connection, QStringLiteral("SELECT count(*) FROM main.entries ") + QLatin1StringView(rows),
            readNumber);
        return found ? *found : 0;
    };
    const qint64 read = count("");
    if (const auto mended = mend(copied->path, clock, random); !mended)
        return mended.error();
    Rescued rescued;
    rescued.entries = count("WHERE deleted = 0");
    rescued.unsynced = count("WHERE sync_state BETWEEN 1 AND 6");
    if (copied->lost)
        rescued.lost = std::max<qint64>(0, *copied->lost - (count("") - read));
    const auto whole = selectFirst(connection, QStringLiteral("PRAGMA main.journal_mode = DELETE"), readText);
    if (!whole)
        return whole.error();
    const auto kept = replace(path, copied->path, clock.now());
    if (!kept)
        return kept.error();
    rescued.keptPath = *kept;
    return rescued;
}

} // namespace daybook
