#include "models/import/types/importoptions.h"

#include "models/calendar/timeresolver.h"
#include "models/entry/fieldtext.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/parsers/textencoding.h"
#include "models/subjects/subject.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Provides the translation context.
struct RoleTitles
{
    Q_DECLARE_TR_FUNCTIONS(RoleTitles)
};

constexpr QStringView separatorCharacters = u",;\t|";

QStringList separatorNames() { return u"comma semicolon tab bar"_s.split(u' '); }

Error unexpected(const QString &expectation, const QString &text)
{
    return {ErrorKind::InvalidArgument, u"expected %1, not '%2'"_s.arg(expectation, text)};
}

Result<size_t> indexOfChoice(QStringList choices, const QString &text)
{
    if (choices.contains(text))
        return size_t(choices.indexOf(text));
    const QString last = choices.takeLast();
    return unexpected(u"%1 or %2"_s.arg(choices.join(", "_L1), last), text);
}

Result<ColumnRole> parseRole(const QString &text)
{
    if (const auto role = columnRoleFromName(text))
        return *role;
    QStringList names;
    for (const ColumnRole role : allColumnRoles())
        names += columnRoleName(role);
    return indexOfChoice(names, text).error();
}

Result<Decimal> parseOptionNumber(const QString &text)
{
    const auto number = Decimal::fromJsonNumber(text.toStdString());
    return number ? number : Result<Decimal>(unexpected(u"a number such as 2.5"_s, text));
}

Result<void> setFormatOption(CsvFormat &format, const QString &name, const QString &value)
{
    if (name == u"encoding") {
        if (!isSupportedEncoding(value.toLatin1()))
            return unexpected(u"an encoding such as utf-8, windows-1250 or shift_jis"_s, value);
        format.encoding = value.toLatin1().toLower();
    } else if (name == u"zone") {
        if (!value.isEmpty() && !parseTimeZoneName(value).isValid())
            return unexpected(u"a time zone such as UTC, +09:00 or Europe/Berlin"_s, value);
        format.timeZone = value;
    } else if (name == u"separator") {
        TRY_ASSIGN(const size_t index, indexOfChoice(separatorNames(), value));
        format.separator = separatorCharacters.at(qsizetype(index));
    } else if (name == u"decimal") {
        TRY_ASSIGN(const size_t index, indexOfChoice(decimalPointNames(), value));
        format.decimalPoint = allDecimalPoints.at(index);
    } else {
        TRY_ASSIGN(const size_t index, indexOfChoice(dateOrderNames(), value));
        format.dateOrder = allDateOrders.at(index);
    }
    return {};
}

Result<ColumnIndex> parseColumn(const QString &text)
{
    const auto index = ColumnIndex::fromString(text);
    return index ? Result<ColumnIndex>(*index) : unexpected(u"the number of a column"_s, text);
}

void removeFromFields(ImportOptions &options, ColumnIndex index)
{
    const auto isRemoved = [index](ColumnIndex other) {
        return other == index || ColumnIndex{other.table, other.column} == index;
    };
    for (FieldChoice &choice : options.fields) {
        if (choice.columns.removeIf(isRemoved) > 0 && choice.isSpan)
            choice.columns.clear(); // A start alone is no duration.
    }
}

/// Applies a list such as `2=debit,3=credit`.
Result<void> setRoles(ImportOptions &options, const QString &text)
{
    for (const QStringList items = text.split(u','); const QString &item : items) {
        TRY_ASSIGN(const ColumnIndex index, parseColumn(item.section(u'=', 0, 0)));
        TRY_ASSIGN(const ColumnRole role, parseRole(item.section(u'=', 1)));
        for (auto other = options.columns.begin(); other != options.columns.end(); ++other) {
            if (other.key().table == index.table && other->role == role && !isRepeatableRole(role))
                other->role = ColumnRole::Ignored;
        }
        options.columns[{index.table, index.column}].role = role;
        removeFromFields(options, index);
    }
    return {};
}

/// Applies a text such as `Glucose=2,3` or `Pulse=none`.
Result<void> setField(ImportOptions &options, const QString &text)
{
    FieldChoice choice{text.section(u'=', 0, -2).trimmed()};
    if (choice.field.isEmpty())
        return unexpected(u"the name of a field, '=' and the number of a column"_s, text);
    const QString list = text.section(u'=', -1);
    choice.isSpan = list.count(u'-') == 1;
    for (const QStringList items = list == u"none" ? QStringList() : list.split(choice.isSpan ? u'-' : u',');
         const QString &item : items) {
        TRY_ASSIGN(const ColumnIndex index, parseColumn(item));
        removeFromFields(options, index);
        if (const ColumnIndex whole{index.table, index.column}; options.columns.contains(whole))
            options.columns[whole].role.reset();
        choice.columns += index;
    }
    options.fields += choice;
    return {};
}

/// Applies an option of the form `COLUMN=VALUE`. `map` also accepts a series instead of a column.
Result<void> setColumnOption(ImportOptions &options, const QString &name, const QString &text)
{
    const QString subject = text.section(u'=', 0, -2);
    const QString value = text.section(u'=', -1);
    if (subject.isEmpty() || (value.isEmpty() && name != u"unit"))
        return unexpected(u"the number of a column, '=' and a value"_s, text);
    if (name == u"map" && !ColumnIndex::fromString(subject)) {
        options.trackers[subject] = value;
        return {};
    }
    TRY_ASSIGN(const ColumnIndex index, parseColumn(subject.section(u':', 0, 0)));
    ColumnChoice &choice = options.columns[{index.table, index.column}];
    if (name == u"map") {
        choice.tracker = value;
    } else if (name == u"kind") {
        choice.kind = trackerKindFromName(value);
        if (!choice.kind)
            return unexpected(u"measurement, amount, meter or daily-total"_s, value);
    } else if (name == u"unit") {
        if (value.size() > maximumUnitCodePoints)
            return unexpected(u"a unit of up to %1 characters"_s.arg(maximumUnitCodePoints), value);
        choice.unit = value;
    } else if (name == u"scale") {
        TRY_ASSIGN(choice.scale, parseOptionNumber(value));
    } else if (auto &number = choice.words[subject.section(u':', 1)]; value == u"none") {
        number.reset();
    } else {
        TRY_ASSIGN(number, parseOptionNumber(value));
    }
    return {};
}

/// Applies a text such as `3=transfer` for the setting `row`, or `3=Food` for `label`.
Result<void> setRowOption(ImportOptions &options, const QString &name, const QString &text)
{
    const qint64 number = text.section(u'=', 0, 0).toLongLong();
    const QString value = text.section(u'=', 1).simplified();
    if (number < 1 || !text.contains(u'='))
        return unexpected(u"the number of a row, '=' and a value"_s, text);
    if (name == u"label") {
        if (!value.isEmpty() && !entryCollection().field(name)->check(value))
            return unexpected(u"a label of up to %1 characters"_s.arg(maximumLabelCodePoints), value);
        options.rows[number].label = value;
        return {};
    }
    TRY(indexOfChoice(u"transfer payment skip keep"_s.split(u' '), value));
    if (value == u"skip" || value == u"keep")
        options.rows[number].isLeftOut = value == u"skip";
    else
        options.rows[number].isTransfer = value == u"transfer";
    return {};
}

Result<void> setTemplate(ImportOptions &options, const QString &id)
{
    QStringList ids;
    for (const TrackerTemplate &candidate : trackerTemplates())
        ids += candidate.id;
    if (!id.isEmpty())
        TRY(indexOfChoice(ids, id));
    options.templateId = id;
    return {};
}

} // namespace

const QList<ColumnRole> &allColumnRoles()
{
    static const QList<ColumnRole> roles = [] {
        QList<ColumnRole> all;
        for (int i = 0; i < int(ColumnRole::FirstAdditionalField) + additionalEntryFields().size(); ++i)
            all += static_cast<ColumnRole>(i);
        return all;
    }();
    return roles;
}

QString columnRoleName(ColumnRole role)
{
    static const QStringList names = u"ignore time time-of-day zone value debit credit direction balance "
                                     u"unit tracker note payee year month day "
                                     u"minute am-pm id account"_s.split(u' ');
    const Field *field = additionalFieldOf(role);
    return field ? field->name : names.at(int(role));
}

QString columnRoleTitle(ColumnRole role)
{
    const QStringList titles = {
        RoleTitles::tr("Do not import"), RoleTitles::tr("Date"),      RoleTitles::tr("Time of day"),
        RoleTitles::tr("Time zone"),     RoleTitles::tr("Value"),     RoleTitles::tr("Money out"),
        RoleTitles::tr("Money in"),      RoleTitles::tr("Out or in"), RoleTitles::tr("Balance"),
        RoleTitles::tr("Unit"),          RoleTitles::tr("Tracker"),   RoleTitles::tr("Note"),
        RoleTitles::tr("Payee"),         RoleTitles::tr("Year"),      RoleTitles::tr("Month"),
        RoleTitles::tr("Day"),           RoleTitles::tr("Minute"),    RoleTitles::tr("AM or PM"),
        RoleTitles::tr("Row ID"),        RoleTitles::tr("Account")};
    return titles.value(int(role), fieldTitle(columnRoleName(role)));
}

std::optional<ColumnRole> columnRoleFromName(const QString &name)
{
    const auto role = std::ranges::find(allColumnRoles(), name, columnRoleName);
    return role == allColumnRoles().end() ? std::nullopt : std::optional(*role);
}

const Field *additionalFieldOf(ColumnRole role)
{
    const int index = int(role) - int(ColumnRole::FirstAdditionalField);
    return index < 0 ? nullptr : &additionalEntryFields().at(index);
}

bool isRepeatableRole(ColumnRole role)
{
    using enum ColumnRole;
    return role == Ignored || role == Value || role == Unit || isNoteRole(role) || role == Account;
}

const QStringList &dateOrderNames()
{
    static const QStringList names{u"day-first"_s, u"month-first"_s, u"year-first"_s};
    return names;
}

const QStringList &decimalPointNames()
{
    static const QStringList names{u"point"_s, u"comma"_s};
    return names;
}

QString ColumnIndex::toString() const
{
    QString text = QString::number(column + 1);
    if (table > 0)
        text.prepend(u"%1."_s.arg(table + 1));
    return part > 0 ? u"%1/%2"_s.arg(text).arg(part) : text;
}

std::optional<ColumnIndex> ColumnIndex::fromString(const QString &text)
{
    static const QRegularExpression pattern(uR"(\A(?:([1-9]\d{0,3})\.)?([1-9]\d{0,3})(?:/([1-3]))?\z)"_s);
    const QRegularExpressionMatch match = pattern.match(text);
    if (!match.hasMatch())
        return {};
    return ColumnIndex{std::max(match.captured(1).toInt(), 1) - 1, match.captured(2).toInt() - 1,
                       match.captured(3).toInt()};
}

QList<std::pair<QString, QString>> CsvFormat::toOptions() const
{
    QString decimal;
    if (decimalPoint)
        decimal = decimalPointNames().at(decimalPoint == u',' ? 1 : 0);
    const QString dates = dateOrder ? dateOrderNames().at(int(*dateOrder)) : QString();
    QList<std::pair<QString, QString>> options = {
        {u"encoding"_s, QString::fromLatin1(encoding)},
        {u"separator"_s, separatorNames().value(separatorCharacters.indexOf(separator.value_or(QChar())))},
        {u"decimal"_s, decimal},
        {u"dates"_s, dates},
        {u"zone"_s, timeZone}};
    options.removeIf([](const auto &option) { return option.second.isEmpty(); });
    return options;
}

Result<void> ImportOptions::set(const QString &name, const QString &value)
{
    const auto isOneOf = [&name](const QString &names) { return names.split(u' ').contains(name); };
    if (isOneOf(u"encoding separator decimal dates zone"_s))
        return setFormatOption(format, name, value);
    if (isOneOf(u"map kind unit scale word"_s))
        return setColumnOption(*this, name, value);
    if (isOneOf(u"row label"_s))
        return setRowOption(*this, name, value);
    if (name == u"role")
        return setRoles(*this, value);
    if (name == u"field")
        return setField(*this, value);
    if (name == u"template")
        return setTemplate(*this, value);
    if (name == u"signs") {
        TRY_ASSIGN(const size_t index, indexOfChoice({u"reverse"_s, u"keep"_s}, value));
        invertsSigns = index == 0;
    } else if (name == u"other-decimal") {
        TRY_ASSIGN(const size_t index, indexOfChoice({u"read"_s, u"skip"_s}, value));
        mixesDecimalPoints = index == 0;
    } else if (name == u"tracker") {
        tracker = value;
    } else if (name == u"table") {
        tables += value;
    } else if (name == u"skip-table") {
        skippedTables += value;
    } else if (name == u"year") {
        year = value.toInt();
        if (year < 1900 || year > 2200)
            return unexpected(u"a year such as 2026"_s, value);
    } else if (name == u"allow") {
        TRY_ASSIGN(const size_t index,
                   indexOfChoice(u"mismatches far-values copies off-scale no-unit"_s.split(u' '), value));
        overruledChecks |= int(1U << index);
    } else if (name == u"similar") {
        TRY_ASSIGN(const size_t index, indexOfChoice(u"update keep-both skip"_s.split(u' '), value));
        similarRows = static_cast<SimilarRows>(index);
    } else if (name == u"pairs") {
        TRY_ASSIGN(const size_t index, indexOfChoice({u"confirm"_s, u"keep-both"_s}, value));
        confirmsPairs = index == 0;
    } else if (name == u"transfers") {
        TRY_ASSIGN(const size_t index, indexOfChoice({u"confirm"_s, u"keep-payments"_s}, value));
        confirmsTransfers = index == 0;
    } else if (isOneOf(u"unpair separate"_s)) {
        if (value.toLongLong() < 1)
            return unexpected(u"the number of a listed pair"_s, value);
        (name == u"unpair" ? rejectedPairs : rejectedTransfers) += value.toLongLong();
    } else if (isOneOf(u"income refund"_s)) {
        receipts[value] = name == u"income" ? PaymentKind::Income : PaymentKind::Refund;
    } else if (name == u"transfer") {
        transfers += value;
    } else if (name == u"received") {
        TRY_ASSIGN(const size_t index, indexOfChoice({u"income"_s, u"refund"_s}, value));
        otherReceipts = index == 0 ? PaymentKind::Income : PaymentKind::Refund;
    } else {
        return unexpected(u"a setting of the import"_s, name);
    }
    return {};
}

} // namespace daybook
