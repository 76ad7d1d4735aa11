#pragma once

#include "tests/support/storefixture.h"

namespace daybook {

/// Plays a space-separated list of steps on one entry and checks the database's integrity after each step.
class StoreScenario
{
public:
    StoreScenario(StoreFixture &fixture, const RecordId &id) : m_fixture(fixture), m_id(id) {}

    void play(const QString &steps)
    {
        for (const QString &step : steps.split(QLatin1Char(' '), Qt::SkipEmptyParts)) {
            if (!playUserStep(step) && !playSyncStep(step))
                qFatal("unknown step %ls", qUtf16Printable(step));
            QCOMPARE(m_fixture.integrityViolations(), QString());
        }
    }

private:
    /// Plays a user action: edit, delete, undelete, undo, redo, retry, discard or resend.
    ///
    /// "mine", "theirs" and "both" resolve a conflict. A step that ends in "!" must fail with Stale.
    bool playUserStep(const QString &step)
    {
        RecordStore &store = *m_fixture.store;
        const auto isStale = [](const Result<void> &done) {
            return !done && done.error().kind == ErrorKind::Stale;
        };
        if (step == QLatin1String("edit"))
            unwrap(m_fixture.edit(m_id, fieldsWith(++m_value)));
        else if (step == QLatin1String("delete"))
            unwrap(store.remove({m_id}));
        else if (step == QLatin1String("undelete"))
            unwrap(store.undoDeletion(m_id));
        else if (step == QLatin1String("undo"))
            unwrap(store.undo());
        else if (step == QLatin1String("redo"))
            unwrap(store.redo());
        else if (step == QLatin1String("retry"))
            unwrap(store.retryChange(m_id));
        else if (step == QLatin1String("discard"))
            unwrap(store.discardChange(m_id));
        else if (step == QLatin1String("resend"))
            unwrap(store.sendAsNew(m_id));
        else if (step == QLatin1String("mine") || step == QLatin1String("theirs") ||
                 step == QLatin1String("both"))
            resolveConflict(step);
        else if (step == QLatin1String("undo!"))
            return isStale(store.undo());
        else if (step == QLatin1String("redo!"))
            return isStale(store.redo());
        else if (step == QLatin1String("retry!"))
            return isStale(store.retryChange(m_id));
        else
            return false;
        return true;
    }

    void resolveConflict(const QString &step)
    {
        const RecordConflict conflict = *findConflict(unwrap(m_fixture.store->details(m_id)));
        const bool isMine = step == QLatin1String("mine");
        unwrap(m_fixture.store->resolveConflict(
            {m_id, conflict.serverVersion, isMine ? conflict.local : conflict.remote,
             step == QLatin1String("both") ? conflict.local : std::nullopt}));
    }

    /// Plays an action of the sync worker.
    ///
    /// - `lease` leases the operation; `due` first advances the clock past the retry delay.
    /// - `ack`, `reject` and `defer` record an acknowledgment, a rejection and a temporary failure.
    /// - `timeout` loses the response, and `unreachable` fails to connect.
    /// - `not-executed` reports that the server has not executed a canceled operation.
    /// - `conflict` reports a remote change to the value, and `merge` a remote change to the note.
    /// - `remote-delete` reports that another device has deleted the entry.
    /// - `release` releases the lease, as at shutdown.
    bool playSyncStep(const QString &step)
    {
        SyncStore &syncStore = *m_fixture.syncStore;
        if (step == QLatin1String("due"))
            m_fixture.clock.advance(retryDelay);
        if (step == QLatin1String("due") || step == QLatin1String("lease"))
            m_lease = m_fixture.lease();
        else if (step == QLatin1String("ack"))
            m_fixture.acknowledge(m_lease, executeOnServer());
        else if (step == QLatin1String("timeout"))
            unwrap(syncStore.recordRetry(m_lease, attemptOutcome(AttemptResult::Unknown, clientcode::noReply),
                                         retryDelay));
        else if (step == QLatin1String("blocked")) // A proxy responds instead of the server.
            unwrap(syncStore.recordRetry(
                m_lease, attemptOutcome(AttemptResult::Unexpected, clientcode::unexpectedReply), retryDelay));
        else if (step == QLatin1String("defer"))
            unwrap(syncStore.recordRetry(m_lease, attemptOutcome(AttemptResult::Deferred), retryDelay));
        else if (step == QLatin1String("unreachable"))
            unwrap(syncStore.recordImmediateRetry(m_lease, attemptOutcome(AttemptResult::NotReachable)));
        else if (step == QLatin1String("reject"))
            unwrap(syncStore.recordRejected(
                m_lease, attemptOutcome(AttemptResult::Rejected, QStringLiteral("VALIDATION_FAILED"))));
        else if (step == QLatin1String("not-executed"))
            unwrap(syncStore.recordRejected(m_lease, attemptOutcome(AttemptResult::NotExecuted)));
        else if (step == QLatin1String("conflict"))
            unwrap(syncStore.recordConflict(
                m_lease, attemptOutcome(AttemptResult::Conflict, QStringLiteral("VERSION_CONFLICT")),
                makeServerState(m_version += 5, fieldsWith(7))));
        else if (step == QLatin1String("remote-delete"))
            unwrap(syncStore.recordConflict(
                m_lease, attemptOutcome(AttemptResult::Conflict, QStringLiteral("ENTRY_DELETED")),
                makeServerState(m_version += 5, fieldsWith(0), true)));
        else if (step == QLatin1String("merge"))
            unwrap(syncStore.recordConflict(
                m_lease, attemptOutcome(AttemptResult::Conflict, QStringLiteral("VERSION_CONFLICT")),
                makeServerState(m_version += 5, withRemoteNote(m_lease.operation.base.value()))));
        else if (step == QLatin1String("release"))
            unwrap(syncStore.releaseLeases());
        else
            return false;
        return true;
    }

    static Fields withRemoteNote(Fields fields)
    {
        return fields.set(QStringLiteral("note"), QStringLiteral("from elsewhere"));
    }

    ServerState executeOnServer()
    {
        const bool isDeletion = m_lease.operation.type == OperationType::Delete;
        const Fields fields = isDeletion ? fieldsWith(0) : m_lease.operation.fields.value();
        m_version = std::max(m_version, m_lease.operation.baseVersion.value_or(0)) + 1;
        return makeServerState(m_version, fields, isDeletion);
    }

    static constexpr std::chrono::seconds retryDelay{10};

    StoreFixture &m_fixture;
    RecordId m_id;
    Lease m_lease;
    qint64 m_version = 0;
    qint64 m_value = 100;
};

inline void play(StoreFixture &fixture, const RecordId &id, const QString &steps)
{
    StoreScenario(fixture, id).play(steps);
}

/// Returns the entry's value and sync state, such as "100 waiting", or "gone" if it does not exist.
inline QString describeEntry(const StoreFixture &fixture, const RecordId &id)
{
    static const QHash<SyncState, QString> stateNames = {
        {SyncState::Synced, QStringLiteral("synced")},
        {SyncState::Pending, QStringLiteral("waiting")},
        {SyncState::Sending, QStringLiteral("sending")},
        {SyncState::AwaitingReply, QStringLiteral("awaiting-reply")},
        {SyncState::RetryWaiting, QStringLiteral("retrying")},
        {SyncState::NeedsAttention, QStringLiteral("attention")},
        {SyncState::Conflict, QStringLiteral("conflict")},
    };
    const auto entry = fixture.store->entry(id);
    if (!entry)
        return QStringLiteral("gone");
    const QString value = entry->deleted ? QStringLiteral("deleted") : storedValue(entry->fields).toString();
    return value + QLatin1Char(' ') + stateNames.value(entry->sync.state);
}

/// Adds the columns for scenarios that start with a new entry of value 100: the steps, the expected
/// operations and the expected describeEntry() text.
inline void addScenarioColumns()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("operations");
    QTest::addColumn<QString>("localState");
}

inline void addScenarioRow(const char *steps, const char *operations, const char *localState)
{
    QTest::newRow(steps) << QString::fromLatin1(steps) << QString::fromLatin1(operations)
                         << QString::fromLatin1(localState);
}

inline void playScenarioRow(StoreFixture &fixture)
{
    QFETCH(QString, steps);
    const RecordId id = fixture.add(100);
    play(fixture, id, steps);
    QTEST(fixture.operations(id), "operations");
    QTEST(describeEntry(fixture, id), "localState");
}

} // namespace daybook
