#include "app/controllers/preferences.h"

#include "app/profile/profilepaths.h"

namespace daybook {

namespace {

constexpr QLatin1StringView themeKey("window/theme");
constexpr QLatin1StringView languageKey("window/language");
constexpr QLatin1StringView windowStateGroup("arrangement/");
constexpr QLatin1StringView declinedLocalEntriesKey("accounts/kept-apart");
constexpr QLatin1StringView workOfflineKey("sync/work-offline");
constexpr QLatin1StringView reminderOfferKey("reminders/offer-answered");

} // namespace

Preferences::Preferences(const ProfilePaths &paths) : m_settings(paths.settingsPath(), QSettings::IniFormat)
{
}

QString Preferences::language() const { return m_settings.value(languageKey).toString(); }

void Preferences::setLanguage(const QString &language) { m_settings.setValue(languageKey, language); }

Theme Preferences::theme() const
{
    const auto theme = static_cast<Theme>(m_settings.value(themeKey).toInt());
    return theme == Theme::Light || theme == Theme::Dark ? theme : Theme::System;
}

void Preferences::setTheme(Theme theme) { m_settings.setValue(themeKey, static_cast<int>(theme)); }

QVariantMap Preferences::windowState() const
{
    QVariantMap state;
    const QStringList keys = m_settings.allKeys();
    for (const QString &key : keys)
        if (key.startsWith(windowStateGroup))
            state[key.mid(windowStateGroup.size())] = m_settings.value(key);
    return state;
}

void Preferences::setWindowState(const QVariantMap &state)
{
    for (auto it = state.begin(); it != state.end(); ++it)
        m_settings.setValue(windowStateGroup + it.key(), it.value());
}

qint64 Preferences::declinedLocalEntryCount() const
{
    return m_settings.value(declinedLocalEntriesKey).toLongLong();
}

void Preferences::setDeclinedLocalEntryCount(qint64 count)
{
    m_settings.setValue(declinedLocalEntriesKey, count);
}

QStringList Preferences::shownReminders() const { return m_settings.value(shownRemindersKey).toStringList(); }

void Preferences::setShownReminders(const QStringList &marks)
{
    m_settings.setValue(shownRemindersKey, marks);
}

bool Preferences::isReminderOfferAnswered() const { return m_settings.value(reminderOfferKey).toBool(); }

void Preferences::setReminderOfferAnswered() { m_settings.setValue(reminderOfferKey, true); }

bool Preferences::isWorkingOffline() const { return m_settings.value(workOfflineKey).toBool(); }

Result<void> Preferences::setWorkingOffline(bool offline)
{
    m_settings.setValue(workOfflineKey, offline);
    m_settings.sync();
    if (m_settings.status() == QSettings::AccessError)
        return Error{ErrorKind::StoreReadOnly, m_settings.fileName()};
    return {};
}

} // namespace daybook
