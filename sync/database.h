#pragma once

#include <DaybookSync/Account>
#include <DaybookSync/AccountManager>
#include <DaybookSync/HttpExchange>
#include <DaybookSync/RecordStore>
#include <DaybookSync/ServiceStatus>

#include <QObject>

#include <memory>

namespace daybook {

class Database;

/// The options of Database::open().
struct DatabaseOptions
{
    enum class SyncMode {
        /// Receives changes as they happen, reacts to network changes, and ends interrupted sign-outs.
        Continuous,
        /// For a process that exits after Database::idle(). Starts like Database::syncNow(), and keeps no
        /// request open.
        Once,
    };
    using StoreFactory = std::function<Result<std::unique_ptr<RecordStore>>(const DatabaseHandle &)>;

    AccountOptions accounts = {};
    SyncMode syncMode = SyncMode::Continuous;
    /// If set, replaces RecordStore::open(), so that Database::store() can return a subclass.
    StoreFactory storeFactory = {};
    /// If set, the database becomes a second device of the account of this open database. It shares the
    /// owner's options and session, so it needs no password, and a sign-out would affect both.
    const Database *sessionOwner = nullptr;
};

/// Provides the records of the current account, and syncs them in a background thread. This class is the
/// entry point of the library; see resources/docs/tutorial-offline-app.md.
///
/// Until a user signs in, the records belong to the local-only account and are not synced. The object stays
/// valid when the account changes. Use it only in the main thread, which must run an event loop, and pass
/// handle() to other threads. The destructor does not wait for the network.
class DAYBOOKSYNC_EXPORT Database final : public QObject
{
    Q_OBJECT
    Q_PROPERTY(QString username READ username NOTIFY statusChanged)
    Q_PROPERTY(bool needsSignIn READ needsSignIn NOTIFY statusChanged)
    Q_PROPERTY(bool online READ isOnline NOTIFY statusChanged)
    Q_PROPERTY(bool syncing READ isSyncing NOTIFY statusChanged)
    Q_PROPERTY(QString syncError READ syncError NOTIFY statusChanged)
    Q_PROPERTY(bool workingOffline READ isWorkingOffline WRITE setWorkingOffline NOTIFY workingOfflineChanged)

public:
    explicit Database(QObject *parent = nullptr);
    ~Database() override;

    /// Opens, creates or migrates the file at \p path, and starts to sync if an account is signed in. Emits
    /// accountAboutToChange() and accountChanged() on success.
    ///
    /// Fails with InvalidArgument if \p schema is invalid or the object is already open, with StoreTooNew if
    /// a newer version wrote the file, and with StoreCorrupt if the file is damaged.
    Result<void> open(const QString &path, const Schema &schema, const DatabaseOptions &options = {});
    bool isOpen() const;

    /// Returns the records of the current account. The reference is valid until the next accountChanged() has
    /// been delivered. The database must be open.
    RecordStore &store() const;
    /// Returns a handle that opens the current account in another thread.
    DatabaseHandle handle() const;
    /// Follows a change that another process has made, including a sign-in or sign-out. Emits
    /// accountChanged() or reloaded().
    Result<void> reload();
    /// Emits reloaded() and sends the new changes, after another thread has written through handle().
    void reloadRecords();

    // Records. These functions call those of store(), and fail if the database is not open.

    Result<RecordId> create(const QString &collection, const QVariantMap &values);
    Result<InsertOutcome> create(const QString &collection, const RecordId &id, const QVariantMap &values,
                                 const InsertPolicy &policy = {});
    Result<void> update(const Record &record, const QVariantMap &changes);
    Result<void> remove(const Record &record);
    Result<Record> record(const RecordId &id) const;
    Result<QList<Record>> records(const Query &query) const;
    Result<qint64> count(const Query &query) const;
    template<std::invocable Work>
    Result<void> transaction(Work &&work)
    {
        return isOpen() ? store().transaction(work) : notOpenError();
    }
    Result<void> undo();
    Result<void> redo();
    Result<void> resolve(const Record &record, KeptVersion kept);

    // Accounts

    /// Returns the manager of this database. Its functions fail until the database is open.
    AccountManager &accounts() const;
    /// Returns the current account, or a default-constructed value if the database is not open.
    Account account() const;
    QString username() const { return account().username; }
    /// Returns true if no account is signed in, or if the server has ended the session.
    bool needsSignIn() const;
    /// Calls AccountManager::signIn() with \p server, such as `https://example.org`. Records that are saved
    /// before the future finishes stay in the previous account; see AccountManager::transferRecords().
    AccountFuture<SignInResult> signIn(const QString &server, const QString &username,
                                       const QString &password);
    /// Checks \p username and \p password, and calls AccountManager::signUp().
    AccountFuture<SignInResult> signUp(const QString &server, const QString &username,
                                       const QString &password);
    /// Calls AccountManager::signOut() for the current account.
    Result<void> signOut();

    // Syncing

    /// Returns the state of syncing, or a default-constructed value for the local-only account.
    ServiceStatus status() const;
    /// Returns true if the server has responded to the last request.
    bool isOnline() const { return status().connection == ServiceStatus::Connection::Online; }
    bool isSyncing() const { return status().isBusy; }
    /// Returns why the last request failed, or an empty string after a success.
    QString syncError() const { return status().lastErrorDetail; }
    /// Ends all backoffs and syncs immediately. Saves, reconnections and retries do not need this.
    void syncNow();
    /// Sends the unsynced change of record \p id now, even if the server has rejected it. Fails like
    /// RecordStore::retryChange() if the record has no such change.
    Result<void> retry(const RecordId &id);
    bool isWorkingOffline() const;
    /// Suspends or resumes all background requests. The setting is not stored, and can be made before open().
    void setWorkingOffline(bool offline);

    // Inspection. The single-stepping mode, the faults and the traffic are reset when an account is closed.

    bool isSingleStepping() const;
    /// Pauses or resumes syncing. While \p enabled is true, only step() starts a request.
    void setSingleStepping(bool enabled);
    /// Starts one request while single-stepping: a token refresh, the next operation, or a pull.
    void step();
    QList<Fault> faults() const; ///< the faults that are still active
    /// Simulates network \p faults; the first has priority. Removing a fault ends all backoffs. Can be called
    /// before open(), and otherwise does nothing for the local-only account.
    void setFaults(const QList<Fault> &faults);
    /// Returns the most recent requests and responses, oldest first, without tokens and passwords.
    QList<HttpExchange> traffic() const;
    void clearTraffic();

Q_SIGNALS:
    /// Emitted before store() is replaced. Receivers must stop using it.
    void accountAboutToChange();
    /// Emitted after store() has been replaced, because of another account or another server address.
    void accountChanged();
    /// Emitted after store() or syncing has changed the records \p ids or their sync state.
    void recordsChanged(const QList<daybook::RecordId> &ids);
    /// Emitted if any record of the current account may have changed.
    void reloaded();
    /// Emitted if status() or account() may have changed.
    void statusChanged();
    void workingOfflineChanged(bool offline);
    /// Emitted when no change is ready or in flight and the pull has paused. Remaining changes wait for a
    /// backoff or for the user.
    void idle();
    /// Emitted if the database or the tokens cannot be accessed in the background. Syncing retries
    /// automatically.
    void failed(const daybook::Error &error);
    void inspectionChanged(); ///< Emitted after setFaults() or setSingleStepping().
    /// Emitted for each fault that is applied to a request.
    void faultHit(const daybook::FaultHit &hit);
    void trafficChanged();

private:
    static Error notOpenError();

    class Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
