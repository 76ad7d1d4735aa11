#pragma once

#include "models/statistics/summary.h"
#include "ui/actions/destination.h"
#include "ui/presentation/viewstate.h"

#include <DaybookSync/SyncBadge>

#include <QAbstractListModel>

namespace daybook {

/// The rows of the Sidebar. The model is reset if rows appear, disappear or move.
class SidebarModel final : public QAbstractListModel
{
    Q_OBJECT

public:
    enum Role {
        DetailRole = Qt::UserRole, ///< the latest value of a tracker, or the count of a list; can be empty
    };

    /// Identifies a row.
    struct Row
    {
        enum class Type { Page, Heading, NewTracker, ArchiveHeading };

        Type type = Type::Page;
        Destination destination = {}; ///< only for Type::Page
        QString group = {};           ///< only for Type::Heading; empty for the trackers without a group

        bool operator==(const Row &) const = default;
    };

    /// \p clock must outlive the model.
    SidebarModel(const Clock &clock, QObject *parent);

    void setTrackers(const QList<Tracker> &trackers);
    void setSummaries(const TrackerSummaries &summaries);
    void setViewState(const ViewState &viewState);
    bool isArchiveExpanded() const { return m_isArchiveExpanded; }
    void setArchiveExpanded(bool expanded);

    /// Returns true if \p destination is the page of an archived tracker.
    bool isArchived(const Destination &destination) const;
    /// Returns an invalid index if \p row is not shown.
    QModelIndex indexOf(const Row &row) const;
    Row rowAt(const QModelIndex &index) const { return m_rows.at(index.row()); }
    /// Returns null if the row is not a tracker. The pointer is valid until the model changes.
    const Tracker *trackerAt(const QModelIndex &index) const;
    /// Returns SyncState::NeedsAttention or SyncState::Conflict for the row of Not Synced if a change has
    /// that state.
    std::optional<SyncState> problemAt(const QModelIndex &index) const;
    QList<double> sparkline(const Tracker &tracker) const; ///< empty for checked days and for portions

    int rowCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    Qt::ItemFlags flags(const QModelIndex &index) const override;

private:
    void updateRows(const QList<Tracker> &trackers);
    void notifyDataChanged();
    QString title(const QModelIndex &index) const;
    QString detail(const QModelIndex &index) const;

    const Clock &m_clock;
    QList<Row> m_rows;
    QList<Tracker> m_trackers;
    QList<qsizetype> m_trackerIndexes; ///< for each row, an index into m_trackers or -1
    qsizetype m_archivedCount = 0;
    TrackerSummaries m_summaries;
    RecordCounts m_counts;
    SyncBlocker m_blocker;
    bool m_hasAccount = false;
    bool m_isArchiveExpanded = false;
};

} // namespace daybook
