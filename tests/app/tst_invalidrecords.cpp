#include "app/desktop/application.h"
#include "sync/storage/sql/statement.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/app/windowdriver.h"
#include "tests/support/testing.h"
#include "ui/inspector/diagnosticsview.h"
#include "ui/inspector/inspectordock.h"
#include "ui/mainwindow/bannerarea.h"

#include <QTemporaryDir>
#include <QTreeWidget>

namespace daybook::tst_invalidrecords {

using namespace Qt::StringLiterals;

class TestInvalidRecords : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void bannerOpensDiagnostics()
    {
        const QTemporaryDir folder;
        qputenv("XDG_CONFIG_HOME", folder.path().toUtf8());
        const ProfilePaths paths(folder.filePath(u"data"_s));
        Application application(paths);
        QVERIFY(application.start());
        const auto buttons = application.window().banners().findChildren<QPushButton *>();
        const auto button = std::ranges::find(buttons, u"Show Details"_s, &QPushButton::text);
        QVERIFY(button != buttons.end());
        const QWidget *banner = (*button)->parentWidget();
        QVERIFY(!banner->isVisible());

        const auto connection = openDatabase(paths.databasePath(), daybookSchema());
        QVERIFY(connection);
        QVERIFY(execute(**connection,
                        u"INSERT INTO invalid_records (account_id, local_id, collection, version, detail) "
                        "VALUES (?, randomblob(16), 'entries', 1, 'label is too long')"_s,
                        application.session()->account().id));
        WindowDriver(application).addEntry(u"1"_s); // Any change updates the view state.
        WAIT_VERIFY(banner->isVisible());

        banner->findChild<QPushButton *>()->click();
        QVERIFY(application.window().inspector().diagnostics().isVisible());
        const auto *tree = application.window().inspector().diagnostics().findChild<QTreeWidget *>();
        WAIT_COMPARE(tree->findItems(u"Label is too long"_s, Qt::MatchRecursive).size(), 1);
    }
};

DAYBOOK_TEST(TestInvalidRecords)

} // namespace daybook::tst_invalidrecords

#include "tst_invalidrecords.moc"
