#pragma once

#include "sync/core/clock.h"

#include <QAbstractTableModel>

#include <deque>

namespace daybook {

/// A request that was affected by an injected fault.
struct FaultLogEntry
{
    Instant time;
    QString request;
    QString fault;
    QString operationId; ///< Empty if the request belongs to no operation.
};

/// Lists the most recent requests that were affected by a fault, oldest first, up to \c capacity rows.
class FaultLogModel final : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { Time, Request, Fault, Operation, ColumnCount };

    static constexpr int capacity = 1000;

    /// \p clock must outlive the model.
    explicit FaultLogModel(const Clock &clock, QObject *parent = nullptr);

    void append(const FaultLogEntry &entry);
    void clear();
    /// Returns \p rows as tab-separated lines with UTC times and fault specifications.
    QString toText(QList<int> rows) const;

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QString displayText(const FaultLogEntry &entry, int column) const;
    QString timeText(Instant instant) const;

    const Clock &m_clock;
    std::deque<FaultLogEntry> m_entries;
};

} // namespace daybook
