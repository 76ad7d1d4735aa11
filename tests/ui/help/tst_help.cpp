#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/help/aboutdialog.h"
#include "ui/help/userguidewindow.h"

#include <QApplication>
#include <QClipboard>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QTextBlock>
#include <QTextBrowser>

namespace daybook::tst_help {

using namespace Qt::StringLiterals;

class TestHelp : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyGuideLinkLeadsToSection()
    {
        UserGuideWindow window;
        window.show();
        auto *browser = childNamed<QTextBrowser>(window, "guideBrowser");
        auto *contents = childNamed<QListWidget>(window, "contentsList");
        int linkCount = 0;
        for (const QTextFormat &format : browser->document()->allFormats()) {
            QVERIFY(!format.isImageFormat());
            const QString link = format.stringProperty(QTextFormat::AnchorHref);
            if (link.isEmpty())
                continue;
            ++linkCount;
            contents->setCurrentRow(0);
            Q_EMIT browser->anchorClicked(QUrl(link));
            QVERIFY2(contents->currentRow() > 0, qPrintable(link));
            QCOMPARE(browser->textCursor().block().text(), contents->currentItem()->text().trimmed());
            QVERIFY2(browser->viewport()->rect().intersects(browser->cursorRect()), qPrintable(link));
        }
        QVERIFY(linkCount > 0);
        QVERIFY(!browser->toPlainText().contains(u"]("));
    }

    void guideSearchWrapsAround()
    {
        UserGuideWindow window;
        auto *browser = childNamed<QTextBrowser>(window, "guideBrowser");
        auto *search = childNamed<QLineEdit>(window, "searchEdit");
        const QWidget *message = childNamed<QWidget>(window, "searchMessage");
        browser->moveCursor(QTextCursor::End);
        QTest::keyClicks(search, u"DAYBOOK"_s);
        QCOMPARE(browser->textCursor().selectedText().toUpper(), search->text());
        const int first = browser->textCursor().position();
        QTest::keyClick(search, Qt::Key_Return);
        QVERIFY(browser->textCursor().position() > first);
        QVERIFY(message->isHidden());
        QTest::keyClicks(search, u"qq"_s);
        QVERIFY(!message->isHidden());
    }

    void aboutShowsLicenseAndCopiesVersions()
    {
        const AboutDialog dialog(u"/home/ana/data"_s);
        QCOMPARE(childNamed<QLineEdit>(dialog, "dataFolderEdit")->text(), u"/home/ana/data"_s);
        VERIFY_CONTAINS(childNamed<QTextBrowser>(dialog, "licenseText")->toPlainText(), u"MIT License");
        childNamed<QPushButton>(dialog, "copyButton")->click();
        VERIFY_CONTAINS(QApplication::clipboard()->text(), DAYBOOK_VERSION, qVersion());
        QVERIFY(!QApplication::clipboard()->text().contains(u"/home/ana"));
    }
};

DAYBOOK_TEST(TestHelp)

} // namespace daybook::tst_help

#include "tst_help.moc"
