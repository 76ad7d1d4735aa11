#include "models/import/apply/runningbalance.h"

#include <QSet>

namespace daybook {

QList<int> signsFromBalance(const QList<BalanceRow> &rows, bool isNewestFirst)
{
    QList<int> best;
    qsizetype bestCount = 0;
    const qsizetype stepToOlder = isNewestFirst ? 1 : -1;
    for (const qsizetype step : {stepToOlder, -stepToOlder}) {
        QList<int> signs(rows.size());
        for (qsizetype i = 0; i < rows.size(); ++i) {
            const auto &[amount, balance] = rows[i];
            const std::optional<Decimal> before = rows.value(i + step).balance;
            if (!amount || !balance || !before)
                continue;
            const qint64 change = balance->thousandths() - before->thousandths();
            if (change != 0 && std::abs(change) == std::abs(amount->thousandths()))
                signs[i] = change < 0 ? -1 : 1;
        }
        if (const qsizetype count = signs.size() - signs.count(0); count > bestCount) {
            best = signs;
            bestCount = count;
        }
    }
    return bestCount * 2 >= rows.size() ? best : QList<int>();
}

QList<qsizetype> findBalanceMismatches(const QList<BalanceRow> &rows, bool isNewestFirst)
{
    QSet<qint64> balances;
    for (const BalanceRow &row : rows) {
        if (row.balance)
            balances += row.balance->thousandths();
    }
    std::optional<QList<qsizetype>> fewest;
    for (const int sign : {1, -1}) {
        QList<qsizetype> mismatches;
        qint64 pending = 0; // Some statements have a balance only in the last row of a day.
        bool isOldest = true;
        for (qsizetype step = 0; step < rows.size(); ++step) {
            const qsizetype i = isNewestFirst ? rows.size() - 1 - step : step;
            const auto &[amount, balance] = rows[i];
            const qint64 change = amount.value_or(Decimal()).thousandths() * sign;
            pending = std::clamp(pending + change, -Decimal::maximumThousandths, Decimal::maximumThousandths);
            if (!balance)
                continue;
            if (amount && !isOldest && !balances.contains(balance->thousandths() - change) &&
                !balances.contains(balance->thousandths() - pending))
                mismatches += i;
            // Within the first day, any row can be the oldest.
            isOldest = isOldest && amount && balances.contains(balance->thousandths() - change);
            pending = 0;
        }
        if (!fewest || mismatches.size() < fewest->size())
            fewest = mismatches;
    }
    std::ranges::sort(*fewest);
    return *fewest;
}

} // namespace daybook
