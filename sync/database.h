#pragma once

#include <DaybookSync/AccountOptions>
#include <DaybookSync/DatabaseHandle>
#include <DaybookSync/Query>
#include <DaybookSync/Record>
#include <DaybookSync/RecoveryReport>
#include <DaybookSync/TokenRequest>

#include <QObject>

#include <concepts>
#include <memory>

namespace daybook {

class DatabaseInternals;
class MaintenanceThread;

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

    AccountOptions accounts = {};
    SyncMode syncMode = SyncMode::Continuous;
    /// Writes a copy of the database once a day, in the background, into a private folder next to it. Old
    /// copies are rotated. After Database::recover(), the copies provide the unsynced changes that were lost.
    bool keepsSnapshots = false;
};

/// Provides the records of the current account, and syncs them in a background thread. This class is the
/// entry point of the library; see resources/docs/tutorial-offline-app.md.
///
/// Until a user signs in, the records belong to the local-only account and are not synced. The object stays
/// valid when the account changes. Use it only in the thread that created it, and pass handle() to other
/// threads. Syncing needs an event loop. The destructor does not wait for the network.
///
/// QML can use the properties, slots and signals. It changes records through a RecordEditor.
class DAYBOOKSYNC_EXPORT Database final : public QObject
{
    Q_OBJECT
    Q_PROPERTY(QString accountId READ accountId NOTIFY accountChanged)
    Q_PROPERTY(QString username READ username NOTIFY statusChanged)
    Q_PROPERTY(bool needsSignIn READ needsSignIn NOTIFY statusChanged)
    Q_PROPERTY(bool online READ isOnline NOTIFY statusChanged)
    Q_PROPERTY(bool syncing READ isSyncing NOTIFY statusChanged)
    Q_PROPERTY(QString syncError READ syncError NOTIFY statusChanged)
    Q_PROPERTY(qint64 unsyncedCount READ unsyncedCount NOTIFY countsChanged)
    Q_PROPERTY(qint64 needsAttentionCount READ needsAttentionCount NOTIFY countsChanged)
    Q_PROPERTY(qint64 conflictCount READ conflictCount NOTIFY countsChanged)
    Q_PROPERTY(bool canUndo READ canUndo NOTIFY undoChanged)
    Q_PROPERTY(bool canRedo READ canRedo NOTIFY undoChanged)
    Q_PROPERTY(bool workingOffline READ isWorkingOffline WRITE setWorkingOffline NOTIFY workingOfflineChanged)

public:
    explicit Database(QObject *parent = nullptr);
    ~Database() override;

    /// Opens, creates or migrates the file at \p path, and starts to sync if an account is signed in. Emits
    /// accountAboutToChange() and accountChanged() on success. All other functions fail until then.
    ///
    /// Fails with InvalidArgument if \p schema is invalid or the object is already open, with StoreTooNew if
    /// a newer version wrote the file, and with StoreCorrupt if the file is damaged; see recover().
    Result<void> open(const QString &path, const Schema &schema, const DatabaseOptions &options = {});
    /// Opens the account of \p handle for reading and writing records in a worker thread. This object does
    /// not sync and cannot change the account. After writing, call reload() of the original object.
    Result<void> open(const DatabaseHandle &handle);
    bool isOpen() const;
    DatabaseHandle handle() const; ///< identifies the file and the current account
    /// Follows the changes of another thread or process, including a sign-in or sign-out, and sends them.
    /// Emits accountChanged() or reloaded().
    Result<void> reload();
    /// Replaces the damaged or missing file at \p path with one that contains every readable row. Blocks,
    /// and fails with StoreBusy while the file is open.
    ///
    /// Synced records are downloaded again. The snapshots can provide lost unsynced changes; see
    /// DatabaseOptions::keepsSnapshots and lostRecordsFound().
    static Result<RecoveryReport> recover(const QString &path, const Schema &schema);

    // Records. Each change writes the record and its queued operation in one durable transaction.

    /// Returns a Query for all records of \p collection. This function exists for QML.
    Q_INVOKABLE static daybook::Query query(const QString &collection) { return Query(collection); }
    Result<Record> record(const RecordId &id) const; ///< includes records whose deletion is pending
    Result<QList<Record>> records(const Query &query) const;
    Result<qint64> count(const Query &query) const;
    /// Returns the earlier states of record \p id, newest first. The record may have been deleted.
    Result<QList<Revision>> revisions(const RecordId &id) const;
    /// Returns the changes from the server that were set aside because they violate the Schema or the
    /// protocol.
    Result<QList<InvalidRecord>> invalidRecords() const;

    /// Adds a record and returns its id. See Field for the types of \p values.
    ///
    /// If a value is invalid or too large, or its field is not described, the error names the field. This
    /// also applies to a reference to a missing record, and to a cycle of required references. In a
    /// transaction(), references are checked at the end.
    Result<RecordId> create(const QString &collection, const QVariantMap &values);
    /// Adds a record with the given \p id, which other devices may use too; see RecordId::derived().
    Result<InsertOutcome> create(const QString &collection, const RecordId &id, const QVariantMap &values,
                                 const InsertPolicy &policy = {});
    /// Sets the fields in \p changes, and keeps all others. A null QVariant removes a value. For input that a
    /// user types, use a RecordEditor instead.
    ///
    /// \p record is the merge base. If another device has changed one of the same fields since, the record
    /// gets a conflict. Earlier saves of this device are overwritten, so the same \p record can be passed
    /// again. Fails with Stale if \p changes repeats a value that another device has replaced, with NotFound
    /// if the record has been deleted, and with InvalidArgument if it is from another account.
    Result<void> update(const Record &record, const QVariantMap &changes);
    /// Deletes \p record. Fails with Stale if a change of another device has arrived since it was read.
    Result<void> remove(const Record &record);
    /// Runs \p work, which returns void or Result<void>, so that its changes are stored together or not at
    /// all. They form one undo step, and other devices receive them one by one.
    ///
    /// Other connections cannot write during it, so \p work must be short and must not run an event loop. If
    /// a change fails, so does the transaction, even if \p work ignores the error.
    template<std::invocable Work>
    Result<void> transaction(Work &&work)
    {
        return runTransaction([&work]() -> Result<void> {
            if constexpr (std::is_void_v<std::invoke_result_t<Work &>>)
                return work(), Result<void>();
            else
                return work();
        });
    }
    /// Reverts the last change that was made through this object. Later changes to other fields are kept.
    /// Fails with Stale if another process has changed the same field. QML receives errors from undoFailed().
    Q_INVOKABLE daybook::Result<void> undo();
    Q_INVOKABLE daybook::Result<void> redo(); ///< reverts the last undo() by the same rules
    bool canUndo() const;
    bool canRedo() const;
    /// Resolves the conflict of \p record in favor of \p kept. The other values are saved as a revision.
    /// Fails with Stale if the server's side has changed since \p record was read.
    Result<void> resolve(const Record &record, KeptVersion kept);
    /// Sends the unsynced change of record \p id now, even if the server has rejected it. Fails with Stale if
    /// the record has no such change, or if a broken reference keeps the change from being sent.
    Result<void> retry(const RecordId &id);
    /// Resets record \p id to its state on the server, and saves the unsynced values as a revision. A change
    /// that may have reached the server is canceled or reverted there.
    Result<void> discard(const RecordId &id);

    // The account and its sync status

    QString accountId() const; ///< the id on the server; empty for the local-only account
    QString username() const;  ///< empty unless the user has signed in with a password
    /// Returns true if no account is signed in, if the session has ended, or if the token belongs to another
    /// account. Unsynced changes are kept.
    bool needsSignIn() const;
    /// Returns the number of records that transferRecords() would move, or 0 after an error.
    Q_INVOKABLE int transferableCount();
    bool isOnline() const; ///< true if the server has responded to the last request
    bool isSyncing() const;
    /// Returns why the last request has failed, or else the problem of one of the invalidRecords(), or else
    /// an empty string. The text consists of translated sentences for the user. The reason that the server or
    /// the network has given follows in parentheses. See also TokenRequest::fail().
    QString syncError() const;
    bool isWorkingOffline() const;

    // These functions count the records of all collections, including deletions. They return 0 after an
    // error.

    qint64 unsyncedCount() const;       ///< the records with a change that the server has not acknowledged
    qint64 needsAttentionCount() const; ///< see SyncState::NeedsAttention
    qint64 conflictCount() const;       ///< see SyncState::Conflict

    /// \internal Returns the interface that Daybook's own programs use. It can change in any release.
    DatabaseInternals &internals() const { return *d; }

public Q_SLOTS:
    // These functions return immediately, and report errors through accountActionFailed().

    /// Signs in with a password at \p server, such as `https://example.org`, and signs out the previous
    /// account. Emits signedIn() on success. The server must have password sessions; see core-protocol.md.
    ///
    /// \p server can also be a link from `daybook-server` or Daybook. If \p username is empty, that of the
    /// link applies. If the link has the key of a home server, the password is sent only to a server with
    /// this key, or else the Error::code is `KEY_MISMATCH`. The key stays trusted; see
    /// AccountOptions::certificatesPath. A link that resets a password makes \p password the new one. This
    /// function never creates an account, so it leaves an invitation unused.
    ///
    /// Fails with the Error::code `SERVER_MOVED` if the database has this account with another key, or at
    /// another address unless the link has its key. Any server can claim an account id, so ask the user
    /// before calling changeServer().
    void signIn(const QString &server, const QString &username, const QString &password);
    /// Creates an account, and then works like signIn(). The server must allow registration, or \p server
    /// must be an invitation link. After a lost response, repeat the call.
    void signUp(const QString &server, const QString &username, const QString &password);
    /// Works like signIn() after the application's own sign-in, and requires AccountOptions::usesOwnTokens.
    /// Sends no request, so it also works offline. The account stays current after a restart.
    ///
    /// \p accountId must be permanent, and has 1 to 128 printable ASCII characters without spaces. The server
    /// compares it with the account of each token. Call this function again to resume after needsSignIn().
    void signInAs(const QString &server, const QString &accountId);
    /// Makes the local-only account current. The records and unsynced changes of the previous account stay
    /// in the file until its next sign-in.
    void signOut();
    /// Signs out, and erases the account's records from the file and its snapshots in the background. Fails
    /// with Stale and changes nothing if the account has unsynced changes. Damaged files stay next to the
    /// database `NAME.sqlite` as `NAME-damaged-*`, because they cannot be edited, and may have the last copy
    /// of other accounts' records.
    void removeAccountData();
    /// Moves the records that were saved without an account into the current account, in the background. Also
    /// moves those of an account that the server has lost, if the current account has taken its username.
    /// They may be another user's, so ask first. Emits reloaded() after records have moved.
    void transferRecords();
    /// Restores the changes of lostRecordsFound() in the background, and then emits reloaded().
    void restoreLostRecords();
    /// Ends the offer of lostRecordsFound() for the current account.
    void dismissLostRecords();
    /// Moves all accounts and their unsynced changes from the address \p previous to \p next. A user with a
    /// password must sign in again, because a session is never sent to another address. If \p next is
    /// the link of a home server, its key is trusted from then on.
    void changeServer(const QString &previous, const QString &next);

    /// Ends all backoffs and syncs immediately. Saves, reconnections and retries do not need this.
    void syncNow();
    /// Downloads all records again and repairs the differences, for example after a backend has delivered
    /// invalid records. Unsynced changes are kept, and are sent afterward. Reports errors through failed().
    void repair();
    /// Suspends or resumes all background requests. The setting is not stored, and can be made before open().
    void setWorkingOffline(bool offline);

Q_SIGNALS:
    /// Emitted before the records of another account replace the current ones.
    void accountAboutToChange();
    /// Emitted after the account or its server address has changed.
    void accountChanged();
    void signedIn(); ///< Emitted after a successful sign-in, also if the account stays the same.
    /// Emitted if a function that signs in or out, or that moves, restores or removes data, has failed.
    void accountActionFailed(const daybook::Error &error);
    /// Emitted with AccountOptions::usesOwnTokens if syncing needs an access token: after open() and
    /// signInAs(), and after the server has rejected a token with 401. Respond to \p request now or later.
    void tokenRequested(const daybook::TokenRequest &request);
    /// Emitted after this object or syncing has changed the records \p ids, their sync state or their
    /// Record::references.
    void recordsChanged(const QList<daybook::RecordId> &ids);
    void reloaded();      ///< Emitted if any record of the current account may have changed.
    void statusChanged(); ///< Emitted if the sync status or the username may have changed.
    void countsChanged(); ///< Emitted if unsyncedCount() or one of the other counts may have changed.
    void undoChanged();   ///< Emitted if canUndo() or canRedo() may have changed.
    void undoFailed(const daybook::Error &error); ///< Emitted if undo() or redo() fails.
    void workingOfflineChanged(bool offline);
    /// Emitted after open() and after a change of the account if the snapshots have unsynced changes to
    /// \p count of its records that recover() could not save. The user may have discarded them after the
    /// snapshot, so ask before calling restoreLostRecords() or dismissLostRecords().
    void lostRecordsFound(qint64 count);
    /// Emitted when no change is ready or in flight and the pull has paused. Remaining changes wait for a
    /// backoff or for the user.
    void idle();
    /// Emitted if the file, a snapshot or the tokens cannot be accessed in the background. The library
    /// retries automatically.
    void failed(const daybook::Error &error);

private:
    Result<void> runTransaction(const std::function<Result<void>()> &work);

    std::unique_ptr<DatabaseInternals> d;
    std::unique_ptr<MaintenanceThread> m_maintenance;
};

} // namespace daybook
