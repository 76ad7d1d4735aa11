#pragma once

#include "app/profile/profilepaths.h"
#include "models/items/entrytablemodel.h"
#include "models/store/entrystore.h"
#include "sync/client/auth/credentialstore.h"
#include "sync/client/syncservice.h"
#include "ui/presentation/viewstate.h"

#include <QObject>
#include <QTimer>

#include <memory>

namespace daybook {

/// All that lives while one account is current: its store, its model, its sync service (none for the
/// local-only account). Its end is the sign-out: the service stops without waiting for the network, then
/// model and store go.
/// **Thread:** the window's.
class AccountSession final : public QObject
{
    Q_OBJECT

public:
    /// Nothing is sent before startService(). \p clock and \p random must outlive the session.
    static Result<std::unique_ptr<AccountSession>> open(const ProfilePaths &paths, const Account &account,
                                                        const CredentialScope &credentials, Clock &clock,
                                                        Random &random);
    ~AccountSession() override;

    /// Once, when the session before this one is closed; nothing for the local-only account.
    void startService(const ProfilePaths &paths, bool workingOffline);

    const Account &account() const { return m_store->account(); }
    EntryStore &store() { return *m_store; }
    EntryTableModel &model() { return *m_model; }
    SyncService *service() { return m_service.get(); } ///< null for the local-only account
    /// The credentials that the service uses.
    const CredentialScope &credentials() const { return m_credentials; }
    /// What the window states beside the entries, read anew.
    ViewState viewState() const;
    /// Of the network lab; replaces all. They end with the session.
    void setFaults(const QList<Fault> &faults);

    /// Something else than store() changed the file, by default another program: reads what is shown again,
    /// and looks for work.
    void reload(AttemptTrigger trigger = AttemptTrigger::ExternalChange);

Q_SIGNALS:
    void entriesChanged(const QList<daybook::ClientEntryId> &ids); ///< by the person or by the service
    void viewStateChanged();
    void faultHit(const daybook::FaultHit &hit);
    void storeFailed(const daybook::Error &error); ///< to the service; what the person asks for is answered

private:
    AccountSession(std::unique_ptr<EntryStore> store, CredentialScope credentials, const Clock &clock);
    void scheduleViewStateChanged();

    CredentialScope m_credentials;
    std::unique_ptr<EntryStore> m_store;
    std::unique_ptr<EntryTableModel> m_model;
    std::unique_ptr<SyncService> m_service;
    QTimer m_viewStateTimer; ///< a drain changes facts far more often than people can read
};

} // namespace daybook
