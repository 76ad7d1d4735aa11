#include "sync/worker/leaseowner.h"

#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

#ifdef Q_OS_UNIX
#include <csignal>
#include <sys/resource.h>
#endif

namespace daybook::tst_leaseowner {

class TestLeaseOwner : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void ownerIsDeadOnlyAfterReleasingItsLock()
    {
        const SyncFixture fixture;
        auto owner = std::make_unique<LeaseOwner>(fixture.path());
        const QString name = owner->name();
        const LeaseOwner observer(fixture.path());
        QVERIFY(!observer.isDead(name));
        QVERIFY(!owner->isDead(name));
        owner.reset();
        QVERIFY(observer.isDead(name));
        QVERIFY(observer.isDead(name)); // The check is repeated if its transaction is rolled back.
    }

#ifndef Q_OS_WIN
    void detectsEndOfOwnerThatStartedOnFullDisk()
    {
        const SyncFixture fixture;
        rlimit limit = {};
        QCOMPARE(::getrlimit(RLIMIT_FSIZE, &limit), 0);
        const rlimit fullDisk = {0, limit.rlim_max};
        const auto handler = std::signal(SIGXFSZ, SIG_IGN);
        ::setrlimit(RLIMIT_FSIZE, &fullDisk);
        const QString name = LeaseOwner(fixture.path()).name();
        ::setrlimit(RLIMIT_FSIZE, &limit);
        std::signal(SIGXFSZ, handler);
        QVERIFY(LeaseOwner(fixture.path()).isDead(name));
    }
#endif

    void ownerWithoutLockIsNeverDead()
    {
        const SyncFixture fixture;
        const QString name = LeaseOwner(fixture.path() + QLatin1String(".missing")).name();
        QVERIFY(!LeaseOwner(fixture.path()).isDead(name));
    }
};

DAYBOOK_TEST(TestLeaseOwner)

} // namespace daybook::tst_leaseowner

#include "tst_leaseowner.moc"
