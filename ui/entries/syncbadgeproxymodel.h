#pragma once

#include "models/items/entrytablemodel.h"
#include "sync/core/clock.h"
#include "ui/presentation/syncbadge.h"

#include <QIdentityProxyModel>

namespace daybook {

/// The entry table as people meet it: its sync status as shape, words and sentence.
/// The sentence is made when it is asked for, so that "next try in 40 s" is true then.
class SyncBadgeProxyModel final : public QIdentityProxyModel
{
    Q_OBJECT

public:
    enum Role {
        HasCountdownRole = EntryTableModel::DayStartRole + 1, ///< bool: the badge speaks of a time to come
    };

    SyncBadgeProxyModel(const Clock &clock, QObject *parent);
    void setBlocker(const SyncBlocker &blocker);
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;

private:
    const Clock &m_clock;
    SyncBlocker m_blocker;
};

} // namespace daybook
