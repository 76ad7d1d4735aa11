#pragma once

#include "sync/record/operation.h"
#include "sync/widgets/inspectormodel.h"
#include "sync/widgets/syncinspector.h"

namespace daybook {

/// Lists operations of any collection, with their state, lease and next retry.
class QueueModel final : public InspectorModel
{
    Q_OBJECT

public:
    enum ColumnIndex {
        RecordColumn,
        TypeColumn,
        KeyColumn,
        StateColumn,
        AttemptsColumn,
        LeaseColumn,
        RetryColumn
    };

    /// \p clock must outlive the model.
    explicit QueueModel(const Clock &clock, QObject *parent = nullptr);

    void setOperations(const QList<Operation> &operations);
    const Operation &operationAt(int row) const { return m_operations.at(row); }
    /// Sets the function for the Record column. Does not repaint the rows.
    void setDescriber(const SyncInspector::RecordDescriber &describer) { m_describer = describer; }

    bool isRelated(int row) const override;

protected:
    QVariant cell(int row, int column, int role) const override;

private:
    QString text(const Operation &operation, int column) const;
    QVariant toolTip(const Operation &operation, int column) const;

    const Clock &m_clock;
    SyncInspector::RecordDescriber m_describer;
    QList<Operation> m_operations;
};

} // namespace daybook
