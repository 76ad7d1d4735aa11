#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/entries/failuresummary.h"
#include "ui/presentation/errortext.h"

#include <QAbstractButton>
#include <QAccessible>
#include <QLabel>
#include <QScrollBar>
#include <QSignalSpy>
#include <QVBoxLayout>

namespace daybook::tst_failuresummary {

namespace {

const QString invalid = QStringLiteral("VALIDATION_FAILED");
const QString forbidden = QStringLiteral("FORBIDDEN");

} // namespace

class TestAttentionView : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_window = std::make_unique<QWidget>(); // since the view has no height of its own while it is empty
        m_view = new AttentionView;
        auto *column = new QVBoxLayout(m_window.get());
        column->addWidget(m_view);
        column->addStretch(1);
        m_window->resize(600, 200);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    }

    void cleanup() { m_window.reset(); }

    void saysWhatToDoAboutEachCause()
    {
        QCOMPARE(m_view->height(), 0);
        m_view->setCauses({{invalid, 3}, {forbidden, 1}, {{}, 2}});
        QCOMPARE(texts().size(), 3);
        VERIFY_CONTAINS(texts()[0], "3", problemText(invalid).what, problemText(invalid).whatToDo);
        VERIFY_CONTAINS(texts()[1], "1", problemText(forbidden).what, problemText(forbidden).whatToDo);
        VERIFY_CONTAINS(texts()[2], "2");
        // Operations from a newer version have no error code. The advice for unknown codes does not apply.
        QVERIFY(!texts()[2].contains(problemText({}).whatToDo));
        QCOMPARE(buttons("showCauseButton").size(), 3);
        QCOMPARE(buttons("retryCauseButton").size(), 2); // nobody refused the last one
    }

    void choosesOneCauseOrNone()
    {
        QSignalSpy chosen(m_view, &AttentionView::causeChosen);
        m_view->setCauses({{invalid, 3}, {forbidden, 1}});
        const auto show = buttons("showCauseButton");
        QTest::mouseClick(show[0], Qt::LeftButton);
        QCOMPARE(m_view->chosenCause(), invalid);
        QVERIFY(show[0]->isChecked());
        show[1]->setFocus();
        QTest::keyClick(show[1], Qt::Key_Space);
        QCOMPARE(m_view->chosenCause(), forbidden);
        QVERIFY(!show[0]->isChecked());
        QTest::mouseClick(show[1], Qt::LeftButton);
        QVERIFY(!m_view->chosenCause());
        QVERIFY(!show[1]->isChecked());
        QCOMPARE(chosen.size(), 3);
        QCOMPARE(chosen.last().first().value<std::optional<QString>>(), std::nullopt);
    }

    void asksToRetryAll()
    {
        QSignalSpy retried(m_view, &AttentionView::retryCauseRequested);
        m_view->setCauses({{invalid, 3}, {forbidden, 1}});
        QTest::mouseClick(buttons("retryCauseButton")[1], Qt::LeftButton);
        QCOMPARE(retried.size(), 1);
        QCOMPARE(retried.first().first().toString(), forbidden);
    }

    void leadsToTheConflicts()
    {
        QSignalSpy asked(m_view, &AttentionView::conflictsRequested);
        m_view->setCauses({{invalid, 3}});
        const int height = m_view->height();
        m_view->setConflicts(2);
        QVERIFY(m_view->height() > height);
        VERIFY_CONTAINS(childNamed<QLabel>(*m_view, "conflictsLabel")->text(), "2");
        QTest::mouseClick(buttons("showConflictsButton")[0], Qt::LeftButton);
        QCOMPARE(asked.size(), 1);
        m_view->setConflicts(0);
        QCOMPARE(m_view->height(), height);
    }

    void aCauseThatStaysKeepsItsPlaceAndFocus()
    {
        m_view->setCauses({{invalid, 3}, {forbidden, 1}});
        QAbstractButton *show = buttons("showCauseButton")[1];
        QTest::mouseClick(show, Qt::LeftButton);
        m_window->activateWindow();
        show->setFocus();
        WAIT_VERIFY(show->hasFocus());
        const int y = show->mapTo(m_view, QPoint()).y();
        QSignalSpy chosen(m_view, &AttentionView::causeChosen);
        m_view->setCauses({{{}, 7}, {forbidden, 5}, {invalid, 2}});
        QVERIFY(show->hasFocus());
        QVERIFY(show->isChecked());
        QCOMPARE(buttons("showCauseButton")[1], show);
        QCOMPARE(show->mapTo(m_view, QPoint()).y(), y);
        VERIFY_CONTAINS(texts()[1], "5");
        VERIFY_CONTAINS(texts()[2], "7");
        QVERIFY(chosen.isEmpty());
    }

    void theChosenCauseThatIsGoneGivesAllBack()
    {
        m_view->setCauses({{invalid, 3}, {forbidden, 1}});
        QAbstractButton *show = buttons("showCauseButton")[0];
        m_window->activateWindow();
        show->setFocus();
        QTest::mouseClick(show, Qt::LeftButton);
        WAIT_VERIFY(show->hasFocus());
        QSignalSpy chosen(m_view, &AttentionView::causeChosen);
        m_view->setCauses({{forbidden, 1}});
        QCOMPARE(chosen.size(), 1);
        QVERIFY(!m_view->chosenCause());
        QVERIFY(buttons("showCauseButton")[0]->hasFocus());
        m_view->setCauses({});
        QCOMPARE(m_view->height(), 0);
    }

    void manyCausesTakeTheRoomOfThree()
    {
        m_view->setCauses({{invalid, 3}, {forbidden, 1}, {QStringLiteral("PAYLOAD_TOO_LARGE"), 1}});
        const int three = m_view->height();
        QCOMPARE(m_view->verticalScrollBar()->maximum(), 0);
        m_view->setCauses({{invalid, 3},
                           {forbidden, 1},
                           {QStringLiteral("PAYLOAD_TOO_LARGE"), 1},
                           {QStringLiteral("URI_TOO_LONG"), 1},
                           {{}, 1}});
        QVERIFY(m_view->height() <= three * 3 / 2);
        WAIT_VERIFY(m_view->verticalScrollBar()->maximum() > 0);
        // Reached by keyboard it comes into view.
        QAbstractButton *last = buttons("showCauseButton").last();
        m_window->activateWindow();
        buttons("showCauseButton").first()->setFocus();
        for (int step = 0; step < 10 && !last->hasFocus(); ++step)
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        QVERIFY(last->hasFocus());
        WAIT_VERIFY(m_view->viewport()->rect().contains(last->mapTo(m_view->viewport(), QPoint(2, 2))));
    }

    void everythingHasAnAccessibleName()
    {
        m_view->setCauses({{invalid, 3}, {forbidden, 1}});
        QCoreApplication::processEvents();
        QSet<QString> names;
        for (QWidget *widget : m_view->findChildren<QWidget *>()) {
            if (!widget->isVisible() || !(widget->focusPolicy() & Qt::TabFocus))
                continue;
            QAccessibleInterface *interface = QAccessible::queryAccessibleInterface(widget);
            QVERIFY(interface && !interface->text(QAccessible::Name).isEmpty());
            names << interface->text(QAccessible::Name);
        }
        QCOMPARE(names.size(), 4); // told apart without looking
    }

private:
    QStringList texts() const
    {
        QStringList texts;
        for (const QLabel *label : m_view->findChildren<QLabel *>(QStringLiteral("causeLabel")))
            texts << label->text();
        return texts;
    }

    QList<QAbstractButton *> buttons(const char *name) const
    {
        QCoreApplication::processEvents(); // new rows are shown by an event
        return visibleChildren<QAbstractButton>(*m_view, name);
    }

    std::unique_ptr<QWidget> m_window;
    AttentionView *m_view = nullptr;
};

DAYBOOK_TEST(TestAttentionView)

} // namespace daybook::tst_failuresummary

#include "tst_failuresummary.moc"
