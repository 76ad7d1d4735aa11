#pragma once

#include "models/tracker/tracker.h"
#include "ui/editor/trackerdialog.h"

class QGridLayout;
class QLabel;

namespace daybook {

class SuggestionEdit;
class ValueEdit;

/// Edits the budgets by label of a tracker for money, with one row per label.
class LabelBudgetDialog final : public TrackerDialog
{
    Q_OBJECT

public:
    /// Changes apply from \p start; see labelBudgetStart(). \p labels are suggested in each row.
    LabelBudgetDialog(const Tracker &tracker, QDate start, const QStringList &labels,
                      QWidget *parent = nullptr);

Q_SIGNALS:
    /// Emitted if the input is valid. \p edited differs from the initial tracker only in its budgets by
    /// label.
    void saveRequested(const daybook::Tracker &edited);

private:
    struct Row
    {
        SuggestionEdit *label;
        ValueEdit *amount;
        QLabel *period;
    };

    void addRow(const Target &budget);
    QString amountText(const Target &budget) const;
    std::optional<Target> unchangedBudget(const Row &row) const;
    void updatePeriods();
    void save();

    Tracker m_tracker;
    TrackerField m_field;
    QMap<QString, Target> m_budgets; ///< see currentLabelBudgets()
    QDate m_start;
    QStringList m_labels;
    QList<Row> m_rows;
    QGridLayout *m_grid;
};

} // namespace daybook
