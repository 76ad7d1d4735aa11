#include "sync/worker/syncphase.h"
#include "tests/support/testing.h"

#include <map>

namespace daybook::tst_syncphase {

namespace {

using P = SyncPhase;
using E = SyncEvent;

/// All transitions except those for Stopped and WentOffline. Other pairs leave the phase unchanged.
const std::map<std::pair<P, E>, P> transitions = {
    {{P::Idle, E::Leased}, P::Sending},
    {{P::Idle, E::Unreachable}, P::Unreachable},
    {{P::Idle, E::Throttled}, P::Throttled},
    {{P::Idle, E::SessionExpired}, P::RefreshingSession},
    {{P::Idle, E::SessionLost}, P::SignInNeeded},
    {{P::Idle, E::AccountMismatch}, P::Paused},
    {{P::Idle, E::StoreFailed}, P::StoreFailed},

    {{P::Sending, E::Drained}, P::Idle},
    {{P::Sending, E::Unreachable}, P::Unreachable},
    {{P::Sending, E::Throttled}, P::Throttled},
    {{P::Sending, E::SessionExpired}, P::RefreshingSession},
    {{P::Sending, E::SessionLost}, P::SignInNeeded},
    {{P::Sending, E::AccountMismatch}, P::Paused},
    {{P::Sending, E::StoreFailed}, P::StoreFailed},

    {{P::Unreachable, E::Responded}, P::Sending},
    {{P::Unreachable, E::Throttled}, P::Throttled},
    {{P::Unreachable, E::BackoffElapsed}, P::Probing},
    {{P::Unreachable, E::Reconnected}, P::Probing},
    {{P::Unreachable, E::SyncRequested}, P::Probing},
    {{P::Unreachable, E::SessionExpired}, P::RefreshingSession},
    {{P::Unreachable, E::SessionRefreshed}, P::Probing},
    {{P::Unreachable, E::SessionLost}, P::SignInNeeded},
    {{P::Unreachable, E::SignedIn}, P::Probing},
    {{P::Unreachable, E::AccountMismatch}, P::Paused},
    {{P::Unreachable, E::StoreFailed}, P::StoreFailed},

    {{P::Probing, E::Responded}, P::Sending},
    {{P::Probing, E::Unreachable}, P::Unreachable},
    {{P::Probing, E::Throttled}, P::Throttled},
    {{P::Probing, E::SessionExpired}, P::RefreshingSession},
    {{P::Probing, E::SessionLost}, P::SignInNeeded},
    {{P::Probing, E::AccountMismatch}, P::Paused},
    {{P::Probing, E::StoreFailed}, P::StoreFailed},

    {{P::Throttled, E::BackoffElapsed}, P::Probing},
    {{P::Throttled, E::SyncRequested}, P::Probing},
    {{P::Throttled, E::SessionLost}, P::SignInNeeded},
    {{P::Throttled, E::AccountMismatch}, P::Paused},
    {{P::Throttled, E::StoreFailed}, P::StoreFailed},

    {{P::RefreshingSession, E::Unreachable}, P::Unreachable},
    {{P::RefreshingSession, E::Throttled}, P::Throttled},
    {{P::RefreshingSession, E::SessionRefreshed}, P::Probing},
    {{P::RefreshingSession, E::SessionLost}, P::SignInNeeded},
    {{P::RefreshingSession, E::AccountMismatch}, P::Paused},
    {{P::RefreshingSession, E::StoreFailed}, P::StoreFailed},

    {{P::SignInNeeded, E::SignedIn}, P::Probing},

    {{P::Paused, E::SignedIn}, P::Probing},
    {{P::Paused, E::SyncRequested}, P::Probing},

    {{P::StoreFailed, E::BackoffElapsed}, P::Idle},
    {{P::StoreFailed, E::WorkAdded}, P::Idle},
    {{P::StoreFailed, E::Reconnected}, P::Idle},
    {{P::StoreFailed, E::SyncRequested}, P::Idle},
    {{P::StoreFailed, E::SignedIn}, P::Idle},
    {{P::StoreFailed, E::SessionLost}, P::SignInNeeded},
    {{P::StoreFailed, E::AccountMismatch}, P::Paused},

    {{P::WorkingOffline, E::WentOnline}, P::Probing},
};

P expectedPhase(P phase, E event)
{
    if (phase == P::Stopping || event == E::Stopped)
        return P::Stopping;
    if (event == E::WentOffline)
        return P::WorkingOffline;
    const auto transition = transitions.find({phase, event});
    return transition == transitions.end() ? phase : transition->second;
}

} // namespace

class TestSyncPhase : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void transitionsMatchTable()
    {
        for (const P phase : allSyncPhases) {
            for (const E event : allSyncEvents) {
                QVERIFY2(nextPhase(phase, event) == expectedPhase(phase, event),
                         qPrintable(QStringLiteral("%1, event %2: became %3")
                                        .arg(name(phase))
                                        .arg(static_cast<int>(event))
                                        .arg(name(nextPhase(phase, event)))));
            }
        }
    }

    void onlyActivePhasesAllowRequests()
    {
        for (const P phase : allSyncPhases) {
            const int expected = phase == P::Idle || phase == P::Sending ? maxConcurrentRequests
                                 : phase == P::Probing                   ? 1
                                                                         : 0;
            QCOMPARE(maxRequestsInFlight(phase), expected);
        }
    }

    /// Every phase except Stopping has an event that leads to a phase in which requests are allowed.
    void sendingCanResumeFromEveryPhase()
    {
        for (const P phase : allSyncPhases) {
            if (phase == P::Stopping)
                continue;
            bool canSend = maxRequestsInFlight(phase) > 0;
            for (const E event : allSyncEvents)
                canSend = canSend || maxRequestsInFlight(nextPhase(phase, event)) > 0;
            QVERIFY2(canSend, name(phase).data());
        }
    }
};

DAYBOOK_TEST(TestSyncPhase)

} // namespace daybook::tst_syncphase

#include "tst_syncphase.moc"
