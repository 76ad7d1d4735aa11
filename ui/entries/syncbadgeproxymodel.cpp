#include "ui/entries/syncbadgeproxymodel.h"

#include <DaybookSync/SyncBadge>

#include <QFont>

#include <utility>

namespace daybook {

namespace {

/// Returns a strikeout font if the deletion of \p entry is pending.
QVariant deletionFont(const QVariant &entry)
{
    if (!entry.isValid() || !entry.value<Entry>().deleted)
        return {};
    QFont font;
    font.setStrikeOut(true);
    return font;
}

} // namespace

SyncBadgeProxyModel::SyncBadgeProxyModel(const Clock &clock, QObject *parent)
    : QIdentityProxyModel(parent),
      m_clock(clock)
{
}

void SyncBadgeProxyModel::setBlocker(const SyncBlocker &blocker)
{
    if (std::exchange(m_blocker, blocker) != blocker && rowCount() > 0)
        Q_EMIT dataChanged(index(0, EntryTableModel::Badge), index(rowCount() - 1, EntryTableModel::Badge));
}

QVariant SyncBadgeProxyModel::data(const QModelIndex &index, int role) const
{
    const bool isBadge = index.isValid() && index.column() == EntryTableModel::Badge;
    const bool isBadgeRole = role == Qt::DisplayRole || role == Qt::ToolTipRole ||
                             role == Qt::AccessibleTextRole || role == HasCountdownRole;
    const bool isContentColumn = index.column() == EntryTableModel::Value ||
                                 index.column() == EntryTableModel::TrackerName ||
                                 index.column() >= EntryTableModel::Note;
    if (isContentColumn && role == Qt::FontRole)
        return deletionFont(QIdentityProxyModel::data(index, EntryTableModel::EntryRole));
    if (!isBadge || !isBadgeRole)
        return QIdentityProxyModel::data(index, role);
    const QVariant value = QIdentityProxyModel::data(index, EntryTableModel::SyncStatusRole);
    if (!value.isValid())
        return {};
    const auto status = value.value<SyncStatus>();
    const bool isDeleted =
        QIdentityProxyModel::data(index, EntryTableModel::EntryRole).value<Entry>().deleted;
    const bool needsUser = status.state == SyncState::NeedsAttention || status.state == SyncState::Conflict;
    switch (role) {
    case Qt::DisplayRole:
        if (status.state == SyncState::LocalOnly) // Every row would have the same label.
            return QString();
        if (isDeleted && !needsUser)
            return tr("Deletion pending");
        return badgeLabel(status, m_clock.now(), m_blocker);
    case HasCountdownRole: return nextAttemptTime(status, m_blocker) > m_clock.now();
    default: break;
    }
    const QString sentence = badgeToolTip(status, m_clock.now(), m_blocker);
    return isDeleted ? tr("The deletion of this entry has not been synced. %1").arg(sentence) : sentence;
}

} // namespace daybook
