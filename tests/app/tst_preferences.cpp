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

    void readsSettingsFile()
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(QStringLiteral("settings.ini")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(
            "[arrangement]\nnotifies=true\n[sync]\nwork-offline=true\n[window]\nlanguage=ko\ntheme=2\n");
        file.close();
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
