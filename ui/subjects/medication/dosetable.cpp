#include "ui/subjects/medication/dosetable.h"

#include "models/calendar/datetimeformat.h"
#include "models/subjects/medication/medication.h"

#include <QHeaderView>

namespace daybook {

using namespace Qt::StringLiterals;

DoseTable::DoseTable(QWidget *parent) : QTableWidget(parent)
{
    setAccessibleName(tr("Doses by day"));
    setEditTriggers(NoEditTriggers);
    setSelectionMode(NoSelection);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setAlternatingRowColors(true);
    setFrameShape(NoFrame);
    verticalHeader()->hide();
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    horizontalHeader()->setStretchLastSection(true);
    horizontalHeader()->setMinimumSectionSize(fontMetrics().averageCharWidth() * 20);
}

void DoseTable::setStatistics(const TrackerStatistics &statistics)
{
    setRowCount(0);
    const std::optional<Doses> found = dosesOf(statistics);
    if (!found)
        return;
    const int dayStartHour = statistics.calendar.dayStartHour();
    const QList<QTime> times = statistics.tracker.reminder.value_or(Reminder()).times;
    QStringList headings{tr("Day")};
    for (const QTime time : times)
        headings += locale().toString(time, timeFormat(locale()));
    headings += times.isEmpty() ? tr("Doses") : tr("Other doses");
    setColumnCount(int(headings.size()));
    setHorizontalHeaderLabels(headings);

    // Omit the days before the first dose or time.
    QDate firstDay = found->days.to;
    if (!found->settlement.times.isEmpty())
        firstDay = found->settlement.times.first().day;
    if (!found->settlement.others.isEmpty())
        firstDay = std::min(firstDay, found->settlement.others.first().day(dayStartHour));
    for (QDate day = found->days.to; day >= std::max(firstDay, found->days.from); day = day.addDays(-1)) {
        const Settlement doses = found->settlement.onDay(day, dayStartHour);
        QStringList texts(headings.size());
        texts.first() = dayText(day, statistics.today, locale());
        const QString openText = day == statistics.today ? tr("Not yet") : tr("No entry");
        for (const ReminderTime &time : doses.times)
            texts[1 + times.indexOf(time.time)] = time.settledBy ? doseText(*time.settledBy, day) : openText;
        QStringList others;
        for (const EntryTime &dose : doses.others)
            others += doseText(dose, day);
        texts.last() = others.join(u"   "_s);

        insertRow(rowCount());
        for (int column = 0; column < texts.size(); ++column) {
            auto *item = new QTableWidgetItem(texts[column]);
            if (column > 0 && !texts[column].startsWith(u'✓'))
                item->setForeground(palette().placeholderText());
            setItem(rowCount() - 1, column, item);
        }
    }
    resizeColumnsToContents();
}

/// Names the weekday of \p dose if it is not \p day, as for a dose after midnight.
QString DoseTable::doseText(const EntryTime &dose, QDate day) const
{
    QStringList parts{u"✓"_s};
    if (dose.date() != day)
        parts += locale().dayName(dose.date().dayOfWeek(), QLocale::ShortFormat);
    if (dose.time())
        parts += timeOfDayText(dose, locale());
    return parts.join(u' ');
}

} // namespace daybook
