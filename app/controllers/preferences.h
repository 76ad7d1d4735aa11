#pragma once

#include "ui/presentation/theme.h"

#include <DaybookSync/Result>

#include <QSettings>

namespace daybook {

class ProfilePaths;

/// Stores the settings of one profile in `settings.ini`. Settings are not synced.
///
/// A getter returns the default if its value is missing or invalid.
class Preferences
{
public:
    explicit Preferences(const ProfilePaths &paths);

    /// Returns the stored language without validating it. An empty or unknown name means the system language.
    QString language() const;
    void setLanguage(const QString &language);
    Theme theme() const;
    void setTheme(Theme theme);

    /// Returns the saved geometry and layout of the main window.
    QVariantMap windowState() const;
    void setWindowState(const QVariantMap &state);

    /// Returns the number of local entries that the user declined to move into an account. The prompt appears
    /// again only if there are more.
    qint64 declinedLocalEntryCount() const;
    void setDeclinedLocalEntryCount(qint64 count);

    /// Returns the marks with which ReminderScheduler remembers skipped and postponed reminders across
    /// restarts.
    QStringList shownReminders() const;
    void setShownReminders(const QStringList &marks);

    /// Returns true if the user has answered the offer to keep Daybook running for reminders.
    bool isReminderOfferAnswered() const;
    void setReminderOfferAnswered();

    bool isWorkingOffline() const;
    /// Writes the setting to disk immediately, so that it survives a crash. Fails with StoreReadOnly.
    Result<void> setWorkingOffline(bool offline);

private:
    QSettings m_settings;
};

} // namespace daybook
