// Usage: daybook-bench-window empty | [TRACKER-ID] FOLDER
//
// Exits after the first paint of an empty window, or of the main window with the entries in FOLDER.

#include "app/profile/profilepaths.h"
#include "models/items/entrytablemodel.h"
#include "models/store/daybookschema.h"
#include "models/store/entrystore.h"
#include "sync/core/clock.h"
#include "sync/storage/tables/accountrepository.h"
#include "sync/storage/tables/opendatabase.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/pages/pagearea.h"
#include "ui/presentation/theme.h"

#include <QApplication>
#include <QEvent>
#include <QMainWindow>
#include <QTableView>
#include <QTimer>

#include <cstdio>
#include <cstdlib>

using namespace daybook;

namespace {

constexpr QSize windowSize(1000, 700);

/// Exits the process after the widget's first paint event, so that shutdown is not measured.
class ExitOnFirstPaint final : public QObject
{
public:
    explicit ExitOnFirstPaint(QWidget *widget) { widget->installEventFilter(this); }

    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::Paint)
            QTimer::singleShot(0, this, [] { std::_Exit(EXIT_SUCCESS); });
        return false;
    }
};

int fail(const QString &message)
{
    std::fprintf(stderr, "%s\n", qPrintable(message));
    return EXIT_FAILURE;
}

int showEmptyWindow()
{
    QMainWindow window;
    const ExitOnFirstPaint exitFilter(&window);
    window.resize(windowSize);
    window.show();
    return QApplication::exec();
}

int showEntries(const ProfilePaths &folder, const std::optional<RecordId> &trackerId)
{
    SystemClock clock;
    SystemRandom random;
    auto connection = openDatabase(folder.databasePath(), daybookSchema());
    if (!connection)
        return fail(connection.error().detail);
    const auto account = AccountRepository(**connection).current();
    if (!account)
        return fail(account.error().detail);
    connection->reset();
    const auto store =
        EntryStore::open({folder.databasePath(), daybookSchema(), account->id, &clock, &random});
    if (!store)
        return fail(store.error().detail);

    applyTheme(Theme::System);
    EntryTableModel model(**store, clock);
    MainWindow window(clock);
    window.setEntryModel(&model);
    const auto trackers = (*store)->trackers();
    if (!trackers)
        return fail(trackers.error().detail);
    window.state().setTrackers(*trackers);
    ViewState state;
    state.account = *account;
    window.state().setStatus(state);
    window.pages().activatePage(trackerId ? Destination::forTracker(*trackerId)
                                          : Destination{Destination::Page::AllEntries});
    auto *table = window.findChild<QTableView *>();
    if (table == nullptr || model.rowCount() == 0)
        return fail(QStringLiteral("the window has no rows to paint"));
    const ExitOnFirstPaint exitFilter(table->viewport());
    window.resize(windowSize);
    window.show();
    return QApplication::exec();
}

} // namespace

int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QStringList arguments = QApplication::arguments();
    if (arguments.size() != 2 && arguments.size() != 3)
        return fail(QStringLiteral("usage: daybook-bench-window empty | [TRACKER-ID] FOLDER"));
    return arguments.at(1) == QLatin1String("empty")
               ? showEmptyWindow()
               : showEntries(ProfilePaths(arguments.last()), RecordId::fromString(arguments.at(1)));
}
