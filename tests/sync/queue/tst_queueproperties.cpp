#include "tests/support/testing.h"
#include "tests/sync/inmemoryserver.h"

#include <rapidcheck.h>

namespace daybook::tst_queueproperties {

namespace {

namespace gen = rc::gen;
using std::chrono::hours;
using std::chrono::seconds;

/// What must never happen to an operation, as conditions on its row before and after.
struct Witness
{
    const char *event;
    QString isWrong;
    const char *what;
};

/// The transitions that the table allows, and staying.
QString allowedTransitions()
{
    QStringList pairs;
    for (const OperationState from : allOperationStates)
        for (const OperationState to : allOperationStates)
            if (from == to || mayBecome(from, to))
                pairs.append(
                    QStringLiteral("(%1, %2)").arg(static_cast<int>(from)).arg(static_cast<int>(to)));
    return pairs.join(QLatin1String(", "));
}

/// Has the database write down whatever goes wrong with an operation, however short and whoever does it.
void setWitnesses(Connection &connection)
{
    const Witness witnesses[] = {
        {"INSERT", QStringLiteral("new.state <> 0"), "'began as ' || new.state"},
        {"DELETE", QStringLiteral("old.state <= 5"), "'forgotten as ' || old.state"},
        {"UPDATE", QStringLiteral("(old.state, new.state) NOT IN (VALUES %1)").arg(allowedTransitions()),
         "old.state || ' became ' || new.state"},
        {"UPDATE",
         QStringLiteral(
             "(old.seq, old.operation_id, old.account_id, old.local_entity_id, old.operation_type) "
             "IS NOT "
             "(new.seq, new.operation_id, new.account_id, new.local_entity_id, new.operation_type)"),
         "'became another one'"},
        {"UPDATE",
         QStringLiteral(
             "old.first_attempt_at IS NOT NULL AND (old.first_attempt_at, old.payload_version, "
             "old.payload_json, old.payload_fingerprint, old.base_version) IS NOT "
             "(new.first_attempt_at, new.payload_version, new.payload_json, new.payload_fingerprint, "
             "new.base_version)"),
         "'changed after it had left'"},
    };
    must(execute(connection, QStringLiteral("CREATE TABLE complaints (what TEXT)")));
    int number = 0;
    for (const auto &[event, isWrong, what] : witnesses)
        must(
            execute(connection,
                    QStringLiteral("CREATE TRIGGER witness_%1 AFTER %2 ON offline_operations WHEN %3 "
                                   "BEGIN INSERT INTO complaints VALUES (%4); END")
                        .arg(QString::number(++number), QLatin1String(event), isWrong, QLatin1String(what))));
}

/// A person, two processes that send, the other side, and clocks that anybody sets.
class Play
{
public:
    Play() { setWitnesses(*world.connection); }

    /// What happens is picked by \p what, to which entry or attempt by \p which, and how by \p how.
    void happen(int what, size_t which, int how)
    {
        if (what < 5)
            byPerson(which, how);
        else if (what < 10)
            take(how);
        else if (what < 14)
            world.clock.advance(how % 2 == 0 ? wait : leaseLength);
        else if (what < 16 || m_attempts.isEmpty())
            byOthers(which, how);
        else
            end(m_attempts.takeAt(qsizetype(which) % m_attempts.size()), how);
    }

    QString complaints() const
    {
        const QString all = QStringLiteral("SELECT group_concat(what, '; ') FROM complaints");
        return must(selectFirst(*world.connection, all, readText)).value_or(QString());
    }

    /// Returns the number of deleted entries whose deletion is queued behind a rejected operation.
    qint64 blockedDeletionCount() const
    {
        return world.number(QStringLiteral(
            "SELECT count(*) FROM offline_operations o JOIN entries e ON e.local_id = o.local_entity_id "
            "WHERE e.deleted = 1 AND o.state = 3 AND o.operation_type <> 3"));
    }

    StoreWorld world;

private:
    struct Attempt
    {
        Lease lease;
        SyncJournal *journal;
    };

    void byPerson(size_t which, int how)
    {
        AccountStore &store = *world.store;
        if (how == 0 || m_ids.isEmpty()) {
            m_ids.append(world.add(++m_value));
            return;
        }
        const ClientEntryId id = entry(which);
        switch (how) {
        case 1: return tolerate(store.deleteEntries({id}));
        case 2: return tolerate(store.retryChange(id));
        case 3: return tolerate(store.discardChange(id));
        case 4: return tolerate(store.sendAsNew(id));
        case 5: return tolerate(which % 2 == 0 ? store.undo() : store.redo());
        default:
            if (store.entry(id))
                tolerate(world.edit(id, fieldsWith(++m_value)));
        }
    }

    /// One of the last few, so that much happens to each.
    ClientEntryId entry(size_t which) const
    {
        return m_ids[std::max(m_ids.size() - 1 - qsizetype(which % 4), qsizetype(0))];
    }

    /// The person may come too late, and is told so.
    void tolerate(const Result<void> &done)
    {
        if (!done)
            RC_ASSERT(done.error().kind == ErrorKind::Stale || done.error().kind == ErrorKind::NotFound);
    }

    void take(int how)
    {
        SyncJournal *journal = how % 2 == 0 ? world.journal.get() : m_other.get();
        for (const Lease &lease : must(journal->lease(1 + how % 3, AttemptTrigger::NewOperation)).leases)
            m_attempts.append({lease, journal});
    }

    /// However late, and whoever holds the lease by now.
    void end(const Attempt &attempt, int how)
    {
        const auto &[lease, journal] = attempt;
        switch (how) {
        case 0: must(journal->recordUncharged(lease, attemptEnd(AttemptResult::NotReachable))); break;
        case 1: must(journal->recordRetry(lease, attemptEnd(AttemptResult::NotNow), wait)); break;
        case 2: m_server.receive(lease.operation); [[fallthrough]]; // the reply is lost
        case 3:
            must(journal->recordRetry(lease, attemptEnd(AttemptResult::Unknown, clientcode::noReply), wait));
            break;
        default:
            if (m_isRefusing && !lease.operation.discardWanted && !m_server.executed(lease.operation))
                must(journal->recordRefused(lease, attemptEnd(AttemptResult::Refused)));
            else
                answer(m_server, *journal, lease);
        }
    }

    void byOthers(size_t which, int how)
    {
        static constexpr std::array<Milliseconds, 4> jumps = {hours(24 * 365), -hours(24 * 365), -seconds(30),
                                                              hours(24 * 8)};
        switch (how) {
        case 0: must(world.journal->clearWaits()); break;
        case 1: must(m_other->releaseLeases()); break;
        case 2:
            while (must(world.journal->purge(20))) {
            }
            break;
        case 3: world.clock.setNow(world.clock.now() + jumps.at(which % jumps.size())); break;
        case 4:
            if (!m_ids.isEmpty())
                m_server.annotate(entry(which));
            break;
        default: m_isRefusing = !m_isRefusing;
        }
    }

    static constexpr seconds wait{10};

    std::unique_ptr<SyncJournal> m_other = world.openJournal("two");
    PlainServer m_server;
    bool m_isRefusing = false; ///< whatever it did not execute so far
    QList<ClientEntryId> m_ids;
    QList<Attempt> m_attempts; ///< not ended so far, their leases lost or not
    qint64 m_value = 0;
};

} // namespace

/// Whatever happens to the queue, in whatever order.
class TestQueueProperties : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void operationsKeepToTheirTable();
};

void TestQueueProperties::operationsKeepToTheirTable()
{
    using Steps = std::vector<std::tuple<int, size_t, int>>;
    const bool holds = rc::check("no operation leaves the state table, and the store stays sound", [] {
        Play play;
        const auto step = gen::tuple(gen::inRange(0, 20), gen::inRange<size_t>(0, 60), gen::inRange(0, 8));
        for (const auto &[what, which, how] : *gen::container<Steps>(step)) {
            play.happen(what, which, how);
            RC_ASSERT(play.complaints().toStdString() == "");
            RC_ASSERT(play.blockedDeletionCount() == 0);
        }
        RC_ASSERT(play.world.audited().toStdString() == "");
    });
    QVERIFY(holds);
}

DAYBOOK_TEST(TestQueueProperties)

} // namespace daybook::tst_queueproperties

#include "tst_queueproperties.moc"
