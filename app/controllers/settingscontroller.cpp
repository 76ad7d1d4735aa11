#include "app/controllers/settingscontroller.h"

#include "app/controllers/backupscheduler.h"
#include "app/controllers/preferences.h"
#include "app/platform/autostart.h"
#include "models/store/entrystore.h"
#include "ui/actions/mainwindowactions.h"
#include "ui/backup/backupfolderedit.h"
#include "ui/mainwindow/bannerarea.h"
#include "ui/mainwindow/desktopintegration.h"
#include "ui/mainwindow/resultmessage.h"
#include "ui/presentation/accountstate.h"
#include "ui/presentation/errortext.h"

#include <QAction>

namespace daybook {

SettingsController::SettingsController(QString dataFolder, EntryStore &store,
                                       const MainWindowActions &actions, const AccountState &state,
                                       DesktopIntegration &desktop, BannerArea &banners,
                                       ResultMessage &message, QWidget &window, Preferences &preferences,
                                       BackupScheduler &backups, QObject *parent)
    : QObject(parent),
      m_dataFolder(std::move(dataFolder)),
      m_store(store),
      m_state(state),
      m_desktop(desktop),
      m_banners(banners),
      m_message(message),
      m_window(window),
      m_preferences(preferences),
      m_backups(backups)
{
    connect(actions.settings, &QAction::triggered, this, &SettingsController::openDialog);
    connect(&state, &AccountState::trackersChanged, this, &SettingsController::updateReminderOffer);

    connect(&banners, &BannerArea::reminderOfferAnswered, this, &SettingsController::answerReminderOffer);
}

void SettingsController::updateReminderOffer()
{
    const auto reminds = [](const Tracker &tracker) { return tracker.reminder && tracker.isActive(); };
    const bool isOpen = !m_preferences.isReminderOfferAnswered() && !m_state.status().isTemporaryProfile;
    m_banners.setReminderOfferVisible(isOpen && std::ranges::any_of(m_state.trackers().listed(), reminds));
}

void SettingsController::answerReminderOffer(bool isAccepted)
{
    if (isAccepted) {
        m_desktop.setOptions({.showsNotifications = true, .keepsRunning = true});
        if (const auto saved = setStartsAtLogin(m_dataFolder, true); !saved)
            return m_message.showError(loginErrorText(saved.error()));
    }
    m_preferences.setReminderOfferAnswered();
    updateReminderOffer();
}

QString SettingsController::loginErrorText(const Error &error)
{
    return tr("The start at login could not be changed. Check that you can write to %1.").arg(error.detail);
}

void SettingsController::openDialog()
{
    const DesktopIntegration::Options options = m_desktop.options();
    const DeviceSettings device{m_preferences.theme(), m_preferences.language(), options.showsNotifications,
                                options.keepsRunning, startsAtLogin(m_dataFolder)};
    auto *dialog = new SettingsDialog(device, m_state.calendar().settings(), &m_window);
    m_dialog.reset(dialog);
    connect(dialog, &SettingsDialog::deviceSettingsChanged, this, &SettingsController::saveDeviceSettings);
    connect(dialog, &SettingsDialog::accountSettingsSaveRequested, this,
            &SettingsController::saveAccountSettings);
    connect(&m_state, &AccountState::calendarChanged, dialog,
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
    m_desktop.setOptions({settings.showsNotifications, settings.keepsRunning});
    if (m_state.status().isTemporaryProfile)
        return;
    if (const auto saved = setStartsAtLogin(m_dataFolder, settings.startsAtLogin); !saved)
        m_dialog->showError(loginErrorText(saved.error()));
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
