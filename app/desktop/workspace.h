#pragma once

#include "app/controllers/account/credentialcontroller.h"
#include "app/controllers/account/signoutcontroller.h"
#include "app/controllers/backupcontroller.h"
#include "app/controllers/diagnostics/comparisoncontroller.h"
#include "app/controllers/diagnostics/inspectorcontroller.h"
#include "app/controllers/entries/conflictcontroller.h"
#include "app/controllers/entries/daycontroller.h"
#include "app/controllers/entries/draftcontroller.h"
#include "app/controllers/entries/entrycontroller.h"
#include "app/controllers/entries/latechangecontroller.h"
#include "app/controllers/entries/recentlydeletedcontroller.h"
#include "app/controllers/entries/undocontroller.h"
#include "app/controllers/fieldcomparisoncontroller.h"
#include "app/controllers/importexportcontroller.h"
#include "app/controllers/recurrencecontroller.h"
#include "app/controllers/reportcontroller.h"
#include "app/controllers/settingscontroller.h"
#include "app/controllers/trackercontroller.h"
#include "app/desktop/samplewindow.h"
#include "app/desktop/seconddevice.h"

#include <QObject>

namespace daybook {

struct PendingWork;

/// Owns the session and the controllers of one open account, and through them its dialogs and background
/// jobs.
///
/// The constructor shows the account in the window. The destructor removes the account from the window,
/// dismisses the dialogs, and cancels the jobs and waits for their current batch. No result can therefore
/// reach the next account. Lives on the GUI thread.
class Workspace final : public QObject
{
    Q_OBJECT

public:
    /// The parts of the application that stay when the account changes. They must outlive the workspace.
    struct Services
    {
        const ProfilePaths &paths;
        const Clock &clock;
        Database &database;
        Preferences &preferences;
        MainWindow &window;
        AccountController &accounts;
        BackupScheduler &backups;
        Diagnostics &diagnostics;
    };

    /// Opens the current account of the database. A window has at most one workspace at a time.
    explicit Workspace(const Services &services);
    ~Workspace() override;

    AccountSession &session() { return m_session; }
    EditRunner &edits() { return m_edits; }
    ImportExportController &importExport() { return m_importExport; }
    ReportController &reports() { return m_reports; }
    SecondDevice &secondDevice() { return m_secondDevice; }

private:
    /// Shows the entries of a model in the window for as long as it exists.
    class ShownEntries
    {
    public:
        ShownEntries(MainWindow &window, EntryTableModel &model);
        ~ShownEntries();
        Q_DISABLE_COPY_MOVE(ShownEntries)

    private:
        MainWindow &m_window;
    };

    void connectWindow();
    PendingWork pendingWork() const;
    void openSecondDevice();

    AccountSession m_session;
    MainWindow &m_window;
    ShownEntries m_shownEntries; ///< Before the controllers, because it resets the window.
    EditRunner m_edits;
    DownloadWaiter m_download;
    ControllerContext m_context;
    DraftController m_drafts;
    EntryController m_entries;
    ConflictController m_conflicts;
    UndoController m_undo;
    LateChangeController m_lateChanges{m_context};
    RecentlyDeletedController m_recentlyDeleted;
    TrackerController m_trackers;
    DayController m_days;
    RecurrenceController m_recurrences;
    SettingsController m_settings;
    ImportExportController m_importExport;
    ReportController m_reports;
    FieldComparisonController m_fieldComparisons;
    BackupController m_backups;
    ComparisonController m_comparison;
    CredentialController m_credentials;
    SignOutController m_signOut;
    InspectorController m_inspector;
    SecondDevice m_secondDevice;
    SampleWindow m_sampleWindow;
};

} // namespace daybook
