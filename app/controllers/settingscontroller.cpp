#include "app/controllers/settingscontroller.h"

#include "app/controllers/backupscheduler.h"
#include "app/controllers/preferences.h"
#include "app/platform/autostart.h"
#include "ui/backup/backupfolderedit.h"
#include "ui/mainwindow/bannerarea.h"
#include "ui/mainwindow/desktopintegration.h"
#include "ui/presentation/errortext.h"

#include <QAction>

namespace daybook {

SettingsController::SettingsController(const ControllerContext &context, BackupScheduler &backups)
    : m_context(context),
      m_backups(backups)
{
    connect(context.actions.settings, &QAction::triggered, this, &SettingsController::openDialog);
    connect(&context.state, &AccountState::trackersChanged, this, &SettingsController::updateReminderOffer);

    connect(&context.window.banners(), &BannerArea::reminderOfferAnswered, this,
            &SettingsController::answerReminderOffer);
}

void SettingsController::updateReminderOffer()
{
    const auto reminds = [](const Tracker &tracker) {
        return (tracker.reminder || !tracker.reminderMark.isEmpty()) && tracker.isActive();
    };
    const bool isOpen =
        !m_context.preferences.isReminderOfferAnswered() && !m_context.state.status().isTemporaryProfile;
    m_context.window.banners().setReminderOfferVisible(
        isOpen && std::ranges::any_of(m_context.state.trackers().listed(), reminds));
}

void SettingsController::answerReminderOffer(bool isAccepted)
{
    if (isAccepted) {
        m_context.window.desktop().setOptions({.showsNotifications = true, .keepsRunning = true});
        if (const auto saved = setStartsAtLogin(m_context.paths.path(), true); !saved)
            return m_context.message.showError(loginErrorText(saved.error()));
    }
    m_context.preferences.setReminderOfferAnswered();
    updateReminderOffer();
}

QString SettingsController::loginErrorText(const Error &error)
{
    return tr("The start at login could not be changed. Check that you can write to %1.").arg(error.detail);
}

void SettingsController::openDialog()
{
    const DesktopIntegration::Options options = m_context.window.desktop().options();
    const DeviceSettings device{m_context.preferences.theme(), m_context.preferences.language(),
                                options.showsNotifications, options.keepsRunning,
                                startsAtLogin(m_context.paths.path())};
    auto *dialog = new SettingsDialog(device, m_context.state.calendar().settings(), &m_context.window);
    m_dialog.reset(dialog);
    connect(dialog, &SettingsDialog::deviceSettingsChanged, this, &SettingsController::saveDeviceSettings);
    connect(dialog, &SettingsDialog::accountSettingsSaveRequested, this,
            &SettingsController::saveAccountSettings);
    connect(&m_context.state, &AccountState::calendarChanged, dialog,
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
    if (settings.theme != m_context.preferences.theme()) {
        applyTheme(settings.theme);
        m_context.preferences.setTheme(settings.theme);
    }
    if (settings.language != m_context.preferences.language())
        m_context.preferences.setLanguage(settings.language); // Takes effect after a restart.
    m_context.window.desktop().setOptions({settings.showsNotifications, settings.keepsRunning});
    if (m_context.state.status().isTemporaryProfile)
        return;
    if (const auto saved = setStartsAtLogin(m_context.paths.path(), settings.startsAtLogin); !saved)
        m_dialog->showError(loginErrorText(saved.error()));
}

void SettingsController::saveAccountSettings(const AccountSettings &settings)
{
    if (const auto saved = m_context.store.saveSettings(settings)) {
        Q_EMIT accountSettingsSaved();
    } else {
        m_dialog->showError(errorText(saved.error()));
        m_context.session.reportFailure(saved.error());
    }
}

} // namespace daybook
