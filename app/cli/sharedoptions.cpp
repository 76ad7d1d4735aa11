#include "app/cli/sharedoptions.h"

#include "models/tracker/valuetext.h"

#include <DaybookSync/Account>

namespace daybook {

using namespace Qt::StringLiterals;

Result<QDate> parseDate(const QString &text)
{
    if (const QDate date = QDate::fromString(text, u"yyyy-MM-dd"); date.isValid())
        return date;
    return expectedError(u"a date such as 2026-05-01"_s, text);
}

Result<Quantity> parseValueArgument(TrackerField field, const QString &text)
{
    field.unit = field.storedUnit.isEmpty() ? field.unit : field.storedUnit;
    if (text.contains(u','))
        return expectedError(u"a number without commas, such as 1250.5"_s, text);
    const auto value = parseValue(field, text, QLocale::c());
    if (value || field.type == FieldType::CheckMark || field.type == FieldType::Rating)
        return value;
    if (const QStringList units = field.convertibleUnits();
        !units.isEmpty() && !field.isDuration() && !text.isEmpty() && text.back().isLetter())
        return expectedError(u"a number, optionally with one of the units "_s + units.join(", "_L1), text);
    if (field.isDuration())
        return expectedError(u"a duration such as 7:30"_s, text);
    // Decimal's own message writes the limit with commas.
    return Error{
        ErrorKind::InvalidArgument,
        u"the value must be a number up to 999999999999.999 with at most 3 decimal places, not '%1'"_s.arg(
            text)};
}

void warnAboutStoredUnit(Console &console, const TrackerField &field, const QString &text)
{
    if (!field.storedUnit.isEmpty() && field.unit != field.storedUnit &&
        Decimal::fromUserText(text, QLocale::c()))
        console.printWarning(
            u"%1 means %1 %2, because that is the stored unit. Name the unit to avoid this warning, as in '%1 %2' or '%1 %3'."_s
                .arg(text, field.storedUnit, field.unit == stonesAndPounds ? u"st"_s : field.unit));
}

Result<void> assignValues(Console &console, const Tracker &tracker, const QStringList &texts, bool isOldMeter,
                          EntryFields &entry)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    if (texts.size() > fields.size())
        return Error{
            ErrorKind::InvalidArgument,
            u"%1 values were given, but the tracker takes at most %2. Check --tracker, or define the "
            "fields with 'daybook-cli tracker'."_s.arg(texts.size())
                .arg(fields.size())};
    for (qsizetype i = 0; i < texts.size(); ++i) {
        const QString key = isOldMeter ? fields[i].replacedMeterKey() : fields[i].key;
        if (isOldMeter && !texts[i].isEmpty() && tracker.aggregationOf(fields[i]) != TrackerKind::Meter)
            return Error{
                ErrorKind::InvalidArgument,
                u"'%1' is not a meter. Omit --old-meter, or choose another tracker."_s.arg(fields[i].name)};
        if (texts[i] == "-"_L1) {
            TRY(tracker.setValue(entry, key, std::nullopt));
        } else if (!texts[i].isEmpty()) {
            TRY_ASSIGN(const Quantity value, parseValueArgument(fields[i], texts[i]));
            TRY(tracker.setValue(entry, key, value));
            warnAboutStoredUnit(console, fields[i], texts[i]);
        }
    }
    return {};
}

Result<Schedule> parseSchedule(const QString &text)
{
    if (const auto schedule = Schedule::fromString(text))
        return *schedule;
    return expectedError(u"daily, weekdays such as mon,thu, or a day of the month such as 31"_s, text);
}

Result<QString> parseServerOrigin(const QString &text)
{
    if (const QString address = canonicalServerAddress(text); !address.isEmpty())
        return address;
    return Error{ErrorKind::InvalidArgument,
                 u"expected a URL such as https://example.org:8640 or https://example.org/daybook"_s};
}

void addRangeOptions(Command command, EntryFilter &filter)
{
    command.addOption("--from", "DATE", "Only entries on or after this date", filter.from, parseDate);
    command.addOption("--to", "DATE", "Only entries on or before this date", filter.to, parseDate);
}

Result<void> checkDateRange(const EntryFilter &filter)
{
    if (filter.to.isValid() && filter.from > filter.to)
        return Error{ErrorKind::InvalidArgument,
                     u"The --from date is after the --to date. Swap the dates."_s};
    return {};
}

void addTimeoutOption(Command command, std::optional<int> &seconds)
{
    command.addOption("--timeout", "SECONDS", "Time limit (default: 60 s without progress)", seconds,
                      parsePositive);
}

void addAccountSelection(Command command, AccountSelector &account)
{
    command.addOption("--username", "NAME", "Select an account by username", account.username, parseNonEmpty);
    command.addOption("--server", "URL", "Select an account by server", account.serverOrigin,
                      parseServerOrigin);
    command.addOption("--account-id", "ID", "Select an account by the id from 'status'", account.accountId,
                      parseNonEmpty);
}

} // namespace daybook
