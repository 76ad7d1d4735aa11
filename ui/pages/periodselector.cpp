#include "ui/pages/periodselector.h"

#include "models/figures/periodtext.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/editor/datetimeedit.h"
#include "ui/widgets/activationguard.h"
#include "ui/widgets/painting.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QMenu>
#include <QPushButton>

#include <array>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Indexed by PeriodSelector::Length.
constexpr std::array selectableUnits = {PeriodUnit::Week, PeriodUnit::Month, PeriodUnit::Year};
/// Indexed by PeriodSelector::Length, from Last30Days.
constexpr std::array rollingDayCounts = {30, 90, 365};

PeriodSelector::Length lengthOf(const Period &period)
{
    if (const auto unit = std::ranges::find(selectableUnits, period.unit); unit != selectableUnits.end())
        return static_cast<PeriodSelector::Length>(unit - selectableUnits.begin());
    if (const auto count = std::ranges::find(rollingDayCounts, period.range.dayCount());
        period.isRolling && count != rollingDayCounts.end())
        return static_cast<PeriodSelector::Length>(PeriodSelector::Last30Days +
                                                   (count - rollingDayCounts.begin()));
    return period.range.isBounded() ? PeriodSelector::Custom : PeriodSelector::AllTime;
}

/// Returns the width of the longest title for a range of days, which is one that names two years.
int widestRangeWidth(const QFontMetrics &metrics)
{
    int width = 0;
    for (QDate day(2028, 1, 28); day.year() == 2028; day = day.addMonths(1))
        width = std::max(
            width, metrics.size(Qt::TextSingleLine, periodText({DateRange{day, day.addYears(1)}})).width());
    return width;
}

} // namespace

PeriodSelector::PeriodSelector(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_dateWatcher(clock),
      m_today(m_dateWatcher.today()),
      m_previousButton(createShiftButton("previous", tr("Previous period"), -1)),
      m_titleButton(new QPushButton),
      m_fromEdit(createDateEdit(tr("First day"))),
      m_toEdit(createDateEdit(tr("Last day"))),
      m_nextButton(createShiftButton("next", tr("Next period"), 1)),
      m_lengthCombo(new QComboBox)
{
    m_previousButton->setObjectName(u"previousPeriodButton"_s);
    m_titleButton->setObjectName(u"periodButton"_s);
    m_fromEdit->setObjectName(u"fromDateEdit"_s);
    m_toEdit->setObjectName(u"toDateEdit"_s);
    m_nextButton->setObjectName(u"nextPeriodButton"_s);
    m_lengthCombo->setObjectName(u"periodCombo"_s);

    m_titleButton->setToolTip(tr("Go to a month or to today"));
    m_lengthCombo->setAccessibleName(tr("Length of the period"));
    m_lengthCombo->addItems({tr("Week"), tr("Month"), tr("Year")});
    for (const int count : rollingDayCounts)
        m_lengthCombo->addItem(tr("%Ln Day(s)", nullptr, count));
    m_lengthCombo->addItems({tr("All Time"), tr("Custom")});

    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    for (QWidget *widget : std::initializer_list<QWidget *>{m_previousButton, m_titleButton, m_fromEdit,
                                                            m_toEdit, m_nextButton, m_lengthCombo})
        row->addWidget(widget);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    updateWidgets();

    connect(m_titleButton, &QPushButton::clicked, this, &PeriodSelector::showMonthMenu);
    connect(m_lengthCombo, &QComboBox::currentIndexChanged, this, &PeriodSelector::chooseLength);
    // The user can also choose the length that showDays() or the menu of months has selected.
    connect(m_lengthCombo, &QComboBox::activated, this, &PeriodSelector::chooseLength);
    connect(&m_dateWatcher, &DateWatcher::dateChanged, this, &PeriodSelector::followDate);
    ActivationGuard::exempt(*this);
}

void PeriodSelector::applyDate(DateTimeEdit *edit)
{
    const QDate day = edit->date();
    if (lengthOf(m_period) != Custom) // The field has lost the focus because it was hidden.
        return;
    if (day.isNull()) {
        Q_EMIT inputErrorChanged(edit->errorText());
        return;
    }
    // Moving one limit past the other moves both, so that the range is never reversed.
    const auto [from, to] = m_period.range;
    if (edit == m_fromEdit)
        setPeriod({DateRange{day, std::max(day, to)}});
    else
        setPeriod({DateRange{std::min(from, day), day}});
}

QPushButton *PeriodSelector::createShiftButton(const char *icon, const QString &name, int count)
{
    auto *button = new QPushButton(themedIcon(QLatin1StringView(icon)), {});
    button->setAccessibleName(name);
    button->setToolTip(name);
    button->setFixedWidth(button->sizeHint().height());
    connect(button, &QPushButton::clicked, this, [this, count] { shift(count); });
    return button;
}

DateTimeEdit *PeriodSelector::createDateEdit(const QString &name)
{
    auto *edit = new DateTimeEdit(DateTimeEdit::Parts::Date, [this] { return m_today; });
    connect(edit, &QLineEdit::editingFinished, this, [this, edit] { applyDate(edit); });
    connect(edit, &QLineEdit::textChanged, this, [this] { Q_EMIT inputErrorChanged({}); });
    edit->setAccessibleName(name);
    edit->setToolTip(name);
    return edit;
}

void PeriodSelector::setPeriod(const Period &period)
{
    if (std::exchange(m_period, period) == period)
        return;
    updateWidgets();
    Q_EMIT periodChanged(m_period);
}

void PeriodSelector::setCalendar(const Calendar &calendar)
{
    m_calendar = calendar;
    m_dateWatcher.setCalendar(calendar);
    followDate();
}

void PeriodSelector::setPreferredLength(Length length)
{
    m_preferredLength = length;
    setPeriod(periodAt(length, m_today));
}

void PeriodSelector::shift(int count) { setPeriod(m_period.shifted(count)); }

void PeriodSelector::showDays(const DateRange &days)
{
    QList<Period> candidates{m_period};
    for (const Length length : {m_preferredLength, Last30Days, Last90Days, Last365Days, AllTime})
        candidates << periodAt(length, m_today) << periodAt(length, days.to);
    setPeriod(*std::ranges::find_if(std::as_const(candidates), [&days](const Period &candidate) {
        return candidate.range.contains(days.from) && candidate.range.contains(days.to);
    }));
}

void PeriodSelector::showToday()
{
    if (m_period.range.isBounded())
        setPeriod(currentPeriod());
}

void PeriodSelector::showMonthMenu()
{
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setObjectName(u"monthMenu"_s);
    menu->addAction(tr("&Today"), this, [this] { setPeriod(currentPeriod()); });
    menu->addSeparator();
    // List the last twelve months, or the year of the period if the period is older.
    const QDate oldestRecentDay = m_calendar.period(PeriodUnit::Month, m_today.addMonths(-11)).range.from;
    const QDate newest = anchorDay() < oldestRecentDay ? QDate(anchorDay().year(), 12, 1) : m_today;
    for (int age = 0; age < 12; ++age) {
        const Period month = m_calendar.period(PeriodUnit::Month, newest).shifted(-age);
        QAction *action = menu->addAction(periodText(month), this, [this, month] { setPeriod(month); });
        action->setData(month.range.from);
        action->setCheckable(month == m_period);
        action->setChecked(month == m_period);
    }
    menu->popup(mapToGlobal(QPoint(m_titleButton->x(), height())));
}

void PeriodSelector::chooseLength(int index)
{
    const auto length = static_cast<Length>(index);
    if (length == Custom) {
        const DateRange lastMonth{m_today.addMonths(-1), m_today};
        setPeriod({m_period.range.isBounded() ? m_period.range : lastMonth});
        return;
    }
    m_preferredLength = length;
    setPeriod(periodAt(length, length <= Year ? anchorDay() : m_today));
    Q_EMIT lengthChosen(length);
}

/// Returns the calendar period that contains \p day, the rolling period that ends with it, or all days.
Period PeriodSelector::periodAt(Length length, QDate day) const
{
    if (length <= Year)
        return m_calendar.period(selectableUnits[length], day);
    if (length <= Last365Days)
        return Period::lastDays(rollingDayCounts[length - Last30Days], day);
    return {};
}

/// Returns the bounded period that Today selects.
Period PeriodSelector::currentPeriod() const
{
    return periodAt(m_preferredLength == AllTime ? Month : m_preferredLength, m_today);
}

void PeriodSelector::followDate()
{
    const DateRange range = m_period.range;
    const bool wasCurrent = m_period.isRolling ? range.to == m_today : range.contains(m_today);
    m_today = m_dateWatcher.today();
    if (m_period.unit)
        setPeriod(m_calendar.period(*m_period.unit, wasCurrent ? m_today : anchorDay()));
    else if (m_period.isRolling && wasCurrent)
        setPeriod(Period::lastDays(int(m_period.range.dayCount()), m_today));
}

/// Returns the day that stays in view when the length changes: today if possible, or else the last day
/// of a rolling period and the middle day of other periods.
QDate PeriodSelector::anchorDay() const
{
    const DateRange &range = m_period.range;
    if (range.contains(m_today))
        return m_today;
    return m_period.isRolling ? range.to : range.from.addDays(range.from.daysTo(range.to) / 2);
}

void PeriodSelector::updateWidgets()
{
    const Length length = lengthOf(m_period);
    const QSignalBlocker comboBlocker(m_lengthCombo);
    m_lengthCombo->setCurrentIndex(length);
    m_fromEdit->setDate(m_period.range.from);
    m_toEdit->setDate(m_period.range.to);
    m_titleButton->setText(length == AllTime ? tr("Go to Month…") : periodText(m_period));
    m_titleButton->setAccessibleName(tr("Period: %1").arg(periodText(m_period)));
    m_titleButton->setFlat(length != AllTime);
    m_titleButton->setFont(scaledFont(font(), 1, length == AllTime ? QFont::Normal : QFont::Bold));
    // A common width keeps the Previous button under the pointer while the user steps through the periods.
    const bool hasLongTitle = length == Week || m_period.isRolling || m_period.monthStartDay != 1;
    const QFontMetrics metrics = m_titleButton->fontMetrics();
    const int textWidth = metrics.size(Qt::TextSingleLine, m_titleButton->text()).width();
    const int padding = m_titleButton->sizeHint().width() - textWidth;
    constexpr int shortTitleLength = 20;
    const int titleWidth = hasLongTitle ? widestRangeWidth(metrics) + padding
                                        : fontMetrics().averageCharWidth() * shortTitleLength;
    m_titleButton->setMinimumWidth(std::max(titleWidth, textWidth + padding));
    m_titleButton->setHidden(length == Custom);
    m_fromEdit->setHidden(length != Custom);
    m_toEdit->setHidden(length != Custom);
    m_previousButton->setHidden(length == AllTime);
    m_nextButton->setHidden(length == AllTime);
}

} // namespace daybook
