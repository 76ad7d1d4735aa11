#pragma once

#include "models/import/types/importtypes.h"

#include <QCoreApplication>

namespace daybook {

/// Decides whether the money that a statement shows as received is income or a refund. See "Income" in
/// import.md.
class IncomeClassifier
{
    Q_DECLARE_TR_FUNCTIONS(IncomeClassifier)

public:
    /// \p tracker must have a Tracker::spendingField(). \p entries are its recent entries, newest first.
    /// \p options must outlive the classifier.
    IncomeClassifier(Tracker tracker, const QList<Entry> &entries, const ImportOptions &options);

    /// Returns true if \p row is money received, and its description has one of the texts \p transfers.
    bool isTransfer(const EntryFields &row, const QStringList &transfers) const;
    /// Counts the new entry \p row, and returns true if it must be changed from a refund to income.
    bool classify(const EntryFields &row);
    /// Adds the counts to the notices of \p report, or asks about the largest row that is undecided.
    void addTo(ImportReport &report) const;

private:
    QString descriptionOf(const EntryFields &entry) const;

    Tracker m_tracker;
    const ImportOptions &m_options;
    QHash<QString, PaymentKind> m_earlierKinds; ///< by description
    QList<EntryFields> m_undecided;
    qint64 m_incomeCount = 0;
    qint64 m_refundCount = 0;
};

} // namespace daybook
