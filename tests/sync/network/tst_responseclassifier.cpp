#include "sync/network/responseclassifier.h"

#include "sync/storage/queue/payload.h"
#include "tests/support/faketransport.h"
#include "tests/support/testentries.h"
#include "tests/support/testing.h"

namespace daybook::tst_responseclassifier {

using Kind = ClassifiedResponse::Kind;
using Headers = QList<std::pair<QByteArray, QByteArray>>;

namespace {

constexpr OperationType create = OperationType::Create;
constexpr OperationType update = OperationType::Update;
constexpr OperationType deletion = OperationType::Delete;

constexpr Instant now = fromEpochMilliseconds(1'768'291'200'000); // 2026-01-13T08:00:00Z
const RecordId entryId = *RecordId::fromString(u"11111111-1111-4111-8111-111111111111");
const RecordId otherId = *RecordId::fromString(u"22222222-2222-4222-8222-222222222222");

Operation makeTestOperation(OperationType type)
{
    SeededRandom random(1);
    const std::optional<Fields> fields = fieldsWith(0);
    return makeOperation(entryCollection(), type, entryId, type == deletion ? std::nullopt : fields,
                         type == create ? std::nullopt : std::optional<qint64>(3),
                         type == create ? std::nullopt : fields, random, now);
}

QByteArray entryBody(const RecordId &id, qint64 version)
{
    RecordResource entry;
    entry.id = id;
    entry.version = version;
    entry.fields = fieldsWith(0);
    return encodeRecord(entry);
}

TransportReply entryReply(int status, qint64 version, const char *tag, Headers headers = {})
{
    headers.emplaceBack("ETag", tag);
    return serverReply(status, entryBody(entryId, version), std::move(headers));
}

TransportReply withCurrent(ProblemCode code, qint64 version, bool deleted, const RecordId &id = entryId)
{
    Problem problem;
    problem.code = code;
    problem.current = CurrentRecord{id, version, deleted, fieldsWith(0), {}, {}};
    return serverReply(problem.status(), encodeProblem(problem));
}

TransportReply incompleteReply(TransportReply::Completion completion, int status = 0)
{
    TransportReply reply;
    reply.completion = completion;
    reply.status = status;
    return reply;
}

/// Removes the Daybook-Protocol header, so that the response appears to come from a proxy.
TransportReply withoutProtocol(TransportReply reply)
{
    reply.headers.removeIf([](const auto &line) { return line.first == "Daybook-Protocol"; });
    return reply;
}

struct Expected
{
    Kind kind;
    AttemptResult result;
    QString code = {};
    bool countsTowardBackoff = true;
    std::optional<Milliseconds> retryAfter = {};
    qint64 version = 0; ///< 0 if no server state is expected
    bool deleted = false;
    bool replayed = false;
};

QString code(ProblemCode code) { return problemInfo(code).name; }
QString code(QLatin1StringView clientCode) { return clientCode; }

Expected acknowledged(qint64 version, bool deleted = false, bool replayed = false)
{
    return {.kind = Kind::Acknowledged,
            .result = AttemptResult::Acknowledged,
            .version = version,
            .deleted = deleted,
            .replayed = replayed};
}

Expected alreadyDeleted(qint64 version)
{
    return {.kind = Kind::AlreadyDeleted,
            .result = AttemptResult::Acknowledged,
            .version = version,
            .deleted = true};
}

const Expected notReachable{Kind::NotReachable, AttemptResult::NotReachable, code(clientcode::notReachable),
                            false};
const Expected unexpected{Kind::Unexpected, AttemptResult::Unexpected, code(clientcode::unexpectedReply)};

Expected rejected(ProblemCode problem) { return {Kind::Rejected, AttemptResult::Rejected, code(problem)}; }

Expected conflict(ProblemCode problem, qint64 version, bool deleted = false)
{
    return {.kind = Kind::Conflict,
            .result = AttemptResult::Conflict,
            .code = code(problem),
            .version = version,
            .deleted = deleted};
}

Expected throttled(const QString &code, std::optional<Milliseconds> retryAfter = {})
{
    return {Kind::Throttled, AttemptResult::Deferred, code, true, retryAfter};
}

Expected sessionExpired(ProblemCode problem)
{
    return {Kind::SessionExpired, AttemptResult::AuthenticationFailed, code(problem), false};
}

} // namespace

class TestResponseClassifier : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void classifiesOperationResponse_data();
    void classifiesOperationResponse();
    void blankedReplayKeepsSentFields();
    void classifiesReceipt_data();
    void classifiesReceipt();
    void classifyFailureNeverAcknowledges();
    void errorDetailListsMembersAndIsTruncated();
    void rejectionHasReason_data();
    void rejectionHasReason();
    void namesViolatedRule_data();
    void namesViolatedRule();

private:
    static void addRow(const char *name, OperationType type, const TransportReply &reply,
                       const Expected &expected);
    static void addSuccessRows();
    static void addUnexpectedResponseRows();
    static void addThrottlingRows();
    static void addRejectionRows();
    static void addConflictRows();
    static void compare(const ClassifiedResponse &response, const Expected &expected);
};

void TestResponseClassifier::addRow(const char *name, OperationType type, const TransportReply &reply,
                                    const Expected &expected)
{
    QTest::addRow("%s %s", daybook::name(type).latin1(), name) << type << reply << expected;
}

void TestResponseClassifier::classifiesOperationResponse_data()
{
    QTest::addColumn<OperationType>("type");
    QTest::addColumn<TransportReply>("reply");
    QTest::addColumn<Expected>("expected");
    addSuccessRows();
    addUnexpectedResponseRows();
    addThrottlingRows();
    addRejectionRows();
    addConflictRows();
}

void TestResponseClassifier::addSuccessRows()
{
    const Headers first{{"Idempotent-Replayed", "false"}};
    const Headers replayHeaders{{"Idempotent-Replayed", "true"}};
    addRow("201", create, entryReply(201, 1, "\"1\"", first), acknowledged(1));
    addRow("201 replayed", create, entryReply(201, 1, "\"1\"", replayHeaders), acknowledged(1, false, true));
    addRow("200 for an existing identical entry", create, entryReply(200, 4, "\"4\""), acknowledged(4));
    addRow("200", update, entryReply(200, 4, "\"4\"", first), acknowledged(4));
    addRow("200 replayed", update, entryReply(200, 4, "\"4\"", replayHeaders), acknowledged(4, false, true));

    const TransportReply noContent =
        serverReply(204, {}, {{"ETag", "\"4\""}, {"Idempotent-Replayed", "false"}});
    addRow("204", deletion, noContent, acknowledged(4, true));
    addRow("204 replayed", deletion,
           serverReply(204, {}, {{"ETag", "\"4\""}, {"Idempotent-Replayed", "true"}}),
           acknowledged(4, true, true));
    addRow("204 without Idempotent-Replayed", deletion, serverReply(204, {}, {{"ETag", "\"4\""}}),
           acknowledged(4, true));
    addRow("204 without ETag", deletion, serverReply(204, {}, first), unexpected);
    for (const char *tag : {"\"x\"", "4", "W/4", "\"\"", "\"-4\"", "\"0\"", "\"4.0\"", "\"04\""}) {
        addRow(qPrintable(QStringLiteral("204 with ETag %1").arg(QLatin1StringView(tag))), deletion,
               serverReply(204, {}, {{"ETag", tag}, {"Idempotent-Replayed", "false"}}), unexpected);
    }
    addRow("204 without the protocol header", deletion, withoutProtocol(noContent), unexpected);
    addRow("200 with an entry", deletion, entryReply(200, 4, "\"4\"", first), unexpected);
    addRow("204", create, noContent, unexpected);
    addRow("204", update, noContent, unexpected);
}

void TestResponseClassifier::addUnexpectedResponseRows()
{
    const QByteArray page = "<html>Sign in to this network</html>";
    const QByteArray entry = entryBody(entryId, 1);
    addRow("201 without the protocol header", create, withoutProtocol(entryReply(201, 1, "\"1\"")),
           unexpected);
    addRow("201 of another entry", create, serverReply(201, entryBody(otherId, 1), {{"ETag", "\"1\""}}),
           unexpected);
    addRow("201 with another version's ETag", create, entryReply(201, 1, "\"2\""), unexpected);
    addRow("201 with a weak ETag", create, entryReply(201, 1, "W/\"1\""), acknowledged(1));
    addRow("201 with another version's weak ETag", create, entryReply(201, 1, "W/\"2\""), unexpected);
    addRow("201 without ETag", create, serverReply(201, entry), unexpected);
    addRow("201 with two ETags", create, entryReply(201, 1, "\"1\"", {{"ETag", "\"1\""}}), unexpected);
    addRow("201 empty", create, serverReply(201), unexpected);
    addRow("201 truncated", create, serverReply(201, entry.chopped(5), {{"ETag", "\"1\""}}), unexpected);
    addRow("201 with other JSON", create, serverReply(201, "{\"ok\":true}", {{"ETag", "\"1\""}}), unexpected);
    addRow("200 HTML", create, foreignReply(200, page), unexpected);
    addRow("200 HTML with the protocol header", create, serverReply(200, page), unexpected);
    addRow("100", create, foreignReply(100, {}), unexpected);
    for (const int status : {300, 301, 302, 303, 304, 307, 308}) {
        addRow(qPrintable(QStringLiteral("redirect %1").arg(status)), create,
               foreignReply(status, {}, {{"Location", "http://elsewhere/"}}), unexpected);
    }
    // Without the protocol header and a valid problem body, no other status is trusted.
    for (const int status :
         {400, 401, 403, 404, 409, 410, 412, 413, 422, 424, 451, 500, 501, 505, 507, 511}) {
        addRow(qPrintable(QStringLiteral("proxy %1").arg(status)), update, foreignReply(status, page),
               unexpected);
        addRow(qPrintable(QStringLiteral("proxy %1 with Retry-After").arg(status)), update,
               foreignReply(status, page, {{"Retry-After", "9"}}), unexpected);
    }
    addRow("rejection without the protocol header", update, withoutProtocol(problemReply(403, "FORBIDDEN")),
           unexpected);
    addRow("401 without the protocol header", update, withoutProtocol(problemReply(401, "TOKEN_EXPIRED")),
           unexpected);
    addRow("404 without the protocol header", deletion, withoutProtocol(problemReply(404, "ENTRY_NOT_FOUND")),
           unexpected);
    addRow("unknown code", update, problemReply(403, "SOMETHING_ELSE"),
           {Kind::Rejected, AttemptResult::Rejected, QStringLiteral("SOMETHING_ELSE")});
    addRow("code of another status", update, problemReply(404, "FORBIDDEN"), unexpected);
    addRow("truncated rejection", update, serverReply(403, "{\"type\":\"urn:daybook:problem:FORBID"),
           unexpected);

    for (const char *version : {"1", "4"}) {
        for (const TransportReply &original :
             {entryReply(201, 1, "\"1\""), problemReply(401, "UNAUTHENTICATED"),
              problemReply(422, "VALIDATION_FAILED")}) {
            TransportReply reply = withoutProtocol(original);
            reply.headers.emplaceBack("Daybook-Protocol", version);
            addRow(
                qPrintable(
                    QStringLiteral("%1 of version %2").arg(reply.status).arg(QLatin1StringView(version))),
                create, reply,
                {Kind::NotReachable, AttemptResult::Unexpected, code(clientcode::incompatibleServer), false});
        }
    }

    using Completion = TransportReply::Completion;
    addRow("no connection", create, incompleteReply(Completion::NotConnected), notReachable);
    Expected proxy = notReachable;
    proxy.code = code(clientcode::proxyFailed);
    addRow("proxy requires authentication", create, foreignReply(407, page), proxy);
    addRow("no reply", create, incompleteReply(Completion::NoReply),
           {Kind::Unknown, AttemptResult::Unknown, code(clientcode::noReply)});
    addRow("truncated or oversized response", create, incompleteReply(Completion::NoReply, 201), unexpected);
    addRow("aborted", create, incompleteReply(Completion::Aborted),
           {Kind::Aborted, AttemptResult::Aborted, code(clientcode::aborted), false});
}

void TestResponseClassifier::addThrottlingRows()
{
    using std::chrono::seconds;
    const QString unexpectedCode = code(clientcode::unexpectedReply);
    for (const int status : {408, 425, 429, 502, 503, 504}) {
        const QString text = QString::number(status);
        addRow(qPrintable(text + QStringLiteral(" from a gateway")), create, foreignReply(status, "<html>"),
               throttled(unexpectedCode));
        addRow(qPrintable(text + QStringLiteral(" from a gateway with Retry-After")), create,
               foreignReply(status, "<html>", {{"Retry-After", "7"}}), throttled(unexpectedCode, seconds(7)));
    }
    addRow("429", create, problemReply(429, "RATE_LIMITED", {{"Retry-After", "2"}}),
           throttled(code(ProblemCode::RateLimited), seconds(2)));
    addRow("408", create, problemReply(408, "REQUEST_TIMEOUT"), throttled(code(ProblemCode::RequestTimeout)));
    addRow("503", create, problemReply(503, "STORAGE_UNAVAILABLE", {{"Retry-After", "30"}}),
           throttled(code(ProblemCode::StorageUnavailable), seconds(30)));

    const QString unavailable = code(ProblemCode::StorageUnavailable);
    const auto storage = [](const char *retryAfter, Headers headers = {}) {
        headers.emplaceBack("Retry-After", retryAfter);
        return problemReply(503, "STORAGE_UNAVAILABLE", headers);
    };
    const Headers date{{"Date", "Mon, 12 Jan 2026 10:00:00 GMT"}}; // The server's clock is a day behind.
    addRow("Retry-After date", create, storage("Mon, 12 Jan 2026 10:01:30 GMT", date),
           throttled(unavailable, seconds(90)));
    addRow("Retry-After date, no Date", create, storage("Tue, 13 Jan 2026 08:00:20 GMT"),
           throttled(unavailable, seconds(20)));
    addRow("Retry-After past", create, storage("Mon, 12 Jan 2026 09:00:00 GMT", date),
           throttled(unavailable));
    addRow("Retry-After far ahead", create, storage("Mon, 12 Jan 2099 10:00:00 GMT", date),
           throttled(unavailable, std::chrono::hours(24)));
    addRow("Retry-After huge", create, storage("99999999999999999999999"),
           throttled(unavailable, std::chrono::hours(24)));
    addRow("Retry-After zero", create, storage("0"), throttled(unavailable));
    for (const char *invalid : {"-5", "+5", "1.5", "soon", "", "5 s", "0x10"})
        addRow(qPrintable(QStringLiteral("Retry-After \"%1\"").arg(QLatin1StringView(invalid))), create,
               storage(invalid), throttled(unavailable));
    addRow("Retry-After twice", create, storage("5", {{"Retry-After", "6"}}), throttled(unavailable));

    // Retry-After turns any other rejection by the server into a temporary failure.
    const Headers retryAfterHeader{{"Retry-After", "5"}};
    addRow("400 with Retry-After", create, problemReply(400, "MALFORMED_REQUEST", retryAfterHeader),
           throttled(code(ProblemCode::MalformedRequest), seconds(5)));
    addRow("401 with Retry-After", create, problemReply(401, "TOKEN_EXPIRED", retryAfterHeader),
           throttled(code(ProblemCode::TokenExpired), seconds(5)));
    addRow("403 with Retry-After", create, problemReply(403, "FORBIDDEN", retryAfterHeader),
           throttled(code(ProblemCode::Forbidden), seconds(5)));
    addRow("404 with Retry-After", deletion, problemReply(404, "ENTRY_NOT_FOUND", retryAfterHeader),
           throttled(code(ProblemCode::EntryNotFound), seconds(5)));
    addRow("500 with Retry-After", create, problemReply(500, "INTERNAL_ERROR", retryAfterHeader),
           throttled(code(ProblemCode::InternalError), seconds(5)));
    addRow("422 with invalid Retry-After", create,
           problemReply(422, "VALIDATION_FAILED", {{"Retry-After", "-1"}}),
           rejected(ProblemCode::ValidationFailed));
    addRow("201 with Retry-After", create, entryReply(201, 1, "\"1\"", retryAfterHeader), acknowledged(1));

    Expected inProgress{Kind::InProgress, AttemptResult::Deferred, code(ProblemCode::OperationInProgress)};
    addRow("409 in progress", create, problemReply(409, "OPERATION_IN_PROGRESS"), inProgress);
    inProgress.retryAfter = seconds(5);
    addRow("409 in progress with Retry-After", create,
           problemReply(409, "OPERATION_IN_PROGRESS", retryAfterHeader), inProgress);
}

void TestResponseClassifier::addRejectionRows()
{
    addRow("500", create, problemReply(500, "INTERNAL_ERROR"),
           {Kind::ServerError, AttemptResult::ServerError, code(ProblemCode::InternalError)});
    addRow("401 expired", create, problemReply(401, "TOKEN_EXPIRED"),
           sessionExpired(ProblemCode::TokenExpired));
    addRow("401 unknown", deletion, problemReply(401, "UNAUTHENTICATED"),
           sessionExpired(ProblemCode::Unauthenticated));
    addRow("403 account", create, problemReply(403, "ACCOUNT_MISMATCH"),
           {Kind::AccountMismatch, AttemptResult::Rejected, code(ProblemCode::AccountMismatch), false});
    addRow("bare 401", update, serverReply(401), sessionExpired(ProblemCode::Unauthenticated));
    addRow("bare 403", update, serverReply(403), unexpected);
    addRow("bare 404", update, serverReply(404), unexpected);
    addRow("bare 404", deletion, serverReply(404), unexpected);
    addRow("bare 410", deletion, serverReply(410), unexpected);
    addRow("404 with only a code", deletion, serverReply(404, R"({"code":"ENTRY_NOT_FOUND"})"),
           alreadyDeleted(4));
    addRow("400 with the code of another status", deletion, serverReply(400, R"({"code":"ENTRY_NOT_FOUND"})"),
           rejected(ProblemCode::ValidationFailed));
    addRow("424", update, problemReply(424, "DEPENDENCY_FAILED"),
           {Kind::DependencyFailed, AttemptResult::Deferred, code(ProblemCode::DependencyFailed), false});
    for (const ProblemCode problem :
         {ProblemCode::Forbidden, ProblemCode::IdempotencyKeyReused, ProblemCode::IdempotencyKeyMissing,
          ProblemCode::IdempotencyKeyInvalid, ProblemCode::AccountHeaderMissing,
          ProblemCode::MalformedRequest, ProblemCode::MalformedJson, ProblemCode::MethodNotAllowed,
          ProblemCode::NotFound, ProblemCode::PayloadTooLarge, ProblemCode::UriTooLong,
          ProblemCode::UnsupportedMediaType, ProblemCode::HeadersTooLarge, ProblemCode::ValidationFailed,
          ProblemCode::SchemaVersionUnsupported, ProblemCode::PreconditionRequired,
          ProblemCode::UsernameTaken, ProblemCode::CursorExpired}) {
        const TransportReply reply =
            problemReply(problemInfo(problem).status, problemInfo(problem).name.latin1());
        for (const OperationType type : {create, update, deletion})
            addRow(problemInfo(problem).name.latin1(), type, reply, rejected(problem));
    }
}

void TestResponseClassifier::addConflictRows()
{
    using enum ProblemCode;
    addRow("409 taken", create, withCurrent(ClientEntryIdTaken, 2, false), conflict(ClientEntryIdTaken, 2));
    addRow("409 taken without current", create, problemReply(409, "CLIENT_ENTRY_ID_TAKEN"), unexpected);
    addRow("410 deleted", create, withCurrent(EntryDeleted, 7, true), conflict(EntryDeleted, 7, true));
    addRow("404", create, problemReply(404, "ENTRY_NOT_FOUND"), rejected(EntryNotFound));

    addRow("412", update, withCurrent(VersionConflict, 5, false), conflict(VersionConflict, 5));
    addRow("412 of another entry", update, withCurrent(VersionConflict, 5, false, otherId), unexpected);
    addRow("412 without current", update, problemReply(412, "VERSION_CONFLICT"), unexpected);
    addRow("410 deleted", update, withCurrent(EntryDeleted, 7, true), conflict(EntryDeleted, 7, true));
    addRow("410 deleted without current", update, problemReply(410, "ENTRY_DELETED"),
           conflict(EntryDeleted, 4, true));
    addRow("404", update, problemReply(404, "ENTRY_NOT_FOUND"), conflict(EntryNotFound, 0));

    addRow("412", deletion, withCurrent(VersionConflict, 5, false), conflict(VersionConflict, 5));
    addRow("410 deleted", deletion, withCurrent(EntryDeleted, 7, true), alreadyDeleted(7));
    addRow("410 deleted without current", deletion, problemReply(410, "ENTRY_DELETED"), alreadyDeleted(4));
    addRow("404", deletion, problemReply(404, "ENTRY_NOT_FOUND"), alreadyDeleted(4));

    for (const OperationType type : {create, update, deletion})
        addRow("410 result expired", type, problemReply(410, "OPERATION_RESULT_EXPIRED"),
               {Kind::ReceiptRequired, AttemptResult::Acknowledged});
}

void TestResponseClassifier::compare(const ClassifiedResponse &response, const Expected &expected)
{
    QCOMPARE(response.kind, expected.kind);
    QCOMPARE(name(response.outcome.result), name(expected.result));
    QCOMPARE(response.outcome.errorCode, expected.code);
    QCOMPARE(response.outcome.countsTowardBackoff, expected.countsTowardBackoff);
    QCOMPARE(response.outcome.replayed, expected.replayed);
    QCOMPARE(response.retryAfter, expected.retryAfter);
    QCOMPARE(response.serverState ? response.serverState->version : 0, expected.version);
    QCOMPARE(response.serverState && response.serverState->deleted, expected.deleted);
}

void TestResponseClassifier::classifiesOperationResponse()
{
    QFETCH(const OperationType, type);
    QFETCH(const TransportReply, reply);
    QFETCH(const Expected, expected);
    const ClassifiedResponse response = classifyResponse(makeTestOperation(type), reply, now);
    compare(response, expected);
    QCOMPARE(response.outcome.httpStatus, reply.status);
}

/// After an entry is deleted, the server clears the entry's values in its stored responses.
void TestResponseClassifier::blankedReplayKeepsSentFields()
{
    const EntryFields sentFields = fieldsWith(70, QStringLiteral("typed here"));
    SeededRandom random(1);
    const Operation operation = makeOperation(entryCollection(), update, entryId, Fields(sentFields), 3,
                                              Fields(fieldsWith(0)), random, now);
    const TransportReply reply = serverReply(200, encodeRecord({entryId, 4, {}, now, now}),
                                             {{"Idempotent-Replayed", "true"}, {"ETag", "\"4\""}});
    const ClassifiedResponse response = classifyResponse(operation, reply, now);
    QCOMPARE(response.kind, Kind::Acknowledged);
    QCOMPARE(response.serverState->fields, Fields(sentFields));
}

void TestResponseClassifier::classifiesReceipt_data()
{
    QTest::addColumn<OperationType>("type");
    QTest::addColumn<TransportReply>("reply");
    QTest::addColumn<Expected>("expected");
    const auto receiptReply = [](int status, OperationType type, const RecordId &id = entryId) {
        return serverReply(200, encodeReceipt({status, type, id, 4, now, now}));
    };
    const Expected notExecuted{Kind::Rejected, AttemptResult::NotExecuted};
    addRow("executed", update, receiptReply(200, update), acknowledged(4));
    addRow("executed", deletion, receiptReply(204, deletion), acknowledged(4, true));
    addRow("executed and rejected", update, receiptReply(412, update), notExecuted);
    addRow("other entry", update, receiptReply(200, update, otherId), unexpected);
    addRow("other operation type", update, receiptReply(200, deletion), unexpected);
    addRow("unknown", update, problemReply(404, "OPERATION_UNKNOWN"),
           {Kind::Rejected, AttemptResult::NotExecuted, code(ProblemCode::OperationUnknown)});
    addRow("proxy 404", update, foreignReply(404, "<html>"), unexpected);
    addRow("bare 404", update, serverReply(404), unexpected);
    addRow("bare 400", update, serverReply(400), unexpected);
    addRow("minimal", update, serverReply(200, R"({"status":200,"version":4})"), acknowledged(4));
    addRow("minimal rejection", update, serverReply(200, R"({"status":412})"), notExecuted);
    addRow("no version", update, serverReply(200, R"({"status":200})"), unexpected);
    addRow("receipt request rejected", update, problemReply(403, "FORBIDDEN"),
           {Kind::ServerError, AttemptResult::Rejected, code(ProblemCode::Forbidden)});
    addRow("401", update, problemReply(401, "TOKEN_EXPIRED"), sessionExpired(ProblemCode::TokenExpired));
    addRow("503", update, problemReply(503, "STORAGE_UNAVAILABLE"),
           throttled(code(ProblemCode::StorageUnavailable)));
}

/// The response to a canceled operation is its receipt.
void TestResponseClassifier::classifiesReceipt()
{
    QFETCH(const OperationType, type);
    QFETCH(const TransportReply, reply);
    QFETCH(const Expected, expected);
    Operation operation = makeTestOperation(type);
    operation.cancelRequested = true;
    compare(classifyResponse(operation, reply, now), expected);
}

void TestResponseClassifier::classifyFailureNeverAcknowledges()
{
    compare(classifyFailure(serverReply(200, "{}"), now), unexpected);
    compare(classifyFailure(serverReply(204), now), unexpected);
    compare(classifyFailure(entryReply(200, 1, "\"1\""), now), unexpected);
}

void TestResponseClassifier::errorDetailListsMembersAndIsTruncated()
{
    Problem problem;
    problem.code = ProblemCode::ValidationFailed;
    problem.detail = QStringLiteral("not acceptable");
    problem.errors = {{QStringLiteral("/value"), QStringLiteral("too large")}};
    const auto detailOf = [&] {
        return classifyResponse(makeTestOperation(create), serverReply(422, encodeProblem(problem)), now)
            .outcome.errorDetail;
    };
    QCOMPARE(detailOf(), QStringLiteral("not acceptable; /value: too large"));
    problem.detail = QString(10'000, QLatin1Char('x'));
    QCOMPARE(detailOf().size(), 500);
}

void TestResponseClassifier::rejectionHasReason_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QString>("reason");
    const auto row = [](const char *name, const QByteArray &body, const char *reason) {
        QTest::newRow(name) << body << QString::fromLatin1(reason);
    };
    row("detail", R"({"title":"Bad Request","detail":"too long"})", "too long");
    row("message", R"({"error":"Bad Request","message":"too long"})", "too long");
    row("error", R"({"error":"too long"})", "too long");
    row("title", R"({"title":"too long"})", "too long");
    row("nested", R"({"error":{"code":7,"message":"too long"}})", "too long");
    row("list", R"({"detail":[{"msg":"too long","input":"secret"},{"msg":"too late"}]})",
        "too long; too late");
    row("own code", R"({"code":"TOO_LONG","message":"too long"})", "too long");
    row("known code", R"({"code":"VALIDATION_FAILED","message":"too long"})", "too long");
    row("JSON string", R"("too long")", "too long");
    row("plain text", "must be\n< 100\n", "must be < 100");
    row("empty", "", "");
    row("HTML", "<!doctype html><h1>Bad Request</h1>", "");
    row("HTML in JSON", R"({"message":"<b>No</b>"})", "");
    row("truncated JSON", R"({"message":"too)", "");
    row("long text", QByteArray(501, 'x'), "");
}

void TestResponseClassifier::rejectionHasReason()
{
    QFETCH(const QByteArray, body);
    const Operation operation = makeTestOperation(create);
    for (const int status : {400, 422}) {
        const ClassifiedResponse response = classifyResponse(operation, serverReply(status, body), now);
        QCOMPARE(response.kind, Kind::Rejected);
        QTEST(response.outcome.errorDetail, "reason");
        QCOMPARE(classifyResponse(operation, foreignReply(status, body), now).kind, Kind::Unexpected);
    }
}

void TestResponseClassifier::namesViolatedRule_data()
{
    QTest::addColumn<Operation>("operation");
    QTest::addColumn<TransportReply>("reply");
    QTest::addColumn<QString>("detail");
    const auto row = [](const Operation &operation, const TransportReply &reply, const char *rule,
                        const char *reason) {
        const QString detail =
            QString::asprintf("HTTP %d violates the rule \"%s\": %s", reply.status, rule, reason);
        QTest::newRow(qPrintable(detail)) << operation << reply << detail;
    };
    const Operation edit = makeTestOperation(update);
    const Headers tag{{"ETag", "\"4\""}};
    row(edit, foreignReply(401, {}), "protocol-header",
        "the header Daybook-Protocol is missing, so the response may be from a proxy");
    row(edit, serverReply(200, entryBody(entryId, 4)), "versions", "the ETag is missing");
    row(edit, entryReply(200, 4, "4"), "versions", "the ETag is not a version in double quotes");
    row(edit, entryReply(200, 4, "\"5\""), "versions", "the ETag differs from the version in the body");
    row(edit, entryReply(200, 3, "\"3\""), "versions", "the version 3 is not greater than 3");
    row(edit, entryReply(201, 4, "\"4\""), "record-response", "an update requires the status 200");
    row(edit, serverReply(200, entryBody(otherId, 4), tag), "record-response", "the record has another id");
    row(edit, serverReply(200, "{}", tag), "record-response", "/id is required");
    row(edit, serverReply(404), "error-format", "the body is not valid JSON");
    row(edit, serverReply(404, "{}"), "error-format", "/code is required");
    row(edit, problemReply(409, "VERSION_CONFLICT"), "error-format", "/code requires the status 412");
    row(edit, problemReply(412, "VERSION_CONFLICT"), "stale-version", "/current is required");
    row(makeTestOperation(create), problemReply(409, "CLIENT_ENTRY_ID_TAKEN"), "existing-id",
        "/current is required");
    Operation canceled = edit;
    canceled.cancelRequested = true;
    row(canceled, serverReply(200, "{}"), "cancellation", "/status is required");
    row(canceled, problemReply(404, "NOT_FOUND"), "cancellation",
        "/v1/receipts must respond with a receipt or with 404 OPERATION_UNKNOWN");
}

void TestResponseClassifier::namesViolatedRule()
{
    QFETCH(const Operation, operation);
    QFETCH(const TransportReply, reply);
    QTEST(classifyResponse(operation, reply, now).outcome.errorDetail, "detail");
}

DAYBOOK_TEST(TestResponseClassifier)

} // namespace daybook::tst_responseclassifier

#include "tst_responseclassifier.moc"
