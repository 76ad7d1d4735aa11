#include "app/desktop/workspace.h"

#include "app/controllers/account/accountcontroller.h"
#include "ui/mainwindow/mainwindow.h"

#include <QFileInfo>

namespace daybook {

Workspace::Workspace(const Services &services, QObject *parent)
    : QObject(parent),
      m_session(services.database, services.clock),
      m_window(services.window),
      m_entries(m_session, m_window),
      m_trackers(m_session, m_window, m_entries, services.preferences),
      m_days(m_session.store(), m_window, m_entries),
      m_recurrences(m_session.store(), m_window, m_entries),
      m_settings(m_session.store(), m_window, services.preferences, services.backups),
      m_importExport(services.paths, m_session, m_window),
      m_reports(m_session.store(), m_window),
      m_correlations(m_session.store().handle(), m_window, m_reports),
      m_backups(services.paths, m_session, m_window, services.backups),
      m_conversion(services.paths, m_window),
      m_comparison(m_session, m_window),
      m_credentials(services.clock, services.database, m_session.store(), m_window, services.accounts),
      m_signOut(m_session, m_window, services.accounts),
      m_inspector(m_session, m_window, m_entries, services.diagnostics),
      m_secondDevice(services.paths)
{
    m_window.setPendingWorkSource([this] { return pendingWork(); });
    connect(&m_session.model(), &EntryTableModel::readFailed, this, &Workspace::storeFailed);
    connect(&m_entries, &EntryController::storeFailed, this, &Workspace::storeFailed);
    connect(&m_importExport, &ImportExportController::imported, this, [this](const RecordId &trackerId) {
        m_trackers.readTrackers();
        m_window.showTracker(trackerId);
    });
    connect(&m_trackers, &TrackerController::storeFailed, this, &Workspace::storeFailed);
    connect(&m_settings, &SettingsController::storeFailed, this, &Workspace::storeFailed);
    connect(&m_inspector, &InspectorController::storeFailed, this, &Workspace::storeFailed);
    connect(&m_reports, &ReportController::storeFailed, this, &Workspace::storeFailed);
    connect(&m_settings, &SettingsController::accountSettingsSaved, &m_trackers,
            &TrackerController::readTrackers);
    connect(&m_backups, &BackupController::localRecordsRestored, this, [accounts = &services.accounts] {
        accounts->updateLocalEntryCount();
        accounts->promptAboutLocalData();
    });
    connect(&m_backups, &BackupController::conversionRequested, &m_conversion,
            &ConversionController::convertFile);
    connect(&services.accounts, &AccountController::removalEnded, &m_conversion,
            &ConversionController::updateOffer);
    connect(&m_conversion, &ConversionController::converted, this,
            [this, accounts = &services.accounts](bool isComplete) {
                m_session.database().reloadRecords();
                accounts->updateLocalEntryCount();
                if (isComplete)
                    accounts->promptAboutLocalData();
            });
    connect(&m_inspector, &InspectorController::secondDeviceRequested, this, &Workspace::openSecondDevice);
    connect(&m_secondDevice, &SecondDevice::stateChanged, &m_window,
            &MainWindow::dismissOutdatedConfirmation);
    // A remaining profile may have unsynced changes. Its window opens after the main window.
    if (QFileInfo::exists(services.paths.secondDevicePath(m_session.account().id)))
        QTimer::singleShot(0, this, &Workspace::openSecondDevice);
}

Workspace::~Workspace() { m_window.setPendingWorkSource({}); }

PendingWork Workspace::pendingWork() const
{
    QStringList warnings;
    if (m_entries.isBulkEditRunning())
        warnings << tr("A bulk change is still running. The remaining entries will not be changed.");
    warnings << m_importExport.pendingWorkWarning();
    if (const auto count = static_cast<int>(m_secondDevice.unsyncedCount()); count > 0)
        warnings << tr("The second device has %Ln unsynced change(s).", nullptr, count);
    // The window's status is throttled, so its count may be outdated.
    const qint64 lostCount =
        m_window.state().status().isTemporaryProfile ? m_session.viewState().queue.unfinished() : 0;
    if (lostCount > 0)
        warnings << tr("%Ln unsynced change(s) in a temporary profile will be lost.", nullptr,
                       static_cast<int>(lostCount));
    return {warnings,
            m_entries.hasUnsavedEdit() || m_days.hasUnsavedEdit() || m_recurrences.hasUnsavedEdit()};
}

void Workspace::openSecondDevice()
{
    if (const auto opened = m_secondDevice.open(m_session.database()); !opened)
        m_window.showError(opened.error());
}

} // namespace daybook
