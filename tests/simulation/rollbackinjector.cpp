#include "tests/simulation/rollbackinjector.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

const QString announcedCase = u"rollback: announced"_s;
const QString unannouncedCase = u"rollback: unannounced"_s;
const QString abandonedTimelineCase = u"rollback: to an abandoned timeline"_s;
const QString failoverCase = u"rollback: failover that loses a few commits"_s;
const QString duringRepairCase = u"rollback: during a repair"_s;

/// About one round trip, so that parallel requests arrive on both sides of a rollback.
constexpr int roundTripMs = 500;

} // namespace

RollbackInjector::RollbackInjector(Scheduler &scheduler, Random &random, SimulatedServer &server,
                                   SimulatedNetwork &network, TrafficChecker &checker, Coverage &coverage,
                                   Trace &trace)
    : m_scheduler(scheduler),
      m_random(random),
      m_server(server),
      m_network(network),
      m_checker(checker),
      m_coverage(coverage),
      m_trace(trace)
{
    for (const QString &name :
         {announcedCase, unannouncedCase, abandonedTimelineCase, failoverCase, duringRepairCase})
        coverage.expect(name);
    backUp();
}

void RollbackInjector::backUp()
{
    m_trace.log(u"the server saves backup %1"_s.arg(m_backups.size()));
    m_timeline.append(static_cast<int>(m_backups.size()));
    m_backups.append({m_server.backUp(), m_checker.executions(), m_timeline});
}

/// Favors recent backups, because an old backup lacks most records.
void RollbackInjector::restoreRandomBackup()
{
    const qsizetype count = m_backups.size();
    restore(count - 1 - randomInt(randomInt(3) == 0 ? count : std::min<qsizetype>(count, 3)));
}

void RollbackInjector::stallReplication()
{
    m_replica = m_backups.size();
    backUp();
    m_commitsUntilFailover = 1 + randomInt(5);
}

void RollbackInjector::handleSend()
{
    if (std::exchange(m_restoresOnSend, false))
        postWithin(roundTripMs, [this] { restoreRandomBackup(); });
}

void RollbackInjector::handleCommit()
{
    if (m_commitsUntilFailover == 0 || --m_commitsUntilFailover > 0)
        return;
    postWithin(roundTripMs, [this] {
        m_coverage.count(failoverCase);
        restore(m_replica);
    });
}

/// A repair starts when a client learns of the rollback, and takes a few round trips.
void RollbackInjector::handleDelivery(const Delivery &delivery)
{
    const QByteArray &body = delivery.reply.body;
    if (!m_interruptsRepair || !(body.contains("HISTORY_DIVERGED") || body.contains("CURSOR_EXPIRED")))
        return;
    m_interruptsRepair = false;
    postWithin(4 * roundTripMs, [this] {
        m_coverage.count(duringRepairCase);
        restoreRandomBackup();
    });
}

void RollbackInjector::restore(qsizetype index)
{
    if (randomInt(3) == 0) // The operator keeps the replaced database.
        backUp();
    const Backup &backup = m_backups.at(index);
    const bool isAnnounced = randomInt(4) == 0;
    m_trace.log(u"the server is rolled back to backup %1%2"_s.arg(index).arg(
        isAnnounced ? u" and starts a new epoch"_s : QString()));
    m_coverage.count(isAnnounced ? announcedCase : unannouncedCase);
    const bool isAbandoned = !m_timeline.contains(index);
    if (isAbandoned)
        m_coverage.count(abandonedTimelineCase);
    m_timeline = backup.timeline;
    const ServerContent before = m_server.content();
    m_server.restore(backup.server, isAnnounced);
    m_checker.recordRollback(backup.executions);
    onRolledBack(before, isAbandoned);
    m_interruptsRepair = randomInt(3) == 0;
    if (randomInt(2) == 0) // Otherwise the clients notice nothing until their next request.
        m_network.wakeLongPolls();
}

void RollbackInjector::postWithin(int maxDelayMs, const Scheduler::Event &event)
{
    m_scheduler.postDelayed(Milliseconds(randomInt(maxDelayMs)), [this, event] {
        if (!m_isStopped)
            event();
    });
}

} // namespace daybook
