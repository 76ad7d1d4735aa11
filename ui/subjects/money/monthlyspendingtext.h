#pragma once

#include "models/subjects/money/monthlyspending.h"
#include "ui/widgets/pagelayout.h"

#include <QCoreApplication>
#include <QLocale>

namespace daybook {

/// Formats a MonthlySpending for the page and the report. The first row is the total.
class MonthlySpendingText
{
    Q_DECLARE_TR_FUNCTIONS(MonthlySpendingText)

public:
    MonthlySpendingText() = default;
    /// Has neither rows nor columns unless \p statistics has a monthlySpendingOf().
    MonthlySpendingText(const TrackerStatistics &statistics, const QLocale &locale);

    int rowCount() const { return columnCount() == 0 ? 0 : int(m_spending.labels.size()) + 1; }
    int columnCount() const { return int(m_spending.columns.size()); }
    QString caption() const; ///< names the currency and the compared days
    QString rowTitle(qsizetype row) const;
    QString columnTitle(qsizetype column) const; ///< can have two lines
    QString cell(qsizetype row, qsizetype column) const;

    /// Returns the tables for a report, or none if no payment has a label.
    QList<PageTable> pageTables() const;

private:
    MonthlySpending m_spending;
    TrackerField m_field;
    QLocale m_locale;
};

} // namespace daybook
