#include "ui/trackers/scheduleedit.h"

#include "sync/internal/widgets/flowlayout.h"

#include <QCheckBox>
#include <QComboBox>
#include <QSpinBox>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int dailyInterval = 0;

/// Describes \p interval, which is dailyInterval, a number of weeks, or a negated number of months.
QString repeatIntervalText(int interval)
{
    switch (interval) {
    case dailyInterval: return ScheduleEdit::tr("Daily");
    case 1: return ScheduleEdit::tr("Weekly");
    case -1: return ScheduleEdit::tr("Monthly");
    case -12: return ScheduleEdit::tr("Yearly");
    default: break;
    }
    if (interval > 0)
        return ScheduleEdit::tr("Every %n week(s)", nullptr, interval);
    return ScheduleEdit::tr("Every %n month(s)", nullptr, -interval);
}

} // namespace

ScheduleEdit::ScheduleEdit(const QString &namePrefix, Choices choices, const Schedule &schedule,
                           QWidget *parent)
    : QWidget(parent),
      m_repeat(new QComboBox),
      m_dayOfMonth(new QSpinBox)
{
    const int current = schedule.isMonthly() ? -schedule.interval : schedule.interval;
    QList<int> intervals = choices == Choices::All ? QList{1, 2, 4, -1, -2, -3, -6, -12} : QList{1, -1};
    if (!intervals.contains(current))
        intervals += current;
    intervals.prepend(dailyInterval);
    for (const int interval : std::as_const(intervals))
        m_repeat->addItem(repeatIntervalText(interval), interval);
    m_repeat->setCurrentIndex(m_repeat->findData(current));
    m_repeat->setObjectName(namePrefix + "RepeatComboBox"_L1);
    m_repeat->setAccessibleName(tr("Repetition"));
    m_dayOfMonth->setObjectName(namePrefix + "DaySpinBox"_L1);
    m_dayOfMonth->setAccessibleName(tr("Day of the month"));
    m_dayOfMonth->setToolTip(tr("The day of the month. In a shorter month, the last day applies."));
    //: The words before and after the number of a day of the month
    const QStringList affixes = tr("on day %1").split(u"%1"_s);
    m_dayOfMonth->setPrefix(affixes.first());
    m_dayOfMonth->setSuffix(affixes.value(1));
    m_dayOfMonth->setRange(1, 31);
    m_dayOfMonth->setValue(schedule.dayOfMonth);

    auto *row = new FlowLayout;
    setLayout(row);
    row->setContentsMargins({});
    row->addWidget(m_repeat);
    row->addWidget(m_dayOfMonth);
    m_repeat->setHidden(choices == Choices::Weekdays);
    for (int i = 0; i < 7; ++i) {
        const int day = (locale().firstDayOfWeek() - 1 + i) % 7 + 1;
        auto *box = m_weekdays[static_cast<size_t>(day - 1)] =
            new QCheckBox(locale().standaloneDayName(day, QLocale::ShortFormat));
        box->setObjectName(u"%1Weekday%2"_s.arg(namePrefix).arg(day));
        box->setAccessibleName(locale().standaloneDayName(day));
        box->setChecked(schedule.hasWeekday(day));
        box->setMinimumHeight(m_repeat->sizeHint().height());
        row->addWidget(box);
        connect(box, &QCheckBox::toggled, this, &ScheduleEdit::followWeekdays);
        connect(box, &QCheckBox::toggled, this, &ScheduleEdit::edited);
    }
    setFocusPolicy(Qt::ClickFocus); // The mnemonic of a QLabel ignores a buddy without a policy.
    if (choices == Choices::Weekdays)
        setFocusProxy(m_weekdays[static_cast<size_t>(locale().firstDayOfWeek() - 1)]);
    else
        setFocusProxy(m_repeat);
    followWeekdays();
    updateControls();
    connect(m_repeat, &QComboBox::currentIndexChanged, this, &ScheduleEdit::followInterval);
    connect(m_repeat, &QComboBox::currentIndexChanged, this, &ScheduleEdit::edited);
    connect(m_dayOfMonth, &QSpinBox::valueChanged, this, &ScheduleEdit::edited);
}

/// Selects all weekdays for Daily, and only the first one if Weekly would otherwise have all.
void ScheduleEdit::followInterval()
{
    const int interval = m_repeat->currentData().toInt();
    const bool hasAllDays = std::ranges::all_of(m_weekdays, &QCheckBox::isChecked);
    if (interval == dailyInterval || (interval == 1 && hasAllDays)) {
        for (int day = Qt::Monday; QCheckBox * box : m_weekdays) {
            const QSignalBlocker blocker(box);
            box->setChecked(interval == dailyInterval || day == locale().firstDayOfWeek());
            ++day;
        }
    }
    updateControls();
}

/// Switches between Daily and Weekly, so that the name fits the selected weekdays.
void ScheduleEdit::followWeekdays()
{
    const int interval = m_repeat->currentData().toInt();
    if (interval != dailyInterval && interval != 1)
        return;
    const bool hasAllDays = std::ranges::all_of(m_weekdays, &QCheckBox::isChecked);
    const QSignalBlocker blocker(m_repeat);
    m_repeat->setCurrentIndex(m_repeat->findData(hasAllDays ? dailyInterval : 1));
}

void ScheduleEdit::updateControls()
{
    const bool isMonthly = m_repeat->currentData().toInt() < 0;
    m_dayOfMonth->setVisible(isMonthly);
    for (QCheckBox *box : m_weekdays)
        box->setHidden(isMonthly);
}

std::optional<Schedule> ScheduleEdit::schedule() const
{
    const int interval = m_repeat->currentData().toInt();
    if (interval < 0)
        return Schedule{.dayOfMonth = m_dayOfMonth->value(), .interval = -interval};
    int weekdays = 0;
    for (size_t bit = 0; bit < m_weekdays.size(); ++bit) {
        if (m_weekdays[bit]->isChecked())
            weekdays |= 1 << bit;
    }
    if (weekdays == 0)
        return {};
    return Schedule{.weekdays = weekdays, .interval = std::max(interval, 1)};
}

} // namespace daybook
