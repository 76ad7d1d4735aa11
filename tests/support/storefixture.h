#pragma once

#include "models/store/entrystore.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "sync/store/integrity/integritycheck.h"
#include "sync/store/revisionlog.h"
#include "sync/store/syncstore.h"
#include "tests/support/fakeclock.h"

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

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

inline EntryFields fieldsWith(qint64 value, const QString &note = {}, const QString &category = {},
                              Milliseconds after = {})
{
    const Instant start = fromEpochMilliseconds(1'768'291'200'000);
    return {unwrap(Decimal::fromThousandths(value * 1000)),
            {start + after, std::chrono::minutes(540)},
            category,
            note};
}

inline ServerState makeServerState(qint64 version, const EntryFields &fields, bool deleted = false)
{
    return {QStringLiteral("server-side-id"), version, fields, deleted};
}

inline AttemptOutcome attemptOutcome(AttemptResult result, const QString &code = {})
{
    AttemptOutcome outcome;
    outcome.result = result;
    outcome.errorCode = code;
    return outcome;
}

/// Returns the entry's revisions, oldest first.
inline QList<Revision> historyOf(Connection &connection, AccountId account, const ClientEntryId &id)
{
    const auto read = [](const Statement &row) -> Result<Revision> {
        return Revision{static_cast<RevisionReason>(row.number(0)),
                        row.instant(1),
                        row.optionalNumber(2),
                        {unwrap(Decimal::fromThousandths(row.number(3))),
                         {row.instant(4), std::chrono::minutes(row.number(5))},
                         row.text(6),
                         row.text(7)}};
    };
    return unwrap(selectAll(connection,
                            QStringLiteral("SELECT reason, replaced_at, version, value, recorded_at, "
                                           "recorded_offset, category, note FROM entry_history "
                                           "WHERE account_id = ? AND local_id = ? ORDER BY history_id"),
                            read, account, id));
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
    explicit StoreFixture(const QString &existing = {})
        : path(existing.isEmpty() ? folder.filePath(QStringLiteral("daybook.sqlite")) : existing),
          connection(unwrap(Connection::open(path))),
          account(signIn(QStringLiteral("a-1"))),
          store(unwrap(EntryStore::open(path, account.id, clock, random))),
          syncStore(openSyncStore("one"))
    {
    }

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
        return unwrap(SyncStore::open(path, account.id, QLatin1String(owner), clock, random));
    }

    ClientEntryId add(qint64 value) { return unwrap(store->addEntry(fieldsWith(value))); }

    /// Replaces the fields of the entry, as if an editor had just been opened on its local state.
    Result<void> edit(const ClientEntryId &id, const EntryFields &fields)
    {
        const Entry current = unwrap(store->entry(id));
        return store->editEntry({id, current.fields,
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

    ChangedEntries acknowledge(const Lease &lease, const ServerState &server)
    {
        return unwrap(
            syncStore->recordAcknowledged({{lease, attemptOutcome(AttemptResult::Acknowledged), server}}));
    }

    /// Adds an entry and acknowledges it with version 1.
    ClientEntryId addSynced(qint64 value)
    {
        const ClientEntryId id = add(value);
        acknowledge(lease(), makeServerState(1, fieldsWith(value)));
        return id;
    }

    /// Returns the types and states of the entry's operations in queue order, such as `C:done U:pending`.
    QString operations(const ClientEntryId &id) const
    {
        QStringList parts;
        for (const Operation &operation : unwrap(store->operations(id)))
            parts.append(QString(QLatin1Char(name(operation.type)[0].toLatin1())) + QLatin1Char(':') +
                         name(operation.state));
        return parts.join(QLatin1Char(' '));
    }

    Operation lastOperation(const ClientEntryId &id) const { return unwrap(store->operations(id)).last(); }

    QList<Revision> history(const ClientEntryId &id) const { return historyOf(*connection, account.id, id); }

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
        for (const Violation &violation : unwrap(checkIntegrity(*connection)).violations)
            parts.append(QString::number(violation.invariant) + QLatin1String(": ") + violation.detail);
        return parts.join(QLatin1Char('\n'));
    }

    qint64 queryNumber(const QString &sql) const
    {
        return unwrap(selectFirst(*connection, sql, readNumber)).value_or(-1);
    }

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
