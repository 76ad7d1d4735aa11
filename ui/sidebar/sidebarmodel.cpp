#include "ui/sidebar/sidebarmodel.h"

#include "models/subjects/subject.h"
#include "sync/internal/textsearch.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/syncblocker.h"

#include <DaybookSync/SyncBadge>

#include <algorithm>

namespace daybook {

SidebarModel::SidebarModel(const Clock &clock, QObject *parent) : QAbstractListModel(parent), m_clock(clock)
{
    updateRows({});
}

void SidebarModel::setTrackers(const QList<Tracker> &trackers) { updateRows(trackers); }

void SidebarModel::setSummaries(const TrackerSummaries &summaries)
{
    m_summaries = summaries;
    notifyDataChanged();
}

void SidebarModel::setViewState(const ViewState &viewState)
{
    m_blocker = syncBlockerFor(viewState);
    const bool hasAccount = !viewState.account.isLocalOnly();
    if (m_counts == viewState.entryCounts && m_hasAccount == hasAccount)
        return;
    m_counts = viewState.entryCounts;
    m_hasAccount = hasAccount;
    updateRows(m_trackers);
}

QList<double> SidebarModel::sparkline(const Tracker &tracker) const
{
    const SubjectTraits &traits = traitsOf(tracker);
    return traits.hasCheckedDays || traits.hasPortions ? QList<double>()
                                                       : m_summaries.value(tracker.id).sparkline;
}

std::optional<SyncState> SidebarModel::problemAt(const QModelIndex &index) const
{
    if (rowAt(index).destination.page != Destination::Page::NotSynced)
        return {};
    if (m_counts.needAttention > 0)
        return SyncState::NeedsAttention;
    return m_counts.conflicts > 0 ? std::optional(SyncState::Conflict) : std::nullopt;
}

void SidebarModel::setArchiveExpanded(bool expanded)
{
    m_isArchiveExpanded = expanded;
    updateRows(m_trackers);
}

bool SidebarModel::isArchived(const Destination &destination) const
{
    return std::ranges::any_of(m_trackers, [&destination](const Tracker &tracker) {
        return tracker.isArchived() && Destination::forTracker(tracker.id) == destination;
    });
}

QModelIndex SidebarModel::indexOf(const Row &row) const
{
    return index(static_cast<int>(m_rows.indexOf(row)));
}

const Tracker *SidebarModel::trackerAt(const QModelIndex &index) const
{
    const qsizetype trackerIndex = m_trackerIndexes.value(index.row(), -1);
    return trackerIndex < 0 ? nullptr : &m_trackers.at(trackerIndex);
}

int SidebarModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QVariant SidebarModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const Tracker *tracker = trackerAt(index);
    const SyncStatus sync = tracker && tracker->stored.record ? tracker->stored.record->sync : SyncStatus();
    const bool hasBadge = isUnsynced(sync.state);
    const auto description = [&] {
        QStringList lines{title(index), detail(index)};
        if (hasBadge)
            lines += badgeToolTip(sync, m_clock.now(), m_blocker);
        if (const auto problem = problemAt(index))
            lines += badgeLabel(*problem);
        lines.removeAll(QString());
        return lines.join(u'\n');
    };
    switch (role) {
    case Qt::DisplayRole: return title(index);
    case DetailRole: return detail(index);
    case Qt::DecorationRole: return hasBadge ? badgeIcon(sync.state) : QVariant();
    case Qt::AccessibleTextRole: return description();
    case Qt::ToolTipRole: return tracker ? plainToolTip(description()) : QVariant();
    case Qt::AccessibleDescriptionRole:
        if (rowAt(index).type == Row::Type::ArchiveHeading)
            return m_isArchiveExpanded ? tr("Expanded") : tr("Collapsed");
        return {};
    default: return {};
    }
}

Qt::ItemFlags SidebarModel::flags(const QModelIndex &index) const
{
    if (!index.isValid() || rowAt(index).type == Row::Type::Heading)
        return Qt::NoItemFlags;
    if (rowAt(index).type == Row::Type::Page)
        return Qt::ItemIsEnabled | Qt::ItemIsSelectable;
    return Qt::ItemIsEnabled;
}

void SidebarModel::updateRows(const QList<Tracker> &trackers)
{
    using Page = Destination::Page;
    QList<Row> rows;
    QList<qsizetype> trackerIndexes;
    const auto append = [&](const Row &row, qsizetype trackerIndex = -1) {
        rows.append(row);
        trackerIndexes.append(trackerIndex);
    };
    const auto appendTracker = [&](qsizetype i) {
        append({.destination = Destination::forTracker(trackers.at(i).id)}, i);
    };
    append({.destination = {Page::Today}});
    append({.destination = {Page::AllEntries}});
    if (m_hasAccount)
        append({.destination = {Page::NotSynced}});
    std::optional<QString> group;
    for (qsizetype i = 0; i < trackers.size(); ++i) {
        const Tracker &tracker = trackers.at(i);
        if (tracker.isArchived())
            continue;
        if (std::exchange(group, foldCase(tracker.group)) != foldCase(tracker.group))
            append({.type = Row::Type::Heading, .group = tracker.group});
        appendTracker(i);
    }
    if (!group)
        append({Row::Type::Heading});
    append({Row::Type::NewTracker});
    m_archivedCount = std::ranges::count(trackers, true, &Tracker::isArchived);
    if (m_archivedCount > 0)
        append({Row::Type::ArchiveHeading});
    for (qsizetype i = 0; i < trackers.size(); ++i) {
        if (m_isArchiveExpanded && trackers.at(i).isArchived())
            appendTracker(i);
    }

    const bool needsReset = rows != m_rows;
    if (needsReset)
        beginResetModel();
    m_rows = rows;
    m_trackers = trackers;
    m_trackerIndexes = trackerIndexes;
    if (needsReset)
        endResetModel();
    else
        notifyDataChanged();
}

void SidebarModel::notifyDataChanged() { Q_EMIT dataChanged(index(0), index(rowCount() - 1)); }

QString SidebarModel::title(const QModelIndex &index) const
{
    const Row row = rowAt(index);
    switch (row.type) {
    case Row::Type::Heading: return row.group.isEmpty() ? tr("Trackers") : row.group;
    case Row::Type::NewTracker: return tr("New Tracker…");
    case Row::Type::ArchiveHeading: return tr("Archived (%L1)").arg(m_archivedCount);
    case Row::Type::Page: break;
    }
    switch (row.destination.page) {
    case Destination::Page::Today: return tr("Today");
    case Destination::Page::AllEntries: return tr("All Entries");
    case Destination::Page::NotSynced: return tr("Not Synced");
    case Destination::Page::Tracker: break;
    }
    return trackerAt(index)->title();
}

QString SidebarModel::detail(const QModelIndex &index) const
{
    const Tracker *tracker = trackerAt(index);
    if (!tracker) {
        const bool isSyncPage = rowAt(index).destination.page == Destination::Page::NotSynced;
        return isSyncPage && m_counts.notSynced > 0 ? QLocale().toString(m_counts.notSynced) : QString();
    }
    if (const auto summary = m_summaries.constFind(tracker->id); summary != m_summaries.cend())
        return summaryText(*tracker, *summary).line;
    // Only the most recently used trackers have a summary.
    if (m_summaries.isEmpty() || !tracker->stored.latestEntryAt)
        return {};
    return QLocale().toString(tracker->stored.latestEntryAt->date(), QLocale::ShortFormat);
}

} // namespace daybook
