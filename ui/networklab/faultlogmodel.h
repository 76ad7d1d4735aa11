#pragma once

#include "sync/core/clock.h"

#include <QAbstractTableModel>

#include <deque>

namespace daybook {

/// One request that met a fault, as the network lab lists it.
struct Hit
{
    Instant at;
    QString request;
    QString fault;
    QString operationId; ///< may be empty
};

/// The latest of the requests that met a fault, oldest first; older ones make room.
class HitLog final : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum Column { Time, Request, Fault, Operation, ColumnCount };

    static constexpr int capacity = 1000;

    /// \p clock must outlive the model.
    explicit HitLog(const Clock &clock, QObject *parent = nullptr);

    void add(const Hit &hit);
    void clear();
    /// Tab-separated lines of these rows, with instants in UTC and faults as the command line names them.
    QString text(QList<int> rows) const;

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QString shown(const Hit &hit, int column) const;
    QString timeText(Instant at) const;

    const Clock &m_clock;
    std::deque<Hit> m_hits;
};

} // namespace daybook
