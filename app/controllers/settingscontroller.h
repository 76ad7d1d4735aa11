#pragma once

#include "app/controllers/controllercontext.h"
#include "ui/settings/settingsdialog.h"
#include "ui/widgets/dialogpointer.h"

namespace daybook {

class BackupScheduler;

/// Opens the Settings dialog, and stores and applies the settings of the device and of one account. Lives on
/// the GUI thread.
class SettingsController final : public QObject
{
    Q_OBJECT

public:
    SettingsController(const ControllerContext &context, BackupScheduler &backups);

Q_SIGNALS:
    void accountSettingsSaved();

private:
    void updateReminderOffer();
    void answerReminderOffer(bool isAccepted);
    static QString loginErrorText(const Error &error);
    void openDialog();
    void saveDeviceSettings(const DeviceSettings &settings);
    void saveAccountSettings(const AccountSettings &settings);

    const ControllerContext &m_context;
    BackupScheduler &m_backups;
    DialogPointer<SettingsDialog> m_dialog;
};

} // namespace daybook
