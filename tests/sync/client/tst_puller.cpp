#include "tests/support/syncfixture.h"
#include "tests/support/testing.h"

#include <QSignalSpy>

namespace daybook::tst_puller {

using namespace std::chrono_literals;
using End = TransportReply::End;
using Reach = SyncFacts::Connection;

/// How the worker keeps up with what others write, whatever becomes of its questions.
class TestPull : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_world = std::make_unique<SyncWorld>();
        m_changes.clear();
        m_epoch = QStringLiteral("one");
        read = [this](const TransportRequest &request) { return page(request); };
        w().answerChanges = [this](const TransportRequest &request) { return read(request); };
    }

    void cleanup()
    {
        m_world->worker.reset();
        QVERIFY(m_world->isSound());
        m_world.reset();
    }

    void readsPageByPageAndThenWaits()
    {
        write(5);
        w().start();
        QSignalSpy changed(w().worker.get(), &SyncWorker::entriesChanged);
        w().serve();
        QCOMPARE(shown(), 5);
        QCOMPARE(changed.count(), 3);
        QCOMPARE(w().facts.connection, Reach::Online);
        QCOMPARE(w().facts.received, 0);
        QVERIFY(!w().facts.busy);
        WAIT_COMPARE(w().idleCount, 1);
        QVERIFY(SyncWorld::isHeld(w().pullTransport->last()));
        QVERIFY(w().pullTransport->last().deadline > exchangeDeadline + 20s);

        write(1);
        w().pullTransport->answerLast(page(w().pullTransport->last()));
        QCOMPARE(shown(), 6);
        QVERIFY(SyncWorld::isHeld(w().pullTransport->last()));
    }

    /// Another program took the page first, or an answer said meanwhile that an entry is gone.
    void anOutdatedPageIsNotAskedForAgainAtOnce()
    {
        write(1);
        int asked = 0;
        read = [&](const TransportRequest &request) {
            if (++asked <= 2) {
                const auto other = SyncJournal::open(w().path(), w().store->account().id,
                                                     QStringLiteral("other"), w().clock, m_world->random)
                                       .value();
                if (!other->takeChanges(other->pullPlace().value(), {}, QStringLiteral("one.0"), false))
                    qFatal("the place cannot be moved");
            }
            return page(request);
        };
        w().start();
        w().serve();
        QCOMPARE(asked, 1);
        w().run(1min);
        QCOMPARE(shown(), 1);
    }

    /// Where nobody watches, as on the command line.
    void looksAgainEveryFewMinutes()
    {
        w().hold = 0s;
        w().start();
        w().serve();
        const size_t before = w().pullTransport->count();
        write(1);
        w().run(4min);
        QCOMPARE(w().pullTransport->count(), before);
        w().run(2min);
        QCOMPARE(w().pullTransport->count(), before + 1);
        QCOMPARE(shown(), 1);
    }

    void theQueueGoesFirst()
    {
        w().add(3);
        w().start();
        QCOMPARE(w().transport->openCount(), size_t(1));
        QCOMPARE(w().pullTransport->count(), size_t(0));
        w().serve();
        QCOMPARE(w().summary().unfinished(), 0);
        QVERIFY(w().pullTransport->count() > 0);
    }

    void whatGoesWrongIsAskedAgain_data()
    {
        QTest::addColumn<TransportReply>("reply");
        QTest::addColumn<Reach>("reach");
        QTest::newRow("no connection") << replyEnding(End::NotConnected) << Reach::NotReachable;
        QTest::newRow("no reply") << replyEnding(End::NoReply) << Reach::NotResponding;
        QTest::newRow("sign-in page") << foreignReply(200, "<html>") << Reach::NotResponding;
        QTest::newRow("cut page") << ownReply(200, R"({"changes":[{"clientEntryId":)")
                                  << Reach::NotResponding;
        QTest::newRow("leads nowhere")
            << ownReply(200, R"({"changes":[],"nextCursor":"a","hasMore":true})") << Reach::NotResponding;
        QTest::newRow("its fault") << problemReply(500, "INTERNAL_ERROR") << Reach::Online;
        QTest::newRow("overloaded") << problemReply(503, "STORAGE_UNAVAILABLE", {{"Retry-After", "20"}})
                                    << Reach::Online;
    }

    void whatGoesWrongIsAskedAgain()
    {
        QFETCH(const TransportReply, reply);
        write(5);
        int asked = 0;
        read = [&](const TransportRequest &request) { return ++asked == 2 ? reply : page(request); };
        w().start();
        w().serve();
        QTEST(w().facts.connection, "reach");
        QCOMPARE(asked, 2); // not at once
        QCOMPARE(shown(), 2);
        w().run(1min);
        QCOMPARE(shown(), 5);
        QCOMPARE(w().facts.lastErrorCode, QString());
    }

    /// 429 to one is 429 to all: new work waits as well.
    void beingToldToWaitIsForAll()
    {
        read = [](const TransportRequest &) {
            return problemReply(429, "RATE_LIMITED", {{"Retry-After", "30"}});
        };
        w().start();
        w().serve();
        w().add(1);
        w().worker->wake(AttemptTrigger::NewOperation);
        read = [this](const TransportRequest &request) { return page(request); };
        w().run(29s);
        QCOMPARE(w().transport->count(), size_t(0));
        w().run(10s);
        QCOMPARE(w().summary().unfinished(), 0);
    }

    void aSessionThatEndsInTheMiddleIsRefreshedOnce()
    {
        write(5);
        int asked = 0;
        read = [&](const TransportRequest &request) {
            if (++asked == 2)
                w().server.accessToken = QStringLiteral("another");
            return page(request);
        };
        w().start();
        w().serve();
        QCOMPARE(shown(), 5);
        QCOMPARE(w().server.refreshCount(), 1);
    }

    /// Whoever cuts quiet connections says nothing about the server.
    void aHeldAnswerThatNeverComesIsNoTrouble()
    {
        w().start();
        w().serve();
        write(1);
        w().pullTransport->answerLast(replyEnding(End::NoReply));
        QCOMPARE(w().facts.connection, Reach::Online);
        w().serve();
        QCOMPARE(shown(), 1);
    }

    /// Something on the way ends what the server holds back, while all else gets through.
    void whoCutsHeldAnswersAtOnceIsNoBusyLoop_data()
    {
        QTest::addColumn<TransportReply>("cut");
        QTest::newRow("cut") << replyEnding(End::NoReply);
        QTest::newRow("a gateway's 502") << foreignReply(502, "<html>");
        QTest::newRow("a gateway's 503") << foreignReply(503, "<html>");
        QTest::newRow("a gateway's 504") << foreignReply(504, "<html>");
    }

    void whoCutsHeldAnswersAtOnceIsNoBusyLoop()
    {
        QFETCH(const TransportReply, cut);
        w().start();
        w().serve();
        for (int cuts = 1; cuts <= 4; ++cuts) {
            const size_t asked = w().pullTransport->count();
            write(1);
            QVERIFY(SyncWorld::isHeld(w().pullTransport->last()));
            w().pullTransport->answerLast(cut);
            w().serve();
            QCOMPARE(shown(), cuts);
            QCOMPARE(w().facts.connection, Reach::Online);
            w().run(29s);
            QCOMPARE(w().pullTransport->count(), asked + 1);
            w().run(1s);
            QCOMPARE(w().pullTransport->count(), asked + 2);
        }
    }

    void aHeldAnswerThatSaysWaitIsForAll_data()
    {
        QTest::addColumn<TransportReply>("reply");
        QTest::newRow("the server's") << problemReply(503, "STORAGE_UNAVAILABLE");
        QTest::newRow("a gateway's") << foreignReply(503, "<html>", {{"Retry-After", "20"}});
    }

    void aHeldAnswerThatSaysWaitIsForAll()
    {
        QFETCH(const TransportReply, reply);
        w().start();
        w().serve();
        const size_t asked = w().pullTransport->count();
        w().pullTransport->answerLast(reply);
        w().add(1);
        w().worker->wake(AttemptTrigger::NewOperation);
        w().serve();
        QCOMPARE(w().pullTransport->count(), asked);
        QCOMPARE(w().transport->count(), size_t(0));
        w().run(1min);
        QCOMPARE(w().summary().unfinished(), 0);
    }

    /// As from a server that is about to end.
    void anEmptyAnswerThatComesEarlyIsNoBusyLoop()
    {
        w().start();
        w().serve();
        const size_t asked = w().pullTransport->count();
        w().pullTransport->answerLast(page(w().pullTransport->last()));
        w().run(20s);
        QCOMPARE(w().pullTransport->count(), asked);
        w().run(15s);
        QCOMPARE(w().pullTransport->count(), asked + 1);
    }

    void aStoppedProgramGoesOnWhereItWas()
    {
        write(5);
        w().start();
        w().pullTransport->answerLast(page(w().pullTransport->last()));
        QCOMPARE(shown(), 2);
        w().worker->stop();
        QCOMPARE(w().pullTransport->openCount(), size_t(0));
        w().start();
        w().serve();
        QCOMPARE(shown(), 5);
        QCOMPARE(w().pullTransport->request(0).url.query().contains(QLatin1String("one.2")), true);
    }

    void aRestoredServerIsReadAnew()
    {
        write(3);
        w().start();
        w().serve();
        m_epoch = QStringLiteral("two");
        w().worker->syncNow();
        w().serve();
        QCOMPARE(shown(), 3);
        QCOMPARE(w().summary().unfinished(), 0);
        m_changes.removeLast();
        m_epoch = QStringLiteral("three");
        w().worker->syncNow();
        w().serve();
        QCOMPARE(shown(), 3);
        QCOMPARE(w().summary().permanentFailed, 1);
    }

    /// It refuses what starts from a version that it does not have. That is not to come over and over, and
    /// its changes are asked for at once.
    void anEditMeetsARestoredServer()
    {
        write(1);
        EntryResource &entry = m_changes[0].entry;
        entry.version = 5;
        w().start();
        w().serve();
        w().pullTransport->answerLast(page(w().pullTransport->last())); // early and empty: it is about to end
        QCOMPARE(w().pullTransport->openCount(), size_t(0));
        m_epoch = QStringLiteral("two");
        entry.version = 3;
        int refusals = 0;
        w().answerEntries = [&](const TransportRequest &request) {
            if (headerOf(request, "If-Match") == "\"3\"") {
                entry.fields = std::get<EntryRequest>(decodeUpdateEntry(request.body)).fields;
                ++entry.version;
                return ownReply(200, encodeEntry(entry),
                                {{"ETag", "\"4\""}, {header::idempotentReplayed, "false"}});
            }
            Problem problem{ProblemCode::VersionConflict};
            problem.current =
                CurrentEntry{entry.entryId, entry.clientEntryId, entry.version, false, entry.fields};
            return ++refusals < 100 ? ownReply(412, encodeProblem(problem)) : replyEnding(End::NotConnected);
        };
        const Entry shown = w().store->entry(entry.clientEntryId).value();
        EntryFields corrected = shown.fields;
        corrected.note = QStringLiteral("corrected");
        QVERIFY(w().store->editEntry({shown.id, shown.fields, 5, corrected}));
        w().worker->wake(AttemptTrigger::NewOperation);
        w().serve();
        QCOMPARE(refusals, 1);
        QCOMPARE(entry.fields.note, QStringLiteral("corrected"));
        QCOMPARE(w().badge(shown.id), SyncState::Synced);
        QCOMPARE(w().pullTransport->openCount(), size_t(1));
    }

private:
    SyncWorld &w() { return *m_world; }

    /// Another device adds entries.
    void write(int count)
    {
        for (; count > 0; --count) {
            EntryResource entry;
            entry.entryId = QStringLiteral("there");
            entry.clientEntryId = ClientEntryId::random(w().random);
            entry.version = 1;
            entry.fields.recordedAt.instant = w().clock.now();
            m_changes.append({entry, false});
        }
    }

    /// Two changes a page.
    TransportReply page(const TransportRequest &request) const
    {
        if (headerOf(request, "Authorization") != "Bearer " + w().server.accessToken.toLatin1())
            return problemReply(401, "TOKEN_EXPIRED");
        const QStringList cursor =
            QUrlQuery(request.url).queryItemValue(QStringLiteral("cursor")).split(QLatin1Char('.'));
        if (cursor.size() == 2 && cursor[0] != m_epoch)
            return problemReply(410, "CURSOR_EXPIRED");
        const qsizetype from = cursor.size() == 2 ? cursor[1].toInt() : 0;
        const QList<RemoteChange> changes = m_changes.mid(from, 2);
        return ownReply(200,
                        encodeChangePage({{changes.begin(), changes.end()},
                                          QStringLiteral("%1.%2").arg(m_epoch).arg(from + changes.size()),
                                          from + changes.size() < m_changes.size()}));
    }

    qsizetype shown() const { return m_world->store->entriesAfter({}, {}, 100).value().size(); }
    const SyncWorld &w() const { return *m_world; }

    std::unique_ptr<SyncWorld> m_world;
    SyncWorld::Reply read;
    QList<RemoteChange> m_changes;
    QString m_epoch; ///< of the server's database
};

DAYBOOK_TEST(TestPull)

} // namespace daybook::tst_puller

#include "tst_puller.moc"
