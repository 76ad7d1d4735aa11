#include "entrymodel.h"

#include <algorithm>

namespace minimal {

using namespace Qt::StringLiterals;

namespace {

QString stateName(SyncState state)
{
    switch (state) {
    case SyncState::Pending: return u"Pending"_s;
    case SyncState::Sending: return u"Sending"_s;
    case SyncState::Synced: return u"Synced"_s;
    case SyncState::Rejected: return u"Rejected"_s;
    }
    return {};
}

} // namespace

void EntryModel::setEntries(const QList<Entry> &entries)
{
    // Within one account, entries are only added at the top. Any other difference is a change of account.
    const int addedCount = int(entries.size() - m_entries.size());
    if (addedCount < 0 ||
        !std::ranges::equal(entries.sliced(addedCount), m_entries, {}, &Entry::id, &Entry::id)) {
        beginResetModel();
        m_entries = entries;
        endResetModel();
        return;
    }
    if (addedCount > 0) {
        beginInsertRows({}, 0, addedCount - 1);
        m_entries = entries.first(addedCount) + m_entries;
        endInsertRows();
    }
    for (int row = addedCount; row < entries.size(); ++row) {
        if (m_entries.at(row) != entries.at(row)) {
            m_entries[row] = entries.at(row);
            Q_EMIT dataChanged(index(row, 0), index(row, ColumnCount - 1));
        }
    }
}

int EntryModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_entries.size());
}

int EntryModel::columnCount(const QModelIndex &parent) const { return parent.isValid() ? 0 : ColumnCount; }

QVariant EntryModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Entry &entry = m_entries.at(index.row());
    if (role == SyncStateRole)
        return QVariant::fromValue(entry.state);
    if (role != Qt::DisplayRole)
        return {};
    switch (index.column()) {
    case TextColumn: return entry.text;
    case StateColumn: return stateName(entry.state);
    case ErrorColumn: return entry.error;
    }
    return {};
}

QVariant EntryModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole)
        return {};
    return QStringList{u"Entry"_s, u"State"_s, u"Last Error"_s}.value(section);
}

} // namespace minimal
