#pragma once

#include "models/tracker/tracker.h"

#include <QHash>

namespace daybook {

class EntryStore;

/// Knows the label that each payee of a tracker had last time. See "Labels" in import.md.
class PayeeLabels
{
public:
    /// Reads the newest entries of \p tracker that have a label.
    static Result<PayeeLabels> load(const EntryStore &store, const Tracker &tracker);

    /// Remembers the label of \p entry, unless a later entry of its payee has one.
    void add(const EntryFields &entry);

    /// Returns the label for the payee of \p entry, or an empty string.
    QString labelFor(const EntryFields &entry) const;

private:
    QHash<QString, std::pair<qint64, QString>> m_labels; ///< with EntryTime::sortKey(), by payeeKey()
};

} // namespace daybook
