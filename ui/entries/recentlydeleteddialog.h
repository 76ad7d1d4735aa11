#pragma once

#include "ui/entries/deletedentrymodel.h"

#include <QDialog>

class QComboBox;
class QLabel;
class QTreeView;

namespace daybook {

class InlineMessage;

/// Lists the deleted entries of one account, and lets the user restore the selected entries.
class RecentlyDeletedDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit RecentlyDeletedDialog(QWidget *parent = nullptr);

    /// Replaces the list. \p trackers provides the names and units.
    void setEntries(const QList<DeletedRecord> &entries, const TrackerList &trackers);
    void showRestored(qsizetype count); ///< Completes restoreRequested().
    void showError(const QString &text);

Q_SIGNALS:
    void restoreRequested(const QList<daybook::RecordId> &ids);

private:
    void applyFilter();
    void restoreSelection();

    QList<DeletedRecord> m_entries;
    TrackerList m_trackers;
    DeletedEntryModel *m_model;
    QComboBox *m_filter;
    QTreeView *m_view;
    InlineMessage *m_message;
    QLabel *m_placeholder = nullptr;
};

} // namespace daybook
