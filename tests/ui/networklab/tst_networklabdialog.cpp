#include "ui/networklab/networklabdialog.h"

#include "sync/client/network/faultinjection.h"
#include "tests/support/fakeclock.h"
#include "tests/support/testing.h"
#include "tests/ui/textchecks.h"
#include "tests/ui/widgetlookup.h"
#include "ui/networklab/faulteditor.h"
#include "ui/networklab/faultlogmodel.h"
#include "ui/networklab/faulttext.h"
#include "ui/widgets/inlinemessage.h"
#include "ui/widgets/placeholderlabel.h"

#include <QAbstractItemModelTester>
#include <QAccessible>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTableView>
#include <QTreeWidget>

namespace daybook::tst_networklabdialog {

using namespace std::chrono_literals;

class TestNetworkLabDialog : public QObject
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
        m_logCount = 0;
        m_lab = std::make_unique<NetworkLabDialog>(m_clock);
        m_requests = std::make_unique<QSignalSpy>(m_lab.get(), &NetworkLabDialog::faultsRequested);
        m_lab->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_lab.get()));
    }

    void placeholdersFillEmptyViews()
    {
        const QList<PlaceholderLabel *> texts = m_lab->findChildren<PlaceholderLabel *>();
        QCOMPARE(texts.size(), 2);
        for (const PlaceholderLabel *text : texts)
            QCOMPARE(text->geometry(), text->parentWidget()->rect());
    }

    void describesFault_data()
    {
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QString>("effect");
        QTest::addColumn<QString>("numbers");
        const auto row = [](const char *fault, const QString &effect, const char *numbers) {
            QTest::newRow(fault) << QString::fromLatin1(fault) << effect << QString::fromLatin1(numbers);
        };
        const auto kind = [](const char *name) { return faultKindText(QLatin1StringView(name)); };
        row("lose-request,times=3", kind("lose-request"), "3");
        row("lose-reply,times=1", kind("lose-reply"), "1");
        row("cut-reply", kind("cut-reply"), "");
        row("endless-reply,times=1000", kind("endless-reply"), "1,000");
        row("latency=1500", QStringLiteral("1,500"), "1,500");
        row("status=422,times=1", faultStatusText(422), "422 1");
        row("status=503,retry-after=5", faultStatusText(503), "503 5");
        row("status=409,times=1", faultStatusText(409), "409 1");
        row("status=409,times=1,retry-after=2", QStringLiteral("409"), "409 2 1");
        row("status=502", QStringLiteral("502"), "502");
        row("html,percent=20,seed=7", kind("html"), "20 7");
        row("mix,times=2,percent=30,seed=18446744073709551615", kind("mix"), "30 2 18446744073709551615");
    }

    void describesFault()
    {
        QFETCH(QString, fault);
        QFETCH(QString, effect);
        QVERIFY(areDistinct({fault, faultEffectText(fault), faultDescription(fault)}));
        VERIFY_CONTAINS(faultDescription(fault), effect, faultEffectText(fault));
        QTEST(numbersIn(faultDescription(fault)), "numbers");
    }

    void faultKindsAndStatusesHaveDistinctTexts()
    {
        QStringList texts;
        for (const QLatin1StringView kind : faultKinds)
            texts << faultKindText(kind);
        for (const int status : faultStatusCodes)
            texts << faultStatusText(status).remove(QString::number(status));
        QVERIFY(areDistinct(texts));
        // With Retry-After, 409 means that the operation is in progress, not that its key was reused.
        QVERIFY(!faultDescription(QStringLiteral("status=409,retry-after=2")).contains(faultStatusText(409)));
    }

    void invalidFaultIsShownUnchanged()
    {
        for (const char *fault : {"", "rain", "latency", "latency=soon", "html=1", "html,often",
                                  "html,times=", "html,times=one", "html,colour=1"})
            QCOMPARE(faultDescription(QString::fromLatin1(fault)), QString::fromLatin1(fault));
    }

    void everyKindHasIcon()
    {
        for (const QLatin1StringView kind : faultKinds)
            QVERIFY2(faultIconName(kind).startsWith(QLatin1StringView("fault-")), kind.data());
    }

    void presetIsPrepended_data()
    {
        QTest::addColumn<QString>("fault");
        for (const char *fault : {"lose-request,times=1", "lose-reply,times=1", "status=422,times=1",
                                  "latency=1000", "html", "mix,percent=30,seed=1"})
            QTest::newRow(fault) << QString::fromLatin1(fault);
    }

    void presetIsPrepended()
    {
        QFETCH(QString, fault);
        m_lab->setFaults({QStringLiteral("html,percent=5,seed=1")});
        click(qPrintable(fault)); // A preset's object name is its fault.
        QCOMPARE(takeRequestedFaults(), (QStringList{fault, QStringLiteral("html,percent=5,seed=1")}));
        QVERIFY(Fault::fromText(fault));
    }

    void editorProducesValidFaults()
    {
        auto *kinds = combo("faultCombo");
        auto *frequencies = combo("frequencyCombo");
        QCOMPARE(kinds->count(), int(faultKinds.size() - 1 + faultStatusCodes.size()));
        QSet<QString> composed;
        for (int i = 0; i < kinds->count(); ++i) {
            kinds->setCurrentIndex(i);
            for (int j = 0; j < frequencies->count(); ++j) {
                frequencies->setCurrentIndex(j);
                click("addFaultButton");
                const QString fault = takeRequestedFaults().first();
                QVERIFY2(Fault::fromText(fault), qPrintable(fault));
                QVERIFY2(faultDescription(fault) != fault, qPrintable(fault));
                composed.insert(fault);
            }
        }
        QCOMPARE(composed.size(), kinds->count() * frequencies->count());
    }

    void editorSupportsKeyboard()
    {
        combo("faultCombo")->setFocus();
        chooseFault("status=503");
        QVERIFY(spin("retryAfterSpinBox")->isVisible());
        QVERIFY(!spin("latencySpinBox")->isVisible());
        QVERIFY(!spin("seedSpinBox")->isVisible());
        type("retryAfterSpinBox", "90");
        chooseFrequency(FaultEditor::Frequency::Percent);
        type("percentSpinBox", "25");
        type("seedSpinBox", "42");
        QTest::keyClick(spin("seedSpinBox"), Qt::Key_Return);
        QCOMPARE(takeRequestedFaults(),
                 QStringList{QStringLiteral("status=503,retry-after=90,percent=25,seed=42")});

        chooseFrequency(FaultEditor::Frequency::Times);
        type("timesSpinBox", "7");
        type("retryAfterSpinBox", "0");
        QTest::keyClick(spin("retryAfterSpinBox"), Qt::Key_Down);
        QTest::keyClick(spin("timesSpinBox"), Qt::Key_Enter);
        QCOMPARE(takeRequestedFaults(), QStringList{QStringLiteral("status=503,times=7")});

        chooseFault("latency");
        QVERIFY(!spin("retryAfterSpinBox")->isVisible());
        type("latencySpinBox", "250");
        chooseFrequency(FaultEditor::Frequency::Always);
        QTest::keyClick(combo("frequencyCombo"), Qt::Key_Return);
        QCOMPARE(takeRequestedFaults(), QStringList{QStringLiteral("latency=250")});
    }

    void updatesDoNotDisturbEditor()
    {
        chooseFault("latency");
        spin("latencySpinBox")->setFocus();
        spin("latencySpinBox")->selectAll();
        QTest::keyClicks(spin("latencySpinBox"), QStringLiteral("77"));
        m_lab->setFaults({QStringLiteral("lose-reply,times=1")});
        m_lab->setWorkingOffline(true);
        addLogEntries(3);
        m_lab->setFaults({});
        QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("7"));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QCOMPARE(takeRequestedFaults(), QStringList{QStringLiteral("latency=777,times=1")});
    }

    void listsAndRemovesAllFaults()
    {
        QVERIFY(!button("removeAllButton")->isEnabled());
        m_lab->setFaults({QStringLiteral("lose-reply,times=2"), QStringLiteral("html")});
        QCOMPARE(activeFaults()->topLevelItemCount(), 2);
        QCOMPARE(activeFaults()->topLevelItem(0)->text(0),
                 faultDescription(QStringLiteral("lose-reply,times=2")));
        QCOMPARE(activeFaults()->topLevelItem(1)->text(1), QStringLiteral("--fault html"));
        QVERIFY(button("removeAllButton")->isVisible());
        click("removeAllButton");
        QCOMPARE(takeRequestedFaults(), QStringList());
        m_lab->setFaults({});
        QCOMPARE(activeFaults()->topLevelItemCount(), 0);
        QVERIFY(!button("removeAllButton")->isEnabled());
    }

    void removesSelectedFaults()
    {
        const QStringList faults{QStringLiteral("latency=5"), QStringLiteral("html"),
                                 QStringLiteral("cut-reply")};
        m_lab->setFaults(faults);
        QVERIFY(!button("removeButton")->isEnabled());
        clickRow(1);
        click("removeButton");
        QCOMPARE(takeRequestedFaults(), (QStringList{faults[0], faults[2]}));
        m_lab->setFaults(faults);
        clickRow(0);
        QTest::keyClick(activeFaults(), Qt::Key_End, Qt::ShiftModifier);
        QTest::keyClick(activeFaults(), Qt::Key_Delete);
        QCOMPARE(takeRequestedFaults(), QStringList());
    }

    void enterInViewDoesNotAddFault()
    {
        m_lab->setFaults({QStringLiteral("html")});
        addLogEntries(1);
        clickRow(0);
        QTest::keyClick(activeFaults(), Qt::Key_Return);
        logView()->setFocus();
        QTest::keyClick(logView(), Qt::Key_Enter);
        QCOMPARE(m_requests->size(), 0);
    }

    void selectionFollowsFault()
    {
        m_lab->setFaults({QStringLiteral("lose-reply,times=1"), QStringLiteral("status=500,times=9"),
                          QStringLiteral("html")});
        clickRow(1);
        m_lab->setFaults({QStringLiteral("status=500,times=8"), QStringLiteral("html")});
        QCOMPARE(activeFaults()->selectedItems(), QList{activeFaults()->topLevelItem(0)});
        VERIFY_CONTAINS(activeFaults()->topLevelItem(0)->text(0), "500", "8");
    }

    void requestsOfflineOnlyOnUserInput()
    {
        QSignalSpy offline(m_lab.get(), &NetworkLabDialog::workOfflineRequested);
        m_lab->setWorkingOffline(true);
        QCOMPARE(offline.size(), 0);
        auto *box = m_lab->findChild<QCheckBox *>();
        QVERIFY(box->isChecked());
        box->setFocus();
        QTest::keyClick(box, Qt::Key_Space);
        QCOMPARE(offline.takeFirst(), QVariantList{false});
    }

    void logShowsRequestAndFault()
    {
        m_lab->addLogEntry(m_clock.now(), QStringLiteral("POST /v1/entries"), QStringLiteral("0199-7"),
                           QStringLiteral("lose-reply"));
        m_lab->addLogEntry(m_clock.now() - 24h, QStringLiteral("GET /v1/entries/1"), {},
                           QStringLiteral("latency=5"));
        QCOMPARE(row(0),
                 (QStringList{QStringLiteral("08:00:00.000"), QStringLiteral("POST /v1/entries"),
                              faultEffectText(QStringLiteral("lose-reply")), QStringLiteral("0199-7")}));
        QCOMPARE(row(1),
                 (QStringList{QStringLiteral("12/01/2026 08:00:00.000"), QStringLiteral("GET /v1/entries/1"),
                              faultEffectText(QStringLiteral("latency=5")), QString()}));
    }

    void copiesAndClearsLog()
    {
        QVERIFY(!button("copyButton")->isEnabled());
        addLogEntries(2);
        click("copyButton");
        const QString first = QStringLiteral("2026-01-13T08:00:00.000Z\tPOST /0\tlose-reply\top-0\n");
        const QString second = QStringLiteral("2026-01-13T08:00:01.000Z\tPOST /1\tlose-reply\top-1\n");
        QCOMPARE(QApplication::clipboard()->text(), first + second);
        logView()->setFocus();
        logView()->selectRow(1);
        QTest::keyClick(logView(), Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QApplication::clipboard()->text(), second);
        click("clearButton");
        QCOMPARE(logView()->model()->rowCount(), 0);
        QVERIFY(!button("clearButton")->isEnabled());
    }

    void logAutoScrollsUntilUserInteracts()
    {
        QScrollBar *bar = logView()->verticalScrollBar();
        addLogEntries(100);
        QCOMPARE(bar->value(), bar->maximum());
        bar->setValue(40);
        QCOMPARE(topRow(), QStringLiteral("POST /40"));
        addLogEntries(50);
        QCOMPARE(topRow(), QStringLiteral("POST /40"));
        bar->setValue(bar->maximum());
        addLogEntries(1);
        QCOMPARE(bar->value(), bar->maximum());
        logView()->selectRow(logView()->model()->rowCount() - 1);
        const QString previousTop = topRow();
        addLogEntries(20);
        QCOMPARE(topRow(), previousTop);
    }

    void fullLogKeepsScrollPosition()
    {
        const QAbstractItemModelTester tester(logView()->model(),
                                              QAbstractItemModelTester::FailureReportingMode::QtTest);
        addLogEntries(FaultLogModel::capacity);
        logView()->verticalScrollBar()->setValue(500);
        logView()->selectRow(501);
        addLogEntries(200);
        QCOMPARE(logView()->model()->rowCount(), FaultLogModel::capacity);
        QCOMPARE(topRow(), QStringLiteral("POST /500"));
        QCOMPARE(logView()->selectionModel()->selectedRows().value(0).row(), 301);
        QCOMPARE(row(0)[FaultLogModel::Request], QStringLiteral("POST /200"));
    }

    void showsErrorInline()
    {
        const auto *message = m_lab->findChild<InlineMessage *>();
        m_lab->showError(QStringLiteral("No."));
        QVERIFY(message->isVisible());
        click("html");
        QVERIFY(!message->isVisible());
    }

    void controlsHaveNamesAndUniqueMnemonics()
    {
        QSet<QChar> keys;
        for (QWidget *widget : m_lab->findChildren<QWidget *>()) {
            const auto *label = qobject_cast<QLabel *>(widget);
            const auto *control = qobject_cast<QAbstractButton *>(widget);
            const QString text = label ? label->text() : control ? control->text() : QString();
            const QKeySequence key = QKeySequence::mnemonic(text);
            if (!key.isEmpty()) {
                const QChar letter = key.toString().back();
                QVERIFY2(!keys.contains(letter), qPrintable(text));
                keys.insert(letter);
            }
            if (widget->window() != m_lab.get() || !(widget->focusPolicy() & Qt::TabFocus) ||
                qobject_cast<QScrollBar *>(widget) || widget->parent()->inherits("QAbstractSpinBox"))
                continue;
            QAccessibleInterface *interface = QAccessible::queryAccessibleInterface(widget);
            QVERIFY2(interface && !interface->text(QAccessible::Name).isEmpty(),
                     widget->metaObject()->className());
        }
        QVERIFY(keys.size() >= 15);
    }

    void tabOrderRunsTopToBottom()
    {
        m_lab->setFaults({QStringLiteral("html")});
        addLogEntries(1);
        auto *first = m_lab->findChild<QCheckBox *>();
        first->setFocus();
        int stops = 0;
        for (const QWidget *current = first; current != first || stops == 0; ++stops) {
            const int before = current->mapTo(m_lab.get(), current->rect().center()).y();
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
            current = QApplication::focusWidget();
            QVERIFY2(current == first ||
                         current->mapTo(m_lab.get(), current->rect().center()).y() >= before - 1,
                     current->metaObject()->className());
        }
        QVERIFY(stops >= 14);
    }

    /// With Retry-After, 409 would mean "in progress" instead of the selected "key reused".
    void status409DefaultsToNoRetryAfter()
    {
        const auto choose = [this](const char *fault) {
            combo("faultCombo")->setCurrentIndex(combo("faultCombo")->findData(QLatin1StringView(fault)));
            return m_lab->findChild<FaultEditor *>()->fault();
        };
        QCOMPARE(choose("status=409"), QStringLiteral("status=409,times=1"));
        QCOMPARE(choose("status=503"), QStringLiteral("status=503,retry-after=5,times=1"));
    }

    void fitsSmallScreen()
    {
        combo("faultCombo")->setCurrentIndex(combo("faultCombo")->findData(QStringLiteral("status=503")));
        combo("frequencyCombo")->setCurrentIndex(combo("frequencyCombo")->count() - 1);
        const QSize minimum = m_lab->minimumSizeHint();
        QVERIFY2(minimum.width() <= 630 && minimum.height() <= 440,
                 qPrintable(QStringLiteral("%1 x %2").arg(minimum.width()).arg(minimum.height())));
    }

private:
    void addLogEntries(int count)
    {
        for (int i = 0; i < count; ++i, ++m_logCount)
            m_lab->addLogEntry(m_clock.now() + m_logCount * 1s, QStringLiteral("POST /%1").arg(m_logCount),
                               QStringLiteral("op-%1").arg(m_logCount), QStringLiteral("lose-reply"));
    }
    QStringList takeRequestedFaults()
    {
        return m_requests->isEmpty() ? QStringList(QStringLiteral("nothing"))
                                     : m_requests->takeLast().first().toStringList();
    }
    QPushButton *button(const char *name) const { return childNamed<QPushButton>(*m_lab, name); }
    void click(const char *name) const { QTest::mouseClick(button(name), Qt::LeftButton); }
    QComboBox *combo(const char *name) const { return childNamed<QComboBox>(*m_lab, name); }
    QSpinBox *spin(const char *name) const { return childNamed<QSpinBox>(*m_lab, name); }
    /// Uses the arrow keys, because keyboard search would combine letters from consecutive calls.
    void choose(const char *name, int index) const
    {
        QComboBox *box = combo(name);
        box->setFocus();
        QTest::keyClick(box, Qt::Key_Home);
        for (int i = 0; i < index; ++i)
            QTest::keyClick(box, Qt::Key_Down);
        QCOMPARE(box->currentIndex(), index);
    }
    void chooseFault(const char *fault) const
    {
        choose("faultCombo", combo("faultCombo")->findData(QString::fromLatin1(fault)));
    }
    void chooseFrequency(FaultEditor::Frequency frequency) const { choose("frequencyCombo", int(frequency)); }
    void type(const char *name, const char *number) const
    {
        spin(name)->setFocus();
        spin(name)->selectAll();
        QTest::keyClicks(spin(name), QString::fromLatin1(number));
    }
    QTreeWidget *activeFaults() const { return m_lab->findChild<QTreeWidget *>(); }
    QTableView *logView() const { return m_lab->findChild<QTableView *>(); }
    void clickRow(int row) const
    {
        activeFaults()->setFocus();
        QTest::mouseClick(activeFaults()->viewport(), Qt::LeftButton, {},
                          activeFaults()->visualItemRect(activeFaults()->topLevelItem(row)).center());
    }
    QStringList row(int row) const
    {
        QStringList cells;
        for (int column = 0; column < logView()->model()->columnCount(); ++column)
            cells.append(logView()->model()->index(row, column).data().toString());
        return cells;
    }
    QString topRow() const { return row(logView()->rowAt(0))[FaultLogModel::Request]; }

    FakeClock m_clock;
    std::unique_ptr<NetworkLabDialog> m_lab;
    std::unique_ptr<QSignalSpy> m_requests;
    int m_logCount = 0;
};

DAYBOOK_TEST(TestNetworkLabDialog)

} // namespace daybook::tst_networklabdialog

#include "tst_networklabdialog.moc"
