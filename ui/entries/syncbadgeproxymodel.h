#pragma once

#include "models/items/entrytablemodel.h"

#include <DaybookSync/Clock>
#include <DaybookSync/SyncBadge>

#include <QIdentityProxyModel>

namespace daybook {

/// Adds the sync badge's label, tooltip and accessible text to an EntryTableModel.
///
/// The text is computed in data(), so countdowns are current whenever the view repaints.
class SyncBadgeProxyModel final : public QIdentityProxyModel
{
    Q_OBJECT

public:
    enum Role {
        /// bool: whether the next attempt is in the future.
        HasCountdownRole = EntryTableModel::TargetRole + 1,
    };

    /// \p clock must outlive the model.
    SyncBadgeProxyModel(const Clock &clock, QObject *parent);
    void setBlocker(const SyncBlocker &blocker);
    QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;

private:
    const Clock &m_clock;
    SyncBlocker m_blocker;
};

} // namespace daybook
