#include "models/subjects/money/import/transferhistory.h"

#include "models/store/entrystore.h"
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
    // A bank is the payee of both withdrawals and fees, which only the note distinguishes.
    const QString purpose = entry.payee.isEmpty() ? QString() : withoutMonths(descriptionWords(entry.note));
    const auto add = [&](const QString &key) {
        if (!purpose.isEmpty())
            keys += key + u'\n' + purpose;
        keys += key;
    };
    for (const QRegularExpressionMatch &match : longNumber.globalMatch(payeeOf(entry)))
        add(directed + match.captured());
    add(directed);
    // Without an account, the opposite direction proves nothing: the same name can send a salary.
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

Result<TransferHistory> TransferHistory::load(const EntryStore &store, const Tracker &tracker)
{
    TRY_ASSIGN(const auto entries, store.entries({.trackerId = tracker.id}, {}, maxRecentPayments));
    return TransferHistory(tracker, entries);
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
