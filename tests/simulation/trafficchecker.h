#pragma once

#include "tests/simulation/device.h"
#include "tests/simulation/expectedstate.h"
#include "tests/simulation/trace.h"

namespace daybook {

/// Sees everything that goes between the computers and the server, and knows what must never happen there.
class Witness
{
public:
    Witness(Story &story, Ledger &ledger, Coverage &coverage);

    /// \p computer must outlive the last thing that happens.
    void watch(Computer &computer) { m_computers.push_back(&computer); }

    /// A device that is not watched changed an entry from \p before to \p after; empty: deleted it.
    void noteElsewhere(Owner owner, const ClientEntryId &id, const EntryFields &before,
                       const std::optional<EntryFields> &after);
    /// What is on the server by now, as \p after, is not what an editor still shows, \p before.
    /// Who wrote it has seen it; null: a device that is not watched.
    void noteUnseen(const ClientEntryId &id, const EntryFields &before,
                    const std::optional<EntryFields> &after, const Computer *writer = nullptr);
    /// Nothing newer than \p fields is known to be on the server.
    bool isLatest(const ClientEntryId &id, const EntryFields &fields) const;
    /// The computer has an older data folder: what it wrote since is foreign to it.
    void noteRestored(const Computer &computer);
    /// The server has an older database, without what was last done to the entry.
    void noteLostByServer(const ClientEntryId &id);
    void noteExecution(Owner owner, const QByteArray &key);
    /// \p underWay: how many wait for an answer to the operation.
    void noteSent(const Process &process, const TransportRequest &operation, int underWay);
    /// \p handle: what the process makes of it.
    void noteDelivery(const Process &process, const Delivery &delivery, const std::function<void()> &handle);

    QString nameOf(const Process &process) const;

private:
    struct Known
    {
        Computer &computer;
        Owner owner;
        Operation operation;
    };

    std::optional<Known> find(const QByteArray &key) const;
    void checkNothingUnseenIsLost(const Known &known);

    Story &m_story;
    Ledger &m_ledger;
    Coverage &m_coverage;
    std::vector<Computer *> m_computers;
    std::map<QByteArray, int> m_executions;       ///< how often each operation was executed
    std::map<ClientEntryId, QByteArray> m_latest; ///< operation of an entry that was executed
    /// What not everybody has seen of an entry, see partsOf(); null where there is nothing.
    struct Foreign
    {
        QString part;
        const Computer *writer = nullptr;
    };
    std::map<ClientEntryId, QList<Foreign>> m_foreign;
};

} // namespace daybook
