#include "models/subjects/money/transfersides.h"

#include "models/subjects/money/counterparty.h"
#include "models/subjects/money/paymentmatcher.h"

#include <QRegularExpression>

#include <functional>
#include <map>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QDate dayOfSide(const TransferSide &side)
{
    const EntryFields &entry = side.entry.fields;
    return entry.bookingDate.isValid() ? entry.bookingDate : entry.recordedAt.date();
}

/// Returns true if \p received comes days after \p sent from the same shop, as "Refund Bigmart" does.
bool looksLikeRefund(const TransferSide &sent, const TransferSide &received)
{
    const Counterparty shop = counterpartyOf(sent.entry.fields);
    const Counterparty payer = counterpartyOf(received.entry.fields);
    const QString name = shop.words.section(u' ', 0, 0);
    const bool isOrdered = dayOfSide(sent).daysTo(dayOfSide(received)) > 1;
    return isOrdered && shop.accounts == payer.accounts && payer.words.split(u' ').contains(name);
}

bool isCalledRefund(const TransferSide &received)
{
    static const QRegularExpression refund(
        uR"(\b(refund|erstattung|rückerstattung|retoure|remboursement|reembolso|rimborso)|환불)"_s,
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::UseUnicodePropertiesOption);
    return received.entry.fields.note.contains(refund);
}

bool canBeOneTransfer(const TransferSide &sent, const TransferSide &received, DateRange days)
{
    const int rowCount = int(sent.number > 0) + int(received.number > 0);
    if (rowCount == 2 && sent.account == received.account)
        return false;
    if (rowCount == 0) // These sides only need to be taken, so that no row gets one of them.
        return sent.isTransfer() && received.isTransfer();
    if (sent.isTransfer() || received.isTransfer())
        return true;
    if ((sent.isStored && received.isStored) || isCalledRefund(received))
        return false;
    // An entry from before or after the file can belong to the same account.
    const QDate day = dayOfSide(sent.number == 0 ? sent : received);
    const bool isOtherAccount = rowCount == 2 || (day > days.from && day < days.to);
    return isOtherAccount || !looksLikeRefund(sent, received);
}

bool canStoredBeOneTransfer(const TransferSide &sent, const TransferSide &received)
{
    if (sent.isTransfer() || received.isTransfer())
        return true;
    // A refund offsets the other side already, so the totals are right.
    return received.payment.kind == PaymentKind::Income && !isCalledRefund(received) &&
           !looksLikeRefund(sent, received);
}

SidePairs matchSides(const QList<TransferSide> &sides,
                     const std::function<bool(const TransferSide &, const TransferSide &)> &canMatch)
{
    std::multimap<std::pair<qint64, QDate>, const TransferSide *> receipts;
    for (const TransferSide &side : sides) {
        if (side.payment.isReceived)
            receipts.emplace(std::pair(side.payment.amount.thousandths(), dayOfSide(side)), &side);
    }
    // The rank is the number of sides that are no transfers, and then the distance in days.
    std::multimap<std::pair<int, qint64>, std::pair<const TransferSide *, const TransferSide *>> possible;
    for (const TransferSide &sent : sides) {
        constexpr int maxCandidates = 20; // Keeps the time linear if all amounts are equal.
        const QDate day = dayOfSide(sent);
        auto other = receipts.lower_bound({sent.payment.outflow(), day.addDays(-maxBookingDelay)});
        const auto end = receipts.upper_bound({sent.payment.outflow(), day.addDays(maxBookingDelay)});
        for (int i = 0; other != end && i < maxCandidates; ++other, ++i) {
            const TransferSide &received = *other->second;
            if (sent.payment.currency == received.payment.currency && canMatch(sent, received))
                possible.emplace(std::pair(int(!sent.isTransfer()) + int(!received.isTransfer()),
                                           std::abs(day.daysTo(dayOfSide(received)))),
                                 std::pair(&sent, &received));
        }
    }
    QSet<const TransferSide *> taken;
    QMap<qint64, std::pair<TransferSide, TransferSide>> pairs;
    for (const auto &[rank, pair] : possible) {
        auto [row, other] = pair;
        if (taken.contains(row) || taken.contains(other))
            continue;
        taken << row << other;
        if (row->number == 0)
            std::swap(row, other);
        if (rank.first > 0 && row->number > 0)
            pairs.insert(row->number, {*row, *other});
    }
    return pairs.values();
}

} // namespace

bool canBeTransferSide(const Entry &entry)
{
    return entry.fields.value(transferKey) ||
           (entry.hasImportedRow() && !entry.fields.isConfirmed && entry.fields.parts.isEmpty());
}

SidePairs matchTransferSides(const QList<TransferSide> &sides, DateRange days)
{
    return matchSides(sides, [days](const TransferSide &sent, const TransferSide &received) {
        return canBeOneTransfer(sent, received, days);
    });
}

SidePairs matchStoredSides(const QList<TransferSide> &sides)
{
    return matchSides(sides, canStoredBeOneTransfer);
}

} // namespace daybook
