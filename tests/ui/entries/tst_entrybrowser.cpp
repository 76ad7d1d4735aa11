#include "ui/entries/entrybrowser.h"

#include "tests/support/testing.h"
#include "tests/ui/windowfixture.h"
#include "ui/details/syncdetailspanel.h"
#include "ui/entries/failuresummary.h"
#include "ui/entries/filterbar.h"
#include "ui/presentation/syncbadge.h"
#include "ui/presentation/timetext.h"
#include "ui/widgets/chip.h"
#include "ui/widgets/inlinemessage.h"

#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QSplitter>
#include <QStackedWidget>

namespace daybook::tst_entrybrowser {

using namespace std::chrono_literals;

class TestEntryBrowser : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { WindowFixture::prepare(); }

    void init() { open({1000, 640}); }
    void cleanup() { m_fixture.reset(); }

    void chipsListWhatTheySay()
    {
        WindowFacts facts = WindowFixture::signedIn();
        facts.causes = {{QStringLiteral("VALIDATION_FAILED"), 1}};
        window().setFacts(facts);
        QTest::keyClick(&window(), Qt::Key_2, Qt::ControlModifier);
        QCOMPARE(rows(), 3);
        QTest::keyClick(&window(), Qt::Key_3, Qt::ControlModifier);
        QCOMPARE(rows(), 1);
        QVERIFY(window().findChild<AttentionView *>()->isVisible());
        search()->setFocus();
        QTest::keyClick(search(), Qt::Key_Tab); // leads where the eye goes
        QCOMPARE(QApplication::focusWidget()->objectName(), QStringLiteral("showCauseButton"));
        QVERIFY(m_fixture->action("needsAttentionFilterAction").isChecked());
        childNamed<Chip>(window(), "conflictsChip")->click();
        QCOMPARE(rows(), 1);
        QVERIFY(!window().findChild<AttentionView *>()->isVisible());
        QVERIFY(m_fixture->action("conflictsFilterAction").isChecked());
        QTest::keyClick(&window(), Qt::Key_1, Qt::ControlModifier);
        QCOMPARE(rows(), 20);
    }

    void whatIsSyncedLeavesTheListOfWhatIsNot()
    {
        QTest::keyClick(&window(), Qt::Key_2, Qt::ControlModifier);
        Entry synced = entry(0);
        synced.sync.state = SyncState::Synced;
        m_fixture->change(list(), synced);
        QCOMPARE(rows(), 2);
    }

    void searchesFromTheKeyboard()
    {
        QTest::keyClick(&window(), Qt::Key_F, Qt::ControlModifier);
        QVERIFY(search()->hasFocus());
        QTest::keyClicks(search(), QStringLiteral("note 7"));
        WAIT_COMPARE(rows(), 1);
        QVERIFY(search()->hasFocus());
        QTest::keyClick(search(), Qt::Key_Down);
        QVERIFY(m_fixture->table().hasFocus());
        search()->setFocus();
        QTest::keyClick(search(), Qt::Key_Escape);
        WAIT_COMPARE(rows(), 20);
    }

    void whoeverSavesSeesTheEntry()
    {
        const auto save = [this](const Entry &saved) {
            m_fixture->change(list(), saved);
            window().entryAdded(saved.id);
        };
        const EntryTable &table = m_fixture->table();
        save(entry(-1));
        QCOMPARE(table.selectedCount(), 0); // it stands on top
        save(entry(30));
        WAIT_COMPARE(table.selectedCount(), 1);
        QCOMPARE(table.selectedEntries().first().id, entry(30).id);
        QVERIFY(table.viewport()->rect().contains(table.visualRect(table.currentIndex()).center()));
        QVERIFY(m_fixture->value().hasFocus());

        search()->setText(QStringLiteral("note 7"));
        WAIT_COMPARE(rows(), 1);
        QVERIFY(messages().isEmpty());
        save(entry(31));
        QVERIFY(!messages().isEmpty()); // The search hides the new entry.
        QCOMPARE(rows(), 1);
    }

    /// For another filter all rows are new, and where too many came unheard as well.
    void theSelectedEntryStaysWhereItStands()
    {
        open({1000, 640}, 400);
        const EntryTable &table = m_fixture->table();
        const auto top = [&table] { return table.visualRect(table.currentIndex()).top(); };
        WAIT_COMPARE(rows(), 400);
        m_fixture->select(200);
        table.verticalScrollBar()->setValue(table.verticalScrollBar()->value() + 50);
        const int before = top();
        QVERIFY(before > 0);
        const auto isThere = [&] {
            const QList<Entry> selected = table.selectedEntries();
            return selected.size() == 1 && selected.first().id == entry(200).id && top() == before;
        };
        search()->setFocus();
        for (const char *words : {"weight", "weight (kg)", "note"}) {
            search()->setText(QString::fromLatin1(words));
            WAIT_COMPARE(m_fixture->model.filter().search, QString::fromLatin1(words));
            WAIT_VERIFY(isThere());
        }
        QVERIFY(search()->hasFocus());
        QVERIFY(m_fixture->explained == entry(200).id);

        for (int number = 0; number < 3000; ++number) {
            Entry imported = entry(1000 + number);
            imported.fields.recordedAt.instant =
                entry(number % 400).fields.recordedAt.instant + 1s * (number / 400 + 1);
            list().put(imported);
        }
        m_fixture->model.refresh();
        WAIT_COMPARE(rows(), 3400);
        WAIT_VERIFY(isThere());
        search()->setText(QStringLiteral("note 7"));
        WAIT_COMPARE(table.selectedCount(), 0);
        QVERIFY(!m_fixture->explained);
    }

    void anEmptyWhyPanelHasNothingToScroll()
    {
        auto *area = qobject_cast<QScrollArea *>(window().findChild<WhyPanel *>()->parentWidget()->parent());
        QVERIFY(area->isVisible());
        window().resize(1000, 320);
        WAIT_VERIFY(!area->verticalScrollBar()->isVisible());
        m_fixture->select(0);
        WAIT_VERIFY(area->verticalScrollBar()->isVisible());
    }

    void theWhyPanelFitsBesideTheTable()
    {
        open({960, 640});
        QTest::keyClick(&window(), Qt::Key_3, Qt::ControlModifier);
        m_fixture->select(0); // refused: nothing has more to say, and to offer
        const auto *panel = window().findChild<WhyPanel *>();
        const auto *operations = panel->findChild<QStackedWidget *>();
        WAIT_VERIFY(operations->isVisible());
        const auto *area = qobject_cast<QScrollArea *>(panel->parentWidget()->parent());
        WAIT_VERIFY(!area->verticalScrollBar()->isVisible());
        const auto corner = [this](const QWidget *widget) {
            return widget->mapTo(&window(), widget->rect().bottomRight());
        };
        QCOMPARE(corner(operations).y(), corner(&m_fixture->table()).y());
        QCOMPARE(corner(operations).x(), corner(search()).x());
    }

    void aNarrowWhyPanelScrollsInsteadOfCutting()
    {
        open({640, 700});
        QTest::keyClick(&window(), Qt::Key_F4);
        m_fixture->select(1); // refused
        const auto *panel = window().findChild<WhyPanel *>();
        WAIT_VERIFY(panel->findChild<QStackedWidget *>()->isVisible());
        const QList<QPushButton *> buttons = panel->findChildren<QPushButton *>();
        const auto isWhole = [panel, buttons](const QLabel *label) {
            const auto covers = [panel, label](const QPushButton *button) {
                return button->isVisibleTo(panel) && button->geometry().intersects(label->geometry());
            };
            return !label->isVisibleTo(panel) || (label->height() >= label->heightForWidth(label->width()) &&
                                                  std::none_of(buttons.begin(), buttons.end(), covers));
        };
        const QList<QLabel *> labels = panel->findChildren<QLabel *>();
        for (int height = 700; height >= 400; height -= 20) {
            window().resize(640, height);
            WAIT_VERIFY(std::all_of(labels.begin(), labels.end(), isWhole));
        }
    }

    void aCategoryIsChosenFromTheUsedOnes()
    {
        window().setCategories({QStringLiteral("Steps"), QStringLiteral("Weight (kg)")});
        auto *category = window().findChild<FilterBar *>()->findChild<QComboBox *>();
        category->setCurrentText(QStringLiteral("Steps"));
        QCOMPARE(rows(), 10);
        category->setCurrentIndex(0);
        QCOMPARE(rows(), 20);
    }

    void anEmptyListSaysWhatItMeans_data()
    {
        QTest::addColumn<int>("sync");
        QTest::addColumn<QString>("search");
        QTest::addColumn<bool>("hasWayBack");
        const auto row = [](const char *name, EntryFilter::Sync sync, const char *search, bool hasWayBack) {
            QTest::newRow(name) << static_cast<int>(sync) << QString::fromLatin1(search) << hasWayBack;
        };
        using Sync = EntryFilter::Sync;
        row("first start", Sync::All, "", false);
        row("all synced", Sync::NotSynced, "", true);
        row("nothing to decide", Sync::NeedsAttention, "", true);
        row("no conflicts", Sync::Conflicts, "", true);
        row("search", Sync::All, "zzz", true);
        row("search among few", Sync::NotSynced, "zzz", true);
    }

    void anEmptyListSaysWhatItMeans()
    {
        QFETCH(int, sync);
        QFETCH(QString, search);
        QFETCH(bool, hasWayBack);
        m_fixture = std::make_unique<WindowFixture>(std::make_unique<ListedEntries>());
        auto *text = m_fixture->table().viewport()->findChild<QLabel *>();
        auto *wayBack = m_fixture->table().viewport()->findChild<QPushButton *>();
        const QString unfilteredText = text->text();
        window().findChild<FilterBar *>()->setSync(static_cast<EntryFilter::Sync>(sync));
        this->search()->setText(search);
        WAIT_COMPARE(m_fixture->model.filter().search, search);
        QCOMPARE(text->text() != unfilteredText, hasWayBack);
        QVERIFY(text->isVisible());
        QCOMPARE(wayBack->isVisible(), hasWayBack);
        if (hasWayBack) {
            QTest::keyClick(wayBack, Qt::Key_Space);
            QCOMPARE(text->text(), unfilteredText);
        }
        window().setFacts({});
        QVERIFY(!text->text().isEmpty() && text->text() != unfilteredText);
        WindowFacts unread = WindowFixture::signedIn();
        unread.hasReadServer = false;
        unread.connection = WindowFacts::Connection::WorkingOffline;
        window().setFacts(unread);
        QVERIFY(!holdOf(unread).whatToDo.isEmpty());
        QVERIFY(text->text().endsWith(u'\n' + holdOf(unread).whatToDo));
        m_fixture->change(list(), entry(0));
        QVERIFY(!text->isVisible());
    }

    void emptyListTextDependsOnFilter()
    {
        using Sync = EntryFilter::Sync;
        m_fixture = std::make_unique<WindowFixture>(std::make_unique<ListedEntries>());
        const auto textFor = [this](Sync sync) {
            window().findChild<FilterBar *>()->setSync(sync);
            return m_fixture->table().viewport()->findChild<QLabel *>()->text();
        };
        QStringList texts;
        for (const Sync sync : {Sync::All, Sync::NotSynced, Sync::NeedsAttention, Sync::Conflicts})
            texts << textFor(sync);
        search()->setText(QStringLiteral("zzz"));
        WAIT_COMPARE(m_fixture->model.filter().search, QStringLiteral("zzz"));
        texts << textFor(Sync::All);
        QCOMPARE(textFor(Sync::NotSynced), texts.last());
        QVERIFY(!texts.contains(QString()));
        QCOMPARE(texts.removeDuplicates(), 0);
    }

    void detailsAreAskedForOneEntryAlone()
    {
        QSignalSpy asked(&window(), &MainWindow::detailsRequested);
        const auto last = [&asked] { return asked.last().first().value<std::optional<ClientEntryId>>(); };
        m_fixture->select(3);
        QCOMPARE(asked.size(), 1);
        QVERIFY(last() == entry(3).id);
        QTest::keyClick(&m_fixture->table(), Qt::Key_Down, Qt::ShiftModifier);
        QVERIFY(!last());
        m_fixture->select(4);
        QVERIFY(last() == entry(4).id);
        const auto before = asked.size();
        m_fixture->change(list(), entry(4));
        QCOMPARE(asked.size(), before); // whoever answers tells of changes by himself
        QTest::keyClick(&window(), Qt::Key_2, Qt::ControlModifier);
        QVERIFY(!last());
    }

    void refusedEntriesOfferWhatCanBeDone()
    {
        QSignalSpy retried(&window(), &MainWindow::retryRequested);
        QSignalSpy sentAnew(&window(), &MainWindow::sendAsNewRequested);
        QSignalSpy discarded(&window(), &MainWindow::discardRequested);
        m_fixture->select(5);
        for (const char *each : {"retryAction", "sendAsNewAction", "discardAction"})
            QVERIFY(!m_fixture->action(each).isEnabled());
        m_fixture->select(1);
        QTest::keyClick(&window(), Qt::Key_R, Qt::ControlModifier);
        QTest::keyClick(&window(), Qt::Key_N, Qt::ControlModifier | Qt::ShiftModifier);
        QTest::keyClick(&window(), Qt::Key_D, Qt::ControlModifier);
        QCOMPARE(retried.size(), 1);
        QVERIFY(retried.value(0).value(0).value<ClientEntryId>() == entry(1).id);
        QVERIFY(sentAnew.value(0).value(0).value<ClientEntryId>() == entry(1).id);
        QCOMPARE(discarded.size(), 0); // asked first
        const QString removalWarning = m_fixture->question()->text();
        QVERIFY(removalWarning.contains(entry(1).fields.category));
        m_fixture->answer(QDialogButtonBox::AcceptRole);
        QVERIFY(discarded.value(0).value(0).value<ClientEntryId>() == entry(1).id);

        // An entry that exists on the server is reverted instead of removed.
        Entry edited = entry(1);
        edited.server = ServerState{QStringLiteral("s"), 1, edited.fields, false};
        m_fixture->change(list(), edited);
        m_fixture->action("discardAction").trigger();
        QVERIFY(m_fixture->question()->text() != removalWarning);
    }

    void quarantinedChangeCanOnlyBeDiscarded()
    {
        m_fixture->select(1);
        QVERIFY(m_fixture->action("retryAction").isEnabled());
        Entry unreadable = entry(1);
        unreadable.sync = {SyncState::NeedsAttention, {}, {}};
        m_fixture->change(list(), unreadable);
        QVERIFY(!m_fixture->action("retryAction").isEnabled());
        QVERIFY(m_fixture->action("discardAction").isEnabled());
    }

    void thePanelAsksForTheSame()
    {
        QSignalSpy retried(&window(), &MainWindow::retryRequested);
        QSignalSpy sentAnew(&window(), &MainWindow::sendAsNewRequested);
        QSignalSpy discarded(&window(), &MainWindow::discardRequested);
        m_fixture->select(1);
        auto *panel = window().findChild<WhyPanel *>();
        childNamed<QPushButton>(*panel, "retryButton")->click();
        childNamed<QPushButton>(*panel, "sendAsNewButton")->click();
        QCOMPARE(retried.size(), 1);
        QCOMPARE(sentAnew.size(), 1);
        childNamed<QPushButton>(*panel, "discardButton")->click();
        QCOMPARE(discarded.size(), 0);
        m_fixture->answer(QDialogButtonBox::RejectRole);
        QCOMPARE(discarded.size(), 0);
        childNamed<QPushButton>(*panel, "editButton")->click();
        QVERIFY(window().findChild<QDialog *>());
    }

    void copiesDetailsWithoutContents()
    {
        m_fixture->select(1);
        QTest::keyClick(&window(), Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
        const QString copied = QGuiApplication::clipboard()->text();
        QVERIFY(copied.contains(entry(1).id.toString()));
        QVERIFY(!copied.contains(QStringLiteral("note 1")));
    }

    void thePanelIsThereWhereThereIsRoom()
    {
        QVERIFY(window().findChild<WhyPanel *>()->isVisible());
        window().resize(700, 500);
        WAIT_VERIFY(!window().findChild<WhyPanel *>()->isVisible());
        QTest::keyClick(&window(), Qt::Key_F4);
        QVERIFY(window().findChild<WhyPanel *>()->isVisible());
        window().resize(640, 480); // what the person chose stays
        QCoreApplication::processEvents();
        QVERIFY(window().findChild<WhyPanel *>()->isVisible());
        const auto *splitter = window().findChild<QSplitter *>();
        QVERIFY(splitter->sizes().at(0) >= 300);
        QVERIFY(splitter->sizes().at(1) >= 180);
    }

    void aClickOnABadgeOpensThePanel()
    {
        open({700, 500});
        QVERIFY(!window().findChild<WhyPanel *>()->isVisible());
        const auto badge = m_fixture->table().model()->index(1, EntryTableModel::Badge);
        QTest::mouseClick(m_fixture->table().viewport(), Qt::LeftButton, {},
                          m_fixture->table().visualRect(badge).center());
        QVERIFY(window().findChild<WhyPanel *>()->isVisible());
        QVERIFY(m_fixture->explained == entry(1).id);
    }

    void sharesOfTheWidthAreKept()
    {
        auto *splitter = window().findChild<QSplitter *>();
        splitter->setSizes({500, 480});
        const QList<int> chosen = splitter->sizes();
        QTest::keyClick(&window(), Qt::Key_F4);
        WAIT_VERIFY(splitter->sizes() != chosen);
        QTest::keyClick(&window(), Qt::Key_F4);
        WAIT_COMPARE(splitter->sizes(), chosen);
    }

    void aCauseNarrowsTheListDown()
    {
        QSignalSpy retried(&window(), &MainWindow::retryCauseRequested);
        Entry other = entry(5);
        other.sync = {SyncState::NeedsAttention, QStringLiteral("FORBIDDEN"), {}};
        m_fixture->change(list(), other);
        WindowFacts facts = WindowFixture::signedIn();
        facts.entries = {4, 2, 1};
        facts.causes = {{QStringLiteral("FORBIDDEN"), 1}, {QStringLiteral("VALIDATION_FAILED"), 1}};
        window().setFacts(facts);
        QTest::keyClick(&window(), Qt::Key_3, Qt::ControlModifier);
        QCOMPARE(rows(), 2);
        auto *attention = window().findChild<AttentionView *>();
        Q_EMIT attention->causeChosen(QStringLiteral("FORBIDDEN"));
        QCOMPARE(rows(), 1);
        Q_EMIT attention->causeChosen({});
        QCOMPARE(rows(), 2);
        Q_EMIT attention->retryCauseRequested(QStringLiteral("FORBIDDEN"));
        QCOMPARE(retried.size(), 1);
    }

    void badgesPromiseNoTryWhileNothingIsSent()
    {
        Entry waiting = entry(0);
        waiting.sync = {SyncState::RetryWaiting, QStringLiteral("RATE_LIMITED"),
                        m_fixture->clock.now() + 40s};
        m_fixture->change(list(), waiting);
        const QModelIndex badge = m_fixture->table().model()->index(0, EntryTableModel::Badge);
        const QString countdown = countdownText(*waiting.sync.nextAttemptAt, m_fixture->clock.now());
        QVERIFY(countdown.contains(QStringLiteral("40")));
        QVERIFY(badge.data(Qt::ToolTipRole).toString().contains(countdown));
        WindowFacts facts = WindowFixture::signedIn();
        facts.connection = WindowFacts::Connection::WorkingOffline;
        window().setFacts(facts);
        QVERIFY(badge.data(Qt::ToolTipRole).toString().contains(holdOf(facts).reason));
        QVERIFY(!badge.data(Qt::ToolTipRole).toString().contains(countdown));
        window().setFacts(WindowFixture::signedIn());
        QVERIFY(badge.data(Qt::ToolTipRole).toString().contains(countdown));
    }

private:
    void open(QSize size, int count = 20)
    {
        auto made = std::make_unique<ListedEntries>();
        for (int number = 0; number < count; ++number)
            made->put(entry(number));
        m_fixture.reset();
        m_fixture = std::make_unique<WindowFixture>(std::move(made), size);
    }

    /// The first three are waiting, refused and in conflict.
    static Entry entry(int number)
    {
        Entry made = SyntheticEntries::entry(number);
        made.fields.category = number % 2 == 0 ? QStringLiteral("Weight (kg)") : QStringLiteral("Steps");
        made.sync.state = SyncState::Synced;
        if (number == 0)
            made.sync.state = SyncState::Waiting;
        else if (number == 1)
            made.sync = {SyncState::NeedsAttention, QStringLiteral("VALIDATION_FAILED"), {}};
        else if (number == 2)
            made.sync = {SyncState::Conflict, QStringLiteral("VERSION_CONFLICT"), {}};
        return made;
    }

    QString messages() const
    {
        QString texts;
        for (const MessageLine *line : window().findChildren<MessageLine *>())
            texts += line->isVisible() ? line->text() : QString();
        return texts;
    }

    MainWindow &window() const { return m_fixture->window; }
    ListedEntries &list() const { return static_cast<ListedEntries &>(*m_fixture->source); }
    int rows() const { return m_fixture->table().model()->rowCount(); }
    QLineEdit *search() const { return window().findChild<FilterBar *>()->findChild<QLineEdit *>(); }

    std::unique_ptr<WindowFixture> m_fixture;
};

DAYBOOK_TEST(TestEntryBrowser)

} // namespace daybook::tst_entrybrowser

#include "tst_entrybrowser.moc"
