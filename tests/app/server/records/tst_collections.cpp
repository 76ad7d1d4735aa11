#include "app/server/records/changecursor.h"
#include "sync/internal/protocol/changemessages.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_collections {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

/// Tests the behavior of collections that needs access to the service. See also tst_blackboxcollections.
class TestCollections : public TwoUserServiceTest
{
    Q_OBJECT

private Q_SLOTS:
    void responsesFitClientLimits_data()
    {
        QTest::addColumn<QByteArray>("fields");
        QTest::newRow("most bytes") << QByteArray("{\"a\":\"" + QByteArray(16 * 1024 - 8, 'x') + "\"}");
        QTest::newRow("most values") << QByteArray("{\"a\":[0" + QByteArray(",0").repeated(297) + "]}");
    }

    void responsesFitClientLimits()
    {
        QFETCH(const QByteArray, fields);
        QList<Step> creations;
        QList<Step> conflicts;
        for (int i = 0; i < 100; ++i) {
            const QByteArray id = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
            creations.append(createNote(id, fields, id).expect(201, "\"1\"", "false"));
            conflicts.append(updateNote("k" + id, "\"9\"", "{}", id));
        }
        m_service->runBatch(creations.first(50));
        m_service->runBatch(creations.last(50));

        // Each conflict contains the whole record, so one response cannot hold them all.
        while (!conflicts.isEmpty()) {
            const ServerResponse batch = m_service->send(makeBatchRequest(conflicts, m_seed.accounts[Ann]));
            QVERIFY(batch.body.size() <= 1024 * 1024);
            const std::vector<ServerResponse> results = batchResponses(batch);
            QCOMPARE(std::ssize(results), conflicts.size());
            const auto executed = std::ranges::count(results, 412, &ServerResponse::status);
            QVERIFY(executed > 0 && executed < 100);
            QCOMPARE(std::ranges::count(results, 424, &ServerResponse::status), conflicts.size() - executed);
            conflicts.remove(0, executed);
            if (!conflicts.isEmpty())
                m_service->runSteps({receipt(conflicts.first().key).expect(404, "OPERATION_UNKNOWN")});
        }

        std::size_t received = 0;
        for (ChangePage page{.changes = {}, .nextCursor = {}, .hasMore = true}; page.hasMore;) {
            const ServerResponse response =
                m_service->send(changesRequest("collections=notes", page.nextCursor));
            QVERIFY2(response.status == 200, response.body.constData());
            QVERIFY(response.body.size() <= 1024 * 1024);
            page = decode(response);
            QVERIFY(!page.changes.empty());
            received += page.changes.size();
        }
        QCOMPARE(received, std::size_t(100));
    }

    void cursorSkipsOtherCollections()
    {
        m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false")});
        const QString cursor = decode(m_service->send(changesRequest({}))).nextCursor;
        auto longPoll = m_service->sendAsync(changesRequest("wait=30", cursor));
        m_service->runSteps({createNote("k2", "{}", entryTwo).expect(201, "\"1\"", "false")});
        QCOMPARE(longPoll.wait_for(50ms), std::future_status::timeout);
        m_service->service().beginShutdown();
        const ChangePage page = decode(longPoll.get());
        QVERIFY(page.changes.empty() && !page.hasMore);
        QCOMPARE(ChangeCursor::fromString(page.nextCursor)->number, 2);
    }

    void cursorOfOtherCollectionsIsChecked()
    {
        const QString cursor = decode(m_service->send(changesRequest({}))).nextCursor;
        QCOMPARE(problemCode(m_service->send(changesRequest("collections=notes", cursor, Bob))),
                 u"INVALID_CURSOR"_s);
        QVERIFY(m_service->service().beginEpoch());
        QCOMPARE(problemCode(m_service->send(changesRequest("collections=notes", cursor))),
                 u"CURSOR_EXPIRED"_s);
    }

    void repeatedCollectionsAreCombined()
    {
        m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false"),
                             createNote("k2", "{}", entryTwo).expect(201, "\"1\"", "false")});
        const ServerResponse response =
            m_service->send(changesRequest("collections=notes&collections=entries,x"));
        QCOMPARE(decode(response).changes.size(), std::size_t(2));
        QCOMPARE(response.body, m_service->send(changesRequest("collections=entries,notes,x")).body);
        QCOMPARE(problemCode(m_service->send(changesRequest("collections=notes&collections=X"))),
                 u"INVALID_COLLECTION"_s);
    }

    void rejectsContradictoryParameters()
    {
        for (const char *query : {"cursor=other", "limit=1&limit=2", "wait=0&wait=1", "skip=1-2&skip=4-5",
                                  "changeNumbers=false&changeNumbers=true"})
            QVERIFY2(problemCode(m_service->send(changesRequest(query))) == "MALFORMED_REQUEST"_L1, query);
        QCOMPARE(m_service->send(changesRequest("limit=1&limit=1")).status, 200);
    }

    void rejectedCreateStoresNothing()
    {
        const QByteArray tooDeep = "{\"a\":" + QByteArray(8, '[') + QByteArray(8, ']') + '}';
        m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false")});
        m_service->runBatch({createNote("k2", "{}").expect(422, "VALIDATION_FAILED"),
                             createNote("k3", tooDeep, entryTwo).expect(422, "VALIDATION_FAILED"),
                             createNote("k4", "{}", entryTwo).in("Notes").expect(400, "INVALID_COLLECTION"),
                             updateNote("k5", "\"1\"", "{}", entryTwo).expect(424, "DEPENDENCY_FAILED")});
        QCOMPARE(
            m_service->querySql(u"SELECT (SELECT count(*) FROM collections), (SELECT count(*) FROM records),"
                                " (SELECT count(*) FROM idempotency_records)"_s),
            u"1 1 1"_s);
    }

    void describedCollectionIsValidated()
    {
        m_service->stop();
        m_service->options.schema = {{{u"notes"_s, {{.name = u"title"_s, .isRequired = true}}}}};
        m_service->start();
        m_service->runSteps({createNote("k1", "{}").expect(422, "VALIDATION_FAILED"),
                             createNote("k1", "{\"title\":\"a\"}").expect(201, "\"1\"", "false"),
                             create("k2", "1", entryTwo).expect(201, "\"1\"", "false")});
    }

private:
    ServerRequest changesRequest(const QByteArray &query, const QString &cursor = {},
                                 UserIndex user = Ann) const
    {
        return authenticated(jsonRequest("GET", "/v1/changes?cursor=" + cursor.toLatin1() + '&' + query, {}),
                             m_seed.accounts[user]);
    }

    static ChangePage decode(const ServerResponse &response)
    {
        return decodeChangePage({{entryCollection(), {u"notes"_s}}}, response.body).value_or(ChangePage());
    }
};

DAYBOOK_TEST(TestCollections)

} // namespace daybook::server::tst_collections

#include "tst_collections.moc"
