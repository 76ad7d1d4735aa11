#pragma once

#include "models/statistics/statistics.h"

#include <QTableWidget>

namespace daybook {

/// Shows the Doses of a medication with a row for each day, and each dose under the time that it settles.
class DoseTable final : public QTableWidget
{
    Q_OBJECT

public:
    explicit DoseTable(QWidget *parent = nullptr);

    void setStatistics(const TrackerStatistics &statistics);

private:
    QString doseText(const EntryTime &dose, QDate day) const;
};

} // namespace daybook
