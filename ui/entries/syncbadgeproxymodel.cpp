#include "ui/entries/syncbadgeproxymodel.h"

#include <QFont>

#include <utility>

namespace daybook {

namespace {

/// Returns a strikeout font if the deletion of \p entry is pending.
QVariant fontOf(const QVariant &entry)
{
    if (!entry.isValid() || !entry.value<Entry>().deleted)
        return {};
    QFont struck;
    struck.setStrikeOut(true);
    return struck;
}

} // namespace

BadgeModel::BadgeModel(const Clock &clock, QObject *parent) : QIdentityProxyModel(parent), m_clock(clock) {}

void BadgeModel::setHold(const SendingHold &hold)
{
    if (std::exchange(m_hold, hold) != hold && rowCount() > 0)
        Q_EMIT dataChanged(index(0, EntryTableModel::Badge), index(rowCount() - 1, EntryTableModel::Badge));
}

QVariant BadgeModel::data(const QModelIndex &index, int role) const
{
    const bool isBadge = index.isValid() && index.column() == EntryTableModel::Badge;
    const bool isWorded = role == Qt::DisplayRole || role == Qt::DecorationRole || role == Qt::ToolTipRole ||
                          role == Qt::AccessibleTextRole || role == CountsDownRole;
    const bool isOfContents = index.column() == EntryTableModel::Value ||
                              index.column() == EntryTableModel::Category ||
                              index.column() == EntryTableModel::Note;
    if (isOfContents && role == Qt::FontRole)
        return fontOf(QIdentityProxyModel::data(index, EntryTableModel::EntryRole));
    if (!isBadge || !isWorded)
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
        return isDeleted && !needsUser ? tr("Deletion pending") : badgeWords(status, m_clock.now(), m_hold);
    case Qt::DecorationRole: return badgeIcon(status.state);
    case CountsDownRole: return nextTryAt(status, m_hold) > m_clock.now();
    default: break;
    }
    const QString sentence = badgeSentence(status, m_clock.now(), m_hold);
    return isDeleted ? tr("The deletion of this entry is not synced. %1").arg(sentence) : sentence;
}

} // namespace daybook
