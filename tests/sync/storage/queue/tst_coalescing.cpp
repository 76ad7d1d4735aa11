#include "sync/storage/queue/coalescing.h"

#include "sync/storage/queue/payload.h"
#include "tests/support/testentries.h"
#include "tests/support/testing.h"

namespace daybook::tst_coalescing {

namespace {

Fields fieldsWithValue(qint64 value) { return fieldsWith(value); }

ServerState serverState(qint64 version, bool deleted = false)
{
    return {version, fieldsWithValue(version), deleted};
}

QByteArray rowName(const char *text, OperationState state)
{
    return text + (", " + QString(name(state)).toLatin1());
}

/// Returns an operation that sets the value \p wanted. Updates and deletions are based on version 3 with
/// value 3.
Operation operation(OperationType type, OperationState state, bool wasSent, qint64 wanted = 9)
{
    const bool isCreate = type == OperationType::Create;
    SeededRandom random(1);
    Operation result = makeOperation(
        entryCollection(), type, RecordId::random(random),
        type == OperationType::Delete ? std::nullopt : std::optional(fieldsWithValue(wanted)),
        isCreate ? std::nullopt : std::optional(3),
        isCreate ? std::nullopt : std::optional(fieldsWithValue(3)), random, fromEpochMilliseconds(0));
    result.state = state;
    if (wasSent)
        result.firstAttemptAt = fromEpochMilliseconds(1);
    return result;
}

} // namespace

/// Tests coalesce(). Row names have the form "queued operations, server state: mutation".
class TestCoalescing : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void plansMutation_data();
    void plansMutation();
    void plansReturnToEarlierState_data();
    void plansReturnToEarlierState();
    void queuesBehindPossiblyDeliveredOperation_data();
    void queuesBehindPossiblyDeliveredOperation();
};

void TestCoalescing::plansMutation_data()
{
    using enum OperationType;
    using enum OperationState;
    using Supersedes = CoalescingPlan::Supersedes;
    using Operations = QList<Operation>;
    using Server = std::optional<ServerState>;

    QTest::addColumn<Operations>("pending");
    QTest::addColumn<Server>("server");
    QTest::addColumn<Mutation>("mutation");
    QTest::addColumn<CoalescingPlan>("expected");

    const Mutation edit{fieldsWithValue(71), fieldsWithValue(70), 5};
    const Mutation remove{{}, fieldsWithValue(70), 5};
    const auto row = [](const QByteArray &name, const Operations &pending, const Server &server,
                        const Mutation &mutation, const CoalescingPlan &expected) {
        QTest::newRow(name.constData()) << pending << server << mutation << expected;
    };
    const Operation unsentCreate = operation(Create, Pending, false);
    const Operation unsentUpdate = operation(Update, Pending, false);
    const Operation sending = operation(Update, Sending, true);

    row("nothing, v5: edit", {}, serverState(5), {fieldsWithValue(71), fieldsWithValue(5), 5},
        {Supersedes::Nothing, Update, 5, fieldsWithValue(5)});
    row("nothing, v5: delete", {}, serverState(5), {{}, fieldsWithValue(5), 5},
        {Supersedes::Nothing, Delete, 5, fieldsWithValue(5)});
    row("nothing, v5: edit based on a discarded change", {}, serverState(5), edit,
        {Supersedes::Nothing, Update, 0, fieldsWithValue(70)});
    row("nothing, v6: edit of v5", {}, serverState(6), edit,
        {Supersedes::Nothing, Update, 5, fieldsWithValue(70)});
    row("nothing, v7 equal to the editor's base: edit of v5", {}, serverState(7),
        {fieldsWithValue(71), fieldsWithValue(7), 5}, {Supersedes::Nothing, Update, 7, fieldsWithValue(7)});
    row("nothing, v1: edit without base version", {}, serverState(1),
        {fieldsWithValue(71), fieldsWithValue(1), {}}, {Supersedes::Nothing, Update, 1, fieldsWithValue(1)});
    row("nothing, remote v4: edit without base version", {}, serverState(4),
        {fieldsWithValue(71), fieldsWithValue(1), {}}, {Supersedes::Nothing, Update, 0, fieldsWithValue(1)});
    row("nothing, remote v1: edit without base version", {}, serverState(1),
        {fieldsWithValue(71), fieldsWithValue(70), {}},
        {Supersedes::Nothing, Update, 0, fieldsWithValue(70)});

    row("unsent create: edit", {unsentCreate}, {}, edit, {Supersedes::LastOperation, Create, {}, {}});
    row("unsent create: delete", {unsentCreate}, {}, remove, {Supersedes::LastOperation, {}, {}, {}});
    row("unsent update, v5: edit", {unsentUpdate}, serverState(5), edit,
        {Supersedes::LastOperation, Update, 3, fieldsWithValue(3)});
    row("unsent update, v5: delete", {unsentUpdate}, serverState(5), remove,
        {Supersedes::LastOperation, Delete, 3, fieldsWithValue(3)});

    for (const OperationState state : {Sending, RetryWaiting, Pending}) {
        const Operation create = operation(Create, state, true);
        const Operation update = operation(Update, state, true);
        const auto behind = [&](OperationType type) {
            return CoalescingPlan{Supersedes::Nothing, type, {}, fieldsWithValue(70)};
        };
        row(rowName("sent create: edit", state), {create}, {}, edit, behind(Update));
        row(rowName("sent create: delete", state), {create}, {}, remove, behind(Delete));
        row(rowName("sent update, v5: edit", state), {update}, serverState(5), edit, behind(Update));
        row(rowName("sent update, v5: delete", state), {update}, serverState(5), remove, behind(Delete));
    }
    Operation withoutBaseVersion = unsentUpdate;
    withoutBaseVersion.baseVersion.reset();
    row("sending and unsent update, v5: edit", {sending, withoutBaseVersion}, serverState(5), edit,
        {Supersedes::LastOperation, Update, {}, fieldsWithValue(3)});
    row("sending and unsent update, v5: delete", {sending, withoutBaseVersion}, serverState(5), remove,
        {Supersedes::LastOperation, Delete, {}, fieldsWithValue(3)});

    row("rejected create: edit", {operation(Create, PermanentFailed, true)}, {}, edit,
        {Supersedes::AllOperations, Create, {}, {}});
    row("rejected create: delete", {operation(Create, PermanentFailed, true)}, {}, remove,
        {Supersedes::AllOperations, {}, {}, {}});
    row("rejected create and unsent update: edit", {operation(Create, PermanentFailed, true), unsentUpdate},
        {}, edit, {Supersedes::AllOperations, Create, {}, {}});
    row("rejected create, remote v5: edit", {operation(Create, PermanentFailed, true)}, serverState(5), edit,
        {Supersedes::AllOperations, Create, {}, {}});
    row("rejected update, v5: edit", {operation(Update, PermanentFailed, true)}, serverState(5), edit,
        {Supersedes::AllOperations, Update, 3, fieldsWithValue(3)});
    row("rejected update, v5: delete", {operation(Update, PermanentFailed, true)}, serverState(5), remove,
        {Supersedes::AllOperations, Delete, 3, fieldsWithValue(3)});
    row("rejected delete, v5: delete again", {operation(Delete, PermanentFailed, true)}, serverState(5),
        remove, {Supersedes::AllOperations, Delete, 3, fieldsWithValue(3)});

    const Mutation resolution{fieldsWithValue(71), fieldsWithValue(70), 6, false, true};
    row("conflict, v6: resolve", {operation(Update, Conflict, true)}, serverState(6), resolution,
        {Supersedes::AllOperations, Update, 6, fieldsWithValue(6)});
    row("conflict, v6: resolve by deleting", {operation(Update, Conflict, true)}, serverState(6),
        {{}, fieldsWithValue(70), 6, false, true},
        {Supersedes::AllOperations, Delete, 6, fieldsWithValue(6)});
    const CoalescingPlan updateBehind{Supersedes::Nothing, Update, {}, fieldsWithValue(70)};
    row("conflict, v6: edit, though v6 was known", {operation(Update, Conflict, true)}, serverState(6),
        {fieldsWithValue(71), fieldsWithValue(70), 6}, updateBehind);
    row("conflict, v6: delete, though v6 was known", {operation(Update, Conflict, true)}, serverState(6),
        {{}, fieldsWithValue(70), 6}, {Supersedes::Nothing, Delete, {}, fieldsWithValue(70)});
    row("conflicting create, v6: edit", {operation(Create, Conflict, true)}, serverState(6), edit,
        updateBehind);
    row("conflict, tombstone: resolve by restoring", {operation(Update, Conflict, true)},
        serverState(6, true), resolution, {Supersedes::AllOperations, Update, 6, fieldsWithValue(6)});
    row("conflict, tombstone: delete", {operation(Update, Conflict, true)}, serverState(6, true), remove,
        {Supersedes::AllOperations, {}, {}, {}});
    row("conflict, no server state: edit", {operation(Update, Conflict, true)}, {}, edit, updateBehind);
    row("conflict, no server state: resolve", {operation(Update, Conflict, true)}, {}, resolution,
        {Supersedes::AllOperations, Create, {}, {}});
    row("conflict, no server state: delete", {operation(Update, Conflict, true)}, {}, remove,
        {Supersedes::AllOperations, {}, {}, {}});

    row("quarantined, v5: edit", {operation(Update, Quarantined, false)}, serverState(5), edit,
        {Supersedes::Nothing, Update, {}, fieldsWithValue(70)});
}

void TestCoalescing::plansMutation()
{
    QFETCH(QList<Operation>, pending);
    QFETCH(std::optional<ServerState>, server);
    QFETCH(Mutation, mutation);
    QFETCH(CoalescingPlan, expected);
    const CoalescingPlan plan = coalesce(mutation, server, {pending});
    QCOMPARE(plan.supersedes, expected.supersedes);
    QCOMPARE(plan.operationType, expected.operationType);
    QCOMPARE(plan.baseVersion, expected.baseVersion);
    QVERIFY(plan.base == expected.base);
}

void TestCoalescing::plansReturnToEarlierState_data()
{
    using enum OperationType;
    using enum OperationState;
    using Supersedes = CoalescingPlan::Supersedes;
    using Plans = QList<CoalescingPlan>;
    QTest::addColumn<QList<Operation>>("pending");
    QTest::addColumn<std::optional<ServerState>>("server");
    QTest::addColumn<bool>("mayHaveArrived");
    QTest::addColumn<qint64>("wanted");
    QTest::addColumn<Plans>("plans"); ///< for an edit and for an undo
    const auto row = [](const QByteArray &name, const QList<Operation> &pending,
                        const std::optional<ServerState> &server, bool mayHaveArrived, qint64 wanted,
                        const Plans &plans) {
        QTest::newRow(name.constData()) << pending << server << mayHaveArrived << wanted << plans;
    };
    const CoalescingPlan cancelPlan{Supersedes::LastOperation, {}, {}, {}};
    const CoalescingPlan mergePlan{Supersedes::LastOperation, Update, 3, fieldsWithValue(3)};
    const CoalescingPlan createPlan{Supersedes::LastOperation, Create, {}, {}};
    const CoalescingPlan supersededByNothing{Supersedes::AllOperations, {}, {}, {}};
    const CoalescingPlan supersededByUpdate{Supersedes::AllOperations, Update, 3, fieldsWithValue(3)};
    const Operation update = operation(Update, Pending, false);
    const Operation remove = operation(Delete, Pending, false);

    row("unsent update: to server state", {update}, serverState(5), false, 5, {cancelPlan, cancelPlan});
    row("unsent update: to other state", {update}, serverState(5), false, 3, {mergePlan, mergePlan});
    row("unsent update, tombstone", {update}, serverState(5, true), false, 5, {mergePlan, mergePlan});
    row("unsent delete: to server state", {remove}, serverState(5), false, 5, {cancelPlan, cancelPlan});
    row("unsent delete: to coalesced edit", {remove}, serverState(5), false, 8, {mergePlan, mergePlan});
    row("unsent create", {operation(Create, Pending, false)}, {}, false, 9, {createPlan, createPlan});
    for (const OperationState state : {Sending, RetryWaiting, Pending}) {
        const QList<Operation> behind = {operation(Update, state, true, 8), update};
        row(rowName("sent and unsent update: to sent state", state), behind, serverState(5), true, 8,
            {cancelPlan, cancelPlan});
        row(rowName("sent and unsent update: to server state", state), behind, serverState(5), true, 5,
            {mergePlan, mergePlan});
        row(rowName("sent create and unsent delete", state), {operation(Create, state, true, 8), remove}, {},
            true, 8, {cancelPlan, cancelPlan});
        const CoalescingPlan queuePlan{Supersedes::Nothing, Update, {}, fieldsWithValue(70)};
        row(rowName("possibly delivered update", state), {operation(Update, state, true)}, serverState(5),
            true, 5, {queuePlan, queuePlan});
    }
    for (const OperationState state : {RetryWaiting, Pending}) {
        const QList<Operation> undeliveredOperations = {operation(Update, state, true)};
        const CoalescingPlan queued{Supersedes::Nothing, Update, {}, fieldsWithValue(70)};
        row(rowName("undelivered update: to server state", state), undeliveredOperations, serverState(5),
            false, 5, {queued, supersededByNothing});
        row(rowName("undelivered update: to other state", state), undeliveredOperations, serverState(5),
            false, 3, {queued, supersededByUpdate});
    }
    Operation cancelRequested = operation(Update, Pending, true, 8);
    cancelRequested.cancelRequested = true;
    row("canceled and unsent update: to server state", {cancelRequested, update}, serverState(5), true, 5,
        {cancelPlan, cancelPlan});
    row("canceled and unsent update: to canceled state", {cancelRequested, update}, serverState(5), true, 8,
        {mergePlan, mergePlan});
    const Operation rejectedOperation = operation(Update, PermanentFailed, true, 8);
    row("rejected update: to server state", {rejectedOperation}, serverState(5), false, 5,
        {supersededByNothing, supersededByNothing});
    row("rejected and unsent update: to rejected state", {rejectedOperation, update}, serverState(5), false,
        8, {supersededByUpdate, cancelPlan});
    row("rejected and unsent update: to server state", {rejectedOperation, update}, serverState(5), false, 5,
        {supersededByNothing, supersededByNothing});
    const Operation conflicting = operation(Update, Conflict, true, 8);
    row("conflict: to server state", {conflicting}, serverState(6), false, 6,
        {supersededByNothing, supersededByNothing});
    row("conflict and unsent delete: to local state", {conflicting, remove}, serverState(6), false, 8,
        {cancelPlan, cancelPlan});
}
void TestCoalescing::plansReturnToEarlierState()
{
    QFETCH(QList<Operation>, pending);
    QFETCH(std::optional<ServerState>, server);
    QFETCH(bool, mayHaveArrived);
    QFETCH(qint64, wanted);
    QFETCH(QList<CoalescingPlan>, plans);
    const auto plan = [&](bool isUndo) {
        const std::optional<qint64> baseVersion = server ? std::optional(server->version) : std::nullopt;
        return coalesce({fieldsWithValue(wanted), fieldsWithValue(70), baseVersion, isUndo}, server,
                        {pending, mayHaveArrived});
    };
    QCOMPARE(plan(false), plans[0]);
    QCOMPARE(plan(true), plans[1]);
}

void TestCoalescing::queuesBehindPossiblyDeliveredOperation_data()
{
    using enum OperationType;
    using enum OperationState;
    using Supersedes = CoalescingPlan::Supersedes;
    QTest::addColumn<Operation>("head");
    QTest::addColumn<std::optional<ServerState>>("server");
    QTest::addColumn<bool>("isDeletion");
    QTest::addColumn<CoalescingPlan>("plan");
    const auto row = [](const char *name, const Operation &head, const std::optional<ServerState> &server,
                        bool isDeletion, const CoalescingPlan &plan) {
        QTest::newRow(name) << head << server << isDeletion << plan;
    };
    const Operation create = operation(Create, PermanentFailed, true);
    const Operation update = operation(Update, PermanentFailed, true);
    const CoalescingPlan updateBehind{Supersedes::Nothing, Update, {}, fieldsWithValue(70)};
    const CoalescingPlan deleteBehind{Supersedes::Nothing, Delete, {}, fieldsWithValue(70)};
    row("create: edit", create, {}, false, updateBehind);
    row("create: delete", create, {}, true, deleteBehind);
    row("update: edit", update, serverState(5), false, updateBehind);
    row("update: delete", update, serverState(5), true, deleteBehind);
    row("conflict: edit", operation(Update, Conflict, true), serverState(6), false, updateBehind);
}
void TestCoalescing::queuesBehindPossiblyDeliveredOperation()
{
    QFETCH(Operation, head);
    QFETCH(std::optional<ServerState>, server);
    QFETCH(bool, isDeletion);
    const Mutation mutation{isDeletion ? std::nullopt : std::optional(fieldsWithValue(71)),
                            fieldsWithValue(70), 6};
    QTEST(coalesce(mutation, server, {{head}, true}), "plan");
}

DAYBOOK_TEST(TestCoalescing)

} // namespace daybook::tst_coalescing

#include "tst_coalescing.moc"
