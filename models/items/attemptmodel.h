#pragma once

#include <DaybookSync/RecordDetails>

#include <QAbstractItemModel>

namespace daybook {

/// A tree of one entry's operations, with their attempts as children. Both levels are sorted newest first.
///
/// The model provides data roles only; the view formats the text. Lives on the GUI thread.
class AttemptModel final : public QAbstractItemModel
{
    Q_OBJECT

public:
    enum Role {
        OperationRole = Qt::UserRole, ///< daybook::Operation. For an attempt row, the parent operation.
        AttemptRole,                  ///< daybook::Attempt. Invalid for an operation row.
    };

    explicit AttemptModel(QObject *parent = nullptr);

    /// Sets the operations, given oldest first.
    ///
    /// If they belong to the same entry as before, rows are updated in place and the selection is preserved.
    /// Otherwise the model is reset.
    void setOperations(const QList<OperationDetails> &operations);

    QModelIndex index(int row, int column, const QModelIndex &parent = {}) const override;
    QModelIndex parent(const QModelIndex &child) const override;
    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;

private:
    template<typename Row>
    void syncRows(QList<Row> &current, const QList<Row> &target, const QModelIndex &parent);
    void updateOperation(int row, const OperationDetails &target);

    QList<OperationDetails> m_operations; ///< Operations and attempts are sorted newest first.
};

} // namespace daybook
