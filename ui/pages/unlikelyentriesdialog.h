#pragma once

#include "models/tracker/unusualvalue.h"
#include "ui/editor/trackerdialog.h"

class QTreeWidget;

namespace daybook {

/// Lists the unlikely entries of a tracker, so that the user can keep or correct several at once. It closes
/// before it emits a request.
class UnlikelyEntriesDialog final : public TrackerDialog
{
    Q_OBJECT

public:
    /// Initially selects all \p entries.
    UnlikelyEntriesDialog(const Tracker &tracker, const QList<UnlikelyEntry> &entries, QWidget *parent);

Q_SIGNALS:
    void keepRequested(const QList<daybook::RecordId> &ids);
    void editRequested(const daybook::RecordId &id);
    void unitCorrectionRequested(const QList<daybook::Entry> &entries);

private:
    QList<Entry> selectedEntries() const;

    QList<UnlikelyEntry> m_entries;
    QTreeWidget *m_list;
};

} // namespace daybook
