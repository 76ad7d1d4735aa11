#include "models/io/csv/runningbalance.h"

namespace daybook {

QList<int> signsFromBalance(const QList<BalanceRow> &rows, bool isNewestFirst)
{
    QList<int> best;
    qsizetype bestCount = 0;
    for (const qsizetype step : {isNewestFirst ? 1 : -1, isNewestFirst ? -1 : 1}) {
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

} // namespace daybook
