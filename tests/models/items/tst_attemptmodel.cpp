#include "models/items/attemptmodel.h"
#include "tests/support/testing.h"

#include <QAbstractItemModelTester>
#include <QElapsedTimer>
#include <QItemSelectionModel>
#include <QSignalSpy>

namespace daybook::tst_attemptmodel {

using namespace std::chrono_literals;

namespace {

const RecordId someEntry(QUuid(1, 0, 0x4000, 0x80, 0, 0, 0, 0, 0, 0, 0));
const RecordId otherEntry(QUuid(2, 0, 0x4000, 0x80, 0, 0, 0, 0, 0, 0, 0));

Attempt attempt(int number)
{
    Attempt result;
    result.number = number;
    result.startedAt = fromEpochMilliseconds(1000LL * number);
    return result;
}

OperationDetails operation(qint64 sequence, int attempts, const RecordId &entry = someEntry)
{
    OperationDetails result;
    result.operation.sequence = sequence;
    result.operation.recordId = entry;
    for (int number = 1; number <= attempts; ++number)
        result.attempts.append(attempt(number));
    return result;
}

/// An AttemptModel with signal spies and a QAbstractItemModelTester.
struct TreeFixture
{
    QModelIndex operation(int row) const { return model.index(row, 0); }
    QModelIndex attempt(int row, int operationRow) const
    {
        return model.index(row, 0, operation(operationRow));
    }
    static qint64 sequence(const QModelIndex &index)
    {
        return index.data(AttemptModel::OperationRole).value<Operation>().sequence;
    }
    static int number(const QModelIndex &index)
    {
        return index.data(AttemptModel::AttemptRole).value<Attempt>().number;
    }
    /// Describes the tree. For example, `3:2,1 1:` means operation 3 with attempts 2 and 1, then operation 1
    /// without attempts.
    QString shape() const
    {
        QStringList operations;
        for (int row = 0; row < model.rowCount(); ++row) {
            QStringList attempts;
            for (int i = 0; i < model.rowCount(operation(row)); ++i)
                attempts << QString::number(number(attempt(i, row)));
            operations
                << QStringLiteral("%1:%2").arg(sequence(operation(row))).arg(attempts.join(QLatin1Char(',')));
        }
        return operations.join(QLatin1Char(' '));
    }
    int structureChangeCount() const
    {
        return static_cast<int>(inserted.size() + removed.size() + reset.size());
    }

    AttemptModel model;
    QAbstractItemModelTester tester{&model, QAbstractItemModelTester::FailureReportingMode::QtTest};
    QSignalSpy inserted{&model, &QAbstractItemModel::rowsInserted};
    QSignalSpy removed{&model, &QAbstractItemModel::rowsRemoved};
    QSignalSpy updated{&model, &QAbstractItemModel::dataChanged};
    QSignalSpy reset{&model, &QAbstractItemModel::modelReset};
};

} // namespace

class TestAttemptModel : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void sortsNewestFirst()
    {
        TreeFixture tree;
        QCOMPARE(tree.shape(), QString());
        tree.model.setOperations({operation(1, 2), operation(5, 0), operation(7, 3)});
        QCOMPARE(tree.shape(), QStringLiteral("7:3,2,1 5: 1:2,1"));
        QCOMPARE(TreeFixture::sequence(tree.attempt(0, 2)), 1); // An attempt row provides its operation.
        QVERIFY(!tree.operation(0).data(AttemptModel::AttemptRole).isValid());
        QCOMPARE(tree.model.rowCount(tree.attempt(0, 0)), 0);
    }

    void selectionSurvivesUpdate()
    {
        TreeFixture tree;
        tree.model.setOperations({operation(1, 2), operation(2, 2)});
        tree.reset.clear();
        QItemSelectionModel selection(&tree.model);
        selection.setCurrentIndex(tree.attempt(1, 1), QItemSelectionModel::ClearAndSelect);
        const QPersistentModelIndex sending = tree.attempt(0, 0);

        QList<OperationDetails> updated{operation(1, 4), operation(2, 2), operation(3, 1)};
        updated[1].attempts[1].result = AttemptResult::Acknowledged;
        updated[1].operation.state = OperationState::Done;
        tree.model.setOperations(updated);
        QCOMPARE(tree.shape(), QStringLiteral("3:1 2:2,1 1:4,3,2,1"));
        QCOMPARE(tree.inserted.size(), 2); // One for the operation and one for both attempts.
        QCOMPARE(tree.removed.size() + tree.reset.size(), 0);
        QCOMPARE(selection.currentIndex(), tree.attempt(3, 2));
        QVERIFY(selection.isSelected(tree.attempt(3, 2)));
        QCOMPARE(QModelIndex(sending), tree.attempt(0, 1));
        QVERIFY(sending.data(AttemptModel::AttemptRole).value<Attempt>().result ==
                AttemptResult::Acknowledged);
        QVERIFY(sending.data(AttemptModel::OperationRole).value<Operation>().state == OperationState::Done);
        QCOMPARE(tree.updated.size(), 3); // The attempt, the operation, and OperationRole of its attempts.

        tree.updated.clear();
        tree.inserted.clear();
        tree.model.setOperations(updated);
        QCOMPARE(tree.structureChangeCount() + tree.updated.size(), 0);
    }

    void insertsAndRemovesRowsWithoutReset_data()
    {
        QTest::addColumn<QList<int>>("before"); // Attempts per operation; -1 omits the operation.
        QTest::addColumn<QList<int>>("after");
        QTest::addColumn<QString>("shape");
        QTest::newRow("oldest removed") << QList{1, 1, 1} << QList{-1, 1, 1} << "3:1 2:1";
        QTest::newRow("newest removed") << QList{1, 1, 1} << QList{1, 1, -1} << "2:1 1:1";
        QTest::newRow("middle removed") << QList{1, 1, 1} << QList{1, -1, 1} << "3:1 1:1";
        QTest::newRow("middle inserted") << QList{1, -1, 1} << QList{1, 2, 1} << "3:1 2:2,1 1:1";
        QTest::newRow("all replaced") << QList{1, -1, 1, -1} << QList{-1, 2, -1, 0} << "4: 2:2,1";
        QTest::newRow("attempts removed") << QList{3, 2} << QList{1, 0} << "2: 1:1";
        QTest::newRow("attempts added") << QList{0, 0} << QList{1, 2} << "2:2,1 1:1";
    }

    void insertsAndRemovesRowsWithoutReset()
    {
        QFETCH(QList<int>, before);
        QFETCH(QList<int>, after);
        QFETCH(QString, shape);
        const auto operations = [](const QList<int> &attempts) {
            QList<OperationDetails> result;
            for (int i = 0; i < attempts.size(); ++i) {
                if (attempts[i] >= 0)
                    result.append(operation(i + 1, attempts[i]));
            }
            return result;
        };
        TreeFixture tree;
        tree.model.setOperations(operations(before));
        QList<std::pair<QPersistentModelIndex, qint64>> persistent;
        for (int row = 0; row < tree.model.rowCount(); ++row)
            persistent.append({tree.operation(row), TreeFixture::sequence(tree.operation(row))});
        tree.reset.clear();
        tree.model.setOperations(operations(after));
        QCOMPARE(tree.shape(), shape);
        QCOMPARE(tree.reset.size(), 0);
        for (const auto &[index, sequence] : persistent) {
            const bool remains = sequence <= after.size() && after[sequence - 1] >= 0;
            QCOMPARE(index.isValid(), remains);
            QVERIFY(!remains || TreeFixture::sequence(index) == sequence);
        }
    }

    void resetsForDifferentEntry()
    {
        TreeFixture tree;
        tree.model.setOperations({operation(1, 2)});
        tree.reset.clear();
        tree.model.setOperations({operation(1, 1, otherEntry)});
        QCOMPARE(tree.reset.size(), 1);
        QCOMPARE(tree.shape(), QStringLiteral("1:1"));
        tree.model.setOperations({});
        QCOMPARE(tree.reset.size(), 2);
        QCOMPARE(tree.shape(), QString());
    }

    void updatesLargeAttemptListQuickly()
    {
        constexpr int attemptCount = 10'000;
        AttemptModel model;
        model.setOperations({operation(1, attemptCount)});
        QSignalSpy inserted(&model, &QAbstractItemModel::rowsInserted);
        const std::clock_t before = std::clock(); // Measures CPU time.
        for (int extra = 1; extra <= 10; ++extra)
            model.setOperations({operation(1, attemptCount + extra)});
        QVERIFY(std::clock() - before < CLOCKS_PER_SEC);
        QCOMPARE(inserted.size(), 10);
        QCOMPARE(TreeFixture::number(model.index(0, 0, model.index(0, 0))), attemptCount + 10);
    }
};

DAYBOOK_TEST(TestAttemptModel)

} // namespace daybook::tst_attemptmodel

#include "tst_attemptmodel.moc"
