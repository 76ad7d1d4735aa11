#pragma once

#include "models/tracker/trackerlist.h"

#include <DaybookSync/Clock>
#include <DaybookSync/RecordDetails>

#include <QWidget>

class QPushButton;
class QStandardItemModel;

namespace daybook {

class WrappingTreeView;

/// Lists the earlier revisions of a record, newest first, with buttons to restore or copy a revision.
class HistoryView final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the view.
    explicit HistoryView(const Clock &clock, QWidget *parent = nullptr);

    /// Updates the list and keeps the selection. A revision that equals \p current cannot be restored.
    void setRevisions(const QList<Revision> &revisions, const Record &current, const TrackerList &trackers);
    /// Sets whether revisions can be restored. Restoring is disabled during a conflict, for example.
    void setRestoreEnabled(bool enabled);

Q_SIGNALS:
    void restoreRequested(const daybook::Revision &revision);

private:
    const Revision *selectedRevision() const;
    void populate();
    void updateControls();

    const Clock &m_clock;
    QList<Revision> m_revisions;
    Record m_current;
    TrackerList m_trackers;
    bool m_isRestoreEnabled = true;
    QStandardItemModel *m_model;
    WrappingTreeView *m_view;
    QPushButton *m_restoreButton;
    QPushButton *m_copyButton;
};

} // namespace daybook
