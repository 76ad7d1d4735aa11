#include "app/controllers/settingscontroller.h"

#include "app/controllers/backupscheduler.h"
#include "app/controllers/preferences.h"
#include "app/platform/autostart.h"
#include "models/store/entrystore.h"
#include "ui/backup/backupfolderedit.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/presentation/errortext.h"

#include <QAction>

namespace daybook {

SettingsController::SettingsController(EntryStore &store, MainWindow &window, Preferences &preferences,
                                       BackupScheduler &backups, QObject *parent)
    : QObject(parent),
      m_store(store),
      m_window(window),
      m_preferences(preferences),
      m_backups(backups)
{
    connect(window.windowActions().settings, &QAction::triggered, this, &SettingsController::openDialog);
}

void SettingsController::openDialog()
{
    const DeviceSettings device{m_preferences.theme(), m_preferences.language(),
                                m_window.showsNotifications(), m_window.keepsRunning(),
                                startsAtLogin(m_window.dataFolder())};
    auto *dialog = new SettingsDialog(device, m_window.state().calendar().settings(), &m_window);
    m_dialog.reset(dialog);
    connect(dialog, &SettingsDialog::deviceSettingsChanged, this, &SettingsController::saveDeviceSettings);
    connect(dialog, &SettingsDialog::accountSettingsSaveRequested, this,
            &SettingsController::saveAccountSettings);
    connect(&m_window.state(), &AccountState::calendarChanged, dialog,
            [dialog](const Calendar &calendar) { dialog->setAccountSettings(calendar.settings()); });

    BackupFolderEdit *folderEdit = &dialog->backupFolderEdit();
    folderEdit->setEnabled(m_backups.isStarted()); // A temporary profile has no backups.
    folderEdit->setStatus(m_backups.status());
    connect(dialog, &QDialog::accepted, this, [this, folderEdit] {
        if (const auto folder = folderEdit->selectedFolder())
            m_backups.setFolder(*folder);
    });
    dialog->open();
}

void SettingsController::saveDeviceSettings(const DeviceSettings &settings)
{
    if (settings.theme != m_preferences.theme()) {
        applyTheme(settings.theme);
        m_preferences.setTheme(settings.theme);
    }
    if (settings.language != m_preferences.language())
        m_preferences.setLanguage(settings.language); // Takes effect after a restart.
    m_window.setDesktopOptions(settings.showsNotifications, settings.keepsRunning);
    m_preferences.setWindowState(m_window.saveUiState());
    if (m_window.state().status().isTemporaryProfile)
        return;
    if (const auto saved = setStartsAtLogin(m_window.dataFolder(), settings.startsAtLogin); !saved)
        m_dialog->showError(tr("The start at login could not be changed. Check that you can write to %1.")
                                .arg(saved.error().detail));
}

void SettingsController::saveAccountSettings(const AccountSettings &settings)
{
    if (const auto saved = m_store.saveSettings(settings)) {
        Q_EMIT accountSettingsSaved();
    } else {
        m_dialog->showError(errorText(saved.error()));
        Q_EMIT storeFailed(saved.error());
    }
}

} // namespace daybook
