#include "tests/sync/server/twouserservice.h"

#include <QTest>

namespace daybook {
namespace {

QByteArray fieldsJson(const QByteArray &value, const QByteArray &note)
{
    return "\"schemaVersion\":1,\"value\":" + value +
           ",\"recordedAt\":\"2026-01-13T09:10:00+09:00\",\"category\":\"\",\"note\":\"" + note + "\"}";
}

void check(const Step &step, const ServerReply &reply, const QByteArray &where)
{
    const QByteArray said = reply.status < 300 ? headerOf(reply, "ETag") : codeOf(reply).toLatin1();
    QVERIFY2(reply.status == step.status, where + reply.body);
    QVERIFY2(said == step.says, where + reply.body);
    QVERIFY2(headerOf(reply, "Idempotent-Replayed") == step.replayed, where + reply.body);
    QCOMPARE(headerOf(reply, "Idempotency-Expires").isEmpty(), step.replayed.isEmpty());
}

} // namespace

Step Step::by(Who other) const
{
    Step step = *this;
    step.who = other;
    return step;
}

Step Step::gets(int expectedStatus, const QByteArray &tagOrCode, const QByteArray &expectedReplayed) const
{
    Step step = *this;
    step.status = expectedStatus;
    step.says = tagOrCode;
    step.replayed = expectedReplayed;
    return step;
}

QByteArray createJson(const QByteArray &id, const QByteArray &value, const QByteArray &note)
{
    return "{\"clientEntryId\":\"" + id + "\"," + fieldsJson(value, note);
}

Step create(const QByteArray &key, const QByteArray &value, const QByteArray &id)
{
    return {.method = "POST", .target = "/v1/entries", .key = key, .body = createJson(id, value)};
}

Step update(const QByteArray &key, const QByteArray &ifMatch, const QByteArray &value, const QByteArray &id)
{
    return {.method = "PUT",
            .target = "/v1/entries/" + id,
            .key = key,
            .ifMatch = ifMatch,
            .body = '{' + fieldsJson(value, {})};
}

Step remove(const QByteArray &key, const QByteArray &ifMatch, const QByteArray &id)
{
    return {.method = "DELETE", .target = "/v1/entries/" + id, .key = key, .ifMatch = ifMatch};
}

Step read(const QByteArray &id) { return {.method = "GET", .target = "/v1/entries/" + id}; }

Step receipt(const QByteArray &key) { return {.method = "GET", .target = "/v1/receipts", .key = key}; }

Step withdraw(const QByteArray &key) { return {.method = "DELETE", .target = "/v1/receipts", .key = key}; }

ServerRequest requestOf(const Step &step, const Person &person)
{
    ServerRequest request = asked(jsonRequest(step.method, step.target, step.body), person);
    if (!step.key.isEmpty())
        request.headers.emplaceBack("Idempotency-Key", step.key);
    if (!step.ifMatch.isEmpty())
        request.headers.emplaceBack("If-Match", step.ifMatch);
    return request;
}

ServerRequest batchOf(const QList<Step> &steps, const Person &person)
{
    std::vector<BatchOperation> operations;
    for (const Step &step : steps)
        operations.push_back({QString::fromLatin1(step.key), step.method, step.target,
                              step.ifMatch.isEmpty() ? QByteArray() : step.ifMatch, step.body});
    return asked(jsonRequest("POST", "/v1/batch", encodeBatch(operations)), person);
}

std::vector<ServerReply> repliesIn(const ServerReply &batch)
{
    std::vector<ServerReply> replies;
    for (const BatchResult &result : decodeBatchResults(batch.body).value_or(std::vector<BatchResult>()))
        replies.push_back({result.status, {}, result.headers, result.body});
    return replies;
}

TwoPeople TwoPeople::signedUp()
{
    ServiceFixture fixture;
    fixture.start();
    const Person ann = signUp(fixture, QStringLiteral("ann"));
    const Person bob = signUp(fixture, QStringLiteral("bob"));
    fixture.stop();
    return {fixture.databaseBytes(), {ann, bob}};
}

Conversation::Conversation(const TwoPeople &known) : ServiceFixture(known.database), m_people(known.people)
{
    start();
}

void Conversation::play(const QList<Step> &steps)
{
    for (qsizetype i = 0; i < steps.size(); ++i) {
        check(steps[i], ask(request(steps[i])), "step " + QByteArray::number(i) + ": ");
        if (QTest::currentTestFailed())
            return;
    }
}

void Conversation::playTogether(const QList<Step> &steps)
{
    const ServerReply batch = ask(batchOf(steps, m_people[Ann]));
    const std::vector<ServerReply> replies = repliesIn(batch);
    QCOMPARE(batch.status, 200);
    QCOMPARE(static_cast<qsizetype>(replies.size()), steps.size());
    for (qsizetype i = 0; i < steps.size(); ++i) {
        check(steps[i], replies[static_cast<size_t>(i)], "result " + QByteArray::number(i) + ": ");
        if (QTest::currentTestFailed())
            return;
    }
}

void Conversation::forgetRecords()
{
    write(QStringLiteral("UPDATE idempotency_records SET response_expires_at = 0, tombstone_expires_at = 0"));
    QVERIFY(service().purge());
}

QString Conversation::entries() const
{
    return read(QStringLiteral(
        "SELECT username || ' ' || version || ' ' || value || CASE deleted WHEN 1 THEN ' deleted'"
        " ELSE '' END FROM entries JOIN accounts USING (actor_id) ORDER BY username, client_entry_id"));
}

void ConversationTest::cleanup()
{
    QCOMPARE(m_service->service().check().value(), QStringList());
    m_service.reset();
}

} // namespace daybook
