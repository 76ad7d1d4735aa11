#include "tests/app/server/twouserservice.h"

#include <QTest>

namespace daybook::server {
namespace {

QByteArray fieldsJson(const QByteArray &value, const QByteArray &note)
{
    return R"("schemaVersion":2,"fields":{"tracker":"019bb6a1-52c0-7d3e-9a41-6f0c2d9e7a11",)"
           R"("date":"2026-01-13","time":"2026-01-13T09:10:00+09:00","values":{"value":{"number":)" +
           value + R"(}},"label":"","note":")" + note + "\"}}";
}

void verifyResponse(const Step &step, const ServerResponse &response, const QByteArray &context)
{
    const QByteArray actual =
        response.status < 300 ? headerValue(response, "ETag") : problemCode(response).toLatin1();
    QVERIFY2(response.status == step.status, context + response.body);
    QVERIFY2(actual == step.tagOrCode, context + response.body);
    QVERIFY2(headerValue(response, "Idempotent-Replayed") == step.replayed, context + response.body);
    QCOMPARE(headerValue(response, "Idempotency-Expires").isEmpty(), step.replayed.isEmpty());
}

} // namespace

Step Step::by(UserIndex otherUser) const
{
    Step step = *this;
    step.user = otherUser;
    return step;
}

Step Step::in(const QByteArray &name) const
{
    Step step = *this;
    step.target =
        "/v1/collections/" + name + "/records" + (method == "POST" ? QByteArray() : target.last(37));
    return step;
}

Step Step::expect(int expectedStatus, const QByteArray &expectedTagOrCode,
                  const QByteArray &expectedReplayed) const
{
    Step step = *this;
    step.status = expectedStatus;
    step.tagOrCode = expectedTagOrCode;
    step.replayed = expectedReplayed;
    return step;
}

QByteArray createJson(const QByteArray &id, const QByteArray &value, const QByteArray &note)
{
    return "{\"id\":\"" + id + "\"," + fieldsJson(value, note);
}

Step create(const QByteArray &key, const QByteArray &value, const QByteArray &id)
{
    return {.method = "POST",
            .target = "/v1/collections/entries/records",
            .key = key,
            .body = createJson(id, value)};
}

Step update(const QByteArray &key, const QByteArray &ifMatch, const QByteArray &value, const QByteArray &id)
{
    return {.method = "PUT",
            .target = "/v1/collections/entries/records/" + id,
            .key = key,
            .ifMatch = ifMatch,
            .body = '{' + fieldsJson(value, {})};
}

Step remove(const QByteArray &key, const QByteArray &ifMatch, const QByteArray &id)
{
    return {.method = "DELETE",
            .target = "/v1/collections/entries/records/" + id,
            .key = key,
            .ifMatch = ifMatch};
}

Step read(const QByteArray &id)
{
    return {.method = "GET", .target = "/v1/collections/entries/records/" + id};
}

Step createNote(const QByteArray &key, const QByteArray &fields, const QByteArray &id)
{
    Step step = create(key, {}).in("notes");
    step.body = "{\"schemaVersion\":2,\"id\":\"" + id + "\",\"fields\":" + fields + '}';
    return step;
}

Step updateNote(const QByteArray &key, const QByteArray &ifMatch, const QByteArray &fields,
                const QByteArray &id)
{
    Step step = update(key, ifMatch, {}, id).in("notes");
    step.body = "{\"schemaVersion\":2,\"fields\":" + fields + '}';
    return step;
}

Step receipt(const QByteArray &key) { return {.method = "GET", .target = "/v1/receipts", .key = key}; }

Step withdraw(const QByteArray &key) { return {.method = "DELETE", .target = "/v1/receipts", .key = key}; }

ServerRequest makeRequest(const Step &step, const TestAccount &account)
{
    ServerRequest request = authenticated(jsonRequest(step.method, step.target, step.body), account);
    if (!step.key.isEmpty())
        request.headers.emplaceBack("Idempotency-Key", step.key);
    if (!step.ifMatch.isEmpty())
        request.headers.emplaceBack("If-Match", step.ifMatch);
    return request;
}

ServerRequest makeBatchRequest(const QList<Step> &steps, const TestAccount &account)
{
    std::vector<BatchOperation> operations;
    for (const Step &step : steps)
        operations.push_back({QString::fromLatin1(step.key), step.method, step.target,
                              step.ifMatch.isEmpty() ? QByteArray() : step.ifMatch, step.body});
    return authenticated(jsonRequest("POST", "/v1/batch", encodeBatch(operations)), account);
}

std::vector<ServerResponse> batchResponses(const ServerResponse &batch)
{
    std::vector<ServerResponse> responses;
    for (const BatchResult &result : decodeBatchResults(batch.body).value_or(std::vector<BatchResult>()))
        responses.push_back({result.status, {}, result.headers, result.body});
    return responses;
}

SeedDatabase SeedDatabase::build()
{
    ServiceFixture fixture;
    fixture.start();
    const TestAccount ann = signUp(fixture, QStringLiteral("ann"));
    const TestAccount bob = signUp(fixture, QStringLiteral("bob"));
    fixture.stop();
    return {fixture.databaseBytes(), {ann, bob}};
}

TwoUserService::TwoUserService(const SeedDatabase &seed)
    : ServiceFixture(seed.database),
      m_accounts(seed.accounts)
{
    start();
}

void TwoUserService::runSteps(const QList<Step> &steps)
{
    for (qsizetype i = 0; i < steps.size(); ++i) {
        verifyResponse(steps[i], send(request(steps[i])), "step " + QByteArray::number(i) + ": ");
        if (QTest::currentTestFailed())
            return;
    }
}

void TwoUserService::runBatch(const QList<Step> &steps)
{
    const ServerResponse batch = send(makeBatchRequest(steps, m_accounts[Ann]));
    const std::vector<ServerResponse> responses = batchResponses(batch);
    QCOMPARE(batch.status, 200);
    QCOMPARE(static_cast<qsizetype>(responses.size()), steps.size());
    for (qsizetype i = 0; i < steps.size(); ++i) {
        verifyResponse(steps[i], responses[static_cast<size_t>(i)], "result " + QByteArray::number(i) + ": ");
        if (QTest::currentTestFailed())
            return;
    }
}

void TwoUserService::purgeAllRecords()
{
    executeSql(
        QStringLiteral("UPDATE idempotency_records SET response_expires_at = 0, tombstone_expires_at = 0"));
    QVERIFY(service().purge());
}

QString TwoUserService::entries() const
{
    QStringList lines;
    for (const auto &[username, record] : records())
        lines.append(QStringLiteral("%1 %2 %3%4")
                         .arg(username)
                         .arg(record.resource.version)
                         .arg(EntryFields::from(record.resource.fields)
                                  .values.value(QStringLiteral("value"))
                                  .number.thousandths())
                         .arg(QLatin1StringView(record.deleted ? " deleted" : "")));
    return lines.join(QStringLiteral("; "));
}

void TwoUserServiceTest::cleanup()
{
    QCOMPARE(m_service->service().checkIntegrity().value(), QStringList());
    m_service.reset();
}

} // namespace daybook::server
