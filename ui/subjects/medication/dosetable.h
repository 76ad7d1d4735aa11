#pragma once

#include "models/statistics/statistics.h"
#include "models/subjects/medication/dosecommand.h"

#include <QTableWidget>

class QMenu;

namespace daybook {

/// Shows the Doses of a medication with a row for each day, and each dose under the time that it settles. A
/// click or Enter on a dose opens a menu with its corrections.
class DoseTable final : public QTableWidget
{
    Q_OBJECT

public:
    explicit DoseTable(QWidget *parent = nullptr);

    void setStatistics(const TrackerStatistics &statistics);

Q_SIGNALS:
    void commandChosen(const daybook::DoseCommand &command);

private:
    void fillRow(int row, const Doses &doses, const QList<QTime> &headingTimes);
    void showMenu(const QTableWidgetItem *cell);
    void addCommand(const QString &text, const DoseCommand &command);
    void addScheduledCommands(const ScheduledDose &dose);
    void addAssignments(const Dose &dose);

    RecordId m_trackerId;
    TrackerField m_field;
    Doses m_doses;
    QMenu *m_menu;
};

} // namespace daybook
