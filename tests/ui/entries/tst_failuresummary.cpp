#include "sync/internal/problemtext.h"
#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/entries/failuresummary.h"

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

class TestFailureSummary : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_window = std::make_unique<QWidget>(); // An empty view has no height, so it needs a container.
        m_view = new FailureSummary;
        auto *layout = new QVBoxLayout(m_window.get());
        layout->addWidget(m_view);
        layout->addStretch(1);
        m_window->resize(600, 200);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_window.get()));
    }

    void cleanup() { m_window.reset(); }

    void showsAdviceForEachCause()
    {
        QCOMPARE(m_view->height(), 0);
        m_view->setCauses({{invalid, 3}, {forbidden, 1}, {{}, 2}});
        QCOMPARE(texts().size(), 3);
        VERIFY_CONTAINS(texts()[0], "3", problemText(invalid).reason, problemText(invalid).advice);
        VERIFY_CONTAINS(texts()[1], "1", problemText(forbidden).reason, problemText(forbidden).advice);
        VERIFY_CONTAINS(texts()[2], "2");
        // Operations from a newer version have no error code. The advice for unknown codes does not apply.
        QVERIFY(!texts()[2].contains(problemText({}).advice));
        QCOMPARE(buttons("showCauseButton").size(), 3);
        QCOMPARE(buttons("retryCauseButton").size(), 2); // The quarantined cause cannot be retried.
    }

    void selectsAtMostOneCause()
    {
        QSignalSpy selectedSpy(m_view, &FailureSummary::causeSelected);
        m_view->setCauses({{invalid, 3}, {forbidden, 1}});
        const auto showButtons = buttons("showCauseButton");
        QTest::mouseClick(showButtons[0], Qt::LeftButton);
        QCOMPARE(m_view->selectedCause(), invalid);
        QVERIFY(showButtons[0]->isChecked());
        showButtons[1]->setFocus();
        QTest::keyClick(showButtons[1], Qt::Key_Space);
        QCOMPARE(m_view->selectedCause(), forbidden);
        QVERIFY(!showButtons[0]->isChecked());
        QTest::mouseClick(showButtons[1], Qt::LeftButton);
        QVERIFY(!m_view->selectedCause());
        QVERIFY(!showButtons[1]->isChecked());
        QCOMPARE(selectedSpy.size(), 3);
        QCOMPARE(selectedSpy.last().first().value<std::optional<QString>>(), std::nullopt);
    }

    void retryAllEmitsErrorCode()
    {
        QSignalSpy retrySpy(m_view, &FailureSummary::retryCauseRequested);
        m_view->setCauses({{invalid, 3}, {forbidden, 1}});
        QTest::mouseClick(buttons("retryCauseButton")[1], Qt::LeftButton);
        QCOMPARE(retrySpy.size(), 1);
        QCOMPARE(retrySpy.first().first().toString(), forbidden);
    }

    void showsConflictsRow()
    {
        QSignalSpy conflictsSpy(m_view, &FailureSummary::resolveRequested);
        m_view->setCauses({{invalid, 3}});
        const int height = m_view->height();
        m_view->setConflictCount(2);
        QVERIFY(m_view->height() > height);
        VERIFY_CONTAINS(childNamed<QLabel>(*m_view, "conflictsLabel")->text(), "2");
        QTest::mouseClick(buttons("resolveConflictsButton")[0], Qt::LeftButton);
        QCOMPARE(conflictsSpy.size(), 1);
        m_view->setConflictCount(0);
        QCOMPARE(m_view->height(), height);
    }

    void retainedCauseKeepsPositionAndFocus()
    {
        m_view->setCauses({{invalid, 3}, {forbidden, 1}});
        QAbstractButton *showButton = buttons("showCauseButton")[1];
        QTest::mouseClick(showButton, Qt::LeftButton);
        m_window->activateWindow();
        showButton->setFocus();
        WAIT_VERIFY(showButton->hasFocus());
        const int y = showButton->mapTo(m_view, QPoint()).y();
        QSignalSpy selectedSpy(m_view, &FailureSummary::causeSelected);
        m_view->setCauses({{{}, 7}, {forbidden, 5}, {invalid, 2}});
        QVERIFY(showButton->hasFocus());
        QVERIFY(showButton->isChecked());
        QCOMPARE(buttons("showCauseButton")[1], showButton);
        QCOMPARE(showButton->mapTo(m_view, QPoint()).y(), y);
        VERIFY_CONTAINS(texts()[1], "5");
        VERIFY_CONTAINS(texts()[2], "7");
        QVERIFY(selectedSpy.isEmpty());
    }

    void removingSelectedCauseClearsSelection()
    {
        m_view->setCauses({{invalid, 3}, {forbidden, 1}});
        QAbstractButton *showButton = buttons("showCauseButton")[0];
        m_window->activateWindow();
        showButton->setFocus();
        QTest::mouseClick(showButton, Qt::LeftButton);
        WAIT_VERIFY(showButton->hasFocus());
        QSignalSpy selectedSpy(m_view, &FailureSummary::causeSelected);
        m_view->setCauses({{forbidden, 1}});
        QCOMPARE(selectedSpy.size(), 1);
        QVERIFY(!m_view->selectedCause());
        QVERIFY(buttons("showCauseButton")[0]->hasFocus());
        m_view->setCauses({});
        QCOMPARE(m_view->height(), 0);
    }

    void limitsHeightToThreeRows()
    {
        m_view->setCauses({{invalid, 3}, {forbidden, 1}, {QStringLiteral("PAYLOAD_TOO_LARGE"), 1}});
        const int threeRowHeight = m_view->height();
        QCOMPARE(m_view->verticalScrollBar()->maximum(), 0);
        m_view->setCauses({{invalid, 3},
                           {forbidden, 1},
                           {QStringLiteral("PAYLOAD_TOO_LARGE"), 1},
                           {QStringLiteral("URI_TOO_LONG"), 1},
                           {{}, 1}});
        QVERIFY(m_view->height() <= threeRowHeight * 3 / 2);
        WAIT_VERIFY(m_view->verticalScrollBar()->maximum() > 0);
        // Tabbing to a button scrolls it into view.
        QAbstractButton *last = buttons("showCauseButton").last();
        m_window->activateWindow();
        buttons("showCauseButton").first()->setFocus();
        for (int step = 0; step < 10 && !last->hasFocus(); ++step)
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
        QVERIFY(last->hasFocus());
        WAIT_VERIFY(m_view->viewport()->rect().contains(last->mapTo(m_view->viewport(), QPoint(2, 2))));
    }

    void focusableWidgetsHaveAccessibleNames()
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
        QCOMPARE(names.size(), 4); // The names are distinct.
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
        QCoreApplication::processEvents(); // New rows are shown by a posted event.
        return visibleChildren<QAbstractButton>(*m_view, name);
    }

    std::unique_ptr<QWidget> m_window;
    FailureSummary *m_view = nullptr;
};

DAYBOOK_TEST(TestFailureSummary)

} // namespace daybook::tst_failuresummary

#include "tst_failuresummary.moc"
