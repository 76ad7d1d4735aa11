#include "models/subjects/money/import/transferhistory.h"

#include "models/subjects/money/counterparty.h"
#include "models/subjects/money/payment.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns the keys of \p entry, from the most specific to the least specific.
QStringList precedentKeys(const EntryFields &entry, bool isReceived)
{
    const Counterparty party = counterpartyOf(entry);
    if (party.words.isEmpty())
        return {};
    // A long number can be a reference. If an earlier payment has it too, it is probably an account.
    static const QRegularExpression longNumber(uR"(\b\d{7,}\b)"_s);
    const QString directed = party.key() + (isReceived ? u'<' : u'>');
    QStringList keys;
    for (const QRegularExpressionMatch &match : longNumber.globalMatch(payeeOf(entry)))
        keys += directed + match.captured();
    keys += directed;
    // A name alone can be that of a person who sends a salary and receives a repayment.
    if (!party.accounts.isEmpty())
        keys += party.key();
    return keys;
}

} // namespace

TransferHistory::TransferHistory(Tracker tracker, const QList<Entry> &entries) : m_tracker(std::move(tracker))
{
    for (const Entry &entry : entries)
        insert(entry.fields, false);
}

void TransferHistory::add(const EntryFields &transfer) { insert(transfer, true); }

void TransferHistory::insert(const EntryFields &entry, bool isOfImport)
{
    const auto payment = paymentOf(m_tracker, entry);
    if (!payment)
        return;
    const bool isTransfer = payment->kind == PaymentKind::Transfer;
    m_hasTransfers |= isTransfer;
    // An import stores spending without a question, so only a correction outranks an earlier transfer.
    const bool isDecision = isTransfer || entry.isConfirmed || payment->kind == PaymentKind::Income;
    const Rank rank{int(isDecision) + int(isOfImport), entry.recordedAt.sortKey(), !isTransfer};
    for (const QStringList keys = precedentKeys(entry, payment->isReceived); const QString &key : keys) {
        if (const auto known = m_precedents.constFind(key);
            known == m_precedents.cend() || known->first < rank)
            m_precedents.insert(key, {rank, entry});
    }
}

std::optional<EntryFields> TransferHistory::precedentOf(const EntryFields &row) const
{
    const auto payment = m_hasTransfers ? paymentOf(m_tracker, row) : std::nullopt;
    if (!payment)
        return {};
    for (const QStringList keys = precedentKeys(row, payment->isReceived); const QString &key : keys) {
        if (const auto known = m_precedents.constFind(key); known != m_precedents.cend())
            return known->second.value(transferKey) ? std::optional(known->second) : std::nullopt;
    }
    return {};
}

} // namespace daybook
