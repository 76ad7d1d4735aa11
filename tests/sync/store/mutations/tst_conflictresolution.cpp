#include "tests/support/storescenario.h"
#include "tests/support/testing.h"

#include <QSignalSpy>

namespace daybook::tst_conflictresolution {

/// What becomes of a conflict that a person decides. Each test ends with what `verify` says.
class TestConflictDecision : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_world = std::make_unique<StoreWorld>(); }
    void cleanup() { QCOMPARE(m_world->audited(), QString()); }

    void tellsBothSides();
    void decides_data();
    void decides();
    void keepsFieldsOfEither();
    void keepsBoth();
    void decidesOnlyWhatWasSeen();
    void editDecidesNothing_data();
    void editDecidesNothing();
    void editOverMergedValueIsConflict_data();
    void editOverMergedValueIsConflict();
    void deletionDecidesNothing();
    void sendingAsNewKeepsWhatOnlyOthersChanged();

private:
    StoreWorld &w() { return *m_world; }
    EntryConflict conflictAbout(const ClientEntryId &id)
    {
        return conflictOf(must(w().store->details(id))).value();
    }

    std::unique_ptr<StoreWorld> m_world;
};

void TestConflictDecision::tellsBothSides()
{
    const ClientEntryId id = w().add(100);
    play(w(), id, QStringLiteral("lease ok"));
    QVERIFY(!conflictOf(must(w().store->details(id))));
    play(w(), id, QStringLiteral("edit lease"));
    QVERIFY(!conflictOf(must(w().store->details(id))));
    must(w().journal->releaseLeases());
    play(w(), id, QStringLiteral("lease conflict"));
    QCOMPARE(conflictAbout(id), (EntryConflict{id, fieldsWith(100), fieldsWith(101), fieldsWith(7), 5}));
    play(w(), id, QStringLiteral("delete lease vanished"));
    QVERIFY(!conflictOf(EntryDetails{{id, fieldsWith(1), false, {}, {}}, {}}));
}

void TestConflictDecision::decides_data()
{
    QTest::addColumn<QString>("steps");
    QTest::addColumn<QString>("operations");
    QTest::addColumn<QString>("shown");
    QTest::addColumn<QList<qint64>>("past"); ///< values, the latest last
    const auto row = [](const char *steps, const char *operations, const char *shown,
                        const QList<qint64> &past) {
        QTest::newRow(steps) << QString::fromLatin1(steps) << QString::fromLatin1(operations)
                             << QString::fromLatin1(shown) << past;
    };
    row("edit lease conflict mine", "C:done U:superseded U:pending", "101 waiting", {100, 7});
    row("edit lease conflict theirs", "C:done U:superseded", "7 synced", {100, 101});
    row("edit lease conflict both", "C:done U:superseded", "7 synced", {100, 101});
    row("edit lease edit conflict mine", "C:done U:superseded U:superseded U:pending", "102 waiting",
        {100, 101, 7});
    row("edit lease conflict mine lease ok", "C:done U:superseded U:done", "101 synced", {100, 7});
    // Deleted there: brought back with its id, or let go.
    row("edit lease vanished mine", "C:done U:superseded U:pending", "101 waiting", {100});
    row("edit lease vanished theirs", "C:done U:superseded", "gone", {100, 101});
    // Deleted here, edited there.
    row("delete lease conflict mine", "C:done D:superseded D:pending", "deleted waiting", {100, 7});
    row("delete lease conflict theirs", "C:done D:superseded", "7 synced", {100});
    // A decision is an operation as any other, and may meet another change in its turn.
    row("edit lease conflict mine lease vanished", "C:done U:superseded U:conflict", "101 conflict",
        {100, 7});
    row("edit lease conflict mine undo!", "C:done U:superseded U:pending", "101 waiting", {100, 7});
    row("edit lease conflict theirs undo!", "C:done U:superseded", "7 synced", {100, 101});
}

void TestConflictDecision::decides()
{
    QFETCH(QString, steps);
    QFETCH(QList<qint64>, past);
    const ClientEntryId id = w().add(100);
    play(w(), id, QStringLiteral("lease ok ") + steps);
    QTEST(w().operations(id), "operations");
    QTEST(shown(w(), id), "shown");
    QList<qint64> values;
    for (const PastEntry &each : w().history(id))
        values.append(each.fields.value.thousandths() / 1000);
    QCOMPARE(values, past);
}

void TestConflictDecision::keepsFieldsOfEither()
{
    const ClientEntryId id = w().synced(100);
    must(w().edit(id, fieldsWith(101, QStringLiteral("mine"))));
    const ServerState theirs = serverHas(2, fieldsWith(7, QStringLiteral("theirs")));
    must(w().journal->recordConflict(w().lease(), attemptEnd(AttemptResult::Conflict), theirs));
    const EntryFields chosen = fieldsWith(101, QStringLiteral("theirs"));
    must(w().store->decideConflict({id, 2, chosen, {}}));
    const Operation decision = w().lastOperation(id);
    QCOMPARE(must(payloadFields(decision)), chosen);
    QCOMPARE(decision.baseVersion, std::optional<qint64>(2));
    QCOMPARE(decision.base, std::optional(theirs.fields));
    const QList<PastEntry> past = must(w().store->details(id)).past;
    QCOMPARE(past.size(), 3);
    QCOMPARE(past[0].fields, fieldsWith(101, QStringLiteral("mine")));
    QCOMPARE(past[1].fields, theirs.fields);
    QCOMPARE(past[0].reason, HistoryReason::Decided);
    QCOMPARE(past[1].reason, HistoryReason::Decided);
}

void TestConflictDecision::keepsBoth()
{
    const ClientEntryId id = w().synced(100);
    play(w(), id, QStringLiteral("edit lease conflict"));
    QSignalSpy changed(w().store.get(), &AccountStore::entriesChanged);
    QSignalSpy queued(w().store.get(), &AccountStore::operationQueued);
    play(w(), id, QStringLiteral("both"));
    QCOMPARE(queued.size(), 1);
    const auto told = changed.first().first().value<QList<ClientEntryId>>();
    QCOMPARE(told.size(), 2);
    QCOMPARE(told.first(), id);
    QCOMPARE(shown(w(), id), QStringLiteral("7 synced"));
    QCOMPARE(shown(w(), told.last()), QStringLiteral("101 waiting"));
    QCOMPARE(w().operations(told.last()), QStringLiteral("C:pending"));
}

/// Whoever decides has the latest of the other side before them, or is told.
void TestConflictDecision::decidesOnlyWhatWasSeen()
{
    const ClientEntryId id = w().synced(100);
    QCOMPARE(w().store->decideConflict({id, 1, fieldsWith(3), {}}).error().kind, ErrorKind::Stale);
    play(w(), id, QStringLiteral("edit lease conflict"));
    const EntryConflict seen = conflictAbout(id);
    const PullPlace place = must(w().journal->pullPlace());
    must(w().journal->takeChanges(place, {{id, serverHas(9, fieldsWith(8))}}, QStringLiteral("next"), true));
    const auto late = w().store->decideConflict({id, seen.version, seen.mine, seen.mine});
    QCOMPARE(late.error().kind, ErrorKind::Stale);
    QCOMPARE(shown(w(), id), QStringLiteral("101 conflict"));
    QCOMPARE(w().number(QStringLiteral("SELECT count(*) FROM entries")), 1);
    const EntryConflict now = conflictAbout(id);
    QCOMPARE(now.theirs, std::optional(fieldsWith(8)));
    must(w().store->decideConflict({id, now.version, now.mine, {}}));
    QCOMPARE(w().lastOperation(id).baseVersion, std::optional<qint64>(9));
}

void TestConflictDecision::editDecidesNothing_data()
{
    QTest::addColumn<EntryFields>("typed");
    QTest::addColumn<EntryFields>("becomes");
    QTest::addColumn<SyncState>("state");
    const QString note = QStringLiteral("mine");
    const QString category = QStringLiteral("theirs");
    QTest::newRow("both still changed the value")
        << fieldsWith(901, note) << fieldsWith(901, note) << SyncState::Conflict;
    QTest::newRow("only they still changed the value")
        << fieldsWith(500, note) << fieldsWith(900, note, category) << SyncState::Waiting;
}
/// The other side was pulled before the editor was opened, which did not show it, and the answer that made
/// it a conflict came while it was open.
void TestConflictDecision::editDecidesNothing()
{
    QFETCH(EntryFields, typed);
    const ServerState theirs = serverHas(2, fieldsWith(900, {}, QStringLiteral("theirs")));
    const AttemptEnd contested = attemptEnd(AttemptResult::Conflict);
    const ClientEntryId id = w().synced(500);
    must(w().edit(id, fieldsWith(901)));
    const Lease lease = w().lease();
    must(w().journal->takeChanges(must(w().journal->pullPlace()), {{id, theirs}}, QStringLiteral("next"),
                                  true));
    const Entry opened = must(w().store->entry(id));
    QCOMPARE(opened.server, std::optional(theirs));
    must(w().journal->recordConflict(lease, contested, theirs));
    must(w().store->editEntry({id, opened.fields, opened.server->version, typed}));

    const Lease again = w().lease();
    QCOMPARE(again.operation.baseVersion, std::optional<qint64>(1)); // which the server refuses
    must(w().journal->recordConflict(again, contested, theirs));
    const Entry entry = must(w().store->entry(id));
    QTEST(entry.fields, "becomes");
    QTEST(entry.sync.state, "state");
}

void TestConflictDecision::editOverMergedValueIsConflict_data()
{
    QTest::addColumn<QString>("before");
    QTest::addColumn<QString>("after");
    QTest::newRow("the merged change never left") << QString() << QString();
    QTest::newRow("it is on its way") << QStringLiteral("lease") << QStringLiteral("ok");
    QTest::newRow("it is on its way, and contested") << QStringLiteral("lease") << QStringLiteral("merge");
    QTest::newRow("it is on its way, and refused")
        << QStringLiteral("lease") << QStringLiteral("refuse resend");
    QTest::newRow("it was refused") << QStringLiteral("lease refuse") << QString();
}

/// While the editor was open, another change of the entry was merged with what somebody else wrote into the
/// very field that is typed into.
void TestConflictDecision::editOverMergedValueIsConflict()
{
    QFETCH(QString, before);
    QFETCH(QString, after);
    const ClientEntryId id = w().synced(100);
    Steps steps(w(), id);
    steps.play(QStringLiteral("edit"));
    const Entry opened = must(w().store->entry(id));
    steps.play(QStringLiteral("lease merge ") + before);
    QCOMPARE(must(w().store->entry(id)).fields, fieldsWith(101, QStringLiteral("from elsewhere")));

    const EntryFields typed = fieldsWith(101, QStringLiteral("typed"));
    must(w().store->editEntry({id, opened.fields, opened.server->version, typed}));
    steps.play(after + QStringLiteral(" lease"));
    QCOMPARE(w().lastOperation(id).baseVersion, std::optional<qint64>(0)); // which the server refuses
    steps.play(QStringLiteral("merge"));
    QCOMPARE(shown(w(), id), QStringLiteral("101 conflict"));
    QCOMPARE(conflictAbout(id).mine, typed);
    QCOMPARE(conflictAbout(id).theirs->note, QStringLiteral("from elsewhere"));
}

void TestConflictDecision::deletionDecidesNothing()
{
    const ClientEntryId id = w().synced(100);
    play(w(), id, QStringLiteral("edit lease conflict delete"));
    QCOMPARE(w().lastOperation(id).baseVersion, std::optional<qint64>(1)); // which the server refuses
    play(w(), id, QStringLiteral("lease conflict"));
    QCOMPARE(shown(w(), id), QStringLiteral("deleted conflict"));
}

void TestConflictDecision::sendingAsNewKeepsWhatOnlyOthersChanged()
{
    const ClientEntryId id = w().synced(100);
    must(w().edit(id, fieldsWith(500)));
    const ServerState theirs = serverHas(2, fieldsWith(600, {}, QStringLiteral("theirs")));
    must(w().journal->recordConflict(w().lease(), attemptEnd(AttemptResult::Conflict), theirs));
    must(w().store->sendAsNew(id));
    const EntryFields both = fieldsWith(500, {}, QStringLiteral("theirs"));
    QCOMPARE(must(w().store->entry(id)).fields, both);
    QCOMPARE(must(payloadFields(w().lastOperation(id))), both);
    QCOMPARE(w().lastOperation(id).baseVersion, std::optional<qint64>(2));
    QCOMPARE(w().history(id).size(), 3); // as it was, theirs, and what was shown
}

DAYBOOK_TEST(TestConflictDecision)

} // namespace daybook::tst_conflictresolution

#include "tst_conflictresolution.moc"
