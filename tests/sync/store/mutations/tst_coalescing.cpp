#include "sync/store/mutations/coalescing.h"

#include "sync/queue/payload.h"
#include "tests/support/testing.h"

namespace daybook::tst_coalescing {

namespace {

EntryFields valued(qint64 thousandths)
{
    EntryFields fields;
    fields.value = DecimalValue::fromThousandths(thousandths).value();
    return fields;
}

ServerState serverState(qint64 version, bool deleted = false)
{
    return {QStringLiteral("s"), version, valued(version), deleted};
}

QByteArray rowName(const char *text, OperationState state)
{
    return text + (", " + QString(name(state)).toLatin1());
}

/// An update makes 3 of what it started from to \p wanted.
Operation operation(OperationType type, OperationState state, bool left, qint64 wanted = 9)
{
    const EntryFields fields = valued(wanted);
    const bool creates = type == OperationType::CreateEntry;
    SeededRandom random(1);
    Operation made =
        makeOperation(type, ClientEntryId::random(random), &fields, creates ? std::nullopt : std::optional(3),
                      creates ? std::nullopt : std::optional(valued(3)), random, fromEpochMilliseconds(0));
    made.state = state;
    if (left)
        made.firstAttemptAt = fromEpochMilliseconds(1);
    return made;
}

} // namespace

/// Rows are named "what is unfinished, what the server has: what the person does".
class TestIntentPlan : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void plans_data();
    void plans();
    void backToWhatWas_data();
    void backToWhatWas();
    void whatMayHaveArrivedIsNotReplacedAtOnce_data();
    void whatMayHaveArrivedIsNotReplacedAtOnce();
};

void TestIntentPlan::plans_data()
{
    using enum OperationType;
    using enum OperationState;
    using Replaces = IntentPlan::Replaces;
    using Operations = QList<Operation>;
    using Server = std::optional<ServerState>;

    QTest::addColumn<Operations>("unfinished");
    QTest::addColumn<Server>("server");
    QTest::addColumn<Intent>("intent");
    QTest::addColumn<IntentPlan>("expected");

    const Intent edit{valued(71), valued(70), 5};
    const Intent remove{{}, valued(70), 5};
    const auto row = [](const QByteArray &name, const Operations &unfinished, const Server &server,
                        const Intent &intent, const IntentPlan &expected) {
        QTest::newRow(name.constData()) << unfinished << server << intent << expected;
    };
    const Operation freshCreate = operation(CreateEntry, Pending, false);
    const Operation freshUpdate = operation(UpdateEntry, Pending, false);
    const Operation sending = operation(UpdateEntry, Sending, true);

    row("nothing, v5: edit", {}, serverState(5), {valued(71), valued(5), 5},
        {Replaces::Nothing, UpdateEntry, 5, valued(5)});
    row("nothing, v5: delete", {}, serverState(5), {{}, valued(5), 5},
        {Replaces::Nothing, DeleteEntry, 5, valued(5)});
    row("nothing, v5: edit of a change of it that was discarded", {}, serverState(5), edit,
        {Replaces::Nothing, UpdateEntry, 0, valued(70)});
    row("nothing, v6 by now: edit of v5", {}, serverState(6), edit,
        {Replaces::Nothing, UpdateEntry, 5, valued(70)});
    row("nothing, v7 with what the editor showed: edit of v5", {}, serverState(7), {valued(71), valued(7), 5},
        {Replaces::Nothing, UpdateEntry, 7, valued(7)});
    row("nothing, v1 by now: edit from before", {}, serverState(1), {valued(71), valued(1), {}},
        {Replaces::Nothing, UpdateEntry, 1, valued(1)});
    row("nothing, others' v4 by now: edit from before", {}, serverState(4), {valued(71), valued(1), {}},
        {Replaces::Nothing, UpdateEntry, 0, valued(1)});
    row("nothing, others' v1 by now: edit from before", {}, serverState(1), {valued(71), valued(70), {}},
        {Replaces::Nothing, UpdateEntry, 0, valued(70)});

    row("unsent create: edit", {freshCreate}, {}, edit, {Replaces::LastOperation, CreateEntry, {}, {}});
    row("unsent create: delete", {freshCreate}, {}, remove, {Replaces::LastOperation, {}, {}, {}});
    row("unsent update, v5: edit", {freshUpdate}, serverState(5), edit,
        {Replaces::LastOperation, UpdateEntry, 3, valued(3)});
    row("unsent update, v5: delete", {freshUpdate}, serverState(5), remove,
        {Replaces::LastOperation, DeleteEntry, 3, valued(3)});

    for (const OperationState state : {Sending, RetryWaiting, Pending}) {
        const Operation create = operation(CreateEntry, state, true);
        const Operation update = operation(UpdateEntry, state, true);
        const auto behind = [&](OperationType type) {
            return IntentPlan{Replaces::Nothing, type, {}, valued(70)};
        };
        row(rowName("create that left: edit", state), {create}, {}, edit, behind(UpdateEntry));
        row(rowName("create that left: delete", state), {create}, {}, remove, behind(DeleteEntry));
        row(rowName("update that left, v5: edit", state), {update}, serverState(5), edit,
            behind(UpdateEntry));
        row(rowName("update that left, v5: delete", state), {update}, serverState(5), remove,
            behind(DeleteEntry));
    }
    Operation waitsForReply = freshUpdate;
    waitsForReply.baseVersion.reset();
    row("sending and unsent update, v5: edit", {sending, waitsForReply}, serverState(5), edit,
        {Replaces::LastOperation, UpdateEntry, {}, valued(3)});
    row("sending and unsent update, v5: delete", {sending, waitsForReply}, serverState(5), remove,
        {Replaces::LastOperation, DeleteEntry, {}, valued(3)});

    row("refused create: edit", {operation(CreateEntry, PermanentFailed, true)}, {}, edit,
        {Replaces::AllOperations, CreateEntry, {}, {}});
    row("refused create: delete", {operation(CreateEntry, PermanentFailed, true)}, {}, remove,
        {Replaces::AllOperations, {}, {}, {}});
    row("refused create and unsent update: edit",
        {operation(CreateEntry, PermanentFailed, true), freshUpdate}, {}, edit,
        {Replaces::AllOperations, CreateEntry, {}, {}});
    row("refused create, v5 from elsewhere: edit", {operation(CreateEntry, PermanentFailed, true)},
        serverState(5), edit, {Replaces::AllOperations, UpdateEntry, 0, valued(70)});
    row("refused update, v5: edit", {operation(UpdateEntry, PermanentFailed, true)}, serverState(5), edit,
        {Replaces::AllOperations, UpdateEntry, 3, valued(3)});
    row("refused update, v5: delete", {operation(UpdateEntry, PermanentFailed, true)}, serverState(5), remove,
        {Replaces::AllOperations, DeleteEntry, 3, valued(3)});
    row("refused delete, v5: delete again", {operation(DeleteEntry, PermanentFailed, true)}, serverState(5),
        remove, {Replaces::AllOperations, DeleteEntry, 3, valued(3)});

    const Intent decision{valued(71), valued(70), 6, false, true};
    row("conflict, v6: decided", {operation(UpdateEntry, Conflict, true)}, serverState(6), decision,
        {Replaces::AllOperations, UpdateEntry, 6, valued(6)});
    row("conflict, v6: decided to delete", {operation(UpdateEntry, Conflict, true)}, serverState(6),
        {{}, valued(70), 6, false, true}, {Replaces::AllOperations, DeleteEntry, 6, valued(6)});
    row("conflict, v6: edit, though v6 was known", {operation(UpdateEntry, Conflict, true)}, serverState(6),
        {valued(71), valued(70), 6}, {Replaces::AllOperations, UpdateEntry, 3, valued(3)});
    row("conflict, v6: delete, though v6 was known", {operation(UpdateEntry, Conflict, true)}, serverState(6),
        {{}, valued(70), 6}, {Replaces::AllOperations, DeleteEntry, 3, valued(3)});
    row("conflict about the id, v6: edit", {operation(CreateEntry, Conflict, true)}, serverState(6), edit,
        {Replaces::AllOperations, UpdateEntry, 6, valued(6)});
    row("conflict, deleted there: decided to bring it back", {operation(UpdateEntry, Conflict, true)},
        serverState(6, true), decision, {Replaces::AllOperations, UpdateEntry, 6, valued(6)});
    row("conflict, deleted there: delete", {operation(UpdateEntry, Conflict, true)}, serverState(6, true),
        remove, {Replaces::AllOperations, {}, {}, {}});
    row("conflict, unknown there: edit", {operation(UpdateEntry, Conflict, true)}, {}, edit,
        {Replaces::AllOperations, CreateEntry, {}, {}});
    row("conflict, unknown there: delete", {operation(UpdateEntry, Conflict, true)}, {}, remove,
        {Replaces::AllOperations, {}, {}, {}});

    row("quarantined, v5: edit", {operation(UpdateEntry, Quarantined, false)}, serverState(5), edit,
        {Replaces::Nothing, UpdateEntry, {}, valued(70)});
}

void TestIntentPlan::plans()
{
    QFETCH(QList<Operation>, unfinished);
    QFETCH(std::optional<ServerState>, server);
    QFETCH(Intent, intent);
    QFETCH(IntentPlan, expected);
    const IntentPlan plan = planIntent(intent, server, {unfinished});
    QCOMPARE(plan.replaces, expected.replaces);
    QCOMPARE(plan.sends, expected.sends);
    QCOMPARE(plan.baseVersion, expected.baseVersion);
    QVERIFY(plan.base == expected.base);
}

void TestIntentPlan::backToWhatWas_data()
{
    using enum OperationType;
    using enum OperationState;
    using Replaces = IntentPlan::Replaces;
    using Plans = QList<IntentPlan>;
    QTest::addColumn<QList<Operation>>("unfinished");
    QTest::addColumn<std::optional<ServerState>>("server");
    QTest::addColumn<bool>("mayHaveArrived");
    QTest::addColumn<qint64>("wanted");
    QTest::addColumn<Plans>("plans"); ///< of an edit, and of what takes one back
    const auto row = [](const QByteArray &name, const QList<Operation> &unfinished,
                        const std::optional<ServerState> &server, bool mayHaveArrived, qint64 wanted,
                        const Plans &plans) {
        QTest::newRow(name.constData()) << unfinished << server << mayHaveArrived << wanted << plans;
    };
    const IntentPlan withdrawn{Replaces::LastOperation, {}, {}, {}};
    const IntentPlan merged{Replaces::LastOperation, UpdateEntry, 3, valued(3)};
    const IntentPlan made{Replaces::LastOperation, CreateEntry, {}, {}};
    const IntentPlan decidedSilently{Replaces::AllOperations, {}, {}, {}};
    const IntentPlan decided{Replaces::AllOperations, UpdateEntry, 3, valued(3)};
    const Operation update = operation(UpdateEntry, Pending, false);
    const Operation remove = operation(DeleteEntry, Pending, false);

    row("unsent update, server's", {update}, serverState(5), false, 5, {withdrawn, withdrawn});
    row("unsent update, not the server's", {update}, serverState(5), false, 3, {merged, merged});
    row("unsent update, deleted there", {update}, serverState(5, true), false, 5, {merged, merged});
    row("unsent delete, server's", {remove}, serverState(5), false, 5, {withdrawn, withdrawn});
    row("unsent delete of a merged edit", {remove}, serverState(5), false, 8, {merged, merged});
    row("unsent create", {operation(CreateEntry, Pending, false)}, {}, false, 9, {made, made});
    for (const OperationState state : {Sending, RetryWaiting, Pending}) {
        const QList<Operation> behind = {operation(UpdateEntry, state, true, 8), update};
        row(rowName("behind one that left, back to it", state), behind, serverState(5), true, 8,
            {withdrawn, withdrawn});
        row(rowName("behind one that left, before it", state), behind, serverState(5), true, 5,
            {merged, merged});
        row(rowName("delete behind a create that left", state),
            {operation(CreateEntry, state, true, 8), remove}, {}, true, 8, {withdrawn, withdrawn});
        const IntentPlan queued{Replaces::Nothing, UpdateEntry, {}, valued(70)};
        row(rowName("left", state), {operation(UpdateEntry, state, true)}, serverState(5), true, 5,
            {queued, queued});
    }
    for (const OperationState state : {RetryWaiting, Pending}) {
        const QList<Operation> late = {operation(UpdateEntry, state, true)};
        const IntentPlan queued{Replaces::Nothing, UpdateEntry, {}, valued(70)};
        row(rowName("left but never arrived, server's", state), late, serverState(5), false, 5,
            {queued, decidedSilently});
        row(rowName("left but never arrived, not the server's", state), late, serverState(5), false, 3,
            {queued, decided});
    }
    Operation givenUp = operation(UpdateEntry, Pending, true, 8);
    givenUp.discardWanted = true;
    row("behind one that was given up, server's", {givenUp, update}, serverState(5), true, 5,
        {withdrawn, withdrawn});
    row("behind one that was given up, back to it", {givenUp, update}, serverState(5), true, 8,
        {merged, merged});
    const Operation refused = operation(UpdateEntry, PermanentFailed, true, 8);
    row("refused, server's", {refused}, serverState(5), false, 5, {decidedSilently, decidedSilently});
    row("behind a refused one, back to it", {refused, update}, serverState(5), false, 8,
        {decided, withdrawn});
    row("behind a refused one, server's", {refused, update}, serverState(5), false, 5,
        {decidedSilently, decidedSilently});
    const Operation contested = operation(UpdateEntry, Conflict, true, 8);
    row("conflict, theirs", {contested}, serverState(6), false, 6, {decidedSilently, decidedSilently});
    row("behind a conflict, back to it", {contested, remove}, serverState(6), false, 8, {decided, withdrawn});
}
void TestIntentPlan::backToWhatWas()
{
    QFETCH(QList<Operation>, unfinished);
    QFETCH(std::optional<ServerState>, server);
    QFETCH(bool, mayHaveArrived);
    QFETCH(qint64, wanted);
    QFETCH(QList<IntentPlan>, plans);
    const auto plan = [&](bool takesBack) {
        const std::optional<qint64> seen = server ? std::optional(server->version) : std::nullopt;
        return planIntent({valued(wanted), valued(70), seen, takesBack}, server,
                          {unfinished, mayHaveArrived});
    };
    QCOMPARE(plan(false), plans[0]);
    QCOMPARE(plan(true), plans[1]);
}

void TestIntentPlan::whatMayHaveArrivedIsNotReplacedAtOnce_data()
{
    using enum OperationType;
    using enum OperationState;
    using Replaces = IntentPlan::Replaces;
    QTest::addColumn<Operation>("head");
    QTest::addColumn<std::optional<ServerState>>("server");
    QTest::addColumn<bool>("deletes");
    QTest::addColumn<IntentPlan>("plan");
    const auto row = [](const char *name, const Operation &head, const std::optional<ServerState> &server,
                        bool deletes,
                        const IntentPlan &plan) { QTest::newRow(name) << head << server << deletes << plan; };
    const Operation create = operation(CreateEntry, PermanentFailed, true);
    const Operation update = operation(UpdateEntry, PermanentFailed, true);
    const IntentPlan updateBehind{Replaces::Nothing, UpdateEntry, {}, valued(70)};
    const IntentPlan deleteBehind{Replaces::Nothing, DeleteEntry, {}, valued(70)};
    row("create: edit", create, {}, false, updateBehind);
    row("create: delete", create, {}, true, deleteBehind);
    row("update: edit", update, serverState(5), false, updateBehind);
    row("update: delete", update, serverState(5), true, deleteBehind);
    // The server's word about this very operation.
    row("conflict: edit", operation(UpdateEntry, Conflict, true), serverState(6), false,
        {Replaces::AllOperations, UpdateEntry, 3, valued(3)});
}
void TestIntentPlan::whatMayHaveArrivedIsNotReplacedAtOnce()
{
    QFETCH(Operation, head);
    QFETCH(std::optional<ServerState>, server);
    QFETCH(bool, deletes);
    const Intent intent{deletes ? std::nullopt : std::optional(valued(71)), valued(70), 6};
    QTEST(planIntent(intent, server, {{head}, true}), "plan");
}

DAYBOOK_TEST(TestIntentPlan)

} // namespace daybook::tst_coalescing

#include "tst_coalescing.moc"
