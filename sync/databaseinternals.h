#pragma once

#include <DaybookSync/AccountManager>
#include <DaybookSync/Database>
#include <DaybookSync/HttpExchange>
#include <DaybookSync/RecordStore>
#include <DaybookSync/ServiceStatus>

#include <QObject>

#include <memory>

namespace daybook {

/// Owns the store, the account manager and the sync service of a Database, and switches them to the current
/// account. Daybook's programs and the library's models use this interface, which is not stable.
class DAYBOOKSYNC_EXPORT DatabaseInternals final : public QObject
{
    Q_OBJECT

public:
    using StoreFactory = std::function<Result<std::unique_ptr<RecordStore>>(const DatabaseHandle &)>;

    struct Options
    {
        AccountOptions accounts = {};
        DatabaseOptions::SyncMode syncMode = DatabaseOptions::SyncMode::Continuous;
        /// If set, replaces RecordStore::open(), so that store() can return a subclass.
        StoreFactory storeFactory = {};
        /// If set, the database becomes a second device of the account of this open database. It shares the
        /// owner's options and session, so it needs no password, and a sign-out would affect both.
        const Database *sessionOwner = nullptr;
    };

    explicit DatabaseInternals(Database &database);
    ~DatabaseInternals() override;

    /// Works like Database::open(), but the caller must resume removals and write the snapshots.
    Result<void> open(const QString &path, const Schema &schema, const Options &options);
    /// Opens only the store of \p handle. The account manager stays closed.
    Result<void> openStore(const DatabaseHandle &handle);
    bool isOpen() const;
    Result<void> reload(); ///< see Database::reload()
    /// Emits Database::reloaded() and sends the new changes, after another thread has written.
    void reloadRecords();

    /// Returns the records of the current account. The reference is valid until the next
    /// Database::accountChanged() has been delivered. The database must be open.
    RecordStore &store() const;
    /// Returns the manager of this database. Its functions fail until the database is open.
    AccountManager &accounts() const;
    /// Returns the current account, or a default-constructed value if the database is not open.
    Account account() const;
    Result<void> signOut(); ///< calls AccountManager::signOut() for the current account
    /// Returns the state of syncing, or a default-constructed value for the local-only account.
    ServiceStatus status() const;
    void syncNow();
    bool isWorkingOffline() const;
    void setWorkingOffline(bool offline);

    /// Returns the records for which a RecordEditor has unsaved changes.
    QList<Record> editedRecords() const;
    /// Sets the \p record for which \p editor has unsaved changes, if any.
    void setEditedRecord(const QObject *editor, const std::optional<Record> &record);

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
    void editEnded();         ///< Emitted if editedRecords() may have lost a record.
    void inspectionChanged(); ///< Emitted after setFaults() or setSingleStepping().
    /// Emitted for each fault that is applied to a request.
    void faultHit(const daybook::FaultHit &hit);
    void trafficChanged();

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace daybook
