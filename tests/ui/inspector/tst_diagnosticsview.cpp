#include "ui/inspector/diagnosticsview.h"

#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/widgets/inlinemessage.h"

#include <QAccessible>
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
        m_dialog = std::make_unique<DiagnosticsView>();
        m_requests = std::make_unique<QSignalSpy>(m_dialog.get(), &DiagnosticsView::metricsRequested);
        QCOMPARE(m_requests->size(), 0);
        m_dialog->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_dialog.get()));
    }

    void requestsMetricsOnShowAndRefresh()
    {
        QCOMPARE(m_requests->size(), 1);
        click("refreshButton");
        QCOMPARE(m_requests->size(), 2);
        m_dialog->close();
        m_dialog->show();
        QCOMPARE(m_requests->size(), 3);
    }

    void groupsMetrics()
    {
        m_dialog->setMetrics(
            {{QStringLiteral("Queue"), QStringLiteral("Waiting"), QStringLiteral("3"),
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
        m_dialog->setMetrics(sampleMetrics(0));
        m_dialog->resize(500, 300);
        metricsTree()->topLevelItem(0)->setExpanded(false);
        QTreeWidgetItem *selected = metricsTree()->topLevelItem(2)->child(4);
        metricsTree()->setCurrentItem(selected);
        metricsTree()->verticalScrollBar()->setValue(9);
        QList<DiagnosticMetric> updated = sampleMetrics(1);
        updated.removeAt(25); // Below the selected row, in the same group.
        m_dialog->setMetrics(updated);
        QCOMPARE(metricsTree()->selectedItems(), QList{selected});
        QCOMPARE(selected->text(1), QStringLiteral("25"));
        QCOMPARE(metricsTree()->topLevelItem(2)->childCount(), 9);
        QVERIFY(!metricsTree()->topLevelItem(0)->isExpanded());
        QCOMPARE(metricsTree()->verticalScrollBar()->value(), 9);
    }

    void copiesSelectedMetrics()
    {
        m_dialog->setMetrics(sampleMetrics(0));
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
        QSignalSpy verify(m_dialog.get(), &DiagnosticsView::verifyRequested);
        const auto *busy = m_dialog->findChild<QProgressBar *>();
        const auto *violations = m_dialog->findChild<QPlainTextEdit *>();
        QVERIFY(!busy->isVisible());
        const QString idleText = visibleText(*m_dialog, "outcomeLabel");
        click("verifyButton");
        click("verifyButton"); // Ignored while verification is running.
        QCOMPARE(verify.size(), 1);
        QVERIFY(busy->isVisible());
        QVERIFY(areDistinct({idleText, visibleText(*m_dialog, "outcomeLabel")}));
        m_dialog->setVerificationResult(
            {false,
             QStringLiteral("Two findings."),
             {QStringLiteral("Invariant 1: a"), QStringLiteral("Invariant 2: b")}});
        QVERIFY(!busy->isVisible());
        QCOMPARE(visibleText(*m_dialog, "outcomeLabel"), QStringLiteral("Two findings."));
        QVERIFY(violations->isVisible());
        QCOMPARE(violations->toPlainText(), QStringLiteral("Invariant 1: a\nInvariant 2: b"));
        click("verifyButton");
        QVERIFY(!violations->isVisible());
        m_dialog->setVerificationResult({true, QStringLiteral("All is well."), {}});
        QCOMPARE(visibleText(*m_dialog, "outcomeLabel"), QStringLiteral("All is well."));
        QVERIFY(!violations->isVisible());
    }

    void errorEndsVerification()
    {
        const auto *message = m_dialog->findChild<InlineMessage *>();
        const QString idleText = visibleText(*m_dialog, "outcomeLabel");
        click("verifyButton");
        m_dialog->showError(QStringLiteral("It cannot be read."));
        QVERIFY(!m_dialog->findChild<QProgressBar *>()->isVisible());
        QCOMPARE(visibleText(*m_dialog, "outcomeLabel"), idleText);
        QVERIFY(button("verifyButton")->isEnabled());
        QVERIFY(message->isVisible());
        click("refreshButton");
        QVERIFY(!message->isVisible());
    }

    void refreshErrorKeepsVerificationResult()
    {
        click("verifyButton");
        m_dialog->setVerificationResult({true, QStringLiteral("All is well."), {}});
        click("refreshButton");
        m_dialog->showError(QStringLiteral("It cannot be read."));
        QCOMPARE(visibleText(*m_dialog, "outcomeLabel"), QStringLiteral("All is well."));
    }

    void savesReportToChosenPath()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(QStringLiteral("report.txt"));
        QSignalSpy save(m_dialog.get(), &DiagnosticsView::saveReportRequested);
        click("saveReportButton");
        auto *fileDialog = m_dialog->findChild<QFileDialog *>();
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
        m_dialog->showReportSaved(path);
        VERIFY_CONTAINS(visibleText(*m_dialog, "savedLabel"), QDir::toNativeSeparators(path));
    }

    void controlsHaveNamesAndUniqueMnemonics()
    {
        m_dialog->setVerificationResult({false, QStringLiteral("One."), {QStringLiteral("Invariant 1: a")}});
        QSet<QString> keys;
        for (QWidget *widget : m_dialog->findChildren<QWidget *>()) {
            if (!(widget->focusPolicy() & Qt::TabFocus) || qobject_cast<QScrollBar *>(widget))
                continue;
            QAccessibleInterface *interface = QAccessible::queryAccessibleInterface(widget);
            QVERIFY2(interface && !interface->text(QAccessible::Name).isEmpty(),
                     widget->metaObject()->className());
            if (const auto *control = qobject_cast<QPushButton *>(widget))
                keys.insert(QKeySequence::mnemonic(control->text()).toString());
        }
        QCOMPARE(keys.size(), 4);
        QVERIFY(!keys.contains(QString()));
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
    QTreeWidget *metricsTree() const { return m_dialog->findChild<QTreeWidget *>(); }
    QPushButton *button(const char *name) const { return childNamed<QPushButton>(*m_dialog, name); }
    void click(const char *name) const { QTest::mouseClick(button(name), Qt::LeftButton); }

    std::unique_ptr<DiagnosticsView> m_dialog;
    std::unique_ptr<QSignalSpy> m_requests;
};

DAYBOOK_TEST(TestDiagnosticsView)

} // namespace daybook::tst_diagnosticsview

#include "tst_diagnosticsview.moc"
