#pragma once

#include "app/desktop/application.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "tests/app/windowdriver.h"
#include "tests/support/storefixture.h"

namespace daybook {

/// An Application without a server, on the database of a StoreFixture. The account works offline, so that the
/// test can act as the sync service.
struct ApplicationFixture : StoreFixture
{
    /// Starts the application, and shows All Entries in the active window.
    void start()
    {
        qputenv("XDG_CONFIG_HOME", folder.path().toUtf8());
        qunsetenv("DBUS_SESSION_BUS_ADDRESS");
        const ProfilePaths paths(folder.path());
        unwrap(Preferences(paths).setWorkingOffline(true));
        application = std::make_unique<Application>(paths);
        unwrap(application->start());
        application->finishBackups();
        driver().showAllEntries();
        window().activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window()));
    }

    /// Notifies the application that the test has changed the database.
    void reload() const { Q_EMIT application->singleInstance().dataChanged(); }
    /// Stores an empty page of the change feed, which ends the feed if \p isLast is true.
    void download(bool isLast = true)
    {
        const PullPosition position = unwrap(syncStore->pullPosition());
        QVERIFY(unwrap(syncStore->applyChanges(position, {}, position.cursor + u'c', isLast, {})).isApplied);
    }
    /// Signs in to another account, as another process would.
    void switchAccount()
    {
        signIn(QStringLiteral("a-2"));
        reload();
    }

    MainWindow &window() const { return application->window(); }
    WindowDriver driver() const { return WindowDriver(*application); }
    EntryTableView &table() const { return *window().findChild<EntryTableView *>(); }

    std::unique_ptr<Application> application;
};

} // namespace daybook
