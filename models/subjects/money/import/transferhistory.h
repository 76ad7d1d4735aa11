#pragma once

#include "models/tracker/tracker.h"

#include <QHash>

namespace daybook {

class EntryStore;

constexpr int maxRecentPayments = 5000; ///< covers years of a household, and bounds the memory

/// Knows the counterparties whose payments are transfers. See "Transfers" in import.md.
class TransferHistory
{
public:
    /// \p entries are the recent entries of \p tracker.
    TransferHistory(Tracker tracker, const QList<Entry> &entries);
    static Result<TransferHistory> load(const EntryStore &store, const Tracker &tracker);

    /// Remembers \p transfer, which this import marks. It takes precedence over the stored entries.
    void add(const EntryFields &transfer);
    /// Returns the transfer that \p row should be treated like, or no value.
    std::optional<EntryFields> precedentOf(const EntryFields &row) const;

private:
    /// Of the payments with one key, the one with the highest rank decides.
    using Rank = std::tuple<int, qint64, bool>;

    void insert(const EntryFields &entry, bool isOfImport);

    Tracker m_tracker;
    bool m_hasTransfers = false;
    QHash<QString, std::pair<Rank, EntryFields>> m_precedents;
};

} // namespace daybook
