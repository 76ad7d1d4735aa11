#include "ui/entries/entrytableview.h"

#include "models/items/entrytablemodel.h"
#include "tests/support/fakeclock.h"
#include "tests/support/listentrysource.h"
#include "tests/support/syntheticentrysource.h"
#include "tests/support/testing.h"
#include "ui/entries/syncbadgeproxymodel.h"
#include "ui/presentation/syncbadge.h"

#include <QAccessible>
#include <QHeaderView>
#include <QHelpEvent>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTimer>
#include <QToolTip>

namespace daybook::tst_entrytableview {

using namespace std::chrono_literals;

using Columns = EntryTableModel::Column;

class TestEntryTable : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        qputenv("TZ", "UTC");
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    }

    void init()
    {
        m_listed = std::make_unique<ListedEntries>();
        for (int number = 0; number < 60; ++number)
            m_listed->put(entry(number));
        open(*m_listed);
    }

    void cleanup()
    {
        m_table.reset();
        m_badges.reset();
        m_model.reset();
    }

    void readsFromLeftToRight()
    {
        const QHeaderView *header = m_table->horizontalHeader();
        const auto order = {Columns::Day,      Columns::Time, Columns::Value,
                            Columns::Category, Columns::Note, Columns::Badge};
        int place = 0;
        for (const Columns column : order)
            QCOMPARE(header->visualIndex(column), place++);
        m_badges->setSourceModel(nullptr);
        m_badges->setSourceModel(m_model.get());
        QCOMPARE(header->visualIndex(Columns::Badge), 5);
    }

    /// Ten entries a day.
    void namesADayOnlyWhereItBegins()
    {
        for (int row = 0; row < 21; ++row)
            QCOMPARE(isBlank(cell(row, Columns::Day)), row % 10 != 0);
    }

    void theFirstWholeRowNamesItsDay()
    {
        const int rowHeight = m_table->rowHeight(0);
        m_table->verticalScrollBar()->setValue(3 * rowHeight);
        QVERIFY(!isBlank(cell(3, Columns::Day)));
        QVERIFY(isBlank(cell(4, Columns::Day)));
        m_table->verticalScrollBar()->setValue(3 * rowHeight + rowHeight / 2);
        QVERIFY(!isBlank(cell(4, Columns::Day)));
        QVERIFY(isBlank(cell(5, Columns::Day)));
        QVERIFY(!isBlank(cell(10, Columns::Day)));
    }

    void theRowTheKeysAreAtIsMarkedAsAWhole()
    {
        m_table->activateWindow();
        m_table->setFocus();
        WAIT_VERIFY(m_table->hasFocus());
        m_table->selectionModel()->setCurrentIndex(m_badges->index(4, Columns::Note),
                                                   QItemSelectionModel::NoUpdate);
        const QImage seen = m_table->viewport()->grab().toImage();
        const QColor mark = m_table->palette().color(QPalette::Highlight);
        for (int column = 0; column < m_badges->columnCount(); ++column) {
            QCOMPARE(seen.pixelColor(m_table->visualRect(m_badges->index(4, column)).bottomLeft()), mark);
            QVERIFY(seen.pixelColor(m_table->visualRect(m_badges->index(6, column)).bottomLeft()) != mark);
        }
    }

    void homeAndEndLeadThroughTheWholeList()
    {
        m_table->setCurrentIndex(m_badges->index(7, Columns::Note));
        QTest::keyClick(m_table.get(), Qt::Key_End);
        QCOMPARE(m_table->selectedEntries().value(0).id, entry(59).id);
        QTest::keyClick(m_table.get(), Qt::Key_Home);
        QCOMPARE(m_table->selectedEntries().value(0).id, entry(0).id);
        QCOMPARE(m_table->selectedCount(), 1);
    }

    void aLineSeparatesDays()
    {
        m_table->clearFocus(); // which has lines of its own
        const QImage seen = m_table->viewport()->grab().toImage();
        const auto above = [&](int row) {
            const QRect note = cell(row, Columns::Note);
            return seen.pixelColor(note.right() - 2, note.top());
        };
        const QColor ground = m_table->palette().color(QPalette::Base);
        QVERIFY(above(10) != ground);
        QCOMPARE(above(9), ground);
        QCOMPARE(above(11), ground);
        QCOMPARE(above(0), ground);
    }

    void everyRowIsReadOutWithItsDay()
    {
        auto *cells = QAccessible::queryAccessibleInterface(m_table.get())->tableInterface();
        const QString named = cells->cellAt(10, Columns::Day)->text(QAccessible::Name);
        QVERIFY(named.contains(QStringLiteral("January 12, 2026")));
        QCOMPARE(cells->cellAt(15, Columns::Day)->text(QAccessible::Name), named);
    }

    void theBadgeIsReadOutAsASentence()
    {
        Entry waiting = entry(3);
        waiting.sync.state = SyncState::Waiting;
        change(waiting);
        auto *cells = QAccessible::queryAccessibleInterface(m_table.get())->tableInterface();
        QCOMPARE(cells->cellAt(3, Columns::Badge)->text(QAccessible::Name),
                 badgeSentence(waiting.sync, m_clock.now()));
    }

    void countsDownOnlyWhileThatIsSeen()
    {
        const auto *ticks = m_table->findChild<QTimer *>(QStringLiteral("countdown"));
        QVERIFY(!ticks->isActive());
        Entry waiting = entry(2);
        waiting.sync = {SyncState::RetryWaiting, QStringLiteral("RATE_LIMITED"), m_clock.now() + 40s};
        change(waiting);
        WAIT_VERIFY(ticks->isActive());
        QSignalSpy ticked(ticks, &QTimer::timeout);
        WAIT_COMPARE(ticked.size(), 2); // painting one starts the next
        QVERIFY(ticks->isActive());
        m_table->scrollToBottom();
        WAIT_VERIFY(!ticks->isActive());
        m_table->scrollToTop();
        WAIT_VERIFY(ticks->isActive());
        m_clock.advance(41s);
        WAIT_VERIFY(!ticks->isActive());
    }

    void aNumberIsNeverCut()
    {
        const int usual = m_table->columnWidth(Columns::Value);
        Entry large = entry(1);
        large.fields.value = *DecimalValue::fromThousandths(999'999'999'999'999);
        change(large);
        WAIT_VERIFY(m_table->columnWidth(Columns::Value) > usual);
        const int wide = m_table->columnWidth(Columns::Value);
        QFont bold = m_table->font();
        bold.setBold(true);
        QVERIFY(wide > QFontMetrics(bold).horizontalAdvance(QStringLiteral("999999999999.999")));
        change(entry(1));
        QCoreApplication::processEvents();
        QCOMPARE(m_table->columnWidth(Columns::Value), wide);
    }

    void wordsOfABadgeAreNeverCut()
    {
        m_table->resize(640, 400);                                   // what is left beside the Why? panel
        const int sides = m_table->fontMetrics().averageCharWidth(); // what the delegate leaves there
        for (const SyncState state :
             {SyncState::AwaitingReply, SyncState::NeedsAttention, SyncState::LocalOnly}) {
            Entry changed = entry(1);
            changed.sync.state = state;
            change(changed);
            const QModelIndex badge = m_badges->index(1, Columns::Badge);
            QStyleOptionViewItem option;
            option.initFrom(m_table.get());
            option.rect = m_table->visualRect(badge);
            option.decorationSize = m_table->iconSize();
            const int needed = m_table->itemDelegate()->sizeHint(option, badge).width() + sides;
            QVERIFY2(option.rect.width() >= needed, qPrintable(badge.data().toString()));
        }
    }

    void keepsWidthsThePersonChose()
    {
        m_table->horizontalHeader()->resizeSection(Columns::Category, 77);
        m_table->resize(700, 400);
        QCoreApplication::processEvents();
        QCOMPARE(m_table->columnWidth(Columns::Category), 77);
    }

    void aNarrowTableShowsWhatIsEssential()
    {
        m_table->resize(340, 300);
        QCoreApplication::processEvents();
        QVERIFY(m_table->isColumnHidden(Columns::Note));
        for (const auto column :
             {Columns::Day, Columns::Time, Columns::Value, Columns::Category, Columns::Badge})
            QVERIFY(cell(0, column).right() <= m_table->viewport()->width());
        QCOMPARE(m_table->horizontalScrollBar()->maximum(), 0);
        QVERIFY(!isBlank(cell(0, Columns::Badge)));
        m_table->resize(800, 300);
        QCoreApplication::processEvents();
        QVERIFY(!m_table->isColumnHidden(Columns::Note));
    }

    void aClickOnABadgeAsksWhy()
    {
        QSignalSpy asked(m_table.get(), &EntryTable::whyRequested);
        QTest::mouseClick(m_table->viewport(), Qt::LeftButton, {}, cell(4, Columns::Note).center());
        QCOMPARE(asked.size(), 0);
        QTest::mouseClick(m_table->viewport(), Qt::LeftButton, {}, cell(4, Columns::Badge).center());
        QCOMPARE(asked.size(), 1);
        QCOMPARE(m_table->selectedEntries().value(0).id, entry(4).id);
    }

    void twoHundredChangesAboveLeaveThePlaceAlone()
    {
        SyntheticEntries many(1000);
        open(many);
        WAIT_COMPARE(m_model->rowCount(), 1000);
        m_table->setCurrentIndex(m_badges->index(500, 0));
        m_table->scrollTo(m_table->currentIndex(), QAbstractItemView::PositionAtTop);
        const int seenAt = m_table->visualRect(m_table->currentIndex()).top();
        for (int i = 0; i < 200; ++i) {
            Entry changed = SyntheticEntries::entry(i % 3 == 2 ? i : 0);
            if (i % 3 == 0) {
                changed.id = ClientEntryId(QUuid::createUuid());
                changed.fields.recordedAt.instant += std::chrono::minutes(i + 1);
            }
            changed.sync.state = i % 2 == 0 ? SyncState::Sending : SyncState::Synced;
            many.put(changed);
            m_model->entriesChanged({changed.id});
            if (i % 20 == 0)
                QCoreApplication::processEvents();
        }
        QCOMPARE(m_table->selectedEntries().value(0).id, SyntheticEntries::idOf(500));
        QCOMPARE(m_table->visualRect(m_table->currentIndex()).top(), seenAt);
    }

    void newEntriesComeIntoViewAtTheTop()
    {
        m_table->setCurrentIndex(m_badges->index(5, Columns::Note));
        Entry newest = entry(0);
        newest.id = ClientEntryId(QUuid::createUuid());
        newest.fields.recordedAt.instant += 1min;
        change(newest);
        QCOMPARE(m_table->rowAt(0), 0);
        QVERIFY(!isBlank(cell(0, Columns::Day)));
        QVERIFY(isBlank(cell(1, Columns::Day)));
    }

    void theTipOfANoteIsPlainText()
    {
        Entry marked = entry(0);
        marked.fields.note = QStringLiteral("<b>one</b>\ntwo");
        change(marked);
        const QPoint place = cell(0, Columns::Note).center();
        QHelpEvent help(QEvent::ToolTip, place, m_table->viewport()->mapToGlobal(place));
        QCoreApplication::sendEvent(m_table->viewport(), &help);
        QVERIFY2(QToolTip::text().contains(QStringLiteral("&lt;b&gt;one&lt;/b&gt;\ntwo")),
                 qPrintable(QToolTip::text()));
    }

    /// So that its last sign stands at its end. The marks around say the same explicitly.
    void aNoteFromRightToLeftIsReadSo()
    {
        const auto seen = [this](const QString &note) {
            Entry hebrew = entry(0);
            hebrew.fields.note = note;
            change(hebrew);
            return m_table->viewport()->grab(cell(0, Columns::Note)).toImage();
        };
        const QString words = QStringLiteral("שלום לך!");
        QCOMPARE(seen(words), seen(QChar(0x200F) + words + QChar(0x200F)));
        QVERIFY(seen(words) != seen(u'!' + words.chopped(1)));
    }

private:
    void open(const EntrySource &source)
    {
        cleanup();
        m_model = std::make_unique<EntryTableModel>(source, m_clock);
        m_badges = std::make_unique<BadgeModel>(m_clock, nullptr);
        m_badges->setSourceModel(m_model.get());
        m_table = std::make_unique<EntryTable>();
        m_table->setModel(m_badges.get());
        m_table->resize(800, 600);
        m_table->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_table.get()));
    }

    /// Ten a day, newest first, all synced.
    Entry entry(int number) const
    {
        Entry made = SyntheticEntries::entry(number);
        made.fields.recordedAt.instant = m_clock.now() - 24h * (number / 10) - 1min * (number % 10);
        made.sync.state = SyncState::Synced;
        return made;
    }

    void change(const Entry &changed)
    {
        m_listed->put(changed);
        m_model->entriesChanged({changed.id});
    }

    QRect cell(int row, Columns column) const { return m_table->visualRect(m_badges->index(row, column)); }

    /// Nothing is painted within the cell, as seen now.
    bool isBlank(const QRect &rect) const
    {
        const QImage seen = m_table->viewport()->grab(rect.adjusted(2, 2, -2, -2)).toImage();
        for (int y = 0; y < seen.height(); ++y) {
            for (int x = 0; x < seen.width(); ++x) {
                if (seen.pixel(x, y) != seen.pixel(0, 0))
                    return false;
            }
        }
        return true;
    }

    FakeClock m_clock;
    std::unique_ptr<ListedEntries> m_listed;
    std::unique_ptr<EntryTableModel> m_model;
    std::unique_ptr<BadgeModel> m_badges;
    std::unique_ptr<EntryTable> m_table;
};

DAYBOOK_TEST(TestEntryTable)

} // namespace daybook::tst_entrytableview

#include "tst_entrytableview.moc"
