#pragma once

#include "models/query/exportscope.h"

#include <QDialog>

namespace daybook {

class TrackerList;

/// Asks whether to export the selected entries, the entries of the view, or everything.
class ExportScopeDialog final : public QDialog
{
    Q_OBJECT

public:
    /// \p view must have a filter. The selection is not offered if \p selectedIds is empty.
    ExportScopeDialog(const ExportScope &view, const QList<RecordId> &selectedIds,
                      const TrackerList &trackers, QWidget *parent = nullptr);

Q_SIGNALS:
    /// Emitted after the dialog has been accepted.
    void scopeChosen(const daybook::ExportScope &scope);

private:
    QString describeView(const EntryFilter &filter, const TrackerList &trackers) const;
};

} // namespace daybook
