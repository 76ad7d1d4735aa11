#include "app/cli/sharedoptions.h"

#include "app/platform/terminal.h"
#include "models/subjects/money/payment.h"
#include "models/tracker/valuetext.h"

#include <DaybookSync/ServerAddress>

#include <QFile>
#include <QStringDecoder>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns those \p keys that have one of \p values.
QStringList keysIn(const EntryValues &values, QStringList keys)
{
    keys.removeIf([&values](const QString &key) { return !values.contains(key); });
    return keys;
}

} // namespace

bool isBareNumber(const QString &text)
{
    return std::ranges::all_of(
        text, [](QChar c) { return c.isDigit() || c.isSpace() || u".,:+-−*×/"_s.contains(c); });
}

bool needsExplicitUnit(const TrackerField &field)
{
    return field.hasHadOtherUnit && !field.displayUnit().isEmpty() && !isTerminal(stdin);
}

Result<Tracker> withInputUnits(Tracker tracker, const QStringList &units)
{
    for (const QString &unit : units) {
        bool isAccepted = false;
        for (TrackerField &field : tracker.fields) {
            if (field.isHidden || !field.accepts(unit))
                continue;
            field.unit = unit;
            field.hasHadOtherUnit = false;
            isAccepted = true;
        }
        if (!isAccepted)
            return Error{ErrorKind::InvalidArgument,
                         u"No field of '%1' can convert %2. Check --unit."_s.arg(tracker.title(), unit)};
    }
    return tracker;
}

Result<Quantity> parseValueArgument(const TrackerField &field, const QString &text)
{
    const bool acceptsComma = isTerminal(stdin) && QLocale().decimalPoint() == u',';
    if (text.contains(u',') && !acceptsComma)
        return expectedError(u"a number without commas, such as 1250.5"_s, text);
    const auto value = parseValue(field, text, acceptsComma ? QLocale() : QLocale::c());
    if (!value && parseValue(field, text, QLocale::c()))
        return Error{ErrorKind::InvalidArgument,
                     u"In your locale, '%1' has two meanings. Enter %2 or %3."_s.arg(
                         text, QString(text).remove(u'.'), QString(text).replace(u'.', u','))};
    if (value && isBareNumber(text) && needsExplicitUnit(field))
        return Error{ErrorKind::InvalidArgument,
                     u"The unit of '%1' has changed, so a script must name the unit, as in '%2'."_s.arg(
                         field.name, value->toString()),
                     u"UNIT_REQUIRED"_s};
    if (value)
        return value;
    if (field.type == FieldType::CheckMark || field.type == FieldType::Rating) {
        Error error = value.error();
        if (!isBareNumber(text))
            error.detail += ". For text, use --note."_L1;
        return error;
    }
    if (!field.isDuration() && !text.isEmpty() && text.back().isLetter()) {
        const QStringList units = field.convertibleUnits();
        Error error = expectedError(units.isEmpty() ? u"a number"_s
                                                    : u"a number, optionally with one of the units "_s +
                                                          units.join(", "_L1),
                                    text);
        error.detail += ". For text, use --note or --label."_L1;
        return error;
    }
    if (field.isDuration())
        return expectedError(u"a duration such as 7:30 or 7.25h"_s, text);
    if (text.contains(u' '))
        return expectedError(u"one number without spaces"_s, text);
    // Decimal's own message writes the limit with commas.
    return Error{
        ErrorKind::InvalidArgument,
        u"the value must be a number up to 999999999999.999 with at most 3 decimal places, not '%1'"_s.arg(
            text)};
}

Result<void> assignValues(const Tracker &tracker, const QString &text, EntryValues &values)
{
    QList<TrackerField> fields = tracker.visibleFields();
    const QStringList texts = splitValues(text, fields);
    if (texts.size() > fields.size())
        return Error{
            ErrorKind::InvalidArgument,
            u"%1 values were given, but the tracker takes at most %2. Run 'daybook-cli tracker list' to see its fields."_s
                .arg(texts.size())
                .arg(fields.size())};
    // As in the window, a payment has one amount, which is either spending or income.
    const auto incomeKey = pairedIncomeKey(tracker);
    const QStringList amountKeys =
        incomeKey ? QStringList{tracker.spendingField()->key, *incomeKey} : QStringList();
    const QStringList previousKeys = keysIn(values, amountKeys);
    if (incomeKey && texts.size() == 1 && previousKeys == QStringList{*incomeKey})
        fields.first() = *tracker.field(*incomeKey);
    EntryValues assigned;
    for (qsizetype i = 0; i < texts.size(); ++i) {
        if (texts[i] == "-"_L1) {
            values.remove(fields[i].key);
        } else if (!texts[i].isEmpty()) {
            TRY_ASSIGN(const Quantity value, parseValueArgument(fields[i], texts[i]));
            assigned[fields[i].key] = withTypedSign(tracker, fields[i].key, value);
        }
    }
    if (previousKeys.size() == 1 && !keysIn(assigned, amountKeys).isEmpty())
        values.remove(previousKeys.first());
    values.insert(assigned);
    return {};
}

Result<void> assignValueWords(const Tracker &tracker, const QStringList &words, EntryValues &values)
{
    if (std::ranges::any_of(words, [](const QString &word) { return word.trimmed().isEmpty(); }))
        return Error{ErrorKind::InvalidArgument, u"VALUE must be a number, but it is empty."_s};
    return assignValues(tracker, words.join(u' '), values);
}

Result<QString> parseUnit(const QString &text)
{
    const QString spelling = text.trimmed();
    if (const QStringList codes = currencyCandidates(spelling); !codes.isEmpty())
        return Error{
            ErrorKind::InvalidArgument,
            u"several currencies have the symbol %1; use one of %2"_s.arg(spelling, codes.join(", "_L1))};
    return canonicalUnit(spelling);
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

/// Reads the UTF-8 text in the file \p path, or in standard input for `-`, without its final line breaks.
static Result<QString> readNoteFile(const QString &path)
{
    constexpr qint64 maxBytes = 1024 * 1024;
    QFile file(path);
    if (!(path == u"-" ? file.open(stdin, QIODevice::ReadOnly) : file.open(QIODevice::ReadOnly)))
        return Error{ErrorKind::InvalidArgument, u"cannot read '%1': %2"_s.arg(path, file.errorString())};
    // A pipe delivers its text in parts.
    QByteArray bytes;
    while (bytes.size() < maxBytes) {
        const QByteArray part = file.read(maxBytes);
        if (part.isEmpty())
            break;
        bytes += part;
    }
    if (bytes.size() >= maxBytes)
        return Error{ErrorKind::InvalidText,
                     u"the text has more than %1 characters"_s.arg(maximumJournalCodePoints)};
    if (!bytes.isValidUtf8())
        return Error{ErrorKind::InvalidText, u"the text is not in UTF-8; convert it first"_s};
    QString text = QStringDecoder(QStringDecoder::Utf8)(bytes); // This drops a byte order mark.
    while (text.endsWith(u'\n') || text.endsWith(u'\r'))
        text.chop(1);
    // A failed command in a pipe must not erase the text of an entry.
    if (text.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"the text is empty; to remove a note, use --note ''"_s};
    return text;
}

void addNoteOptions(Command command, std::optional<QString> &note)
{
    const Option text =
        command.addOption("--note", "TEXT", "Up to 2000 characters, or 50000 in a journal", note);
    command
        .addOption("--note-file", "FILE", "Read the note from FILE, or - for standard input", note,
                   readNoteFile)
        .excludes(text);
}

void addUnitOption(Command command, QStringList &units)
{
    command.addListOption("--unit", "UNIT", "The unit of bare numbers", units, parseUnit);
}

Option addDateOption(Command command, const char *name, const std::string &help, DateArgument &date)
{
    return command.addOption(name, "DATE", help, date, DateArgument::parse)
        .offers({u"today"_s, u"yesterday"_s, u"this week"_s, u"last week"_s, u"this month"_s, u"last month"_s,
                 u"this year"_s, u"last year"_s});
}

Result<DateRange> RangeArguments::days(const Present &present) const
{
    if (!period.isNull())
        return period.days(present);
    const DateRange range{from.days(present).from, to.days(present).to};
    if (range.to.isValid() && range.from > range.to)
        return Error{ErrorKind::InvalidArgument,
                     u"The --from date is after the --to date. Swap the dates."_s};
    return range;
}

Result<EntryFilter> RangeArguments::toFilter(const Present &present) const
{
    TRY_ASSIGN(const DateRange range, days(present));
    EntryFilter filter{.from = range.from, .to = range.to};
    filter.dayStartHour = present.calendar.dayStartHour();
    return filter;
}

void addRangeOptions(Command command, RangeArguments &range)
{
    const Option period =
        addDateOption(command, "--period", "Only entries of this day or period", range.period);
    addDateOption(command, "--from", "Only entries on or after this date", range.from).excludes(period);
    addDateOption(command, "--to", "Only entries on or before this date", range.to).excludes(period);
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
