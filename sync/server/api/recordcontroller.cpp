#include "sync/server/api/recordcontroller.h"

#include "sync/core/logging.h"
#include "sync/protocol/endpoints.h"
#include "sync/protocol/fieldcodec.h"
#include "sync/server/api/batch.h"
#include "sync/server/common/crypto.h"
#include "sync/server/common/onceresponder.h"
#include "sync/server/common/response.h"
#include "sync/testhooks/failpoint.h"

#include <QCryptographicHash>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds duplicateTimeout(2);

} // namespace

RecordController::RecordController(TransactionExecutor &executor, const Schema &schema,
                                   Authenticator &authenticator, const Clock &clock,
                                   IdempotencyGate::Retention retention, Metrics &metrics, TimerThread &timer,
                                   ChangeFeed &changes)
    : m_executor(executor),
      m_schema(schema),
      m_authenticator(authenticator),
      m_clock(clock),
      m_retention(retention),
      m_metrics(metrics),
      m_timer(timer),
      m_changes(changes)
{
}

void RecordController::respondIfAuthenticated(const ServerRequest &request,
                                              const ResponseFactory &makeResponse, ResponseCallback respond)
{
    const auto handler = [makeResponse](Transaction &, const Actor &) { return makeResponse(); };
    m_executor.read(
        makeTask(m_authenticator.withAuthAndRateLimit(request, {AccountHeader::Required}, handler),
                 std::move(respond)));
}

ResponseCallback RecordController::trackInFlight(const QByteArrayList &ids, const ServerRequest &request,
                                                 const ResponseFactory &inProgress, ResponseCallback respond)
{
    const QByteArray account = request.headerValues(header::account).value(0);
    QByteArrayList keys;
    for (const QByteArray &id : ids)
        keys.append(account + ' ' + id);
    const QByteArrayList newKeys = m_inFlight.add(keys);
    if (newKeys.isEmpty() && !keys.isEmpty())
        respond = withTimeout(request, inProgress, std::move(respond));
    return [this, account, newKeys, respond = std::move(respond)](ServerResponse response) {
        m_inFlight.remove(newKeys);
        if (response.status < 300) // A failed request changed nothing, and its account header is unverified.
            m_changes.notifyChanged(account);
        respond(std::move(response));
    };
}

ResponseCallback RecordController::withTimeout(const ServerRequest &request,
                                               const ResponseFactory &timeoutResponse,
                                               ResponseCallback respond)
{
    const auto responder = std::make_shared<OnceResponder>(std::move(respond));
    const auto onTimeout =
        std::make_shared<const std::function<void()>>([this, request, timeoutResponse, responder] {
            if (!responder->hasResponded())
                respondIfAuthenticated(request, timeoutResponse, [responder](ServerResponse response) {
                    responder->respond(std::move(response));
                });
        });
    // A weak pointer lets a completed request be freed before the timer fires.
    m_timer.schedule(duplicateTimeout, [weak = std::weak_ptr(onTimeout)] {
        if (const auto callback = weak.lock())
            (*callback)();
    });
    return [responder, onTimeout](ServerResponse response) { responder->respond(std::move(response)); };
}

// Parse errors are reported only after authentication, so that an unauthenticated client always gets 401.
void RecordController::handleOperation(OperationType type, const Route &route, const ServerRequest &request,
                                       ResponseCallback callback)
{
    ResponseCallback respond = [this, type, callback = std::move(callback)](ServerResponse response) {
        m_metrics.recordOperation(type, response);
        callback(std::move(response));
    };
    Decoded<RecordOperation> parsed = parseRecordOperation(route.collection, type, route.recordId, request);
    if (const auto *problem = std::get_if<Problem>(&parsed))
        return respondIfAuthenticated(
            request, [problem = *problem] { return problemResponse(problem); }, std::move(respond));
    const auto operation = std::make_shared<RecordOperation>(std::get<RecordOperation>(std::move(parsed)));
    const auto execute = [this, operation](Transaction &transaction, const Actor &actor) {
        return gate(transaction, actor).execute(*operation).response;
    };
    ResponseCallback onCommitted = [operation, respond = std::move(respond)](ServerResponse response) {
        failpoint(Failpoint::ServerCommitted);
        qCDebug(lcServer) << name(operation->request.type) << response.status << "key"
                          << shortHash(operation->id);
        respond(std::move(response));
    };
    submitWrite(request, m_authenticator.withAuthAndRateLimit(request, {AccountHeader::Required}, execute),
                trackInFlight({operation->id}, request, inProgressResponse, std::move(onCommitted)));
}

void RecordController::handleBatch(const ServerRequest &request, ResponseCallback respond)
{
    Decoded<Batch> parsed = Batch::parse(m_schema, request);
    if (const auto *problem = std::get_if<Problem>(&parsed))
        return respondIfAuthenticated(
            request, [problem = *problem] { return problemResponse(problem); }, std::move(respond));
    const auto batch = std::make_shared<const Batch>(std::get<Batch>(std::move(parsed)));
    const auto results = std::make_shared<std::vector<std::pair<OperationType, ServerResponse>>>();
    const auto execute = [this, batch, results](Transaction &transaction, const Actor &actor) {
        results->clear(); // The transaction may be retried.
        return batch->execute(
            transaction, [&] { return gate(transaction, actor); },
            [&] { return m_authenticator.checkRateLimit(transaction, actor); },
            [&results](OperationType type, const ServerResponse &response) {
                results->emplace_back(type, response);
            });
    };
    ResponseCallback onCommitted = [respond = std::move(respond)](ServerResponse response) {
        failpoint(Failpoint::ServerCommitted);
        respond(std::move(response));
    };
    const auto inProgress = [batch] { return batch->respondToAll(inProgressResponse()); };
    const auto recordMetrics = [this, results,
                                next = trackInFlight(batch->operationIds(), request, inProgress,
                                                     std::move(onCommitted))](ServerResponse response) {
        for (const auto &[type, operationResponse] : *results)
            if (response.status == 200)
                m_metrics.recordOperation(type, operationResponse);
        next(std::move(response));
    };
    submitWrite(request, m_authenticator.withAuth(request, {AccountHeader::Required}, execute),
                recordMetrics);
}

void RecordController::handleDraft(const DraftDecoder &decode, const ServerRequest &request,
                                   ResponseCallback respond)
{
    const auto unsupported = checkJsonContent(request);
    const auto accountId = std::make_shared<QByteArray>();
    const auto execute = [this, accountId, key = parseIdempotencyKey(request),
                          draft = unsupported ? *unsupported : decode(request.body)](Transaction &transaction,
                                                                                     const Actor &actor) {
        for (const Problem *problem : {std::get_if<Problem>(&key), std::get_if<Problem>(&draft)})
            if (problem != nullptr)
                return problemResponse(*problem);
        *accountId = actor.account.accountId.toLatin1();
        return executeDraft(transaction, actor, std::get<QByteArray>(key), std::get<RecordDraft>(draft));
    };
    const auto onCommitted = [this, accountId, respond = std::move(respond)](ServerResponse response) {
        failpoint(Failpoint::ServerCommitted);
        m_metrics.recordOperation(OperationType::Create, response);
        if (response.status < 300)
            m_changes.notifyChanged(*accountId);
        respond(std::move(response));
    };
    submitWrite(request,
                m_authenticator.withAuthAndRateLimit(request, {AccountHeader::Optional, AccessScope::AddOnly},
                                                     execute),
                onCommitted);
}

ServerResponse RecordController::executeDraft(Transaction &transaction, const Actor &actor,
                                              const QByteArray &key, const RecordDraft &draft) const
{
    // Two sensors may both use the date as their key. The separator is not a valid character in a key, so a
    // token cannot address the operations of devices either.
    const QByteArray operationId = shortHash(actor.sessionName.toUtf8()) + '#' + key;
    // If the server loses the record in a rollback, a device uploads it again. A retry must get the same ID.
    const RecordId recordId(QUuid::createUuidV5(QUuid(actor.account.accountId), operationId));
    RecordOperation operation{
        .id = operationId,
        .collection = draft.collection,
        .request = {.id = recordId},
        .fingerprint = QCryptographicHash::hash(encodeFields(draft.requested), QCryptographicHash::Sha256)};
    RecordRepository records(transaction, m_schema, actor.id);
    // Unless the gate replays the response, this problem avoids a conflict that would reveal the record.
    if (records.find(recordId))
        return gate(transaction, actor)
            .execute(operation, Problem{ProblemCode::OperationResultExpired,
                                        u"A reading with this Idempotency-Key was already "
                                        "added. Use a new key for a new reading."_s})
            .response;
    const Decoded<CompletedDraft> completed = draft.complete(
        {m_clock.now(), actor.timeZone, [&records](const QString &name) { return records.all(name); },
         actor.account.accountId, actor.sessionName,
         [&](const QString &field, const QString &text) {
             return records.containsText(draft.collection.name, field, text);
         }});
    // A retry is replayed even if the draft can no longer be completed.
    if (const auto *problem = std::get_if<Problem>(&completed))
        return gate(transaction, actor).execute(operation, *problem).response;
    operation.request.fields = std::get<CompletedDraft>(completed).fields;
    const ServerResponse response =
        gate(transaction, actor)
            .execute(operation, checkRecordRequest(draft.collection, operation.request))
            .response;
    for (const Record &companion : std::get<CompletedDraft>(completed).companions) {
        records.lock();
        if (records.find(recordId) && !records.find(companion.id))
            gate(transaction, actor)
                .execute({.id = operationId + '#' + companion.id.toString().toLatin1(),
                          .collection = companion.collection,
                          .request = {.id = companion.id, .fields = companion.fields},
                          .fingerprint = operation.fingerprint});
    }
    return response;
}

/// Queues \p handler so that writes with the same access token run in arrival order.
void RecordController::submitWrite(const ServerRequest &request, TransactionalHandler handler,
                                   ResponseCallback respond)
{
    TransactionExecutor::Task task = makeTask(std::move(handler), std::move(respond));
    task.serialKey = "token " + bearerToken(request).toLatin1();
    m_executor.write(std::move(task));
}

void RecordController::handleRead(const Route &route, const ServerRequest &request, ResponseCallback respond)
{
    const auto handler = [this, route](Transaction &transaction, const Actor &actor) {
        return readRecord(RecordRepository(transaction, m_schema, actor.id), route.collection,
                          route.recordId);
    };
    m_executor.read(makeTask(m_authenticator.withAuthAndRateLimit(
                                 request, {AccountHeader::Optional, AccessScope::ReadOnly}, handler),
                             std::move(respond)));
}

void RecordController::handleReceipt(const ServerRequest &request, ResponseCallback respond)
{
    submitGateCall(&IdempotencyGate::receipt, AccountHeader::Optional, request, std::move(respond));
}

void RecordController::handleWithdraw(const ServerRequest &request, ResponseCallback respond)
{
    submitGateCall(&IdempotencyGate::withdraw, AccountHeader::Required, request, std::move(respond));
}

/// Runs \p call as a write, after the queued writes with the same access token, so that an in-flight
/// operation is not reported as unknown.
void RecordController::submitGateCall(GateCall call, AccountHeader accountHeader,
                                      const ServerRequest &request, ResponseCallback respond)
{
    const Decoded<QByteArray> key = parseIdempotencyKey(request);
    const auto handler = [this, call, key](Transaction &transaction, const Actor &actor) {
        if (const auto *problem = std::get_if<Problem>(&key))
            return problemResponse(*problem);
        return (gate(transaction, actor).*call)(std::get<QByteArray>(key));
    };
    submitWrite(request, m_authenticator.withAuthAndRateLimit(request, {accountHeader}, handler),
                std::move(respond));
}

} // namespace daybook::server
