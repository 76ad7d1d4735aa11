#pragma once

#include "models/subjects/meter/billing.h"
#include "ui/editor/trackerdialog.h"

class QGridLayout;
class QSpinBox;

namespace daybook {

class ChangeDateEdit;
class DateTimeEdit;
class ValueEdit;

/// Edits the Billing of a meter, with one row per advance.
class AdvanceDialog final : public TrackerDialog
{
    Q_OBJECT

public:
    /// canHaveAdvance() must be true for \p tracker.
    AdvanceDialog(const Tracker &tracker, QDate today, QWidget *parent = nullptr);

Q_SIGNALS:
    /// Emitted if the input is valid. \p edited differs from the initial tracker only in its Billing.
    void saveRequested(const daybook::Tracker &edited);

private:
    struct Row
    {
        DateTimeEdit *from;
        ValueEdit *amount;
        ChangeDateEdit *changeDate;
        InlineMessage *error;
        std::optional<Advance> stored; ///< empty for a new row
    };

    void addRow(const std::optional<Advance> &advance);
    QWidget *createYearForm();
    bool readRow(const Row &row, Billing &billing);
    bool readTotal(ValueEdit *edit, std::optional<Quantity> &total);
    void save();

    Tracker m_tracker;
    Billing m_billing;
    QDate m_today;
    QList<Row> m_rows;
    QGridLayout *m_grid;
    QWidget *m_lastControl = nullptr; ///< of the rows, in the tab order
    DateTimeEdit *m_yearStart;
    QSpinBox *m_paymentCount;
    ValueEdit *m_used;
    ValueEdit *m_fedIn;
};

} // namespace daybook
