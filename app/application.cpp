#include "app/application.h"

#include "ui/diagnostics/databaseerrordialog.h"
#include "ui/importexport/importexportcontroller.h"
#include "ui/networklab/networklabdialog.h"
#include "ui/presentation/errortext.h"

#include <QCoreApplication>
#include <QTimer>

#include <utility>

namespace daybook {

namespace {

constexpr int offeredCategories = 200;
/// How soon those that came from other computers are offered, however many entries come.
constexpr std::chrono::seconds categoriesInterval(1);

} // namespace

Application::Application(DataFolder folder, QObject *parent)
    : QObject(parent),
      m_folder(std::move(folder)),
      m_preferences(m_folder),
      m_sessions(m_folder, m_preferences, m_clock, m_random),
      m_diagnostics(m_folder.databasePath()),
      m_handover(m_folder),
      m_files(m_folder),
      m_bulk(m_folder),
      m_trends(m_folder.databasePath()),
      m_window(m_clock)
{
    connectWindow();
    connectAccounts();
    connectChart();
    connectDiagnostics();
    connectFiles();
    connectBulk();
    connectDesktop();
    connect(&m_sessions, &SessionController::sessionAboutToClose, this, [this] {
        m_explained.reset();
        m_handover.stopAdopting();
        m_files.stop();
        m_bulk.stop();
        m_window.setCategories({});
        m_window.setEntryModel(nullptr);
    });
    connect(&m_sessions, &SessionController::sessionOpened, this, &Application::connectSession);
    connect(&m_sessions, &SessionController::untrusted, &m_window, &MainWindow::askAboutCertificate);
    connect(&m_sessions, &SessionController::signInFailed, &m_window, &MainWindow::signInFailed);
    connect(&m_sessions, &SessionController::failed, this, &Application::leavingFailed);
}

Application::~Application()
{
    if (m_leaving) { // as confirmed: else the next start would send it
        m_handover.finish();
        QCoreApplication::sendPostedEvents(this, QEvent::MetaCall);
    }
    m_window.setEntryModel(nullptr);
}

Result<void> Application::start()
{
    if (auto opened = m_sessions.openCurrent(); !opened)
        return opened;
    connectLink();
    m_window.setTheme(m_preferences.theme());
    m_window.setLanguage(m_preferences.language());
    m_window.setChart(m_preferences.isChartShown(), m_preferences.chartSpan());
    m_window.setArrangement(m_preferences.arrangement());
    m_window.show();
    m_handover.forgetWords();
    m_handover.purgeExpiredData();
    return {};
}

/// Once there is a session: others may have knocked already.
void Application::connectLink()
{
    connect(&m_link, &InstanceLink::nudged, this, [this] {
        const AccountId former = m_sessions.session()->account().id;
        tell(m_sessions.followCurrent());
        if (m_sessions.session()->account().id != former)
            tellWhatWaits();
        else if (m_localEntries > 0)
            showLeftHere(); // they may have moved
        m_sessions.session()->nudge();
        showCategories();
        showDetails();
    });
    connect(&m_link, &InstanceLink::raiseRequested, &m_window, &MainWindow::bringUp);
}

void Application::connectDesktop()
{
    connect(&m_window, &MainWindow::arranged, this,
            [this] { m_preferences.setArrangement(m_window.arrangement()); });
#ifdef DAYBOOK_NOTIFICATIONS
    connect(&m_window, &MainWindow::noticeChanged, &m_notifier, &Notifier::setText);
    connect(&m_notifier, &Notifier::chosen, &m_window, &MainWindow::bringUp);
#endif
}

void Application::connectWindow()
{
    connect(&m_window, &MainWindow::addEntryRequested, this, &Application::add);
    connect(&m_window, &MainWindow::editEntryRequested, this, &Application::edit);
    connect(&m_window, &MainWindow::decisionRequested, this, &Application::decide);
    connect(&m_window, &MainWindow::deleteEntriesRequested, this, &Application::remove);
    connect(&m_window, &MainWindow::retryRequested, this, &Application::retry);
    connect(&m_window, &MainWindow::retryCauseRequested, this, &Application::retryCause);
    connect(&m_window, &MainWindow::undoDeletionRequested, this,
            [this](const ClientEntryId &id) { tell(m_sessions.session()->store().undoDeletion(id)); });
    connect(&m_window, &MainWindow::sendAsNewRequested, this,
            [this](const ClientEntryId &id) { tell(m_sessions.session()->store().sendAsNew(id)); });
    connect(&m_window, &MainWindow::undoRequested, this,
            [this] { change(m_sessions.session()->store().undoState().undoEntries, &AccountStore::undo); });
    connect(&m_window, &MainWindow::redoRequested, this,
            [this] { change(m_sessions.session()->store().undoState().redoEntries, &AccountStore::redo); });
    connect(&m_window, &MainWindow::detailsRequested, this, [this](const std::optional<ClientEntryId> &id) {
        m_explained = id;
        showDetails();
    });
    connect(&m_window, &MainWindow::themeChosen, this, &Application::chooseTheme);
    connect(&m_window, &MainWindow::languageChosen, this,
            [this](Language language) { m_preferences.setLanguage(language); });
    connect(&m_window, &MainWindow::discardRequested, this,
            [this](const ClientEntryId &id) { tell(m_sessions.session()->store().discardChange(id)); });
    connect(&m_window, &MainWindow::syncNowRequested, this, [this] {
        if (SyncService *service = m_sessions.session()->service())
            service->syncNow();
    });
    connect(&m_window, &MainWindow::workOfflineRequested, &m_sessions, &SessionController::setWorkingOffline);
    connect(&m_window, &MainWindow::faultsRequested, this, &Application::setFaults);
}

void Application::connectChart()
{
    connect(&m_window, &MainWindow::trendRequested, this, [this](const std::optional<TrendRange> &range) {
        if (range)
            m_trends.read(m_sessions.session()->account().id, *range);
        else
            m_trends.stop();
    });
    connect(&m_trends, &TrendReader::trendRead, &m_window, &MainWindow::setTrend);
    connect(&m_window, &MainWindow::chartChosen, this,
            [this](bool isShown, TrendSpan span) { m_preferences.setChart(isShown, span); });
}

void Application::connectDiagnostics()
{
    DiagnosticsDialog &dialog = m_window.diagnostics();
    connect(&dialog, &DiagnosticsDialog::figuresRequested, this,
            [this] { m_diagnostics.readFigures(diagnosticsSubject()); });
    connect(&dialog, &DiagnosticsDialog::verifyRequested, &m_diagnostics, &Diagnostics::verify);
    connect(&dialog, &DiagnosticsDialog::saveReportRequested, this,
            [this](const QString &path) { m_diagnostics.saveReport(diagnosticsSubject(), path); });
    connect(&m_diagnostics, &Diagnostics::figuresRead, &dialog,
            [this, &dialog](AccountId account, const QList<DiagnosticFigure> &figures) {
                if (account == m_sessions.session()->account().id)
                    dialog.setFigures(figures);
            });
    connect(&m_diagnostics, &Diagnostics::verified, &dialog, &DiagnosticsDialog::setVerified);
    connect(&m_diagnostics, &Diagnostics::damageFound, this, [this](const Error &error) {
        m_isDamageTold = false; // somebody looked for it
        askAboutDamage(error);
    });
    connect(&m_diagnostics, &Diagnostics::reportSaved, &dialog, &DiagnosticsDialog::reportSaved);
    connect(&m_diagnostics, &Diagnostics::failed, &dialog, [&dialog](const Error &error) {
        const bool isOfReport = error.kind == ErrorKind::InvalidArgument; // it cannot be written there
        dialog.showError(isOfReport ? errorText(error) : readErrorText(error));
    });
}

void Application::connectFiles()
{
    FileDialogs &dialogs = m_window.files();
    connect(&dialogs, &FileDialogs::importRequested, this, [this](const ImportRequest &request) {
        if (request.writes)
            m_beforeImport = m_sessions.session()->store().takeHistory();
        m_files.importFile(m_sessions.session()->account().id, request);
    });
    connect(&dialogs, &FileDialogs::exportRequested, this,
            [this](const QString &path) { m_files.exportTo(m_sessions.session()->account().id, path); });
    connect(&dialogs, &FileDialogs::stopRequested, &m_files, &FileWork::stop);
    connect(&m_files, &FileWork::importProgressed, &dialogs, &FileDialogs::setImportProgress);
    connect(&m_files, &FileWork::imported, &dialogs, &FileDialogs::setImportReport);
    connect(&m_files, &FileWork::imported, this, [this](const ImportReport &report, AccountId account) {
        if (!report.isWritten)
            return;
        UndoHistory history = std::exchange(m_beforeImport, {});
        if (!report.changes.isEmpty())
            history.record(IntentKind::Import, report.changes);
        if (m_sessions.session()->account().id == account)
            m_sessions.session()->store().giveHistory(history);
    });
    connect(&m_files, &FileWork::exportProgressed, &dialogs, &FileDialogs::setExportProgress);
    connect(&m_files, &FileWork::exported, &dialogs, &FileDialogs::exported);
    connect(&m_files, &FileWork::exportFailed, &dialogs, &FileDialogs::exportFailed);
    connect(&m_files, &FileWork::entriesAdded, this, &Application::readAnew);
}

void Application::connectBulk()
{
    connect(&m_bulk, &BulkWork::progressed, this, &Application::readAnew);
    connect(&m_bulk, &BulkWork::done, this,
            [this](AccountId account, const UndoHistory &history, const Result<void> &outcome) {
                showFacts();
                if (m_sessions.session()->account().id != account)
                    return;
                m_sessions.session()->store().giveHistory(history);
                readAnew();
                tell(outcome);
            });
}

/// Many entries changed behind the session's back.
void Application::readAnew()
{
    m_sessions.session()->nudge(AttemptTrigger::NewOperation);
    showCategories();
}

Diagnostics::Subject Application::diagnosticsSubject()
{
    AccountSession *session = m_sessions.session();
    return {session->account().id,
            session->service() ? session->service()->facts().clockDifference : std::nullopt};
}

void Application::connectSession()
{
    AccountSession *session = m_sessions.session();
    connect(session, &AccountSession::factsChanged, this, &Application::showFacts);
    connect(session, &AccountSession::storeFailed, &m_window, &MainWindow::syncFailed);
    connect(session, &AccountSession::storeFailed, this, &Application::askAboutDamage);
    connect(&session->model(), &EntryTableModel::readFailed, this, &Application::askAboutDamage);
    connect(session, &AccountSession::factsChanged, &m_trends, &TrendReader::readAgainSoon);
    connect(session, &AccountSession::entriesChanged, this, [this](const QList<ClientEntryId> &ids) {
        if (m_explained && ids.contains(*m_explained))
            showDetails();
    });
    connect(session, &AccountSession::faultHit, &m_window, [this](const FaultHit &hit) {
        m_window.networkLab().addHit(hit.at, hit.request, hit.operationId, hit.fault);
    });
    auto *categories = new QTimer(session);
    categories->setSingleShot(true);
    categories->setInterval(categoriesInterval);
    connect(categories, &QTimer::timeout, this, &Application::showCategories);
    connect(session, &AccountSession::entriesChanged, categories, [categories] {
        if (!categories->isActive())
            categories->start();
    });
    m_window.setEntryModel(&session->model());
    showCategories();
    showLeftHere();
    if (m_window.diagnostics().isVisible())
        m_diagnostics.readFigures(diagnosticsSubject());
}

void Application::tell(const Result<void> &done)
{
    if (done)
        return;
    m_window.requestFailed(done.error());
    askAboutDamage(done.error());
}

/// Once. What is typed stays, and can be copied first.
void Application::askAboutDamage(const Error &error)
{
    if (error.kind != ErrorKind::StoreCorrupt || std::exchange(m_isDamageTold, true))
        return;
    auto *problem = new StoreProblem(error, m_folder.path(), &m_window);
    problem->setAttribute(Qt::WA_DeleteOnClose);
    connect(problem, &StoreProblem::finished, this, [problem] {
        if (problem->remedy() == StoreProblem::Remedy::Rescue)
            QCoreApplication::exit(rescueWanted);
    });
    problem->open();
}

void Application::showFacts()
{
    WindowFacts facts = m_sessions.session()->facts();
    facts.localEntries = m_localEntries;
    facts.isChangingMany = m_bulk.isBusy();
    if (m_window.isSigningOut())
        if (const auto unanswered = m_sessions.session()->store().unansweredCount())
            facts.unanswered = *unanswered;
    m_window.setFacts(facts);
}

/// Only who is signed in can take them along, and a start does not wait until a million are counted.
void Application::showLeftHere()
{
    m_localEntries = 0;
    if (!m_sessions.session()->account().isLocalOnly())
        if (const auto left = leftHere(m_folder)) {
            m_localEntries = left->localEntries;
            if (m_localEntries <
                m_preferences.entriesKeptApart()) // some moved: others that come are asked about
                m_preferences.setEntriesKeptApart(m_localEntries);
        }
    showFacts();
}

void Application::showCategories()
{
    if (const auto categories = m_sessions.session()->store().categories(offeredCategories))
        m_window.setCategories(*categories);
}

void Application::showDetails()
{
    const auto details = m_explained ? m_sessions.session()->store().details(*m_explained)
                                     : Result<EntryDetails>(Error{ErrorKind::NotFound, {}});
    if (details || details.error().kind == ErrorKind::NotFound)
        m_window.setDetails(details ? std::optional(*details) : std::nullopt);
}

void Application::chooseTheme(Theme theme)
{
    applyTheme(theme);
    m_window.setTheme(theme);
    m_preferences.setTheme(theme);
}

void Application::setFaults(const QStringList &texts)
{
    QList<Fault> faults;
    for (const QString &text : texts) {
        const auto fault = Fault::fromText(text);
        if (!fault) {
            m_window.networkLab().showError(fault.error().detail);
            return;
        }
        faults.append(*fault);
    }
    m_sessions.session()->setFaults(faults);
}

} // namespace daybook
