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

class TestNetworkLab : public QObject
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
        m_hits = 0;
        m_lab = std::make_unique<NetworkLab>(m_clock);
        m_asked = std::make_unique<QSignalSpy>(m_lab.get(), &NetworkLab::faultsRequested);
        m_lab->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_lab.get()));
    }

    void whatAnEmptyListSaysStandsInItsMiddle()
    {
        const QList<EmptyText *> texts = m_lab->findChildren<EmptyText *>();
        QCOMPARE(texts.size(), 2);
        for (const EmptyText *text : texts)
            QCOMPARE(text->geometry(), text->parentWidget()->rect());
    }

    void faultsAreSaidInWords_data()
    {
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QString>("effect");
        QTest::addColumn<QString>("numbers");
        const auto row = [](const char *fault, const QString &effect, const char *numbers) {
            QTest::newRow(fault) << QString::fromLatin1(fault) << effect << QString::fromLatin1(numbers);
        };
        const auto kind = [](const char *name) { return faultKindWords(QLatin1StringView(name)); };
        row("lose-request,times=3", kind("lose-request"), "3");
        row("lose-reply,times=1", kind("lose-reply"), "1");
        row("cut-reply", kind("cut-reply"), "");
        row("endless-reply,times=1000", kind("endless-reply"), "1,000");
        row("latency=1500", QStringLiteral("1,500"), "1,500");
        row("status=422,times=1", statusWords(422), "422 1");
        row("status=503,retry-after=5", statusWords(503), "503 5");
        row("status=409,times=1", statusWords(409), "409 1");
        row("status=409,times=1,retry-after=2", QStringLiteral("409"), "409 2 1");
        row("status=502", QStringLiteral("502"), "502");
        row("html,percent=20,seed=7", kind("html"), "20 7");
        row("mix,times=2,percent=30,seed=18446744073709551615", kind("mix"), "30 2 18446744073709551615");
    }

    void faultsAreSaidInWords()
    {
        QFETCH(QString, fault);
        QFETCH(QString, effect);
        QVERIFY(areDistinct({fault, faultEffect(fault), faultWords(fault)}));
        VERIFY_CONTAINS(faultWords(fault), effect, faultEffect(fault));
        QTEST(numbersIn(faultWords(fault)), "numbers");
    }

    void faultKindsAndStatusesHaveDistinctTexts()
    {
        QStringList texts;
        for (const QLatin1StringView kind : faultKinds)
            texts << faultKindWords(kind);
        for (const int status : refusalStatuses)
            texts << statusWords(status).remove(QString::number(status));
        QVERIFY(areDistinct(texts));
        // With Retry-After, 409 means that the operation is in progress, not that its key was reused.
        QVERIFY(!faultWords(QStringLiteral("status=409,retry-after=2")).contains(statusWords(409)));
    }

    void invalidFaultIsShownUnchanged()
    {
        for (const char *fault : {"", "rain", "latency", "latency=soon", "html=1", "html,often",
                                  "html,times=", "html,times=one", "html,colour=1"})
            QCOMPARE(faultWords(QString::fromLatin1(fault)), QString::fromLatin1(fault));
    }

    void everyKindHasItsShape()
    {
        for (const QLatin1StringView kind : faultKinds)
            QVERIFY2(faultGlyph(kind).startsWith(QLatin1StringView("fault-")), kind.data());
    }

    void aPresetIsOneClickAndGoesFirst_data()
    {
        QTest::addColumn<QString>("fault");
        for (const char *fault : {"lose-request,times=1", "lose-reply,times=1", "status=422,times=1",
                                  "latency=1000", "html", "mix,percent=30,seed=1"})
            QTest::newRow(fault) << QString::fromLatin1(fault);
    }

    void aPresetIsOneClickAndGoesFirst()
    {
        QFETCH(QString, fault);
        m_lab->setFaults({QStringLiteral("html,percent=5,seed=1")});
        click(qPrintable(fault)); // a preset's object name is its fault
        QCOMPARE(asked(), (QStringList{fault, QStringLiteral("html,percent=5,seed=1")}));
        QVERIFY(Fault::fromText(fault));
    }

    void everythingComposedIsUnderstood()
    {
        auto *what = combo("faultCombo");
        auto *often = combo("frequencyCombo");
        QCOMPARE(what->count(), int(faultKinds.size() - 1 + refusalStatuses.size()));
        QSet<QString> composed;
        for (int i = 0; i < what->count(); ++i) {
            what->setCurrentIndex(i);
            for (int j = 0; j < often->count(); ++j) {
                often->setCurrentIndex(j);
                click("addFaultButton");
                const QString fault = asked().first();
                QVERIFY2(Fault::fromText(fault), qPrintable(fault));
                QVERIFY2(faultWords(fault) != fault, qPrintable(fault));
                composed.insert(fault);
            }
        }
        QCOMPARE(composed.size(), what->count() * often->count());
    }

    void aFaultIsComposedWithTheKeyboard()
    {
        combo("faultCombo")->setFocus();
        chooseFault("status=503");
        QVERIFY(spin("retryAfterSpinBox")->isVisible());
        QVERIFY(!spin("latencySpinBox")->isVisible());
        QVERIFY(!spin("seedSpinBox")->isVisible());
        type("retryAfterSpinBox", "90");
        chooseFrequency(FaultComposer::Often::Percent);
        type("percentSpinBox", "25");
        type("seedSpinBox", "42");
        QTest::keyClick(spin("seedSpinBox"), Qt::Key_Return);
        QCOMPARE(asked(), QStringList{QStringLiteral("status=503,retry-after=90,percent=25,seed=42")});

        chooseFrequency(FaultComposer::Often::Times);
        type("timesSpinBox", "7");
        type("retryAfterSpinBox", "0");
        QTest::keyClick(spin("retryAfterSpinBox"), Qt::Key_Down);
        QTest::keyClick(spin("timesSpinBox"), Qt::Key_Enter);
        QCOMPARE(asked(), QStringList{QStringLiteral("status=503,times=7")});

        chooseFault("latency");
        QVERIFY(!spin("retryAfterSpinBox")->isVisible());
        type("latencySpinBox", "250");
        chooseFrequency(FaultComposer::Often::Always);
        QTest::keyClick(combo("frequencyCombo"), Qt::Key_Return);
        QCOMPARE(asked(), QStringList{QStringLiteral("latency=250")});
    }

    void whatIsComposedStaysWhileFactsComeIn()
    {
        chooseFault("latency");
        spin("latencySpinBox")->setFocus();
        spin("latencySpinBox")->selectAll();
        QTest::keyClicks(spin("latencySpinBox"), QStringLiteral("77"));
        m_lab->setFaults({QStringLiteral("lose-reply,times=1")});
        m_lab->setWorkingOffline(true);
        addHits(3);
        m_lab->setFaults({});
        QTest::keyClicks(QApplication::focusWidget(), QStringLiteral("7"));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QCOMPARE(asked(), QStringList{QStringLiteral("latency=777,times=1")});
    }

    void whatIsOnIsListedAndEnds()
    {
        QVERIFY(!button("removeAllButton")->isEnabled());
        m_lab->setFaults({QStringLiteral("lose-reply,times=2"), QStringLiteral("html")});
        QCOMPARE(active()->topLevelItemCount(), 2);
        QCOMPARE(active()->topLevelItem(0)->text(0), faultWords(QStringLiteral("lose-reply,times=2")));
        QCOMPARE(active()->topLevelItem(1)->text(1), QStringLiteral("--fault html"));
        QVERIFY(button("removeAllButton")->isVisible());
        click("removeAllButton");
        QCOMPARE(asked(), QStringList());
        m_lab->setFaults({});
        QCOMPARE(active()->topLevelItemCount(), 0);
        QVERIFY(!button("removeAllButton")->isEnabled());
    }

    void oneIsRemovedByButtonOrKey()
    {
        const QStringList three{QStringLiteral("latency=5"), QStringLiteral("html"),
                                QStringLiteral("cut-reply")};
        m_lab->setFaults(three);
        QVERIFY(!button("removeButton")->isEnabled());
        clickRow(1);
        click("removeButton");
        QCOMPARE(asked(), (QStringList{three[0], three[2]}));
        m_lab->setFaults(three);
        clickRow(0);
        QTest::keyClick(active(), Qt::Key_End, Qt::ShiftModifier);
        QTest::keyClick(active(), Qt::Key_Delete);
        QCOMPARE(asked(), QStringList());
    }

    void enterInAListSwitchesNothingOn()
    {
        m_lab->setFaults({QStringLiteral("html")});
        addHits(1);
        clickRow(0);
        QTest::keyClick(active(), Qt::Key_Return);
        hits()->setFocus();
        QTest::keyClick(hits(), Qt::Key_Enter);
        QCOMPARE(m_asked->size(), 0);
    }

    void theSelectionStaysWithItsFault()
    {
        m_lab->setFaults({QStringLiteral("lose-reply,times=1"), QStringLiteral("status=500,times=9"),
                          QStringLiteral("html")});
        clickRow(1);
        m_lab->setFaults({QStringLiteral("status=500,times=8"), QStringLiteral("html")});
        QCOMPARE(active()->selectedItems(), QList{active()->topLevelItem(0)});
        VERIFY_CONTAINS(active()->topLevelItem(0)->text(0), "500", "8");
    }

    void worksOfflineOnlyWhenThePersonSaysSo()
    {
        QSignalSpy offline(m_lab.get(), &NetworkLab::workOfflineRequested);
        m_lab->setWorkingOffline(true);
        QCOMPARE(offline.size(), 0);
        auto *box = m_lab->findChild<QCheckBox *>();
        QVERIFY(box->isChecked());
        box->setFocus();
        QTest::keyClick(box, Qt::Key_Space);
        QCOMPARE(offline.takeFirst(), QVariantList{false});
    }

    void theLogSaysWhatEachRequestMet()
    {
        m_lab->addHit(m_clock.now(), QStringLiteral("POST /v1/entries"), QStringLiteral("0199-7"),
                      QStringLiteral("lose-reply"));
        m_lab->addHit(m_clock.now() - 24h, QStringLiteral("GET /v1/entries/1"), {},
                      QStringLiteral("latency=5"));
        QCOMPARE(row(0), (QStringList{QStringLiteral("08:00:00.000"), QStringLiteral("POST /v1/entries"),
                                      faultEffect(QStringLiteral("lose-reply")), QStringLiteral("0199-7")}));
        QCOMPARE(row(1),
                 (QStringList{QStringLiteral("12/01/2026 08:00:00.000"), QStringLiteral("GET /v1/entries/1"),
                              faultEffect(QStringLiteral("latency=5")), QString()}));
    }

    void theLogIsCopiedAndCleared()
    {
        QVERIFY(!button("copyButton")->isEnabled());
        addHits(2);
        click("copyButton");
        const QString first = QStringLiteral("2026-01-13T08:00:00.000Z\tPOST /0\tlose-reply\top-0\n");
        const QString second = QStringLiteral("2026-01-13T08:00:01.000Z\tPOST /1\tlose-reply\top-1\n");
        QCOMPARE(QApplication::clipboard()->text(), first + second);
        hits()->setFocus();
        hits()->selectRow(1);
        QTest::keyClick(hits(), Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QApplication::clipboard()->text(), second);
        click("clearButton");
        QCOMPARE(hits()->model()->rowCount(), 0);
        QVERIFY(!button("clearButton")->isEnabled());
    }

    void theLogFollowsItsEndUntilLookedAt()
    {
        QScrollBar *bar = hits()->verticalScrollBar();
        addHits(100);
        QCOMPARE(bar->value(), bar->maximum());
        bar->setValue(40);
        QCOMPARE(topRow(), QStringLiteral("POST /40"));
        addHits(50);
        QCOMPARE(topRow(), QStringLiteral("POST /40"));
        bar->setValue(bar->maximum());
        addHits(1);
        QCOMPARE(bar->value(), bar->maximum());
        hits()->selectRow(hits()->model()->rowCount() - 1);
        const QString looked = topRow();
        addHits(20);
        QCOMPARE(topRow(), looked);
    }

    void theLogIsBoundedAndStaysInPlace()
    {
        const QAbstractItemModelTester tester(hits()->model(),
                                              QAbstractItemModelTester::FailureReportingMode::QtTest);
        addHits(HitLog::capacity);
        hits()->verticalScrollBar()->setValue(500);
        hits()->selectRow(501);
        addHits(200);
        QCOMPARE(hits()->model()->rowCount(), HitLog::capacity);
        QCOMPARE(topRow(), QStringLiteral("POST /500"));
        QCOMPARE(hits()->selectionModel()->selectedRows().value(0).row(), 301);
        QCOMPARE(row(0)[HitLog::Request], QStringLiteral("POST /200"));
    }

    void anErrorIsShownInPlace()
    {
        const auto *line = m_lab->findChild<MessageLine *>();
        m_lab->showError(QStringLiteral("No."));
        QVERIFY(line->isVisible());
        click("html");
        QVERIFY(!line->isVisible());
    }

    void everyControlHasANameAndAKeyOfItsOwn()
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

    void tabGoesFromTopToBottom()
    {
        m_lab->setFaults({QStringLiteral("html")});
        addHits(1);
        auto *first = m_lab->findChild<QCheckBox *>();
        first->setFocus();
        int stops = 0;
        for (const QWidget *at = first; at != first || stops == 0; ++stops) {
            const int before = at->mapTo(m_lab.get(), at->rect().center()).y();
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
            at = QApplication::focusWidget();
            QVERIFY2(at == first || at->mapTo(m_lab.get(), at->rect().center()).y() >= before - 1,
                     at->metaObject()->className());
        }
        QVERIFY(stops >= 14);
    }

    /// With a time to come back at it would mean something else than is chosen.
    void aReusedKeyIsRefusedForGood()
    {
        const auto choose = [this](const char *fault) {
            combo("faultCombo")->setCurrentIndex(combo("faultCombo")->findData(QLatin1StringView(fault)));
            return m_lab->findChild<FaultComposer *>()->fault();
        };
        QCOMPARE(choose("status=409"), QStringLiteral("status=409,times=1"));
        QCOMPARE(choose("status=503"), QStringLiteral("status=503,retry-after=5,times=1"));
    }

    void fitsASmallScreen()
    {
        combo("faultCombo")->setCurrentIndex(combo("faultCombo")->findData(QStringLiteral("status=503")));
        combo("frequencyCombo")->setCurrentIndex(combo("frequencyCombo")->count() - 1);
        const QSize needed = m_lab->minimumSizeHint();
        QVERIFY2(needed.width() <= 630 && needed.height() <= 440,
                 qPrintable(QStringLiteral("%1 x %2").arg(needed.width()).arg(needed.height())));
    }

private:
    void addHits(int count)
    {
        for (int i = 0; i < count; ++i, ++m_hits)
            m_lab->addHit(m_clock.now() + m_hits * 1s, QStringLiteral("POST /%1").arg(m_hits),
                          QStringLiteral("op-%1").arg(m_hits), QStringLiteral("lose-reply"));
    }
    QStringList asked()
    {
        return m_asked->isEmpty() ? QStringList(QStringLiteral("nothing"))
                                  : m_asked->takeLast().first().toStringList();
    }
    QPushButton *button(const char *name) const { return childNamed<QPushButton>(*m_lab, name); }
    void click(const char *name) const { QTest::mouseClick(button(name), Qt::LeftButton); }
    QComboBox *combo(const char *name) const { return childNamed<QComboBox>(*m_lab, name); }
    QSpinBox *spin(const char *name) const { return childNamed<QSpinBox>(*m_lab, name); }
    /// By keys alone, and not by letters: they search for what was typed shortly before, too.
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
    void chooseFrequency(FaultComposer::Often frequency) const { choose("frequencyCombo", int(frequency)); }
    void type(const char *name, const char *number) const
    {
        spin(name)->setFocus();
        spin(name)->selectAll();
        QTest::keyClicks(spin(name), QString::fromLatin1(number));
    }
    QTreeWidget *active() const { return m_lab->findChild<QTreeWidget *>(); }
    QTableView *hits() const { return m_lab->findChild<QTableView *>(); }
    void clickRow(int row) const
    {
        active()->setFocus();
        QTest::mouseClick(active()->viewport(), Qt::LeftButton, {},
                          active()->visualItemRect(active()->topLevelItem(row)).center());
    }
    QStringList row(int row) const
    {
        QStringList cells;
        for (int column = 0; column < hits()->model()->columnCount(); ++column)
            cells.append(hits()->model()->index(row, column).data().toString());
        return cells;
    }
    QString topRow() const { return row(hits()->rowAt(0))[HitLog::Request]; }

    FakeClock m_clock;
    std::unique_ptr<NetworkLab> m_lab;
    std::unique_ptr<QSignalSpy> m_asked;
    int m_hits = 0;
};

DAYBOOK_TEST(TestNetworkLab)

} // namespace daybook::tst_networklabdialog

#include "tst_networklabdialog.moc"
