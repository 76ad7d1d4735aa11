#pragma once

#include "tests/simulation/coverage.h"
#include "tests/simulation/expectedstate.h"
#include "tests/simulation/fieldgenerator.h"
#include "tests/simulation/trace.h"

namespace daybook {

/// Checks that no device erases or reverts a field that it does not know, and that no merge group is mixed.
class FieldChecker
{
public:
    FieldChecker(const SimulatedServer &server, const FieldGenerator &generator, Trace &trace,
                 Coverage &coverage);

    /// Reads the server state of record \p id. Call this after a write from the external device.
    void recordServerState(const RecordId &id);
    /// Records that a rollback has changed record \p id on the server.
    void recordRollback(const RecordId &id);
    /// Checks that a user has entered the values of the merge group in \p fields together.
    void checkMergeGroup(const RecordId &id, const std::optional<Fields> &fields);
    /// Checks an outgoing operation that a device with the descriptor \p known has queued.
    void checkSent(const Operation &operation, const Collection &known);
    /// Checks the server state after the execution of an operation that a device with the descriptor \p known
    /// has queued.
    void checkExecution(const Operation &operation, const Collection &known);

private:
    using State = std::optional<Fields>; ///< Empty if the record is missing or deleted.

    /// The states that one record has had on the server.
    struct History
    {
        QList<State> states = {State()}; ///< Oldest first.
        bool wasRolledBack = false;

        QList<State> permittedSources() const;
    };

    const SimulatedServer &m_server;
    const FieldGenerator &m_generator;
    Trace &m_trace;
    Coverage &m_coverage;
    std::map<RecordId, History> m_histories;
};

} // namespace daybook
