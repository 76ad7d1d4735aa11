#include "app/cli/commands.h"
#include "app/cli/entrytext.h"
#include "app/cli/sharedoptions.h"
#include "app/cli/texttable.h"
#include "models/figures/numbertext.h"
#include "models/figures/omissiontext.h"
#include "models/figures/targettext.h"
#include "models/store/readingquery.h"
#include "models/subjects/habit/habitcomparison.h"
#include "models/subjects/meter/advancebalance.h"
#include "models/subjects/meter/advancetext.h"
#include "models/subjects/meter/billing.h"
#include "models/subjects/meter/registers.h"
#include "models/subjects/money/cashflow.h"
#include "models/subjects/money/monthlyspending.h"
#include "models/subjects/subject.h"
#include "models/tracker/labelrename.h"
#include "models/tracker/trackerview.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/text.h"

#include <QJsonArray>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr std::array dayPartNames{"morning"_L1, "afternoon"_L1, "evening"_L1};

struct StatsColumn
{
    QLatin1StringView name;
    std::optional<Rational> FieldStatistics::*member;
};

QList<StatsColumn> statsColumns(TrackerKind kind)
{
    QList<StatsColumn> columns;
    if (kind != TrackerKind::Meter)
        columns = {{"mean"_L1, &FieldStatistics::mean},
                   {"min"_L1, &FieldStatistics::minimum},
                   {"max"_L1, &FieldStatistics::maximum}};
    if (!isAveraged(kind))
        columns.append({"total"_L1, &FieldStatistics::total});
    return columns;
}

QJsonValue statsNumber(const std::optional<Rational> &number)
{
    return number ? QJsonValue(number->toString().toDouble()) : QJsonValue();
}

QJsonObject targetCountsJson(const TargetCounts &counts)
{
    return {{"below"_L1, counts.below}, {"within"_L1, counts.within}, {"above"_L1, counts.above}};
}

QJsonObject costJson(const Cost &cost)
{
    return {{"total"_L1, cost.total.toString(2).toDouble()},
            {"currency"_L1, cost.currency},
            {"lacksPrice"_L1, cost.lacksPrice}};
}

QJsonObject advanceJson(const AdvanceBalance &balance)
{
    constexpr std::array lackNames{"readings"_L1, "prices"_L1,      "continuity"_L1,
                                   "basis"_L1,    "usableTotal"_L1, "earlierAdvance"_L1};
    const auto money = [](const Rational &amount) { return amount.toString(2).toDouble(); };
    QJsonObject json;
    if (balance.hasComparison())
        json = {{"yearStart"_L1, balance.year.from.toString(Qt::ISODate)},
                {"yearEnd"_L1, balance.year.to.toString(Qt::ISODate)},
                {"start"_L1, balance.days.from.toString(Qt::ISODate)},
                {"end"_L1, balance.days.to.toString(Qt::ISODate)},
                {"cost"_L1, money(balance.cost.total)},
                {"paid"_L1, money(balance.paid)},
                {"currency"_L1, balance.cost.currency}};
    if (const auto &outlook = balance.outlook)
        json["outlook"_L1] = QJsonObject{{"basis"_L1, outlook->billedUse ? "bill"_L1 : "readings"_L1},
                                         {"cost"_L1, money(outlook->cost)},
                                         {"payments"_L1, money(outlook->payments)},
                                         {"coveringAdvance"_L1, money(outlook->coveringAdvance)}};
    if (const auto &lack = balance.lack)
        json["lacks"_L1] = lackNames.at(size_t(*lack));
    return json;
}

QJsonObject labelTotalJson(const LabelTotal &label)
{
    QJsonObject json{{"label"_L1, label.label},
                     {"count"_L1, label.count},
                     {"total"_L1, statsNumber(label.total)},
                     {"percent"_L1, label.percentage}};
    if (const auto &budget = label.budget)
        json["budget"_L1] = QJsonObject{{"limit"_L1, statsNumber(budget->limit)},
                                        {"spent"_L1, statsNumber(budget->spent)},
                                        {"due"_L1, statsNumber(budget->due)},
                                        {"left"_L1, statsNumber(budget->left())}};
    else if (label.hasBudget())
        json["periodsInBudget"_L1] = targetCountsJson(label.periodsInBudget);
    return json;
}

QJsonObject bucketJson(const Tracker &tracker, const Bucket &bucket)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    QJsonObject fieldsJson;
    for (qsizetype index = 0; index < fields.size(); ++index) {
        const FieldStatistics &statistics = bucket.fields[index];
        QJsonObject json{{"count"_L1, statistics.count}};
        for (const StatsColumn &column : statsColumns(tracker.kind))
            json[column.name] = statsNumber(statistics.*column.member);
        if (statistics.total) // A JSON number keeps only 15 significant digits.
            json["exactTotal"_L1] = statistics.total->toString();
        if (statistics.dailyMean)
            json["dailyMean"_L1] = statsNumber(statistics.dailyMean);
        if (isAveraged(tracker.kind) && fields[index].hasTarget())
            json["target"_L1] = targetCountsJson(statistics.target);
        fieldsJson[fields[index].name] = json;
    }
    QJsonObject json{{"fields"_L1, fieldsJson}};
    if (bucket.cost)
        json["cost"_L1] = costJson(*bucket.cost);
    if (canHaveAdvance(tracker) && registerRoles(tracker).count(RegisterRole::Other) + 1 < fields.size()) {
        json["used"_L1] = statsNumber(registerSum(tracker, bucket, RegisterRole::Used).total);
        json["fedIn"_L1] = statsNumber(registerSum(tracker, bucket, RegisterRole::FedIn).total);
    }
    if (const auto flow = cashFlowOf(tracker, bucket)) {
        json["spending"_L1] = statsNumber(flow->spending);
        json["income"_L1] = statsNumber(flow->income);
        json["balance"_L1] = statsNumber(flow->income - flow->spending);
    }
    if (bucket.range.isBounded()) {
        const DateRange &days = bucket.period.unit ? bucket.period.range : bucket.range;
        json["start"_L1] = days.from.toString(Qt::ISODate);
        json["end"_L1] = days.to.toString(Qt::ISODate);
        json["partial"_L1] = bucket.isPartial;
    }
    return json;
}

QJsonObject monthlySpendingJson(const MonthlySpending &spending)
{
    const auto byColumn = [&spending](const auto &valueAt) {
        QJsonArray months;
        for (qsizetype column = MonthlySpending::firstMonthColumn; column < spending.columns.size(); ++column)
            months.append(valueAt(column));
        return QJsonObject{{"year"_L1, valueAt(MonthlySpending::yearColumn)},
                           {"previousYear"_L1, valueAt(MonthlySpending::previousYearColumn)},
                           {"months"_L1, months}};
    };
    const auto rowJson = [&byColumn](const MonthlySpending::Row &row) {
        return byColumn(
            [&row](qsizetype column) { return statsNumber(row.amounts[column].value_or(Rational())); });
    };
    QJsonArray labels;
    for (const MonthlySpending::Row &row : spending.labels) {
        QJsonObject json = rowJson(row);
        json["label"_L1] = row.label;
        labels.append(json);
    }
    const QJsonObject days = byColumn([&spending](qsizetype column) {
        return QJsonObject{{"start"_L1, spending.columns[column].from.toString(Qt::ISODate)},
                           {"end"_L1, spending.columns[column].to.toString(Qt::ISODate)}};
    });
    return {{"days"_L1, days}, {"labels"_L1, labels}, {"total"_L1, rowJson(spending.total)}};
}

QJsonArray omissionsJson(const TrackerStatistics &statistics)
{
    constexpr std::array kindNames{"values"_L1, "formula"_L1,    "price"_L1,      "currency"_L1, "income"_L1,
                                   "target"_L1, "incomplete"_L1, "impossible"_L1, "repeated"_L1};
    QJsonArray json;
    for (const Omission &omission : statistics.omissions)
        json.append(QJsonObject{{"kind"_L1, kindNames.at(size_t(omission.kind))},
                                {"field"_L1, omission.fieldKey},
                                {"unit"_L1, omission.unit},
                                {"count"_L1, omission.count}});
    return json;
}

QJsonObject statisticsJson(const TrackerStatistics &statistics, const QList<Bucket> &buckets)
{
    const Tracker &tracker = statistics.tracker;
    QJsonArray periods;
    for (const Bucket &bucket : buckets)
        periods.append(bucketJson(tracker, bucket));
    QJsonObject units;
    for (const TrackerField &field : tracker.visibleFields())
        units[field.name] = field.displayUnit();
    QJsonObject json{{"tracker"_L1, tracker.name},
                     {"units"_L1, units},
                     {"omitted"_L1, omissionsJson(statistics)},
                     {"kind"_L1, trackerKindName(tracker.kind)},
                     {"periods"_L1, periods},
                     {"overall"_L1, bucketJson(tracker, statistics.overall)}};
    if (statistics.streak)
        json["streak"_L1] =
            QJsonObject{{"current"_L1, statistics.streak->current}, {"best"_L1, statistics.streak->best}};
    if (statistics.streak && statistics.streak->bestUnit)
        json["bestStreakUnit"_L1] = periodUnitName(*statistics.streak->bestUnit);
    if (const auto &goal = statistics.goal)
        json["goal"_L1] = QJsonObject{{"value"_L1, statsNumber(goal->goal)},
                                      {"start"_L1, statsNumber(goal->start)},
                                      {"current"_L1, statsNumber(goal->current)},
                                      {"percent"_L1, goal->percentage()},
                                      {"changePerWeek"_L1, statsNumber(goal->changePerWeek())}};
    if (const auto spending = monthlySpendingOf(statistics))
        json["labelsByMonth"_L1] = monthlySpendingJson(*spending);
    if (statistics.forecast)
        json["forecast"_L1] = costJson(*statistics.forecast);
    if (const auto balance = advanceBalanceOf(statistics))
        json["advance"_L1] = advanceJson(*balance);
    QJsonArray items;
    QJsonArray suspects;
    for (const IrregularReading &irregular : statistics.irregularReadings) {
        if (irregular.verdict == MeterVerdict::Suspect)
            suspects.append(irregular.reading.id.toString());
    }
    if (tracker.kind == TrackerKind::Meter || !suspects.isEmpty())
        json["suspectReadings"_L1] = suspects;
    switch (tracker.kind) {
    case TrackerKind::Measurement:
        for (size_t part = 0; part < dayPartNames.size(); ++part)
            json[dayPartNames[part]] = bucketJson(tracker, statistics.dayParts[part]);
        for (const LabelTotal &label : statistics.labels)
            items.append(QJsonObject{
                {"label"_L1, label.label}, {"count"_L1, label.count}, {"mean"_L1, statsNumber(label.mean)}});
        if (!items.isEmpty())
            json["labels"_L1] = items;
        break;
    case TrackerKind::DailyTotal: break;
    case TrackerKind::Amount:
        for (const LabelTotal &label : statistics.labels)
            items.append(labelTotalJson(label));
        json["labels"_L1] = items;
        break;
    case TrackerKind::Meter:
        for (const IrregularReading &irregular : statistics.irregularReadings)
            items.append(irregular.reading.id.toString());
        json["fallingReadings"_L1] = items;
        break;
    }
    return json;
}

/// Aligns the first column of \p rows to the left and the others to the right. The first row is the header.
QString alignedTable(const QList<QStringList> &rows)
{
    QList<TextTable::Column> columns;
    for (const QString &title : rows.first())
        columns.append({title, columns.isEmpty() ? TextTable::Layout::Left : TextTable::Layout::Right});
    TextTable table(columns);
    for (const QStringList &row : rows.mid(1))
        table.addRow(row);
    return table.toString();
}

/// Returns the table for the visible field at \p index.
QString fieldTable(const TrackerStatistics &statistics, const QList<Bucket> &buckets, qsizetype index)
{
    const Tracker &tracker = statistics.tracker;
    const TrackerField field = tracker.visibleFields().at(index);
    const QList<StatsColumn> columns = statsColumns(tracker.kind);
    QList<QStringList> rows{{toSingleLine(field.title()), u"count"_s}};
    for (const StatsColumn &column : columns)
        rows.first().append(tracker.kind == TrackerKind::Meter ? "consumption"_L1 : column.name);
    const bool hasCost = statistics.overall.cost && statistics.overall.fields.size() == 1;
    if (hasCost)
        rows.first().append(u"cost"_s);
    const CalculatedField *calculated = tracker.calculatedField(field.key);
    const auto format = [&](const StatsColumn &column, const Rational &value) {
        if (calculated)
            return formatNumber(field, value, calculated->decimals, QLocale::c());
        const bool isEstimate = column.member == &FieldStatistics::mean || tracker.kind == TrackerKind::Meter;
        return isEstimate ? formatRounded(field, value, QLocale::c())
                          : formatExact(field, value, QLocale::c());
    };
    const auto addRow = [&](const QString &title, const Bucket &bucket) {
        QStringList row{bucket.isPartial ? title + " (partial)"_L1 : title,
                        QString::number(bucket.fields[index].count)};
        for (const StatsColumn &column : columns) {
            const std::optional<Rational> &value = bucket.fields[index].*column.member;
            row.append(value ? format(column, *value) : u"-"_s);
        }
        if (hasCost)
            row.append(bucket.cost ? bucket.cost->total.toString(2, 2) : u"-"_s);
        rows.append(row);
    };
    for (const Bucket &bucket : buckets)
        addRow(bucket.period.range.from.toString(Qt::ISODate), bucket);
    addRow(u"overall"_s, statistics.overall);
    if (hasMorningAndEvening(statistics)) {
        for (size_t part = 0; part < dayPartNames.size(); ++part)
            addRow(dayPartNames[part], statistics.dayParts[part]);
    }
    const TargetCounts &counts = statistics.overall.fields[index].target;
    if (counts.total() == 0)
        return alignedTable(rows);
    return alignedTable(rows) + u"target: %1 below, %2 within, %3 above\n"_s.arg(counts.below)
                                    .arg(counts.within)
                                    .arg(counts.above);
}

/// Returns the table of labels by month, or nothing if no payment has a label.
QStringList monthlySpendingSections(const TrackerStatistics &statistics)
{
    const auto spending = monthlySpendingOf(statistics);
    if (!spending || !spending->hasLabels())
        return {};
    const TrackerField field = statistics.tracker.visibleFields().constFirst();
    const auto daysText = [&spending](qsizetype column) {
        const DateRange &days = spending->columns[column];
        return u"%1 to %2"_s.arg(days.from.toString(Qt::ISODate), days.to.toString(Qt::ISODate));
    };
    QStringList sections;
    for (const auto groups = spending->columnGroups(); const QList<qsizetype> &group : groups) {
        QList<QStringList> rows{{u"Label"_s}};
        for (const qsizetype column : group) {
            const QDate start = spending->columns[column].from;
            if (column < MonthlySpending::firstMonthColumn)
                rows.first() += QString::number(spending->year - column);
            else
                rows.first() +=
                    start.toString(statistics.tracker.monthStartDay == 1 ? u"yyyy-MM"_s : u"yyyy-MM-dd"_s);
        }
        const auto addRow = [&](const QString &title, const MonthlySpending::Row &row) {
            rows.append({title});
            for (const qsizetype column : group) {
                const std::optional<Rational> &amount = row.amounts[column];
                rows.last() += amount ? formatExact(field, *amount, QLocale::c()) : u"-"_s;
            }
        };
        for (const MonthlySpending::Row &row : spending->labels)
            addRow(row.label.isEmpty() ? u"(none)"_s : toSingleLine(row.label), row);
        addRow(u"(all)"_s, spending->total);
        sections += alignedTable(rows);
    }
    sections.first().prepend(u"Labels by month, %1, compared with %2\n"_s.arg(
        daysText(MonthlySpending::yearColumn), daysText(MonthlySpending::previousYearColumn)));
    return sections;
}

QString statisticsText(const TrackerStatistics &statistics, const QList<Bucket> &buckets)
{
    const Tracker &tracker = statistics.tracker;
    const DateRange &days = statistics.overall.range;
    QStringList sections{u"%1, %2 to %3\n"_s.arg(
        toSingleLine(tracker.title()), days.from.toString(Qt::ISODate), days.to.toString(Qt::ISODate))};
    for (qsizetype index = 0; index < statistics.overall.fields.size(); ++index)
        sections.append(fieldTable(statistics, buckets, index));
    const auto hasName = [](const LabelTotal &label) { return !label.label.isEmpty(); };
    if (tracker.kind == TrackerKind::Amount && std::ranges::any_of(statistics.labels, hasName)) {
        QList<QStringList> rows{{u"Label"_s, u"count"_s, u"total"_s, u"share"_s}};
        for (const LabelTotal &label : statistics.labels)
            rows.append({hasName(label) ? toSingleLine(label.label) : u"(none)"_s,
                         QString::number(label.count),
                         formatExact(tracker.visibleFields().constFirst(), label.total, QLocale::c()),
                         formatPercentage(label.percentage, QLocale::c())});
        sections.append(alignedTable(rows));
    }
    const TrackerField firstField = tracker.visibleFields().constFirst();
    QString budgets;
    for (const LabelTotal &label : statistics.labels) {
        if (!label.hasBudget())
            continue;
        budgets +=
            toSingleLine(u"%1  %2 (%3)"_s.arg(label.label, labelAmountText(firstField, label, QLocale::c()),
                                              labelBudgetText(firstField, label, QLocale::c()))) +
            u'\n';
    }
    if (!budgets.isEmpty())
        sections.append(budgets);
    static const QStringList idsInTables =
        u"average morning evening trend range related total streak dailyAverage previous "
        "fallingReading calculated inTarget change"_s.split(u' ');
    QString figures;
    for (const Figure &figure : summaryFigures(statistics, QLocale::c())) {
        const QString detail = figure.detail.isEmpty() ? QString() : u" (%1)"_s.arg(figure.detail);
        if (!idsInTables.contains(figure.id))
            figures += toSingleLine(u"%1  %2%3"_s.arg(figure.title, figure.value, detail)) + u'\n';
    }
    if (!figures.isEmpty())
        sections.append(figures);
    if (const QString advance = advanceText(statistics, QLocale::c()); !advance.isEmpty())
        sections.append(toSingleLine(advance).replace(". "_L1, ".\n"_L1) + u'\n');
    if (const auto &streak = statistics.streak)
        sections.append(
            u"streak in %1s: %2 (best: %3%4)\n"_s.arg(periodUnitName(tracker.targetPeriod))
                .arg(streak->current)
                .arg(streak->best)
                .arg(streak->bestUnit ? u" %1s"_s.arg(periodUnitName(*streak->bestUnit)) : QString()));
    return (sections + monthlySpendingSections(statistics)).join(u'\n');
}

struct StatsArguments
{
    QString tracker;
    RangeArguments range;
    std::optional<PeriodUnit> bucketUnit;
    std::optional<int> lastDays;
    std::optional<QString> label;
    QString field;
    QString comparedTracker;
    QString comparedField;
    bool isNextDay = false;
};

QJsonObject habitMeansJson(const HabitMeans &means)
{
    const auto groupJson = [](const HabitMeans::Group &group) {
        return QJsonObject{{"days"_L1, group.dayCount}, {"mean"_L1, statsNumber(group.mean())}};
    };
    return {{"habit"_L1, means.isHabitFirst ? "first"_L1 : "second"_L1},
            {"done"_L1, groupJson(means.done)},
            {"notDone"_L1, groupJson(means.notDone)}};
}

Result<ExitCode> runComparison(const CommandContext &context, const StatsArguments &arguments,
                               const ReadingQuery &query, const TrackerList &trackers, const DateRange &range)
{
    const auto sideOf = [&trackers](const QString &name,
                                    const QString &field) -> Result<FieldComparisonRequest::Side> {
        TRY_ASSIGN(const Tracker tracker, findTracker(trackers, name));
        TRY_ASSIGN(const QString key, field.isEmpty() ? Result(field) : findFieldKey(tracker, field));
        return FieldComparisonRequest::Side{tracker.id, key};
    };
    TRY_ASSIGN(const auto first, sideOf(arguments.tracker, arguments.field));
    TRY_ASSIGN(const auto second, sideOf(arguments.comparedTracker, arguments.comparedField));
    TRY_ASSIGN(const FieldComparison comparison,
               query.comparison({first, second, range, arguments.isNextDay}, context.clock.now()));
    QJsonArray pairs;
    QList<QStringList> rows{
        {u"day"_s, toSingleLine(comparison.first.title), toSingleLine(comparison.second.title)}};
    for (const FieldComparison::Pair &pair : comparison.pairs()) {
        const QString day = pair.day.toString(Qt::ISODate);
        pairs.append(QJsonObject{
            {"day"_L1, day}, {"first"_L1, statsNumber(pair.first)}, {"second"_L1, statsNumber(pair.second)}});
        rows.append(QStringList{day, formatExact(comparison.first.field, pair.first, QLocale::c()),
                                formatExact(comparison.second.field, pair.second, QLocale::c())});
    }
    QJsonObject json{{"days"_L1, pairs.size()}, {"pairs"_L1, pairs}};
    if (const auto means = HabitMeans::from(comparison))
        json["means"_L1] = habitMeansJson(*means);
    QString text = pairs.isEmpty() ? QString() : alignedTable(rows);
    for (const QString &line : comparisonLines(comparison, QLocale::c()))
        text += toSingleLine(line) + u'\n';
    return context.console.printResult(json, text);
}

QString irregularReadingWarning(const Tracker &tracker, const IrregularReading &irregular)
{
    const Reading &reading = irregular.reading;
    if (tracker.kind != TrackerKind::Meter) {
        const TrackerField field = tracker.visibleFields().at(irregular.field);
        const QString value =
            formatValue(field, fromSteps(field, reading.values[irregular.field].value_or(0)), QLocale::c());
        return u"Entry of %1: %2 is impossible, and is left out. Correct it, or run 'daybook-cli edit %3 --confirm' to count it."_s
            .arg(reading.recordedAt.toString(), withUnit(value, field.unit, QLocale::c()),
                 shortId(reading.id));
    }
    QString problem = u"is lower than the previous one, so the consumption between them is unknown"_s;
    if (irregular.verdict == MeterVerdict::Suspect)
        problem = u"does not fit the others, and is left out"_s;
    return u"The reading of %1 %3. Correct it, or run 'daybook-cli edit %2 --old-meter VALUE' if the meter was replaced."_s
        .arg(reading.recordedAt.toString(), shortId(reading.id), problem);
}

Result<ExitCode> runStats(const CommandContext &context, const StatsArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const AccountSettings settings, store->settings());
    TRY_ASSIGN(const Tracker tracker, findTracker(trackers, arguments.tracker));
    TRY_ASSIGN(const auto reader, RecordReader::open(store->handle()));
    TRY_ASSIGN(const Present present, context.present(*store, tracker));
    TRY_ASSIGN(const DateRange days, arguments.range.days(present));
    Period period{days};
    if (arguments.lastDays && (period != Period() || *arguments.lastDays > FieldComparison::maxDays))
        return Error{ErrorKind::InvalidArgument,
                     u"Use --last with at most %1 days, and without --period, --from and --to."_s.arg(
                         FieldComparison::maxDays)};
    if (arguments.lastDays)
        period = Period::lastDays(*arguments.lastDays, Calendar(settings).dayAt(context.clock.now()));
    if (!arguments.comparedTracker.isEmpty())
        return runComparison(context, arguments, ReadingQuery(*reader), trackers, period.range);
    if (arguments.label && TrackerView(tracker).kind == TrackerKind::Meter)
        return Error{ErrorKind::InvalidArgument,
                     u"The consumption of a meter needs all readings. Omit --label."_s};
    const bool isSplit = arguments.bucketUnit.has_value();
    QJsonObject json;
    QStringList texts;
    QStringList omissions;
    QSet<RecordId> impossibleIds;
    bool isSmall = false;
    for (const QString &fieldKey : TrackerView::keysOf(tracker)) {
        const StatisticsRequest request{tracker.id, period, arguments.bucketUnit, fieldKey, arguments.label};
        TRY_ASSIGN(const auto statistics, ReadingQuery(*reader).statistics(request, context.clock.now()));
        for (const IrregularReading &irregular : statistics.irregularReadings) {
            context.console.printWarning(irregularReadingWarning(statistics.tracker, irregular));
            if (statistics.tracker.kind != TrackerKind::Meter)
                impossibleIds += irregular.reading.id;
        }
        if (arguments.label && statistics.overall.count == 0)
            omissions += u"No entry of this period has the label '%1'."_s.arg(toSingleLine(*arguments.label));
        if (const auto rename = unfinishedRename(tracker, statistics.usedLabels))
            omissions += toSingleLine(
                u"The label '%1' was renamed to '%2', but is still in use. Run 'daybook-cli tracker rename-label' again, or 'daybook-cli tracker keep-label'."_s
                    .arg(rename->from, rename->to));
        isSmall = statistics.overall.count <= ReadingQuery::maxExaminedEntries;
        for (const Omission &omission : statistics.omissions)
            omissions += toSingleLine(omissionText(tracker, omission, QLocale::c()));
        const QJsonObject part =
            statisticsJson(statistics, isSplit ? statistics.buckets : QList{statistics.overall});
        if (json.isEmpty())
            json = part;
        else
            json["otherKinds"_L1] = json["otherKinds"_L1].toArray() + part;
        texts += statisticsText(statistics, isSplit ? statistics.buckets : QList<Bucket>());
    }
    if (isSmall) // Otherwise the search would cover only a part of the figures.
        TRY(warnAboutUnlikelyEntries(context, *store, tracker.id, period.range, impossibleIds));
    omissions.removeDuplicates();
    for (const QString &omission : std::as_const(omissions))
        context.console.printWarning(omission);
    return context.console.printResult(json, texts.join(u'\n'));
}

} // namespace

Result<void> warnAboutUnlikelyEntries(const CommandContext &context, const EntryStore &store,
                                      const RecordId &trackerId, const DateRange &days,
                                      const QSet<RecordId> &skippedIds)
{
    constexpr qsizetype maxWarnings = 10;
    TRY_ASSIGN(auto unlikely, ReadingQuery(store).unlikelyEntries(trackerId, days));
    // Statistics have their own warning about such meter readings.
    unlikely.removeIf([&skippedIds](const UnlikelyEntry &other) {
        return other.value.isOutOfOrder() || skippedIds.contains(other.entry.id);
    });
    for (const auto &[entry, value] : unlikely.last(std::min(maxWarnings, unlikely.size()))) {
        const QString id = shortId(entry.id);
        const QString alternative = value.reason == UnusualValue::Reason::TransferSide
                                        ? u"run 'daybook-cli edit %1 --as transfer'"_s.arg(id)
                                        : u"edit or delete it"_s;
        context.console.printWarning(
            toSingleLine(u"Entry of %1: %2 If so, run 'daybook-cli edit %3 --confirm'. Otherwise, %4."_s.arg(
                entry.fields.recordedAt.toString(), value.question(QLocale::c()), id, alternative)));
    }
    return {};
}

void addStatsCommand(Command parent)
{
    const Command command =
        parent.addCommand("stats", "Print the statistics of a tracker",
                          {"Weight --last 90", "Sleep --compare Mood", "Expenses --period \"last month\"",
                           "Electricity --period 2026 --by month --json"},
                          DateArgument::help);
    StatsArguments &arguments = command.setHandler(runStats);
    addTrackerArgument(command, arguments.tracker);
    addRangeOptions(command, arguments.range);
    command.addChoiceOption("--by", "PERIOD", "One row per period", arguments.bucketUnit,
                            Choices<PeriodUnit>{{"day", PeriodUnit::Day},
                                                {"week", PeriodUnit::Week},
                                                {"month", PeriodUnit::Month},
                                                {"year", PeriodUnit::Year}});
    command.addOption("--last", "DAYS", "Only the last days, including today", arguments.lastDays,
                      parsePositive);
    const Option label =
        command.addOption("--label", "TEXT", "Only entries with this label", arguments.label);
    const Option compare =
        command
            .addOption("--compare", "TRACKER", "List the values by day with another tracker",
                       arguments.comparedTracker, parseNonEmpty)
            .excludes(label);
    command.addOption("--field", "NAME", "The field to compare (default: the first)", arguments.field)
        .needs(compare);
    command.addOption("--with-field", "NAME", "The field of the other tracker", arguments.comparedField)
        .needs(compare);
    command.addFlag("--next-day", "Use the following day of the other tracker", arguments.isNextDay)
        .needs(compare);
}

} // namespace daybook
