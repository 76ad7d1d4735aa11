#pragma once

#include <DaybookSync/Decimal>

namespace daybook {

/// The amount of a row and the balance after it. Either can be missing.
struct BalanceRow
{
    std::optional<Decimal> amount;
    std::optional<Decimal> balance;
};

/// Returns for each of \p rows whether its amount lowered (-1) or raised (1) the balance, or 0 if the balance
/// does not show it, as for the oldest row. Returns an empty list if most rows do not fit a running balance.
///
/// Both orders of the rows are tried. \p isNewestFirst applies if they fit equally well.
QList<int> signsFromBalance(const QList<BalanceRow> &rows, bool isNewestFirst = false);

/// Returns the indexes of the rows whose signed amount leads to their balance from that of no other row. The
/// oldest row is exempt. The order of the rows within a day does not matter, and the balance can be a debt.
QList<qsizetype> findBalanceMismatches(const QList<BalanceRow> &rows, bool isNewestFirst);

} // namespace daybook
