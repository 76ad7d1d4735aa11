#include "models/import/types/importoptions.h"

#include "models/calendar/timeresolver.h"
#include "models/entry/fieldtext.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/parsers/textencoding.h"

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

void setRole(ImportOptions &options, ColumnIndex index, ColumnRole role)
{
    if (!isRepeatableRole(role))
        options.roles.removeIf(
            [&](const auto &other) { return other.key().table == index.table && *other == role; });
    if (index.column >= 0)
        options.roles[index] = role;
}

/// Applies an option of the form `COLUMN=VALUE`. `map` and `kind` also accept a series instead of a column.
Result<void> setColumnOption(ImportOptions &options, const QString &name, const QString &text)
{
    const qsizetype equals = text.lastIndexOf(u'=');
    const QString subject = text.left(equals);
    const QString value = text.sliced(equals + 1);
    const QString column = name == u"word" ? subject.section(u':', 0, 0) : subject;
    const auto index = ColumnIndex::fromString(column);
    const bool isColumn = index && index->column >= 0;
    const bool isSeries = !isColumn && (name == u"map" || name == u"kind");
    const bool hasBothSides = equals > 0 && (!value.isEmpty() || name == u"unit");
    if (isSeries && !hasBothSides)
        return unexpected(u"a series or a column number, '=' and a value"_s, text);
    if (!hasBothSides || (!isSeries && !isColumn))
        return unexpected(u"a column number, '=' and a value"_s, text);

    if (name == u"role") {
        TRY_ASSIGN(const ColumnRole role, parseRole(value));
        setRole(options, *index, role);
    } else if (name == u"map") {
        if (isSeries)
            options.trackers[subject] = value;
        else
            options.fields[*index].tracker = value;
    } else if (name == u"kind") {
        const auto kind = trackerKindFromName(value);
        if (!kind)
            return unexpected(u"measurement, amount, meter or daily-total"_s, value);
        if (isSeries)
            options.kinds[subject] = *kind;
        else
            options.fields[*index].kind = kind;
    } else if (name == u"name") {
        options.fields[*index].name = value;
    } else if (name == u"unit") {
        if (value.size() > maximumUnitCodePoints)
            return unexpected(u"a unit of up to %1 characters"_s.arg(maximumUnitCodePoints), value);
        options.fields[*index].unit = value;
    } else if (name == u"scale") {
        TRY_ASSIGN(options.fields[*index].scale, parseOptionNumber(value));
    } else if (auto &number = options.fields[*index].words[subject.section(u':', 1)]; value == u"none") {
        number.reset();
    } else {
        TRY_ASSIGN(number, parseOptionNumber(value));
    }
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
    static const QStringList names =
        u"ignore time time-of-day zone value debit credit direction balance unit tracker note year month day "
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
        RoleTitles::tr("Year"),          RoleTitles::tr("Month"),     RoleTitles::tr("Day"),
        RoleTitles::tr("Minute"),        RoleTitles::tr("AM or PM"),  RoleTitles::tr("Row ID"),
        RoleTitles::tr("Account")};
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
    return role == Ignored || role == Value || role == Unit || role == Note || role == Account;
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
    if (table > 0)
        return u"%1.%2"_s.arg(table + 1).arg(column + 1);
    return QString::number(column + 1);
}

std::optional<ColumnIndex> ColumnIndex::fromString(const QString &text)
{
    static const QRegularExpression pattern(uR"(\A(?:([1-9]\d{0,3})\.)?(\d{1,3})\z)"_s);
    const QRegularExpressionMatch match = pattern.match(text);
    if (!match.hasMatch())
        return {};
    return ColumnIndex{std::max(match.captured(1).toInt(), 1) - 1, match.captured(2).toInt() - 1};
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
    if (isOneOf(u"role map kind name unit scale word"_s))
        return setColumnOption(*this, name, value);
    if (name == u"column") {
        const auto index = ColumnIndex::fromString(value.section(u'=', 1));
        if (!index)
            return unexpected(u"a role and a column number, such as value=2"_s, value);
        TRY_ASSIGN(const ColumnRole role, parseRole(value.section(u'=', 0, 0)));
        setRole(*this, *index, role);
        undetectedRoles += role;
    } else if (name == u"outgoing") {
        directions[value] = *Decimal::fromThousandths(-1000);
    } else if (name == u"incoming") {
        directions[value] = *Decimal::fromThousandths(1000);
    } else if (name == u"neutral") {
        directions[value] = std::nullopt;
    } else if (isOneOf(u"invert keep-signs"_s)) {
        invertsSigns = name == u"invert";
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
    } else if (name == u"unpair") {
        if (value.toLongLong() < 1)
            return unexpected(u"the number of a listed pair"_s, value);
        rejectedPairs += value.toLongLong();
    } else if (name == u"currency") {
        if (!isCurrency(value) || currencyCandidates(value).size() > 1)
            return unexpected(u"the code of a currency, such as USD"_s, value);
        currencies += value;
    } else if (isOneOf(u"income refund"_s)) {
        receipts[value] = name == u"income" ? PaymentKind::Income : PaymentKind::Refund;
    } else if (name == u"received") {
        TRY_ASSIGN(const size_t index, indexOfChoice({u"income"_s, u"refund"_s}, value));
        otherReceipts = index == 0 ? PaymentKind::Income : PaymentKind::Refund;
    } else {
        return unexpected(u"an option of the import"_s, name);
    }
    return {};
}

} // namespace daybook
