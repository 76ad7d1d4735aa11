#include "sync/worker/leaseowner.h"

#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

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
        owner.reset();
        QVERIFY(observer.isDead(name));
        QVERIFY(observer.isDead(name)); // The check is repeated if its transaction is rolled back.
    }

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
