#pragma once

#include "ui/settings/settingsdialog.h"
#include "ui/widgets/dialogpointer.h"

#include <QObject>

namespace daybook {

class BackupScheduler;
class EntryStore;
class MainWindow;
class Preferences;

/// Opens the Settings dialog, and stores and applies the settings of the device and of one account. Lives on
/// the GUI thread.
class SettingsController final : public QObject
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the controller.
    SettingsController(EntryStore &store, MainWindow &window, Preferences &preferences,
                       BackupScheduler &backups, QObject *parent = nullptr);

Q_SIGNALS:
    void accountSettingsSaved();
    /// Emitted after the user has been shown \p error, so that the application can offer recovery.
    void storeFailed(const daybook::Error &error);

private:
    void openDialog();
    void saveDeviceSettings(const DeviceSettings &settings);
    void saveAccountSettings(const AccountSettings &settings);

    EntryStore &m_store;
    MainWindow &m_window;
    Preferences &m_preferences;
    BackupScheduler &m_backups;
    DialogPointer<SettingsDialog> m_dialog;
};

} // namespace daybook
