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
    explicit Application(DataFolder folder, QObject *parent = nullptr);
    ~Application() override;

    /// Opens the store and shows the window. The error says why there is nothing to show.
    Result<void> start();

    MainWindow &window() { return m_window; }
    SessionController &sessions() { return m_sessions; }
    const Clock &clock() const { return m_clock; }

    InstanceLink &instanceLink() { return m_link; }

    /// How the event loop ends when the person wants the damaged store rescued: nobody may have it open then.
    static constexpr int rescueWanted = 100;

private:
    void connectWindow();
    void connectAccounts();
    void connectChart();
    void connectDiagnostics();
    void connectFiles();
    void connectBulk();
    void connectLink();
    void connectDesktop();
    void connectSession();
    void showFacts();
    void showLeftHere();
    void tellWhatWaits();
    void showCategories();
    void readAnew();
    void showDetails();
    void chooseTheme(Theme theme);
    void setFaults(const QStringList &texts);
    Diagnostics::Subject diagnosticsSubject();
    void add(const EntryFields &fields);
    void edit(const EntryEdit &edit);
    void decide(const ConflictDecision &decision);
    void remove(const QList<ClientEntryId> &ids);
    void change(qsizetype entries, const BulkWork::Work &work);
    void retry(const ClientEntryId &id);
    void retryCause(const QString &errorCode);
    void tell(const Result<void> &done); ///< the person, if it failed
    void leavingFailed(const Error &error);
    void askAboutDamage(const Error &error);

    DataFolder m_folder;
    Preferences m_preferences;
    SystemClock m_clock;
    SystemRandom m_random;
    InstanceLink m_link;
    SessionController m_sessions;
    Diagnostics m_diagnostics;
    HandoverWork m_handover;
    FileWork m_files;
    BulkWork m_bulk;
    UndoHistory m_beforeImport; ///< what is done while it runs is taken back first
    TrendReader m_trends;
#ifdef DAYBOOK_NOTIFICATIONS
    Notifier m_notifier;
#endif
    bool m_isDamageTold = false;
    qint64 m_localEntries = 0; ///< that belong to no account
    /// Of HandoverWork, while somebody signs out who has confirmed that what is unsynced is given up.
    std::optional<int> m_leaving;
    std::optional<ClientEntryId> m_explained; ///< the entry of the Why? panel
    MainWindow m_window;                      ///< goes first, while the model it shows is alive
};

} // namespace daybook
