#pragma once

#include "ui/settings/settingsdialog.h"
#include "ui/widgets/dialogpointer.h"

#include <QObject>

namespace daybook {

class AccountState;
class BackupScheduler;
class BannerArea;
class DesktopIntegration;
class EntryStore;
class Preferences;
class ResultMessage;
struct MainWindowActions;

/// Opens the Settings dialog, and stores and applies the settings of the device and of one account. Lives on
/// the GUI thread.
class SettingsController final : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the controller. \p window is the parent of the dialogs.
    SettingsController(QString dataFolder, EntryStore &store, const MainWindowActions &actions,
                       const AccountState &state, DesktopIntegration &desktop, BannerArea &banners,
                       ResultMessage &message, QWidget &window, Preferences &preferences,
                       BackupScheduler &backups, QObject *parent = nullptr);

Q_SIGNALS:
    void accountSettingsSaved();
    /// Emitted after the user has been shown \p error, so that the application can offer recovery.
    void storeFailed(const daybook::Error &error);

private:
    void updateReminderOffer();
    void answerReminderOffer(bool isAccepted);
    static QString loginErrorText(const Error &error);
    void openDialog();
    void saveDeviceSettings(const DeviceSettings &settings);
    void saveAccountSettings(const AccountSettings &settings);

    QString m_dataFolder;
    EntryStore &m_store;
    const AccountState &m_state;
    DesktopIntegration &m_desktop;
    BannerArea &m_banners;
    ResultMessage &m_message;
    QWidget &m_window;
    Preferences &m_preferences;
    BackupScheduler &m_backups;
    DialogPointer<SettingsDialog> m_dialog;
};

} // namespace daybook
