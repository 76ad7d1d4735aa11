#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_accountheader {

class TestAccountHeader : public TwoUserServiceTest
{
    Q_OBJECT

private Q_SLOTS:
    void responsesNameAuthenticatedAccount()
    {
        const QList<Step> steps = {
            create("k1", "1"),
            create("k1", "1"),          // replay
            create("k2", "null"),       // 422
            update("k3", "\"9\"", "2"), // 412
            read(),
            remove("k4", "\"1\""),
            receipt("k1"),
            withdraw("k5"),
            {.method = "GET", .target = "/v1/changes"},
            {.method = "GET", .target = "/v1/changes?cursor=invalid"},
        };
        for (const TestAccount &account : std::as_const(m_seed.accounts)) {
            for (const Step &step : steps)
                QCOMPARE(responseAccountId(makeRequest(step, account)), account.accountId);
            QCOMPARE(responseAccountId(makeBatchRequest({create("k6", "1", entryTwo)}, account)),
                     account.accountId);
        }
    }

    void accountComesFromToken()
    {
        ServerRequest request = m_service->request(read());
        request.headers.removeIf([](const auto &line) { return line.first == "Daybook-Account"; });
        QCOMPARE(responseAccountId(request), m_seed.accounts[Ann].accountId);
    }

    /// The client would otherwise ignore the response instead of pausing the account.
    void accountMismatchNamesNoAccount()
    {
        TestAccount account = m_seed.accounts[Ann];
        account.accountId = m_seed.accounts[Bob].accountId;
        const ServerResponse response = m_service->send(makeRequest(read(), account));
        QCOMPARE(problemCode(response), QStringLiteral("ACCOUNT_MISMATCH"));
        QVERIFY(headerValue(response, "Daybook-Account").isEmpty());
    }

private:
    QByteArray responseAccountId(const ServerRequest &request)
    {
        return headerValue(m_service->send(request), "Daybook-Account");
    }
};

DAYBOOK_TEST(TestAccountHeader)

} // namespace daybook::server::tst_accountheader

#include "tst_accountheader.moc"
