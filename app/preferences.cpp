#include "app/preferences.h"

#include "app/profile/profilepaths.h"

#include <algorithm>

namespace daybook {

namespace {

constexpr QLatin1StringView themeKey("window/theme");
constexpr QLatin1StringView languageKey("window/language");
constexpr QLatin1StringView chartKey("window/chart");
constexpr QLatin1StringView chartSpanKey("window/chart-span");
constexpr QLatin1StringView arrangementGroup("arrangement/");
constexpr QLatin1StringView keptApartKey("accounts/kept-apart");
constexpr QLatin1StringView workOfflineKey("sync/work-offline");

/// One of three, of which the first follows the system.
template<typename Choice>
Choice choiceOf(const QVariant &value)
{
    const int choice = value.toInt();
    return choice == 1 || choice == 2 ? static_cast<Choice>(choice) : Choice::System;
}

} // namespace

Preferences::Preferences(const DataFolder &folder)
    : m_settings(folder.path() + QStringLiteral("/settings.ini"), QSettings::IniFormat)
{
}

Language Preferences::language() const { return choiceOf<Language>(m_settings.value(languageKey)); }

void Preferences::setLanguage(Language language)
{
    m_settings.setValue(languageKey, static_cast<int>(language));
}

Theme Preferences::theme() const { return choiceOf<Theme>(m_settings.value(themeKey)); }

void Preferences::setTheme(Theme theme) { m_settings.setValue(themeKey, static_cast<int>(theme)); }

QVariantMap Preferences::arrangement() const
{
    QVariantMap arrangement;
    const QStringList keys = m_settings.allKeys();
    for (const QString &key : keys)
        if (key.startsWith(arrangementGroup))
            arrangement[key.mid(arrangementGroup.size())] = m_settings.value(key);
    return arrangement;
}

void Preferences::setArrangement(const QVariantMap &arrangement)
{
    for (auto each = arrangement.begin(); each != arrangement.end(); ++each)
        m_settings.setValue(arrangementGroup + each.key(), each.value());
}

bool Preferences::isChartShown() const { return m_settings.value(chartKey).toBool(); }

TrendSpan Preferences::chartSpan() const
{
    const int span = m_settings.value(chartSpanKey, static_cast<int>(TrendSpan::Month)).toInt();
    return static_cast<TrendSpan>(std::clamp(span, 0, static_cast<int>(TrendSpan::All)));
}

void Preferences::setChart(bool isShown, TrendSpan span)
{
    m_settings.setValue(chartKey, isShown);
    m_settings.setValue(chartSpanKey, static_cast<int>(span));
}

qint64 Preferences::entriesKeptApart() const { return m_settings.value(keptApartKey).toLongLong(); }

void Preferences::setEntriesKeptApart(qint64 count) { m_settings.setValue(keptApartKey, count); }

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
