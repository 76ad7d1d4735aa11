#pragma once

#include "models/entry/entry.h"

namespace daybook {

/// Returns true if the only value of \p entry has the transferKey.
inline bool isTransfer(const EntryFields &entry)
{
    return entry.values.size() == 1 && entry.values.firstKey() == transferKey;
}

/// The part of a payment that counts for one label.
struct PaymentShare
{
    QString label; ///< can be empty
    qint64 thousandths =
        0; ///< has the sign of the payment, unless it is the remainder of parts that exceed it

    bool operator==(const PaymentShare &) const = default;
};

/// Converts the \p thousandths of a share. The result is 0 if they exceed the range of a Decimal.
Decimal shareAmount(qint64 thousandths);

/// Divides the amount \p thousandths into \p parts, followed by any remainder, which has \p label. The shares
/// add up to the amount. See "Split payments" in trackers.md.
QList<PaymentShare> sharesOf(qint64 thousandths, const PaymentParts &parts, const QString &label);

} // namespace daybook
