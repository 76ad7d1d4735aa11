#include "sync/queue/retention.h"

#include "sync/queue/payload.h"
#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

#include <QFileInfo>
#include <QSemaphore>
#include <QThread>

namespace daybook::tst_retention {

using namespace std::chrono_literals;

namespace {

const QString countOperations = QStringLiteral("SELECT count(*) FROM offline_operations");
const QString countAttempts = QStringLiteral("SELECT count(*) FROM operation_attempts");
constexpr auto week = operationsKeptFor;

} // namespace

/// What is over is forgotten, and nothing else. Each test ends with what `verify` says.
class TestRetention : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_world = std::make_unique<StoreWorld>(); }
    void cleanup() { QCOMPARE(m_world->audited(), QString()); }

    void forgetsWhatIsOverAfterAWeek_data();
    void forgetsWhatIsOverAfterAWeek();
    void keepsTheLatestConfirmation();
    void keepsTenThousandByTheirOrder();
    void keepsTheEntryOfWhatIsUnfinished_data();
    void keepsTheEntryOfWhatIsUnfinished();
    void forgetsAnEntryFromItsBeginning();
    void wrongClockTakesNothingThatIsNeeded();
    void reconcilesALateProofOfWhatIsForgotten_data();
    void reconcilesALateProofOfWhatIsForgotten();
    void undoKnowsWhatIsForgotten();
    void leavesOtherAccountsAlone();
    void goesInSmallSteps();
    void goesOnAfterAnInterruption();
    void findsByIndexesOnly();
    void givesSpaceBack();
    void endsInAFileThatCannotShrink();
    void saveGoesInBetween();

private:
    StoreWorld &w() { return *m_world; }
    void purge()
    {
        while (must(w().journal->purge(50))) {
        }
    }
    /// Entries that the server has, made at once.
    void fill(int count);
    qint64 fileSize()
    {
        must(selectAll(*w().connection, QStringLiteral("PRAGMA wal_checkpoint(TRUNCATE)"), readNumber));
        return QFileInfo(w().path).size();
    }

    std::unique_ptr<StoreWorld> m_world;
};

void TestRetention::fill(int count)
{
    EntryRepository entries(*w().connection, w().account.id);
    OperationQueue queue(*w().connection, w().account.id);
    const qint64 last = w().number(QStringLiteral("SELECT ifnull(max(seq), 0) FROM offline_operations"));
    auto transaction = must(Transaction::begin(*w().connection));
    for (int i = 0; i < count; ++i) {
        const auto id = ClientEntryId::random(w().random);
        const EntryFields fields = fieldsWith(i % 1000, QStringLiteral("note"), {}, Milliseconds(i));
        must(entries.insert(transaction,
                            {id, fields, false, serverHas(1, fields), {SyncState::Synced, {}, {}}}));
        must(queue.append(transaction, makeOperation(OperationType::CreateEntry, id, &fields, {}, {},
                                                     w().random, w().clock.now())));
    }
    must(execute(*w().connection,
                 QStringLiteral("UPDATE offline_operations SET state = 6, completed_at = ? WHERE seq > ?"),
                 w().clock.now(), last));
    must(transaction.commit());
}

void TestRetention::forgetsWhatIsOverAfterAWeek_data()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("operations");
    const auto row = [](const char *name, const char *steps, const char *operations) {
        QTest::newRow(name) << QString::fromLatin1(steps) << QString::fromLatin1(operations);
    };
    row("done", "lease ok", "C:done");
    row("superseded", "edit edit lease ok", "C:superseded C:superseded C:done");
    row("never sent", "delete", "C:superseded");
    row("deleted", "lease ok delete lease ok", "C:done D:done");
    row("several tries", "lease no-answer due later due ok", "C:done");
    row("discarded", "lease ok edit lease refuse discard", "C:done U:discarded");
}

void TestRetention::forgetsWhatIsOverAfterAWeek()
{
    QFETCH(QString, steps);
    QFETCH(QString, operations);
    const ClientEntryId id = w().add(1);
    const bool discards = steps.endsWith(QLatin1String(" discard"));
    play(w(), id, steps.chopped(discards ? 8 : 0));
    if (discards)
        must(w().store->discardChange(id));
    QCOMPARE(w().operations(id), operations);
    const qint64 before = w().number(countAttempts);
    w().synced(2); // the latest confirmation

    w().clock.advance(week - 1ms);
    purge();
    QCOMPARE(w().operations(id), operations);
    QCOMPARE(w().number(countAttempts), before + 1);
    w().clock.advance(1ms);
    purge();
    QCOMPARE(w().operations(id), QString());
    QCOMPARE(w().number(countAttempts), 1);
}

void TestRetention::keepsTheLatestConfirmation()
{
    const ClientEntryId first = w().synced(1);
    w().clock.advance(1h);
    const ClientEntryId second = w().synced(2);
    const std::optional<Instant> confirmedAt = w().clock.now();
    w().clock.advance(52 * week);
    purge();
    QCOMPARE(w().operations(first), QString());
    QCOMPARE(w().operations(second), QStringLiteral("C:done"));
    QCOMPARE(must(w().store->queueSummary()).lastConfirmedAt, confirmedAt);
    QCOMPARE(must(w().store->metrics()).operations,
             (QMap<OperationState, qint64>{{OperationState::Done, 1}}));
}

void TestRetention::keepsTenThousandByTheirOrder()
{
    const ClientEntryId waiting = w().add(1);
    must(w().edit(waiting, fieldsWith(2)));
    w().clock.advance(100h); // the first ones end with the latest times
    fill(30);
    w().clock.advance(-100h);
    fill(operationsKept - 10);
    purge();
    QCOMPARE(w().operations(waiting), QStringLiteral("C:superseded C:pending"));
    QCOMPARE(w().number(countOperations + QStringLiteral(" WHERE seq > 2")), operationsKept);
    QCOMPARE(w().number(countOperations + QStringLiteral(" WHERE seq BETWEEN 3 AND 22")), 0);
}

void TestRetention::keepsTheEntryOfWhatIsUnfinished_data()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("operations");
    const auto row = [](const char *name, const char *steps, const char *operations) {
        QTest::newRow(name) << QString::fromLatin1(steps) << QString::fromLatin1(operations);
    };
    row("pending", "edit lease ok edit", "C:superseded C:done U:pending");
    row("a chain", "edit edit edit", "C:superseded C:superseded C:superseded C:pending");
    row("sending", "lease ok edit lease", "C:done U:sending");
    row("waiting", "lease ok edit lease no-answer", "C:done U:retry_waiting");
    row("refused", "lease ok edit lease refuse", "C:done U:permanent_failed");
    row("conflict", "lease ok edit lease conflict", "C:done U:conflict");
    row("conflict, decided", "lease ok edit lease conflict edit", "C:done U:superseded U:pending");
    row("behind another", "lease ok edit lease no-answer edit", "C:done U:retry_waiting U:pending");
    row("to be deleted", "lease ok edit delete", "C:done U:superseded D:pending");
    row("quarantined", "lease ok edit unknown", "C:done U:quarantined");
}

void TestRetention::keepsTheEntryOfWhatIsUnfinished()
{
    QFETCH(QString, steps);
    QFETCH(QString, operations);
    w().synced(2);
    w().clock.advance(1h);
    w().synced(3); // the latest confirmation
    w().clock.advance(-1h);
    const ClientEntryId id = w().add(1);
    const bool isUnknown = steps.endsWith(QLatin1String(" unknown"));
    play(w(), id, steps.chopped(isUnknown ? 8 : 0));
    if (isUnknown) {
        must(execute(*w().connection,
                     QStringLiteral("UPDATE offline_operations SET payload_version = 9 WHERE state = 0")));
        must(w().journal->lease(1, AttemptTrigger::Start));
    }
    QCOMPARE(w().operations(id), operations);
    const auto details = must(w().store->details(id));

    w().clock.advance(52 * week);
    purge();
    QCOMPARE(must(w().store->details(id)), details);
    QCOMPARE(w().number(countOperations), details.operations.size() + 1);
}

/// Where a clock set back makes what ended later look older, it stays as long as what it answered.
void TestRetention::forgetsAnEntryFromItsBeginning()
{
    const ClientEntryId id = w().add(1);
    play(w(), id, QStringLiteral("lease no-answer due refuse"));
    w().clock.setNow(w().clock.now() + 3 * week);
    play(w(), id, QStringLiteral("edit lease absent"));
    w().clock.setNow(w().clock.now() - 3 * week);
    play(w(), id, QStringLiteral("lease ok"));
    w().synced(2);
    w().clock.advance(2 * week);
    purge();
    QCOMPARE(w().operations(id), QStringLiteral("C:superseded U:superseded C:done"));
    must(w().edit(id, fieldsWith(5)));
    must(w().store->discardChange(id));

    w().clock.advance(2 * week);
    purge();
    QCOMPARE(w().operations(id), QString());
}

/// A year ahead for a minute: what is over goes early, and what is not goes on.
void TestRetention::wrongClockTakesNothingThatIsNeeded()
{
    const ClientEntryId over = w().synced(1);
    const ClientEntryId open = w().synced(2);
    play(w(), open, QStringLiteral("edit lease no-answer"));
    const ClientEntryId last = w().synced(3);
    w().clock.setNow(w().clock.now() + 52 * week);
    purge();
    w().clock.setNow(w().clock.now() - 52 * week);
    QCOMPARE(w().operations(over), QString());
    QCOMPARE(w().operations(open), QStringLiteral("C:done U:retry_waiting"));
    QCOMPARE(w().operations(last), QStringLiteral("C:done"));

    // A year back: nothing is older than now.
    w().clock.setNow(w().clock.now() - 52 * week);
    w().synced(4);
    purge();
    QCOMPARE(w().operations(last), QStringLiteral("C:done"));
}

void TestRetention::reconcilesALateProofOfWhatIsForgotten_data()
{
    QTest::addColumn<qint64>("version");
    QTest::addColumn<QString>("operations");
    QTest::newRow("news") << qint64(4) << QStringLiteral("U:pending");
    QTest::newRow("known") << qint64(2) << QString();
}

/// An edit of which its sender hears only when a clock gone wrong has made the others forget it.
void TestRetention::reconcilesALateProofOfWhatIsForgotten()
{
    QFETCH(qint64, version);
    QFETCH(QString, operations);
    const ClientEntryId id = w().synced(1);
    must(w().edit(id, fieldsWith(2)));
    const Lease lost = w().openJournal("two")->lease(1, AttemptTrigger::Start)->leases.first();
    w().clock.advance(leaseLength + 1s);
    must(w().journal->recordRefused(w().lease(), attemptEnd(AttemptResult::Refused)));
    must(w().edit(id, fieldsWith(3)));
    must(w().journal->recordRefused(w().lease(), attemptEnd(AttemptResult::Absent)));
    w().confirm(w().lease(), serverHas(3, fieldsWith(3)));
    QCOMPARE(w().operations(id), QStringLiteral("C:done U:superseded U:superseded U:done"));
    w().synced(4);
    w().clock.setNow(w().clock.now() + 52 * week);
    purge();
    QCOMPARE(w().operations(id), QString());

    must(w().openJournal("two")->recordConfirmed(
        {{lost, attemptEnd(AttemptResult::Confirmed), serverHas(version, fieldsWith(2))}}));
    QCOMPARE(w().operations(id), operations);
    QCOMPARE(must(w().store->entry(id)).fields, fieldsWith(3));
}

/// A deletion is not taken back with an id of which the server may hold the tombstone.
void TestRetention::undoKnowsWhatIsForgotten()
{
    const ClientEntryId id = w().add(1);
    play(w(), id, QStringLiteral("lease ok delete lease ok"));
    w().clock.advance(1h);
    w().synced(2); // whose confirmation is the latest, and stays
    w().clock.advance(week);
    purge();
    QCOMPARE(w().operations(id), QString());
    must(w().store->undo()); // the add of the second entry
    must(w().store->undo());
    QCOMPARE(shown(w(), id), QStringLiteral("gone"));
    QCOMPARE(must(w().store->entriesAfter({}, {}, 10)).size(), 1);
}

void TestRetention::leavesOtherAccountsAlone()
{
    const ClientEntryId mine = w().synced(1);
    const ClientEntryId latest = w().synced(2);
    const Account mineAccount = w().account;
    w().account = w().signIn(QStringLiteral("a-2"));
    w().store = must(AccountStore::open(w().path, w().account.id, w().clock, w().random));
    w().journal = w().openJournal("theirs");
    const ClientEntryId theirs = w().synced(3);
    w().synced(4);
    w().clock.advance(week);
    purge();
    QCOMPARE(w().operations(theirs), QString());
    const auto others = must(AccountStore::open(w().path, mineAccount.id, w().clock, w().random));
    QCOMPARE(must(others->operations(mine)).size(), 1);
    QCOMPARE(must(others->operations(latest)).size(), 1);
}

void TestRetention::goesInSmallSteps()
{
    for (int i = 0; i < 20; ++i)
        w().synced(i);
    const ClientEntryId tried = w().add(1);
    play(w(), tried, QStringLiteral("lease busy lease busy lease busy lease busy lease busy lease ok"));
    w().synced(2);
    w().clock.advance(week);
    QList<qint64> gone;
    for (qint64 before = w().number(countOperations); must(w().journal->purge(4));) {
        const qint64 after = w().number(countOperations);
        gone.append(std::exchange(before, after) - after);
        QCOMPARE(w().audited(), QString());
    }
    // Two operations with an attempt each, and one with six; the latest confirmation stays.
    QCOMPARE(gone, (QList<qint64>{2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 1, 0}));
}

void TestRetention::goesOnAfterAnInterruption()
{
    for (int i = 0; i < 10; ++i)
        w().synced(i);
    w().clock.advance(week);
    QVERIFY(must(w().journal->purge(8)));
    QCOMPARE(w().number(countOperations), 6);
    QCOMPARE(w().audited(), QString());
    w().journal = w().openJournal("after a kill");
    purge();
    QCOMPARE(w().number(countOperations), 1);
}

void TestRetention::findsByIndexesOnly()
{
    w().synced(1);
    w().synced(2);
    w().clock.advance(week);
    const auto tables = must(AccountTables::open(w().path, w().account.id, w().clock, w().random));
    Retention retention(*tables);
    while (must(retention.step(10))) {
    }
    int looks = 0;
    for (const QString &sql : tables->connection->statements()) {
        if (!sql.contains(QLatin1String(" offline_operations ")))
            continue;
        ++looks;
        const QString plan = queryPlan(*tables->connection, sql).join(QLatin1Char('\n'));
        QVERIFY2(!plan.contains(QLatin1String("SCAN")) && !plan.contains(QLatin1String("TEMP B-TREE")),
                 qPrintable(sql + QLatin1Char('\n') + plan));
    }
    QCOMPARE(looks, 2);
}

void TestRetention::givesSpaceBack()
{
    fill(8'000);
    const qint64 before = fileSize();
    w().clock.advance(week);
    purge();
    QCOMPARE(w().number(countOperations), 1);
    const qint64 after = fileSize();
    QVERIFY2(after < before * 6 / 10, qPrintable(QStringLiteral("%1 of %2").arg(after).arg(before)));
    QVERIFY(w().number(QStringLiteral("PRAGMA freelist_count")) <= 256);
}

void TestRetention::endsInAFileThatCannotShrink()
{
    must(execute(*w().connection, QStringLiteral("PRAGMA auto_vacuum = NONE")));
    must(execute(*w().connection, QStringLiteral("VACUUM")));
    fill(4'000);
    const qint64 before = fileSize();
    w().clock.advance(week);
    purge();
    QCOMPARE(w().number(countOperations), 1);
    QVERIFY(w().number(QStringLiteral("PRAGMA freelist_count")) > 256);
    QCOMPARE(fileSize(), before);
}

void TestRetention::saveGoesInBetween()
{
    const int operations = testSize(500, 3'000);
    constexpr int rowsPerStep = 50;
    fill(operations);
    w().clock.advance(week);
    // Each step races with one save. The save fails if the purge keeps the write lock between steps.
    QSemaphore stepRequested;
    QSemaphore stepFinished;
    std::atomic<bool> hasMore = true;
    const std::unique_ptr<QThread> purging(QThread::create([&] {
        const auto journal = w().openJournal("purging");
        while (hasMore) {
            stepRequested.acquire();
            hasMore = must(journal->purge(rowsPerStep));
            stepFinished.release();
        }
    }));
    purging->start();
    int saves = 0;
    for (; hasMore; ++saves) {
        stepRequested.release();
        w().add(saves);
        stepFinished.acquire();
    }
    purging->wait();
    QVERIFY(saves > operations / rowsPerStep);
    QCOMPARE(w().number(countOperations), saves + 1);
}

DAYBOOK_TEST(TestRetention)

} // namespace daybook::tst_retention

#include "tst_retention.moc"
