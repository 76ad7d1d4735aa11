#pragma once

#include "tests/simulation/simulatedserver.h"

namespace daybook {

/// Makes a SimulatedServer reject each request after which a record would refer to a record that the server
/// lacks.
///
/// The server executes the request, and is rolled back after a violation. Replays, conflicts and all other
/// checks therefore take precedence, as they do in a database with foreign keys.
class ForeignKeyBackend
{
public:
    struct Violation
    {
        QByteArray key; ///< of the operation
        RecordId referrer;
        RecordId target;
        bool isDeletion =
            false; ///< true if the operation deletes the target, and false if it writes the referrer
    };

    explicit ForeignKeyBackend(SimulatedServer &server);
    Q_DISABLE_COPY_MOVE(ForeignKeyBackend)

    /// Called for each violation, after the rollback.
    std::function<void(const Violation &)> onViolation;

private:
    TransportReply handleRequest(const TransportRequest &request);
    bool isCertainlyValid(const TransportRequest &request) const;

    SimulatedServer &m_server;
};

} // namespace daybook
