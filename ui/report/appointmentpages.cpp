#include "ui/report/appointmentpages.h"

#include "models/subjects/medication/medication.h"
#include "models/subjects/subject.h"
#include "ui/report/reportblocks.h"
#include "ui/report/reporttables.h"
#include "ui/subjects/medication/dosereport.h"

namespace daybook {

using namespace Qt::StringLiterals;

/// The space that each measurement gets in the overview.
struct AppointmentPages::Density
{
    qreal chartHeight;
    bool hasTiles;        ///< otherwise, the figures are a paragraph
    bool hasSummaryTable; ///< otherwise, that table is among the details
};

namespace {

constexpr qreal detailChartHeight = 110;

bool isCalculatedView(const Tracker &view)
{
    return view.calculatedField(view.visibleFields().constFirst().key) != nullptr;
}

bool isDrugSection(const ReportSection &section) { return medicationStateOf(section.statistics).has_value(); }

bool isMeasurementSection(const ReportSection &section)
{
    return isAveraged(section.statistics.tracker.kind) && !isCalculatedView(section.statistics.tracker);
}

bool isHealthSection(const ReportSection &section)
{
    return isDrugSection(section) ||
           (isMeasurementSection(section) && traitsOf(section.statistics.tracker).isHealthMeasurement);
}

/// Returns the trackers of \p person that belong on the pages for an appointment.
QSet<RecordId> appointmentTrackers(const QList<ReportSection> &sections, const QString &person)
{
    QSet<RecordId> seen;
    QSet<RecordId> ids;
    bool hasDrug = false;
    bool hasHealth = false;
    for (const ReportSection &section : sections) {
        const Tracker &tracker = section.statistics.tracker;
        if (tracker.person != person || seen.contains(tracker.id)) // The first view decides.
            continue;
        seen += tracker.id;
        hasDrug = hasDrug || isDrugSection(section);
        hasHealth = hasHealth || isHealthSection(section);
        if (isHealthSection(section) || (isMeasurementSection(section) && traitsOf(tracker).isGeneric))
            ids += tracker.id;
    }
    return hasDrug || (hasHealth && ids.size() > 1) ? ids : QSet<RecordId>();
}

QString figureParagraph(const QList<Figure> &figures)
{
    QStringList parts;
    for (const Figure &figure : figures) {
        QString text = AppointmentPages::tr("%1: %2").arg(figure.title, figure.value);
        if (!figure.detail.isEmpty())
            text = AppointmentPages::tr("%1 (%2)").arg(text, figure.detail);
        parts += text.replace(u' ', QChar::Nbsp);
    }
    return parts.join(u"  ·  "_s);
}

} // namespace

QList<AppointmentPages> AppointmentPages::takeFrom(QList<ReportSection> &sections)
{
    QStringList persons;
    for (const ReportSection &section : std::as_const(sections))
        persons += section.statistics.tracker.person;
    persons.removeDuplicates();
    QList<AppointmentPages> all;
    for (const QString &person : std::as_const(persons)) {
        const QSet<RecordId> ids = appointmentTrackers(sections, person);
        if (ids.isEmpty())
            continue;
        const auto isTaken = [&ids](const ReportSection &section) {
            return ids.contains(section.statistics.tracker.id);
        };
        QList<ReportSection> &taken = all.emplaceBack().m_sections;
        std::ranges::copy_if(sections, std::back_inserter(taken), isTaken);
        sections.removeIf(isTaken);
        // A total of a drug's formula would count its doses again, and by calendar day.
        taken.removeIf([](const ReportSection &section) {
            return isDrugSection(section) && isCalculatedView(section.statistics.tracker);
        });
    }
    return all;
}

bool AppointmentPages::hasSeveralTrackers() const
{
    return m_sections.first().statistics.tracker.id != m_sections.last().statistics.tracker.id;
}

QString AppointmentPages::title() const
{
    return hasSeveralTrackers() ? tr("Health Overview") : m_sections.first().statistics.tracker.title();
}

DateRange AppointmentPages::range() const
{
    DateRange all;
    for (const ReportSection &section : m_sections) {
        DateRange range = section.statistics.overall.range;
        if (const auto state = medicationStateOf(section.statistics)) // Open doses have no entries.
            range = {std::min(range.from, state->doses.days.from), std::max(range.to, state->doses.days.to)};
        all = {all.from.isNull() ? range.from : std::min(all.from, range.from), std::max(all.to, range.to)};
    }
    return all;
}

const TrackerStatistics &AppointmentPages::labeledStatistics() const
{
    const auto found = std::ranges::find_if(
        m_sections, [](const ReportSection &section) { return section.statistics.label.has_value(); });
    return (found == m_sections.end() ? m_sections.first() : *found).statistics;
}

void AppointmentPages::addTo(PageLayout &layout, bool includesNotes, const QLocale &locale,
                             const Progress &progress) const
{
    static constexpr auto densities = std::to_array<Density>({{220, true, true},
                                                              {160, true, true},
                                                              {160, true, false},
                                                              {120, true, false},
                                                              {150, false, false},
                                                              {110, false, false},
                                                              {80, false, false}});
    const auto fitting = std::ranges::find_if(densities, [&](const Density &tried) {
        PageLayout trial = layout;
        addOverview(trial, tried, locale);
        return trial.pageCount() == layout.pageCount();
    });
    const Density density = fitting == densities.end() ? Density{110, false, false} : *fitting;
    addOverview(layout, density, locale);

    // The details of several trackers leave the overview a page of its own.
    bool needsNewPage = hasSeveralTrackers() && fitting != densities.end();
    const auto startDetail = [&] {
        if (std::exchange(needsNewPage, false))
            layout.startPage();
    };
    QList<ReportSection> sections = m_sections;
    std::stable_partition(sections.begin(), sections.end(), std::not_fn(isDrugSection));
    for (const ReportSection &section : std::as_const(sections)) {
        const TrackerStatistics &statistics = section.statistics;
        const QString name = statistics.tracker.title();
        const auto addTables = [&](QList<PageTable> tables) {
            tables.removeIf([](const PageTable &table) { return table.rows.isEmpty(); });
            for (PageTable &table : tables) {
                startDetail();
                table.title = tr("%1: %2").arg(name, table.title);
                layout.addTable(table, progress);
            }
        };
        if (isDrugSection(section)) {
            addTables({doseDetailTable(statistics, section.entries, includesNotes, locale)});
            continue;
        }
        const bool isInOverview = isMeasurementSection(section);
        addTables(reportEntryTables(section, includesNotes, locale));
        addTables(
            reportSummaryTables(statistics, locale).mid(isInOverview && density.hasSummaryTable ? 1 : 0));
        for (const ChartData &chart : reportCharts(statistics).mid(isInOverview ? 1 : 0)) {
            if (chart.items().isEmpty())
                continue;
            startDetail();
            layout.addHeading(name, {}, detailChartHeight + 24 + doseMarkHeight);
            addReportChart(layout, chart, detailChartHeight, locale, changesIn(chart, locale));
        }
        if (!isInOverview && !statistics.omissions.isEmpty()) {
            startDetail();
            addOmissionTexts(layout, statistics, locale);
        }
    }
}

QList<TrackerStatistics> AppointmentPages::drugs() const
{
    QList<TrackerStatistics> all;
    for (const ReportSection &section : m_sections) {
        if (isDrugSection(section))
            all += section.statistics;
    }
    return all;
}

/// Returns the changes that \p chart can mark. A change has the same number in all charts.
QList<DoseChange> AppointmentPages::changesIn(const ChartData &chart, const QLocale &locale) const
{
    QList<DoseChange> changes = doseChangesOf(drugs(), range(), locale);
    changes.removeIf([&chart](const DoseChange &change) {
        return chart.hasBars() || !chart.statistics().overall.range.contains(change.day);
    });
    return changes;
}

void AppointmentPages::addOverview(PageLayout &layout, const Density &density, const QLocale &locale) const
{
    layout.addSpacing(-16); // The first heading has its own distance from the header.
    if (const PageTable table = drugTable(drugs(), locale); !table.rows.isEmpty())
        layout.addTable(table);
    bool needsLegend = true;
    for (const ReportSection &section : m_sections) {
        if (!isMeasurementSection(section))
            continue;
        const TrackerStatistics &statistics = section.statistics;
        const ChartData chart = reportCharts(statistics).constFirst();
        const QList<Figure> figures = reportFigures(statistics, locale);
        const bool isEmpty = chart.items().isEmpty();
        // Two series, such as both pressures, would be flat lines in a low chart.
        const qreal height = std::max(density.chartHeight, chart.fields().size() > 1 ? 150.0 : 0.0);
        layout.addHeading(statistics.tracker.title(), isEmpty ? chart.summary(locale) : QString(),
                          isEmpty ? 0 : height + 72);
        if (density.hasTiles)
            addFigureTiles(layout, figures);
        else if (!figures.isEmpty())
            layout.addParagraph(figureParagraph(figures), reportText(11));
        addOmissionTexts(layout, statistics, locale);
        if (!isEmpty) {
            addReportChart(layout, chart, height, locale, changesIn(chart, locale));
            if (std::exchange(needsLegend, false))
                addDoseChangeLegend(layout, doseChangesOf(drugs(), range(), locale), locale);
        }
        if (density.hasSummaryTable) {
            for (const PageTable &table : reportSummaryTables(statistics, locale).mid(0, 1))
                layout.addTable(table);
        }
    }
}

} // namespace daybook
