#pragma once

#include "sync/core/clock.h"
#include "sync/record/recorddetails.h"

#include <QWidget>

class QPushButton;
class QStandardItemModel;

namespace daybook {

class WrappingTreeView;

/// What an entry was before, the latest first, to be put back or copied. What is selected stays so while the
/// past grows.
class HistoryView final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the view.
    explicit HistoryView(const Clock &clock, QWidget *parent = nullptr);

    /// \p shown is what the entry is now: that alone cannot be put back.
    void setRevisions(const QList<Revision> &revisions, const EntryFields &currentFields);
    /// Nothing can be put back while the entry is in conflict, which is to be decided first.
    void setRestoreEnabled(bool enabled);

Q_SIGNALS:
    void restoreRequested(const daybook::EntryFields &fields);

private:
    const Revision *selectedRevision() const;
    void populate();
    void updateControls();

    const Clock &m_clock;
    QList<Revision> m_revisions;
    EntryFields m_currentFields;
    bool m_isRestoreEnabled = true;
    QStandardItemModel *m_model;
    WrappingTreeView *m_view;
    QPushButton *m_restoreButton;
    QPushButton *m_copyButton;
};

} // namespace daybook
