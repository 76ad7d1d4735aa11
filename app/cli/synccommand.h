#pragma once

#include "app/cli/authcommands.h"
#include "sync/client/syncservice.h"

#include <QJsonArray>

namespace daybook {

class EntryStore;
struct QueueSummary;

/// `sync`: ends every wait, sends what is ready and ends when nothing is left to do now.
class SyncCommand final : public NetworkCommand
{
    Q_OBJECT

public:
    SyncCommand(const Arguments &arguments, const ProfilePaths &folder, Clock &clock, Random &random);
    ~SyncCommand() override;

    void start() override;

private:
    void takeHit(const FaultHit &hit);
    void result();
    ExitCode tell(const ServiceStatus &facts);
    void print(const QueueSummary &summary, const ServiceStatus &facts) const;

    const Arguments &m_arguments;
    const ProfilePaths &m_folder;
    Clock &m_clock;
    Random &m_random;
    std::unique_ptr<EntryStore> m_store;
    std::unique_ptr<SyncService> m_service;
    QJsonArray m_hits;
    std::optional<Error> m_storeError;
    bool m_ended = false;
};

} // namespace daybook
