#include "ui/inspector/diagnosticsview.h"

#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"

#include <QClipboard>
#include <QDir>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTreeWidget>

namespace daybook::tst_diagnosticsview {

class TestDiagnosticsView : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_view = std::make_unique<DiagnosticsView>();
        m_requests = std::make_unique<QSignalSpy>(m_view.get(), &DiagnosticsView::metricsRequested);
        QCOMPARE(m_requests->size(), 0);
        m_view->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_view.get()));
    }

    void requestsMetricsOnShowAndRefresh()
    {
        QCOMPARE(m_requests->size(), 1);
        click("refreshButton");
        QCOMPARE(m_requests->size(), 2);
        m_view->close();
        m_view->show();
        QCOMPARE(m_requests->size(), 3);
    }

    void groupsMetrics()
    {
        m_view->setMetrics({{QStringLiteral("Queue"), QStringLiteral("Waiting"), QStringLiteral("3"),
                             QStringLiteral("depth{state=\"pending\"}")},
                            {QStringLiteral("Server"), QStringLiteral("Clock"), {}, QStringLiteral("clock")},
                            {QStringLiteral("Queue"), QStringLiteral("Sending"), QStringLiteral("0"),
                             QStringLiteral("depth{state=\"leased\"}")}});
        QCOMPARE(metricsTree()->topLevelItemCount(), 2);
        const QTreeWidgetItem *queue = metricsTree()->topLevelItem(0);
        QCOMPARE(queue->text(0), QStringLiteral("Queue"));
        QVERIFY(queue->isExpanded());
        QCOMPARE(queue->childCount(), 2);
        QCOMPARE(queue->child(1)->text(0), QStringLiteral("Sending"));
        QCOMPARE(queue->child(0)->text(1), QStringLiteral("3"));
        QCOMPARE(queue->child(0)->text(2), QStringLiteral("depth{state=\"pending\"}"));
        const QString unknown = metricsTree()->topLevelItem(1)->child(0)->text(1);
        QVERIFY(!unknown.isEmpty());
        QCOMPARE(numbersIn(unknown), QString());
    }

    void refreshPreservesViewState()
    {
        m_view->setMetrics(sampleMetrics(0));
        m_view->resize(500, 300);
        metricsTree()->topLevelItem(0)->setExpanded(false);
        QTreeWidgetItem *selected = metricsTree()->topLevelItem(2)->child(4);
        metricsTree()->setCurrentItem(selected);
        metricsTree()->verticalScrollBar()->setValue(9);
        QList<DiagnosticMetric> updated = sampleMetrics(1);
        updated.removeAt(25); // Below the selected row, in the same group.
        m_view->setMetrics(updated);
        QCOMPARE(metricsTree()->selectedItems(), QList{selected});
        QCOMPARE(selected->text(1), QStringLiteral("25"));
        QCOMPARE(metricsTree()->topLevelItem(2)->childCount(), 9);
        QVERIFY(!metricsTree()->topLevelItem(0)->isExpanded());
        QCOMPARE(metricsTree()->verticalScrollBar()->value(), 9);
    }

    void copiesSelectedMetrics()
    {
        m_view->setMetrics(sampleMetrics(0));
        metricsTree()->setFocus();
        metricsTree()->setCurrentItem(metricsTree()->topLevelItem(0)->child(9));
        QTest::keyClick(metricsTree(), Qt::Key_Down, Qt::ShiftModifier);
        QTest::keyClick(metricsTree(), Qt::Key_Down, Qt::ShiftModifier);
        QTest::keyClick(metricsTree(), Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QApplication::clipboard()->text(),
                 QStringLiteral("Metric 9\t9\tmetric_9\nGroup 1\nMetric 10\t10\tmetric_10\n"));
    }

    void showsProgressWhileVerifying()
    {
        QSignalSpy verify(m_view.get(), &DiagnosticsView::verifyRequested);
        const auto *busy = m_view->findChild<QProgressBar *>();
        const auto *violations = m_view->findChild<QPlainTextEdit *>();
        QVERIFY(!busy->isVisible());
        const QString idleText = visibleText(*m_view, "outcomeLabel");
        click("verifyButton");
        click("verifyButton"); // Ignored while verification is running.
        QCOMPARE(verify.size(), 1);
        QVERIFY(busy->isVisible());
        QVERIFY(areDistinct({idleText, visibleText(*m_view, "outcomeLabel")}));
        m_view->setVerificationResult({false,
                                       QStringLiteral("Two findings."),
                                       {QStringLiteral("Invariant 1: a"), QStringLiteral("Invariant 2: b")}});
        QVERIFY(!busy->isVisible());
        QCOMPARE(visibleText(*m_view, "outcomeLabel"), QStringLiteral("Two findings."));
        QVERIFY(violations->isVisible());
        QCOMPARE(violations->toPlainText(), QStringLiteral("Invariant 1: a\nInvariant 2: b"));
        click("verifyButton");
        QVERIFY(!violations->isVisible());
        m_view->setVerificationResult({true, QStringLiteral("All is well."), {}});
        QCOMPARE(visibleText(*m_view, "outcomeLabel"), QStringLiteral("All is well."));
        QVERIFY(!violations->isVisible());
    }

    void stopEndsVerification()
    {
        connect(m_view.get(), &DiagnosticsView::cancelRequested, m_view.get(),
                &DiagnosticsView::endVerification);
        const auto *bar = m_view->findChild<QProgressBar *>();
        click("verifyButton");
        m_view->setProgress(0.5);
        QCOMPARE(bar->value(), 50);
        click("stopVerifyingButton");
        QVERIFY(!bar->isVisible() && !m_view->findChild<InlineMessage *>()->isVisible());
        QVERIFY(button("verifyButton")->isEnabled());
    }

    void errorEndsVerification()
    {
        const auto *message = m_view->findChild<InlineMessage *>();
        const QString idleText = visibleText(*m_view, "outcomeLabel");
        click("verifyButton");
        m_view->showError(QStringLiteral("It cannot be read."));
        QVERIFY(!m_view->findChild<QProgressBar *>()->isVisible());
        QCOMPARE(visibleText(*m_view, "outcomeLabel"), idleText);
        QVERIFY(button("verifyButton")->isEnabled());
        QVERIFY(message->isVisible());
        click("refreshButton");
        QVERIFY(!message->isVisible());
    }

    void refreshErrorKeepsVerificationResult()
    {
        click("verifyButton");
        m_view->setVerificationResult({true, QStringLiteral("All is well."), {}});
        click("refreshButton");
        m_view->showError(QStringLiteral("It cannot be read."));
        QCOMPARE(visibleText(*m_view, "outcomeLabel"), QStringLiteral("All is well."));
    }

    void savesReportToChosenPath()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("report.txt"));
        QSignalSpy save(m_view.get(), &DiagnosticsView::saveReportRequested);
        click("saveReportButton");
        auto *fileDialog = m_view->findChild<QFileDialog *>();
        WAIT_VERIFY(fileDialog && fileDialog->isVisible());
        const QString suggested = fileDialog->selectedFiles().value(0);
        QVERIFY2(QFileInfo(suggested).fileName().startsWith(QStringLiteral("daybook-report-")) &&
                     suggested.endsWith(QStringLiteral(".txt")),
                 qPrintable(suggested));
        auto *name = fileDialog->findChild<QLineEdit *>();
        name->setText(path);
        QTest::keyClick(name, Qt::Key_Return);
        WAIT_COMPARE(save.size(), 1);
        QCOMPARE(save.first().first().toString(), path);
        m_view->showReportSaved(path);
        VERIFY_CONTAINS(visibleText(*m_view, "savedLabel"), QDir::toNativeSeparators(path));
    }

private:
    /// Returns three groups of ten metrics.
    static QList<DiagnosticMetric> sampleMetrics(int offset)
    {
        QList<DiagnosticMetric> metrics;
        for (int i = 0; i < 30; ++i)
            metrics.append({QStringLiteral("Group %1").arg(i / 10), QStringLiteral("Metric %1").arg(i),
                            QString::number(i + offset), QStringLiteral("metric_%1").arg(i)});
        return metrics;
    }
    QTreeWidget *metricsTree() const { return m_view->findChild<QTreeWidget *>(); }
    QPushButton *button(const char *name) const { return childNamed<QPushButton>(*m_view, name); }
    void click(const char *name) const { QTest::mouseClick(button(name), Qt::LeftButton); }

    std::unique_ptr<DiagnosticsView> m_view;
    std::unique_ptr<QSignalSpy> m_requests;
};

DAYBOOK_TEST(TestDiagnosticsView)

} // namespace daybook::tst_diagnosticsview

#include "tst_diagnosticsview.moc"
