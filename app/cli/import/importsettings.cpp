#include "app/cli/import/importsettings.h"

#include "models/import/read/textencoding.h"
#include "models/subjects/subject.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr QLatin1StringView noValue("none");

Error unexpected(const QString &expectation, const QString &text)
{
    return {ErrorKind::InvalidArgument, u"expected %1, not '%2'"_s.arg(expectation, text)};
}

template<typename T>
Result<T> valueNamed(const NamedValues<T> &values, const QString &text)
{
    QStringList names;
    for (const auto &[name, value] : values) {
        if (name == text)
            return value;
        names += name;
    }
    const QString last = names.takeLast();
    return unexpected(u"%1 or %2"_s.arg(names.join(", "_L1), last), text);
}

/// Returns an empty string if \p value has no name.
template<typename T>
QString nameOf(const NamedValues<T> &values, const T &value)
{
    const auto found = std::ranges::find(values, value, &std::pair<QString, T>::second);
    return found == values.end() ? QString() : found->first;
}

NamedValues<std::optional<bool>> namedFlags(const QString &ifTrue, const QString &ifFalse)
{
    return {{ifTrue, true}, {ifFalse, false}};
}

/// Calls \p visit with the name, the member of \p options and the values of each setting that takes one of
/// several words.
template<typename Options, typename Visitor>
void forEachChoice(Options &options, const Visitor &visit)
{
    visit(u"separator"_s, options.format.separator, namedSeparators());
    visit(u"decimal"_s, options.format.decimalPoint, namedDecimalPoints());
    visit(u"dates"_s, options.format.dateOrder, namedDateOrders());
    visit(u"text-lines"_s, options.textStartsTable, namedFlags(u"header"_s, u"remark"_s));
    visit(u"signs"_s, options.invertsSigns, namedFlags(u"reverse"_s, u"keep"_s));
    visit(u"other-decimal"_s, options.mixesDecimalPoints, namedFlags(u"read"_s, u"skip"_s));
    visit(u"pairs"_s, options.confirmsPairs, namedFlags(u"confirm"_s, u"keep-both"_s));
    visit(u"transfers"_s, options.confirmsTransfers, namedFlags(u"confirm"_s, u"keep-payments"_s));
    visit(u"similar"_s, options.similarRows,
          NamedValues<std::optional<SimilarRows>>{{u"update"_s, SimilarRows::Update},
                                                  {u"keep-both"_s, SimilarRows::KeepBoth},
                                                  {u"skip"_s, SimilarRows::Skip}});
    visit(u"received"_s, options.otherReceipts,
          NamedValues<std::optional<PaymentKind>>{{u"income"_s, PaymentKind::Income},
                                                  {u"refund"_s, PaymentKind::Refund}});
    visit(u"allow"_s, options.overruledChecks,
          NamedValues<int>{{u"mismatches"_s, ImportOptions::Balance},
                           {u"far-values"_s, ImportOptions::FarValues},
                           {u"copies"_s, ImportOptions::OtherTracker},
                           {u"off-scale"_s, ImportOptions::Scale},
                           {u"no-unit"_s, ImportOptions::NoUnit}});
}

NamedValues<RowChoice> namedRowChoices()
{
    return {{u"transfer"_s, {.isTransfer = true}},
            {u"payment"_s, {.isTransfer = false}},
            {u"skip"_s, {.isLeftOut = true}},
            {u"keep"_s, {.isLeftOut = false}}};
}

Result<Decimal> parseNumber(const QString &text)
{
    const auto number = Decimal::fromJsonNumber(text.toStdString());
    return number ? number : Result<Decimal>(unexpected(u"a number such as 2.5"_s, text));
}

/// Parses the result of ColumnIndex::toString().
Result<ColumnIndex> parseColumn(const QString &text)
{
    static const QRegularExpression pattern(uR"(\A(?:([1-9]\d{0,3})\.)?([1-9]\d{0,3})(?:/([1-3]))?\z)"_s);
    const QRegularExpressionMatch match = pattern.match(text);
    if (!match.hasMatch())
        return unexpected(u"the number of a column"_s, text);
    return ColumnIndex{std::max(match.captured(1).toInt(), 1) - 1, match.captured(2).toInt() - 1,
                       match.captured(3).toInt()};
}

/// Parses a text such as `Glucose=2,3`, `Duration=2-3` or `Pulse=none`.
Result<ImportOptions> parseField(const QString &text)
{
    const QString list = text.section(u'=', -1);
    FieldChoice choice{text.section(u'=', 0, -2).trimmed(), {}, list.count(u'-') == 1};
    if (choice.field.isEmpty())
        return unexpected(u"the name of a field, '=' and the number of a column"_s, text);
    for (const QStringList items = list == noValue ? QStringList() : list.split(choice.isSpan ? u'-' : u',');
         const QString &item : items) {
        TRY_ASSIGN(choice.columns.emplaceBack(), parseColumn(item));
    }
    return ImportOptions{.fields = {choice}};
}

/// Parses a text of the form `COLUMN=VALUE`. `map` also accepts a series instead of a column.
Result<ImportOptions> parseColumnSetting(const QString &name, const QString &text)
{
    const QString subject = text.section(u'=', 0, -2);
    const QString value = text.section(u'=', -1);
    if (subject.isEmpty() || (value.isEmpty() && name != u"unit"))
        return unexpected(u"the number of a column, '=' and a value"_s, text);
    if (name == u"map" && !parseColumn(subject))
        return trackerChange(subject, value);
    TRY_ASSIGN(const ColumnIndex column, parseColumn(subject.section(u':', 0, 0)));
    ColumnChoice choice;
    if (name == u"map") {
        choice.tracker = value;
    } else if (name == u"role") {
        TRY_ASSIGN(choice.role, valueNamed(namedRoles(), value));
    } else if (name == u"kind") {
        TRY_ASSIGN(choice.kind, valueNamed(namedKinds(), value));
    } else if (name == u"ticks") {
        TRY_ASSIGN(choice.isOpposite, valueNamed(namedFlags(u"reverse"_s, u"keep"_s), value));
    } else if (name == u"unit") {
        if (value.size() > maximumUnitCodePoints)
            return unexpected(u"a unit of up to %1 characters"_s.arg(maximumUnitCodePoints), value);
        choice.unit = value;
    } else if (name == u"scale") {
        TRY_ASSIGN(choice.scale, parseNumber(value));
    } else if (auto &number = choice.words[subject.section(u':', 1)]; value != noValue) {
        TRY_ASSIGN(number, parseNumber(value));
    }
    return columnChange(column, choice);
}

/// Parses a text such as `3=transfer` for the setting `row`, or `3=Food` for `label`.
Result<ImportOptions> parseRowSetting(const QString &name, const QString &text)
{
    const qint64 number = text.section(u'=', 0, 0).toLongLong();
    const QString value = text.section(u'=', 1).simplified();
    if (number < 1 || !text.contains(u'='))
        return unexpected(u"the number of a row, '=' and a value"_s, text);
    RowChoice choice{.label = value};
    if (name == u"row") {
        TRY_ASSIGN(choice, valueNamed(namedRowChoices(), value));
    } else if (!value.isEmpty() && !entryCollection().field(name)->check(value)) {
        return unexpected(u"a label of up to %1 characters"_s.arg(maximumLabelCodePoints), value);
    }
    return ImportOptions{.rows = {{number, choice}}};
}

/// Parses the settings whose value is one text or number.
Result<ImportOptions> parsePlainSetting(const QString &name, const QString &text)
{
    const QString value = text.isNull() ? u""_s : text; // An empty value replaces an earlier one.
    ImportOptions change;
    if (name == u"encoding") {
        change.format.encoding = value.toLatin1().toLower();
        if (!isSupportedEncoding(change.format.encoding))
            return unexpected(u"an encoding such as utf-8, windows-1250 or shift_jis"_s, value);
    } else if (name == u"zone") {
        const QString abbreviation = ambiguousZoneName(value.section(u'=', 0, 0)).toString();
        const QString zone = abbreviation.isEmpty() ? value : value.section(u'=', 1);
        if (!value.isEmpty() && !parseTimeZoneName(zone).isValid())
            return unexpected(u"a time zone such as UTC, +09:00, Europe/Berlin or CST=America/Chicago"_s,
                              value);
        (abbreviation.isEmpty() ? change.format.timeZone : change.format.zones[abbreviation]) = zone;
    } else if (name == u"currency") {
        change.currency = value == noValue ? QString() : canonicalUnit(value);
        if (value != noValue && (!isCurrency(value) || !currencyCandidates(value).isEmpty()))
            return unexpected(u"a currency such as EUR, or none"_s, value);
    } else if (name == u"template") {
        NamedValues<QString> ids;
        for (const QList<TrackerTemplate> templates = trackerTemplates();
             const TrackerTemplate &candidate : templates)
            ids.emplaceBack(candidate.id, candidate.id);
        TRY_ASSIGN(change.templateId, value.isEmpty() ? Result<QString>(value) : valueNamed(ids, value));
    } else if (name == u"year") {
        change.year = value.toInt();
        if (change.year < 1900 || change.year > 2200)
            return unexpected(u"a year such as 2026"_s, value);
    } else if (name == u"unpair" || name == u"separate") {
        (name == u"unpair" ? change.rejectedPairs : change.rejectedTransfers) += value.toLongLong();
        if (value.toLongLong() < 1)
            return unexpected(u"the number of a listed pair"_s, value);
    } else if (name == u"income" || name == u"refund") {
        change.receipts[value] = name == u"income" ? PaymentKind::Income : PaymentKind::Refund;
    } else if (name == u"tracker") {
        change.tracker = value;
    } else if (name == u"table" || name == u"skip-table") {
        (name == u"table" ? change.tables : change.skippedTables) += value;
    } else if (name == u"transfer") {
        change.transfers += value;
    } else {
        return unexpected(u"a setting of the import"_s, name);
    }
    return change;
}

Result<ImportOptions> parseSetting(const QString &name, const QString &value)
{
    ImportOptions change;
    std::optional<Result<ImportOptions>> chosen;
    forEachChoice(change, [&](const QString &setting, auto &member, const auto &values) {
        if (setting != name)
            return;
        if (const auto named = valueNamed(values, value)) {
            member = *named;
            chosen = change;
        } else {
            chosen = named.error();
        }
    });
    if (chosen)
        return *chosen;
    if (u"map role kind ticks unit scale word"_s.split(u' ').contains(name))
        return parseColumnSetting(name, value);
    if (name == u"row" || name == u"label")
        return parseRowSetting(name, value);
    return name == u"field" ? parseField(value) : parsePlainSetting(name, value);
}

QList<ImportSetting> columnSettingsFor(const QMap<ColumnIndex, ColumnChoice> &columns)
{
    QList<ImportSetting> settings;
    QStringList roles;
    for (const auto &[column, choice] : columns.asKeyValueRange()) {
        const QString prefix = column.toString() + u'=';
        if (choice.role)
            roles += prefix + columnRoleName(*choice.role);
        if (choice.unit)
            settings.append({u"unit"_s, prefix + *choice.unit});
        if (choice.kind)
            settings.append({u"kind"_s, prefix + trackerKindName(*choice.kind)});
        if (choice.isOpposite)
            settings.append({u"ticks"_s, prefix + (*choice.isOpposite ? u"reverse"_s : u"keep"_s)});
        for (const auto &[word, number] : choice.words.asKeyValueRange())
            settings.append({u"word"_s, u"%1:%2=%3"_s.arg(column.toString(), word,
                                                          number ? number->toString() : QString(noValue))});
    }
    if (!roles.isEmpty())
        settings.append({u"role"_s, roles.join(u',')});
    return settings;
}

} // namespace

Result<void> applyImportSetting(ImportOptions &options, const ImportSetting &setting)
{
    for (const QStringList values = setting.name == u"role" ? setting.value.split(u',')
                                                            : QStringList(setting.value);
         const QString &value : values) {
        TRY_ASSIGN(const ImportOptions change, parseSetting(setting.name, value));
        options.apply(change);
    }
    return {};
}

QList<ImportSetting> settingsFor(const ImportOptions &change)
{
    QList<ImportSetting> settings = columnSettingsFor(change.columns);
    const auto addIfSet = [&settings](const QString &name, const QString &value) {
        if (!value.isEmpty())
            settings.append({name, value});
    };
    addIfSet(u"encoding"_s, QString::fromLatin1(change.format.encoding));
    forEachChoice(change, [&](const QString &name, const auto &member, const auto &values) {
        addIfSet(name, nameOf(values, member));
    });
    addIfSet(u"zone"_s, change.format.timeZone);
    for (const auto &[abbreviation, zone] : change.format.zones.asKeyValueRange())
        addIfSet(u"zone"_s, abbreviation + u'=' + zone);

    addIfSet(u"template"_s, change.templateId);
    addIfSet(u"table"_s, change.tables.value(0));
    addIfSet(u"skip-table"_s, change.skippedTables.value(0));
    if (!change.tracker.isNull())
        settings.append({u"tracker"_s, change.tracker});
    if (change.year != 0)
        settings.append({u"year"_s, QString::number(change.year)});
    if (change.currency)
        settings.append({u"currency"_s, change.currency->isEmpty() ? QString(noValue) : *change.currency});
    for (const FieldChoice &choice : change.fields) {
        QStringList numbers;
        for (const ColumnIndex &column : choice.columns)
            numbers += column.toString();
        settings.append({u"field"_s, choice.field + u'=' +
                                         (numbers.isEmpty() ? QString(noValue)
                                                            : numbers.join(choice.isSpan ? u'-' : u','))});
    }
    for (const auto &[series, tracker] : change.trackers.asKeyValueRange())
        settings.append({u"map"_s, series + u'=' + tracker});
    for (const auto &[words, kind] : change.receipts.asKeyValueRange())
        settings.append({kind == PaymentKind::Income ? u"income"_s : u"refund"_s, words});
    for (const auto &[number, choice] : change.rows.asKeyValueRange())
        settings.append({u"row"_s, u"%1=%2"_s.arg(number).arg(nameOf(namedRowChoices(), choice))});
    return settings;
}

} // namespace daybook
