#pragma once

#include "app/cli/authcommands.h"
#include "sync/client/syncservice.h"

#include <QJsonArray>

namespace daybook {

class AccountStore;
struct QueueSummary;

/// `sync`: ends every wait, sends what is ready and ends when nothing is left to do now.
class SyncCommand final : public NetworkCommand
{
    Q_OBJECT

public:
    SyncCommand(const Arguments &arguments, const DataFolder &folder, Clock &clock, Random &random);
    ~SyncCommand() override;

    void start() override;

private:
    void takeHit(const FaultHit &hit);
    void end();
    ExitCode tell(const SyncFacts &facts);
    void print(const QueueSummary &summary, const SyncFacts &facts) const;

    const Arguments &m_arguments;
    const DataFolder &m_folder;
    Clock &m_clock;
    Random &m_random;
    std::unique_ptr<AccountStore> m_store;
    std::unique_ptr<SyncService> m_service;
    QJsonArray m_hits;
    std::optional<Error> m_storeError;
    bool m_ended = false;
};

} // namespace daybook
