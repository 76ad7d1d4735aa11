#include "models/import/planning/importplan.h"

#include "models/import/planning/profilebinding.h"
#include "models/import/planning/profilesuggester.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/text.h"

#include <cmath>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qsizetype maxSampleRows = 100;
constexpr qsizetype maxSampleCellLength = 200;
constexpr qsizetype maxSeries = 500;

ImportTable describeTable(const Table &table)
{
    ImportTable described{table.header,
                          QList<ColumnRole>(table.header.size(), ColumnRole::Ignored),
                          {},
                          table.name,
                          table.rowCount() + table.omittedRowCount,
                          false};
    for (qsizetype i = 0; i < std::min(table.rowCount(), maxSampleRows); ++i) {
        const CsvRow row = table.row(i);
        QStringList &cells = described.sampleRows.emplaceBack(row.line, QStringList()).second;
        for (const QStringView cell : row.cells)
            cells += cell.left(maxSampleCellLength).toString();
    }
    return described;
}

/// Summarizes \p values as \p field will count them. \p spendingSign is that of the numbers in the file.
QString effectOf(const SeriesField &values, const TrackerField &field, TrackerKind kind, int sign,
                 int spendingSign)
{
    const QLocale locale;
    TrackerField shown = field;
    shown.unit = values.isDuration ? QString() : values.unit.isEmpty() ? field.unit : values.unit;
    shown.type = field.isDuration() ? FieldType::Duration : FieldType::Number;
    const UnitConversion toHours =
        conversionBetween(field.isDuration() ? std::exchange(shown.unit, {}) : QString(), u"h"_s)
            .value_or(UnitConversion());
    const auto text = [&](double thousandths) {
        constexpr double limit = 9e18;
        const Rational number(std::llround(std::clamp(thousandths, -limit, limit)), 1000);
        return withUnit(formatNumber(shown,
                                     values.isDuration ? (number * Rational(60)).rounded() / Rational(60)
                                                       : toHours(number),
                                     3, locale),
                        shown.unit, locale);
    };
    if (kind == TrackerKind::Meter)
        return ImportPlan::tr("%1 used").arg(
            text(values.latest.second < values.earliest.second
                     ? values.riseSum
                     : double(values.latest.second - values.earliest.second)));
    if (kind == TrackerKind::Amount && spendingSign != 0 && !field.isIncome) {
        const double spent = spendingSign > 0 ? values.positiveSum : -values.negativeSum;
        return ImportPlan::tr("%1 spent, %2 received")
            .arg(text(spent), text(values.positiveSum - values.negativeSum - spent));
    }
    if (kind == TrackerKind::Amount)
        return ImportPlan::tr("%1 in total").arg(text((values.positiveSum + values.negativeSum) * sign));
    const auto [low, high] = std::minmax({values.minimum * sign, values.maximum * sign});
    return low == high ? text(double(low))
                       : ImportPlan::tr("%1 to %2").arg(text(double(low)), text(double(high)));
}

} // namespace

ImportPlan::ImportPlan(ImportOptions options, ImportContext context, ImportReport &report)
    : m_options(std::move(options)),
      m_context(std::move(context)),
      m_report(report),
      m_source(*report.source),
      m_planner(m_context.trackers, m_options, m_context.fingerprint, report)
{
}

Result<void> ImportPlan::build(const Progress &progress)
{
    m_report.format = m_source.format;
    m_report.question = m_source.question;
    m_report.notices += m_source.notices;
    for (const SkippedRow &row : m_source.otherRows)
        m_report.skip(row);
    for (const Table &table : m_source.tables)
        m_report.tables += describeTable(table);
    TRY(checkTableNames());
    QList<Choice> choices;
    QStringList unselected;
    for (int i = 0; i < m_source.tables.size(); ++i) {
        TRY(progress.check());
        if (const auto choice = chooseProfile(i)) {
            choices += *choice;
            m_parts.push_back({std::make_unique<ProfileReader>(m_source.tables[i], i, choice->profile)});
        } else {
            unselected += m_source.tables[i].name;
        }
    }
    if (m_parts.empty() && !m_context.givenProfiles.isEmpty() && m_unusableTables.isEmpty())
        return importFileError(tr("The profile does not suit the columns of the file. Choose another "
                                  "profile, or import without one."));
    if (m_parts.empty() && !m_unusableTables.isEmpty()) {
        m_report.ask(m_unusableTables.first());
        m_report.tables[m_unusableTables.first().table].isSelected = true;
    } else if (m_parts.empty()) {
        ImportQuestion question{ImportQuestion::Topic::Table, tr("Choose the tables to import.")};
        for (const QString &name : unselected.mid(0, 4))
            question.answers.append({name, u"table"_s, name});
        m_report.ask(question);
    } else if (!unselected.isEmpty()) {
        constexpr qsizetype maxListedTables = 40;
        m_report.notices +=
            tr("These tables are not selected, or have no dates or values: %1.")
                .arg((unselected.size() > maxListedTables ? unselected.first(maxListedTables) << u"…"_s
                                                          : unselected)
                         .join(", "_L1));
    }
    for (size_t i = 0; i < m_parts.size() && !m_report.question; ++i) {
        const auto report = [&](const Progress::Value &value) {
            std::ignore =
                progress.report({.fraction = (double(i) + value.fraction) / double(m_parts.size())});
        };
        ProfileReader &reader = *m_parts[i].reader;
        TRY(reader.read(m_report, (m_options.overruledChecks & ImportOptions::Balance) != 0,
                        {report, progress.shouldCancel}));
        if (const ColumnRule *rule = reader.profile().find(ColumnRole::Tracker);
            rule && reader.series().size() > maxSeries)
            m_report.ask({ImportQuestion::Topic::Role,
                          tr("The file would create more than %1 trackers.").arg(maxSeries),
                          {{columnRoleTitle(ColumnRole::Note), u"role"_s,
                            ColumnIndex{reader.index(), rule->column}.toString() + u"=note"_s}},
                          reader.index()});
    }
    if (m_report.question)
        return {};
    for (size_t i = 0; i < m_parts.size(); ++i)
        planTable(m_parts[i], choices[qsizetype(i)]);
    for (const Part &part : m_parts) {
        for (qsizetype i = 0; i < part.destinations.size(); ++i) {
            if (part.reader->series()[i].entryCount > 0)
                m_trackers.insert(m_report.series.emplaceBack(describe(part, i)).tracker.id,
                                  m_planner.tracker(part.destinations[i].trackerId));
        }
    }
    m_report.profileJson = encodeProfiles(m_profiles);
    m_report.notices.removeDuplicates();
    QStringList names = m_options.trackers.keys();
    names += m_options.kinds.keys();
    for (const QString &name : std::as_const(names)) {
        if (std::ranges::count(m_report.series, name, &ImportSeries::name) == 0)
            return importFileError(
                tr("The file has no series named “%1”. Preview the import to see the names.").arg(name));
    }
    return {};
}

Result<void> ImportPlan::checkTableNames() const
{
    QList<ColumnIndex> indexes = m_options.roles.keys();
    indexes += m_options.fields.keys();
    for (const ColumnIndex &index : std::as_const(indexes)) {
        if (index.column >= m_report.tables.value(index.table).header.size())
            return importFileError(tr("Table %1 has no column %2. Choose an existing column.")
                                       .arg(index.table + 1)
                                       .arg(index.column + 1));
    }
    for (const QStringList names = m_options.tables + m_options.skippedTables; const QString &name : names) {
        const auto isNamed = [&](const Table &table) {
            return namesTable({name}, &table - m_source.tables.data(), table.name);
        };
        if (std::ranges::none_of(m_source.tables, isNamed))
            return importFileError(
                tr("The file has no table named “%1”. Preview the import to see the names.").arg(name));
    }
    return {};
}

bool ImportPlan::hasTwin(const Table &table) const
{
    return m_source.hasSeveralParts && std::ranges::count(m_source.tables, table.header, &Table::header) > 1;
}

/// Tables that are named after periods, such as the sheets for several months, are one variant.
QString ImportPlan::variantOf(const Table &table) const
{
    const QString name = table.name.section(u'/', -1);
    const bool isPeriod =
        std::ranges::any_of(name, [](QChar c) { return c.isDigit(); }) || isDateText(name + " 2000"_L1);
    return fitTrackerName(removeUnstorableCharacters(hasTwin(table) && !isPeriod ? name : table.account));
}

/// Returns the most specific profile that suits \p table.
ImportPlan::Choice ImportPlan::chooseBase(const Table &table) const
{
    const auto firstBound = [&table](const QList<ImportProfile> &profiles) {
        std::optional<ImportProfile> best;
        const auto rank = [](const ImportProfile &profile) {
            return std::pair(profile.match.size(), profile.columns.size());
        };
        for (const ImportProfile &profile : profiles) {
            if (const auto bound = bindProfile(profile, table);
                bound && (!best || rank(*bound) > rank(*best)))
                best = bound;
        }
        return best;
    };
    if (const auto given = firstBound(m_context.givenProfiles); given || !m_context.givenProfiles.isEmpty())
        return {given.value_or(ImportProfile()), Origin::Given};
    // The profile for the chosen destination comes first. Any other one is only a suggestion.
    QList<ConfirmedProfile> confirmed = m_context.confirmedProfiles;
    confirmed.removeIf([signature = table.signature()](const ConfirmedProfile &other) {
        return other.signature != signature;
    });
    if (std::ranges::count(confirmed, variantOf(table), &ConfirmedProfile::variant) > 0)
        confirmed.removeIf(
            [variant = variantOf(table)](const ConfirmedProfile &other) { return other.variant != variant; });
    QStringList chosenNames = m_options.trackers.values();
    chosenNames += m_options.tracker;
    const auto isChosen = [&](const RecordId &id) {
        return id == m_options.preferredTrackerId || chosenNames.contains(id.toString()) ||
               chosenNames.contains(m_context.trackers.forId(id).title(), Qt::CaseInsensitive);
    };
    const auto others =
        std::stable_partition(confirmed.begin(), confirmed.end(), [&](const ConfirmedProfile &other) {
            return std::ranges::any_of(other.trackerIds, isChosen);
        });
    if (auto bound = confirmed.isEmpty() ? std::nullopt : bindProfile(confirmed.first().profile, table)) {
        if (others == confirmed.begin() && !chosenNames.join(QString()).isEmpty())
            bound->invertsSigns.reset(); // That answer belongs to another destination.
        return {.profile = *bound,
                .origin = Origin::Confirmed,
                .confirmedTrackerIds = confirmed.first().trackerIds};
    }
    if (const auto shipped = firstBound(m_context.shippedProfiles))
        return {*shipped, Origin::Shipped};
    return {};
}

/// Returns no value if the table \p index is not imported.
std::optional<ImportPlan::Choice> ImportPlan::chooseProfile(int index)
{
    const Table &table = m_source.tables[index];
    const bool isNamed = namesTable(m_options.tables, index, table.name);
    if (namesTable(m_options.skippedTables, index, table.name) || (!isNamed && !m_options.tables.isEmpty()) ||
        table.omittedRowCount > 0)
        return {};
    Choice choice = chooseBase(table);
    const bool hasBase = !choice.profile.columns.isEmpty();
    if (!hasBase && (choice.origin == Origin::Given || (table.isOptional && !isNamed)))
        return {};
    // Tables with the same header share the choices for their columns, such as the sheets for several months.
    const auto twin =
        table.hasHeader()
            ? int(std::ranges::find(m_source.tables, table.header, &Table::header) - m_source.tables.begin())
            : index;
    ImportOptions options = m_options;
    for (int column = 0; column < table.header.size() && twin != index; ++column) {
        if (options.roles.contains({twin, column}) && !options.roles.contains({index, column}))
            options.roles[{index, column}] = options.roles[{twin, column}];
        if (options.fields.contains({twin, column}) && !options.fields.contains({index, column})) {
            const FieldChoice shared = options.fields[{twin, column}];
            options.fields[{index, column}] = {
                .name = shared.name, .unit = shared.unit, .kind = shared.kind, .words = shared.words};
        }
    }
    if (choice.origin == Origin::Given) {
        options.invertsSigns = options.invertsSigns ? options.invertsSigns : choice.profile.invertsSigns;

        options.format.dateOrder =
            options.format.dateOrder ? options.format.dateOrder : choice.profile.format.dateOrder;
        options.format.decimalPoint =
            options.format.decimalPoint ? options.format.decimalPoint : choice.profile.format.decimalPoint;
    }
    reviewSavedUnits(index, options, choice);
    auto suggestion = ProfileSuggester(table, index, options, m_context.trackers)
                          .suggest(choice.profile, m_source.hasSeveralParts, m_context.today);
    // Sheets for two people or accounts must not share a tracker.
    for (ColumnRule &rule : suggestion.profile.columns) {
        const bool isSeparate =
            table.isOptional ? !hasBase : hasTwin(table) && variantOf(table) != table.account;
        if (isSeparate && isValueRole(rule.role) && !rule.series.contains(u'{'))
            rule.series =
                table.isOptional ? tablePlaceholder : u"%1 (%2)"_s.arg(rule.series, tablePlaceholder);
    }
    if (choice.origin == Origin::Given && !suggestion.unassignedNumbers.isEmpty()) {
        const QString column = ColumnIndex{index, suggestion.unassignedNumbers.first()}.toString();
        suggestion.question = {ImportQuestion::Topic::Role,
                               tr("The profile does not describe the numbers in the column “%1”.")
                                   .arg(table.titleOf(suggestion.unassignedNumbers.first())),
                               {{columnRoleTitle(ColumnRole::Value), u"role"_s, column + u"=value"_s},
                                {columnRoleTitle(ColumnRole::Ignored), u"role"_s, column + u"=ignore"_s}},
                               index};
    }
    m_report.tables[index].roles = suggestion.profile.roles(table.header.size());
    if (auto &question = suggestion.question) {
        if (m_source.tables.size() > 1)
            question->text = tr("%1: %2").arg(table.name, question->text);
        if (question->answers.isEmpty() && !isNamed) {
            m_unusableTables += *question;
            return {};
        }
        if (m_source.tables.size() > 1)
            question->answers.append({tr("Skip This Table"), u"skip-table"_s, QString::number(index + 1)});
        m_report.ask(*question);
    }
    m_report.tables[index].isSelected = true;
    m_report.notices += suggestion.notices;
    if (m_parts.empty()) {
        const CsvFormat &format = suggestion.profile.format;
        m_report.format = {m_source.format.encoding, m_source.format.separator, format.decimalPoint,
                           format.dateOrder, format.timeZone};
        m_report.profileName = suggestion.profile.name;
        m_report.invertsSigns = suggestion.profile.invertsSigns;
    }
    m_report.usedSavedProfile |= choice.origin == Origin::Confirmed;
    return Choice{suggestion.profile, choice.origin, suggestion.isChanged || !hasBase, options.fields};
}

/// Finds the units that only the saved profile of the table \p index states, and that no stored value has any
/// more, because the user has corrected them. Drops such a unit if its field cannot convert it, and otherwise
/// asks.
void ImportPlan::reviewSavedUnits(int index, const ImportOptions &options, Choice &choice)
{
    const Table &table = m_source.tables[index];
    for (ColumnRule &rule : choice.profile.columns) {
        const ColumnIndex column{index, rule.column};
        const QString saved = rule.unit.value_or(QString());
        const bool isStated = options.fields.value(column).unit || !table.unit.isEmpty() ||
                              !ColumnName::parse(table.header.value(rule.column)).unit.isEmpty();
        if (saved.isEmpty() || isStated || !m_context.storedUnits)
            continue;
        QStringList units;
        bool isConvertible = false;
        for (const RecordId &id : std::as_const(choice.confirmedTrackerIds)) {
            const Tracker tracker = m_context.trackers.forId(id);
            // Durations and stones are always stored in a smaller unit.
            if (const TrackerField *field = tracker.field(rule.key);
                field && !field->isDuration() && saved != stonesAndPounds) {
                units += m_context.storedUnits(id, rule.key);
                isConvertible |= field->accepts(standardUnit(saved));
            }
        }
        units.removeAll(QString());
        if (units.isEmpty() ||
            std::ranges::any_of(units, [&saved](const QString &unit) { return meansUnit(saved, unit); }))
            continue;
        if (!isConvertible) {
            rule.unit.reset(); // The changed profile needs a confirmation.
            continue;
        }
        ImportQuestion question{ImportQuestion::Topic::Unit,
                                tr("The column “%1” was last imported in %2, but no entry has that unit now.")
                                    .arg(table.titleOf(rule.column), saved),
                                {},
                                index};
        for (const QString &unit : {units.first(), saved})
            question.answers.append(
                {tr("The File Has %1").arg(unit), u"unit"_s, column.toString() + u'=' + unit});
        m_report.ask(question);
    }
}

void ImportPlan::planTable(Part &part, const Choice &choice)
{
    const ProfileReader &reader = *part.reader;
    ConfirmedProfile result{reader.table().signature(), variantOf(reader.table()), {}, reader.profile()};
    QList<RecordId> earlierIds;
    QList<RecordId> confirmedIds;
    for (const ConfirmedProfile &other : m_context.confirmedProfiles) {
        if (other.signature != result.signature || other.variant != result.variant)
            continue;
        earlierIds += other.trackerIds;
        if (other.profile.columns == choice.profile.columns &&
            other.profile.invertsSigns == choice.profile.invertsSigns)
            confirmedIds += other.trackerIds;
    }
    bool isCertain = !choice.isChanged;
    for (const SourceSeries &series : reader.series()) {
        SeriesDestination &destination = part.destinations.emplaceBack(
            series.entryCount == 0
                ? SeriesDestination()
                : m_planner.plan(series, reader.profile(),
                                 choice.fields
                                     .value({reader.index(),
                                             reader.profile().columns[series.fields.first().rule].column})
                                     .tracker,
                                 earlierIds));
        if (series.entryCount == 0)
            continue;
        const Tracker tracker = m_planner.tracker(destination.trackerId);
        const bool isConfirmed = confirmedIds.contains(tracker.id) && tracker.isInUse();
        checkSign(series, reader.profile(), isConfirmed, destination);
        if (!result.trackerIds.contains(tracker.id))
            result.trackerIds += tracker.id;
        isCertain &= !destination.isGuessed && (choice.origin == Origin::Shipped || isConfirmed);
        // Copy the settings that came from the destination into the saved profile.
        for (qsizetype i = 0; i < series.fields.size(); ++i) {
            const TrackerField *field =
                destination.fields[i].isReplacedReading ? nullptr : tracker.field(destination.fields[i].key);
            ColumnRule &rule = result.profile.columns[series.fields[i].rule];
            const bool lacksUnit = series.fields[i].unit.isEmpty() && !series.fields[i].isDuration;
            isCertain &=
                !field || choice.origin != Origin::Shipped || (rule.kind && (rule.unit || !lacksUnit));
            if (field && !series.isNamedByFile && !rule.series.contains(tablePlaceholder)) {
                rule.key = field->key;
                rule.kind = tracker.aggregationOf(*field);
                rule.unit = lacksUnit && !field->isDuration() ? field->unit : rule.unit;
            }
        }
    }
    m_report.needsConfirmation |= !isCertain && choice.origin != Origin::Given;
    result.profile.year = 0;
    result.profile.format.encoding = m_source.chosenFormat.encoding;
    result.profile.format.separator = m_source.chosenFormat.separator;
    if (!m_profiles.contains(result.profile))
        m_profiles += result.profile;
    std::sort(result.trackerIds.begin(), result.trackerIds.end());
    if (!result.signature.isEmpty() && !result.trackerIds.isEmpty() && !m_profilesToSave.contains(result) &&
        !m_context.confirmedProfiles.contains(result))
        m_profilesToSave += result;
}

/// Expenses are positive if the user enters them, but negative in a bank statement.
void ImportPlan::checkSign(const SourceSeries &series, const ImportProfile &profile, bool isConfirmed,
                           SeriesDestination &destination)
{
    for (SeriesDestination::Target &target : destination.fields)
        target.sign = profile.invertsSigns == true ? -1 : 1;
    const Tracker tracker = m_context.trackers.forId(destination.trackerId);
    SeriesDestination::Target &target = destination.fields.first();
    const TrackerField *field = target.isNew ? nullptr : tracker.field(target.key);
    const SeriesField &values = series.fields.first();
    const qint64 rarerSignCount = std::min(values.negativeCount, values.count - values.negativeCount);
    if (profile.invertsSigns || !field || tracker.aggregationOf(*field) != TrackerKind::Amount)
        return;
    const bool isKnown = profile.spendingSign != 0 &&
                         !std::any_of(profile.columns.begin(), profile.columns.begin() + values.rule,
                                      [](const ColumnRule &rule) { return isValueRole(rule.role); });
    // Without a clear majority, assume the sign that raises the question.
    const int fileSign = isKnown ? profile.spendingSign
                         : field->spendingSign != 0 && rarerSignCount * 3 > values.count
                             ? -field->spendingSign
                         : values.negativeCount * 2 > values.count ? -1
                                                                   : 1;
    const int trackerSign = field->spendingSign != 0 ? field->spendingSign
                            : m_context.usualSign && field == tracker.fields.constData()
                                ? m_context.usualSign(tracker)
                                : 0;
    if (values.count == 0 || fileSign * trackerSign >= 0 ||
        (isKnown && isConfirmed && field->spendingSign == 0))
        return;
    if (isKnown && field->spendingSign != 0) {
        target.sign = -1;
        m_report.notices +=
            (trackerSign > 0
                 ? tr("The signs are reversed, because spending is positive in the tracker “%1”.")
                 : tr("The signs are reversed, because spending is negative in the tracker “%1”."))
                .arg(tracker.title());
        return;
    }
    m_report.ask(
        {ImportQuestion::Topic::Sign,
         (fileSign < 0 ? tr("Payments seem to be negative in the file, but positive in the tracker “%1”.")
                       : tr("Payments seem to be positive in the file, but negative in the tracker “%1”."))
             .arg(tracker.title()),
         {{tr("Reverse the Signs"), u"invert"_s}, {tr("Keep the Signs"), u"keep-signs"_s}}});
}

ImportSeries ImportPlan::describe(const Part &part, qsizetype index) const
{
    const SourceSeries &series = part.reader->series()[index];
    const ImportProfile &profile = part.reader->profile();
    const SeriesDestination &destination = part.destinations[index];
    const Tracker tracker = m_planner.tracker(destination.trackerId);
    ImportSeries described{
        destination.name,  tracker, !tracker.isInUse() && tracker.id != defaultTracker().id,
        series.entryCount, {},      series.days};
    for (qsizetype i = 0; i < series.fields.size(); ++i) {
        const SeriesField &values = series.fields[i];
        const ColumnRule &rule = profile.columns[values.rule];
        const SeriesDestination::Target &target = destination.fields[i];
        if (values.count == 0 || target.isReplacedReading)
            continue;
        const TrackerField field =
            tracker.field(target.key) ? *tracker.field(target.key) : TrackerField{{}, rule.field};
        const TrackerKind kind = tracker.aggregationOf(field);
        const int spendingSign = field.spendingSign != 0           ? field.spendingSign * target.sign
                                 : i == 0 && !profile.invertsSigns ? profile.spendingSign
                                                                   : 0;
        described.fields.append(
            {{part.reader->index(), rule.column},
             m_parts.size() > 1
                 ? tr("%1: %2").arg(part.reader->table().name, part.reader->table().titleOf(rule.column))
                 : part.reader->table().titleOf(rule.column),
             field.name,
             values.unit.isEmpty() && !values.isDuration ? field.unit : values.unit,
             kind,
             target.isNew,
             effectOf(values, field, kind, target.sign, spendingSign)});
    }
    return described;
}

EntryFields ImportPlan::draftOf(const Part &part, const RowEntry &entry, const RowContent &content) const
{
    const SeriesDestination &destination = part.destinations[entry.series];
    EntryFields draft = EntryFields::from(content.texts);
    draft.trackerId = destination.trackerId;
    draft.recordedAt = entry.recordedAt();
    for (qsizetype i = 0; i < content.values.size(); ++i) {
        const SeriesDestination::Target &target = destination.fields[i];
        const std::optional<CellValue> &cell = content.values[i];
        if (!cell)
            continue;
        const bool isExact = cell->exactDuration && cell->number >= Decimal() &&
                             tracker(draft.trackerId).field(target.key)->isDuration();
        const qint64 thousandths = isExact ? cell->exactDuration->count() : cell->number.thousandths();
        EntryValues &values = target.isReplacedReading ? draft.replacedReadings : draft.values;
        values.insert(target.key,
                      {*Decimal::fromThousandths(thousandths * target.sign), isExact ? u"s"_s : target.unit});
    }
    return draft;
}

} // namespace daybook
