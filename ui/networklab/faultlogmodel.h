#pragma once

#include "sync/core/clock.h"

#include <QAbstractTableModel>

#include <deque>

namespace daybook {

/// One request that met a fault, as the network lab lists it.
struct FaultLogEntry
{
    Instant time;
    QString request;
    QString fault;
    QString operationId; ///< may be empty
};

/// The latest of the requests that met a fault, oldest first; older ones make room.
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
    /// Tab-separated lines of these rows, with instants in UTC and faults as the command line names them.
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
