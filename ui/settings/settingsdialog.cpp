#include "ui/settings/settingsdialog.h"

#include "models/calendar/datetimeformat.h"
#include "models/calendar/typeddatetime.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/backup/backupfolderedit.h"
#include "ui/presentation/translations.h"
#include "ui/widgets/dialogsize.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QSystemTrayIcon>
#include <QTimeZone>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

void addSettingsHeading(QFormLayout &form, const QString &text)
{
    auto *heading = new QLabel(text);
    QFont font = heading->font();
    font.setBold(true);
    heading->setFont(font);
    const int topMargin = form.rowCount() > 0 ? 12 : 0;
    heading->setContentsMargins(0, topMargin, 0, 0);
    form.addRow(heading);
}

QLabel *addSettingsNote(QFormLayout &form, const QString &text)
{
    auto *note = new QLabel(text);
    note->setForegroundRole(QPalette::PlaceholderText);
    form.addRow(QString(), note);
    return note;
}

QComboBox *addSettingsChoice(QFormLayout &form, const QString &label, const QString &objectName)
{
    auto *box = new QComboBox;
    box->setObjectName(objectName);
    form.addRow(label, box);
    return box;
}

/// Returns the hour that the user has chosen or typed in \p box, or -1 if the text is not a full hour.
int enteredHour(const QComboBox &box)
{
    const auto typed = TypedDateTime::parse(box.currentText(), box.locale());
    const bool isFullHour = typed && typed->date.isNull() && !typed->utcOffset && typed->time.minute() == 0;
    return isFullHour ? typed->time.hour() : box.findText(box.currentText(), Qt::MatchFixedString);
}

} // namespace

SettingsDialog::SettingsDialog(const DeviceSettings &device, const AccountSettings &account, QWidget *parent)
    : QDialog(parent),
      m_device(device),
      m_error(new InlineMessage)
{
    setWindowTitle(tr("Settings"));
    auto *layout = new QVBoxLayout(this);
    auto *form = new QFormLayout;
    layout->addLayout(form);
    addDeviceRows(*form);
    addAccountRows(*form);
    setAccountSettings(account);

    auto *buttonBox = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    m_error->setObjectName(u"errorMessage"_s);
    layout->addStretch();
    layout->addWidget(m_error);
    layout->addWidget(buttonBox);
    connect(buttonBox, &QDialogButtonBox::accepted, this, &SettingsDialog::save);
    connect(buttonBox, &QDialogButtonBox::rejected, this, &QDialog::reject);
}

void SettingsDialog::addDeviceRows(QFormLayout &form)
{
    addSettingsHeading(form, tr("This Device"));
    m_theme = addSettingsChoice(form, tr("&Theme:"), u"themeComboBox"_s);
    m_theme->addItems({tr("System default"), tr("Light"), tr("Dark")}); // in the order of Theme
    m_theme->setCurrentIndex(static_cast<int>(m_device.theme));

    m_language = addSettingsChoice(form, tr("&Language:"), u"languageComboBox"_s);
    m_language->addItem(tr("System default"), QString());
    for (const QString &language : availableLanguages())
        m_language->addItem(nativeLanguageName(language), language);
    const int initialLanguage = std::max(m_language->findData(m_device.language), 0);
    m_language->setCurrentIndex(initialLanguage);
    QLabel *restartNote = addSettingsNote(form, {});
    restartNote->setObjectName(u"restartLabel"_s);
    form.setRowVisible(restartNote, false);
    connect(m_language, &QComboBox::currentIndexChanged, this,
            [this, &form, restartNote, initialLanguage](int index) {
                restartNote->setText(restartNoticeText(m_language->currentData().toString()));
                m_language->setAccessibleDescription(restartNote->text());
                form.setRowVisible(restartNote, index != initialLanguage);
            });

    m_notifications = new QCheckBox(tr("Show &notifications"));
    m_notifications->setObjectName(u"notificationsCheckBox"_s);
    m_notifications->setChecked(m_device.showsNotifications);
    form.addRow(QString(), m_notifications);
    m_keepRunning = new QCheckBox(tr("&Keep running after the window is closed"));
    m_keepRunning->setObjectName(u"keepRunningCheckBox"_s);
    m_keepRunning->setChecked(m_device.keepsRunning);
    form.addRow(QString(), m_keepRunning);
    if (QSystemTrayIcon::isSystemTrayAvailable())
        addSettingsNote(form, tr("Syncing and reminders need the running app."));
    else
        addSettingsNote(form, tr("There is no tray now, so closing minimizes the window."));

    m_startAtLogin = new QCheckBox(tr("&Start at login, for reminders"));
    m_startAtLogin->setObjectName(u"startAtLoginCheckBox"_s);
    m_startAtLogin->setChecked(m_device.startsAtLogin);
    form.addRow(QString(), m_startAtLogin);

    m_backupFolder = new BackupFolderEdit;
    form.addRow(tr("Automatic backup:"), m_backupFolder);
}

void SettingsDialog::addAccountRows(QFormLayout &form)
{
    addSettingsHeading(form, tr("All Devices of This Account"));
    m_weekStart = addSettingsChoice(form, tr("&Week starts on:"), u"weekStartComboBox"_s);
    m_weekStart->addItem(
        tr("System default (%1)").arg(locale().standaloneDayName(locale().firstDayOfWeek())));
    for (int day = Qt::Monday; day <= Qt::Sunday; ++day)
        m_weekStart->addItem(locale().standaloneDayName(day));

    m_dayStart = addSettingsChoice(form, tr("&Day starts at:"), u"dayStartComboBox"_s);
    m_dayStart->setEditable(true); // The keyboard search of a plain list ends at the space in "4:00 PM".
    m_dayStart->setInsertPolicy(QComboBox::NoInsert);
    m_dayStart->setCompleter(nullptr);
    m_dayStart->addItem(tr("Midnight"));
    for (int hour = 1; hour < 24; ++hour)
        m_dayStart->addItem(locale().toString(QTime(hour, 0), timeFormat(locale())));
    addSettingsNote(form, tr("Entries before this time count toward the previous day."));

    m_timeZone = addSettingsChoice(form, tr("Time &zone:"), u"timeZoneComboBox"_s);
    m_timeZone->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_timeZone->addItem(tr("System default (%1)").arg(QString::fromUtf8(QTimeZone::systemTimeZoneId())),
                        QByteArray());
    for (const QByteArray &id : QTimeZone::availableTimeZoneIds()) {
        // Omit abbreviations and fixed offsets, which do not follow daylight saving time.
        if (id == "UTC" || (id.contains('/') && !id.startsWith("Etc/") && !id.startsWith("SystemV/")))
            m_timeZone->addItem(QString::fromUtf8(id).replace(u'_', u' '), id);
    }
    addSettingsNote(form, tr("Determines “today” and the periods of meters."));
}

void SettingsDialog::setAccountSettings(const AccountSettings &account)
{
    const AccountSettings edited = editedAccountSettings();
    if (account.automaticWeekStart) {
        m_weekStart->setItemText(
            0, tr("Account default (%1)").arg(locale().standaloneDayName(*account.automaticWeekStart)));
        m_timeZone->setItemText(0,
                                tr("Account default (%1)").arg(QString::fromUtf8(account.automaticTimeZone)));
    }
    if (edited.weekStart == m_account.weekStart)
        m_weekStart->setCurrentIndex(account.weekStart ? *account.weekStart : 0);
    if (edited.dayStartHour == m_account.dayStartHour)
        m_dayStart->setCurrentIndex(account.dayStartHour);
    if (edited.timeZone == m_account.timeZone) {
        if (m_timeZone->findData(account.timeZone) < 0) // The other device may know more zones.
            m_timeZone->addItem(QString::fromUtf8(account.timeZone), account.timeZone);
        m_timeZone->setCurrentIndex(m_timeZone->findData(account.timeZone));
    }
    m_account = account;
}

void SettingsDialog::showError(const QString &text)
{
    m_error->showError(text);
    growToFit(*this);
}

DeviceSettings SettingsDialog::editedDeviceSettings() const
{
    return {static_cast<Theme>(m_theme->currentIndex()), m_language->currentData().toString(),
            m_notifications->isChecked(), m_keepRunning->isChecked(), m_startAtLogin->isChecked()};
}

AccountSettings SettingsDialog::editedAccountSettings() const
{
    const int day = m_weekStart->currentIndex();
    const auto weekStart = day > 0 ? std::optional(static_cast<Qt::DayOfWeek>(day)) : std::nullopt;
    return {weekStart, enteredHour(*m_dayStart), m_timeZone->currentData().toByteArray(),
            m_account.automaticWeekStart, m_account.automaticTimeZone};
}

void SettingsDialog::save()
{
    m_error->clear();
    if (enteredHour(*m_dayStart) < 0) {
        m_dayStart->setFocus();
        return showError(tr("The day must start at a full hour. Choose a time from the list."));
    }
    if (const DeviceSettings device = editedDeviceSettings(); device != m_device) {
        Q_EMIT deviceSettingsChanged(device);
        if (m_error->text().isEmpty())
            m_device = device;
    }
    if (const AccountSettings account = editedAccountSettings(); account != m_account)
        Q_EMIT accountSettingsSaveRequested(account);
    if (m_error->text().isEmpty())
        accept();
}

} // namespace daybook
