#pragma once

#include "sync/record/recorddetails.h"

#include <QAbstractItemModel>

namespace daybook {

/// The operations of one entry, the newest first, and below each its attempts, the newest first. What changes
/// does so row by row: a selection stays. Gives facts; the words are the view's.
/// **Thread:** the window's.
class AttemptModel final : public QAbstractItemModel
{
    Q_OBJECT

public:
    enum Role {
        OperationRole = Qt::UserRole, ///< daybook::Operation; of an attempt, the one it belongs to
        AttemptRole,                  ///< daybook::Attempt; of an operation none
    };

    explicit AttemptModel(QObject *parent = nullptr);

    /// In the order of intents, as the store gives them. Of another entry: all rows change.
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

    QList<OperationDetails> m_operations; ///< the newest first, and so are their attempts
};

} // namespace daybook
