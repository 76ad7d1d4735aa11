#include "models/entry/fieldtext.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/texts/attempttext.h"
#include "sync/internal/texts/timetext.h"
#include "sync/widgets/syncbadge.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/details/syncdetailspanel.h"

#include <QAbstractButton>
#include <QAccessible>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTabBar>
#include <QTimer>
#include <QTreeView>

namespace daybook::tst_syncdetailspanel {

using namespace std::chrono_literals;

namespace {

OperationId operationId(int number)
{
    return *OperationId::fromString(
        QStringLiteral("22222222-2222-4222-8222-%1").arg(number, 12, 10, QLatin1Char('0')));
}

RecordId entryId(int number)
{
    return *RecordId::fromString(
        QStringLiteral("11111111-1111-4111-8111-%1").arg(number, 12, 10, QLatin1Char('0')));
}

} // namespace

class TestSyncDetailsPanel : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("TZ", "UTC");
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedKingdom));
    }

    void init()
    {
        m_clock = std::make_unique<FakeClock>();
        m_panel = std::make_unique<SyncDetailsPanel>(*m_clock);
        m_panel->resize(260, 480);
        m_panel->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_panel.get()));
        m_details = {};
        m_details.record.id = entryId(1);
        m_details.record.collection = entryCollection();
        m_details.record.fields =
            testtrackers::entryOf(testtrackers::simple("Weight (kg)"), QDate(2026, 1, 13), {"72.5"});
        m_panel->setTrackers(testtrackers::listOf({testtrackers::simple("Weight (kg)")}));
        m_details.record.sync = {SyncState::Synced, {}, {}};
    }

    void cleanup() { m_panel.reset(); }

    void truncatesLongNote()
    {
        const auto displayedNote = [this](const QString &note) {
            m_details.record.fields.set(QStringLiteral("note"), note);
            m_panel->setDetails(m_details);
            return labelText("fieldsLabel");
        };
        const QString format = displayedNote(QStringLiteral("%1"));
        VERIFY_CONTAINS(format, "%1");
        QCOMPARE(displayedNote(QStringLiteral("one\ntwo")), format.arg(QStringLiteral("one\ntwo")));
        QCOMPARE(displayedNote(QStringLiteral("1\n2\n3\n4\n5\n6\n7\n8")),
                 format.arg(QStringLiteral("1\n2\n3\n4\n5\n6…")));
        QCOMPARE(displayedNote(u'x' + QStringLiteral("😀").repeated(999)), // Never splits a surrogate pair.
                 format.arg(u'x' + QStringLiteral("😀").repeated(149) + QStringLiteral("…")));
    }

    void showsDescribedFields()
    {
        m_details.record.collection.fields.append({.name = QStringLiteral("untitled")});
        for (const char *name : {"label", "untitled", "unknown"})
            m_details.record.fields.set(QLatin1StringView(name), QStringLiteral("x"));
        m_panel->setDetails(m_details);
        QCOMPARE(labelText("fieldsLabel"),
                 fieldTitle(QStringLiteral("label")) + QStringLiteral(": x\nuntitled: x"));
    }

    void followsTrackerNameAndShowsTrackerRecord()
    {
        const Tracker tracker = testtrackers::bloodPressure();
        m_details.record.fields = testtrackers::entryOf(tracker, QDate(2026, 1, 13), {"72.5"});
        addRejectedOperation();
        m_panel->setDetails(m_details);
        m_panel->setTrackers(testtrackers::listOf({tracker}));
        VERIFY_CONTAINS(labelText("headlineLabel"), "Blood Pressure", "72.5 mmHg");

        m_details.record.collection = trackerCollection();
        m_details.record.fields = encodeTracker(tracker);
        m_panel->setDetails(m_details);
        VERIFY_CONTAINS(labelText("fieldsLabel"), "Diastolic", "bpm");
        QVERIFY(!labelText("fieldsLabel").contains(u'{'));
        QCOMPARE(labelText("timeLabel"), QString());
        QVERIFY(button("discardButton")->isVisible());
        QVERIFY(!button("editButton")->isVisible());
    }

    void showsSelectionHint()
    {
        QVERIFY(!labelText("selectionHintLabel").isEmpty());
        QCOMPARE(numbersIn(labelText("selectionHintLabel")), QString());
        m_panel->setSelectedCount(3);
        VERIFY_CONTAINS(labelText("selectionHintLabel"), "3");
        QVERIFY(m_panel->detailsText().isEmpty());
        m_panel->setDetails(m_details);
        QCOMPARE(labelText("selectionHintLabel"), QString());
        m_panel->setDetails({});
        QCOMPARE(visibleChildren<QLabel>(*m_panel).size(), 1);
        QVERIFY(visibleButtons().isEmpty());
    }

    void showsEntryAndSyncState()
    {
        m_panel->setDetails(m_details);
        QCOMPARE(labelText("headlineLabel"), QStringLiteral("Weight (kg): 72.5"));
        QCOMPARE(labelText("syncStateLabel"), badgeText(m_details.record.sync, m_clock->now()).description);
        QVERIFY(!labelText("noOperationsLabel").isEmpty());
        QCOMPARE(visibleButtons(), QStringList{QStringLiteral("copyDetailsButton")});
    }

    void showsOnlyAvailableActions_data()
    {
        QTest::addColumn<OperationState>("state");
        QTest::addColumn<QList<AttemptResult>>("results");
        QTest::addColumn<SyncStatus>("status");
        QTest::addColumn<QStringList>("expectedButtons");
        const QString retry = QStringLiteral("retryButton");
        const QStringList resend{QStringLiteral("editButton"), QStringLiteral("sendAsNewButton")};
        const QString discard = QStringLiteral("discardButton");
        const QString code = QStringLiteral("VALIDATION_FAILED");
        const Instant later = FakeClock().now() + 40s;
        using Results = QList<AttemptResult>;
        using State = OperationState;

        QTest::newRow("new") << State::Pending << Results{} << SyncStatus{SyncState::Pending, {}, {}}
                             << QStringList{retry, discard};
        QTest::newRow("not reachable") << State::Pending << Results{AttemptResult::NotReachable}
                                       << SyncStatus{SyncState::Pending, QStringLiteral("NOT_REACHABLE"), {}}
                                       << QStringList{retry, discard};
        QTest::newRow("sending") << State::Sending << Results{} << SyncStatus{SyncState::Sending, {}, {}}
                                 << QStringList{retry, discard};
        QTest::newRow("will retry") << State::RetryWaiting << Results{AttemptResult::Deferred}
                                    << SyncStatus{SyncState::RetryWaiting, {}, later}
                                    << QStringList{retry, discard};
        QTest::newRow("no response") << State::RetryWaiting << Results{AttemptResult::Unknown}
                                     << SyncStatus{SyncState::AwaitingReply, {}, later}
                                     << QStringList{retry, discard};
        QTest::newRow("no response, then not reachable")
            << State::Pending << Results{AttemptResult::Unknown, AttemptResult::NotReachable}
            << SyncStatus{SyncState::AwaitingReply, {}, {}} << QStringList{retry, discard};
        QTest::newRow("rejected") << State::PermanentFailed << Results{AttemptResult::Rejected}
                                  << SyncStatus{SyncState::NeedsAttention, code, {}}
                                  << QStringList{retry, resend[0], resend[1], discard};
        QTest::newRow("rejected after no response")
            << State::PermanentFailed << Results{AttemptResult::Unknown, AttemptResult::Rejected}
            << SyncStatus{SyncState::NeedsAttention, code, {}}
            << QStringList{retry, resend[0], resend[1], discard};
        QTest::newRow("conflict") << State::Conflict << Results{AttemptResult::Conflict}
                                  << SyncStatus{SyncState::Conflict, code, {}}
                                  << QStringList{QStringLiteral("resolveButton")};
        QTest::newRow("quarantined") << State::Quarantined << Results{}
                                     << SyncStatus{SyncState::NeedsAttention, {}, {}} << QStringList{discard};
        QTest::newRow("done") << State::Done << Results{AttemptResult::Acknowledged}
                              << SyncStatus{SyncState::Synced, {}, {}} << QStringList{};
    }

    void showsOnlyAvailableActions()
    {
        QFETCH(OperationState, state);
        QFETCH(QList<AttemptResult>, results);
        QFETCH(SyncStatus, status);
        QFETCH(QStringList, expectedButtons);
        addOperation(state);
        for (const AttemptResult result : results)
            addAttempt(result);
        if (state == OperationState::Sending)
            addAttempt({});
        m_details.record.sync = status;
        m_panel->setDetails(m_details);
        QCOMPARE(visibleButtons(), expectedButtons << QStringLiteral("copyDetailsButton"));
    }

    void rejectedDeletionHasNoEditButton()
    {
        addOperation(OperationState::PermanentFailed);
        addAttempt(AttemptResult::Rejected);
        m_details.operations.last().operation.type = OperationType::Delete;
        m_details.record.sync = {SyncState::NeedsAttention, QStringLiteral("FORBIDDEN"), {}};
        m_details.record.deleted = true;
        m_panel->setDetails(m_details);
        QCOMPARE(visibleButtons(),
                 (QStringList{QStringLiteral("undoDeletionButton"), QStringLiteral("retryButton"),
                              QStringLiteral("sendAsNewButton"), QStringLiteral("discardButton"),
                              QStringLiteral("copyDetailsButton")}));

        // A lost deletion has its own labels, and only one button keeps the entry.
        const QString retryText = button("retryButton")->text();
        const QString discardText = button("discardButton")->text();
        m_details.operations.last().operation.lastErrorCode = clientcode::lostByServer;
        m_panel->setDetails(m_details);
        QVERIFY(button("retryButton")->text() != retryText && button("discardButton")->text() != discardText);
        QCOMPARE(visibleButtons(),
                 (QStringList{QStringLiteral("retryButton"), QStringLiteral("discardButton"),
                              QStringLiteral("copyDetailsButton")}));
    }

    void buttonsEmitRequests()
    {
        addRejectedOperation();
        m_panel->setDetails(m_details);
        const auto check = [this](const char *name, auto signal) {
            QSignalSpy spy(m_panel.get(), signal);
            QTest::mouseClick(button(name), Qt::LeftButton);
            QCOMPARE(spy.size(), 1);
            QCOMPARE(spy.first().first().value<RecordId>(), entryId(1));
            button(name)->setFocus();
            QTest::keyClick(button(name), Qt::Key_Space);
            QCOMPARE(spy.size(), 2);
        };
        check("retryButton", &SyncDetailsPanel::retryRequested);
        check("editButton", &SyncDetailsPanel::editRequested);
        check("sendAsNewButton", &SyncDetailsPanel::sendAsNewRequested);
        check("discardButton", &SyncDetailsPanel::discardRequested);
    }

    void restoresRevision()
    {
        addRejectedOperation();
        m_panel->setDetails(m_details);
        auto *tabs = m_panel->findChild<QTabBar *>();
        QVERIFY(!tabs->isVisible());
        const Record &entry = m_details.record;
        Fields previous = entry.fields;
        previous.set(QStringLiteral("note"), QStringLiteral("as it was"));
        previous.set(QStringLiteral("label"), QStringLiteral("fasting"));
        m_details.revisions = {{RevisionReason::ChangedRemotely, m_clock->now(), 2, previous}};
        m_panel->setDetails(m_details);
        QVERIFY(tabs->isVisible());
        tabs->setCurrentIndex(1);
        QVERIFY(!button("restoreButton")->isEnabled());
        QTreeView *revisionView = treeView("revisionView");
        QTest::keyClick(revisionView, Qt::Key_Down);
        QVERIFY(text(revisionView->currentIndex()).contains(QStringLiteral("as it was")));
        // A new revision keeps the selection. It equals the current fields, so it cannot be restored.
        m_details.revisions.prepend({RevisionReason::Edited, m_clock->now(), {}, entry.fields});
        m_panel->setDetails(m_details);
        QCOMPARE(revisionView->currentIndex().row(), 1);
        QSignalSpy restoreSpy(m_panel.get(), &SyncDetailsPanel::restoreRequested);
        QTest::mouseClick(button("restoreButton"), Qt::LeftButton);
        QCOMPARE(restoreSpy.size(), 1);
        QCOMPARE(restoreSpy[0][0].value<Record>().fields, entry.fields);
        QCOMPARE(restoreSpy[0][1].value<Revision>().fields, previous);
        QTest::mouseClick(button("copyRevisionButton"), Qt::LeftButton);
        QVERIFY(QGuiApplication::clipboard()->text().endsWith(
            QStringLiteral("\n%1: as it was\n%2: fasting")
                .arg(fieldTitle(QStringLiteral("note")), fieldTitle(QStringLiteral("label")))));
        QTest::keyClick(revisionView, Qt::Key_Up);
        QVERIFY(!button("restoreButton")->isEnabled());
        m_details.revisions.clear();
        m_panel->setDetails(m_details);
        QVERIFY(tree()->isVisible());
    }

    void copiesIdsAndCodes()
    {
        addRejectedOperation();
        m_panel->setDetails(m_details);
        QTest::mouseClick(button("copyDetailsButton"), Qt::LeftButton);
        const QString copied = QGuiApplication::clipboard()->text();
        QCOMPARE(copied, m_panel->detailsText());
        QVERIFY(copied.contains(operationId(1).toString()));
        QVERIFY(!copied.contains(QStringLiteral("Weight")));
    }

    void countdownRunsOnlyWhileVisible()
    {
        addOperation(OperationState::RetryWaiting);
        addAttempt(AttemptResult::Deferred);
        m_details.record.sync = {SyncState::RetryWaiting, {}, m_clock->now() + 3s};
        m_panel->setDetails(m_details);
        QCOMPARE(numbersIn(labelText("syncStateLabel")), QStringLiteral("3"));
        QVERIFY(countdownTimer()->isActive());
        m_clock->advance(1s);
        WAIT_COMPARE(numbersIn(labelText("syncStateLabel")), QStringLiteral("2"));
        m_panel->hide();
        QVERIFY(!countdownTimer()->isActive());
        m_panel->show();
        QVERIFY(countdownTimer()->isActive());
        m_clock->advance(2s);
        WAIT_COMPARE(labelText("syncStateLabel"),
                     badgeText(m_details.record.sync, m_clock->now()).description);
        QVERIFY(!countdownTimer()->isActive());
        // The button stays when the countdown ends.
        QVERIFY(visibleButtons().contains(QStringLiteral("retryButton")));
    }

    void showsBlockerWithCountdown()
    {
        addOperation(OperationState::Pending);
        m_details.record.sync = {SyncState::Pending, {}, {}};
        m_panel->setDetails(m_details);
        QVERIFY(!countdownTimer()->isActive());
        m_panel->setBlocker({QStringLiteral("the server cannot be reached"), QStringLiteral("Check it."),
                             m_clock->now() + 4s, false});
        VERIFY_CONTAINS(labelText("syncStateLabel"), "the server cannot be reached",
                        countdownText(m_clock->now() + 4s, m_clock->now()));
        QCOMPARE(labelText("adviceLabel"), QStringLiteral("Check it."));
        QVERIFY(countdownTimer()->isActive());
        QVERIFY(visibleButtons().contains(QStringLiteral("retryButton")));
        m_panel->setBlocker({QStringLiteral("you are working offline"), {}, {}, true});
        QVERIFY(!countdownTimer()->isActive());
        QVERIFY(!visibleButtons().contains(QStringLiteral("retryButton")));
    }

    void listsOperationsAndAttempts()
    {
        addOperation(OperationState::Done);
        addAttempt(AttemptResult::Unknown);
        addAttempt(AttemptResult::Acknowledged);
        m_details.operations.last().attempts.last().replayed = true;
        m_details.operations.last().attempts.last().httpStatus = 201;
        addOperation(OperationState::Superseded);
        m_details.operations.last().operation.supersededBy = operationId(7);
        m_panel->setDetails(m_details);

        const QAbstractItemModel &model = *tree()->model();
        QCOMPARE(model.rowCount(), 2);
        VERIFY_CONTAINS(text(index(0)), operationStateText(OperationState::Superseded));
        VERIFY_CONTAINS(text(index(1)), operationStateText(OperationState::Done));
        QVERIFY(tree()->isExpanded(index(1)));
        QCOMPARE(model.rowCount(index(1)), 2);
        const Attempt &newest = m_details.operations.first().attempts.last();
        QCOMPARE(text(index(1, 0)),
                 attemptSummary(newest, m_clock->now()) + QLatin1Char('\n') + attemptResultText(newest));
        for (const QModelIndex &item : {index(0), index(1), index(1, 0), index(1, 1)}) {
            QVERIFY(!item.data(Qt::AccessibleTextRole).toString().isEmpty());
            QVERIFY(!item.data(Qt::DecorationRole).value<QIcon>().isNull());
        }
    }

    void wrapsTextToWidth()
    {
        addOperation(OperationState::RetryWaiting);
        for (int attempt = 0; attempt < 9; ++attempt)
            addAttempt(AttemptResult::Aborted);
        m_details.record.sync = {SyncState::AwaitingReply, QStringLiteral("ABORTED"), {}};
        m_panel->setDetails(m_details);
        QCoreApplication::processEvents(); // Lets the layout resize the panel.
        QCOMPARE(m_panel->width(), 260);
        QVERIFY(m_panel->minimumSizeHint().width() <= 260);
        QCOMPARE(tree()->horizontalScrollBar()->maximum(), 0);
        const int narrowRowHeight = tree()->visualRect(index(0, 0)).height();
        QVERIFY(narrowRowHeight >= 3 * tree()->fontMetrics().height()); // The text wraps.
        m_panel->resize(600, 480);
        WAIT_VERIFY(tree()->visualRect(index(0, 0)).height() < narrowRowHeight);
    }

    void updateKeepsTreeState()
    {
        addOperation(OperationState::Done);
        for (int attempt = 0; attempt < 30; ++attempt)
            addAttempt(AttemptResult::Unknown);
        addOperation(OperationState::Pending);
        addAttempt(AttemptResult::NotReachable);
        m_panel->setDetails(m_details);
        tree()->setFocus();
        tree()->collapse(index(0));
        const QPersistentModelIndex current = index(1, 20);
        tree()->setCurrentIndex(current);
        tree()->scrollTo(current, QAbstractItemView::PositionAtCenter);
        const int top = tree()->visualRect(current).top();
        QVERIFY(tree()->verticalScrollBar()->value() > 0);

        addAttempt(AttemptResult::Unknown); // Belongs to the second operation.
        addOperation(OperationState::Pending);
        m_panel->setDetails(m_details);
        QVERIFY(tree()->hasFocus());
        QCOMPARE(tree()->currentIndex(), QModelIndex(current));
        QVERIFY(tree()->selectionModel()->isSelected(current));
        QCOMPARE(tree()->visualRect(current).top(), top);
        QVERIFY(tree()->isExpanded(index(0)));
        QVERIFY(!tree()->isExpanded(index(1)));
    }

    void newEntryResetsTreeState()
    {
        addOperation(OperationState::Done);
        addAttempt(AttemptResult::Acknowledged);
        m_panel->setDetails(m_details);
        tree()->collapse(index(0));
        m_details.record.id = m_details.operations.first().operation.recordId = entryId(2);
        m_details.operations.first().operation.id = operationId(9);
        m_panel->setDetails(m_details);
        QVERIFY(tree()->isExpanded(index(0)));
    }

    void focusStaysInPanelWhenButtonHides()
    {
        addRejectedOperation();
        m_panel->setDetails(m_details);
        m_panel->activateWindow();
        button("retryButton")->setFocus();
        WAIT_VERIFY(button("retryButton")->hasFocus());
        m_details.operations.first().operation.state = OperationState::Pending;
        m_details.record.sync = {SyncState::Pending, {}, {}};
        m_panel->setDetails(m_details);
        QVERIFY(button("retryButton")->hasFocus());
        m_details.operations.first().operation.state = OperationState::Done;
        m_details.record.sync = {SyncState::Synced, {}, {}};
        m_panel->setDetails(m_details);
        QVERIFY(button("copyDetailsButton")->hasFocus());
    }

    void focusableWidgetsHaveAccessibleNames()
    {
        addRejectedOperation();
        m_panel->setDetails(m_details);
        int focusable = 0;
        for (QWidget *widget : m_panel->findChildren<QWidget *>()) {
            if (!widget->isVisible() || !(widget->focusPolicy() & Qt::TabFocus))
                continue;
            ++focusable;
            QAccessibleInterface *interface = QAccessible::queryAccessibleInterface(widget);
            QVERIFY(interface);
            QVERIFY2(!interface->text(QAccessible::Name).isEmpty(), widget->metaObject()->className());
        }
        QCOMPARE(focusable, 6);
        QAccessibleInterface *rows = QAccessible::queryAccessibleInterface(tree());
        QCOMPARE(rows->role(), QAccessible::Tree);
        QStringList names;
        for (int i = 0; i < rows->childCount(); ++i)
            names << rows->child(i)->text(QAccessible::Name);
        QVERIFY2(names.value(1).contains(operationStateText(OperationState::PermanentFailed)),
                 qPrintable(names.join(QLatin1Char('|'))));
    }

private:
    void addOperation(OperationState state)
    {
        Operation operation;
        operation.sequence = m_details.operations.size() + 1;
        operation.id = operationId(static_cast<int>(operation.sequence));
        operation.recordId = m_details.record.id;
        operation.state = state;
        operation.createdAt = m_clock->now();
        m_details.operations.append({operation, {}});
    }

    void addAttempt(std::optional<AttemptResult> result)
    {
        OperationDetails &last = m_details.operations.last();
        Attempt attempt;
        attempt.operationId = last.operation.id;
        attempt.number = static_cast<int>(last.attempts.size()) + 1;
        attempt.startedAt = m_clock->now();
        attempt.result = result;
        if (result)
            attempt.finishedAt = m_clock->now() + 300ms;
        last.attempts.append(attempt);
        last.operation.attemptCount = attempt.number;
    }

    void addRejectedOperation()
    {
        addOperation(OperationState::PermanentFailed);
        addAttempt(AttemptResult::Rejected);
        m_details.record.sync = {SyncState::NeedsAttention, QStringLiteral("VALIDATION_FAILED"), {}};
    }

    QString labelText(const char *name) const { return visibleText(*m_panel, name); }

    QStringList visibleButtons() const
    {
        QStringList names;
        for (const QAbstractButton *child : m_panel->findChildren<QAbstractButton *>()) {
            if (child->isVisible())
                names << child->objectName();
        }
        return names;
    }

    QAbstractButton *button(const char *name) const { return childNamed<QAbstractButton>(*m_panel, name); }

    QTreeView *tree() const { return treeView("attemptView"); }
    QTreeView *treeView(const char *name) const { return childNamed<QTreeView>(*m_panel, name); }
    QTimer *countdownTimer() const { return m_panel->findChild<QTimer *>(); }
    QModelIndex index(int operation) const { return tree()->model()->index(operation, 0); }
    QModelIndex index(int operation, int attempt) const
    {
        return tree()->model()->index(attempt, 0, index(operation));
    }
    static QString text(const QModelIndex &index) { return index.data().toString(); }

    std::unique_ptr<FakeClock> m_clock;
    std::unique_ptr<SyncDetailsPanel> m_panel;
    RecordDetails m_details;
};

DAYBOOK_TEST(TestSyncDetailsPanel)

} // namespace daybook::tst_syncdetailspanel

#include "tst_syncdetailspanel.moc"
