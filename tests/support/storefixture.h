#pragma once

#include "models/store/daybookschema.h"
#include "models/store/entrystore.h"
#include "sync/storage/integrity/integritycheck_p.h"
#include "sync/storage/schema/collectiontable.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/sql/transaction.h"
#include "sync/storage/syncstore.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/opendatabase.h"
#include "sync/storage/tables/revisionlog.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testentries.h"

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <memory>

namespace daybook {

/// Returns the value of \p result, or aborts the test program with its error.
template<typename T>
T unwrap(Result<T> result)
{
    if (!result)
        qFatal("%ls", qUtf16Printable(result.error().detail));
    return *std::move(result);
}

inline void unwrap(const Result<void> &result)
{
    if (!result)
        qFatal("%ls", qUtf16Printable(result.error().detail));
}

inline ServerState makeServerState(qint64 version, const Fields &fields, bool deleted = false)
{
    return {version, fields, deleted};
}

inline AttemptOutcome attemptOutcome(AttemptResult result, const QString &code = {})
{
    AttemptOutcome outcome;
    outcome.result = result;
    outcome.errorCode = code;
    return outcome;
}

/// Returns the record's revisions, oldest first.
inline QList<Revision> historyOf(Connection &connection, AccountId account, const RecordId &id,
                                 const Schema &schema = daybookSchema())
{
    auto revisions =
        unwrap(RevisionLog(connection, schema, account).revisionsOf(id, std::numeric_limits<int>::max()));
    std::reverse(revisions.begin(), revisions.end());
    return revisions;
}

/// Returns all rows of \p collection in \p account, in ascending order of their ids.
inline QList<Record> storedRecords(Connection &connection, const Collection &collection, AccountId account)
{
    const CollectionTable table(collection);
    const QString sql = QStringLiteral("SELECT %1 FROM %2 WHERE account_id = ? ORDER BY local_id")
                            .arg(table.recordColumns(), table.name());
    return unwrap(selectAll(
        connection, sql, [&table](const Statement &row) { return table.readRecord(row); }, account));
}

/// Returns the number of entries in \p store, without pending deletions.
inline qint64 liveEntryCount(const RecordStore &store)
{
    const QList<Record> records = unwrap(store.records(entryCollection().name));
    return std::count_if(records.begin(), records.end(),
                         [](const Record &record) { return !record.deleted; });
}

/// Returns the entries in \p store, newest first.
inline QList<Entry> allEntries(const EntryStore &store) { return unwrap(store.entries()); }

/// Returns the feed item for the state \p server of the entry \p id.
inline RemoteRecord remoteEntry(const RecordId &id, const ServerState &server)
{
    return {entryCollection(), id, server};
}

/// Returns the query plan of \p sql, one step per item. Parameters are bound to NULL instead of being
/// inlined, because literals could enable a partial index that the real statement cannot use.
inline QStringList queryPlan(Connection &connection, const QString &sql)
{
    static const QRegularExpression name(QStringLiteral("@\\w+"));
    QSet<QString> names;
    for (auto matches = name.globalMatch(sql); matches.hasNext();)
        names.insert(matches.next().captured());
    const auto readDetail = [](const Statement &row) -> Result<QString> { return row.text(3); };
    return unwrap(selectAll(connection, QStringLiteral("EXPLAIN QUERY PLAN ") + sql, readDetail,
                            QVariantList(sql.count(QLatin1Char('?')) + names.size())));
}

/// Provides a temporary database with a signed-in account, an EntryStore and a SyncStore.
struct StoreFixture
{
    /// Uses the database file \p existing if it is not empty.
    explicit StoreFixture(const QString &existing = {}) : StoreFixture(daybookSchema(), existing) {}

    /// Stores the collections of \p collections. See testcollections.h.
    explicit StoreFixture(const Schema &collections, const QString &existing = {})
        : schema(collections),
          path(existing.isEmpty() ? folder.filePath(QStringLiteral("daybook3.sqlite")) : existing),
          connection(unwrap(openDatabase(path, schema))),
          account(signIn(QStringLiteral("a-1"))),
          store(unwrap(EntryStore::open({path, schema, account.id, &clock, &random}))),
          syncStore(openSyncStore("one"))
    {
    }

    DatabaseHandle handle() { return {path, schema, account.id, &clock, &random}; }

    Account signIn(const QString &serverAccountId)
    {
        auto transaction = unwrap(Transaction::begin(*connection));
        Account credentials;
        credentials.serverOrigin = QStringLiteral("https://sync.example");
        credentials.serverAccountId = serverAccountId;
        credentials.username = QStringLiteral("ada");
        const Account stored = unwrap(AccountRepository(*connection).signIn(transaction, credentials));
        unwrap(transaction.commit());
        return stored;
    }

    std::unique_ptr<SyncStore> openSyncStore(const char *owner)
    {
        return unwrap(SyncStore::open({path, schema, account.id, &clock, &random}, QLatin1String(owner)));
    }

    /// Returns `store` with the functions that write unchecked fields.
    RecordStore &records() const { return *store; }

    RecordId add(const EntryFields &fields)
    {
        return unwrap(records().create(entryCollection().name, fields));
    }
    RecordId add(qint64 value) { return add(fieldsWith(value)); }

    /// Replaces the fields of the record, as if an editor had just been opened on its local state.
    Result<void> edit(const RecordId &id, const Fields &fields)
    {
        const Record current = unwrap(store->record(id));
        return records().update({id, current.fields,
                                 current.server ? std::optional(current.server->version) : std::nullopt,
                                 fields});
    }

    Lease lease()
    {
        const auto leases = unwrap(syncStore->lease(1, AttemptTrigger::NewOperation)).leases;
        if (leases.isEmpty())
            qFatal("no operation is ready");
        return leases.first();
    }

    ChangedRecords acknowledge(const Lease &lease, const ServerState &server)
    {
        AttemptOutcome outcome = attemptOutcome(AttemptResult::Acknowledged);
        outcome.httpStatus = lease.operation.type == OperationType::Create ? 201 : 200;
        return unwrap(syncStore->recordAcknowledged({{lease, outcome, server}}));
    }

    /// Adds an entry and acknowledges it with version 1.
    RecordId addSynced(qint64 value)
    {
        const RecordId id = add(value);
        acknowledge(lease(), makeServerState(1, fieldsWith(value)));
        return id;
    }

    /// Returns the types and states of the record's operations in queue order, such as `C:done U:pending`.
    QString operations(const RecordId &id) const
    {
        QStringList parts;
        for (const Operation &operation : unwrap(store->operations(id)))
            parts.append(QString(QLatin1Char(name(operation.type)[0].toLatin1())) + QLatin1Char(':') +
                         name(operation.state));
        return parts.join(QLatin1Char(' '));
    }

    Operation lastOperation(const RecordId &id) const { return unwrap(store->operations(id)).last(); }

    QList<Revision> history(const RecordId &id) const
    {
        return historyOf(*connection, account.id, id, schema);
    }

    /// Overwrites the account's backoff state.
    void setBackoffState(const BackoffState &state)
    {
        if (!unwrap(syncStore->setBackoffState(unwrap(syncStore->backoffState()), state)))
            qFatal("the backoff state changed concurrently");
    }

    /// Returns the violations that checkIntegrity() reports, one per line.
    QString integrityViolations() const
    {
        QStringList parts;
        for (const Violation &violation : unwrap(checkIntegrity(*connection, schema)).violations)
            parts.append(QString::number(violation.invariant) + QLatin1String(": ") + violation.detail);
        return parts.join(QLatin1Char('\n'));
    }

    qint64 queryNumber(const QString &sql) const
    {
        return unwrap(selectFirst(*connection, sql, readNumber)).value_or(-1);
    }

    Schema schema;
    QTemporaryDir folder;
    QString path;
    FakeClock clock;
    SeededRandom random{20260113};
    std::unique_ptr<Connection> connection;
    Account account;
    std::unique_ptr<EntryStore> store;
    std::unique_ptr<SyncStore> syncStore;
};

} // namespace daybook
