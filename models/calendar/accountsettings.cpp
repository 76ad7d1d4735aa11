#include "models/calendar/accountsettings.h"

#include <QTimeZone>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The UUIDv5 namespace of setting ids. It must never change.
constexpr QUuid settingNamespace(0x9b1f5c0e, 0x6d2a, 0x4f47, 0x8a, 0x35, 0x1c, 0x7e, 0x52, 0xd0, 0x94, 0xb6);

RecordId settingId(const QString &name) { return RecordId(QUuid::createUuidV5(settingNamespace, name)); }

/// Returns the fields of the setting \p name, which have no value if there is no record.
Fields storedSetting(const QList<Record> &records, const QString &name)
{
    const auto record = std::ranges::find(records, settingId(name), &Record::id);
    if (record == records.end() || record->deleted)
        return Fields{{u"name"_s, name}};
    return record->fields;
}

/// Returns the text of each setting by name. The text of a default is empty.
QMap<QString, QString> settingTexts(const AccountSettings &settings)
{
    const QString weekStart = settings.weekStart ? QString::number(*settings.weekStart) : QString();
    const QString hour = settings.dayStartHour != 0 ? QString::number(settings.dayStartHour) : QString();
    return {{u"weekStart"_s, weekStart},
            {u"dayStartHour"_s, hour},
            {u"timeZone"_s, QString::fromUtf8(settings.timeZone)}};
}

constexpr QLatin1StringView automaticSetting("automatic");

/// The automatic setting is its own merge base, so the record that reaches the server first is kept.
Fields implicitSetting(const Fields &fields)
{
    return fields.get<QString>(u"name"_s) == automaticSetting ? fields : Fields(fields).set(u"value"_s, {});
}

std::optional<Qt::DayOfWeek> parseDayOfWeek(const QString &text)
{
    const int day = text.toInt();
    if (day < Qt::Monday || day > Qt::Sunday)
        return {};
    return static_cast<Qt::DayOfWeek>(day);
}

} // namespace

const Collection &settingCollection()
{
    static const Collection collection{
        .name = u"settings"_s,
        .fields = {{.name = u"name"_s, .isRequired = true, .maximumCodePoints = 64},
                   {.name = u"value"_s, .maximumCodePoints = 256}},
        .implicitState = implicitSetting};
    return collection;
}

AccountSettings AccountSettings::from(const QList<Record> &records)
{
    const auto text = [&records](const QString &name) {
        return storedSetting(records, name).get<QString>(u"value"_s);
    };
    const QString automatic = text(automaticSetting);
    AccountSettings settings{.weekStart = parseDayOfWeek(text(u"weekStart"_s)),
                             .timeZone = text(u"timeZone"_s).toUtf8(),
                             .automaticWeekStart = parseDayOfWeek(automatic.section(u' ', 0, 0)),
                             .automaticTimeZone = automatic.section(u' ', 1).toUtf8()};
    if (const int hour = text(u"dayStartHour"_s).toInt(); hour > 0 && hour < 24)
        settings.dayStartHour = hour;
    return settings;
}

RecordChange AccountSettings::automaticChange()
{
    const Fields before = storedSetting({}, automaticSetting);
    const QString value =
        u"%1 %2"_s.arg(QLocale().firstDayOfWeek()).arg(QString::fromUtf8(QTimeZone::systemTimeZoneId()));
    return {settingId(automaticSetting), before, Fields(before).set(u"value"_s, value),
            settingCollection().name};
}

QList<RecordChange> AccountSettings::changesTo(const QList<Record> &records) const
{
    const auto current = settingTexts(from(records));
    const auto wanted = settingTexts(*this);
    QList<RecordChange> changes;
    for (const auto &[name, text] : wanted.asKeyValueRange()) {
        if (text == current.value(name))
            continue;
        const Fields before = storedSetting(records, name);
        changes.append(
            {settingId(name), before, Fields(before).set(u"value"_s, text), settingCollection().name});
    }
    return changes;
}

} // namespace daybook
