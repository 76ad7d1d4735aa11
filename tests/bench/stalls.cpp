// daybook-bench-stalls search|scroll FOLDER, import FOLDER FILE, or drain FOLDER URL USERNAME < PASSWORD:
// uses the main window on a store and prints how long its event loop was away: median, 99th percentile and
// longest, in milliseconds.

#include "app/accountsession.h"
#include "app/jobs/importexportjob.h"
#include "app/profile/profilepaths.h"
#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "sync/sql/connection.h"
#include "sync/store/accountrepository.h"
#include "tests/bench/eventloopmonitor.h"
#include "tests/bench/syncrunner.h"
#include "ui/mainwindow/mainwindow.h"

#include <QApplication>
#include <QScrollBar>
#include <QTableView>
#include <QTextStream>

#include <cstdlib>

using namespace daybook;

namespace {

constexpr QSize windowSize(1000, 700);
constexpr Milliseconds keyInterval(150); ///< somebody who types fast
constexpr Milliseconds lookInterval(50);
constexpr Milliseconds openingTime(500); ///< the first paint is P3
constexpr int scrollSteps = 4'000;
constexpr Milliseconds saveInterval(200);
constexpr int offeredCategories = 200;

/// One account in the main window, as the app wires them, without its service.
class Scene final : public QObject
{
public:
    explicit Scene(const QString &dataFolder) : m_folder(dataFolder), m_window(m_clock) {}

    Result<void> showCurrent()
    {
        auto connection = Connection::open(m_folder.databasePath());
        if (!connection)
            return connection.error();
        const auto account = AccountRepository(**connection).current();
        return account ? show(*account) : account.error();
    }

    Result<void> show(const Account &account)
    {
        CredentialPlace nowhere;
        auto session = AccountSession::open(m_folder, account, nowhere, m_clock, m_random);
        if (!session)
            return session.error();
        m_session = std::move(*session);
        connect(m_session.get(), &AccountSession::factsChanged, this,
                [this] { m_window.setFacts(m_session->facts()); });
        m_window.setEntryModel(&model());
        m_window.setFacts(m_session->facts());
        m_window.resize(windowSize);
        m_window.show();
        return {};
    }

    EntryTableModel &model() { return m_session->model(); }
    AccountSession &session() { return *m_session; }
    QTableView &table() { return *m_window.findChild<QTableView *>(); }

private:
    DataFolder m_folder;
    SystemClock m_clock;
    SystemRandom m_random;
    MainWindow m_window;
    std::unique_ptr<AccountSession> m_session;
};

int fail(const Error &error)
{
    QTextStream(stderr) << error.detail << Qt::endl;
    return EXIT_FAILURE;
}

int finish(const Heartbeat &heart)
{
    const Durations &waits = heart.waits();
    QTextStream(stdout) << waits.median() << ' ' << waits.percentile(99) << ' ' << waits.percentile(100)
                        << Qt::endl;
    return EXIT_SUCCESS;
}

/// Words of fillEntries() that are in every entry, in some, in one and in none, letter by letter.
QStringList typedTexts()
{
    QStringList texts;
    for (const char *search :
         {"measured", "morning number", "category 7", "number 77777", "xylophone", "m"}) {
        const QString text = QLatin1String(search);
        for (qsizetype length = 1; length <= text.size(); ++length)
            texts.append(text.left(length));
        texts.append(QString());
    }
    return texts;
}

int search(Scene &scene)
{
    Heartbeat heart;
    QTimer keys;
    QStringList texts = typedTexts();
    QObject::connect(&keys, &QTimer::timeout, &scene, [&] {
        if (texts.isEmpty())
            return QApplication::quit();
        EntryFilter filter;
        filter.search = texts.takeFirst();
        scene.model().setFilter(filter);
    });
    QTimer::singleShot(openingTime, &scene, [&] {
        heart.start();
        keys.start(keyInterval);
    });
    QApplication::exec();
    return finish(heart);
}

/// From the newest entry to the oldest one, once all of them are counted.
int scroll(Scene &scene)
{
    Heartbeat heart;
    QTimer steps;
    int rows = 0;
    int step = 0;
    QObject::connect(&steps, &QTimer::timeout, &scene, [&] {
        QScrollBar &bar = *scene.table().verticalScrollBar();
        const bool grows = std::exchange(rows, scene.model().rowCount()) != scene.model().rowCount();
        if (step == 0 && grows) {
            steps.setInterval(std::chrono::seconds(1));
            return;
        }
        steps.setInterval(0);
        if (step > scrollSteps)
            return QApplication::quit();
        bar.setValue(static_cast<int>(qint64(bar.maximum()) * step++ / scrollSteps));
    });
    QTimer::singleShot(openingTime, &scene, [&] {
        heart.start();
        steps.start(lookInterval);
    });
    QApplication::exec();
    return finish(heart);
}

/// While a file comes in, somebody goes on saving.
int import(Scene &scene, const QStringList &words)
{
    Heartbeat heart;
    FileWork files{DataFolder(words.at(2))};
    AccountStore &store = scene.session().store();
    QObject::connect(&files, &FileWork::entriesAdded, &scene, [&] {
        scene.session().nudge();
        [[maybe_unused]] const auto categories = store.categories(offeredCategories);
    });
    QObject::connect(&files, &FileWork::imported, &scene, [](const ImportReport &report) {
        QApplication::exit(report.error ? fail(*report.error) : EXIT_SUCCESS);
    });
    QTimer saves;
    QObject::connect(&saves, &QTimer::timeout, &scene, [&store] {
        if (const auto saved = store.addEntry({}); !saved)
            QApplication::exit(fail(saved.error()));
    });
    QTimer::singleShot(openingTime, &scene, [&] {
        heart.start();
        saves.start(saveInterval);
        files.importFile(store.account().id, {words.at(3), {}, true, true});
    });
    const int failed = QApplication::exec();
    return failed != 0 ? failed : finish(heart);
}

int drain(Scene &scene, const QStringList &words)
{
    Heartbeat heart;
    Drain drain{DataFolder(words.at(2))};
    QObject::connect(&drain, &Drain::signedIn, &scene, [&](const Account &account) {
        if (const auto shown = scene.show(account); !shown)
            QApplication::exit(fail(shown.error()));
        QObject::connect(&drain, &Drain::entriesChanged, &scene.session(), &AccountSession::entriesChanged);
        QTimer::singleShot(openingTime, &scene, [&heart] { heart.start(); });
    });
    QObject::connect(&drain, &Drain::finished, &scene, [](const Result<QByteArray> &line) {
        QApplication::exit(line ? EXIT_SUCCESS : fail(line.error()));
    });
    drain.start(words.at(3), words.at(4), QTextStream(stdin).readLine());
    const int failed = QApplication::exec();
    return failed != 0 ? failed : finish(heart);
}

} // namespace

int main(int count, char **arguments)
{
    const QApplication application(count, arguments);
    const QStringList words = QApplication::arguments();
    const QString measure = words.value(1);
    Scene scene(words.value(2));
    if (measure == QLatin1String("drain") && words.size() == 5)
        return drain(scene, words);
    const bool isImport = measure == QLatin1String("import") && words.size() == 4;
    if (!isImport &&
        (words.size() != 3 || (measure != QLatin1String("search") && measure != QLatin1String("scroll"))))
        return fail(
            {ErrorKind::InvalidArgument,
             QStringLiteral(
                 "usage: daybook-bench-stalls search|scroll FOLDER | import FOLDER FILE | drain FOLDER URL "
                 "USERNAME")});
    if (const auto shown = scene.showCurrent(); !shown)
        return fail(shown.error());
    if (isImport)
        return import(scene, words);
    return measure == QLatin1String("search") ? search(scene) : scroll(scene);
}
