#include "app/controllers/preferences.h"

#include "app/profile/profilepaths.h"
#include "tests/support/testing.h"

#include <QTemporaryDir>

namespace daybook::tst_preferences {

class TestPreferences : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void storesLanguage()
    {
        const QTemporaryDir folder;
        const ProfilePaths paths(folder.path());
        QCOMPARE(Preferences(paths).language(), QString());
        Preferences(paths).setLanguage(QStringLiteral("pt_BR"));
        QCOMPARE(Preferences(paths).language(), QStringLiteral("pt_BR"));
    }

    void readsSettingsOfVersion1()
    {
        const QTemporaryDir folder;
        QVERIFY(QFile::copy(QFINDTESTDATA("../compatibility/sqlite/settings.ini"),
                            folder.filePath(QStringLiteral("settings.ini"))));
        const Preferences preferences{ProfilePaths(folder.path())};
        QCOMPARE(preferences.language(), QStringLiteral("ko"));
        QCOMPARE(preferences.theme(), Theme::Dark);
        QVERIFY(preferences.isWorkingOffline());
        QVERIFY(!preferences.windowState().isEmpty());
    }
};

DAYBOOK_TEST(TestPreferences)

} // namespace daybook::tst_preferences

#include "tst_preferences.moc"
