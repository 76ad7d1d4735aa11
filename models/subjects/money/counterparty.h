#pragma once

#include "models/entry/entry.h"

namespace daybook {

/// The other party of a payment, without the parts of its text that vary from month to month. See
/// "Counterparties" in import.md.
struct Counterparty
{
    QString words;    ///< empty if the payment has no text
    QString accounts; ///< the accountNumbers(), separated by spaces

    QString key() const { return words + u'\n' + accounts; }
};

Counterparty counterpartyOf(const EntryFields &entry);

/// Returns the IBANs in \p text and the numbers that it calls an account, sorted and without separators.
QStringList accountNumbers(const QString &text);

/// Removes the names of months from the descriptionWords() \p words, unless they have no other words.
QString withoutMonths(const QString &words);

/// Returns the payeeOf() the imported \p row, followed by the account numbers that only its note has.
QString payeeWithAccounts(const EntryFields &row);

} // namespace daybook
