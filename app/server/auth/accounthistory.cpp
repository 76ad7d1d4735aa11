#include "app/server/auth/accounthistory.h"

#include "app/server/common/response.h"
#include "app/server/storage/accountstate.h"
#include "sync/internal/protocol/endpoints.h"

#include <QRandomGenerator>

#include <limits>

namespace daybook::server {

using namespace Qt::StringLiterals;

Checkpoint AccountHistory::current()
{
    Checkpoint checkpoint;
    if (Rows rows = m_transaction.execute(
            "SELECT last_change, coalesce((SELECT tag FROM history h WHERE h.actor_id = ?"
            " AND change_number = last_change), 0) FROM account_state WHERE actor_id = ?",
            {m_actorId, m_actorId});
        rows.next())
        checkpoint = {rows.integer(0), rows.integer(1)};
    else if (!AccountState::create(m_transaction, m_actorId))
        return {};
    if (!checkpoint.isNull())
        return checkpoint;
    if (!m_transaction.isWritable()) {
        m_transaction.restartAsWrite();
        return {};
    }
    // The system generator has no state that the snapshot of a virtual machine could repeat.
    const qint64 tag = QRandomGenerator::system()->bounded(qint64(1), std::numeric_limits<qint64>::max());
    // Two requests can append the first checkpoint of an account concurrently. Both must get the same tag.
    Rows rows = m_transaction.execute("INSERT INTO history VALUES (?, ?, ?) ON CONFLICT (actor_id, "
                                      "change_number) DO UPDATE SET tag = history.tag RETURNING tag",
                                      {m_actorId, checkpoint.number, tag});
    return {checkpoint.number, rows.next() ? rows.integer(0) : 0};
}

bool AccountHistory::contains(const Checkpoint &checkpoint) const
{
    return m_transaction
        .execute("SELECT 1 FROM history WHERE actor_id = ? AND change_number = ? AND tag = ?",
                 {m_actorId, checkpoint.number, checkpoint.tag})
        .next();
}

std::optional<ServerResponse> AccountHistory::checkRequest(const ServerRequest &request) const
{
    const QByteArrayList values = request.headerValues(header::checkpoint);
    if (values.isEmpty())
        return std::nullopt;
    std::optional<QList<Checkpoint>> lost = decodeCheckpoints(values.join(','));
    if (!lost)
        return problemResponse({ProblemCode::MalformedRequest,
                                u"Daybook-Checkpoint must list 1 to %1 checkpoints from earlier "
                                "responses, separated by commas."_s.arg(maxCheckpointsPerRequest)});
    lost->removeIf([this](const Checkpoint &checkpoint) { return contains(checkpoint); });
    if (lost->isEmpty())
        return std::nullopt;
    ServerResponse response = problemResponse(
        {ProblemCode::HistoryDiverged,
         u"The server has lost changes that this client has seen. Compare all records again."_s});
    response.headers.emplaceBack(header::lostCheckpoints, encodeCheckpoints(*lost));
    return response;
}

} // namespace daybook::server
