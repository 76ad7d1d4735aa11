#pragma once

#include "sync/core/clock.h"
#include "sync/core/result.h"
#include "sync/server/storage/transaction.h"

namespace daybook::server {

/// The receivers of events, as their operator sees them.
class WebhookRepository
{
public:
    explicit WebhookRepository(Transaction &transaction) : m_transaction(transaction) {}

    /// Changes from now on go to \p url: those of one account, or all where \p username is empty. False:
    /// there is no such account.
    bool add(const QString &url, const QString &secret, const QString &username, Instant now);
    /// A line for each, without what its address may hold in secrets.
    QStringList list() const;
    /// What it has not taken yet is forgotten, now and then. False: there is none of this number.
    bool remove(qint64 number);

private:
    Transaction &m_transaction;
};

/// Whether events may go there, as far as the text says; plain HTTP only where private addresses are allowed.
Result<void> checkWebhookUrl(const QString &url, bool allowPrivate);

} // namespace daybook::server
