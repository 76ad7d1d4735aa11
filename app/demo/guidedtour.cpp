#include "app/demo/guidedtour.h"

#include "app/application.h"
#include "sync/client/auth/credentialstore.h"
#include "sync/client/network/requestbuilder.h"
#include "sync/protocol/messages.h"
#include "ui/entries/entrybrowser.h"
#include "ui/networklab/networklabdialog.h"
#include "ui/presentation/syncbadge.h"

#include <QAbstractButton>
#include <QAction>
#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPixmap>
#include <QScopedValueRollback>

#include <array>
#include <cstdio>

namespace daybook {

namespace {

constexpr auto tourTimeout = std::chrono::seconds(60);
constexpr QSize screenshotSize(1200, 720);
/// Also the object name of the fault's button in the Network Lab.
constexpr QLatin1StringView loseResponseFault("lose-reply,times=1");

struct Sample
{
    const char *value;
    const char *tracker;
    const char *note;
};

constexpr std::array samples = {
    Sample{"72.4", "Weight", "before breakfast"},
    Sample{"12.5", "Expenses", "lunch"},
    Sample{"7.5", "Sleep", "woke up once"},
};

void sendKey(QWidget *widget, Qt::Key key, const QString &text = {})
{
    QKeyEvent down(QEvent::KeyPress, key, Qt::NoModifier, text);
    QCoreApplication::sendEvent(widget, &down);
    QKeyEvent up(QEvent::KeyRelease, key, Qt::NoModifier, text);
    QCoreApplication::sendEvent(widget, &up);
}

void sendText(QWidget *widget, const QString &text)
{
    for (const QChar c : text)
        sendKey(widget, Qt::Key_unknown, c);
}

} // namespace

GuidedTour::GuidedTour(Application &application, QString screenshotPath, QObject *parent)
    : QObject(parent),
      m_application(application),
      m_screenshotPath(std::move(screenshotPath)),
      m_out(stdout)
{
    m_timeout.setSingleShot(true);
    connect(&m_timeout, &QTimer::timeout, this, [this] {
        printLine(QStringLiteral("The tour timed out."));
        finish(false);
    });
}

GuidedTour::~GuidedTour() = default;

void GuidedTour::start()
{
    AccountSession *session = m_application.sessions().session();
    if (!session->service()) {
        printLine(QStringLiteral("The tour requires a signed-in account."));
        finish(false);
        return;
    }
    m_timeout.start(tourTimeout);
    m_application.window().resize(screenshotSize);
    m_application.window().showPage({Destination::Page::AllEntries});
    connect(session, &AccountSession::recordsChanged, this, &GuidedTour::printStates);
    connect(session, &AccountSession::recordsChanged, this, &GuidedTour::checkDrained, Qt::QueuedConnection);
    connect(&m_application.window(), &MainWindow::addEntryRequested, this, &GuidedTour::saveNext,
            Qt::QueuedConnection);
    goOffline();
}

void GuidedTour::printLine(const QString &line) { m_out << line << Qt::endl; }

void GuidedTour::goOffline()
{
    printLine(QStringLiteral("Working offline. Saving three entries:"));
    auto *workOffline = m_application.window().findChild<QAction *>(QStringLiteral("workOfflineAction"));
    if (!workOffline->isChecked()) // The profile may have been left in offline mode.
        workOffline->trigger();
    saveNext();
}

void GuidedTour::saveNext()
{
    if (m_ids.size() == static_cast<qsizetype>(samples.size())) {
        goOnline();
        return;
    }
    const Sample &sample = samples[static_cast<size_t>(m_ids.size())];
    MainWindow &window = m_application.window();
    auto *tracker = window.findChild<QLineEdit *>(QStringLiteral("quickEntryCategory"));
    tracker->setText(QString::fromLatin1(sample.tracker));
    auto *value = window.findChild<QLineEdit *>(QStringLiteral("quickEntryValue"));
    sendText(value, QLocale().toString(0.5).contains(QLatin1Char(','))
                        ? QString::fromLatin1(sample.value).replace(QLatin1Char('.'), QLatin1Char(','))
                        : QString::fromLatin1(sample.value));
    sendText(window.findChild<QWidget *>(QStringLiteral("quickEntryNote")), QString::fromLatin1(sample.note));
    const QScopedValueRollback saving(m_isSaving, true);
    const qsizetype savedCount = m_ids.size();
    sendKey(value, Qt::Key_Return);
    if (m_ids.size() ==
        savedCount) // Confirms a value that differs greatly from the account's earlier values.
        sendKey(value, Qt::Key_Return);
}

void GuidedTour::goOnline()
{
    printLine(QStringLiteral("Going online. The Network Lab drops the response to the first request:"));
    m_isOnline = true;
    m_application.window().networkLab().findChild<QAbstractButton *>(loseResponseFault)->click();
    m_application.window().findChild<QAction *>(QStringLiteral("workOfflineAction"))->trigger();
}

void GuidedTour::printStates(const QList<RecordId> &ids)
{
    for (const RecordId &id : ids) {
        if (m_isSaving && !m_ids.contains(id))
            m_ids.append(id);
        const auto entry = m_application.sessions().session()->store().entry(id);
        if (!entry || !m_ids.contains(id))
            continue;
        const QString description = badgeToolTip(entry->sync, m_application.clock().now());
        if (m_lastState.value(id) == description)
            continue;
        m_lastState[id] = description;
        printLine(QStringLiteral("  entry %1 (%2 %3): %4")
                      .arg(m_ids.indexOf(id) + 1)
                      .arg(entry->fields.value.toString(), entry->fields.category, description));
    }
}

void GuidedTour::checkDrained()
{
    if (!m_isOnline)
        return;
    const auto summary = m_application.sessions().session()->store().queueSummary();
    if (!summary || summary->unfinished() > 0)
        return;
    m_isOnline = false;
    printAttempts();
    verifyOnServer();
}

void GuidedTour::printAttempts()
{
    printLine(QStringLiteral("Attempts:"));
    const EntryStore &store = m_application.sessions().session()->store();
    for (const RecordId &id : m_ids) {
        const auto operations = store.operations(id);
        for (const Operation &operation : operations ? *operations : QList<Operation>()) {
            const auto attempts = store.attempts(operation);
            for (const Attempt &attempt : attempts ? *attempts : QList<Attempt>()) {
                printLine(QStringLiteral("  entry %1: operation %2, attempt %3: %4%5")
                              .arg(m_ids.indexOf(id) + 1)
                              .arg(operation.id.toString())
                              .arg(attempt.number)
                              .arg(attempt.result ? QString(name(*attempt.result)) : QString(),
                                   attempt.replayed
                                       ? QStringLiteral(" (the server replayed its stored response)")
                                       : QString()));
                if (attempt.replayed) {
                    ++m_replayedCount;
                    selectEntry(id);
                }
            }
        }
    }
}

/// Selects the entry, so that the screenshot shows its sync details.
void GuidedTour::selectEntry(const RecordId &id)
{
    m_application.window().findChild<EntryBrowser *>()->revealEntry(id);
    m_application.window().findChild<QAction *>(QStringLiteral("syncDetailsAction"))->setChecked(true);
}

void GuidedTour::verifyOnServer()
{
    printLine(QStringLiteral("Reading the entries from the server:"));
    auto *credentials = new CredentialStore(m_application.sessions().session()->credentials(), this);
    credentials->load([this](const Result<std::optional<TokenPair>> &loaded) {
        if (loaded && *loaded) {
            fetchNextEntry((*loaded)->accessToken);
            return;
        }
        printLine(QStringLiteral("Cannot load the session tokens."));
        finish(false);
    });
}

void GuidedTour::fetchNextEntry(const QString &accessToken)
{
    if (m_fetchedCount == m_ids.size()) {
        printLine(QStringLiteral("%1 entries on the server, %2 of them replayed.")
                      .arg(m_foundCount)
                      .arg(m_replayedCount));
        finish(m_foundCount == static_cast<int>(samples.size()) && m_replayedCount == 1);
        return;
    }
    const RecordId id = m_ids[m_fetchedCount++];
    const Account &account = m_application.sessions().session()->account();
    m_call = m_network.sendForAccount(readRecordRequest(account, entryCollection(), id, accessToken),
                                      [this, id, accessToken](const TransportReply &reply) {
                                          printServerEntry(id, reply);
                                          QMetaObject::invokeMethod(
                                              this, [this, accessToken] { fetchNextEntry(accessToken); },
                                              Qt::QueuedConnection);
                                      });
}

void GuidedTour::printServerEntry(const RecordId &id, const TransportReply &reply)
{
    const auto entry = reply.status == 200 ? decodeRecord(entryCollection(), reply.body) : std::nullopt;
    if (!entry) {
        printLine(QStringLiteral("  %1: HTTP %2").arg(id.toString()).arg(reply.status));
        return;
    }
    ++m_foundCount;
    const EntryFields fields = EntryFields::from(entry->fields);
    printLine(QStringLiteral("  %1: %2 %3, version %4")
                  .arg(id.toString(), fields.value.toString(), fields.category)
                  .arg(entry->version));
}

void GuidedTour::finish(bool success)
{
    if (m_isFinished)
        return;
    m_isFinished = true;
    m_timeout.stop();
    // Let the window update before taking the screenshot.
    QTimer::singleShot(std::chrono::milliseconds(300), this, [this, success] {
        QDir().mkpath(QFileInfo(m_screenshotPath).absolutePath());
        const bool written = m_application.window().grab().save(m_screenshotPath);
        printLine(written ? QStringLiteral("Screenshot: %1").arg(m_screenshotPath)
                          : QStringLiteral("Cannot write the screenshot to %1").arg(m_screenshotPath));
        Q_EMIT finished(success && written);
    });
}

} // namespace daybook
