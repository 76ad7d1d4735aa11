#pragma once

#include "models/import/types/importtypes.h"

#include <QCoreApplication>

namespace daybook {

/// Returns true if the description of the payment \p row has the words and the account numbers of \p text.
bool isDescribedBy(const Tracker &tracker, const EntryFields &row, const QString &text);

/// Decides whether the money that a statement shows as received is income or a refund. See "Income" in
/// import.md.
class IncomeClassifier
{
    Q_DECLARE_TR_FUNCTIONS(IncomeClassifier)

public:
    /// \p tracker must have a Tracker::spendingField(). \p entries are its recent entries, newest first.
    /// \p options must outlive the classifier.
    IncomeClassifier(Tracker tracker, const QList<Entry> &entries, const ImportOptions &options);

    /// Returns the kind that the user has chosen for the words of \p row, if it is money received.
    std::optional<PaymentKind> chosenKind(const EntryFields &row) const;
    /// Counts the new entry \p row, and returns true if it must be changed from a refund to income. See
    /// ImportPair::number for \p number.
    bool classify(qint64 number, const EntryFields &row);
    /// Adds the counts to the notices of \p report, or asks about the largest row that is undecided.
    void addTo(ImportReport &report) const;

private:
    Tracker m_tracker;
    const ImportOptions &m_options;
    QHash<QString, PaymentKind> m_earlierKinds; ///< by description
    QMap<qint64, EntryFields> m_undecided;      ///< by number
    qint64 m_incomeCount = 0;
    qint64 m_refundCount = 0;
};

} // namespace daybook
