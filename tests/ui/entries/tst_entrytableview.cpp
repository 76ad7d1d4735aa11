#include "ui/entries/entrytableview.h"

#include "models/items/entrytablemodel.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/widgets/syncbadge.h"
#include "tests/support/fakeclock.h"
#include "tests/support/listentrysource.h"
#include "tests/support/syntheticentrysource.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/textchecks.h"
#include "ui/entries/columnlayout.h"
#include "ui/entries/roweditor.h"
#include "ui/entries/selectionsummary.h"
#include "ui/entries/syncbadgeproxymodel.h"

#include <QAccessible>
#include <QHeaderView>
#include <QHelpEvent>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTimer>
#include <QToolTip>

namespace daybook::tst_entrytableview {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;
using namespace testtrackers;

using Columns = EntryTableModel::Column;
constexpr Columns labelColumn = Columns::FirstExtraColumn;

class TestEntryTableView : public QObject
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
        m_source = std::make_unique<ListEntrySource>();
        for (int number = 0; number < 60; ++number)
            m_source->put(entry(number));
        createTable(*m_source);
    }

    void cleanup()
    {
        m_table.reset();
        m_proxyModel.reset();
        m_model.reset();
    }

    void usesDefaultColumnOrder()
    {
        const QHeaderView *header = m_table->horizontalHeader();
        const auto order = {Columns::Day, Columns::Time, Columns::TrackerName, Columns::Value,
                            labelColumn,  Columns::Note, Columns::Badge};
        int position = 0;
        for (const Columns column : order)
            QCOMPARE(header->visualIndex(column), position++);
        m_proxyModel->setSourceModel(nullptr);
        m_proxyModel->setSourceModel(m_model.get());
        QCOMPARE(header->visualIndex(Columns::Badge), 6);
    }

    void editsValueInRow_data()
    {
        QTest::addColumn<QString>("keys");
        QTest::addColumn<QString>("saved"); // empty if nothing is saved
        QTest::addColumn<bool>("hasError");
        QTest::newRow("untouched") << "\r"
                                   << "" << false;
        QTest::newRow("same value") << "3.0\r"
                                    << "" << false;
        QTest::newRow("Esc") << "4\x1b"
                             << "" << false;
        QTest::newRow("sum") << "4+0.5\r"
                             << "4.5" << false;
        QTest::newRow("invalid") << "abc\r"
                                 << "" << true;
    }

    void editsValueInRow()
    {
        QFETCH(QString, keys);
        QFETCH(QString, saved);
        QFETCH(bool, hasError);
        const QSignalSpy opens(m_table.get(), &EntryTableView::openRequested);
        const QSignalSpy saves(&m_table->rowEditor(), &RowEditor::saveRequested);
        QLineEdit *edit = doubleClickValue(3);
        QVERIFY(edit);
        QTest::keyClicks(edit, keys);

        QVERIFY(opens.isEmpty());
        QCOMPARE(m_table->rowEditor().messageWidget()->isVisible(), hasError);
        QCOMPARE(m_table->rowEditor().hasUnsavedText(), hasError || !saved.isEmpty());
        QCOMPARE(saves.isEmpty(), saved.isEmpty());
        if (!saved.isEmpty()) {
            EntryFields expected = entry(3).fields;
            expected.setValue(u"value"_s, quantity(qPrintable(saved)));
            QVERIFY(saves.first().first().value<EntryFields>() == expected);
        }
    }

    void rowEditStaysWithItsEntry()
    {
        RowEditor &editor = m_table->rowEditor();
        QLineEdit *edit = doubleClickValue(3);
        QVERIFY(edit);
        QTest::keyClicks(edit, u"99"_s);
        const auto rowOfEdit = [&] { return m_table->rowAt(edit->geometry().center().y()); };

        Entry changed = entry(3);
        changed.fields.setValue(u"value"_s, quantity("-1"));
        putEntry(changed);
        m_model->refresh();
        m_table->sortByColumn(Columns::Value, Qt::AscendingOrder);
        WAIT_COMPARE(m_model->rowOf(changed.id), 0);
        WAIT_COMPARE(rowOfEdit(), 0);
        QCOMPARE(editor.text(), u"99"_s);
        QVERIFY(editor.entry().fields == entry(3).fields); // This is the merge base.

        m_source->remove(changed.id);
        m_model->recordsChanged({changed.id});
        WAIT_VERIFY(editor.messageWidget()->text().contains(u"99"));
        QVERIFY(!edit->isVisible());
        const QSignalSpy dialogs(&editor, &RowEditor::dialogRequested);
        editor.messageWidget()->findChild<QPushButton *>()->click();
        QCOMPARE(dialogs.size(), 1);

        m_proxyModel->setSourceModel(nullptr); // The account changes.
        QVERIFY(editor.text().isEmpty() && editor.messageWidget()->text().isEmpty());
    }

    void showsOnlyStartOfLongEntry()
    {
        Tracker journal = simple("Journal");
        journal.declaredSubject = QStringLiteral("journal");
        for (int number = 0; number < 3; ++number) {
            Entry written = entry(number);
            written.fields.trackerId = journal.id;
            written.fields.note =
                u"It rains. "_s.repeated(number == 1 ? 4999 : 200) + (number == 1 ? u"Dentist"_s : QString());
            putEntry(written);
        }
        m_model->setTrackers(listOf({journal}));
        m_model->setFilter({.trackerId = journal.id});
        WAIT_VERIFY(!m_model->isLoading() && m_table->rowHeight(1) > 200);
        QVERIFY(m_table->rowHeight(1) < 2 * m_table->rowHeight(0));
        QVERIFY(m_model->index(1, Columns::Note).data().toString().size() <= 2001);

        m_model->setFilter({.search = u"dentist"_s, .trackerId = journal.id}); // Only its passage remains.
        WAIT_VERIFY(!m_model->isLoading() && m_model->rowCount() == 1 && m_table->rowHeight(0) < 150);
    }

    void showsJournalAsFeed()
    {
        Tracker journal = simple("Journal");
        journal.declaredSubject = QStringLiteral("journal");
        const QString paragraph = u"A long sentence about the day. "_s.repeated(10);
        for (int number = 0; number < 60; ++number) {
            Entry written = entry(number);
            written.fields.trackerId = journal.id;
            written.fields.note = number == 2 ? paragraph + u'\n' + paragraph : paragraph;
            putEntry(written);
        }
        const int tableRowHeight = m_table->rowHeight(0);
        m_model->setTrackers(listOf({journal}));
        m_model->setFilter({.trackerId = journal.id});
        WAIT_VERIFY(!m_model->isLoading() && m_table->rowHeight(1) > 2 * tableRowHeight);
        QVERIFY(m_table->horizontalHeader()->isHidden() && m_table->isColumnHidden(Columns::Value));
        QVERIFY(!m_table->isColumnHidden(Columns::Badge) && !isBlank(cell(0, Columns::Note)));
        QVERIFY(m_table->rowHeight(0) >
                m_table->rowHeight(1)); // Only the first entry of a day has a heading.
        QVERIFY(m_table->rowHeight(2) > m_table->rowHeight(1));
        QCOMPARE(m_table->rowHeight(40), tableRowHeight); // Distant rows are not measured.

        m_table->selectRowInPlace(0);
        QTest::keyClick(m_table.get(), Qt::Key_Down);
        QCOMPARE(m_table->firstSelectedRow(), 1);
        QTest::keyClick(m_table.get(), Qt::Key_End);
        QCOMPARE(m_table->rowHeight(59), m_table->rowHeight(1));
        WAIT_VERIFY(m_table->viewport()->rect().contains(cell(59, Columns::Note).center()));

        m_model->setFilter({});
        QCOMPARE(m_table->rowHeight(0), tableRowHeight);
        QVERIFY(!m_table->horizontalHeader()->isHidden());
    }

    void showsColumnsOfTracker()
    {
        m_table->sortByColumn(Columns::TrackerName, Qt::AscendingOrder);
        Tracker tracker = bloodPressure();
        tracker.id = entry(0).fields.trackerId;
        m_table->selectRow(1);
        m_model->setTrackers(listOf({tracker}));
        m_model->setFilter({.trackerId = tracker.id});
        const QHeaderView *header = m_table->horizontalHeader();
        QList<int> visible;
        for (int position = 0; position < header->count(); ++position) {
            if (!header->isSectionHidden(header->logicalIndex(position)))
                visible += header->logicalIndex(position);
        }
        const int further = EntryColumns::commonCount();
        QCOMPARE(visible, (QList<int>{Columns::Day, Columns::Time, Columns::Value, further, further + 1,
                                      labelColumn, Columns::Note, Columns::Badge}));
        QCOMPARE(header->sortIndicatorSection(), Columns::Day);
        QVERIFY(m_table->selectionModel()->isRowSelected(1));
        QCOMPARE(m_table->selectedCount(), 1);
    }

    void alignsDecimalPoints()
    {
        Entry fractional = entry(2);
        fractional.fields.setValue(u"value"_s, Quantity(number("1.25"), {}));
        putEntry(fractional);
        m_model->setFilter({.trackerId = fractional.fields.trackerId});
        m_table->columnLayout().fitToRows(0, 3);
        // Both values start with the digit 1.
        const auto leftEdge = [this](int row) {
            QRect rect = cell(row, Columns::Value);
            while (rect.width() > 8 && !isBlank(rect))
                rect.setWidth(rect.width() - 1);
            return rect.right();
        };
        QVERIFY(std::abs(leftEdge(1) - leftEdge(2)) <= 1);
    }

    void summarizesSelection()
    {
        SyntheticEntrySource source(1001);
        createTable(source);
        WAIT_COMPARE(m_model->rowCount(), 1001);
        const SelectionSummary summary(*m_table);
        source.fetchedCount = 0;
        m_table->selectAll();
        QCOMPARE(source.fetchedCount, 0);
        WAIT_COMPARE(numbersIn(summary.text().remove(u',')), u"1001 500 500500"_s);
        Entry other = SyntheticEntrySource::entry(900);
        other.fields.trackerId = idOf("Other");
        source.put(other);
        m_model->recordsChanged({other.id});
        WAIT_COMPARE(numbersIn(summary.text().remove(u',')), u"1001"_s);
        m_table->selectRow(0);
        WAIT_COMPARE(summary.text(), QString());
    }

    void focusIndicatorSpansCurrentRow()
    {
        m_table->activateWindow();
        m_table->setFocus();
        WAIT_VERIFY(m_table->hasFocus());
        m_table->selectionModel()->setCurrentIndex(m_proxyModel->index(4, Columns::Note),
                                                   QItemSelectionModel::NoUpdate);
        const QImage image = m_table->viewport()->grab().toImage();
        const QColor highlight = m_table->palette().color(QPalette::Highlight);
        for (int column = 0; column < labelColumn; ++column) {
            QCOMPARE(image.pixelColor(m_table->visualRect(m_proxyModel->index(4, column)).bottomLeft()),
                     highlight);
            QVERIFY(image.pixelColor(m_table->visualRect(m_proxyModel->index(6, column)).bottomLeft()) !=
                    highlight);
        }
    }

    void homeAndEndSelectFirstAndLastRow()
    {
        m_table->setCurrentIndex(m_proxyModel->index(7, Columns::Note));
        QTest::keyClick(m_table.get(), Qt::Key_End);
        QCOMPARE(m_table->selectedEntries().value(0).id, entry(59).id);
        QTest::keyClick(m_table.get(), Qt::Key_Home);
        QCOMPARE(m_table->selectedEntries().value(0).id, entry(0).id);
        QCOMPARE(m_table->selectedCount(), 1);
    }

    void everyRowHasAccessibleDay()
    {
        auto *cells = QAccessible::queryAccessibleInterface(m_table.get())->tableInterface();
        const QString dayName = cells->cellAt(10, Columns::Day)->text(QAccessible::Name);
        QVERIFY(dayName.contains(QStringLiteral("January 12, 2026")));
        QCOMPARE(cells->cellAt(15, Columns::Day)->text(QAccessible::Name), dayName);
    }

    void badgeHasAccessibleDescription()
    {
        Entry pending = entry(3);
        pending.sync.state = SyncState::Pending;
        putEntry(pending);
        auto *cells = QAccessible::queryAccessibleInterface(m_table.get())->tableInterface();
        QCOMPARE(cells->cellAt(3, Columns::Badge)->text(QAccessible::Name),
                 badgeToolTip(pending.sync, m_clock.now()));
    }

    void countdownRunsOnlyWhileVisible()
    {
        const auto *timer = m_table->findChild<QTimer *>(QStringLiteral("countdown"));
        QVERIFY(!timer->isActive());
        Entry pending = entry(2);
        pending.sync = {SyncState::RetryWaiting, QStringLiteral("RATE_LIMITED"), m_clock.now() + 40s};
        putEntry(pending);
        WAIT_VERIFY(timer->isActive());
        QSignalSpy timeoutSpy(timer, &QTimer::timeout);
        WAIT_COMPARE(timeoutSpy.size(), 2); // Each repaint restarts the timer.
        QVERIFY(timer->isActive());
        m_table->scrollToBottom();
        WAIT_VERIFY(!timer->isActive());
        m_table->scrollToTop();
        WAIT_VERIFY(timer->isActive());
        m_clock.advance(41s);
        WAIT_VERIFY(!timer->isActive());
    }

    void valueColumnGrowsToFit()
    {
        const int defaultWidth = m_table->columnWidth(Columns::Value);
        Entry large = entry(1);
        large.fields.setValue(u"value"_s, Quantity(*Decimal::fromThousandths(999'999'999'999'999), {}));
        putEntry(large);
        WAIT_VERIFY(m_table->columnWidth(Columns::Value) > defaultWidth);
        const int grownWidth = m_table->columnWidth(Columns::Value);
        QVERIFY(grownWidth > m_table->fontMetrics().horizontalAdvance(QStringLiteral("999999999999.999")));
        putEntry(entry(1));
        QCoreApplication::processEvents();
        QCOMPARE(m_table->columnWidth(Columns::Value), grownWidth);
    }

    void badgeWithoutAccountHasNoLabel()
    {
        Entry local = entry(1);
        local.sync.state = SyncState::LocalOnly;
        putEntry(local);
        const QModelIndex badge = m_proxyModel->index(1, Columns::Badge);
        QCOMPARE(badge.data().toString(), QString());
        QVERIFY(!badge.data(Qt::AccessibleTextRole).toString().isEmpty());
    }

    void badgeLabelsAreNotElided()
    {
        m_table->resize(760, 400);
        const int margins = m_table->fontMetrics().averageCharWidth(); // The delegate's cell margins.
        for (const SyncState state :
             {SyncState::AwaitingReply, SyncState::NeedsAttention, SyncState::LocalOnly}) {
            Entry changed = entry(1);
            changed.sync.state = state;
            putEntry(changed);
            const QModelIndex badge = m_proxyModel->index(1, Columns::Badge);
            QStyleOptionViewItem option;
            option.initFrom(m_table.get());
            option.rect = m_table->visualRect(badge);
            option.decorationSize = m_table->iconSize();
            const int requiredWidth = m_table->itemDelegate()->sizeHint(option, badge).width() + margins;
            QVERIFY2(option.rect.width() >= requiredWidth, qPrintable(badge.data().toString()));
        }
    }

    void valueTitleDoesNotTouchLabelTitle()
    {
        m_model->setFilter({.trackerId = entry(0).fields.trackerId}); // Aligns the title to the right.
        const QHeaderView *header = m_table->horizontalHeader();
        const QImage image = header->viewport()->grab().toImage();
        const int border = header->sectionViewportPosition(labelColumn);
        for (int x = border - 4; x < border + 4; ++x) {
            for (int y = 3; y < image.height() - 3; ++y)
                QVERIFY(image.pixelColor(x, y).lightness() > 128);
        }
    }

    void keepsUserColumnWidths()
    {
        m_table->horizontalHeader()->resizeSection(Columns::TrackerName, 77);
        m_table->resize(700, 400);
        QCoreApplication::processEvents();
        QCOMPARE(m_table->columnWidth(Columns::TrackerName), 77);
    }

    void narrowTableHidesNoteColumn()
    {
        m_table->resize(340, 300);
        QCoreApplication::processEvents();
        QVERIFY(m_table->isColumnHidden(Columns::Note));
        for (const auto column :
             {Columns::Day, Columns::Time, Columns::Value, Columns::TrackerName, Columns::Badge})
            QVERIFY(cell(0, column).right() <= m_table->viewport()->width());
        QCOMPARE(m_table->horizontalScrollBar()->maximum(), 0);
        QVERIFY(!isBlank(cell(0, Columns::Badge)));
        m_table->resize(800, 300);
        QCoreApplication::processEvents();
        QVERIFY(!m_table->isColumnHidden(Columns::Note));
    }

    void pinsBadgeIfColumnsDoNotFit()
    {
        m_table->horizontalHeader()->resizeSection(Columns::Day, 1000);
        WAIT_VERIFY(m_table->horizontalScrollBar()->maximum() > 100);
        for (const int offset : {0, 100}) {
            m_table->horizontalScrollBar()->setValue(offset);
            const QRect badge = cell(4, Columns::Badge);
            QVERIFY(m_table->viewport()->rect().contains(badge));
            QVERIFY(!isBlank(badge));
            QSignalSpy badgeSpy(m_table.get(), &EntryTableView::badgeClicked);
            QTest::mouseClick(m_table->viewport(), Qt::LeftButton, {}, badge.center());
            QCOMPARE(badgeSpy.size(), 1);
        }
    }

    void emitsBadgeClicked()
    {
        QSignalSpy badgeSpy(m_table.get(), &EntryTableView::badgeClicked);
        QTest::mouseClick(m_table->viewport(), Qt::LeftButton, {}, cell(4, Columns::Note).center());
        QCOMPARE(badgeSpy.size(), 0);
        QTest::mouseClick(m_table->viewport(), Qt::LeftButton, {}, cell(4, Columns::Badge).center());
        QCOMPARE(badgeSpy.size(), 1);
        QCOMPARE(m_table->selectedEntries().value(0).id, entry(4).id);
    }

    void keepsScrollPositionWhenRowsChangeAbove()
    {
        SyntheticEntrySource source(1000);
        createTable(source);
        WAIT_COMPARE(m_model->rowCount(), 1000);
        m_table->setCurrentIndex(m_proxyModel->index(500, 0));
        m_table->scrollTo(m_table->currentIndex(), QAbstractItemView::PositionAtTop);
        const int top = m_table->visualRect(m_table->currentIndex()).top();
        for (int i = 0; i < 200; ++i) {
            Entry changed = SyntheticEntrySource::entry(i % 3 == 2 ? i : 0);
            if (i % 3 == 0) {
                changed.id = RecordId(QUuid::createUuid());
                changed.fields.recordedAt =
                    OffsetDateTime{changed.fields.recordedAt.time()->instant + std::chrono::minutes(i + 1)};
            }
            changed.sync.state = i % 2 == 0 ? SyncState::Sending : SyncState::Synced;
            source.put(changed);
            m_model->recordsChanged({changed.id});
            if (i % 20 == 0)
                QCoreApplication::processEvents();
        }
        QCOMPARE(m_table->selectedEntries().value(0).id, SyntheticEntrySource::idAt(500));
        QCOMPARE(m_table->visualRect(m_table->currentIndex()).top(), top);
    }

    void keepsScrollPositionAcrossRefresh()
    {
        m_table->verticalScrollBar()->setValue(20 * m_table->rowHeight(0) + 3);
        for (const int number : {2, 5, 55})
            m_source->remove(entry(number).id);
        m_model->refresh();
        WAIT_COMPARE(m_model->rowCount(), 57);
        QCOMPARE(m_model->entry(m_table->rowAt(0))->id, entry(20).id);
        QCOMPARE(m_table->rowViewportPosition(m_table->rowAt(0)), -3);
    }

    void selectAllExcludesEntriesThatArriveLater()
    {
        SyntheticEntrySource source(300);
        createTable(source);
        WAIT_COMPARE(m_model->rowCount(), 300);
        m_table->selectAll();
        Entry added = SyntheticEntrySource::entry(100);
        added.id = RecordId(QUuid::createUuid());
        source.put(added);
        source.remove(SyntheticEntrySource::idAt(200));
        m_model->refresh();
        WAIT_VERIFY(!m_model->isLoading());
        QCOMPARE(m_table->selectedCount(), 299);
        QVERIFY(!m_table->selectedEntries().contains(added));
    }

    void headerClickSorts()
    {
        const QHeaderView *header = m_table->horizontalHeader();
        const auto click = [&](Columns column) {
            QTest::mouseClick(header->viewport(), Qt::LeftButton, {}, {cell(0, column).center().x(), 5});
            WAIT_VERIFY(!m_model->isLoading());
        };
        click(Columns::Value);
        QCOMPARE(m_model->order(), (EntryOrder{QStringLiteral("value"), Qt::AscendingOrder}));
        click(Columns::Value);
        QCOMPARE(m_model->entry(0)->id, entry(59).id);
        QCOMPARE(m_table->verticalScrollBar()->value(), 0);
        click(Columns::Day);
        QCOMPARE(m_model->order(), EntryOrder());
    }

    void sortMenuSorts()
    {
        auto *menu = m_table->findChild<QMenu *>(QStringLiteral("sortMenu"));
        Q_EMIT menu->aboutToShow();
        menu->actions().at(3)->trigger();
        QCOMPARE(m_model->order(), (EntryOrder{QStringLiteral("value"), Qt::DescendingOrder}));
        Q_EMIT menu->aboutToShow();
        QVERIFY(menu->actions().at(3)->isChecked());
        menu->actions().at(menu->actions().size() - 2)->trigger();
        QCOMPARE(m_model->order(), (EntryOrder{QStringLiteral("value"), Qt::AscendingOrder}));
    }

    void restoresStateWithoutLabelColumn()
    {
        // Version 0.1 saved six columns.
        QStringList state = QStringLiteral("0 0 1,1 0 1,2 0 0,4 0 1,3 0 1,5 0 1").split(u',');
        m_table->columnLayout().restoreState(state);
        QVERIFY(!m_table->isColumnHidden(labelColumn));
        state.insert(4, u"6 0 1"_s);
        QCOMPARE(m_table->columnLayout().saveState(), state);
    }

    void hiddenLabelColumnStaysHidden()
    {
        m_table->columnLayout().restoreState(
            QStringLiteral("0 0 1,1 0 1,2 0 1,3 0 1,4 0 1,5 0 1,6 0 0").split(u','));
        Entry labeled = entry(1);
        labeled.fields.label = QStringLiteral("fasting");
        putEntry(labeled);
        m_table->columnLayout().fitToRows(0, 2);
        QVERIFY(m_table->isColumnHidden(labelColumn));
    }

    void showsNewEntriesWhenScrolledToTop()
    {
        m_table->setCurrentIndex(m_proxyModel->index(5, Columns::Note));
        Entry newest = entry(0);
        newest.id = RecordId(QUuid::createUuid());
        newest.fields.recordedAt = OffsetDateTime{newest.fields.recordedAt.time()->instant + 1min};
        putEntry(newest);
        QCOMPARE(m_table->rowAt(0), 0);
    }

    void noteToolTipEscapesMarkup()
    {
        Entry marked = entry(0);
        marked.fields.note = QStringLiteral("<b>one</b>\ntwo");
        putEntry(marked);
        const QPoint position = cell(0, Columns::Note).center();
        QHelpEvent help(QEvent::ToolTip, position, m_table->viewport()->mapToGlobal(position));
        QCoreApplication::sendEvent(m_table->viewport(), &help);
        QVERIFY2(QToolTip::text().contains(QStringLiteral("&lt;b&gt;one&lt;/b&gt;\ntwo")),
                 qPrintable(QToolTip::text()));
    }

    /// Trailing punctuation must be drawn on the left, as it is between explicit right-to-left marks.
    void rendersRightToLeftNote()
    {
        const auto renderNote = [this](const QString &note) {
            Entry hebrew = entry(0);
            hebrew.fields.note = note;
            putEntry(hebrew);
            return m_table->viewport()->grab(cell(0, Columns::Note)).toImage();
        };
        const QString text = QStringLiteral("שלום לך!");
        QCOMPARE(renderNote(text), renderNote(QChar(0x200F) + text + QChar(0x200F)));
        QVERIFY(renderNote(text) != renderNote(u'!' + text.chopped(1)));
    }

private:
    void createTable(const RecordSource &source)
    {
        cleanup();
        m_model = std::make_unique<EntryTableModel>(source, m_clock);
        m_proxyModel = std::make_unique<SyncBadgeProxyModel>(m_clock, nullptr);
        m_proxyModel->setSourceModel(m_model.get());
        m_table = std::make_unique<EntryTableView>();
        m_table->setModel(m_proxyModel.get());
        m_table->resize(800, 600);
        m_table->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_table.get()));
    }

    /// Returns a synced entry. There are ten entries per day, newest first.
    Entry entry(int number) const
    {
        Entry result = SyntheticEntrySource::entry(number);
        result.fields.recordedAt = OffsetDateTime{m_clock.now() - 24h * (number / 10) - 1min * (number % 10)};
        result.sync.state = SyncState::Synced;
        return result;
    }

    void putEntry(const Entry &changed)
    {
        m_source->put(changed);
        m_model->recordsChanged({changed.id});
    }

    /// Double-clicks the value in \p row of the tracker's table. Returns the line edit, or null.
    QLineEdit *doubleClickValue(int row)
    {
        m_model->setTrackers(listOf({SyntheticEntrySource::tracker()}));
        m_model->setFilter({.trackerId = SyntheticEntrySource::tracker().id});
        [this] { WAIT_VERIFY(!m_model->isLoading()); }();
        QTest::mouseClick(m_table->viewport(), Qt::LeftButton, {}, cell(row, Columns::Value).center());
        QTest::mouseDClick(m_table->viewport(), Qt::LeftButton, {}, cell(row, Columns::Value).center());
        return m_table->findChild<QLineEdit *>(u"rowValueEdit"_s);
    }

    QRect cell(int row, Columns column) const
    {
        return m_table->visualRect(m_proxyModel->index(row, column));
    }

    /// Returns true if the inside of \p rect is painted in a single color.
    bool isBlank(const QRect &rect) const
    {
        const QImage image = m_table->viewport()->grab(rect.adjusted(2, 2, -2, -2)).toImage();
        for (int y = 0; y < image.height(); ++y) {
            for (int x = 0; x < image.width(); ++x) {
                if (image.pixel(x, y) != image.pixel(0, 0))
                    return false;
            }
        }
        return true;
    }

    FakeClock m_clock;
    std::unique_ptr<ListEntrySource> m_source;
    std::unique_ptr<EntryTableModel> m_model;
    std::unique_ptr<SyncBadgeProxyModel> m_proxyModel;
    std::unique_ptr<EntryTableView> m_table;
};

DAYBOOK_TEST(TestEntryTableView)

} // namespace daybook::tst_entrytableview

#include "tst_entrytableview.moc"
