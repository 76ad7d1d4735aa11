#include "app/cli/commands.h"
#include "app/cli/formatting.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Accepts `system`, the English name of a day, or its first three or more letters.
Result<std::optional<Qt::DayOfWeek>> parseWeekStart(const QString &text)
{
    if (text == "system"_L1)
        return std::optional<Qt::DayOfWeek>();
    for (int day = Qt::Monday; day <= Qt::Sunday; ++day) {
        if (text.size() >= 3 && weekdayName(day).startsWith(text, Qt::CaseInsensitive))
            return std::optional(Qt::DayOfWeek(day));
    }
    return expectedError(u"a day such as monday or mon"_s, text);
}

Result<int> parseHour(const QString &text)
{
    if (const QTime time = QTime::fromString(text, u"H"); time.isValid())
        return time.hour();
    return expectedError(u"an hour from 0 to 23"_s, text);
}

Result<QByteArray> parseTimeZone(const QString &text)
{
    if (text == "system"_L1)
        return QByteArray();
    if (QTimeZone::isTimeZoneIdAvailable(text.toUtf8()))
        return text.toUtf8();
    return expectedError(u"system, or a time zone such as Europe/Berlin"_s, text);
}

QJsonObject settingsJson(const AccountSettings &settings)
{
    return {{u"weekStart"_s, settings.weekStart ? weekdayName(*settings.weekStart) : QJsonValue()},
            {u"dayStartHour"_s, settings.dayStartHour},
            {u"timeZone"_s, nonEmptyOrNull(QString::fromUtf8(settings.timeZone))}};
}

QString settingsText(const AccountSettings &settings)
{
    const Calendar calendar(settings);
    const auto origin = [&settings](bool isSet) {
        if (isSet)
            return ""_L1;
        return settings.automaticWeekStart ? " (automatic)"_L1 : " (system)"_L1;
    };
    return u"week start: %1%2\nday start: %3\ntime zone: %4%5\n"_s.arg(
        weekdayName(calendar.weekStart()), origin(settings.weekStart.has_value()),
        QTime(settings.dayStartHour, 0).toString(u"HH:mm"), QString::fromUtf8(calendar.timeZone().id()),
        origin(!settings.timeZone.isEmpty()));
}

struct SettingsArguments
{
    std::optional<std::optional<Qt::DayOfWeek>> weekStart; ///< an empty inner value selects the system's day
    std::optional<int> dayStartHour;
    std::optional<QByteArray> timeZone;
};

Result<ExitCode> runSettings(const CommandContext &context, const SettingsArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const AccountSettings stored, store->settings());
    const AccountSettings settings{
        arguments.weekStart.value_or(stored.weekStart), arguments.dayStartHour.value_or(stored.dayStartHour),
        arguments.timeZone.value_or(stored.timeZone), stored.automaticWeekStart, stored.automaticTimeZone};
    if (settings != stored) {
        TRY(store->saveSettings(settings));
        context.notifyDataChanged();
    }
    return context.console.printResult(settingsJson(settings), settingsText(settings));
}

} // namespace

void addAccountSettingsCommands(Command parent)
{
    const Command settings =
        parent.addCommand("settings", "List and change the settings of the account", {"list"},
                          "The settings are synced to all devices of the account.");
    settings.addCommand("list", "List the settings", {"--json"}).setHandler(runSettings);
    const Command command = settings.addCommand(
        "edit", "Change settings", {"--week-start monday --day-start 4", "--time-zone Europe/Berlin"});
    SettingsArguments &arguments = command.setHandler(runSettings);
    command.addOption("--week-start", "DAY", "The first day of a week, or system", arguments.weekStart,
                      parseWeekStart);
    command.addOption("--day-start", "HOUR", "Earlier entries count for the previous day",
                      arguments.dayStartHour, parseHour);
    command.addOption("--time-zone", "ZONE", "The zone for meters and for today, or system",
                      arguments.timeZone, parseTimeZone);
}

} // namespace daybook
