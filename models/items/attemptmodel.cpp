#include "models/items/attemptmodel.h"

#include <algorithm>

namespace daybook {

namespace {

qint64 sortKey(const OperationDetails &details) { return details.operation.sequence; }
qint64 sortKey(const Attempt &attempt) { return attempt.number; }

} // namespace

AttemptModel::AttemptModel(QObject *parent) : QAbstractItemModel(parent) {}

void AttemptModel::setOperations(const QList<OperationDetails> &operations)
{
    QList<OperationDetails> target(operations.crbegin(), operations.crend());
    for (OperationDetails &details : target)
        std::ranges::reverse(details.attempts);
    const bool isSameEntry = !target.isEmpty() && !m_operations.isEmpty() &&
                             target.first().operation.recordId == m_operations.first().operation.recordId;
    if (!isSameEntry) {
        beginResetModel();
        m_operations = target;
        endResetModel();
        return;
    }
    syncRows(m_operations, target, {});
    for (int row = 0; row < m_operations.size(); ++row)
        updateOperation(row, target[row]);
}

/// Inserts and removes ranges of rows until \p current has the same sort keys as \p target. Does not update
/// the remaining rows.
template<typename Row>
void AttemptModel::syncRows(QList<Row> &current, const QList<Row> &target, const QModelIndex &parent)
{
    const auto isAbove = [](const QList<Row> &rows, qsizetype row, const QList<Row> &others,
                            qsizetype other) {
        return row < rows.size() && (other == others.size() || sortKey(rows[row]) > sortKey(others[other]));
    };
    for (qsizetype row = 0; row < current.size() || row < target.size(); ++row) {
        qsizetype end = row;
        while (isAbove(current, end, target, row))
            ++end;
        if (end > row) {
            beginRemoveRows(parent, static_cast<int>(row), static_cast<int>(end) - 1);
            current.remove(row, end - row);
            endRemoveRows();
        }
        end = row;
        while (isAbove(target, end, current, row))
            ++end;
        if (end > row) {
            beginInsertRows(parent, static_cast<int>(row), static_cast<int>(end) - 1);
            current = current.first(row) + target.sliced(row, end - row) + current.sliced(row);
            endInsertRows();
            row = end - 1;
        }
    }
}

void AttemptModel::updateOperation(int row, const OperationDetails &target)
{
    const QModelIndex operation = index(row, 0);
    OperationDetails &current = m_operations[row];
    syncRows(current.attempts, target.attempts, operation);
    for (int i = 0; i < current.attempts.size(); ++i) {
        if (current.attempts[i] == target.attempts[i])
            continue;
        current.attempts[i] = target.attempts[i];
        const QModelIndex changed = index(i, 0, operation);
        Q_EMIT dataChanged(changed, changed);
    }
    if (current.operation == target.operation)
        return;
    current.operation = target.operation;
    Q_EMIT dataChanged(operation, operation);
    if (!current.attempts.isEmpty()) // Attempt rows also provide OperationRole.
        Q_EMIT dataChanged(index(0, 0, operation), index(rowCount(operation) - 1, 0, operation),
                           {OperationRole});
}

/// The internal id is 0 for an operation. For an attempt it is the sequence number of the parent operation,
/// which is stable when rows are inserted or removed.
QModelIndex AttemptModel::index(int row, int column, const QModelIndex &parent) const
{
    if (!hasIndex(row, column, parent))
        return {};
    const qint64 sequence = parent.isValid() ? m_operations[parent.row()].operation.sequence : 0;
    return createIndex(row, column, static_cast<quintptr>(sequence));
}

QModelIndex AttemptModel::parent(const QModelIndex &child) const
{
    if (!child.isValid() || child.internalId() == 0)
        return {};
    const auto sequence = static_cast<qint64>(child.internalId());
    const auto it = std::partition_point(
        m_operations.begin(), m_operations.end(),
        [sequence](const OperationDetails &details) { return sortKey(details) > sequence; });
    return createIndex(static_cast<int>(it - m_operations.begin()), 0, quintptr(0));
}

int AttemptModel::rowCount(const QModelIndex &parent) const
{
    if (!parent.isValid())
        return static_cast<int>(m_operations.size());
    const bool isOperation = parent.internalId() == 0 && parent.column() == 0;
    return isOperation ? static_cast<int>(m_operations[parent.row()].attempts.size()) : 0;
}

int AttemptModel::columnCount(const QModelIndex &) const { return 1; }

QVariant AttemptModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    const QModelIndex operation = index.parent();
    const int operationRow = operation.isValid() ? operation.row() : index.row();
    const OperationDetails &details = m_operations[operationRow];
    if (role == OperationRole)
        return QVariant::fromValue(details.operation);
    if (role == AttemptRole && operation.isValid())
        return QVariant::fromValue(details.attempts[index.row()]);
    return {};
}

} // namespace daybook
