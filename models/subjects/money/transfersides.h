#pragma once

#include "models/subjects/money/payment.h"

// Finds the two sides of a transfer. See "Transfers" in import.md.

namespace daybook {

/// A row or a stored entry that can be one side of a transfer.
struct TransferSide
{
    Entry entry;
    Payment payment;
    qint64 number = 0;    ///< see ImportPair::number; 0 for an entry that is not in the file
    QString account = {}; ///< distinguishes the accounts of one file
    bool isStored = true; ///< the row is known, or there is no row

    bool isTransfer() const { return payment.kind == PaymentKind::Transfer; }
};

/// Returns false if the user has decided that the stored \p entry is no transfer, or no bank has it.
bool canBeTransferSide(const Entry &entry);

using SidePairs = QList<std::pair<TransferSide, TransferSide>>;

/// Pairs \p sides one to one, and returns the pairs of which at least one side is not a transfer yet. The
/// first side of a pair is a row. \p days are the dates of the file.
SidePairs matchTransferSides(const QList<TransferSide> &sides, DateRange days);
/// Works like matchTransferSides() for stored entries. The first side of a pair is an entry with a `number`.
SidePairs matchStoredSides(const QList<TransferSide> &sides);

} // namespace daybook
