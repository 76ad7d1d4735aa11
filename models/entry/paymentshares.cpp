#include "models/entry/paymentshares.h"

namespace daybook {

Decimal shareAmount(qint64 thousandths)
{
    const auto amount = Decimal::fromThousandths(thousandths);
    return amount ? *amount : Decimal();
}

QList<PaymentShare> sharesOf(qint64 thousandths, const PaymentParts &parts, const QString &label)
{
    const qint64 sign = thousandths < 0 ? -1 : 1;
    QList<PaymentShare> shares;
    qint64 remainder = thousandths;
    for (const auto &[partLabel, amount] : parts.asKeyValueRange()) {
        shares.append({partLabel, amount.thousandths() * sign});
        remainder -= shares.last().thousandths;
    }
    if (remainder != 0 || shares.isEmpty())
        shares.append({label, remainder});
    return shares;
}

} // namespace daybook
