#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/widgetlookup.h"
#include "ui/importexport/importdialog.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QTreeWidget>

namespace daybook::tst_rowchoices {

using namespace Qt::StringLiterals;

/// Tests the decisions on single rows in ImportDialog.
class TestRowChoices : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        Tracker money = *templateTracker(u"money"_s);
        money.id = testtrackers::idOf("money");
        m_report = {};
        m_report.series = {{.name = u"Amount"_s, .tracker = money}};
        m_report.added = 2;
        m_report.labels = {u"Groceries"_s};
        m_report.preview = {testtrackers::entryOf(money, QDate(2026, 2, 2), {"12"}),
                            testtrackers::entryOf(money, QDate(2026, 2, 3), {"100"})};
        m_report.previewRows = {{.number = 4, .line = 5}, {.number = 7, .line = 8}};
        m_dialog = std::make_unique<ImportDialog>(u"bank.csv"_s, testtrackers::listOf({money}));
        connect(m_dialog.get(), &ImportDialog::importRequested, this,
                [this](const ImportRequest &request) { m_request = request; });
        m_dialog->show();
        m_dialog->requestPreview();
        m_dialog->setReport(m_report);
        QVERIFY(QTest::qWaitForWindowActive(m_dialog.get()));
    }
    void cleanup() { m_dialog.reset(); }

    void marksAndLeavesOutSelectedRows()
    {
        list("entryList")->topLevelItem(1)->setSelected(true);
        childNamed<QCheckBox>(*m_dialog, "rowTransferCheckBox")->click();
        m_dialog->setReport(m_report);
        list("entryList")->selectAll();
        childNamed<QCheckBox>(*m_dialog, "rowLeaveOutCheckBox")->click();
        QVERIFY((
            m_request.options.rows ==
            QMap<qint64, RowChoice>{{4, {.isLeftOut = true}}, {7, {.isLeftOut = true, .isTransfer = true}}}));
    }

    void enterCompletesLabelWithoutImporting()
    {
        list("entryList")->topLevelItem(0)->setSelected(true);
        auto *label = childNamed<QLineEdit>(*m_dialog, "rowLabelEdit");
        label->setFocus();
        QTest::keyClicks(label, u"gro"_s);
        QTest::keyClick(label, Qt::Key_Return);
        m_dialog->setReport(m_report);
        QTest::keyClick(label, Qt::Key_Return);
        QCOMPARE(m_request.options.rows.value(4).label.value_or(QString()), u"Groceries"_s);
        QVERIFY(!m_request.writeEntries);
    }

    void uncheckedTransfersAreRejected()
    {
        m_report.transfers = {{.number = 4, .rowText = u"a"_s, .entryText = u"b"_s, .isOtherSide = true},
                              {.number = 7, .rowText = u"c"_s, .entryText = u"d"_s}};
        m_dialog->setReport(m_report);
        list("transferList")->topLevelItem(1)->setCheckState(0, Qt::Unchecked);
        list("transferList")->topLevelItem(0)->setCheckState(0, Qt::Unchecked);
        QCOMPARE(m_request.options.rejectedTransfers, QList<qint64>{4});
        QVERIFY((m_request.options.rows == QMap<qint64, RowChoice>{{7, {.isTransfer = false}}}));
    }

    void confirmationDoesNotCoverLaterOffer()
    {
        m_report.transfers = {{.number = 4, .rowText = u"a"_s, .entryText = u"b"_s, .isOtherSide = true}};
        m_report.question = {
            ImportQuestion::Topic::Transfers, u"?"_s, {{u"Confirm"_s, {.confirmsTransfers = true}}}};
        m_dialog->setReport(m_report);
        Q_EMIT m_dialog->findChild<InlineMessage *>()->suggestionChosen(u"Confirm"_s);
        m_report.question.reset();
        m_dialog->setReport(m_report);
        QVERIFY(m_request.options.confirmsTransfers == true);

        m_report.transfers.append({.number = 7, .rowText = u"c"_s, .entryText = u"d"_s, .isOtherSide = true});
        m_dialog->setReport(m_report);
        QVERIFY(!m_request.options.confirmsTransfers.has_value());
    }

private:
    QTreeWidget *list(const char *name) const { return childNamed<QTreeWidget>(*m_dialog, name); }

    std::unique_ptr<ImportDialog> m_dialog;
    ImportReport m_report;
    ImportRequest m_request;
};

DAYBOOK_TEST(TestRowChoices)

} // namespace daybook::tst_rowchoices

#include "tst_rowchoices.moc"
