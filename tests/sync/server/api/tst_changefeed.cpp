#include "sync/protocol/changemessages.h"
#include "tests/support/testing.h"
#include "tests/sync/server/twouserservice.h"

namespace daybook::tst_changefeed {

using namespace std::chrono_literals;

/// Reading what has changed, page by page, and waiting for the next change.
class TestChangeFeed : public ConversationTest
{
    Q_OBJECT

private Q_SLOTS:
    void changesComeInTheOrderOfTheCommits();
    void aPageHoldsTheEntryAsItIs();
    void pagesMissNothing();
    void longNotesMakeShortPages();
    void aWrongQueryIsRefused_data();
    void aWrongQueryIsRefused();
    void aCursorBelongsToItsAccount();
    void aRestoredDatabaseIsReadAnew();
    void aRestoredDatabaseGivesNoVersionTwice();
    void aRestoredDatabaseIsNoticed();
    void waitingEndsWithTheNextChange_data();
    void waitingEndsWithTheNextChange();
    void whoeverWasAnsweredIsLetGo();
    void waitingEndsWithItsTime();
    void waitingEndsWhenTheServerDrains();
    void aCrowdThatWaitsHoldsUpNobody();

private:
    ServerRequest changes(const QString &query, Who who = Ann) const
    {
        return asked({"GET", "/v1/changes?" + query.toLatin1(), {}, {}, {}}, m_known.people[who]);
    }
    ChangePage page(const QString &cursor, int limit = 500) const
    {
        const ServerReply reply =
            m_service->ask(changes(QStringLiteral("cursor=%1&limit=%2").arg(cursor).arg(limit)));
        return decodeChangePage(reply.body).value();
    }
    /// `number version` of each, with `deleted` for a tombstone.
    static QStringList told(const ChangePage &page)
    {
        QStringList lines;
        for (const RemoteChange &change : page.changes)
            lines.append(change.entry.clientEntryId.toString().left(1) + QLatin1Char(' ') +
                         QString::number(change.entry.version) +
                         (change.deleted ? QStringLiteral(" deleted") : QString()));
        return lines;
    }
};

void TestChangeFeed::changesComeInTheOrderOfTheCommits()
{
    const ChangePage empty = page({});
    QVERIFY(empty.changes.empty() && !empty.hasMore);
    m_service->play({create("k1", "1").gets(201, "\"1\"", "false"),
                     create("k2", "2", entryTwo).gets(201, "\"1\"", "false"),
                     create("k3", "3").by(Bob).gets(201, "\"1\"", "false"),
                     update("k4", "\"1\"", "4").gets(200, "\"2\"", "false")});
    const ChangePage both = page({});
    QCOMPARE(told(both), QStringList({QStringLiteral("2 1"), QStringLiteral("1 2")}));
    m_service->play({update("k5", "\"7\"", "5").gets(412, "VERSION_CONFLICT", "false"),
                     remove("k6", "\"1\"", entryTwo).gets(204, "\"2\"", "false")});
    const ChangePage next = page(both.nextCursor);
    QCOMPARE(told(next), QStringList{QStringLiteral("2 2 deleted")});
    QVERIFY(page(next.nextCursor) == (ChangePage{{}, next.nextCursor, false}));
    QCOMPARE(page(empty.nextCursor), page({}));
}

void TestChangeFeed::aPageHoldsTheEntryAsItIs()
{
    Step step = create("k1", "1.50");
    step.body = createJson(entryOne, "1.50", "a \\u0007 note");
    const QByteArray entry = m_service->ask(m_service->request(step)).body;
    const QByteArray body = m_service->ask(changes({})).body;
    QVERIFY2(body.startsWith("{\"changes\":[" + entry.chopped(1) + ",\"deleted\":false}],"), body);
    m_service->play({remove("k2", "\"1\"").gets(204, "\"2\"", "false")});
    const QByteArray tombstone = "{\"clientEntryId\":\"" + entryOne + "\",\"version\":2,\"deleted\":true}";
    QVERIFY(m_service->ask(changes({})).body.startsWith("{\"changes\":[" + tombstone + "],"));
}

void TestChangeFeed::pagesMissNothing()
{
    QStringList expected;
    for (int i = 1; i <= 7; ++i) {
        const QByteArray digit = QByteArray::number(i);
        m_service->play({create(digit, digit, digit + entryOne.mid(1)).gets(201, "\"1\"", "false")});
        expected.append(QString::fromLatin1(digit) + QStringLiteral(" 1"));
    }
    QStringList all;
    ChangePage last = page({}, 3);
    for (all = told(last); last.hasMore; all += told(last)) {
        QCOMPARE(last.changes.size(), size_t(3));
        last = page(last.nextCursor, 3);
    }
    QCOMPARE(all, expected);
}

/// Clients take no reply of more than 1 MiB.
void TestChangeFeed::longNotesMakeShortPages()
{
    QList<Step> steps;
    for (int i = 0; i < 100; ++i) {
        const QByteArray id = QUuid::createUuid().toByteArray(QUuid::WithoutBraces);
        Step step = create("k" + QByteArray::number(i), "1", id).gets(201, "\"1\"", "false");
        step.body = createJson(id, "1", QByteArray("\\u0001").repeated(2000));
        steps.append(step);
    }
    m_service->playTogether(steps.first(50));
    m_service->playTogether(steps.last(50));
    const ServerReply first = m_service->ask(changes({}));
    QVERIFY(first.body.size() < 1024 * 1024);
    const auto firstPage = decodeChangePage(first.body);
    QVERIFY(firstPage && firstPage->hasMore);
    const ChangePage rest = page(firstPage->nextCursor);
    QVERIFY(!rest.hasMore);
    QCOMPARE(firstPage->changes.size() + rest.changes.size(), size_t(100));
}

void TestChangeFeed::aWrongQueryIsRefused_data()
{
    QTest::addColumn<QString>("query"); // %1 is a good cursor
    QTest::addColumn<QString>("code");  // empty: accepted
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
    row("cursor=%18", "INVALID_CURSOR");
}

void TestChangeFeed::aWrongQueryIsRefused()
{
    QFETCH(const QString, query);
    QFETCH(const QString, code);
    m_service->play({create("k1", "1").gets(201, "\"1\"", "false")});
    const QString cursor = page({}).nextCursor;
    QCOMPARE(codeOf(m_service->ask(changes(QString(query).replace(QStringLiteral("%1"), cursor)))), code);
}

void TestChangeFeed::aCursorBelongsToItsAccount()
{
    const ServerReply reply = m_service->ask(changes(QStringLiteral("cursor=") + page({}).nextCursor, Bob));
    QCOMPARE(codeOf(reply), QStringLiteral("INVALID_CURSOR"));
}

void TestChangeFeed::aRestoredDatabaseIsReadAnew()
{
    const QString cursor = page({}).nextCursor;
    QVERIFY(m_service->service().beginEpoch());
    const ServerReply reply = m_service->ask(changes(QStringLiteral("cursor=") + cursor));
    QCOMPARE(reply.status, 410);
    QCOMPARE(codeOf(reply), QStringLiteral("CURSOR_EXPIRED"));
    QVERIFY(page({}).nextCursor != cursor);
}

/// Whoever saw the lost version 2 must not write over another one.
void TestChangeFeed::aRestoredDatabaseGivesNoVersionTwice()
{
    m_service->play({create("k1", "1").gets(201, "\"1\"", "false")});
    QVERIFY(m_service->service().beginEpoch());
    m_service->play({read().gets(200, "\"1\""),
                     update("k2", "\"1\"", "2").gets(200, "\"1768291200\"", "false"),
                     update("k3", "\"2\"", "3").gets(412, "VERSION_CONFLICT", "false"),
                     update("k4", "\"1768291200\"", "4").gets(200, "\"1768291201\"", "false"),
                     create("k5", "5", entryTwo).gets(201, "\"1768291200\"", "false")});

    m_service = std::make_unique<Conversation>(m_known); // the same backup once more
    m_service->clock.advance(60s);
    QVERIFY(m_service->service().beginEpoch());
    m_service->play({create("k6", "6").gets(201, "\"1768291260\"", "false")});
}

/// Nobody said `restored`, and others wrote so much since that the numbers of the lost changes are in use.
void TestChangeFeed::aRestoredDatabaseIsNoticed()
{
    const ChangePage before = page({});
    m_service->play({create("k1", "1").gets(201, "\"1\"", "false")});
    const QString desk = page({}).nextCursor;
    m_service->play({update("k2", "\"1\"", "2").gets(200, "\"2\"", "false")});
    const QString laptop = page({}).nextCursor;

    m_service = std::make_unique<Conversation>(m_known); // the backup, from before all that
    m_service->play({create("k3", "3", entryTwo).gets(201, "\"1\"", "false"),
                     create("k4", "4").gets(201, "\"1\"", "false")});
    QCOMPARE(told(page(before.nextCursor)).size(), 2); // saw nothing that is lost
    for (const QString &cursor : {desk, laptop, before.nextCursor})
        QCOMPARE(codeOf(m_service->ask(changes(QStringLiteral("cursor=") + cursor))),
                 QStringLiteral("CURSOR_EXPIRED"));
    const ChangePage anew = page({});
    QCOMPARE(told(anew).size(), 2);
    QVERIFY(page(anew.nextCursor).changes.empty());
    m_service->play({update("k5", "\"1\"", "5").gets(200, "\"1768291200\"", "false")});
}

void TestChangeFeed::waitingEndsWithTheNextChange_data()
{
    QTest::addColumn<bool>("together");
    QTest::newRow("alone") << false;
    QTest::newRow("in a batch") << true;
}

void TestChangeFeed::waitingEndsWithTheNextChange()
{
    QFETCH(const bool, together);
    auto waiting = m_service->askAtOnce(changes(QStringLiteral("wait=30")));
    auto bob = m_service->askAtOnce(changes(QStringLiteral("wait=30"), Bob));
    const Step refused = update("k0", "\"1\"", "3").gets(404, "ENTRY_NOT_FOUND", "false");
    m_service->play({refused});
    QCOMPARE(waiting.wait_for(50ms), std::future_status::timeout);
    const Step step = create("k1", "1").gets(201, "\"1\"", "false");
    if (together)
        m_service->playTogether({step});
    else
        m_service->play({step});
    QCOMPARE(waiting.wait_for(Milliseconds(beforeExpiryTimeoutMs)), std::future_status::ready);
    QCOMPARE(told(decodeChangePage(waiting.get().body).value()), QStringList{QStringLiteral("1 1")});
    QVERIFY(bob.wait_for(0s) == std::future_status::timeout);
    m_service->service().setNotReady();
    QCOMPARE(bob.get().status, 200);
}

/// Though the time is not over for which it would have waited: others come at once.
void TestChangeFeed::whoeverWasAnsweredIsLetGo()
{
    ServerRequest request = changes(QStringLiteral("wait=30"));
    request.body = QByteArray(1000, 'x');
    auto waiting = m_service->askAtOnce(request);
    QCOMPARE(waiting.wait_for(50ms), std::future_status::timeout);
    m_service->play({create("k1", "1").gets(201, "\"1\"", "false")});
    QCOMPARE(waiting.wait_for(Milliseconds(beforeExpiryTimeoutMs)), std::future_status::ready);
    const auto isLetGo = [&] {
        page({}); // a thread of the storage keeps its last work until the next
        return request.body.isDetached();
    };
    QVERIFY(QTest::qWaitFor(isLetGo, beforeExpiryTimeoutMs));
}

void TestChangeFeed::waitingEndsWithItsTime()
{
    auto longer = m_service->askAtOnce(changes(QStringLiteral("wait=30")));
    const ServerReply reply = m_service->ask(changes(QStringLiteral("wait=1")));
    QCOMPARE(longer.wait_for(50ms), std::future_status::timeout);
    QCOMPARE(reply.status, 200);
    QVERIFY(decodeChangePage(reply.body).value().changes.empty());
    m_service->service().setNotReady();
    QCOMPARE(longer.get().status, 200);
}

void TestChangeFeed::waitingEndsWhenTheServerDrains()
{
    auto waiting = m_service->askAtOnce(changes(QStringLiteral("wait=999")));
    QCOMPARE(waiting.wait_for(50ms), std::future_status::timeout);
    m_service->service().setNotReady();
    QCOMPARE(waiting.wait_for(Milliseconds(beforeExpiryTimeoutMs)), std::future_status::ready);
    QCOMPARE(waiting.get().status, 200);
    auto later = m_service->askAtOnce(changes(QStringLiteral("wait=30")));
    QCOMPARE(later.wait_for(Milliseconds(beforeExpiryTimeoutMs)), std::future_status::ready);
}

/// Each operation makes all who wait look again, also one that changes nothing.
void TestChangeFeed::aCrowdThatWaitsHoldsUpNobody()
{
    const Step step = create("k1", "1").gets(201, "\"1\"", "false");
    m_service->play({step});
    const ServerRequest next = changes(QStringLiteral("wait=30&cursor=") + page({}).nextCursor);
    std::vector<std::future<ServerReply>> crowd(64 + 1);
    for (auto &waiting : crowd)
        waiting = m_service->askAtOnce(next);
    auto refused = crowd.end();
    const auto isAnswered = [](const auto &reply) { return reply.wait_for(0s) == std::future_status::ready; };
    QTRY_VERIFY_WITH_TIMEOUT((refused = std::find_if(crowd.begin(), crowd.end(), isAnswered)) != crowd.end(),
                             beforeExpiryTimeoutMs);
    const ServerReply oneTooMany = refused->get();
    crowd.erase(refused);
    QCOMPARE(codeOf(oneTooMany), QStringLiteral("RATE_LIMITED"));
    QCOMPARE(headerOf(oneTooMany, "Retry-After"), QByteArray("5"));

    // On PostgreSQL each repeat waits for the claim of others, and on a busy computer the last of many would
    // be told "in progress".
    const size_t atOnce = qEnvironmentVariableIsSet("DAYBOOK_TEST_POSTGRESQL") ? 25 : 1000;
    for (size_t sent = 0; sent < 1000; sent += atOnce) {
        std::vector<std::future<ServerReply>> repeats(atOnce);
        for (auto &repeat : repeats)
            repeat = m_service->askAtOnce(m_service->request(step));
        for (auto &repeat : repeats)
            QCOMPARE(headerOf(repeat.get(), "Idempotent-Replayed"), QByteArray("true"));
    }
    auto bob = m_service->askAtOnce(changes({}, Bob));
    QCOMPARE(bob.wait_for(Milliseconds(beforeExpiryTimeoutMs)), std::future_status::ready);

    m_service->service().setNotReady();
    for (auto &waiting : crowd)
        QCOMPARE(waiting.get().status, 200);
}

DAYBOOK_TEST(TestChangeFeed)

} // namespace daybook::tst_changefeed

#include "tst_changefeed.moc"
