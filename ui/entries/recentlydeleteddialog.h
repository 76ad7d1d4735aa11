#pragma once

#include "ui/entries/deletedentrymodel.h"

#include <QDialog>

class QComboBox;
class QLabel;
class QTableView;

namespace daybook {

class InlineMessage;

/// Lists the deleted entries of one account, and lets the user restore the selected entries.
class RecentlyDeletedDialog final : public QDialog
{
    Q_OBJECT

public:
    /// The entries for one choice of the tracker filter.
    struct Group
    {
        RecordId trackerId;
        LargeList<DeletedRecord> entries;
    };

    /// Returns a group with all \p entries, followed by one group for each tracker. Can be called in any
    /// thread.
    static QList<Group> groupByTracker(const QList<DeletedRecord> &entries);

    explicit RecentlyDeletedDialog(QWidget *parent = nullptr);

    /// Replaces the list with the result of groupByTracker(). \p trackers provides the names and units.
    void setEntries(const QList<Group> &groups, const TrackerList &trackers);
    void showStatus(const QString &text); ///< Completes restoreRequested().
    void showError(const QString &text);

Q_SIGNALS:
    void restoreRequested(const QList<daybook::RecordId> &ids);

private:
    void applyFilter();
    void restoreSelection();

    QList<Group> m_groups;
    TrackerList m_trackers;
    DeletedEntryModel *m_model;
    QComboBox *m_filter;
    QTableView *m_view;
    InlineMessage *m_message;
    QLabel *m_placeholder = nullptr;
};

} // namespace daybook
