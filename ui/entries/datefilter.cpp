#include "ui/entries/datefilter.h"

#include "models/items/datetimeformat.h"

#include <QComboBox>
#include <QDateEdit>
#include <QHBoxLayout>
#include <QLabel>

namespace daybook {

DateFilter::DateFilter(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      m_dateWatcher(clock),
      m_periodCombo(new QComboBox(parent))
{
    m_periodCombo->setObjectName(QStringLiteral("periodCombo"));
    m_periodCombo->setAccessibleName(tr("Dates"));
    m_periodCombo->setToolTip(tr("Show only entries in this period"));
    m_periodCombo->addItems({tr("All Dates"), tr("Today"), tr("Last 7 Days"), tr("Last 30 Days"),
                             tr("This Month"), tr("Last Month"), tr("This Year"), tr("Custom Range")});

    auto *rangeLayout = new QHBoxLayout(this);
    rangeLayout->setContentsMargins(0, 0, 0, 0);
    rangeLayout->addStretch(1);
    m_fromEdit = addDateEdit(tr("From:"));
    m_fromEdit->setObjectName(QStringLiteral("fromDateEdit"));
    m_toEdit = addDateEdit(tr("To:"));
    m_toEdit->setObjectName(QStringLiteral("toDateEdit"));
    updatePeriod();

    connect(m_periodCombo, &QComboBox::currentIndexChanged, this, &DateFilter::updatePeriod);
    connect(&m_dateWatcher, &DateWatcher::dateChanged, this, &DateFilter::updatePeriod);
    for (const QDateEdit *edit : {m_fromEdit, m_toEdit})
        connect(edit, &QDateEdit::dateChanged, this, &DateFilter::rangeChanged);
}

QDateEdit *DateFilter::addDateEdit(const QString &label)
{
    auto *edit = new QDateEdit;
    edit->setCalendarPopup(true);
    edit->setDisplayFormat(dateFormat(locale()));
    auto *buddyLabel = new QLabel(label);
    buddyLabel->setBuddy(edit);
    layout()->addWidget(buddyLabel);
    layout()->addWidget(edit);
    return edit;
}

std::pair<QDate, QDate> DateFilter::range() const
{
    const QDate today = m_dateWatcher.today();
    const QDate firstOfMonth(today.year(), today.month(), 1);
    switch (m_periodCombo->currentIndex()) {
    case Today: return {today, today};
    case Last7Days: return {today.addDays(-6), today};
    case Last30Days: return {today.addDays(-29), today};
    case ThisMonth: return {firstOfMonth, firstOfMonth.addMonths(1).addDays(-1)};
    case LastMonth: return {firstOfMonth.addMonths(-1), firstOfMonth.addDays(-1)};
    case ThisYear: return {QDate(today.year(), 1, 1), QDate(today.year(), 12, 31)};
    // The dates can be in reverse order while the user edits them.
    case CustomRange: return std::minmax({m_fromEdit->date(), m_toEdit->date()});
    default: return {};
    }
}

void DateFilter::reset() { m_periodCombo->setCurrentIndex(AllDates); }

/// Copies the selected period to the hidden date fields, so that a custom range starts from it.
void DateFilter::updatePeriod()
{
    const bool isCustom = m_periodCombo->currentIndex() == CustomRange;
    if (!isCustom) {
        const auto [from, to] = range();
        m_fromEdit->setDate(from.isValid() ? from : m_dateWatcher.today().addMonths(-1));
        m_toEdit->setDate(to.isValid() ? to : m_dateWatcher.today());
    }
    setVisible(isCustom);
    Q_EMIT rangeChanged();
}

} // namespace daybook
