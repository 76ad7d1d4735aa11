#pragma once

#include "models/calendar/accountsettings.h"
#include "ui/presentation/theme.h"

#include <QDialog>

class QCheckBox;
class QComboBox;
class QFormLayout;

namespace daybook {

class BackupFolderEdit;
class InlineMessage;

/// The settings that apply only to this device.
struct DeviceSettings
{
    Theme theme = Theme::System;
    QString language = {}; ///< empty for the system language
    bool showsNotifications = true;
    bool keepsRunning = false; ///< closing the window hides or minimizes it
    bool startsAtLogin = false;

    bool operator==(const DeviceSettings &) const = default;
};

/// Edits the settings of this device and of the account.
///
/// OK emits a signal for each group of settings that the user has changed, and then closes the dialog. The
/// dialog stays open if a receiver calls showError().
class SettingsDialog final : public QDialog
{
    Q_OBJECT

public:
    SettingsDialog(const DeviceSettings &device, const AccountSettings &account, QWidget *parent = nullptr);

    /// Takes over \p account, which another device may have changed, except for the values that the user has
    /// changed.
    void setAccountSettings(const AccountSettings &account);
    void showError(const QString &text);
    /// Returns the input for the automatic backup. Apply its choice after the dialog is accepted.
    BackupFolderEdit &backupFolderEdit() { return *m_backupFolder; }

Q_SIGNALS:
    /// The dialog has already notified the user that a new language requires a restart.
    void deviceSettingsChanged(const daybook::DeviceSettings &settings);
    void accountSettingsSaveRequested(const daybook::AccountSettings &settings);

private:
    void addDeviceRows(QFormLayout &form);
    void addAccountRows(QFormLayout &form);
    DeviceSettings editedDeviceSettings() const;
    AccountSettings editedAccountSettings() const;
    void save();

    DeviceSettings m_device;
    AccountSettings m_account; ///< the stored settings
    QComboBox *m_theme = nullptr;
    QComboBox *m_language = nullptr;
    QCheckBox *m_notifications = nullptr;
    QCheckBox *m_keepRunning = nullptr;
    QCheckBox *m_startAtLogin = nullptr;
    BackupFolderEdit *m_backupFolder = nullptr;
    QComboBox *m_weekStart = nullptr;
    QComboBox *m_dayStart = nullptr;
    QComboBox *m_timeZone = nullptr;
    InlineMessage *m_error;
};

} // namespace daybook
