#include "sync/record/operation.h"
#include "tests/support/testing.h"

#include <map>
#include <set>

namespace daybook::tst_operation {

using enum OperationState;

class TestOperation : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void transitionsMatchTable_data();
    void transitionsMatchTable();
    void classifiesUnfinishedStates();
    void namesAreUnique();
};

void TestOperation::transitionsMatchTable_data()
{
    // An independent copy of the transition table. All other transitions must be rejected.
    static const std::map<OperationState, std::set<OperationState>> allowedTransitions = {
        {Pending, {Sending, Superseded, Discarded, Quarantined, Done}},
        {Sending, {Sending, Done, RetryWaiting, Pending, PermanentFailed, Conflict}},
        {RetryWaiting, {Sending, Pending, Superseded, Discarded, Quarantined, Done}},
        {PermanentFailed, {Pending, Superseded, Discarded, Done}},
        {Conflict, {Superseded, Discarded, Done}},
        {Superseded, {Done}},
        {Discarded, {Done}},
        {Quarantined, {Pending, Discarded}},
        {Done, {}},
    };
    QTest::addColumn<OperationState>("from");
    QTest::addColumn<OperationState>("to");
    QTest::addColumn<bool>("expected");
    for (const OperationState from : allOperationStates) {
        for (const OperationState to : allOperationStates) {
            const QByteArray row = QByteArray(name(from).data()) + " to " + name(to).data();
            QTest::newRow(row.constData()) << from << to << allowedTransitions.at(from).contains(to);
        }
    }
}

void TestOperation::transitionsMatchTable()
{
    QFETCH(OperationState, from);
    QFETCH(OperationState, to);
    QFETCH(bool, expected);
    QCOMPARE(canTransition(from, to), expected);
}

void TestOperation::classifiesUnfinishedStates()
{
    for (const OperationState state :
         {Pending, Sending, RetryWaiting, PermanentFailed, Conflict, Quarantined})
        QVERIFY(isUnfinished(state));
    for (const OperationState state : {Done, Superseded, Discarded})
        QVERIFY(!isUnfinished(state));
}

void TestOperation::namesAreUnique()
{
    std::set<QString> names;
    for (const OperationState state : allOperationStates)
        names.insert(QString(name(state)));
    QCOMPARE(names.size(), allOperationStates.size());
    QVERIFY(!names.contains(QString()));
}

DAYBOOK_TEST(TestOperation)

} // namespace daybook::tst_operation

#include "tst_operation.moc"
