#include "models/import/suggest/importplan.h"

#include "models/subjects/subject.h"
#include "models/tracker/labelrename.h"
#include "models/tracker/valuetext.h"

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

/// Returns the columns of the rules for which \p matches is true. \p table is the position of their table.
QList<ColumnIndex> columnsWhere(const ImportProfile &profile, int table,
                                const std::function<bool(const ColumnRule &)> &matches)
{
    QList<ColumnIndex> columns;
    for (const ColumnRule &rule : profile.columns) {
        if (isValueRole(rule.role) && !rule.isPlaceholder && matches(rule))
            columns.append({table, rule.column, rule.part});
    }
    return columns;
}

/// Returns true if the file or its profile states the unit and the kind of each value, and the user has
/// corrected nothing.
bool statesEverything(const SourceSeries &series, const TableMapping &mapping)
{
    return mapping.choices.isEmpty() &&
           std::ranges::all_of(series.fields, [&mapping](const SeriesField &values) {
               const ColumnRule &rule = mapping.profile.columns[values.rule];
               return values.count == 0 ||
                      (rule.kind && (rule.unit || !values.unit.isEmpty() || values.isDuration));
           });
}

/// Copies the tracker, and the keys, kinds and units of its fields, into the rules of \p series.
void rememberDestination(ImportProfile &profile, const SourceSeries &series,
                         const SeriesDestination &destination, const Tracker &tracker)
{
    for (qsizetype i = 0; i < series.fields.size(); ++i) {
        const SeriesField &values = series.fields[i];
        const ColumnRule first = profile.columns[values.rule];
        const TrackerField *field =
            destination.fields[i].isReplacedReading ? nullptr : tracker.field(destination.fields[i].key);
        for (ColumnRule &rule : profile.columns) {
            if (!isValueRole(rule.role) || rule.series != first.series || rule.field != first.field)
                continue;
            rule.trackerId = tracker.id;
            if (!field)
                continue;
            rule.key = field->key;
            rule.kind = tracker.aggregationOf(*field);
            if (values.unit.isEmpty() && !values.isDuration && !field->isDuration())
                rule.unit = field->unit;
        }
    }
}

} // namespace

ImportPlan::ImportPlan(ImportOptions options, ImportContext context, ImportReport &report)
    : m_options(std::move(options)),
      m_context(std::move(context)),
      m_report(report),
      m_source(*report.source),
      m_planner(m_context, m_options, report)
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
    QStringList unselected;
    for (int i = 0; i < m_source.tables.size(); ++i) {
        TRY(progress.check());
        if (const auto mapping = mapTable(i))
            m_parts.push_back(
                {*mapping, std::make_unique<ProfileReader>(m_source.tables[i], i, mapping->profile)});
        else
            unselected += m_source.tables[i].name;
    }
    if (m_parts.empty() && !m_context.givenProfiles.isEmpty() && m_unusableTables.isEmpty())
        return importFileError(tr("The profile does not suit the columns of the file. Choose another "
                                  "profile, or import without one."));
    constexpr qsizetype maxListedTables = 40;
    if (m_parts.empty())
        askForTables(unselected);
    else if (!unselected.isEmpty())
        m_report.notices +=
            tr("These tables are not selected, or have no dates or values: %1.")
                .arg((unselected.size() > maxListedTables ? unselected.first(maxListedTables) << u"…"_s
                                                          : unselected)
                         .join(", "_L1));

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
                          {{columnRoleTitle(ColumnRole::Note),
                            roleChange({{{reader.index(), rule->column}, ColumnRole::Note}})}},
                          reader.index()});
    }
    if (m_report.question) {
        for (const Part &part : m_parts)
            describeMapping(part.mapping, part.reader->index());
        return {};
    }

    for (Part &part : m_parts)
        planTable(part);
    for (const Part &part : m_parts) {
        for (qsizetype i = 0; i < part.destinations.size(); ++i) {
            if (part.reader->series()[i].entryCount > 0)
                m_trackers.insert(m_report.series.emplaceBack(describe(part, i)).tracker.id,
                                  m_planner.tracker(part.destinations[i].trackerId));
        }
    }
    m_report.profileJson = encodeProfiles(m_profiles);
    m_report.notices.removeDuplicates();
    for (auto key = m_options.trackers.keyBegin(); key != m_options.trackers.keyEnd(); ++key) {
        const QString &name = *key;
        const auto isMapped = [&name](const Part &part) { return part.mapping.trackers.contains(name); };
        if (std::ranges::count(m_report.series, name, &ImportSeries::name) == 0 &&
            std::ranges::none_of(m_parts, isMapped))
            return importFileError(
                tr("The file has no series named “%1”. Preview the import to see the names.").arg(name));
    }
    return {};
}

Result<std::vector<ImportPlan::Part>> ImportPlan::version3Parts(const Progress &progress) const
{
    std::vector<Part> parts;
    const ImportSource *source = m_source.inVersion3.get();
    if (!source)
        return parts;
    // The choices refer to the current tables, which can have more columns.
    const auto isMissing = [source](ColumnIndex index) {
        return index.column >= source->tables.value(index.table).header.size();
    };
    ImportOptions options = m_options;
    options.columns.removeIf([&](const auto &choice) { return isMissing(choice.key()); });
    options.fields.removeIf(
        [&](const FieldChoice &choice) { return std::ranges::any_of(choice.columns, isMissing); });
    for (int i = 0; i < source->tables.size(); ++i) {
        ImportTable described = describeTable(source->tables[i]);
        const auto mapping = TableMapper(*source, i, options, m_context).map(described);
        if (!mapping || !mapping->isUsable)
            continue;
        parts.push_back({*mapping, std::make_unique<ProfileReader>(source->tables[i], i, mapping->profile)});
        ImportReport ignored;
        TRY(parts.back().reader->read(ignored, false, {.shouldCancel = progress.shouldCancel}));
    }
    return parts;
}

QList<RecordId> ImportPlan::earlierDestinationsOf(const Table &table) const
{
    QList<RecordId> ids;
    for (const QString signature = table.signature();
         const ConfirmedProfile &confirmed : m_context.confirmedProfiles) {
        if (confirmed.signature == signature)
            ids += confirmed.trackerIds;
    }
    return ids;
}

Result<void> ImportPlan::checkTableNames() const
{
    QList<ColumnIndex> indexes = m_options.columns.keys();
    for (const FieldChoice &choice : m_options.fields)
        indexes += choice.columns;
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

/// Returns no value if the table \p index is not imported.
std::optional<TableMapping> ImportPlan::mapTable(int index)
{
    const Table &table = m_source.tables[index];
    const bool isNamed = namesTable(m_options.tables, index, table.name);
    if (namesTable(m_options.skippedTables, index, table.name) || (!isNamed && !m_options.tables.isEmpty()) ||
        table.omittedRowCount > 0)
        return {};
    auto mapping = TableMapper(m_source, index, m_options, m_context).map(m_report.tables[index]);
    if (!mapping)
        return {};
    if (auto &question = mapping->question) {
        if (m_source.tables.size() > 1) {
            question->text = tr("%1: %2").arg(table.name, question->text);
            question->answers.append(
                {tr("Skip This Table"), {.skippedTables = {QString::number(index + 1)}}});
        }
        if (!mapping->isUsable && !isNamed) {
            m_unusableTables += *mapping;
            return {};
        }
        m_report.ask(*question);
    }
    m_report.tables[index].isSelected = true;
    m_report.notices += mapping->notices;
    const ImportProfile &profile = mapping->profile;
    if (m_parts.empty()) {
        m_report.format = {m_source.format.encoding, m_source.format.separator, profile.format.decimalPoint,
                           profile.format.dateOrder, profile.format.timeZone};
        m_report.profileName = profile.name;
        m_report.invertsSigns = profile.invertsSigns;
    }
    m_report.usedSavedProfile |= mapping->origin == TableMapping::Origin::Confirmed;
    return mapping;
}

/// Asks about the most promising table, or lets the user choose among the \p unselected ones.
void ImportPlan::askForTables(const QStringList &unselected)
{
    if (m_unusableTables.isEmpty()) {
        constexpr qsizetype maxAnswers = 4;
        ImportQuestion question{ImportQuestion::Topic::Table, tr("Choose the tables to import.")};
        for (const QString &name : unselected.mid(0, maxAnswers))
            question.answers.append({name, {.tables = {name}}});
        return m_report.ask(question);
    }
    const TableMapping &mapping =
        *std::ranges::max_element(m_unusableTables, {}, [](const TableMapping &other) {
            return other.question->topic == ImportQuestion::Topic::Field;
        });
    m_report.ask(*mapping.question);
    m_report.tables[mapping.question->table].isSelected = true;
    describeMapping(mapping, mapping.question->table);
}

void ImportPlan::planTable(Part &part)
{
    using Origin = TableMapping::Origin;
    const ProfileReader &reader = *part.reader;
    const TableMapping &mapping = part.mapping;
    ConfirmedProfile result{reader.table().signature(), mapping.variant, {}, reader.profile()};
    QSet<QString> plannedSeries;
    bool isCertain = !mapping.isChanged || mapping.origin == Origin::Shipped;
    for (const SourceSeries &series : reader.series()) {
        SeriesDestination &destination = part.destinations.emplaceBack();
        if (series.entryCount == 0)
            continue;
        destination = m_planner.plan(series, mapping, reader.index());
        const Tracker tracker = m_planner.tracker(destination.trackerId);
        const bool isConfirmed =
            mapping.origin == Origin::Confirmed && !mapping.isChanged && hasReceived(tracker, result);
        checkSign(series, mapping, isConfirmed, destination);
        if (!result.trackerIds.contains(tracker.id))
            result.trackerIds += tracker.id;
        isCertain &=
            !destination.isGuessed &&
            (isConfirmed || (mapping.origin == Origin::Shipped && statesEverything(series, mapping)));

        const QString &name = reader.profile().columns[series.fields.first().rule].series;
        const bool isNamedByFile = name.contains(u'{');
        if (!plannedSeries.contains(name) && !isNamedByFile)
            rememberDestination(result.profile, series, destination, tracker);
        plannedSeries += name;
    }
    m_report.needsConfirmation |= !isCertain && mapping.origin != Origin::Given;

    result.profile.year = 0;
    result.profile.numberDates = {};
    result.profile.filters = mapping.ownFilters;
    if (!m_source.chosenFormat.encoding.isEmpty()) // A file in ASCII must not erase the remembered encoding.
        result.profile.format.encoding = m_source.chosenFormat.encoding;
    result.profile.format.separator = m_source.chosenFormat.separator;
    ImportProfile portable = result.profile;
    for (ColumnRule &rule : portable.columns)
        rule.trackerId = {};
    if (!m_profiles.contains(portable))
        m_profiles += portable;
    std::sort(result.trackerIds.begin(), result.trackerIds.end());
    if (!result.signature.isEmpty() && !result.trackerIds.isEmpty() && !m_profilesToSave.contains(result) &&
        !m_context.confirmedProfiles.contains(result))
        m_profilesToSave += result;
}

/// Returns true if \p tracker has received a table with the header and the variant of \p profile.
bool ImportPlan::hasReceived(const Tracker &tracker, const ConfirmedProfile &profile) const
{
    const QList<RecordId> origins = m_context.trackers.originsOf(tracker.id);
    return tracker.isInUse() &&
           std::ranges::any_of(m_context.confirmedProfiles, [&](const ConfirmedProfile &other) {
               return other.signature == profile.signature && other.variant == profile.variant &&
                      std::ranges::find_first_of(other.trackerIds, origins) != other.trackerIds.end();
           });
}

/// Expenses are positive if the user enters them, but negative in a bank statement.
void ImportPlan::checkSign(const SourceSeries &series, const TableMapping &mapping, bool isConfirmed,
                           SeriesDestination &destination)
{
    const ImportProfile &profile = mapping.profile;
    const Tracker tracker = m_planner.tracker(destination.trackerId);
    for (SeriesDestination::Target &target : destination.fields) {
        const bool isIncome = tracker.field(target.key) && tracker.field(target.key)->isIncome;
        target.sign = profile.invertsSigns == true && !isIncome ? -1 : 1;
    }
    SeriesDestination::Target &target = destination.fields.first();
    // A new field follows the file, unless it comes from a template.
    const bool followsFile = target.isNew && declaredTraitsOf(tracker).isGeneric;
    const TrackerField *field = followsFile ? nullptr : tracker.field(target.key);
    const SeriesField &values = series.fields.first();
    if (profile.invertsSigns || !field || field->isIncome ||
        tracker.aggregationOf(*field) != TrackerKind::Amount || values.count == 0)
        return;
    int trackerSign = field->spendingSign;
    if (trackerSign == 0 && m_context.usualSign && field == tracker.fields.constData())
        trackerSign = m_context.usualSign(tracker);
    const bool isFirstValue = std::none_of(profile.columns.begin(), profile.columns.begin() + values.rule,
                                           [](const ColumnRule &rule) { return isValueRole(rule.role); });
    const bool isKnown = profile.spendingSign != 0 && isFirstValue;
    const int majority = values.negativeCount * 2 > values.count ? -1 : 1;
    const int fileSign = isKnown ? profile.spendingSign : majority;

    // A month can have more credits than payments, so a majority of positive amounts proves nothing. In
    // Daybook's own layout, the signs are those of the tracker.
    const bool hasBothSigns = values.negativeCount > 0 && values.negativeCount < values.count;
    const bool isUnclear = !isKnown && field->spendingSign != 0 && !profile.importsNotes &&
                           (hasBothSigns || mapping.hasDoubtfulSigns);
    if (!isUnclear && (fileSign * trackerSign >= 0 || (isKnown && isConfirmed && field->spendingSign == 0)))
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
    const QString negative = tr("Spending Is Negative");
    const QString positive = tr("Spending Is Positive");
    m_report.ask(
        {ImportQuestion::Topic::Sign,
         tr("Which sign does spending have in the file? The amounts must get the signs of the tracker “%1”.")
             .arg(tracker.title()),
         {{trackerSign > 0 ? negative : positive, {.invertsSigns = true}},
          {trackerSign > 0 ? positive : negative, {.invertsSigns = false}}}});
}

/// Describes the fields of the destinations while a question keeps the rows from being read.
void ImportPlan::describeMapping(const TableMapping &mapping, int table)
{
    for (const auto &[name, mapped] : mapping.trackers.asKeyValueRange()) {
        const Tracker &tracker = mapped.tracker;
        ImportSeries described{
            .name = name, .tracker = tracker, .isNewTracker = tracker.id.isNull(), .table = table};
        for (const QList<TrackerField> fields = tracker.visibleFields(); const TrackerField &field : fields) {
            const auto fillsField = [&, &name = name](const ColumnRule &rule) {
                return rule.series == name && rule.key == field.key;
            };
            described.fields.append({.name = field.name,
                                     .columns = columnsWhere(mapping.profile, table, fillsField),
                                     .kind = tracker.aggregationOf(field)});
        }
        if (!described.fields.isEmpty())
            m_report.series += described;
    }
}

void ImportPlan::excludeFromEffects(
    const QMultiHash<const SeriesDestination *, const RowEntry *> &entries) const
{
    for (qsizetype position = 0; const Part &part : m_parts) {
        for (qsizetype i = 0; i < part.destinations.size(); ++i) {
            if (part.reader->series()[i].entryCount > 0)
                m_report.series[position++].fields =
                    describe(part, i, entries.values(&part.destinations[i])).fields;
        }
    }
}

ImportSeries ImportPlan::describe(const Part &part, qsizetype index,
                                  const QList<const RowEntry *> &excluded) const
{
    const SourceSeries &series = part.reader->series()[index];
    const ImportProfile &profile = part.reader->profile();
    const SeriesDestination &destination = part.destinations[index];
    const Tracker tracker = m_planner.tracker(destination.trackerId);
    const bool isNewTracker = !tracker.isInUse() && tracker.id != defaultTracker().id;
    ImportSeries described{destination.name,    tracker, isNewTracker, series.entryCount, {}, series.days,
                           part.reader->index()};
    for (const QList<TrackerField> fields = tracker.visibleFields(); const TrackerField &field : fields) {
        ImportField &own = described.fields.emplaceBack(
            ImportField{.name = field.name, .kind = tracker.aggregationOf(field)});
        const auto target =
            std::ranges::find_if(destination.fields, [&field](const SeriesDestination::Target &other) {
                return other.key == field.key && !other.isReplacedReading;
            });
        const qsizetype position = target - destination.fields.begin();
        if (target == destination.fields.end() || series.fields[position].count == 0) {
            own.columns = columnsWhere(profile, described.table, [&](const ColumnRule &rule) {
                return rule.key == field.key &&
                       rule.series == profile.columns[series.fields.first().rule].series;
            });
            continue;
        }
        SeriesField values = series.fields[position];
        for (const RowEntry *entry : excluded) {
            const qint64 number =
                part.reader->contentOf(*entry).values[position].value_or(CellValue()).number.thousandths();
            (number > 0 ? values.positiveSum : values.negativeSum) -= double(number);
        }
        const ColumnRule &first = profile.columns[values.rule];
        own.columns = columnsWhere(profile, described.table, [&first](const ColumnRule &rule) {
            return rule.series == first.series && rule.field == first.field;
        });
        own.unit = values.unit.isEmpty() && !values.isDuration ? field.displayUnit() : values.unit;
        if (first.until >= 0)
            own.until = ColumnIndex{described.table, first.until};
        own.isNew = target->isNew;
        int spendingSign = field.spendingSign * target->sign;
        if (spendingSign == 0 && position == 0 && !profile.invertsSigns)
            spendingSign = profile.spendingSign;
        own.effect = effectOf(values, field, own.kind, target->sign, spendingSign);
    }
    return described;
}

EntryFields ImportPlan::draftOf(const Part &part, const RowEntry &entry, const RowContent &content) const
{
    const SeriesDestination &destination = part.destinations[entry.series];
    EntryFields draft = EntryFields::from(content.texts);
    if (!draft.payee.isEmpty())
        draft = withPayee(draft, draft.payee);
    draft.trackerId = destination.trackerId;
    draft.recordedAt = entry.recordedAt();
    if (!draft.label.isEmpty())
        draft.label = currentLabel(tracker(draft.trackerId), draft.label);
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
