#pragma once

#include <QWidget>

class QLabel;
class QTableView;

namespace daybook {

class MonthlySpendingModel;
struct TrackerStatistics;

/// Shows the spending by label and month as a table. The labels stay visible while the months scroll.
class MonthlySpendingView final : public QWidget
{
    Q_OBJECT

public:
    explicit MonthlySpendingView(QWidget *parent = nullptr);

    /// Keeps the current cell. The table is empty for other subjects than money.
    void setStatistics(const TrackerStatistics &statistics);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void fitColumns();

    QLabel *m_caption;
    QTableView *m_table;
    MonthlySpendingModel *m_model;
};

} // namespace daybook
