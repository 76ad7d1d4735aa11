#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

#include <QSet>
#include <QSignalSpy>

namespace daybook::tst_failedoperations {

using namespace Qt::StringLiterals;

/// What a person does about a change that does not go on. Each test ends with what `verify` says.
class TestHeldChanges : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_world = std::make_unique<StoreWorld>(); }
    void cleanup() { QCOMPARE(m_world->audited(), QString()); }

    void retriesOnlyWhatIsRefused();
    void endsAWait();
    void retriesAllOfOneCause();
    void sendsAsNew_data();
    void sendsAsNew();
    void sendsNothingAsNew_data();
    void sendsNothingAsNew();
    void discards_data();
    void discards();
    void asksWhatMayHaveArrived_data();
    void asksWhatMayHaveArrived();
    void discardKnowsWhatMayHaveArrived_data();
    void discardKnowsWhatMayHaveArrived();
    void withdrawsBlockedOperation_data();
    void withdrawsBlockedOperation() { playRow(w()); }
    void keepsEditOfWithdrawnCreateIfEntryExists();

private:
    StoreWorld &w() { return *m_world; }

    std::unique_ptr<StoreWorld> m_world;
};

void TestHeldChanges::retriesOnlyWhatIsRefused()
{
    const ClientEntryId id = w().add(70);
    const OperationId operation = w().lastOperation(id).id;
    QCOMPARE(w().store->retryChange(id).error().kind, ErrorKind::Stale);
    play(w(), id, QStringLiteral("lease refuse"));
    must(w().store->retryChange(id));
    QCOMPARE(w().operations(id), QStringLiteral("C:pending"));
    QCOMPARE(must(w().store->entry(id)).sync, (SyncStatus{SyncState::Waiting, {}, {}}));
    const Lease again = w().lease();
    QCOMPARE(again.operation.id, operation);
    QCOMPARE(again.attemptNumber, 2);
    QCOMPARE(w().store->retryChange(ClientEntryId::random(w().random)).error().kind, ErrorKind::Stale);
}

void TestHeldChanges::endsAWait()
{
    const ClientEntryId id = w().add(70);
    const OperationId operation = w().lastOperation(id).id;
    play(w(), id, QStringLiteral("lease no-answer edit"));
    QVERIFY(must(w().journal->lease(6, AttemptTrigger::Manual)).leases.isEmpty());
    must(w().store->retryChange(id));
    QCOMPARE(w().operations(id), QStringLiteral("C:pending U:pending"));
    QCOMPARE(must(w().store->entry(id)).sync,
             (SyncStatus{SyncState::AwaitingReply, clientcode::noReply, {}})); // which it still is
    QCOMPARE(w().lease().operation.id, operation);
    QCOMPARE(w().store->retryChange(id).error().kind, ErrorKind::Stale);
}

void TestHeldChanges::retriesAllOfOneCause()
{
    const auto refused = [this](qint64 value, const QString &code) {
        const ClientEntryId id = w().add(value);
        must(w().journal->recordRefused(w().lease(), attemptEnd(AttemptResult::Refused, code)));
        return id;
    };
    QList<ClientEntryId> ids;
    for (int i = 0; i < 60; ++i) // more than one transaction takes
        ids.append(refused(i, QStringLiteral("FORBIDDEN")));
    const ClientEntryId other = refused(1, QStringLiteral("VALIDATION_FAILED"));
    const ClientEntryId waiting = w().add(2);
    QSignalSpy changed(w().store.get(), &AccountStore::entriesChanged);
    QSignalSpy queued(w().store.get(), &AccountStore::operationQueued);
    QCOMPARE(must(w().store->retryRefused(QStringLiteral("FORBIDDEN"))), ids.size());
    QCOMPARE(changed.size(), 1);
    const auto told = changed.first().first().value<QList<ClientEntryId>>();
    QCOMPARE(QSet<ClientEntryId>(told.begin(), told.end()), QSet<ClientEntryId>(ids.begin(), ids.end()));
    QCOMPARE(queued.size(), 1);
    for (const ClientEntryId &id : ids)
        QCOMPARE(w().operations(id), QStringLiteral("C:pending"));
    QCOMPARE(w().operations(other), QStringLiteral("C:permanent_failed"));
    QCOMPARE(w().operations(waiting), QStringLiteral("C:pending"));
    QCOMPARE(must(w().store->retryRefused(QStringLiteral("FORBIDDEN"))), 0);
    QCOMPARE(changed.size(), 1);
}

void TestHeldChanges::sendsAsNew_data()
{
    addStepColumns();
    row("lease refuse", "C:superseded C:pending", "100 waiting");
    row("lease edit refuse", "C:superseded U:superseded C:pending", "101 waiting");
    row("lease ok edit lease refuse", "C:done U:superseded U:pending", "101 waiting");
    row("lease ok edit lease edit refuse", "C:done U:superseded U:superseded U:pending", "102 waiting");
    row("lease ok delete lease refuse", "C:done D:superseded D:pending", "deleted waiting");
    row("lease ok edit lease conflict", "C:done U:superseded U:pending", "101 waiting");
    row("lease ok edit lease edit conflict", "C:done U:superseded U:superseded U:pending", "102 waiting");
    row("lease ok delete lease conflict", "C:done D:superseded D:pending", "deleted waiting");
    row("lease conflict", "C:superseded U:pending", "100 waiting");
    // It may have arrived earlier: that is asked first.
    row("lease no-answer due refuse", "C:pending U:pending", "100 unanswered");
}
void TestHeldChanges::sendsAsNew()
{
    QFETCH(QString, steps);
    const ClientEntryId id = w().add(100);
    play(w(), id, steps);
    const qsizetype past = w().history(id).size();
    must(w().store->sendAsNew(id));
    QTEST(w().operations(id), "operations");
    QTEST(shown(w(), id), "shown");
    const int others = steps.endsWith(QLatin1String("conflict")) ? 1 : 0; // what was decided against
    QCOMPARE(w().history(id).size(), past + others);
    QSet<OperationId> used;
    for (const Operation &operation : must(w().store->operations(id)))
        used.insert(operation.id);
    QCOMPARE(used.size(), must(w().store->operations(id)).size());
    QCOMPARE(w().store->sendAsNew(id).error().kind, ErrorKind::Stale);
}

void TestHeldChanges::sendsNothingAsNew_data()
{
    QTest::addColumn<QString>("steps");
    for (const char *steps : {"", "lease", "lease no-answer", "lease later", "lease busy", "lease ok",
                              "lease ok edit", "lease no-answer due refuse edit"})
        QTest::newRow(steps) << QString::fromLatin1(steps);
}
void TestHeldChanges::sendsNothingAsNew()
{
    QFETCH(QString, steps);
    const ClientEntryId id = w().add(100);
    play(w(), id, steps);
    const QString before = w().operations(id);
    QCOMPARE(w().store->sendAsNew(id).error().kind, ErrorKind::Stale);
    QCOMPARE(w().operations(id), before);
}

void TestHeldChanges::discards_data()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("operations");
    QTest::addColumn<qint64>("shown"); ///< 0: gone
    QTest::addColumn<qint64>("kept");
    const auto row = [](const char *steps, const char *operations, qint64 shown, qint64 kept) {
        QTest::newRow(steps) << QString::fromLatin1(steps) << QString::fromLatin1(operations) << shown
                             << kept;
    };
    row("", "C:discarded", 0, 100);
    row("lease busy", "C:discarded", 0, 100);
    row("lease refuse", "C:discarded", 0, 100);
    row("lease edit refuse", "C:discarded U:discarded", 0, 101);
    row("lease ok edit", "C:done U:discarded", 100, 101);
    row("lease ok edit lease refuse", "C:done U:discarded", 100, 101);
    row("lease ok edit lease edit refuse", "C:done U:discarded U:discarded", 100, 102);
    row("lease ok edit lease conflict", "C:done U:discarded", 7, 101);
    row("lease ok delete lease refuse", "C:done D:discarded", 100, 100);
    row("lease later", "C:discarded", 0, 100);
    row("lease later edit", "C:discarded U:discarded", 0, 101);
    row("lease ok edit lease later", "C:done U:discarded", 100, 101);
    row("lease ok edit lease busy", "C:done U:discarded", 100, 101);
    row("lease ok delete", "C:done D:discarded", 100, 100);
    row("lease ok delete lease later", "C:done D:discarded", 100, 100);
    row("lease ok edit lease later delete", "C:done U:discarded D:discarded", 100, 101);
    row("lease no-answer due conflict", "C:discarded", 7, 100);
    row("lease no-answer due refuse edit lease ok", "C:done U:discarded", 100, 101);
}

void TestHeldChanges::discards()
{
    QFETCH(QString, steps);
    QFETCH(QString, operations);
    QFETCH(qint64, shown);
    QFETCH(qint64, kept);
    const ClientEntryId id = w().add(100);
    play(w(), id, steps);
    must(w().store->discardChange(id));
    QCOMPARE(w().operations(id), operations);
    QVERIFY(w().history(id).last().fields == fieldsWith(kept));
    if (shown == 0) {
        QCOMPARE(w().store->entry(id).error().kind, ErrorKind::NotFound);
    } else {
        const Entry entry = must(w().store->entry(id));
        QVERIFY(entry.fields == fieldsWith(shown));
        QVERIFY(!entry.deleted);
        QCOMPARE(entry.sync, (SyncStatus{SyncState::Synced, {}, {}}));
    }
    QCOMPARE(w().store->discardChange(id).error().kind, ErrorKind::Stale);
}

void TestHeldChanges::asksWhatMayHaveArrived_data()
{
    QTest::addColumn<QString>("before");
    QTest::addColumn<QString>("discarded"); ///< what is shown at once
    QTest::addColumn<QString>("after");
    QTest::addColumn<QString>("operations");
    QTest::addColumn<QString>("shown");
    const auto row = [](const char *before, const char *discarded, const char *after, const char *operations,
                        const char *shown) {
        QTest::addRow("%s | %s", before, after)
            << QString::fromLatin1(before) << QString::fromLatin1(discarded) << QString::fromLatin1(after)
            << QString::fromLatin1(operations) << QString::fromLatin1(shown);
    };
    row("lease", "deleted sending", "ok", "C:done D:pending", "deleted waiting");
    row("lease", "deleted sending", "refuse", "C:discarded", "gone");
    row("lease", "deleted sending", "conflict", "C:discarded", "gone");
    row("lease", "deleted sending", "no-answer due absent", "C:discarded", "gone");
    row("lease no-answer", "deleted unanswered", "lease absent", "C:discarded", "gone");
    row("lease no-answer", "deleted unanswered", "lease ok", "C:done D:pending", "deleted waiting");
    row("lease no-answer", "deleted unanswered", "lease busy lease later due absent", "C:discarded", "gone");
    row("lease no-answer due refuse", "deleted unanswered", "lease absent", "C:discarded", "gone");
    row("lease no-answer edit", "deleted unanswered", "lease absent", "C:discarded U:discarded", "gone");

    const char *edited = "lease ok edit lease no-answer";
    row(edited, "100 unanswered", "lease absent", "C:done U:discarded", "100 synced");
    row(edited, "100 unanswered", "lease ok", "C:done U:done U:pending", "100 waiting");
    row(edited, "100 unanswered", "edit lease absent", "C:done U:superseded U:superseded U:pending",
        "102 waiting");
    row(edited, "100 unanswered", "edit lease ok", "C:done U:done U:superseded U:pending", "102 waiting");
    row(edited, "100 unanswered", "delete lease absent", "C:done U:superseded D:superseded D:pending",
        "deleted waiting");
    row("lease ok edit lease no-answer edit", "100 unanswered", "lease ok",
        "C:done U:done U:discarded U:pending", "100 waiting");
    row("lease ok delete lease no-answer", "100 unanswered", "lease ok", "C:done D:done U:pending",
        "100 waiting");
}

void TestHeldChanges::asksWhatMayHaveArrived()
{
    QFETCH(QString, before);
    QFETCH(QString, after);
    const ClientEntryId id = w().add(100);
    Steps steps(w(), id);
    steps.play(before);
    must(w().store->discardChange(id));
    QCOMPARE(w().audited(), QString());
    QTEST(shown(w(), id), "discarded");
    QCOMPARE(w().store->discardChange(id).error().kind, ErrorKind::Stale);
    steps.play(after);
    QTEST(w().operations(id), "operations");
    QTEST(shown(w(), id), "shown");
}

void TestHeldChanges::discardKnowsWhatMayHaveArrived_data()
{
    QTest::addColumn<AttemptResult>("result");
    QTest::addColumn<QString>("code");
    QTest::addColumn<bool>("discardable");
    using enum AttemptResult;
    const auto row = [](const char *name, AttemptResult result, QLatin1StringView code, bool discardable) {
        QTest::newRow(name) << result << QString(code) << discardable;
    };
    row("never got out", NotReachable, clientcode::notReachable, true);
    row("session refused", SessionRefused, "TOKEN_EXPIRED"_L1, true);
    row("rate limit", NotNow, "RATE_LIMITED"_L1, true);
    row("unavailable", NotNow, "STORAGE_UNAVAILABLE"_L1, true);
    row("a gateway's 502, 503 or 504", NotNow, clientcode::unexpectedReply, false);
    row("another copy still runs", NotNow, "OPERATION_IN_PROGRESS"_L1, false);
    row("server error", ServerError, "INTERNAL_ERROR"_L1, false);
    row("no answer", Unknown, clientcode::noReply, false);
    row("sign-in page", Unexpected, clientcode::unexpectedReply, false);
    row("program quit", Aborted, clientcode::aborted, false);
}
void TestHeldChanges::discardKnowsWhatMayHaveArrived()
{
    QFETCH(AttemptResult, result);
    QFETCH(QString, code);
    QFETCH(bool, discardable);
    const ClientEntryId id = w().add(100);
    must(w().journal->recordRetry(w().lease(), attemptEnd(result, code), std::chrono::seconds(0)));
    // What one attempt left open, a later one that never got out does not settle.
    must(w().journal->recordUncharged(w().lease(), attemptEnd(AttemptResult::NotReachable)));
    must(w().store->discardChange(id));
    QCOMPARE(w().operations(id), discardable ? QStringLiteral("C:discarded") : QStringLiteral("C:pending"));
    QCOMPARE(w().lastOperation(id).discardWanted, !discardable);
}

void TestHeldChanges::withdrawsBlockedOperation_data()
{
    addStepColumns();
    // Retried unchanged.
    row("lease blocked due blocked", "C:retry_waiting", "100 unanswered");
    row("lease edit blocked", "C:retry_waiting U:pending", "101 unanswered");
    row("lease blocked edit due no-answer", "C:retry_waiting U:pending", "101 unanswered");
    // The withdrawal itself backs off.
    row("lease blocked edit due blocked due blocked", "C:retry_waiting U:pending", "101 unanswered");
    // The server did not execute the operation.
    row("lease blocked edit due blocked due absent", "C:superseded U:superseded C:pending", "101 waiting");
    row("lease blocked delete due blocked due absent", "C:superseded D:superseded", "gone");
    row("lease ok edit lease blocked edit due blocked due absent",
        "C:done U:superseded U:superseded U:pending", "102 waiting");
    // The server executed the operation.
    row("lease blocked edit due blocked due ok lease ok", "C:done U:done", "101 synced");
    row("lease blocked delete due blocked due ok lease ok", "C:done D:done", "gone");
    // Undoing the successor keeps the entry.
    row("lease blocked edit due blocked undo due ok", "C:done U:superseded U:superseded", "100 synced");
    row("lease blocked delete due blocked undelete due absent",
        "C:superseded D:superseded U:superseded C:pending", "100 waiting");
}

void TestHeldChanges::keepsEditOfWithdrawnCreateIfEntryExists()
{
    const ClientEntryId id = w().add(100);
    const ServerState existing = serverHas(1, fieldsWith(100));
    play(w(), id, u"lease blocked edit due blocked"_s);
    must(w().journal->takeChanges(must(w().journal->pullPlace()), {{id, existing}}, u"1"_s, true));
    play(w(), id, u"due absent"_s);
    QCOMPARE(shown(w(), id), u"101 waiting"_s);
    must(w().journal->recordConflict(w().lease(), attemptEnd(AttemptResult::Conflict), existing));
    QCOMPARE(shown(w(), id), u"101 waiting"_s);
}

DAYBOOK_TEST(TestHeldChanges)

} // namespace daybook::tst_failedoperations

#include "tst_failedoperations.moc"
