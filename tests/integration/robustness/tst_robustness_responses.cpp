#include "app/server/common/response.h"
#include "tests/app/server/twouserservice.h"
#include "tests/integration/robustness/httpsystem.h"
#include "tests/support/testing.h"

namespace daybook::tst_robustness_responses {

using namespace std::chrono_literals;
using Headers = QList<std::pair<QByteArray, QByteArray>>;
using ConnectionState = ServiceStatus::Connection;
using ResponseStep = ScriptedServer::Step;

namespace {

/// The expected result of the first attempt and the expected backoff after it.
struct Expectation
{
    AttemptResult result = AttemptResult::Unknown;
    QString code = {};
    SyncState badge = SyncState::Pending;
    ConnectionState connection = ConnectionState::Online;
    Milliseconds minDelay{};
    Milliseconds maxDelay{};
    bool countsTowardBackoff = true;
};

const QByteArray captivePortalPage = "<html>Sign in to this network</html>";

/// A response from something other than the server. The client probes again after 0.5 to 1 s.
const Expectation unexpected{AttemptResult::Unexpected,
                             clientcode::unexpectedReply,
                             SyncState::AwaitingReply,
                             ConnectionState::NotResponding,
                             500ms,
                             1s};
const Expectation unknown{AttemptResult::Unknown,
                          clientcode::noReply,
                          SyncState::AwaitingReply,
                          ConnectionState::NotResponding,
                          0ms,
                          1s};
const Expectation notReachable{AttemptResult::NotReachable,
                               clientcode::notReachable,
                               SyncState::Pending,
                               ConnectionState::NotReachable,
                               500ms,
                               1s,
                               false};

/// A deferral by the server. The backoff is \p wait plus up to 10%, or the probe interval if \p wait is zero.
Expectation deferred(const char *code, Milliseconds wait = 0ms)
{
    return {AttemptResult::Deferred, QString::fromLatin1(code), SyncState::RetryWaiting,
            ConnectionState::Online, wait > 0ms ? wait : 500ms, wait > 0ms ? wait + wait / 10 : 1s};
}

/// A deferral by a gateway. The server may have executed the request.
Expectation gateway(Milliseconds wait = 0ms)
{
    Expectation expected = deferred(clientcode::unexpectedReply.latin1(), wait);
    expected.badge = SyncState::AwaitingReply;
    expected.connection = ConnectionState::NotResponding;
    return expected;
}

Expectation rejected(const char *code)
{
    return {AttemptResult::Rejected, QString::fromLatin1(code), SyncState::NeedsAttention,
            ConnectionState::Online};
}

Headers retryAfter(const QByteArray &value) { return {{"Retry-After", value}}; }

} // namespace

/// Tests response classification over real sockets.
///
/// Each row injects one response, then checks that the client recovers and the server stores the entry once.
class TestRobustnessResponses : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeededServer::create(); }
    /// All rows share one system, because creating it takes longer than running a row.
    void init()
    {
        if (!m_system)
            m_system = std::make_unique<HttpSystem>(m_seed);
    }
    void cleanup()
    {
        QCOMPARE(m_system->violations(), QStringList());
        if (QTest::currentTestFailed())
            m_system.reset();
    }

    void classifiesResponseAndRecovers_data();
    void classifiesResponseAndRecovers();
    void handlesConcurrentRemoteChange_data();
    void handlesConcurrentRemoteChange();

private:
    void addForeignResponseRows();
    void addMalformedResponseRows();
    void addDeferralRows();
    void addRejectionRows();
    void applyRemoteChange(const QByteArray &action, const RecordId &id) const;
    void applyLocalChange(OperationType type, const RecordId &id, const QString &note) const;
    /// Returns the server's row as `version value deleted`, or an empty string.
    QString serverState(const RecordId &id) const
    {
        return queryEntries(
            m_system->server,
            QStringLiteral("SELECT version, value, deleted FROM entries WHERE id = '%1'").arg(id.toString()));
    }

    SeededServer m_seed;
    std::unique_ptr<HttpSystem> m_system;
};

namespace {

void addRow(const QByteArray &name, const ResponseStep &step, const Expectation &expected)
{
    QTest::newRow(name.constData()) << step << expected;
}

void addRow(const QByteArray &name, const TransportReply &reply, const Expectation &expected)
{
    addRow(name, ResponseStep{.bytes = serializeResponse(reply)}, expected);
}

} // namespace

void TestRobustnessResponses::classifiesResponseAndRecovers_data()
{
    QTest::addColumn<ResponseStep>("step");
    QTest::addColumn<Expectation>("expected");
    addForeignResponseRows();
    addMalformedResponseRows();
    addDeferralRows();
    addRejectionRows();
}

void TestRobustnessResponses::addForeignResponseRows()
{
    for (const int status : {300, 301, 302, 303, 304, 305, 307, 308})
        addRow(QByteArray::number(status), foreignReply(status, {}, {{"Location", "/elsewhere"}}),
               unexpected);
    for (const int status : {200, 201, 202, 204, 206, 226, 400, 401, 402, 403, 404, 405, 406, 409,
                             410, 411, 412, 413, 414, 415, 417, 418, 421, 422, 423, 424, 426, 428,
                             431, 451, 499, 500, 501, 505, 506, 507, 508, 510, 511, 520, 599})
        addRow("foreign " + QByteArray::number(status),
               foreignReply(status, status == 204 ? "" : captivePortalPage), unexpected);
    addRow("401 with a Basic challenge",
           foreignReply(401, captivePortalPage, {{"WWW-Authenticate", "Basic realm=\"proxy\""}}), unexpected);
    auto proxyFailed = notReachable;
    proxyFailed.code = clientcode::proxyFailed;
    addRow("407", foreignReply(407, captivePortalPage, {{"Proxy-Authenticate", "Basic realm=\"proxy\""}}),
           proxyFailed);
    addRow("200 HTML with the protocol header", serverReply(200, captivePortalPage), unexpected);
    addRow("200 empty", serverReply(200), unexpected);
    addRow("204", serverReply(204, {}, {{"ETag", "\"1\""}, {header::idempotentReplayed, "false"}}),
           unexpected);
    addRow("unknown code", problemReply(403, "SOMETHING_ELSE"), rejected("SOMETHING_ELSE"));
}

void TestRobustnessResponses::addMalformedResponseRows()
{
    const QByteArray head = "HTTP/1.1 201 Created\r\nDaybook-Protocol: 3\r\nETag: \"1\"\r\n";
    const auto cut = [](const QByteArray &bytes) {
        return ResponseStep{.bytes = bytes, .closeConnection = true};
    };
    addRow("closed immediately", cut({}), unknown);
    addRow("cut in the status line", cut("HTTP/1.1 20"), unknown);
    addRow("cut in the headers", cut(head), unknown);
    addRow("cut in the body", cut(head + "Content-Length: 100\r\n\r\n{\"entryId\":"), unexpected);
    addRow("cut in a chunk", cut(head + "Transfer-Encoding: chunked\r\n\r\n50\r\n{\"entryId\":"), unexpected);
    addRow("cut before the last chunk", cut(head + "Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n"),
           unexpected);
    addRow("cut in gzip", cut(head + "Content-Encoding: gzip\r\n\r\n\x1f\x8b\x08"), unexpected);
    addRow("not HTTP", cut("SSH-2.0-server\r\n\r\n"), unknown);
    addRow("without a status", cut("HTTP/1.1  \r\n\r\n{}"), unknown);
    addRow("oversized", serverReply(200, QByteArray(maximumReplyBytes + 1, ' ')), unexpected);
    addRow("no response", ResponseStep(), unknown);
    addRow("endless headers", ResponseStep{.bytes = head, .repeatedBytes = "X-More: x\r\n"}, unknown);
    addRow("slow body", ResponseStep{.bytes = head + "Content-Length: 9999\r\n\r\n", .repeatedBytes = " "},
           unknown);
    addRow("endless body",
           ResponseStep{.bytes = head + "Transfer-Encoding: chunked\r\n\r\n", .repeatedBytes = "1\r\n \r\n"},
           unknown);
}

void TestRobustnessResponses::addDeferralRows()
{
    for (const int status : {408, 425, 429, 502, 503, 504}) {
        const QByteArray name = "gateway " + QByteArray::number(status);
        addRow(name, foreignReply(status, captivePortalPage), gateway());
        addRow(name + " with Retry-After", foreignReply(status, captivePortalPage, retryAfter("120")),
               gateway(120s));
    }
    addRow("408", problemReply(408, "REQUEST_TIMEOUT"), deferred("REQUEST_TIMEOUT"));
    addRow("429", problemReply(429, "RATE_LIMITED", retryAfter("2")), deferred("RATE_LIMITED", 2s));
    addRow("409 in progress", problemReply(409, "OPERATION_IN_PROGRESS", retryAfter("3")),
           deferred("OPERATION_IN_PROGRESS", 3s));

    const Instant serverNow = FakeClock().now();
    const auto unavailable = [&](const QByteArray &value) {
        Headers headers = retryAfter(value);
        headers.emplaceBack("Date", server::httpDate(serverNow));
        return problemReply(503, "STORAGE_UNAVAILABLE", headers);
    };
    const auto storageDeferred = [](Milliseconds length = 0ms) {
        return deferred("STORAGE_UNAVAILABLE", length);
    };
    addRow("503", problemReply(503, "STORAGE_UNAVAILABLE"), storageDeferred());
    addRow("Retry-After: seconds", unavailable("90"), storageDeferred(90s));
    addRow("Retry-After: date", unavailable(server::httpDate(serverNow + 90s)), storageDeferred(90s));
    addRow("Retry-After: past", unavailable(server::httpDate(serverNow - 90s)), storageDeferred());
    addRow("Retry-After: zero", unavailable("0"), storageDeferred());
    addRow("Retry-After: negative", unavailable("-5"), storageDeferred());
    addRow("Retry-After: huge", unavailable("99999999999999999999"), storageDeferred(24h));
    addRow("Retry-After: far ahead", unavailable(server::httpDate(serverNow + 24h * 365)),
           storageDeferred(24h));
    addRow("Retry-After: text", unavailable("soon"), storageDeferred());
}

void TestRobustnessResponses::addRejectionRows()
{
    addRow("500", problemReply(500, "INTERNAL_ERROR"),
           {AttemptResult::ServerError, QStringLiteral("INTERNAL_ERROR"), SyncState::RetryWaiting,
            ConnectionState::Online, 0ms, 1s});
    addRow("422 with Retry-After", problemReply(422, "VALIDATION_FAILED", retryAfter("5")),
           deferred("VALIDATION_FAILED", 5s));
    addRow("401", problemReply(401, "TOKEN_EXPIRED"),
           {AttemptResult::AuthenticationFailed, QStringLiteral("TOKEN_EXPIRED"), SyncState::Pending,
            ConnectionState::Online, 0ms, 0ms, false});
    addRow("403 account mismatch", problemReply(403, "ACCOUNT_MISMATCH"),
           {AttemptResult::Rejected, QStringLiteral("ACCOUNT_MISMATCH"), SyncState::Pending,
            ConnectionState::Paused, 0ms, 0ms, false});
    addRow("424", problemReply(424, "DEPENDENCY_FAILED"),
           {AttemptResult::Deferred, QStringLiteral("DEPENDENCY_FAILED"), SyncState::Pending,
            ConnectionState::Online, 500ms, 1s, false});
    for (const ProblemCode code :
         {ProblemCode::Forbidden, ProblemCode::IdempotencyKeyReused, ProblemCode::IdempotencyKeyMissing,
          ProblemCode::IdempotencyKeyInvalid, ProblemCode::AccountHeaderMissing,
          ProblemCode::MalformedRequest, ProblemCode::MalformedJson, ProblemCode::NotFound,
          ProblemCode::EntryNotFound, ProblemCode::MethodNotAllowed, ProblemCode::PayloadTooLarge,
          ProblemCode::UriTooLong, ProblemCode::UnsupportedMediaType, ProblemCode::HeadersTooLarge,
          ProblemCode::ValidationFailed, ProblemCode::SchemaVersionUnsupported,
          ProblemCode::PreconditionRequired}) {
        const char *codeName = problemInfo(code).name.latin1();
        addRow(QByteArray::number(problemInfo(code).status) + ' ' + codeName,
               problemReply(problemInfo(code).status, codeName), rejected(codeName));
    }
}

void TestRobustnessResponses::classifiesResponseAndRecovers()
{
    QFETCH(const ResponseStep, step);
    QFETCH(const Expectation, expected);
    m_system->handler = [&step](const QByteArray &) { return step; };
    if (!step.closeConnection && (step.bytes.isEmpty() || !step.repeatedBytes.isEmpty()))
        m_system->deadline = 1s; // Long enough to send the request.
    const RecordId id = m_system->client.addEntries(1).first();
    const auto attempt = [&](int number) { return m_system->client.attempts(id).value(number - 1); };
    m_system->start();
    QVERIFY(m_system->runUntil([&] { return attempt(1).finishedAt.has_value(); }));
    QCOMPARE(name(*attempt(1).result), name(expected.result));
    QCOMPARE(attempt(1).errorCode, expected.code);
    QCOMPARE(attempt(1).countsTowardBackoff, expected.countsTowardBackoff);
    QCOMPARE(m_system->client.syncState(id), expected.badge);
    QCOMPARE(m_system->client.status.connection, expected.connection);
    QCOMPARE(m_system->client.status.lastErrorCode, expected.code);
    QCOMPARE(serverState(id), QString());

    m_system->restoreServer();
    if (expected.connection == ConnectionState::Paused)
        m_system->client.worker->syncNow();
    if (expected.badge == SyncState::NeedsAttention) {
        QVERIFY(!m_system->client.status.nextAttemptAt);
        QVERIFY(m_system->client.store->retryChange(id));
        m_system->client.worker->wake(AttemptTrigger::Manual);
    }
    QVERIFY(m_system->runUntilSynced());
    QCOMPARE(m_system->client.syncState(id), SyncState::Synced);
    QCOMPARE(m_system->client.operation(id).attemptCount, 2);
    const Milliseconds backoff = attempt(2).startedAt - *attempt(1).finishedAt;
    QVERIFY2(backoff >= expected.minDelay && backoff <= expected.maxDelay,
             qPrintable(QString::number(backoff.count())));
    QCOMPARE(serverState(id), QStringLiteral("1 1000 0"));
}

void TestRobustnessResponses::handlesConcurrentRemoteChange_data()
{
    using enum OperationType;
    QTest::addColumn<OperationType>("localChange");
    QTest::addColumn<QByteArray>("remoteChange");
    QTest::addColumn<QString>("note"); // If empty, a local edit changes the value instead.
    QTest::addColumn<int>("status");
    QTest::addColumn<std::optional<SyncState>>("badge"); // Empty if the entry is deleted.
    QTest::addColumn<QString>("server");
    const auto row = [](const char *name, OperationType localChange, const QByteArray &remoteChange,
                        int status, std::optional<SyncState> badge, const char *server,
                        const QString &note = {}) {
        QTest::newRow(name) << localChange << remoteChange << note << status << badge
                            << QString::fromLatin1(server);
    };
    const QString note = QStringLiteral("mine");
    row("create, identical remote create", Create, "creates the same", 200, SyncState::Synced, "1 1000 0");
    row("create, different remote create", Create, "creates", 409, SyncState::Conflict, "1 72000 0");
    row("create, remote create and delete", Create, "creates and deletes", 410, SyncState::Conflict, "2 0 1");
    row("edit, remote edit of another field", Update, "edits", 412, SyncState::Synced, "3 72000 0", note);
    row("edit, remote edit of the same field", Update, "edits", 412, SyncState::Conflict, "2 72000 0");
    row("edit, remote delete", Update, "deletes", 410, SyncState::Conflict, "2 0 1");
    row("edit, lost on the server", Update, "lost", 404, SyncState::Conflict, "");
    row("delete, remote edit", Delete, "edits", 412, SyncState::Conflict, "2 72000 0");
    row("delete, remote delete", Delete, "deletes", 410, std::nullopt, "2 0 1");
    row("delete, lost on the server", Delete, "lost", 404, std::nullopt, "");
}

void TestRobustnessResponses::applyRemoteChange(const QByteArray &action, const RecordId &id) const
{
    const QByteArray entry = id.toString().toLatin1();
    const auto sendToServer = [this](const server::Step &step) {
        m_system->server.send(server::makeRequest(step, m_seed.user));
    };
    server::Step create = daybook::server::create("made-" + entry, "72", entry);
    if (action == "creates the same")
        create.body = m_system->client.operation(id).payload;
    if (action.startsWith("creates"))
        sendToServer(create);
    if (action == "edits")
        sendToServer(server::update("edited-" + entry, "\"1\"", "72", entry));
    if (action.endsWith("deletes"))
        sendToServer(server::remove("deleted-" + entry, "\"1\"", entry));
    if (action == "lost") { // Simulates restoring an older server backup.
        for (const char *table : {"idempotency_records", "records"})
            m_system->server.executeSql(QStringLiteral("DELETE FROM %1 WHERE record_id = x'%2'")
                                            .arg(QLatin1StringView(table), id.uuid().toString(QUuid::Id128)));
    }
}

void TestRobustnessResponses::applyLocalChange(OperationType type, const RecordId &id,
                                               const QString &note) const
{
    const Entry current = m_system->client.store->entry(id).value();
    EntryFields fields = current.fields;
    fields.note = note;
    if (note.isEmpty())
        fields.values = valuesInThousandths(71'000);
    if (type == OperationType::Update)
        QVERIFY(m_system->client.records().update({id, current.fields, current.server->version, fields}));
    else
        QVERIFY(m_system->client.store->remove({id}));
}

/// Covers the server's own 404, 409, 410 and 412 responses.
void TestRobustnessResponses::handlesConcurrentRemoteChange()
{
    QFETCH(const OperationType, localChange);
    QFETCH(const QByteArray, remoteChange);
    QFETCH(const QString, note);
    const auto isQueueIdle = [this] { return m_system->client.summary().queued() == 0; };
    const RecordId id = m_system->client.addEntries(1).first();
    if (localChange != OperationType::Create) {
        m_system->start();
        QVERIFY(m_system->runUntil(isQueueIdle));
        applyLocalChange(localChange, id, note);
    }
    applyRemoteChange(remoteChange, id);
    const Operation sentOperation = m_system->client.operation(id);
    m_system->start();
    QVERIFY(m_system->runUntil(isQueueIdle));
    QTEST(m_system->client.store->attempts(sentOperation).value().first().httpStatus, "status");
    QTEST(serverState(id), "server");
    const auto entry = m_system->client.store->entry(id);
    QTEST(entry ? std::optional(entry->sync.state) : std::nullopt, "badge");
}

DAYBOOK_TEST(TestRobustnessResponses)

} // namespace daybook::tst_robustness_responses

#include "tst_robustness_responses.moc"
