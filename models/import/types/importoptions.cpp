#include "models/import/types/importoptions.h"

#include "models/entry/fieldtext.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Provides the translation context.
struct RoleTitles
{
    Q_DECLARE_TR_FUNCTIONS(RoleTitles)
};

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

template<typename T>
void replaceIfSet(std::optional<T> &value, const std::optional<T> &change)
{
    if (change)
        value = change;
}

template<typename String>
void replaceUnlessNull(String &text, const String &change)
{
    if (!change.isNull())
        text = change;
}

void applyColumnChoice(ImportOptions &options, ColumnIndex index, const ColumnChoice &change)
{
    if (change.role) {
        for (auto other = options.columns.begin(); other != options.columns.end(); ++other) {
            if (other.key().table == index.table && other->role == change.role &&
                !isRepeatableRole(*change.role))
                other->role = ColumnRole::Ignored;
        }
        removeFromFields(options, index);
    }
    ColumnChoice &choice = options.columns[{index.table, index.column}];
    replaceIfSet(choice.role, change.role);
    replaceIfSet(choice.unit, change.unit);
    replaceIfSet(choice.kind, change.kind);
    replaceIfSet(choice.scale, change.scale);
    replaceIfSet(choice.isOpposite, change.isOpposite);
    replaceUnlessNull(choice.tracker, change.tracker);
    choice.words.insert(change.words);
}

void applyFieldChoice(ImportOptions &options, const FieldChoice &choice)
{
    for (const ColumnIndex &index : choice.columns) {
        removeFromFields(options, index);
        if (const ColumnIndex whole{index.table, index.column}; options.columns.contains(whole))
            options.columns[whole].role.reset();
    }
    options.fields += choice;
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

NamedValues<std::optional<QChar>> namedSeparators()
{
    return {{u"comma"_s, u','}, {u"semicolon"_s, u';'}, {u"tab"_s, u'\t'}, {u"bar"_s, u'|'}};
}

NamedValues<std::optional<QChar>> namedDecimalPoints() { return {{u"point"_s, u'.'}, {u"comma"_s, u','}}; }

NamedValues<std::optional<DateOrder>> namedDateOrders()
{
    using enum DateOrder;
    return {{u"day-first"_s, DayFirst}, {u"month-first"_s, MonthFirst}, {u"year-first"_s, YearFirst}};
}

NamedValues<std::optional<TrackerKind>> namedKinds()
{
    NamedValues<std::optional<TrackerKind>> kinds;
    for (int i = 0; i <= int(TrackerKind::DailyTotal); ++i)
        kinds.emplaceBack(trackerKindName(TrackerKind(i)), TrackerKind(i));
    return kinds;
}

NamedValues<ColumnRole> namedRoles()
{
    NamedValues<ColumnRole> roles;
    for (const ColumnRole role : allColumnRoles())
        roles.emplaceBack(columnRoleName(role), role);
    return roles;
}

QString ColumnIndex::toString() const
{
    QString text = QString::number(column + 1);
    if (table > 0)
        text.prepend(u"%1."_s.arg(table + 1));
    return part > 0 ? u"%1/%2"_s.arg(text).arg(part) : text;
}

QString CsvFormat::zoneFor(QStringView abbreviation) const
{
    if (abbreviation.isEmpty())
        return timeZone;
    if (const auto own = zones.constFind(abbreviation.toString()); own != zones.cend())
        return *own;
    // The zone of CST also explains CDT.
    const QStringList candidates = zonesAbbreviatedAs(abbreviation);
    const auto related = std::ranges::find_first_of(zones, candidates);
    return related == zones.end() ? timeZone : *related;
}

void ImportOptions::apply(const ImportOptions &change)
{
    replaceUnlessNull(format.encoding, change.format.encoding);
    replaceIfSet(format.separator, change.format.separator);
    replaceIfSet(format.decimalPoint, change.format.decimalPoint);
    replaceIfSet(format.dateOrder, change.format.dateOrder);
    replaceUnlessNull(format.timeZone, change.format.timeZone);
    if (!change.format.timeZone.isNull())
        format.zones.clear();
    format.zones.insert(change.format.zones);
    replaceIfSet(textStartsTable, change.textStartsTable);
    for (const auto &[index, choice] : change.columns.asKeyValueRange())
        applyColumnChoice(*this, index, choice);
    for (const FieldChoice &choice : change.fields)
        applyFieldChoice(*this, choice);
    for (const auto &[number, choice] : change.rows.asKeyValueRange()) {
        replaceIfSet(rows[number].isLeftOut, choice.isLeftOut);
        replaceIfSet(rows[number].isTransfer, choice.isTransfer);
        replaceIfSet(rows[number].label, choice.label);
    }
    replaceIfSet(invertsSigns, change.invertsSigns);
    replaceIfSet(mixesDecimalPoints, change.mixesDecimalPoints);
    replaceIfSet(similarRows, change.similarRows);
    replaceIfSet(confirmsPairs, change.confirmsPairs);
    replaceIfSet(otherReceipts, change.otherReceipts);
    replaceIfSet(confirmsTransfers, change.confirmsTransfers);
    replaceIfSet(currency, change.currency);
    replaceUnlessNull(tracker, change.tracker);
    replaceUnlessNull(templateId, change.templateId);
    year = change.year == 0 ? year : change.year;
    overruledChecks |= change.overruledChecks;
    trackers.insert(change.trackers);
    receipts.insert(change.receipts);
    tables += change.tables;
    skippedTables += change.skippedTables;
    transfers += change.transfers;
    rejectedPairs += change.rejectedPairs;
    rejectedTransfers += change.rejectedTransfers;
}

ImportOptions columnChange(ColumnIndex column, const ColumnChoice &choice)
{
    return {.columns = {{column, choice}}};
}

ImportOptions roleChange(const QMap<ColumnIndex, ColumnRole> &roles)
{
    ImportOptions change;
    for (const auto &[column, role] : roles.asKeyValueRange())
        change.columns[column].role = role;
    return change;
}

ImportOptions trackerChange(const QString &series, const QString &tracker)
{
    return {.trackers = {{series, tracker}}};
}

} // namespace daybook
