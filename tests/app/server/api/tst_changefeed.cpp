#include "sync/internal/protocol/changemessages.h"
#include "sync/internal/protocol/checkpoint.h"
#include "sync/internal/protocol/endpoints.h"
#include "tests/app/server/twouserservice.h"
#include "tests/support/testing.h"

namespace daybook::server::tst_changefeed {

using namespace std::chrono_literals;

/// Tests paging, cursors and long polling of the change feed.
class TestChangeFeed : public TwoUserServiceTest
{
    Q_OBJECT

private Q_SLOTS:
    void returnsChangesInCommitOrder();
    void pageContainsCurrentState();
    void pagingReturnsEveryChange();
    void cursorCoversConcurrentChange();
    void limitsPageSizeInBytes();
    void skipsRange_data();
    void skipsRange();
    void compressesPageOnRequest_data();
    void compressesPageOnRequest();
    void validatesQuery_data();
    void validatesQuery();
    void cursorIsScopedToAccount();
    void restoreExpiresCursors();
    void restoreNeverReusesVersions();
    void detectsUnannouncedRestore();
    void refusesRequestWithLostCheckpoint();
    void rejectsMalformedCheckpoint_data();
    void rejectsMalformedCheckpoint();
    void longPollReturnsOnChange_data();
    void longPollReturnsOnChange();
    void completedLongPollReleasesRequest();
    void longPollTimesOut();
    void longPollReturnsOnShutdown();
    void manyLongPollsDoNotBlockOtherAccounts();

private:
    ServerRequest changesRequest(const QString &query, UserIndex user = Ann) const
    {
        return authenticated({"GET", "/v1/changes?" + query.toLatin1(), {}, {}, {}}, m_seed.accounts[user]);
    }
    ChangePage fetchPage(const QString &cursor, int limit = 500) const
    {
        const ServerResponse response =
            m_service->send(changesRequest(QStringLiteral("cursor=%1&limit=%2").arg(cursor).arg(limit)));
        return decodeChangePage(m_service->options.schema, response.body).value();
    }
    /// Creates \p count entries, at most 9, whose IDs start with their change numbers.
    void createNumberedEntries(int count)
    {
        for (int i = 1; i <= count; ++i) {
            const QByteArray digit = QByteArray::number(i);
            m_service->runSteps(
                {create(digit, digit, digit + entryOne.mid(1)).expect(201, "\"1\"", "false")});
        }
    }
    /// Returns the first digit of the ID and the version of each change, followed by `deleted` for a
    /// tombstone.
    static QStringList summarize(const ChangePage &page)
    {
        QStringList lines;
        for (const RemoteChange &change : page.changes)
            lines.append(change.record.id.toString().left(1) + QLatin1Char(' ') +
                         QString::number(change.record.version) +
                         (change.deleted ? QStringLiteral(" deleted") : QString()));
        return lines;
    }
};

void TestChangeFeed::returnsChangesInCommitOrder()
{
    const ChangePage emptyPage = fetchPage({});
    QVERIFY(emptyPage.changes.empty() && !emptyPage.hasMore);
    m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false"),
                         create("k2", "2", entryTwo).expect(201, "\"1\"", "false"),
                         create("k3", "3").by(Bob).expect(201, "\"1\"", "false"),
                         update("k4", "\"1\"", "4").expect(200, "\"2\"", "false")});
    const ChangePage pageWithBothChanges = fetchPage({});
    QCOMPARE(summarize(pageWithBothChanges), QStringList({QStringLiteral("2 1"), QStringLiteral("1 2")}));
    m_service->runSteps({update("k5", "\"7\"", "5").expect(412, "VERSION_CONFLICT", "false"),
                         remove("k6", "\"1\"", entryTwo).expect(204, "\"2\"", "false")});
    const ChangePage nextPage = fetchPage(pageWithBothChanges.nextCursor);
    QCOMPARE(summarize(nextPage), QStringList{QStringLiteral("2 2 deleted")});
    QVERIFY(fetchPage(nextPage.nextCursor) == (ChangePage{{}, nextPage.nextCursor, false}));
    QCOMPARE(fetchPage(emptyPage.nextCursor), fetchPage({}));
}

void TestChangeFeed::pageContainsCurrentState()
{
    Step step = create("k1", "1.50");
    step.body = createJson(entryOne, "1.50", "a \\u0007 note");
    const QByteArray entry = m_service->send(m_service->request(step)).body;
    const QByteArray body = m_service->send(changesRequest({})).body;
    QVERIFY2(body.startsWith("{\"changes\":[{\"collection\":\"entries\"," + entry.mid(1).chopped(1) +
                             ",\"deleted\":false}],"),
             body);
    m_service->runSteps({remove("k2", "\"1\"").expect(204, "\"2\"", "false")});
    const QByteArray tombstone =
        "{\"collection\":\"entries\",\"id\":\"" + entryOne + "\",\"version\":2,\"deleted\":true}";
    QVERIFY(m_service->send(changesRequest({})).body.startsWith("{\"changes\":[" + tombstone + "],"));
}

/// Simulates a change that commits after the feed has read the account's last change number.
void TestChangeFeed::cursorCoversConcurrentChange()
{
    m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false"),
                         create("k2", "2", entryTwo).expect(201, "\"1\"", "false")});
    m_service->executeSql(QStringLiteral("UPDATE account_state SET last_change = 1 WHERE last_change = 2"));
    const ChangePage page = fetchPage({});
    QCOMPARE(page.changes.size(), size_t(2));
    m_service->executeSql(QStringLiteral("UPDATE account_state SET last_change = 2 WHERE last_change = 1"));
    QVERIFY(fetchPage(page.nextCursor).changes.empty());
}

void TestChangeFeed::pagingReturnsEveryChange()
{
    createNumberedEntries(7);
    const QStringList expected = QStringLiteral("1 1,2 1,3 1,4 1,5 1,6 1,7 1").split(u',');
    QStringList receivedChanges;
    ChangePage lastPage = fetchPage({}, 3);
    for (receivedChanges = summarize(lastPage); lastPage.hasMore; receivedChanges += summarize(lastPage)) {
        QCOMPARE(lastPage.changes.size(), size_t(3));
        lastPage = fetchPage(lastPage.nextCursor, 3);
    }
    QCOMPARE(receivedChanges, expected);
}

void TestChangeFeed::skipsRange_data()
{
    QTest::addColumn<QString>("range");
    QTest::addColumn<QString>("pages");
    QTest::newRow("start") << "1-2"
                           << "3 1,4 1;5 1;";
    QTest::newRow("middle") << "2-4"
                            << "1 1,5 1;";
    QTest::newRow("end") << "3-5"
                         << "1 1,2 1;";
    QTest::newRow("all") << "1-5"
                         << ";";
}

void TestChangeFeed::skipsRange()
{
    QFETCH(const QString, range);
    createNumberedEntries(5);
    QString pages;
    ChangePage page;
    do {
        const QString query = QStringLiteral("limit=2&skip=%1&cursor=%2").arg(range, page.nextCursor);
        page =
            decodeChangePage(m_service->options.schema, m_service->send(changesRequest(query)).body).value();
        pages += summarize(page).join(u',') + u';';
    } while (page.hasMore);
    QTEST(pages, "pages");
    QVERIFY(fetchPage(page.nextCursor).changes.empty());
}

void TestChangeFeed::compressesPageOnRequest_data()
{
    QTest::addColumn<bool>("isCompressed"); // The data tag is the value of Accept-Encoding.
    QTest::newRow("gzip, deflate") << true;
    QTest::newRow("Deflate;q=0.5, br") << true;
    QTest::newRow("deflate;q=0.0, gzip;q=1") << false;
    QTest::newRow("identity") << false;
}

void TestChangeFeed::compressesPageOnRequest()
{
    QFETCH(const bool, isCompressed);
    createNumberedEntries(9);
    ServerRequest request = changesRequest({});
    const QByteArray plain = m_service->send(request).body;
    request.headers.emplaceBack("Accept-Encoding", QTest::currentDataTag());
    const ServerResponse response = m_service->send(request);
    QCOMPARE(headerValue(response, "Content-Encoding"), isCompressed ? "deflate" : "");
    QCOMPARE(isCompressed ? qUncompress(QByteArray(4, 0) + response.body) : response.body, plain);
}

/// Clients reject responses larger than 1 MiB.
void TestChangeFeed::limitsPageSizeInBytes()
{
    QList<Step> steps;
    for (int i = 0; i < 100; ++i) {
        const QByteArray id = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
        Step step = create("k" + QByteArray::number(i), "1", id).expect(201, "\"1\"", "false");
        step.body = createJson(id, "1", QByteArray("\\u0001").repeated(2000));
        steps.append(step);
    }
    m_service->runBatch(steps.first(50));
    m_service->runBatch(steps.last(50));
    const ServerResponse first = m_service->send(changesRequest({}));
    QVERIFY(first.body.size() < 1024 * 1024);
    const auto firstPage = decodeChangePage(m_service->options.schema, first.body);
    QVERIFY(firstPage && firstPage->hasMore);
    const ChangePage remainingPage = fetchPage(firstPage->nextCursor);
    QVERIFY(!remainingPage.hasMore);
    QCOMPARE(firstPage->changes.size() + remainingPage.changes.size(), size_t(100));
}

void TestChangeFeed::validatesQuery_data()
{
    QTest::addColumn<QString>("query"); // %1 is a valid cursor
    QTest::addColumn<QString>("code");  // empty if accepted
    const auto row = [](const char *query, const char *code) {
        QTest::newRow(query) << QString::fromLatin1(query) << QString::fromLatin1(code);
    };
    row("", "");
    row("cursor=%1&limit=1&wait=0", "");
    row("limit=99999999999999999999", "");
    row("cursor=x", "INVALID_CURSOR");
    row("cursor=%10x", "INVALID_CURSOR");
    row("cursor=%1&limit=0", "MALFORMED_REQUEST");
    row("limit=-1", "MALFORMED_REQUEST");
    row("wait=soon", "MALFORMED_REQUEST");
    row("skip=5-9", "");
    row("skip=5", "MALFORMED_REQUEST");
    row("skip=0-9", "MALFORMED_REQUEST");
    row("skip=9-5", "MALFORMED_REQUEST");
    row("cursor=%18", "INVALID_CURSOR");
}

void TestChangeFeed::validatesQuery()
{
    QFETCH(const QString, query);
    QFETCH(const QString, code);
    m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false")});
    const QString cursor = fetchPage({}).nextCursor;
    QCOMPARE(
        problemCode(m_service->send(changesRequest(QString(query).replace(QStringLiteral("%1"), cursor)))),
        code);
}

void TestChangeFeed::cursorIsScopedToAccount()
{
    const ServerResponse response =
        m_service->send(changesRequest(QStringLiteral("cursor=") + fetchPage({}).nextCursor, Bob));
    QCOMPARE(problemCode(response), QStringLiteral("INVALID_CURSOR"));
}

void TestChangeFeed::restoreExpiresCursors()
{
    const QString cursor = fetchPage({}).nextCursor;
    QVERIFY(m_service->service().beginEpoch());
    const ServerResponse response = m_service->send(changesRequest(QStringLiteral("cursor=") + cursor));
    QCOMPARE(response.status, 410);
    QCOMPARE(problemCode(response), QStringLiteral("CURSOR_EXPIRED"));
    QVERIFY(fetchPage({}).nextCursor != cursor);
}

/// A client that saw the lost version 2 must not be able to overwrite a different version 2.
void TestChangeFeed::restoreNeverReusesVersions()
{
    m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false")});
    QVERIFY(m_service->service().beginEpoch());
    m_service->runSteps({read().expect(200, "\"1\""),
                         update("k2", "\"1\"", "2").expect(200, "\"1768291200\"", "false"),
                         update("k3", "\"2\"", "3").expect(412, "VERSION_CONFLICT", "false"),
                         update("k4", "\"1768291200\"", "4").expect(200, "\"1768291201\"", "false"),
                         create("k5", "5", entryTwo).expect(201, "\"1768291200\"", "false")});

    m_service = std::make_unique<TwoUserService>(m_seed); // Restore the same backup again.
    m_service->clock.advance(60s);
    QVERIFY(m_service->service().beginEpoch());
    m_service->runSteps({create("k6", "6").expect(201, "\"1768291260\"", "false")});
}

/// The operator did not run `restored`, and new writes have reused the lost change numbers.
void TestChangeFeed::detectsUnannouncedRestore()
{
    const ChangePage before = fetchPage({});
    m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false")});
    const QString desktopCursor = fetchPage({}).nextCursor;
    m_service->runSteps({update("k2", "\"1\"", "2").expect(200, "\"2\"", "false")});
    const QString laptopCursor = fetchPage({}).nextCursor;

    m_service = std::make_unique<TwoUserService>(m_seed); // Restore the initial backup.
    m_service->runSteps({create("k3", "3", entryTwo).expect(201, "\"1\"", "false"),
                         create("k4", "4").expect(201, "\"1\"", "false")});
    const QString phoneCursor = fetchPage({}).nextCursor;
    for (const QString &cursor : {desktopCursor, laptopCursor})
        QCOMPARE(problemCode(m_service->send(changesRequest(QStringLiteral("cursor=") + cursor))),
                 QStringLiteral("CURSOR_EXPIRED"));
    // The expired cursors do not affect other devices.
    QCOMPARE(summarize(fetchPage(before.nextCursor)).size(), 2);
    QVERIFY(fetchPage(phoneCursor).changes.empty());
}

void TestChangeFeed::refusesRequestWithLostCheckpoint()
{
    const auto checkpointOf = [this](const Step &step) {
        return headerValue(m_service->send(m_service->request(step)), header::checkpoint);
    };
    const auto send = [this](ServerRequest request, const QByteArray &checkpoints) {
        request.headers.emplaceBack(header::checkpoint, checkpoints);
        return m_service->send(request);
    };
    const QByteArray lost = checkpointOf(create("k1", "1"));
    m_service = std::make_unique<TwoUserService>(m_seed); // Restore the initial backup.
    const QByteArray first = checkpointOf(create("k1", "1"));
    QVERIFY(first.startsWith("1-") && lost.startsWith("1-") && first != lost);
    const QByteArray second = checkpointOf(update("k2", "\"1\"", "2"));
    QCOMPARE(checkpointOf(create("k1", "1")), second); // a replay

    const Step edit = update("k3", "\"2\"", "3");
    for (const ServerRequest &request :
         {m_service->request(edit), makeBatchRequest({edit}, m_seed.accounts[Ann]),
          m_service->request(read()), m_service->request(withdraw("k3")),
          changesRequest(QStringLiteral("wait=30"))}) {
        const ServerResponse response = send(request, first + ", " + lost);
        QCOMPARE(problemCode(response), QStringLiteral("HISTORY_DIVERGED"));
        QCOMPARE(headerValue(response, header::lostCheckpoints), lost);
    }
    QCOMPARE(send(changesRequest({}, Bob), first).status, 409);
    QCOMPARE(send(m_service->request(edit), first + ',' + second).status, 200);
    const ServerResponse feed = send(changesRequest(QStringLiteral("changeNumbers=true")), first);
    QCOMPARE(decodeChangePage(m_service->options.schema, feed.body)->changes.at(0).changeNumber, 3);
}

void TestChangeFeed::rejectsMalformedCheckpoint_data()
{
    QTest::addColumn<QByteArray>("checkpoints");
    for (const char *text :
         {"", "1", "1-", "1-0", "-1-a", "01-a", "1-A", "1-a,", "1-g", "1-ffffffffffffffff"})
        QTest::addRow("'%s'", text) << QByteArray(text);
    QTest::newRow("too many") << QByteArray("1-a,").repeated(maxCheckpointsPerRequest) + "1-a";
}

void TestChangeFeed::rejectsMalformedCheckpoint()
{
    QFETCH(const QByteArray, checkpoints);
    ServerRequest request = m_service->request(create("k1", "1"));
    request.headers.emplaceBack(header::checkpoint, checkpoints);
    QCOMPARE(problemCode(m_service->send(request)), QStringLiteral("MALFORMED_REQUEST"));
    QCOMPARE(m_service->entries(), QString());
}

void TestChangeFeed::longPollReturnsOnChange_data()
{
    QTest::addColumn<bool>("inBatch");
    QTest::newRow("standalone") << false;
    QTest::newRow("in a batch") << true;
}

void TestChangeFeed::longPollReturnsOnChange()
{
    QFETCH(const bool, inBatch);
    auto longPoll = m_service->sendAsync(changesRequest(QStringLiteral("wait=30")));
    auto bob = m_service->sendAsync(changesRequest(QStringLiteral("wait=30"), Bob));
    const Step rejectedStep = update("k0", "\"1\"", "3").expect(404, "ENTRY_NOT_FOUND", "false");
    m_service->runSteps({rejectedStep});
    QCOMPARE(longPoll.wait_for(50ms), std::future_status::timeout);
    const Step step = create("k1", "1").expect(201, "\"1\"", "false");
    if (inBatch)
        m_service->runBatch({step});
    else
        m_service->runSteps({step});
    QCOMPARE(longPoll.wait_for(Milliseconds(beforeExpiryTimeoutMs)), std::future_status::ready);
    QCOMPARE(summarize(decodeChangePage(m_service->options.schema, longPoll.get().body).value()),
             QStringList{QStringLiteral("1 1")});
    QVERIFY(bob.wait_for(0s) == std::future_status::timeout);
    m_service->service().beginShutdown();
    QCOMPARE(bob.get().status, 200);
}

/// The timer must not keep a completed request in memory until its deadline.
void TestChangeFeed::completedLongPollReleasesRequest()
{
    ServerRequest request = changesRequest(QStringLiteral("wait=30"));
    request.body = QByteArray(1000, 'x');
    auto longPoll = m_service->sendAsync(request);
    QCOMPARE(longPoll.wait_for(50ms), std::future_status::timeout);
    m_service->runSteps({create("k1", "1").expect(201, "\"1\"", "false")});
    QCOMPARE(longPoll.wait_for(Milliseconds(beforeExpiryTimeoutMs)), std::future_status::ready);
    const auto isReleased = [&] {
        fetchPage({}); // An executor thread keeps its last task until it runs another.
        return request.body.isDetached();
    };
    QVERIFY(QTest::qWaitFor(isReleased, beforeExpiryTimeoutMs));
}

void TestChangeFeed::longPollTimesOut()
{
    auto longer = m_service->sendAsync(changesRequest(QStringLiteral("wait=30")));
    const ServerResponse response = m_service->send(changesRequest(QStringLiteral("wait=1")));
    QCOMPARE(longer.wait_for(50ms), std::future_status::timeout);
    QCOMPARE(response.status, 200);
    QVERIFY(decodeChangePage(m_service->options.schema, response.body).value().changes.empty());
    m_service->service().beginShutdown();
    QCOMPARE(longer.get().status, 200);
}

void TestChangeFeed::longPollReturnsOnShutdown()
{
    auto longPoll = m_service->sendAsync(changesRequest(QStringLiteral("wait=999")));
    QCOMPARE(longPoll.wait_for(50ms), std::future_status::timeout);
    m_service->service().beginShutdown();
    QCOMPARE(longPoll.wait_for(Milliseconds(beforeExpiryTimeoutMs)), std::future_status::ready);
    QCOMPARE(longPoll.get().status, 200);
    auto laterLongPoll = m_service->sendAsync(changesRequest(QStringLiteral("wait=30")));
    QCOMPARE(laterLongPoll.wait_for(Milliseconds(beforeExpiryTimeoutMs)), std::future_status::ready);
}

/// Every successful operation, even a replay, wakes all long polls of the account.
void TestChangeFeed::manyLongPollsDoNotBlockOtherAccounts()
{
    const Step step = create("k1", "1").expect(201, "\"1\"", "false");
    m_service->runSteps({step});
    const ServerRequest longPollRequest =
        changesRequest(QStringLiteral("wait=30&cursor=") + fetchPage({}).nextCursor);
    std::vector<std::future<ServerResponse>> longPolls(32 + 1);
    for (auto &longPoll : longPolls)
        longPoll = m_service->sendAsync(longPollRequest);
    auto rejectedLongPoll = longPolls.end();
    const auto isReady = [](const auto &response) {
        return response.wait_for(0s) == std::future_status::ready;
    };
    QTRY_VERIFY_WITH_TIMEOUT((rejectedLongPoll = std::find_if(longPolls.begin(), longPolls.end(), isReady)) !=
                                 longPolls.end(),
                             beforeExpiryTimeoutMs);
    const ServerResponse rejection = rejectedLongPoll->get();
    longPolls.erase(rejectedLongPoll);
    QCOMPARE(problemCode(rejection), QStringLiteral("RATE_LIMITED"));
    QCOMPARE(headerValue(rejection, "Retry-After"), QByteArray("5"));

    // On PostgreSQL, duplicates wait for each other's claim. On a busy machine, the last of many would time
    // out as "in progress".
    const size_t concurrency = qEnvironmentVariableIsSet("DAYBOOK_TEST_POSTGRESQL") ? 25 : 1000;
    for (size_t sent = 0; sent < 1000; sent += concurrency) {
        std::vector<std::future<ServerResponse>> duplicates(concurrency);
        for (auto &duplicate : duplicates)
            duplicate = m_service->sendAsync(m_service->request(step));
        for (auto &duplicate : duplicates)
            QCOMPARE(headerValue(duplicate.get(), "Idempotent-Replayed"), QByteArray("true"));
    }
    auto bob = m_service->sendAsync(changesRequest({}, Bob));
    QCOMPARE(bob.wait_for(Milliseconds(beforeExpiryTimeoutMs)), std::future_status::ready);

    m_service->service().beginShutdown();
    for (auto &longPoll : longPolls)
        QCOMPARE(longPoll.get().status, 200);
}

DAYBOOK_TEST(TestChangeFeed)

} // namespace daybook::server::tst_changefeed

#include "tst_changefeed.moc"
