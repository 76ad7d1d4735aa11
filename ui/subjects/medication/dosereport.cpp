#include "ui/subjects/medication/dosereport.h"

#include "models/calendar/datetimeformat.h"
#include "models/figures/periodtext.h"
#include "models/subjects/medication/dosetext.h"
#include "models/subjects/medication/medication.h"
#include "models/tracker/valuetext.h"
#include "ui/presentation/theme.h"

#include <QCoreApplication>
#include <QPainter>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The translation context of this file.
struct DoseReport
{
    Q_DECLARE_TR_FUNCTIONS(DoseReport)
};

bool hasOtherAmount(const ScheduledDose &dose, const TrackerField &field)
{
    return dose.taken && dose.amount && dose.taken->amount != field.toDisplay(dose.amount);
}

QString scheduleDatesText(const DateRange &range, QDate today, const QLocale &locale)
{
    const auto dateOf = [&locale](QDate day) { return periodText({{day, day}}, locale); };
    if (range.isBounded())
        return periodText({range}, locale);
    if (range.from.isNull())
        return DoseReport::tr("until %1").arg(dateOf(range.to));
    return (range.from > today ? DoseReport::tr("from %1") : DoseReport::tr("since %1"))
        .arg(dateOf(range.from));
}

/// Returns a line for each schedule that applies on one of \p days, newest first. Planned schedules come
/// last, because a reader takes the first line for the current one.
QString scheduleHistoryText(const Doses &doses, const DateRange &days, const TrackerField &field,
                            const QLocale &locale)
{
    QStringList lines;
    for (qsizetype i = 0; i < doses.schedules.size(); ++i) {
        const DateRange range{doses.schedules[i].from, doses.schedules.value(i + 1).from.addDays(-1)};
        const bool isAfter = days.to.isValid() && days.to < doses.today && range.from > days.to;
        if (isAfter || (range.to.isValid() && range.to < days.from))
            continue;
        const QString text = doseScheduleText(doses.schedules[i], field, locale);
        if (range == DateRange()) {
            lines.prepend(text);
            continue;
        }
        QString dates = scheduleDatesText(range, doses.today, locale);
        //: A schedule and its days, such as "50 mg as needed (since Jan 4, 2027)"
        const QString line = DoseReport::tr("%1 (%2)").arg(text, dates.replace(u' ', QChar::Nbsp));
        lines.insert(range.from > doses.today ? lines.size() : 0, line);
    }
    return lines.isEmpty() ? DoseReport::tr("No schedule in this period") : lines.join(u'\n');
}

QString doseCountsText(const Doses &doses, const TrackerField &field, const QLocale &locale)
{
    const DoseCounts counts = doses.counts();
    QStringList lines{takenText(counts, locale)};
    QSet<QDate> days;
    for (const OtherDose &other : doses.others)
        days += other.day;
    if (counts.scheduled() == 0 && !days.isEmpty())
        //: Follows a number of doses.
        lines += DoseReport::tr("on %Ln day(s)", nullptr, int(days.size()));
    lines += deviationText(counts);
    const auto otherAmounts = std::ranges::count_if(
        doses.scheduled, [&field](const ScheduledDose &dose) { return hasOtherAmount(dose, field); });
    if (otherAmounts > 0)
        lines += DoseReport::tr("%Ln with another amount", nullptr, int(otherAmounts));
    lines.removeAll(QString());
    return lines.join(u'\n');
}

/// Collects the cells of doseDetailTable().
class DoseDetails
{
public:
    enum Column { Skipped, NotRecorded, Extra, Taken, Notes, ColumnCount };
    using Row = std::array<QStringList, ColumnCount>;

    DoseDetails(const TrackerStatistics &drug, const QList<EntryFields> &entries, bool includesNotes,
                const QLocale &locale)
        : m_drug(drug.tracker),
          m_field(drug.tracker.visibleFields().constFirst()),
          m_includesNotes(includesNotes),
          m_locale(locale)
    {
        for (const EntryFields &entry : entries)
            m_entries[entry.recordedAt.sortKey()] += entry;
        const Doses doses = medicationStateOf(drug)->doses;
        for (const ScheduledDose &dose : doses.scheduled)
            addScheduled(dose, doses.today);
        for (const OtherDose &other : doses.others)
            rows[other.day][other.isExtra ? Extra : Taken] += takeDose(other.dose, other.day, {});
        // The remaining entries are no doses, or are the doses of other days.
        for (const QList<EntryFields> &remaining : std::as_const(m_entries)) {
            for (const EntryFields &entry : remaining)
                addRemarks(entry, drug.calendar.dayOf(entry.recordedAt));
        }
    }

    QMap<QDate, Row> rows;

private:
    void addScheduled(const ScheduledDose &dose, QDate today)
    {
        const QDate day = dose.when.day;
        const QString time = m_locale.toString(dose.when.time, timeFormat(m_locale));
        if (dose.taken) {
            const QString text = takeDose(*dose.taken, day, dose.amount);
            if (dose.taken->at.date() != day || hasOtherAmount(dose, m_field))
                //: A dose, such as "✓ Tue 00:30", and the time for which it was scheduled
                rows[day][Taken] += DoseReport::tr("%1 (for %2)").arg(text, time);
        } else if (dose.isSkipped || day < today) {
            rows[day][dose.isSkipped ? Skipped : NotRecorded] += time;
        }
    }

    /// Returns the text of \p dose, and moves the remarks of its entry to the row of \p day.
    QString takeDose(const Dose &dose, QDate day, const std::optional<Quantity> &usual)
    {
        QString text = takenDoseText(dose, day, usual, m_field, m_locale);
        QList<EntryFields> &entries = m_entries[dose.at.sortKey()];
        const auto found = std::ranges::find_if(entries, [&](const EntryFields &entry) {
            const auto value = entry.value(m_field.key);
            return value && m_field.toDisplay(value) == dose.amount;
        });
        if (found == entries.end())
            return text;
        const EntryFields entry = entries.takeAt(found - entries.begin());
        addRemarks(entry, day);
        if (!dose.amount) // It is in a unit that the field cannot convert.
            text += u" · "_s + formatValue(m_field, *entry.value(m_field.key), m_locale);
        return text;
    }

    void addRemarks(EntryFields entry, QDate day)
    {
        entry.setValue(m_field.key, {});
        QStringList parts{formatValues(m_drug, entry, m_locale), entry.label,
                          m_includesNotes ? entry.note.simplified() : QString()};
        parts.removeAll(QString());
        if (parts.isEmpty())
            return;
        const QString time = timeOfDayText(entry.recordedAt, m_locale);
        const QString text = parts.join(u" · "_s);
        rows[day][Notes] += time.isEmpty() ? text : DoseReport::tr("%1: %2").arg(time, text);
    }

    TrackerView m_drug;
    TrackerField m_field;
    bool m_includesNotes;
    QLocale m_locale;
    QMap<qint64, QList<EntryFields>> m_entries; ///< by EntryTime::sortKey()
};

/// Returns the area of the mark \p text around \p center.
QRectF doseMarkRect(const QPointF &center, const QString &text)
{
    constexpr qreal size = doseMarkHeight - 2;
    const QFontMetricsF metrics(PageTextStyle{9, QFont::Bold}.font());
    QRectF rect(0, 0, std::max(size, metrics.horizontalAdvance(text) + 7), size);
    rect.moveCenter(center);
    return rect;
}

void paintDoseMark(QPainter &painter, const QRectF &rect, const QString &text)
{
    painter.setPen(Qt::NoPen);
    painter.setBrush(lightPalette().text());
    painter.drawRoundedRect(rect, rect.height() / 2, rect.height() / 2);
    painter.setPen(Qt::white);
    painter.setFont(PageTextStyle{9, QFont::Bold}.font());
    painter.drawText(rect, Qt::AlignCenter | Qt::TextDontClip, text);
}

} // namespace

PageTable drugTable(const QList<TrackerStatistics> &drugs, const QLocale &locale)
{
    PageTable table{.title = DoseReport::tr("Medication"),
                    .columns = {{.title = DoseReport::tr("Drug"), .hasBoldLead = true},
                                {.title = DoseReport::tr("Schedule")},
                                {.title = DoseReport::tr("Doses"), .hasBoldLead = true}}};
    for (const TrackerStatistics &drug : drugs) {
        const Doses doses = medicationStateOf(drug)->doses;
        const TrackerField field = drug.tracker.visibleFields().constFirst();
        QString counts = doseCountsText(doses, field, locale);
        if (doses.days.from > drug.overall.range.from) // See MedicationState::maxDays.
            counts += u'\n' + periodText({doses.days}, locale);
        table.rows.append({{drug.tracker.title()},
                           {scheduleHistoryText(doses, drug.period.range, field, locale)},
                           {counts}});
    }
    return table;
}

PageTable doseDetailTable(const TrackerStatistics &drug, const QList<EntryFields> &entries,
                          bool includesNotes, const QLocale &locale)
{
    // Adjacent days that lack the same doses share a row.
    QList<std::pair<DateRange, DoseDetails::Row>> runs;
    const DoseDetails details(drug, entries, includesNotes, locale);
    for (const auto &[day, row] : details.rows.asKeyValueRange()) {
        const bool hasOnlyTimes =
            (row[DoseDetails::Extra] + row[DoseDetails::Taken] + row[DoseDetails::Notes]).isEmpty();
        if (hasOnlyTimes && !runs.isEmpty() && runs.last().first.to.daysTo(day) == 1 &&
            runs.last().second == row)
            runs.last().first.to = day;
        else
            runs.emplaceBack(DateRange{day, day}, row);
    }

    PageTable table{.title = DoseReport::tr("Doses"), .columns = {{DoseReport::tr("Day")}}};
    for (const auto &[days, row] : std::as_const(runs))
        table.rows.append(
            {{days.dayCount() == 1 ? dayText(days.from, {}, locale) : periodText({days}, locale)}});
    const std::array titles{DoseReport::tr("Skipped"), DoseReport::tr("Not recorded"),
                            DoseReport::tr("Extra"), DoseReport::tr("Taken"), DoseReport::tr("Notes")};
    for (size_t column = 0; column < titles.size(); ++column) {
        if (std::ranges::all_of(runs, [column](const auto &run) { return run.second[column].isEmpty(); }))
            continue;
        table.columns.append({titles[column]});
        for (qsizetype row = 0; row < runs.size(); ++row) {
            const QString separator = column < DoseDetails::Extra ? u", "_s : u"\n"_s;
            table.rows[row].append({runs[row].second[column].join(separator)});
        }
    }
    if (medicationStateOf(drug)->doses.counts().taken > 0)
        table.remark = DoseReport::tr("Not listed: doses taken on their day and with the scheduled amount");
    return table;
}

void paintDoseChanges(QPainter &painter, const std::function<QPointF(QDate)> &startOf, qreal top,
                      const QList<DoseChange> &changes, const QLocale &locale)
{
    // Marks that would overlap become one, such as "2–4".
    struct Mark
    {
        DoseChange first;
        QString text;
        QRectF rect;
    };
    QList<Mark> marks;
    const qreal y = top + doseMarkHeight / 2;
    painter.setPen(QPen(lightPalette().placeholderText(), 0.8));
    for (const DoseChange &change : changes) {
        const QPointF bottom = startOf(change.day);
        painter.drawLine(QPointF(bottom.x(), y), bottom);
        Mark mark{change, locale.toString(change.number), {}};
        mark.rect = doseMarkRect({bottom.x(), y}, mark.text);
        while (!marks.isEmpty() && marks.last().rect.intersects(mark.rect)) {
            mark.first = marks.takeLast().first;
            mark.text = locale.toString(mark.first.number) + u'–' + locale.toString(change.number);
            mark.rect = doseMarkRect({(startOf(mark.first.day).x() + bottom.x()) / 2, y}, mark.text);
        }
        marks += mark;
    }
    for (const Mark &mark : std::as_const(marks))
        paintDoseMark(painter, mark.rect, mark.text);
}

void addDoseChangeLegend(PageLayout &layout, const QList<DoseChange> &changes, const QLocale &locale)
{
    constexpr qreal indent = 24;
    const PageTextStyle style{10, QFont::Normal, lightPalette().text().color()};
    layout.addSpacing(changes.isEmpty() ? 0 : 6);
    for (const DoseChange &change : changes) {
        const QString text = dayText(change.day, {}, locale) + u"  ·  "_s + change.texts.join(u";  "_s);
        QString number = locale.toString(change.number);
        for (const QString &line : style.wrap(text, layout.contentRect().width() - indent - 4)) {
            const QRectF rect = layout.allocate(doseMarkHeight);
            layout.addText(rect.adjusted(indent, 0, 0, 0), line, style);
            if (number.isEmpty())
                continue;
            layout.addItem([mark = doseMarkRect({rect.left() + 8, rect.center().y()}, number),
                            number](QPainter &painter) { paintDoseMark(painter, mark, number); });
            number.clear();
        }
    }
}

} // namespace daybook
