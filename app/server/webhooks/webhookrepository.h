#pragma once

#include "app/server/storage/transaction.h"

#include <DaybookSync/Clock>
#include <DaybookSync/Result>

namespace daybook::server {

/// Adds, lists, pauses and removes webhooks.
class WebhookRepository
{
public:
    explicit WebhookRepository(Transaction &transaction) : m_transaction(transaction) {}

    /// Subscribes \p url to future changes of the account \p username, or of all accounts if it is empty.
    /// Returns false if the account does not exist.
    bool add(const QString &url, const QString &secret, const QString &username, Instant now);
    /// Returns one line of text per webhook. URLs are shown without credentials and query.
    QStringList list() const;
    /// Marks the webhook \p number as removed; a dispatcher later discards its pending events. Returns false
    /// if the webhook does not exist.
    bool remove(qint64 number);
    /// Stops all deliveries until resume(). Events are still queued. Returns false if no webhook is active.
    bool pauseAll();
    /// Returns false if the webhook \p number is not paused.
    bool resume(qint64 number);

private:
    Transaction &m_transaction;
};

/// Validates the syntax and scheme of \p url. Plain HTTP requires \p allowPrivate. The host address is
/// checked at delivery.
Result<void> checkWebhookUrl(const QString &url, bool allowPrivate);

} // namespace daybook::server
