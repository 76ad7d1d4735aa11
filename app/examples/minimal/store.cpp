#include "store.h"

#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSqlError>
#include <QSqlQuery>
#include <QUuid>

#include <algorithm>

namespace minimal {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 leaseDurationMs = 15'000; // Longer than the request timeout.
constexpr qint64 maxBackoffMs = 60'000;

constexpr const char *setupStatements[] = {
    "PRAGMA journal_mode = TRUNCATE", // In WAL mode, two writers can lose commits before SQLite 3.51.3.
    "PRAGMA synchronous = FULL",      // A commit survives a power failure.
    "PRAGMA secure_delete = ON",      // Otherwise, a deleted token stays in the unused space of the file.
    R"(CREATE TABLE IF NOT EXISTS session (
           id INTEGER PRIMARY KEY CHECK (id = 1), server TEXT, account_id TEXT, username TEXT, token TEXT))",
    R"(CREATE TABLE IF NOT EXISTS entries (
           id TEXT PRIMARY KEY, server TEXT NOT NULL, account_id TEXT NOT NULL, text TEXT NOT NULL))",
    // An entry is synced if it has no operation.
    R"(CREATE TABLE IF NOT EXISTS operations (
           id TEXT PRIMARY KEY, server TEXT NOT NULL, account_id TEXT NOT NULL,
           entry_id TEXT NOT NULL UNIQUE, body BLOB NOT NULL,
           state TEXT NOT NULL DEFAULT 'pending', -- pending, sending or rejected
           ready_at INTEGER NOT NULL DEFAULT 0,   -- the end of the lease or the backoff, in Unix milliseconds
           attempt_count INTEGER NOT NULL DEFAULT 0, error TEXT))",
};

QString createId() { return QUuid::createUuid().toString(QUuid::WithoutBraces); }

} // namespace

Store::~Store()
{
    const QString connectionName = m_database.connectionName();
    m_database = {}; // removeDatabase() requires that no handle remains.
    QSqlDatabase::removeDatabase(connectionName);
}

bool Store::open(const QString &path)
{
    m_database = QSqlDatabase::addDatabase(u"QSQLITE"_s, createId());
    m_database.setDatabaseName(path);
    return check(m_database.open()) &&
           std::ranges::all_of(setupStatements, [this](const char *sql) { return exec(sql).has_value(); });
}

Session Store::session()
{
    const auto rows = exec("SELECT server, account_id, username, token FROM session");
    if (!rows || rows->isEmpty())
        return {};
    const QSqlRecord &row = rows->first();
    return {
        {row.value(0).toUrl(), row.value(1).toString()}, row.value(2).toString(), row.value(3).toString()};
}

void Store::setSession(const Session &session)
{
    write("REPLACE INTO session VALUES (1, ?, ?, ?, ?)",
          {session.account.server.toString(), session.account.id, session.username, session.accessToken});
}

void Store::removeSession()
{
    if (!exec("DELETE FROM session"))
        return;
    Q_EMIT sessionRemoved();
    Q_EMIT changed();
}

void Store::discardToken(const QString &accessToken)
{
    write("UPDATE session SET token = NULL WHERE token = ?", {accessToken});
}

QList<Entry> Store::entries(const Account &account)
{
    static const QHash<QString, SyncState> states{{u"pending"_s, SyncState::Pending},
                                                  {u"sending"_s, SyncState::Sending},
                                                  {u"rejected"_s, SyncState::Rejected}};
    const auto rows = exec(R"(SELECT entries.id, text, state, error
                              FROM entries LEFT JOIN operations ON entry_id = entries.id
                              WHERE entries.server = ? AND entries.account_id = ?
                              ORDER BY entries.rowid DESC)",
                           {account.server.toString(), account.id});
    QList<Entry> entries;
    for (const QSqlRecord &row : rows.value_or(QList<QSqlRecord>())) {
        const SyncState state = states.value(row.value(2).toString(), SyncState::Synced);
        entries.append({row.value(0).toString(), row.value(1).toString(), state, row.value(3).toString()});
    }
    return entries;
}

bool Store::addEntry(const Account &account, const QString &text)
{
    // The key and the body are created once, here. A retry can therefore never differ from the first attempt.
    const QString entryId = createId();
    const QString idempotencyKey = createId();
    const QJsonObject body{
        {u"schemaVersion"_s, 2}, {u"id"_s, entryId}, {u"fields"_s, QJsonObject{{u"text"_s, text}}}};

    // Without the transaction, a crash between the two statements would leave an entry that is never sent.
    const bool isSaved =
        check(m_database.transaction()) &&
        exec("INSERT INTO entries (id, server, account_id, text) VALUES (?, ?, ?, ?)",
             {entryId, account.server.toString(), account.id, text}) &&
        exec("INSERT INTO operations (id, server, account_id, entry_id, body) VALUES (?, ?, ?, ?, ?)",
             {idempotencyKey, account.server.toString(), account.id, entryId,
              QJsonDocument(body).toJson(QJsonDocument::Compact)}) &&
        check(m_database.commit());
    if (!isSaved) {
        m_database.rollback();
        return false;
    }
    Q_EMIT changed();
    return true;
}

std::optional<Operation> Store::leaseNext(const Account &account)
{
    // One statement selects and reserves the operation, so two processes cannot both lease it.
    // If ready_at is further ahead than the longest backoff, the clock was set back.
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const auto rows =
        exec(R"(
        UPDATE operations SET state = 'sending', ready_at = ?, attempt_count = attempt_count + 1
        WHERE id = (SELECT id FROM operations
                    WHERE server = ? AND account_id = ? AND state != 'rejected'
                        AND (ready_at <= ? OR ready_at > ?)
                    ORDER BY ready_at, rowid LIMIT 1)
        RETURNING id, entry_id, body, attempt_count)",
             {now + leaseDurationMs, account.server.toString(), account.id, now, now + maxBackoffMs});
    if (!rows || rows->isEmpty())
        return std::nullopt;
    Q_EMIT changed();
    const QSqlRecord &row = rows->first();
    return Operation{row.value(0).toString(), account.id, row.value(1).toString(), row.value(2).toByteArray(),
                     row.value(3).toInt()};
}

void Store::recordAcknowledged(const Operation &operation)
{
    write("DELETE FROM operations WHERE id = ?", {operation.id});
}

void Store::recordRetry(const Operation &operation, const QString &error)
{
    const qint64 backoffMs = std::min(qint64(500) << std::min(operation.attemptCount, 10), maxBackoffMs);
    write("UPDATE operations SET state = 'pending', ready_at = ?, error = ? WHERE id = ?",
          {QDateTime::currentMSecsSinceEpoch() + backoffMs, error, operation.id});
}

void Store::recordRejected(const Operation &operation, const QString &error)
{
    write("UPDATE operations SET state = 'rejected', error = ? WHERE id = ?", {error, operation.id});
}

/// Runs one statement to its end, and returns its rows. Returns no value after an error.
std::optional<QList<QSqlRecord>> Store::exec(const char *sql, const QVariantList &values)
{
    QSqlQuery query(m_database);
    QList<QSqlRecord> rows;
    if (query.prepare(QString::fromLatin1(sql))) {
        for (const QVariant &value : values)
            query.addBindValue(value);
        query.exec();
        while (query.next())
            rows.append(query.record());
    }
    if (query.lastError().isValid()) {
        Q_EMIT failed(query.lastError().text());
        return std::nullopt;
    }
    return rows;
}

void Store::write(const char *sql, const QVariantList &values)
{
    if (exec(sql, values))
        Q_EMIT changed();
}

/// Returns the result of a QSqlDatabase function, and reports its error.
bool Store::check(bool isSuccess)
{
    if (!isSuccess)
        Q_EMIT failed(m_database.lastError().text());
    return isSuccess;
}

} // namespace minimal
