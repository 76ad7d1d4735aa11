#include "ui/subjects/medication/dosetable.h"

#include "models/calendar/datetimeformat.h"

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
    if (!statistics.doses)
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
    QDate firstDay = statistics.doseDays.to;
    if (!statistics.doses->times.isEmpty())
        firstDay = statistics.doses->times.first().day;
    if (!statistics.doses->others.isEmpty())
        firstDay = std::min(firstDay, statistics.doses->others.first().day(dayStartHour));
    for (QDate day = statistics.doseDays.to; day >= std::max(firstDay, statistics.doseDays.from);
         day = day.addDays(-1)) {
        const Settlement doses = statistics.doses->onDay(day, dayStartHour);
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
