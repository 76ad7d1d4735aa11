#include "tests/support/testing.h"
#include "tests/sync/server/twouserservice.h"

namespace daybook::tst_accountheader {

class TestAccountHeader : public ConversationTest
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
        for (const Person &person : std::as_const(m_known.people)) {
            for (const Step &step : steps)
                QCOMPARE(accountIn(requestOf(step, person)), person.accountId);
            QCOMPARE(accountIn(batchOf({create("k6", "1", entryTwo)}, person)), person.accountId);
        }
    }

    void accountComesFromToken()
    {
        ServerRequest request = m_service->request(read());
        request.headers.removeIf([](const auto &line) { return line.first == "Daybook-Account"; });
        QCOMPARE(accountIn(request), m_known.people[Ann].accountId);
    }

    /// The client would otherwise ignore the response instead of pausing the account.
    void accountMismatchNamesNoAccount()
    {
        Person person = m_known.people[Ann];
        person.accountId = m_known.people[Bob].accountId;
        const ServerReply reply = m_service->ask(requestOf(read(), person));
        QCOMPARE(codeOf(reply), QStringLiteral("ACCOUNT_MISMATCH"));
        QVERIFY(headerOf(reply, "Daybook-Account").isEmpty());
    }

private:
    QByteArray accountIn(const ServerRequest &request)
    {
        return headerOf(m_service->ask(request), "Daybook-Account");
    }
};

DAYBOOK_TEST(TestAccountHeader)

} // namespace daybook::tst_accountheader

#include "tst_accountheader.moc"
