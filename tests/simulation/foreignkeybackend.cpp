#include "tests/simulation/foreignkeybackend.h"

#include "tests/simulation/operationexchange.h"
#include "tests/simulation/release.h"
#include "tests/support/faketransport.h"

#include <QRegularExpression>

namespace daybook {

namespace {

/// Returns the targets of \p record. It does not use the library's functions, which are under test.
QList<RecordId> foreignKeysOf(const ServerSideRecord &record)
{
    QList<RecordId> ids;
    for (const Field &field : latestCollection(record.collection).fields) {
        if (!record.deleted && !field.target.isEmpty() && record.fields.contains(field.name))
            ids.append(RecordId::fromString(record.fields.get<QString>(field.name)).value());
    }
    return ids;
}

bool isLive(const ServerContent &content, const RecordId &id)
{
    return content.contains(id) && !content.value(id).deleted;
}

/// Compares the states around one request. The operations of a batch have no order, so a reference needs its
/// target in both states, and so does a reference that the batch removes.
QList<ForeignKeyBackend::Violation> findViolations(const ServerContent &before, const ServerContent &after)
{
    QList<ForeignKeyBackend::Violation> violations;
    for (const ServerSideRecord &record : after) {
        QList<RecordId> targets = foreignKeysOf(record);
        if (before.contains(record.id))
            targets += foreignKeysOf(before.value(record.id));
        for (const RecordId &target : std::as_const(targets)) {
            if (!isLive(before, target))
                violations.append({record.lastOperation, record.id, target, false});
            else if (!isLive(after, target) && target != record.id)
                violations.append({after.value(target).lastOperation, record.id, target, true});
        }
    }
    return violations;
}

} // namespace

ForeignKeyBackend::ForeignKeyBackend(SimulatedServer &server) : m_server(server)
{
    server.interceptRequest = [this](const TransportRequest &request) { return handleRequest(request); };
}

/// Spares most requests the backup. A deletion always gets it.
bool ForeignKeyBackend::isCertainlyValid(const TransportRequest &request) const
{
    static const QRegularExpression reference(
        QStringLiteral(R"re("(?:site|inspection|newest|neighbor)":"([^"]*)")re"));
    for (const auto operations = splitOperations(request); const TransportRequest &operation : operations) {
        if (operation.method == "DELETE")
            return false;
        for (const auto &match : reference.globalMatch(QString::fromUtf8(operation.body))) {
            if (!isLive(m_server.content(), RecordId::fromString(match.captured(1)).value()))
                return false;
        }
    }
    return true;
}

TransportReply ForeignKeyBackend::handleRequest(const TransportRequest &request)
{
    if (isCertainlyValid(request))
        return m_server.process(request);
    const SimulatedServer::Backup backup = m_server.backUp();
    TransportReply reply = m_server.process(request);
    const QList<Violation> violations = findViolations(backup.content, m_server.content());
    if (violations.isEmpty())
        return reply;
    m_server.restore(backup, false);
    for (const Violation &violation : violations)
        onViolation(violation);
    return problemReply(422, "VALIDATION_FAILED"); // The client splits a rejected batch.
}

} // namespace daybook
