#include "ui/chart/chartdata.h"

#include "models/calendar/datetimeformat.h"
#include "models/figures/numbertext.h"
#include "models/figures/periodtext.h"
#include "models/tracker/valuetext.h"
#include "ui/widgets/painting.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

ChartData::ChartData(TrackerStatistics statistics, const QHash<QString, bool> &isShown)
    : m_statistics(std::move(statistics)),
      m_definitions(m_statistics.tracker.visibleFields()),
      m_spending(cumulativeSpendingOf(m_statistics))
{
    for (qsizetype i = 0; i < m_definitions.size(); ++i) {
        const TrackerField &field = m_definitions[i];
        const TrackerField &primary = m_definitions.first();
        // A salary would flatten the bars of the days.
        const bool isTooLarge = field.isIncome && i > 0 && m_statistics.bucketUnit < PeriodUnit::Month;
        if (isOffered(i) &&
            isShown.value(field.key, field.unit == primary.unit &&
                                         field.isDuration() == primary.isDuration() && !isTooLarge))
            m_fields.append(i);
    }
    if (m_statistics.tracker.kind == TrackerKind::Amount && m_statistics.overall.count == 0)
        return;
    const qsizetype count = hasBars() ? m_statistics.buckets.size() : m_statistics.points.size();
    for (qsizetype source = 0; source < count; ++source) {
        ChartItem item{source, {}};
        for (const qsizetype field : std::as_const(m_fields))
            item.values += hasBars() ? barValue(source, field) : pointValue(source, field);
        if (item.values.count(std::nullopt) < item.values.size())
            m_items.append(item);
    }
}

std::optional<double> ChartData::pointValue(qsizetype point, qsizetype field) const
{
    const auto value = m_statistics.points.at(point).values[field];
    if (!value)
        return {};
    return fromSteps(definition(field), *value).toDouble();
}

std::optional<double> ChartData::barValue(qsizetype bar, qsizetype field) const
{
    if (isCumulative(field)) {
        if (bar >= m_spending->days.size())
            return {};
        return m_spending->days.at(bar).total.toDouble();
    }
    const Bucket &bucket = m_statistics.buckets.at(bar);
    const auto &total = bucket.fields[field].total;
    const bool isFuture = bucket.range.from > m_statistics.today && bucket.count == 0;
    if (!total || (isFuture && total->sign() == 0))
        return {};
    return total->toDouble();
}

QColor ChartData::color(qsizetype field, const QPalette &palette) const
{
    QStringList colors = trackerColors();
    colors.removeAll(m_statistics.tracker.color.toLower());
    colors.prepend(m_statistics.tracker.color);
    return trackerColor(colors[field % colors.size()], palette);
}

bool ChartData::isOffered(qsizetype field) const
{
    return field == 0 || !definition(field).isIncome || m_statistics.overall.fields.value(field).count > 0;
}

std::optional<double> ChartData::budget(qsizetype field) const
{
    if (!isCumulative(field) || !m_spending->budget)
        return {};
    return m_spending->budget->toDouble();
}

bool ChartData::hasTarget(qsizetype field) const
{
    return definition(field).hasTarget() &&
           (!hasBars() || m_statistics.bucketUnit == m_statistics.tracker.targetPeriod);
}

std::optional<double> ChartData::goal(qsizetype field) const
{
    const auto value = definition(field).toDisplay(definition(field).goal().value_or(Goal()).value);
    if (!value || hasBars())
        return {};
    return value->toDouble();
}

QString ChartData::noteText(const EntryNote &note, const QLocale &locale)
{
    return tr("%1: %2").arg(dateTimeText(note.recordedAt, locale), note.text);
}

std::optional<RecordId> ChartData::entryId(qsizetype item) const
{
    const QList<Reading> &points = m_statistics.points;
    const qsizetype source = m_items[item].source;
    if (!hasBars())
        return points[source].id;
    const auto newest = std::find_if(points.rbegin(), points.rend(), [&](const Reading &point) {
        return m_statistics.buckets[source].range.contains(m_statistics.calendar.dayOf(point.recordedAt));
    });
    return newest == points.rend() ? std::nullopt : std::optional(newest->id);
}

qsizetype ChartData::indexOf(const RecordId &id) const
{
    for (qsizetype i = 0; i < m_items.size() && !hasBars(); ++i) {
        if (entryId(i) == id)
            return i;
    }
    return -1;
}

QStringList ChartData::itemText(qsizetype item, const QLocale &locale) const
{
    const qsizetype source = m_items[item].source;
    if (m_spending && source < m_spending->days.size())
        return spendingText(source, locale);
    QStringList numbers;
    if (hasBars()) {
        const Bucket &bucket = m_statistics.buckets[source];
        for (qsizetype i = 0; i < m_definitions.size(); ++i) {
            const auto &total = bucket.fields[i].total;
            numbers += total && isOffered(i) ? totalText(i, *total, locale) : QString();
        }
        const bool isWholePeriod = bucket.range == bucket.period.range;
        QString period = periodText(isWholePeriod ? bucket.period : Period{bucket.range}, locale);
        if (bucket.isPartial)
            period = tr("%1 (partial)").arg(period);
        QStringList lines{period, joinValues(m_definitions, numbers, locale)};
        if (bucket.cost)
            lines += formatCost(*bucket.cost, locale);
        return lines;
    }
    const Reading &point = m_statistics.points[source];
    for (qsizetype i = 0; i < m_definitions.size(); ++i) {
        const auto value = point.values[i];
        numbers += value ? formatValue(definition(i), fromSteps(definition(i), *value), locale) : QString();
    }
    QStringList lines{dateTimeText(point.recordedAt, locale), joinValues(m_definitions, numbers, locale)};
    QStringList remarks{point.label, point.note.simplified()};
    remarks.removeAll(QString());
    if (!remarks.isEmpty())
        lines += remarks.join(u" · "_s);
    return lines;
}

/// Returns the itemText() for the index \p day in the cumulative spending.
QStringList ChartData::spendingText(qsizetype day, const QLocale &locale) const
{
    const auto amountText = [&](qsizetype field, const Rational &amount) {
        return withUnit(totalText(field, amount, locale), definition(field).unit, locale);
    };
    const Bucket &bucket = m_statistics.buckets.at(day);
    const CumulativeSpending::Day &spending = m_spending->days.at(day);
    QStringList lines{periodText(bucket.period, locale),
                      tr("%1 spent so far").arg(amountText(0, spending.total)),
                      tr("%1 on this day").arg(amountText(0, spending.spent))};
    for (qsizetype field = 1; field < m_definitions.size(); ++field) {
        if (const FieldStatistics &values = bucket.fields.at(field); values.count > 0 && values.total)
            lines += tr("%1: %2").arg(definition(field).name, amountText(field, *values.total));
    }
    return lines;
}

QString ChartData::totalText(qsizetype field, const Rational &total, const QLocale &locale) const
{
    TrackerField format = definition(field);
    if (m_statistics.tracker.kind != TrackerKind::Meter)
        return formatExact(format, total, locale);
    format.decimals = format.decimals.value_or(1);
    return formatRounded(format, total, locale);
}

QString ChartData::fieldText(qsizetype field) const
{
    const TrackerField &shown = definition(field);
    const QString name = shown.name.isEmpty() ? m_statistics.tracker.title() : shown.name;
    return shown.unit.isEmpty() ? name : tr("%1 (%2)").arg(name, unitSymbol(shown.unit));
}

QString ChartData::legendText(qsizetype field) const
{
    if (m_statistics.tracker.kind != TrackerKind::Meter || m_definitions.size() > 1)
        return fieldText(field);
    const QString unit = unitSymbol(definition(field).unit);
    return unit.isEmpty() ? tr("Consumption") : tr("%1 (%2)").arg(tr("Consumption"), unit);
}

QString ChartData::barCaption() const
{
    const bool isMeter = m_statistics.tracker.kind == TrackerKind::Meter;
    switch (m_statistics.bucketUnit) {
    case PeriodUnit::Day: return isMeter ? tr("Consumption per day") : tr("Total per day");
    case PeriodUnit::Week: return isMeter ? tr("Consumption per week") : tr("Total per week");
    case PeriodUnit::Month: return isMeter ? tr("Consumption per month") : tr("Total per month");
    case PeriodUnit::Year: break;
    }
    return isMeter ? tr("Consumption per year") : tr("Total per year");
}

QString ChartData::targetCaption(const TrackerField &field) const
{
    if (field.lowerLimit() && field.upperLimit())
        return hasBars() ? tr("Dashed: range") : tr("Band: range");
    if (!hasBars())
        return tr("Dotted: limit");
    return field.upperLimit() ? tr("Dashed: budget") : tr("Dashed: goal");
}

QString ChartData::caption() const
{
    if (isCalendar())
        return tr("Filled: done  ·  Dash: skipped");
    if (m_items.isEmpty())
        return {};
    QStringList parts;
    if (hasAverages())
        parts += tr("Line: 7-day average");
    for (const qsizetype field : m_fields) {
        if (hasBars())
            parts += isCumulative(field) ? tr("Line: spending so far") : barCaption();
    }
    if (!m_statistics.irregularReadings.isEmpty())
        parts += m_statistics.tracker.kind == TrackerKind::Meter ? tr("⚠ Suspect or falling reading")
                                                                 : tr("⚠ Impossible value, left out");
    for (const qsizetype field : m_fields) {
        if (goal(field))
            parts += tr("Dashed: goal");
        if (budget(field))
            parts += tr("Dashed: budget");
        if (hasTarget(field))
            parts += targetCaption(definition(field));
    }
    parts.removeDuplicates();
    const auto isPartialBar = [this](const ChartItem &item) {
        return m_statistics.buckets[item.source].isPartial && item.values.first().value_or(0) != 0;
    };
    if (hasBars() && !isCumulative(m_fields.first()) && std::ranges::any_of(m_items, isPartialBar))
        parts += tr("Outlined bars: incomplete periods");
    return parts.join(u"  ·  "_s);
}

QString ChartData::summary(const QLocale &locale) const
{
    if (m_definitions.isEmpty())
        return {};
    if (m_fields.isEmpty())
        return tr("Select a field in the legend.");
    if (m_items.isEmpty() && !m_statistics.relatedTotals.isEmpty())
        return tr("Fuel economy is shown between two full tanks.");
    if (m_items.isEmpty() && m_statistics.overall.count == 0)
        return tr("No entries in this period");
    if (m_items.isEmpty() && m_statistics.tracker.kind == TrackerKind::Meter)
        return tr("Consumption is shown between two readings. Add another reading.");
    if (m_items.isEmpty())
        return tr("No values in this period");
    QStringList sentences;
    for (const qsizetype field : m_fields) {
        const FieldStatistics &values = m_statistics.overall.fields[field];
        if (hasBars() && values.total)
            sentences +=
                tr("%1: %2 in total.").arg(legendText(field), totalText(field, *values.total, locale));
        else if (values.minimum && values.maximum)
            sentences += tr("%1: %Ln value(s) from %2 to %3.", nullptr, static_cast<int>(values.count))
                             .arg(legendText(field), formatExact(definition(field), *values.minimum, locale),
                                  formatExact(definition(field), *values.maximum, locale));
    }
    constexpr qsizetype maxNotes = 5;
    for (const EntryNote &note : m_statistics.notes.last(std::min(m_statistics.notes.size(), maxNotes)))
        sentences += noteText(note, locale);
    return sentences.join(u' ');
}

} // namespace daybook
