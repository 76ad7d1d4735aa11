#include "ui/subjects/medication/dosetable.h"

#include "models/calendar/datetimeformat.h"
#include "models/entry/entryscan.h"
#include "models/subjects/medication/dosetext.h"
#include "models/subjects/medication/medication.h"
#include "sync/internal/widgets/themedicon.h"

#include <QHeaderView>
#include <QMenu>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int doseDayRole = Qt::UserRole;

} // namespace

DoseTable::DoseTable(QWidget *parent) : QTableWidget(parent), m_menu(new QMenu(this))
{
    setAccessibleName(tr("Doses by day"));
    setEditTriggers(NoEditTriggers);
    setSelectionMode(NoSelection);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setWordWrap(false);
    setAlternatingRowColors(true);
    setFrameShape(NoFrame);
    setContextMenuPolicy(Qt::CustomContextMenu);
    verticalHeader()->hide();
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    horizontalHeader()->setStretchLastSection(true);
    horizontalHeader()->setMinimumSectionSize(fontMetrics().averageCharWidth() * 20);
    m_menu->setObjectName(u"doseMenu"_s);

    connect(this, &QTableWidget::itemClicked, this, &DoseTable::showMenu);
    connect(this, &QTableWidget::itemActivated, this, &DoseTable::showMenu);
    connect(this, &QWidget::customContextMenuRequested, this, [this] { showMenu(currentItem()); });
}

void DoseTable::setStatistics(const TrackerStatistics &statistics)
{
    constexpr qsizetype maxRows = 372;
    const QPoint current(currentColumn(), currentRow());
    const bool isSameTracker = std::exchange(m_trackerId, statistics.tracker.id) == statistics.tracker.id;
    if (!isSameTracker)
        m_menu->close();
    const std::optional<MedicationState> state = medicationStateOf(statistics);
    m_doses = state ? state->doses : Doses();
    QList<QDate> days = m_doses.listedDays();
    std::ranges::reverse(days);
    days = days.mid(0, maxRows);
    setRowCount(int(days.size())); // Rows that stay keep the scroll position.
    clearContents();
    if (!state)
        return;
    m_field = statistics.tracker.visibleFields().constFirst();
    m_doses = m_doses.on({days.value(days.size() - 1), m_doses.days.to});

    // Each column has the time of the newest day that has so many doses.
    QList<Doses> rows;
    QList<QTime> times;
    for (const QDate day : std::as_const(days)) {
        rows += m_doses.on({day, day});
        for (const ScheduledDose &dose : rows.last().scheduled.mid(times.size()))
            times += dose.when.time;
    }
    QStringList headings{tr("Day")};
    for (const QTime time : std::as_const(times))
        headings += locale().toString(time, timeFormat(locale()));
    headings << (times.isEmpty() ? tr("Doses") : tr("Other doses")) << tr("Schedule");
    setColumnCount(int(headings.size()));
    setHorizontalHeaderLabels(headings);
    for (int row = 0; row < rows.size(); ++row)
        fillRow(row, rows[row], times);
    resizeColumnsToContents();
    if (isSameTracker && current.y() >= 0)
        setCurrentCell(current.y(), current.x());
}

/// Shows \p doses, which cover one day.
void DoseTable::fillRow(int row, const Doses &doses, const QList<QTime> &headingTimes)
{
    const QDate day = doses.days.from;
    const auto setCell = [&](qsizetype column, const QString &text) {
        auto *cell = new QTableWidgetItem(text);
        cell->setData(doseDayRole, day);
        setItem(row, int(column), cell);
        return cell;
    };
    setCell(0, dayText(day, doses.today, locale()));
    for (qsizetype index = 0; index < doses.scheduled.size(); ++index) {
        const ScheduledDose &dose = doses.scheduled[index];
        QString text = doseStateText(dose, m_field, doses.today, locale());
        if (dose.when.time != headingTimes[index])
            //: The state of a dose, such as "Skipped", and the time for which it was scheduled
            text = tr("%1 (for %2)").arg(text, locale().toString(dose.when.time, timeFormat(locale())));
        QTableWidgetItem *cell = setCell(1 + index, text);
        if (!dose.isSettled() && day < doses.today)
            cell->setForeground(severityColor(Severity::Warning, palette()));
        else if (!dose.taken)
            cell->setForeground(palette().placeholderText());
    }

    QStringList others;
    for (const OtherDose &other : doses.others) {
        const QString text = takenDoseText(other.dose, day, doseOn(doses.schedules, day), m_field, locale());
        others += other.isExtra ? tr("%1 (extra)").arg(text) : text;
    }
    setCell(columnCount() - 2, others.join(u"   "_s));
    const DoseSchedule *schedule = settingOn(doses.schedules, day);
    if (schedule && (schedule->from == day || row == 0))
        setCell(columnCount() - 1, doseScheduleText(*schedule, m_field, locale()))
            ->setForeground(palette().placeholderText());
}

void DoseTable::showMenu(const QTableWidgetItem *cell)
{
    if (!cell || m_menu->isVisible())
        return;
    const QDate day = cell->data(doseDayRole).toDate();
    const Doses doses = m_doses.on({day, day});
    m_menu->clear();
    if (cell->column() > 0 && cell->column() <= doses.scheduled.size())
        addScheduledCommands(doses.scheduled[cell->column() - 1]);
    for (const OtherDose &other : cell->column() == columnCount() - 2 ? doses.others : QList<OtherDose>()) {
        m_menu->addSeparator();
        addAssignments(other.dose);
        addCommand(tr("Delete the Dose of %1").arg(doseEntryText(other.dose.at, doses.today, locale())),
                   {DoseCommand::Remove, m_trackerId, {}, other.dose.at});
    }
    if (!m_menu->isEmpty())
        m_menu->popup(viewport()->mapToGlobal(visualItemRect(cell).bottomLeft()));
}

void DoseTable::addCommand(const QString &text, const DoseCommand &command)
{
    m_menu->addAction(text, this, [this, command] { Q_EMIT commandChosen(command); });
}

void DoseTable::addScheduledCommands(const ScheduledDose &dose)
{
    if (!dose.taken) {
        addCommand(tr("Taken on Time"), {DoseCommand::Take, m_trackerId, dose.when, dose.localTime()});
        if (dose.when.day.daysTo(m_doses.today) <= 1 || dose.when == m_doses.scheduled.constLast().when)
            addCommand(tr("Taken Now"), {DoseCommand::Take, m_trackerId, dose.when});
    }
    if (!dose.isSkipped)
        addCommand(tr("Skipped"), {DoseCommand::Skip, m_trackerId, dose.when});
    if (dose.isSettled())
        addCommand(tr("Not Recorded"), {DoseCommand::Clear, m_trackerId, dose.when});
    if (!dose.taken)
        return;
    m_menu->addSeparator();
    addAssignments(*dose.taken);
    addCommand(tr("Count as an Extra Dose"), {DoseCommand::Assign, m_trackerId, {}, dose.taken->at});
}

/// Offers the two scheduled times before \p dose and the one after it, unless they are taken.
void DoseTable::addAssignments(const Dose &dose)
{
    const QList<ScheduledDose> &all = m_doses.scheduled;
    const qsizetype next =
        std::ranges::upper_bound(all, clockOf(dose.at), {}, &ScheduledDose::at) - all.begin();
    for (const ScheduledDose &time : all.mid(next - 2, 3)) {
        if (!time.taken)
            //: Two days with their times, such as "today, 15:00" and "today, 20:00"
            addCommand(tr("Count %1 as the Dose for %2")
                           .arg(doseEntryText(dose.at, m_doses.today, locale()),
                                doseTimeText(time.when, m_doses.today, locale())),
                       {DoseCommand::Assign, m_trackerId, time.when, dose.at});
    }
}

} // namespace daybook
