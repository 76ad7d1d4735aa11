#pragma once

#include "models/figures/searchtotals.h"
#include "models/units/rational.h"
#include "sync/internal/widgets/elidedlabel.h"

#include <QTimer>

namespace daybook {

class EntryTableView;

/// Shows the number of selected entries, and their sum and mean if they belong to one tracker.
///
/// Unless several entries are selected, it shows the totals of the search instead. The selected entries are
/// read in small batches from the event loop, so a large selection does not block the window.
class SelectionSummary final : public ElidedLabel
{
    Q_OBJECT

public:
    /// Follows the selection of \p table, which must exist while the event loop runs.
    explicit SelectionSummary(const EntryTableView &table, QWidget *parent = nullptr);

    void setSearchTotals(const SearchTotals &totals); ///< A count of 0 shows nothing.

private:
    struct FieldTotal
    {
        Rational sum = {};
        qint64 count = 0;
    };

    void checkSelection();
    void readBatch();
    bool addEntries(const QList<Entry> &entries);
    void showSummary(bool hasTotals);

    const EntryTableView &m_table;
    QTimer m_checkTimer;
    QTimer m_batchTimer;
    QList<RecordId> m_ids;
    SearchTotals m_searchTotals;
    qsizetype m_readCount = 0;
    bool m_showsTotals = false;
    int m_leftOutCount = 0; ///< values whose unit cannot be converted
    int m_suspectCount = 0;
    bool m_isOutdated = false; ///< The entries may have changed while they were being read.
    std::optional<Tracker> m_tracker;
    QList<FieldTotal> m_totals; ///< By visible field.
};

} // namespace daybook
