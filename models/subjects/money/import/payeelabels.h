#pragma once

#include "models/tracker/tracker.h"

#include <QHash>

namespace daybook {

class EntryStore;

/// Knows the label that each counterparty of a tracker had last time. See "Labels" in import.md.
class PayeeLabels
{
public:
    /// Reads the newest entries of \p tracker that have a label or are split.
    static Result<PayeeLabels> load(const EntryStore &store, const Tracker &tracker);

    /// Remembers the label of \p entry, unless a later entry of its counterparty has one.
    void add(const Entry &entry);
    /// Gives the counterparty of \p row the \p label that the user has chosen in the preview.
    void choose(const EntryFields &row, const QString &label);

    /// Returns the label for the counterparty of \p entry, or an empty string. A split payment gets none.
    QString labelFor(const EntryFields &entry) const;

private:
    struct Use
    {
        qint64 time = 0;     ///< see EntryTime::sortKey()
        QString label;       ///< empty after a split payment
        QDate typedDay = {}; ///< null for an imported entry
    };

    void insert(const EntryFields &entry, const Use &use);

    QHash<QString, Use> m_labels; ///< by Counterparty::key(), and by Counterparty::words
    qint64 m_choiceCount = 0;
};

} // namespace daybook
