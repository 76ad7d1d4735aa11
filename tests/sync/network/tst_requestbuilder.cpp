#include "sync/network/requestbuilder.h"

#include "sync/internal/protocol/sessionmessages.h"
#include "tests/support/faketransport.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

#include <QUrlQuery>

namespace daybook::tst_requestbuilder {

namespace {

const QString token = QStringLiteral("access-1");
const QByteArray entryId = "11111111-1111-4111-8111-111111111111";
const QByteArray operationId = "33333333-3333-4333-8333-333333333333";

Account account()
{
    Account account;
    account.serverOrigin = QStringLiteral("http://127.0.0.1:8080");
    account.serverAccountId = QStringLiteral("account-1");
    return account;
}

Operation makeTestOperation(OperationType type)
{
    Operation operation;
    operation.id = *OperationId::fromString(QString::fromLatin1(operationId));
    operation.recordId = *RecordId::fromString(QString::fromLatin1(entryId));
    operation.type = type;
    operation.collection = entryCollection();
    operation.payload = type == OperationType::Delete ? QByteArray() : QByteArray("{\"value\":1.50}");
    if (type != OperationType::Create)
        operation.baseVersion = 3;
    return operation;
}

} // namespace

class TestRequestBuilder : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void buildsOperationRequests_data();
    void buildsOperationRequests();
    void addressesOtherCollections();
    void attemptsDifferOnlyInToken();
    void buildsCancelAndPullRequests();
    void buildsSessionRequests();
    void urlsContainNoSecrets();
};

void TestRequestBuilder::buildsOperationRequests_data()
{
    QTest::addColumn<OperationType>("type");
    QTest::addColumn<QByteArray>("method");
    QTest::addColumn<QByteArray>("path");
    QTest::addColumn<QByteArray>("ifMatch");
    QTest::addColumn<QByteArray>("contentType");
    QTest::newRow("create") << OperationType::Create << QByteArray("POST")
                            << QByteArray("/v1/collections/entries/records") << QByteArray()
                            << QByteArray("application/json");
    QTest::newRow("update") << OperationType::Update << QByteArray("PUT")
                            << "/v1/collections/entries/records/" + entryId << QByteArray("\"3\"")
                            << QByteArray("application/json");
    QTest::newRow("delete") << OperationType::Delete << QByteArray("DELETE")
                            << "/v1/collections/entries/records/" + entryId << QByteArray("\"3\"")
                            << QByteArray();
}

void TestRequestBuilder::buildsOperationRequests()
{
    QFETCH(const OperationType, type);
    QFETCH(const QByteArray, path);
    const Operation operation = makeTestOperation(type);
    const TransportRequest request = operationRequest(account(), operation, token);
    QTEST(request.method, "method");
    QCOMPARE(request.url, QUrl(QString::fromLatin1("http://127.0.0.1:8080" + path)));
    QCOMPARE(request.body, operation.payload);
    QCOMPARE(headerValue(request, "Authorization"), QByteArray("Bearer access-1"));
    QCOMPARE(headerValue(request, "Daybook-Account"), QByteArray("account-1"));
    QCOMPARE(headerValue(request, "Idempotency-Key"), operationId);
    QCOMPARE(headerValue(request, "Accept"), QByteArray("application/json, application/problem+json"));
    QTEST(headerValue(request, "If-Match"), "ifMatch");
    QTEST(headerValue(request, "Content-Type"), "contentType");
}

void TestRequestBuilder::addressesOtherCollections()
{
    Operation operation = makeTestOperation(OperationType::Create);
    operation.collection = taskCollection();
    QCOMPARE(operationRequest(account(), operation, token).url.path(),
             QStringLiteral("/v1/collections/tasks/records"));
    operation.type = OperationType::Delete;
    QCOMPARE(operationRequest(account(), operation, token).url.path(),
             QString::fromLatin1("/v1/collections/tasks/records/" + entryId));
    const QUrlQuery query(changesRequest(account(), entryAndTaskSchema(), {}, {}, token).url);
    QCOMPARE(query.queryItemValue(QStringLiteral("collections")), QStringLiteral("entries,tasks"));
}

void TestRequestBuilder::attemptsDifferOnlyInToken()
{
    const Operation operation = makeTestOperation(OperationType::Update);
    TransportRequest first = operationRequest(account(), operation, token);
    const TransportRequest second = operationRequest(account(), operation, QStringLiteral("access-2"));
    QCOMPARE(headerValue(second, "Authorization"), QByteArray("Bearer access-2"));
    for (auto &[name, value] : first.headers) {
        if (name == "Authorization")
            value = "Bearer access-2";
    }
    QCOMPARE(first.headers, second.headers);
    QCOMPARE(first.body, second.body);
    QCOMPARE(first.url, second.url);
}

void TestRequestBuilder::buildsCancelAndPullRequests()
{
    const Operation operation = makeTestOperation(OperationType::Create);
    Operation canceledOperation = operation;
    canceledOperation.cancelRequested = true;
    const TransportRequest receipt = operationRequest(account(), canceledOperation, token);
    QCOMPARE(receipt.method, QByteArray("DELETE"));
    QCOMPARE(receipt.url.path(), QStringLiteral("/v1/receipts"));
    QCOMPARE(headerValue(receipt, "Idempotency-Key"), operationId);
    QCOMPARE(headerValue(receipt, "Daybook-Account"), account().serverAccountId.toUtf8());
}

void TestRequestBuilder::buildsSessionRequests()
{
    const QString origin = account().serverOrigin;
    const TransportRequest signUp =
        signUpRequest(origin, QStringLiteral("kim"), QStringLiteral("correct horse"), QStringLiteral("Kim"));
    QCOMPARE(signUp.url.path(), QStringLiteral("/v1/accounts"));
    QCOMPARE(decodeSignUp(signUp.body)->displayName, QStringLiteral("Kim"));

    const TransportRequest signIn =
        signInRequest(origin, QStringLiteral("kim"), QStringLiteral("correct horse"), QStringLiteral("desk"));
    QCOMPARE(signIn.url.path(), QStringLiteral("/v1/sessions"));
    QCOMPARE(decodeSignIn(signIn.body)->deviceName, QStringLiteral("desk"));

    const TransportRequest refresh = refreshRequest(origin, QStringLiteral("refresh-1"));
    QCOMPARE(refresh.url.path(), QStringLiteral("/v1/sessions/refresh"));
    QCOMPARE(*decodeRefresh(refresh.body), QStringLiteral("refresh-1"));
    for (const TransportRequest &request : {signUp, signIn, refresh}) {
        QCOMPARE(request.method, QByteArray("POST"));
        QCOMPARE(headerValue(request, "Content-Type"), QByteArray("application/json"));
        QCOMPARE(headerValue(request, "Authorization"), QByteArray());
    }

    const TransportRequest signOut = signOutRequest(origin, token);
    QCOMPARE(signOut.method, QByteArray("DELETE"));
    QCOMPARE(signOut.url.path(), QStringLiteral("/v1/sessions/current"));
    QCOMPARE(headerValue(signOut, "Authorization"), QByteArray("Bearer access-1"));
}

void TestRequestBuilder::urlsContainNoSecrets()
{
    const Operation operation = makeTestOperation(OperationType::Update);
    Operation canceledOperation = operation;
    canceledOperation.cancelRequested = true;
    for (const TransportRequest &request : {operationRequest(account(), operation, token),
                                            operationRequest(account(), canceledOperation, token),
                                            signOutRequest(account().serverOrigin, token)}) {
        QVERIFY(!request.url.toEncoded().contains("access-1"));
        QVERIFY(!request.url.toEncoded().contains(operationId));
    }
}

DAYBOOK_TEST(TestRequestBuilder)

} // namespace daybook::tst_requestbuilder

#include "tst_requestbuilder.moc"
