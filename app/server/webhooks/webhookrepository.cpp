#include "app/server/webhooks/webhookrepository.h"

#include "app/server/auth/accountservice.h"

#include <QUrl>

#include <limits>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

/// The `free_at` of a paused webhook, which no dispatcher can therefore lease.
constexpr qint64 pausedUntil = std::numeric_limits<qint64>::max();

} // namespace

bool WebhookRepository::add(const QString &url, const QString &secret, const QString &username, Instant now)
{
    SqlValue actorId; // NULL selects all accounts.
    if (!username.isEmpty()) {
        Rows rows = m_transaction.execute("SELECT actor_id FROM accounts WHERE username_key = ?",
                                          {usernameKey(username)});
        if (!rows.next())
            return false;
        actorId = rows.integer(0);
    }
    Rows added = m_transaction.execute("INSERT INTO webhooks (actor_id, url, secret, status, created_at)"
                                       " VALUES (?, ?, ?, 'active', ?) RETURNING webhook_id",
                                       {actorId, url, secret, toEpochMilliseconds(now)});
    // A restored Citus coordinator repeats IDs, while the workers still have the events of the lost webhooks.
    if (added.next())
        m_transaction.execute("DELETE FROM outbox WHERE webhook_id = ?", {added.integer(0)});
    return true;
}

QStringList WebhookRepository::list() const
{
    Rows rows =
        m_transaction.execute("SELECT webhook_id, url, username, status, failures, coalesce(events, 0),"
                              " free_at"
                              " FROM webhooks LEFT JOIN accounts USING (actor_id)"
                              " LEFT JOIN (SELECT webhook_id, count(*) AS events FROM outbox"
                              " GROUP BY webhook_id) AS pending USING (webhook_id)"
                              " WHERE status <> 'removed' ORDER BY webhook_id");
    QStringList lines;
    while (rows.next()) {
        const QString url = QUrl(rows.text(1)).toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery);
        const QString scope = rows.isNull(2) ? u"all accounts"_s : u"account "_s + rows.text(2);
        QString state = rows.text(3);
        if (rows.integer(6) == pausedUntil)
            state = u"paused"_s;
        else if (state == "active"_L1 && rows.integer(4) > 0)
            state = u"failing"_s;
        const QString events = rows.text(5) + (rows.integer(5) == 1 ? " event"_L1 : " events"_L1);
        lines.append(u"%1  %2  %3, %4, %5 pending"_s.arg(rows.text(0), url, scope, state, events));
    }
    return lines;
}

// Makes the webhook and its events due immediately, so that the next scan discards the events.
bool WebhookRepository::remove(qint64 number)
{
    const bool isRemoved = m_transaction
                               .execute("UPDATE webhooks SET status = 'removed', url = '', secret = '',"
                                        " free_at = 0, lease = lease + 1"
                                        " WHERE webhook_id = ? AND status <> 'removed'",
                                        {number})
                               .hasAffectedRows();
    if (isRemoved)
        m_transaction.execute("UPDATE outbox SET due_at = 0 WHERE webhook_id = ? AND due_at > 0", {number});
    return isRemoved;
}

bool WebhookRepository::pauseAll()
{
    return m_transaction
        .execute("UPDATE webhooks SET free_at = ?, lease = lease + 1 WHERE status = 'active'", {pausedUntil})
        .hasAffectedRows();
}

bool WebhookRepository::resume(qint64 number)
{
    return m_transaction
        .execute("UPDATE webhooks SET free_at = 0, lease = lease + 1 WHERE webhook_id = ? AND free_at = ?",
                 {number, pausedUntil})
        .hasAffectedRows();
}

Result<void> checkWebhookUrl(const QString &url, bool allowPrivate)
{
    const QUrl parsed(url, QUrl::StrictMode);
    if (parsed.isValid() && !parsed.host().isEmpty() &&
        (parsed.scheme() == "https"_L1 || (parsed.scheme() == "http"_L1 && allowPrivate)))
        return {};
    return Error{ErrorKind::InvalidArgument,
                 u"The webhook URL must start with https:// (or http:// with --allow-private-webhooks)."_s};
}

} // namespace daybook::server
