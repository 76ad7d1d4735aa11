#include "app/server/api/recordcontroller.h"

#include "app/server/api/batch.h"
#include "app/server/common/crypto.h"
#include "app/server/common/onceresponder.h"
#include "app/server/common/response.h"
#include "sync/internal/logging.h"
#include "sync/internal/protocol/endpoints.h"
#include "sync/internal/protocol/fieldcodec.h"
#include "sync/internal/testhooks/failpoint.h"

#include <DaybookSync/FieldsJson>

#include <QCryptographicHash>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds duplicateTimeout(2);

/// Starts the operation IDs of all phones, so that they outlive a pairing. No key can contain `#`.
constexpr const char *phoneKeyPrefix = "phone#";

/// Returns the ID of the record that a phone calls \p phoneId. The function is one-way, so a phone can
/// address only its own records. This needs no state that a rollback or a new pairing could lose.
///
/// An entry that the phone has moved from a lost account keeps its ID, as it does when a computer moves it.
RecordId recordIdForPhone(const Actor &actor, const QUuid &originAccount, const RecordId &phoneId)
{
    return RecordId(
        QUuid::createUuidV5(originAccount.isNull() ? QUuid(actor.account.accountId) : originAccount,
                            QByteArray(phoneKeyPrefix + phoneId.toString().toLatin1())));
}

QUuid originAccountIn(const ServerRequest &request)
{
    return QUuid::fromString(QLatin1StringView(request.headerValues(header::originAccount).value(0)));
}

QByteArray contentHash(const Fields &fields)
{
    return QCryptographicHash::hash(encodeFields(fields), QCryptographicHash::Sha256);
}

/// Returns the operation for \p draft, without its fields.
RecordOperation draftOperation(const Actor &actor, const QByteArray &key, const RecordDraft &draft)
{
    RecordOperation operation{.id = key,
                              .collection = draft.collection,
                              .request = {.id = draft.id},
                              .fingerprint = contentHash(draft.requested)};
    switch (draft.origin) {
    case RecordDraft::Origin::Device: operation.fingerprint += entryRequestMark; break;
    case RecordDraft::Origin::Sensor:
        // Two sensors may both use the date as their key. The separator is not a valid character in a key, so
        // a token cannot address the operations of devices either.
        operation.id = shortHash(actor.sessionName.toUtf8()) + '#' + key;
        // If the server loses the record in a rollback, a device uploads it again. A retry must get the same
        // ID.
        operation.request.id = RecordId(QUuid::createUuidV5(QUuid(actor.account.accountId), operation.id));
        break;
    case RecordDraft::Origin::Phone:
        operation.id = phoneKeyPrefix + key;
        operation.request.id =
            draft.sharedId.isNull() ? recordIdForPhone(actor, draft.originAccount, draft.id) : draft.sharedId;
        break;
    }
    return operation;
}

bool isIdTaken(const RecordRepository &records, const RecordOperation &creation)
{
    const std::optional<StoredRecord> record = records.find(creation.request.id);
    return record && !(record->deleted && creation.restoresTombstone);
}

/// Returns the RecordDraft::sharedId that the parameters `rule` and `period` of \p request name, or null.
RecordId sharedIdIn(const ServerRequest &request)
{
    const QUrlQuery query(QUrl::fromEncoded(request.target));
    const std::optional<RecordId> rule = RecordId::fromString(query.queryItemValue(u"rule"_s));
    const QString period = query.queryItemValue(u"period"_s);
    return rule && isPeriodName(period) ? RecordId(QUuid::createUuidV5(rule->uuid(), period)) : RecordId();
}

/// Returns the hashes of the contents that the phone has written, as far as \p request lists them.
QByteArrayList knownHashesIn(const ServerRequest &request)
{
    QByteArrayList hashes;
    for (const QByteArray &digits : request.headerValues(header::contentHash).join(',').split(','))
        hashes += QByteArray::fromHex(digits);
    return hashes;
}

/// Returns the reason why a phone cannot edit or delete \p record, if any. The problem does not reveal the
/// record.
std::optional<Problem> checkPhoneChange(const std::optional<StoredRecord> &record,
                                        const QByteArrayList &knownHashes)
{
    if (!record)
        return Problem{ProblemCode::EntryNotFound, u"The entry does not exist."_s};
    if (record->deleted)
        return Problem{ProblemCode::EntryDeleted, u"The entry has been deleted."_s};
    // After a rollback, another device may have uploaded the same content.
    if (record->lastOperationId.startsWith(phoneKeyPrefix) ||
        knownHashes.contains(contentHash(record->resource.fields)))
        return std::nullopt;
    return Problem{ProblemCode::VersionConflict, u"Another device has changed the entry. Change it there."_s};
}

} // namespace

RecordController::RecordController(TransactionExecutor &executor, const Schema &schema,
                                   Authenticator &authenticator, const Clock &clock,
                                   IdempotencyGate::Retention retention, qint64 quotaBytes,
                                   OperationCheck check, Metrics &metrics, TimerThread &timer,
                                   ChangeFeed &changes)
    : m_executor(executor),
      m_schema(schema),
      m_authenticator(authenticator),
      m_clock(clock),
      m_retention(retention),
      m_quotaBytes(quotaBytes),
      m_check(check),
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
    if (!parsed)
        return respondIfAuthenticated(
            request, [problem = parsed.error()] { return problemResponse(problem); }, std::move(respond));
    const auto operation = std::make_shared<RecordOperation>(*std::move(parsed));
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
    if (!parsed)
        return respondIfAuthenticated(
            request, [problem = parsed.error()] { return problemResponse(problem); }, std::move(respond));
    const auto batch = std::make_shared<const Batch>(*std::move(parsed));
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

void RecordController::handleDraft(const DraftDecoder &decode, AccessRule rule, const ServerRequest &request,
                                   ResponseCallback respond, const RecordId &editedPhoneId)
{
    if (!decode)
        return respond(unknownPathResponse());
    const auto unsupported = checkJsonContent(request);
    Decoded<RecordDraft> decoded = unsupported ? *unsupported : decode(request.body);
    if (decoded)
        decoded->originAccount = originAccountIn(request);
    const bool isEdit = !editedPhoneId.isNull();
    if (isEdit && decoded && decoded->id != editedPhoneId)
        decoded = validationFailed({{u"/id"_s, u"must be the ID in the path"_s}});
    const auto execute = [this, decoded, isEdit, knownHashes = knownHashesIn(request)](
                             Transaction &transaction, const Actor &actor, const QByteArray &key) {
        if (!decoded)
            return problemResponse(decoded.error());
        const RecordDraft &draft = *decoded;
        ServerResponse response = isEdit ? executePhoneEdit(transaction, actor, key, draft, knownHashes)
                                         : executeDraft(transaction, actor, key, draft);
        const auto record = decodeRecord(draft.collection, response.body);
        if (record && draft.origin == RecordDraft::Origin::Phone)
            response.headers.emplaceBack(header::contentHash, contentHash(record->fields).toHex());
        if (record)
            response.body = draft.encodeResponse(*record);
        return response;
    };
    submitKeyedWrite(isEdit ? OperationType::Update : OperationType::Create, rule, request, execute,
                     std::move(respond));
}

void RecordController::handlePhoneRead(const PhoneReader &read, const ServerRequest &request,
                                       ResponseCallback respond)
{
    if (!read)
        return respond(unknownPathResponse());
    const QUrlQuery query(QUrl::fromEncoded(request.target));
    const auto isWrite = std::make_shared<bool>(false);
    const auto handler = [this, read, query, isWrite](Transaction &transaction, const Actor &actor) {
        // Authentication can restart the task as a write, for which the writes of other accounts would wait.
        *isWrite = transaction.isWritable();
        if (*isWrite)
            return ServerResponse{};
        if (const auto rejection = m_authenticator.checkRateLimit(transaction, actor))
            return *rejection;
        const RecordRepository records(transaction, m_schema, actor.id);
        const SeriesReader series(transaction, actor.id);
        DraftContext context = draftContext(records, actor);
        context.series = &series;
        const Decoded<QByteArray> body = read(context, query);
        return body ? jsonResponse(200, *body) : problemResponse(body.error());
    };
    const auto finish = [this, read, request, isWrite,
                         respond = std::move(respond)](ServerResponse response) {
        if (*isWrite && response.status == 200)
            return handlePhoneRead(read, request, respond);
        respond(std::move(response));
    };
    m_executor.read(makeTask(m_authenticator.withAuth(request, phoneAccess, handler), finish));
}

void RecordController::handlePhoneDeletion(const RecordId &phoneId, const ServerRequest &request,
                                           ResponseCallback respond)
{

    const auto execute = [this, phoneId, sharedId = sharedIdIn(request),
                          originAccount = originAccountIn(request), knownHashes = knownHashesIn(request)](
                             Transaction &transaction, const Actor &actor, const QByteArray &key) {
        const RecordId id = sharedId.isNull() ? recordIdForPhone(actor, originAccount, phoneId) : sharedId;
        RecordRepository records(transaction, m_schema, actor.id);
        records.lock();
        const std::optional<StoredRecord> record = records.find(id);
        RecordOperation operation{.id = phoneKeyPrefix + key,
                                  .collection = {},
                                  .request = {.type = OperationType::Delete, .id = id},
                                  .fingerprint = tokenHash(id.toString())};
        if (record) {
            operation.collection = record->collection;
            operation.expectedVersion = record->resource.version;
        }
        return gate(transaction, actor).execute(operation, checkPhoneChange(record, knownHashes)).response;
    };
    submitKeyedWrite(OperationType::Delete, phoneAccess, request, execute, std::move(respond));
}

void RecordController::submitKeyedWrite(OperationType type, AccessRule rule, const ServerRequest &request,
                                        KeyedHandler handler, ResponseCallback respond)
{
    const auto accountId = std::make_shared<QByteArray>();
    const auto execute = [accountId, key = parseIdempotencyKey(request),
                          handler = std::move(handler)](Transaction &transaction, const Actor &actor) {
        if (!key)
            return problemResponse(key.error());
        *accountId = actor.account.accountId.toLatin1();
        return handler(transaction, actor, *key);
    };
    const auto onCommitted = [this, type, accountId, respond = std::move(respond)](ServerResponse response) {
        failpoint(Failpoint::ServerCommitted);
        m_metrics.recordOperation(type, response);
        if (response.status < 300)
            m_changes.notifyChanged(*accountId);
        respond(std::move(response));
    };
    submitWrite(request, m_authenticator.withAuthAndRateLimit(request, rule, execute), onCommitted);
}

DraftContext RecordController::draftContext(const RecordRepository &records, const Actor &actor) const
{
    const auto find = [&records](const RecordId &id) -> std::optional<Record> {
        const std::optional<StoredRecord> stored = records.find(id);
        if (!stored || stored->deleted)
            return std::nullopt;
        return stored->toRecord();
    };
    const bool isPhone = actor.scope == AccessScope::Phone;
    return {.now = m_clock.now(),
            .timeZone = actor.timeZone,
            .records = [&records](const QString &name) { return records.all(name); },
            .latest = std::bind_front(&RecordRepository::latest, &records),
            .record = find,
            .accountId = actor.account.accountId,
            .sender = actor.sessionName,
            .isApiToken = actor.scope == AccessScope::AddOnly,
            .grants = isPhone ? std::optional(actor.grants) : std::nullopt};
}

ServerResponse RecordController::executeDraft(Transaction &transaction, const Actor &actor,
                                              const QByteArray &key, const RecordDraft &draft) const
{
    RecordOperation operation = draftOperation(actor, key, draft);
    operation.restoresTombstone = !draft.sharedId.isNull();
    RecordRepository records(transaction, m_schema, actor.id);
    records.lock();
    if (draft.equivalentRequests) {
        for (const QList<Fields> requests = draft.equivalentRequests(draftContext(records, actor));
             const Fields &request : requests)
            operation.equivalentFingerprints += contentHash(request);
    }
    // Unless the gate replays the response, this problem avoids a conflict that would reveal the record.
    if (draft.origin != RecordDraft::Origin::Device && isIdTaken(records, operation))
        return gate(transaction, actor)
            .execute(operation, Problem{ProblemCode::OperationResultExpired,
                                        u"A reading with this Idempotency-Key was already "
                                        "added. Use a new key for a new reading."_s})
            .response;
    // A full account gets a replay or an error, so reading its definitions would be wasted.
    if (quotaOf(actor) > 0 && records.storedBytes() >= quotaOf(actor))
        return gate(transaction, actor).execute(operation).response;
    const Decoded<CompletedDraft> completed = draft.complete(draftContext(records, actor));
    // A retry is replayed even if the draft can no longer be completed.
    if (!completed)
        return gate(transaction, actor).execute(operation, completed.error()).response;
    operation.request.fields = completed->fields;
    return executeWithCompanions(transaction, actor, operation, completed->companions);
}

ServerResponse RecordController::executePhoneEdit(Transaction &transaction, const Actor &actor,
                                                  const QByteArray &key, const RecordDraft &draft,
                                                  QByteArrayList knownHashes) const
{
    RecordOperation operation = draftOperation(actor, key, draft);
    operation.request.type = OperationType::Update;
    RecordRepository records(transaction, m_schema, actor.id);
    records.lock();
    const Decoded<CompletedDraft> completed = draft.complete(draftContext(records, actor));
    if (!completed)
        return gate(transaction, actor).execute(operation, completed.error()).response;
    operation.request.fields = completed->fields;
    knownHashes += contentHash(completed->fields); // The first response may have been lost.
    const std::optional<StoredRecord> record = records.find(operation.request.id);
    if (const auto problem = checkPhoneChange(record, knownHashes))
        return gate(transaction, actor).execute(operation, problem).response;
    operation.expectedVersion = record->resource.version;
    return executeWithCompanions(transaction, actor, operation, completed->companions);
}

ServerResponse RecordController::executeWithCompanions(Transaction &transaction, const Actor &actor,
                                                       const RecordOperation &operation,
                                                       const QList<Record> &companions) const
{
    const OperationResult result =
        gate(transaction, actor)
            .execute(operation, checkRecordRequest(operation.collection, operation.request));
    if (result.changeNumber != 0) {
        for (const Record &companion : companions)
            writeCompanion(transaction, actor, operation, companion);
    }
    return result.response;
}

void RecordController::writeCompanion(Transaction &transaction, const Actor &actor,
                                      const RecordOperation &cause, const Record &companion) const
{
    RecordOperation operation{.id = cause.id + '#' + companion.id.toString().toLatin1(),
                              .collection = companion.collection,
                              .request = {.id = companion.id, .fields = companion.fields},
                              .fingerprint = cause.fingerprint};
    if (const auto stored = RecordRepository(transaction, m_schema, actor.id).find(companion.id)) {
        operation.request.type = OperationType::Update;
        operation.expectedVersion = stored->resource.version;
    }
    // No quota applies, because the record that was just added is incomplete without its companions.
    IdempotencyGate(transaction, m_schema, actor.id, m_clock.now(), m_retention, 0).execute(operation);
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
        if (!key)
            return problemResponse(key.error());
        return (gate(transaction, actor).*call)(*key);
    };
    submitWrite(request, m_authenticator.withAuthAndRateLimit(request, {accountHeader}, handler),
                std::move(respond));
}

} // namespace daybook::server
