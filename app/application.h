#pragma once

#include "app/jobs/accounttransferjob.h"
#include "app/jobs/bulkeditjob.h"
#include "app/jobs/diagnostics.h"
#include "app/jobs/importexportjob.h"
#include "app/jobs/trendloader.h"
#include "app/platform/notifier.h"
#include "app/platform/singleinstance.h"
#include "app/preferences.h"
#include "app/profile/profilepaths.h"
#include "app/sessioncontroller.h"
#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "ui/mainwindow/mainwindow.h"

#include <QObject>

#include <optional>

namespace daybook {

/// The composition root: makes the parts and connects what the window asks for with who does it. Holds no
/// rule.
/// **Thread:** the window's.
class Application final : public QObject
{
    Q_OBJECT

public:
    explicit Application(ProfilePaths paths, QObject *parent = nullptr);
    ~Application() override;

    /// Opens the store and shows the window. The error says why there is nothing to show.
    Result<void> start();

    MainWindow &window() { return m_window; }
    SessionController &sessions() { return m_sessions; }
    const Clock &clock() const { return m_clock; }

    SingleInstance &singleInstance() { return m_singleInstance; }

    /// How the event loop ends when the person wants the damaged store rescued: nobody may have it open then.
    static constexpr int recoveryExitCode = 100;

private:
    void connectWindow();
    void connectAccounts();
    void connectChart();
    void connectDiagnostics();
    void connectFiles();
    void connectBulk();
    void connectSingleInstance();
    void connectDesktop();
    void connectSession();
    void updateViewState();
    void updateLocalEntryCount();
    void offerLocalData();
    void updateCategories();
    void reload();
    void updateDetails();
    void setTheme(Theme theme);
    void setFaults(const QStringList &texts);
    Diagnostics::Context diagnosticsContext();
    void add(const EntryFields &fields);
    void edit(const EntryEdit &edit);
    void decide(const ConflictResolution &decision);
    void remove(const QList<ClientEntryId> &ids);
    void change(qsizetype entries, const BulkEditJob::Work &work);
    void retry(const ClientEntryId &id);
    void retryCause(const QString &errorCode);
    void showErrorIfFailed(const Result<void> &done); ///< the person, if it failed
    void handleSignOutError(const Error &error);
    void offerRecovery(const Error &error);

    ProfilePaths m_paths;
    Preferences m_preferences;
    SystemClock m_clock;
    SystemRandom m_random;
    SingleInstance m_singleInstance;
    SessionController m_sessions;
    Diagnostics m_diagnostics;
    AccountTransferJob m_accountTransfer;
    ImportExportJob m_importExport;
    BulkEditJob m_bulkEdit;
    UndoHistory m_historyBeforeImport; ///< what is done while it runs is taken back first
    TrendLoader m_trendLoader;
#ifdef DAYBOOK_NOTIFICATIONS
    Notifier m_notifier;
#endif
    bool m_isRecoveryOffered = false;
    qint64 m_localEntryCount = 0; ///< that belong to no account
    /// Of AccountTransferJob, while somebody signs out who has confirmed that what is unsynced is given up.
    std::optional<int> m_leaving;
    std::optional<ClientEntryId> m_detailsId; ///< the entry of the Why? panel
    MainWindow m_window;                      ///< goes first, while the model it shows is alive
};

} // namespace daybook
