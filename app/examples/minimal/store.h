#pragma once

#include <QObject>
#include <QSqlDatabase>
#include <QSqlRecord>
#include <QUrl>

#include <optional>

namespace minimal {

/// Identifies an account. The id alone is not sufficient, because two servers can assign the same id.
struct Account
{
    QUrl server;
    QString id;

    bool operator==(const Account &) const = default;
};

/// The signed-in account. The token is valid only for this account.
struct Session
{
    Account account; ///< empty if no user is signed in
    QString username;
    QString accessToken; ///< empty after the server has rejected it
};

enum class SyncState { Pending, Sending, Synced, Rejected };

struct Entry
{
    QString id;
    QString text;
    SyncState state = SyncState::Pending;
    QString error; ///< why the last attempt failed

    bool operator==(const Entry &) const = default;
};

/// A stored request to create one entry on the server. Every attempt sends the same id and the same body.
struct Operation
{
    QString id; ///< the idempotency key
    QString accountId;
    QString entryId;
    QByteArray body;
    int attemptCount = 0;
};

/// One connection to the local database, which holds the session, the entries and their operations.
///
/// Use a store only in the thread that opened it. After a database error, a function emits failed(), changes
/// nothing, and returns false or an empty value.
class Store final : public QObject
{
    Q_OBJECT

public:
    using QObject::QObject;
    ~Store() override;

    bool open(const QString &path);

    Session session();
    /// Replaces the session. The entries and operations of the previous account are kept.
    void setSession(const Session &session);
    /// Erases the session and its token from the file. All entries and operations are kept.
    void removeSession();
    /// Removes \p accessToken from the session, unless a sign-in has already replaced it.
    void discardToken(const QString &accessToken);

    /// Returns the entries of an account, newest first.
    QList<Entry> entries(const Account &account);
    /// Saves an entry and its operation in one transaction. Returns true after both are on disk.
    bool addEntry(const Account &account, const QString &text);

    /// Reserves the next ready operation of an account for one attempt. If no result is recorded, for example
    /// because the process is killed, the lease expires and the operation is ready again.
    std::optional<Operation> leaseNext(const Account &account);
    void recordAcknowledged(const Operation &operation);
    /// Makes \p operation ready again after a backoff, which doubles from one second to one minute.
    void recordRetry(const Operation &operation, const QString &error);
    /// Stops sending \p operation. Its entry is kept.
    void recordRejected(const Operation &operation, const QString &error);

Q_SIGNALS:
    /// Emitted after this connection has committed a change.
    void changed();
    /// Emitted by removeSession(), before changed().
    void sessionRemoved();
    void failed(const QString &message);

private:
    std::optional<QList<QSqlRecord>> exec(const char *sql, const QVariantList &values = {});
    void write(const char *sql, const QVariantList &values);
    bool check(bool isSuccess);

    QSqlDatabase m_database;
};

} // namespace minimal
