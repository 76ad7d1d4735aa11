#include "sync/server/common/response.h"
#include "tests/integration/robustness/httpsystem.h"
#include "tests/support/testing.h"
#include "tests/sync/server/twouserservice.h"

namespace daybook::tst_robustness_responses {

using namespace std::chrono_literals;
using Headers = QList<std::pair<QByteArray, QByteArray>>;
using Reach = SyncFacts::Connection;
using Served = ScriptedServer::Step;

namespace {

/// What the first attempt comes to, and how long the client then waits by itself.
struct Outcome
{
    AttemptResult result = AttemptResult::Unknown;
    QString code = {};
    SyncState badge = SyncState::Waiting;
    Reach connection = Reach::Online;
    Milliseconds atLeast{};
    Milliseconds atMost{};
    bool charged = true;
};

const QByteArray page = "<html>Sign in to this network</html>";

/// Not an answer of this server: the pass ends too, until a probe of half a second to a second.
const Outcome unexpected{AttemptResult::Unexpected,
                         clientcode::unexpectedReply,
                         SyncState::AwaitingReply,
                         Reach::NotResponding,
                         500ms,
                         1s};
const Outcome unknown{
    AttemptResult::Unknown, clientcode::noReply, SyncState::AwaitingReply, Reach::NotResponding, 0ms, 1s};
const Outcome notReachable{AttemptResult::NotReachable,
                           clientcode::notReachable,
                           SyncState::Waiting,
                           Reach::NotReachable,
                           500ms,
                           1s,
                           false};

/// "Not now" of the server itself, for \p wait and up to a tenth more, else for the time of a probe.
Outcome notNow(const char *code, Milliseconds wait = 0ms)
{
    return {AttemptResult::NotNow, QString::fromLatin1(code), SyncState::RetryWaiting,
            Reach::Online,         wait > 0ms ? wait : 500ms, wait > 0ms ? wait + wait / 10 : 1s};
}

/// The same of a gateway, behind which the server may have acted.
Outcome gateway(Milliseconds wait = 0ms)
{
    Outcome outcome = notNow(clientcode::unexpectedReply.latin1(), wait);
    outcome.badge = SyncState::AwaitingReply;
    outcome.connection = Reach::NotResponding;
    return outcome;
}

Outcome refused(const char *code)
{
    return {AttemptResult::Refused, QString::fromLatin1(code), SyncState::NeedsAttention, Reach::Online};
}

Headers retryAfter(const QByteArray &value) { return {{"Retry-After", value}}; }

} // namespace

/// The table "What a result means" over real sockets: a row is a whole conversation, from the first answer to
/// the entry that arrived once.
class tst_RobustnessAnswers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_known = KnownPerson::signedUp(); }
    /// One system goes through all rows: making another takes longer than a row.
    void init()
    {
        if (!m)
            m = std::make_unique<HttpSystem>(m_known);
    }
    void cleanup()
    {
        QCOMPARE(m->complaints(), QStringList());
        if (QTest::currentTestFailed())
            m.reset();
    }

    void anyAnswer_data();
    void anyAnswer();
    void anotherDeviceWasFaster_data();
    void anotherDeviceWasFaster();

private:
    void foreignRows();
    void brokenRows();
    void laterRows();
    void refusalRows();
    void doOnAnotherDevice(const QByteArray &what, const ClientEntryId &id) const;
    void doHere(OperationType what, const ClientEntryId &id, const QString &note) const;
    /// What the server has of it: `version value deleted`, or nothing.
    QString onServer(const ClientEntryId &id) const
    {
        return m->server.read(
            QStringLiteral("SELECT version, value, deleted FROM entries WHERE client_entry_id = '%1'")
                .arg(id.toString()));
    }

    KnownPerson m_known;
    std::unique_ptr<HttpSystem> m;
};

namespace {

void addRow(const QByteArray &name, const Served &step, const Outcome &outcome)
{
    QTest::newRow(name.constData()) << step << outcome;
}

void addRow(const QByteArray &name, const TransportReply &reply, const Outcome &outcome)
{
    addRow(name, Served{.bytes = bytesOf(reply)}, outcome);
}

} // namespace

void tst_RobustnessAnswers::anyAnswer_data()
{
    QTest::addColumn<Served>("step");
    QTest::addColumn<Outcome>("outcome");
    foreignRows();
    brokenRows();
    laterRows();
    refusalRows();
}

void tst_RobustnessAnswers::foreignRows()
{
    for (const int status : {300, 301, 302, 303, 304, 305, 307, 308})
        addRow(QByteArray::number(status), foreignReply(status, {}, {{"Location", "/elsewhere"}}),
               unexpected);
    for (const int status : {200, 201, 202, 204, 206, 226, 400, 401, 402, 403, 404, 405, 406, 409,
                             410, 411, 412, 413, 414, 415, 417, 418, 421, 422, 423, 424, 426, 428,
                             431, 451, 499, 500, 501, 505, 506, 507, 508, 510, 511, 520, 599})
        addRow("foreign " + QByteArray::number(status), foreignReply(status, status == 204 ? "" : page),
               unexpected);
    addRow("401 with a question for a password",
           foreignReply(401, page, {{"WWW-Authenticate", "Basic realm=\"proxy\""}}), unexpected);
    addRow("407", foreignReply(407, page, {{"Proxy-Authenticate", "Basic realm=\"proxy\""}}), notReachable);
    addRow("200 HTML with the protocol's header", ownReply(200, page), unexpected);
    addRow("200 empty", ownReply(200), unexpected);
    addRow("204", ownReply(204, {}, {{"ETag", "\"1\""}, {header::idempotentReplayed, "false"}}), unexpected);
    addRow("unknown code", problemReply(403, "SOMETHING_ELSE"), refused("SOMETHING_ELSE"));
}

void tst_RobustnessAnswers::brokenRows()
{
    const QByteArray head = "HTTP/1.1 201 Created\r\nDaybook-Protocol: 1\r\nETag: \"1\"\r\n";
    const auto cut = [](const QByteArray &bytes) { return Served{.bytes = bytes, .closes = true}; };
    addRow("closed at once", cut({}), unknown);
    addRow("cut in the status line", cut("HTTP/1.1 20"), unknown);
    addRow("cut in the head", cut(head), unknown);
    addRow("cut in the body", cut(head + "Content-Length: 100\r\n\r\n{\"entryId\":"), unexpected);
    addRow("cut in a chunk", cut(head + "Transfer-Encoding: chunked\r\n\r\n50\r\n{\"entryId\":"), unexpected);
    addRow("cut before the last chunk", cut(head + "Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n"),
           unexpected);
    addRow("cut in gzip", cut(head + "Content-Encoding: gzip\r\n\r\n\x1f\x8b\x08"), unexpected);
    addRow("not HTTP", cut("SSH-2.0-server\r\n\r\n"), unknown);
    addRow("without a status", cut("HTTP/1.1  \r\n\r\n{}"), unknown);
    addRow("over 1 MiB", ownReply(200, QByteArray(1024 * 1024 + 1, ' ')), unexpected);
    addRow("silence", Served(), unknown);
    addRow("a head without end", Served{.bytes = head, .drip = "X-More: x\r\n"}, unknown);
    addRow("a byte now and then", Served{.bytes = head + "Content-Length: 9999\r\n\r\n", .drip = " "},
           unknown);
    addRow("a body without end",
           Served{.bytes = head + "Transfer-Encoding: chunked\r\n\r\n", .drip = "1\r\n \r\n"}, unknown);
}

void tst_RobustnessAnswers::laterRows()
{
    for (const int status : {408, 425, 429, 502, 503, 504}) {
        const QByteArray name = "gateway " + QByteArray::number(status);
        addRow(name, foreignReply(status, page), gateway());
        addRow(name + " with Retry-After", foreignReply(status, page, retryAfter("120")), gateway(120s));
    }
    addRow("408", problemReply(408, "REQUEST_TIMEOUT"), notNow("REQUEST_TIMEOUT"));
    addRow("429", problemReply(429, "RATE_LIMITED", retryAfter("2")), notNow("RATE_LIMITED", 2s));
    addRow("409 in progress", problemReply(409, "OPERATION_IN_PROGRESS", retryAfter("3")),
           notNow("OPERATION_IN_PROGRESS", 3s));

    const Instant serverNow = FakeClock().now();
    const auto unavailable = [&](const QByteArray &value) {
        Headers headers = retryAfter(value);
        headers.emplaceBack("Date", httpDate(serverNow));
        return problemReply(503, "STORAGE_UNAVAILABLE", headers);
    };
    const auto wait = [](Milliseconds length = 0ms) { return notNow("STORAGE_UNAVAILABLE", length); };
    addRow("503", problemReply(503, "STORAGE_UNAVAILABLE"), wait());
    addRow("Retry-After: seconds", unavailable("90"), wait(90s));
    addRow("Retry-After: date", unavailable(httpDate(serverNow + 90s)), wait(90s));
    addRow("Retry-After: past", unavailable(httpDate(serverNow - 90s)), wait());
    addRow("Retry-After: zero", unavailable("0"), wait());
    addRow("Retry-After: negative", unavailable("-5"), wait());
    addRow("Retry-After: huge", unavailable("99999999999999999999"), wait(24h));
    addRow("Retry-After: far ahead", unavailable(httpDate(serverNow + 24h * 365)), wait(24h));
    addRow("Retry-After: words", unavailable("soon"), wait());
}

void tst_RobustnessAnswers::refusalRows()
{
    addRow("500", problemReply(500, "INTERNAL_ERROR"),
           {AttemptResult::ServerError, QStringLiteral("INTERNAL_ERROR"), SyncState::RetryWaiting,
            Reach::Online, 0ms, 1s});
    addRow("422 with Retry-After", problemReply(422, "VALIDATION_FAILED", retryAfter("5")),
           notNow("VALIDATION_FAILED", 5s));
    addRow("401", problemReply(401, "TOKEN_EXPIRED"),
           {AttemptResult::SessionRefused, QStringLiteral("TOKEN_EXPIRED"), SyncState::Waiting, Reach::Online,
            0ms, 0ms, false});
    addRow("403 of another account", problemReply(403, "ACCOUNT_MISMATCH"),
           {AttemptResult::Refused, QStringLiteral("ACCOUNT_MISMATCH"), SyncState::Waiting, Reach::Paused,
            0ms, 0ms, false});
    addRow("424", problemReply(424, "DEPENDENCY_FAILED"),
           {AttemptResult::NotNow, QStringLiteral("DEPENDENCY_FAILED"), SyncState::Waiting, Reach::Online,
            500ms, 1s, false});
    for (const ProblemCode code :
         {ProblemCode::Forbidden, ProblemCode::IdempotencyKeyReused, ProblemCode::IdempotencyKeyMissing,
          ProblemCode::IdempotencyKeyInvalid, ProblemCode::AccountHeaderMissing,
          ProblemCode::MalformedRequest, ProblemCode::MalformedJson, ProblemCode::NotFound,
          ProblemCode::EntryNotFound, ProblemCode::MethodNotAllowed, ProblemCode::PayloadTooLarge,
          ProblemCode::UriTooLong, ProblemCode::UnsupportedMediaType, ProblemCode::HeadersTooLarge,
          ProblemCode::ValidationFailed, ProblemCode::SchemaVersionUnsupported,
          ProblemCode::PreconditionRequired}) {
        const char *word = info(code).name.latin1();
        addRow(QByteArray::number(info(code).status) + ' ' + word, problemReply(info(code).status, word),
               refused(word));
    }
}

void tst_RobustnessAnswers::anyAnswer()
{
    QFETCH(const Served, step);
    QFETCH(const Outcome, outcome);
    m->answer = [&step](const QByteArray &) { return step; };
    if (!step.closes && (step.bytes.isEmpty() || !step.drip.isEmpty()))
        m->deadline = 1s; // the request must be sent before it expires
    const ClientEntryId id = m->client.add(1).first();
    const auto attempt = [&](int number) { return m->client.attempts(id).value(number - 1); };
    m->start();
    QVERIFY(m->runUntil([&] { return attempt(1).finishedAt.has_value(); }));
    QCOMPARE(name(*attempt(1).result), name(outcome.result));
    QCOMPARE(attempt(1).errorCode, outcome.code);
    QCOMPARE(attempt(1).charged, outcome.charged);
    QCOMPARE(m->client.badge(id), outcome.badge);
    QCOMPARE(m->client.facts.connection, outcome.connection);
    QCOMPARE(m->client.facts.lastErrorCode, outcome.code);
    QCOMPARE(onServer(id), QString());

    m->serverIsBack();
    if (outcome.connection == Reach::Paused)
        m->client.worker->syncNow();
    if (outcome.badge == SyncState::NeedsAttention) {
        QVERIFY(!m->client.facts.nextAttemptAt);
        QVERIFY(m->client.store->retryChange(id));
        m->client.worker->wake(AttemptTrigger::Manual);
    }
    QVERIFY(m->runUntilSynced());
    QCOMPARE(m->client.badge(id), SyncState::Synced);
    QCOMPARE(m->client.operation(id).attemptCount, 2);
    const Milliseconds waited = attempt(2).startedAt - *attempt(1).finishedAt;
    QVERIFY2(waited >= outcome.atLeast && waited <= outcome.atMost,
             qPrintable(QString::number(waited.count())));
    QCOMPARE(onServer(id), QStringLiteral("1 1000 0"));
}

void tst_RobustnessAnswers::anotherDeviceWasFaster_data()
{
    using enum OperationType;
    QTest::addColumn<OperationType>("mine");
    QTest::addColumn<QByteArray>("theirs");
    QTest::addColumn<QString>("note"); // that an edit here changes, else the value
    QTest::addColumn<int>("status");
    QTest::addColumn<std::optional<SyncState>>("badge"); // empty where the entry is gone
    QTest::addColumn<QString>("server");
    const auto row = [](const char *name, OperationType mine, const QByteArray &theirs, int status,
                        std::optional<SyncState> badge, const char *server, const QString &note = {}) {
        QTest::newRow(name) << mine << theirs << note << status << badge << QString::fromLatin1(server);
    };
    const QString note = QStringLiteral("mine");
    row("made, made the same", CreateEntry, "makes the same", 200, SyncState::Synced, "1 1000 0");
    row("made, made another", CreateEntry, "makes", 409, SyncState::Conflict, "1 72000 0");
    row("made, made and deleted", CreateEntry, "makes and deletes", 410, SyncState::Conflict, "2 0 1");
    row("edited, edited elsewhere", UpdateEntry, "edits", 412, SyncState::Synced, "3 72000 0", note);
    row("edited, edited the same", UpdateEntry, "edits", 412, SyncState::Conflict, "2 72000 0");
    row("edited, deleted", UpdateEntry, "deletes", 410, SyncState::Conflict, "2 0 1");
    row("edited, lost on the server", UpdateEntry, "lost", 404, SyncState::Conflict, "");
    row("deleted, edited", DeleteEntry, "edits", 412, SyncState::Conflict, "2 72000 0");
    row("deleted, deleted", DeleteEntry, "deletes", 410, std::nullopt, "2 0 1");
    row("deleted, lost on the server", DeleteEntry, "lost", 404, std::nullopt, "");
}

void tst_RobustnessAnswers::doOnAnotherDevice(const QByteArray &what, const ClientEntryId &id) const
{
    const QByteArray entry = id.toString().toLatin1();
    const auto ask = [this](const Step &step) { m->server.ask(requestOf(step, m_known.person)); };
    Step create = daybook::create("made-" + entry, "72", entry);
    if (what == "makes the same")
        create.body = m->client.operation(id).payload;
    if (what.startsWith("makes"))
        ask(create);
    if (what == "edits")
        ask(update("edited-" + entry, "\"1\"", "72", entry));
    if (what.endsWith("deletes"))
        ask(remove("deleted-" + entry, "\"1\"", entry));
    if (what == "lost") { // as after an older database was put back
        for (const char *table : {"idempotency_records", "entries"})
            m->server.write(QStringLiteral("DELETE FROM %1 WHERE client_entry_id = '%2'")
                                .arg(QLatin1StringView(table), id.toString()));
    }
}

void tst_RobustnessAnswers::doHere(OperationType what, const ClientEntryId &id, const QString &note) const
{
    const Entry shown = m->client.store->entry(id).value();
    EntryEdit edit{id, shown.fields, shown.server->version, shown.fields};
    edit.fields.note = note;
    if (note.isEmpty())
        edit.fields.value = DecimalValue::fromThousandths(71'000).value();
    if (what == OperationType::UpdateEntry)
        QVERIFY(m->client.store->editEntry(edit));
    else
        QVERIFY(m->client.store->deleteEntries({id}));
}

/// 404, 409, 410 and 412 as the server itself says them.
void tst_RobustnessAnswers::anotherDeviceWasFaster()
{
    QFETCH(const OperationType, mine);
    QFETCH(const QByteArray, theirs);
    QFETCH(const QString, note);
    const auto isSettled = [this] { return m->client.summary().waiting() == 0; };
    const ClientEntryId id = m->client.add(1).first();
    if (mine != OperationType::CreateEntry) {
        m->start();
        QVERIFY(m->runUntil(isSettled));
        doHere(mine, id, note);
    }
    doOnAnotherDevice(theirs, id);
    const OperationId sent = m->client.operation(id).id;
    m->start();
    QVERIFY(m->runUntil(isSettled));
    QTEST(m->client.store->attempts(sent).value().first().httpStatus, "status");
    QTEST(onServer(id), "server");
    const auto entry = m->client.store->entry(id);
    QTEST(entry ? std::optional(entry->sync.state) : std::nullopt, "badge");
}

DAYBOOK_TEST(tst_RobustnessAnswers)

} // namespace daybook::tst_robustness_responses

#include "tst_robustness_responses.moc"
