#include "ui/subjects/bloodpressure/readinggrid.h"

#include "models/calendar/datetimeformat.h"
#include "models/figures/figuretext.h"
#include "models/statistics/breakdown.h"
#include "models/subjects/subject.h"

#include <QCoreApplication>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The translation context of this file.
struct ReadingGrid
{
    Q_DECLARE_TR_FUNCTIONS(ReadingGrid)
};

constexpr qsizetype firstPressureColumn = 2;

/// Joins the values in \p row, as in `128/82 · 64`. The cell has no text if there are none.
PageTable::Cell readingCell(const QList<PageTable::Cell> &row)
{
    PageTable::Cell cell;
    QStringList values;
    for (const PageTable::Cell &value : row.mid(firstPressureColumn)) {
        values += value.text.isEmpty() ? unknownFigure() : QString(value.text).remove(QChar::Nbsp);
        if (value.color.isValid())
            cell.color = value.color;
    }
    while (values.endsWith(unknownFigure()))
        values.removeLast();
    if (values.isEmpty())
        return cell;
    const QString diastolic = values.size() > 1 ? values.takeAt(1) : unknownFigure();
    values.first() += u'/' + diastolic;
    cell.text = values.join(u"\u00a0·\u00a0"_s); // A narrow cell wraps after the time.
    return cell;
}

/// Explains the cells of the grid for \p list.
QString readingGridRemark(const PageTable &list, bool hasMarkedNotes)
{
    QList<PageTable::Cell> titles;
    for (const PageTable::Column &column : list.columns)
        titles.append({column.title});
    QStringList parts{readingCell(titles).text, list.remark,
                      hasMarkedNotes ? ReadingGrid::tr("* has a note") : QString()};
    parts.removeAll(QString());
    return parts.join(u"   "_s);
}

} // namespace

bool hasReadingGrid(const Tracker &view)
{
    constexpr qsizetype maxFields = 4;
    return traitsOf(view).name == u"blood-pressure" && view.visibleFields().size() <= maxFields;
}

PageTable readingGrid(const PageTable &list, const QList<EntryFields> &entries, bool marksNotes,
                      const QLocale &locale)
{
    constexpr size_t withoutTime = 3; // follows the values of DayPart
    const std::array titles{ReadingGrid::tr("Morning"), ReadingGrid::tr("Afternoon"),
                            ReadingGrid::tr("Evening"), ReadingGrid::tr("Without a time")};
    std::array isShown{true, false, true, false};
    QMap<QDate, std::array<QList<PageTable::Cell>, 4>> days;
    bool hasMarkedNotes = false;
    for (qsizetype i = 0; i < entries.size(); ++i) {
        PageTable::Cell cell = readingCell(list.rows[i]);
        if (cell.text.isEmpty())
            continue;
        const EntryTime &at = entries[i].recordedAt;
        const QDate day = at.day(morningStartHour);
        if (at.time())
            cell.text.prepend(timeOfDayText(at, locale) + u"   "_s);
        if (at.date() != day)
            cell.text.prepend(locale.dayName(at.date().dayOfWeek(), QLocale::ShortFormat) + u' ');
        if (marksNotes && !entries[i].note.isEmpty()) {
            cell.text += u"\u00a0*"_s;
            hasMarkedNotes = true;
        }
        const size_t part = at.time() ? static_cast<size_t>(dayPartOf(*at.time())) : withoutTime;
        days[day][part] += cell;
        isShown[part] = true;
    }

    PageTable grid{.title = ReadingGrid::tr("Readings"),
                   .columns = {{ReadingGrid::tr("Day")}},
                   .remark = readingGridRemark(list, hasMarkedNotes)};
    for (size_t part = 0; part < titles.size(); ++part) {
        if (isShown[part])
            grid.columns.append({titles[part]});
    }
    for (const auto &[day, parts] : days.asKeyValueRange()) {
        grid.rows.append({{dayText(day, {}, locale)}});
        for (size_t part = 0; part < parts.size(); ++part) {
            if (!isShown[part])
                continue;
            QStringList lines;
            for (const PageTable::Cell &cell : std::as_const(parts[part]))
                lines += cell.text;
            // A cell has one color, so readings of which only some are outside the limits keep just their
            // arrows.
            const auto isMarked = [](const PageTable::Cell &cell) { return cell.color.isValid(); };
            const QColor color =
                std::ranges::all_of(parts[part], isMarked) ? parts[part].value(0).color : QColor();
            grid.rows.last().append({lines.join(u'\n'), color});
        }
    }
    return grid;
}

} // namespace daybook
