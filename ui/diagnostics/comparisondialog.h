#pragma once

#include "models/tracker/trackerlist.h"

#include <DaybookSync/RecordDifference>

#include <QDialog>

#include <memory>

namespace daybook {

namespace Ui {
class ComparisonDialog;
}

/// Lists the differences between the synced entries and the server, and offers to repair them.
///
/// The owner runs the comparison and the repair, and reports their state through the slots. Closing the
/// dialog cancels the comparison.
class ComparisonDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit ComparisonDialog(QWidget *parent = nullptr);
    ~ComparisonDialog() override;

    /// Sets the names and units for the next showResult().
    void setTrackers(const TrackerList &trackers) { m_trackers = trackers; }
public Q_SLOTS:
    /// Shows that a comparison is running and has read \p receivedCount entries from the server.
    void showProgress(qint64 receivedCount);
    void showRepairing();
    void showResult(const daybook::ServerComparison &comparison);
    void showError(const QString &text);

Q_SIGNALS:
    void compareRequested();
    void repairRequested();

private:
    enum class State { Running, Finished, Repairable };

    void setState(State state, const QString &text, const QIcon &icon);
    void addRow(const RecordDifference &difference);

    std::unique_ptr<Ui::ComparisonDialog> ui;
    TrackerList m_trackers;
};

} // namespace daybook
