#include "app/desktop/workspace.h"

#include "app/controllers/account/accountcontroller.h"
#include "app/controllers/backupscheduler.h"
#include "ui/mainwindow/leaveconfirmation.h"

#include <QFileInfo>

namespace daybook {

Workspace::ShownEntries::ShownEntries(MainWindow &window, EntryTableModel &model) : m_window(window)
{
    window.setEntryModel(&model);
}

Workspace::ShownEntries::~ShownEntries() { m_window.setEntryModel(nullptr); }

Workspace::Workspace(const Services &services)
    : m_session(services.database, services.clock),
      m_window(services.window),
      m_shownEntries(m_window, m_session.model()),
      m_edits(m_session, m_window),
      m_download(m_session, m_window),
      m_context{services.paths,
                services.preferences,
                services.database,
                m_session,
                m_session.store(),
                m_edits,
                m_download,
                m_window,
                m_window.windowActions(),
                m_window.state(),
                m_window.pages(),
                m_window.message()},
      m_drafts(m_context),
      m_entries(m_context),
      m_conflicts(m_context, m_entries.entryActions()),
      m_undo(m_context),
      m_recentlyDeleted(m_context),
      m_trackers(m_context),
      m_days(m_context),
      m_recurrences(m_context),
      m_settings(m_context, services.backups),
      m_importExport(m_context),
      m_reports(m_context),
      m_fieldComparisons(m_context, m_reports),
      m_backups(m_context),
      m_comparison(m_context),
      m_credentials(m_context, services.clock, services.accounts),
      m_signOut(m_context, services.accounts),
      m_inspector(m_context, m_entries, services.diagnostics),
      m_secondDevice(services.paths)
{
    services.backups.setAccount(m_session.account());
    connectWindow();
    connect(&m_session.model(), &EntryTableModel::readFailed, &m_session, &AccountSession::storeFailed);
    connect(&m_importExport, &ImportExportController::imported, this, [this](const RecordId &trackerId) {
        m_trackers.readTrackers();
        m_window.pages().activatePage(Destination::forTracker(trackerId));
    });
    connect(&m_settings, &SettingsController::accountSettingsSaved, &m_trackers,
            &TrackerController::readTrackers);
    connect(&services.backups, &BackupScheduler::recordsRestored, this,
            [this, accounts = &services.accounts](const Account &owner) {
                m_session.database().internals().reloadRecords();
                if (!owner.isLocalOnly())
                    return;
                accounts->updateLocalEntryCount();
                accounts->promptAboutLocalData();
            });
    connect(&services.accounts, &AccountController::moveConfirmed, this,
            [this, accounts = &services.accounts](const QList<AccountId> &sources) {
                m_download.runAfterDownload([accounts, sources] { accounts->moveLocalEntries(sources); });
            });
    connect(&m_inspector, &InspectorController::secondDeviceRequested, this, &Workspace::openSecondDevice);
    // A remaining profile may have unsynced changes. Its window opens after the main window.
    if (QFileInfo::exists(services.paths.secondDevicePath(m_session.account().id)))
        QTimer::singleShot(0, this, &Workspace::openSecondDevice);
}

Workspace::~Workspace() { m_window.leaveConfirmation().setPendingWorkSource({}); }

void Workspace::connectWindow()
{
    LeaveConfirmation *confirmation = &m_window.leaveConfirmation();
    confirmation->setPendingWorkSource([this] { return pendingWork(); });
    connect(&m_secondDevice, &SecondDevice::stateChanged, confirmation,
            &LeaveConfirmation::dismissIfOutdated);

    connect(&m_window.pages(), &PageArea::sampleDataRequested, this, [this] {
        if (const auto opened = m_sampleWindow.open(); !opened)
            m_window.message().showError(opened.error());
    });

    const auto connectInspector = [this] { m_inspector.setInspector(m_window.inspector()); };
    if (m_window.hasInspector())
        connectInspector();
    else
        connect(&m_window, &MainWindow::inspectorCreated, &m_inspector, connectInspector);
}

PendingWork Workspace::pendingWork() const
{
    QStringList warnings;
    if (m_edits.isBusy())
        warnings << tr("A bulk change is still running. The remaining entries will not be changed.");
    warnings << m_importExport.pendingWorkWarning();
    if (const auto count = static_cast<int>(m_secondDevice.unsyncedCount()); count > 0)
        warnings << tr("The second device has %Ln unsynced change(s).", nullptr, count);
    if (m_window.state().status().isTemporaryProfile) {
        // The window's status is throttled, so its count may be outdated.
        if (const auto count = static_cast<int>(m_session.viewState().queue.unfinished()); count > 0)
            warnings << tr("%Ln unsynced change(s) in a temporary profile will be lost.", nullptr, count);
    }
    return {warnings, m_entries.hasUnsavedEdit() || m_days.hasUnsavedEdit() ||
                          m_recurrences.hasUnsavedEdit() || m_drafts.hasUnsavedDraft()};
}

void Workspace::openSecondDevice()
{
    if (const auto opened = m_secondDevice.open(m_session.database()); !opened)
        m_window.message().showError(opened.error());
}

} // namespace daybook
