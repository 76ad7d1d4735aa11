#pragma once

#include "sync/queue/payload.h"
#include "tests/support/storefixture.h"

namespace daybook {

/// Plays what happens to one entry, a word a step, and looks after each whether all invariants hold.
class Steps
{
public:
    Steps(StoreWorld &world, const ClientEntryId &id) : m_world(world), m_id(id) {}

    void play(const QString &steps)
    {
        for (const QString &step : steps.split(QLatin1Char(' '), Qt::SkipEmptyParts)) {
            if (!byPerson(step) && !bySender(step))
                qFatal("unknown step %ls", qUtf16Printable(step));
            QCOMPARE(m_world.audited(), QString());
        }
    }

private:
    /// edit, delete, undelete, undo, redo, retry, discard, resend; mine, theirs and both end a conflict;
    /// undo! and redo! where nothing may come of it.
    bool byPerson(const QString &step)
    {
        AccountStore &store = *m_world.store;
        const auto isStale = [](const Result<void> &done) {
            return !done && done.error().kind == ErrorKind::Stale;
        };
        if (step == QLatin1String("edit"))
            must(m_world.edit(m_id, fieldsWith(++m_value)));
        else if (step == QLatin1String("delete"))
            must(store.deleteEntries({m_id}));
        else if (step == QLatin1String("undelete"))
            must(store.undoDeletion(m_id));
        else if (step == QLatin1String("undo"))
            must(store.undo());
        else if (step == QLatin1String("redo"))
            must(store.redo());
        else if (step == QLatin1String("retry"))
            must(store.retryChange(m_id));
        else if (step == QLatin1String("discard"))
            must(store.discardChange(m_id));
        else if (step == QLatin1String("resend"))
            must(store.sendAsNew(m_id));
        else if (step == QLatin1String("mine") || step == QLatin1String("theirs") ||
                 step == QLatin1String("both"))
            decide(step);
        else if (step == QLatin1String("undo!"))
            return isStale(store.undo());
        else if (step == QLatin1String("redo!"))
            return isStale(store.redo());
        else
            return false;
        return true;
    }

    void decide(const QString &step)
    {
        const EntryConflict conflict = *conflictOf(must(m_world.store->details(m_id)));
        const bool isMine = step == QLatin1String("mine");
        must(m_world.store->decideConflict({m_id, conflict.version, isMine ? conflict.mine : conflict.theirs,
                                            step == QLatin1String("both") ? conflict.mine : std::nullopt}));
    }

    /// lease (due: once the wait is over), and how the attempt ends: ok, no-answer, later, busy (not
    /// reachable), refuse, absent (what was given up), conflict, merge (the other side wrote another note),
    /// vanished (the other side deleted it); quit gives the lease back.
    bool bySender(const QString &step)
    {
        SyncJournal &journal = *m_world.journal;
        if (step == QLatin1String("due"))
            m_world.clock.advance(wait);
        if (step == QLatin1String("due") || step == QLatin1String("lease"))
            m_lease = m_world.lease();
        else if (step == QLatin1String("ok"))
            m_world.confirm(m_lease, executed());
        else if (step == QLatin1String("no-answer"))
            must(journal.recordRetry(m_lease, attemptEnd(AttemptResult::Unknown, clientcode::noReply), wait));
        else if (step == QLatin1String("blocked")) // A proxy responds instead of the server.
            must(journal.recordRetry(
                m_lease, attemptEnd(AttemptResult::Unexpected, clientcode::unexpectedReply), wait));
        else if (step == QLatin1String("later"))
            must(journal.recordRetry(m_lease, attemptEnd(AttemptResult::NotNow), wait));
        else if (step == QLatin1String("busy"))
            must(journal.recordUncharged(m_lease, attemptEnd(AttemptResult::NotReachable)));
        else if (step == QLatin1String("refuse"))
            must(journal.recordRefused(
                m_lease, attemptEnd(AttemptResult::Refused, QStringLiteral("VALIDATION_FAILED"))));
        else if (step == QLatin1String("absent"))
            must(journal.recordRefused(m_lease, attemptEnd(AttemptResult::Absent)));
        else if (step == QLatin1String("conflict"))
            must(journal.recordConflict(
                m_lease, attemptEnd(AttemptResult::Conflict, QStringLiteral("VERSION_CONFLICT")),
                serverHas(m_version += 5, fieldsWith(7))));
        else if (step == QLatin1String("vanished"))
            must(journal.recordConflict(m_lease,
                                        attemptEnd(AttemptResult::Conflict, QStringLiteral("ENTRY_DELETED")),
                                        serverHas(m_version += 5, fieldsWith(0), true)));
        else if (step == QLatin1String("merge"))
            must(journal.recordConflict(
                m_lease, attemptEnd(AttemptResult::Conflict, QStringLiteral("VERSION_CONFLICT")),
                serverHas(m_version += 5, annotated(m_lease.operation.base.value()))));
        else if (step == QLatin1String("quit"))
            must(journal.releaseLeases());
        else
            return false;
        return true;
    }

    static EntryFields annotated(EntryFields fields)
    {
        fields.note = QStringLiteral("from elsewhere");
        return fields;
    }

    ServerState executed()
    {
        const bool deletes = m_lease.operation.type == OperationType::DeleteEntry;
        const EntryFields fields = deletes ? fieldsWith(0) : must(payloadFields(m_lease.operation));
        return serverHas(++m_version, fields, deletes);
    }

    static constexpr std::chrono::seconds wait{10};

    StoreWorld &m_world;
    ClientEntryId m_id;
    Lease m_lease;
    qint64 m_version = 0;
    qint64 m_value = 100;
};

inline void play(StoreWorld &world, const ClientEntryId &id, const QString &steps)
{
    Steps(world, id).play(steps);
}

/// Value and badge; "gone" where there is no such entry.
inline QString shown(const StoreWorld &world, const ClientEntryId &id)
{
    static const QHash<SyncState, QString> badges = {
        {SyncState::Synced, QStringLiteral("synced")},
        {SyncState::Waiting, QStringLiteral("waiting")},
        {SyncState::Sending, QStringLiteral("sending")},
        {SyncState::AwaitingReply, QStringLiteral("unanswered")},
        {SyncState::RetryWaiting, QStringLiteral("later")},
        {SyncState::NeedsAttention, QStringLiteral("attention")},
        {SyncState::Conflict, QStringLiteral("conflict")},
    };
    const auto entry = world.store->entry(id);
    if (!entry)
        return QStringLiteral("gone");
    const QString value = entry->deleted ? QStringLiteral("deleted") : entry->fields.value.toString();
    return value + QLatin1Char(' ') + badges.value(entry->sync.state);
}

/// For rows that say what becomes of an entry of 100: its operations, and what is shown().
inline void addStepColumns()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("operations");
    QTest::addColumn<QString>("shown");
}

inline void row(const char *steps, const char *operations, const char *shown)
{
    QTest::newRow(steps) << QString::fromLatin1(steps) << QString::fromLatin1(operations)
                         << QString::fromLatin1(shown);
}

inline void playRow(StoreWorld &world)
{
    QFETCH(QString, steps);
    const ClientEntryId id = world.add(100);
    play(world, id, steps);
    QTEST(world.operations(id), "operations");
    QTEST(shown(world, id), "shown");
}

} // namespace daybook
