#include "app/profile/accountregistry.h"
#include "app/profile/journaldrafts.h"
#include "app/profile/profilepaths.h"
#include "models/tracker/tracker.h"
#include "tests/support/testing.h"

#include <QTemporaryDir>

namespace daybook::tst_removalrisk {

using namespace Qt::StringLiterals;

class TestRemovalRisk : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void requiresServerToHaveAllRecords()
    {
        const QTemporaryDir folder;
        const ProfilePaths paths(folder.path());
        const AccountId account(2);
        QCOMPARE(removalRisk(paths, account, ServerComparison{{}, 3, 0}), RemovalRisk::None);
        QCOMPARE(removalRisk(paths, account, ServerComparison{{}, 3, 1}), RemovalRisk::UnconfirmedRecords);
        QCOMPARE(removalRisk(paths, account, Error{ErrorKind::Network, {}}), RemovalRisk::FailedComparison);
    }

    void protectsDraftWrittenDuringComparison()
    {
        const QTemporaryDir folder;
        const ProfilePaths paths(folder.path());
        const AccountId account(2);
        const ServerComparison comparison{{}, 3, 0};
        QCOMPARE(removalRisk(paths, account, comparison), RemovalRisk::None);
        QVERIFY(JournalDrafts(paths, account).setText(defaultTracker().id, u"unfinished"_s));
        QCOMPARE(removalRisk(paths, account, comparison), RemovalRisk::JournalDraft);
        QCOMPARE(removalRisk(paths, AccountId(3), comparison), RemovalRisk::None);
    }
};

DAYBOOK_TEST(TestRemovalRisk)

} // namespace daybook::tst_removalrisk

#include "tst_removalrisk.moc"
