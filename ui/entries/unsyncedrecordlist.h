#pragma once

#include "models/query/entryfilter.h"
#include "models/tracker/trackerlist.h"

#include <DaybookSync/SyncBadge>

#include <QListWidget>

namespace daybook {

/// Lists trackers and settings that have unsynced changes, each with its sync badge. Conflicts and errors
/// come first.
///
/// The list is hidden while it is empty, and scrolls if it has more than three rows.
class UnsyncedRecordList final : public QListWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the list.
    explicit UnsyncedRecordList(const Clock &clock, QWidget *parent = nullptr);

    /// Shows the \p records that match the sync state and the error code of \p filter. Shows none for
    /// EntryFilter::Sync::All. The selection is kept.
    void setRecords(const QList<Record> &records, const TrackerList &trackers, const EntryFilter &filter,
                    const SyncBlocker &blocker);
    std::optional<RecordId> selectedId() const;
    void select(const RecordId &id);

Q_SIGNALS:
    void openRequested(); ///< Emitted on double-click or Enter.

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    int rowOf(const RecordId &id) const;

    const Clock &m_clock;
};

} // namespace daybook
