#include "sync/client/leaseowner.h"

#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_leaseowner {

class TestLeaseOwner : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void ownerIsDeadOnlyAfterReleasingItsLock()
    {
        const SyncWorld world;
        auto owner = std::make_unique<LeaseOwner>(world.path());
        const QString name = owner->name();
        const LeaseOwner observer(world.path());
        QVERIFY(!observer.isDead(name));
        owner.reset();
        QVERIFY(observer.isDead(name));
        QVERIFY(observer.isDead(name)); // The check is repeated if its transaction is rolled back.
    }

    void ownerWithoutLockIsNeverDead()
    {
        const SyncWorld world;
        const QString name = LeaseOwner(world.path() + QLatin1String(".missing")).name();
        QVERIFY(!LeaseOwner(world.path()).isDead(name));
    }
};

DAYBOOK_TEST(TestLeaseOwner)

} // namespace daybook::tst_leaseowner

#include "tst_leaseowner.moc"
