#include "tests/app/applicationfixture.h"
#include "tests/support/testing.h"
#include "ui/entries/entrytableview.h"
#include "ui/pages/periodselector.h"

#include <QClipboard>
#include <QDialog>
#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>

namespace daybook::tst_robustness_window {

using namespace std::chrono_literals;

/// Tests the main window of the application.
class TestRobustnessWindow : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { qputenv("TZ", "UTC"); }
    void init() { m_fixture = std::make_unique<ApplicationFixture>(); }
    void cleanup()
    {
        m_fixture->application.reset();
        QCOMPARE(m_fixture->integrityViolations(), QString());
        m_fixture.reset();
    }

    void r13_acceptsDecimalComma_data();
    void r13_acceptsDecimalComma();
    void r23_syncPreservesFocusAndSelection();

private:
    /// Starts the application, or restarts it.
    void open()
    {
        m_fixture->application.reset();
        m_fixture->start();
        m_window = &m_fixture->window();
        m_model = &m_fixture->application->session()->model();
        m_window->resize(1000, 640);
    }
    /// Activates the window explicitly, because the test has no window manager.
    void activate() const
    {
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window));
    }

    EntryTableView &table() const { return *m_window->findChild<EntryTableView *>(); }
    QLineEdit &field(const char *name) const
    {
        return *m_window->findChild<QLineEdit *>(QStringLiteral("quickEntry") + QLatin1StringView(name));
    }
    void select(int row) const
    {
        table().selectionModel()->setCurrentIndex(table().model()->index(row, EntryTableModel::Time),
                                                  QItemSelectionModel::ClearAndSelect |
                                                      QItemSelectionModel::Rows);
    }
    QList<RecordId> order() const
    {
        QList<RecordId> ids;
        for (int row = 0; row < table().model()->rowCount(); ++row)
            ids += table().model()->index(row, 0).data(EntryTableModel::EntryRole).value<Entry>().id;
        return ids;
    }

    std::unique_ptr<ApplicationFixture> m_fixture;
    EntryTableModel *m_model = nullptr;
    MainWindow *m_window = nullptr;
};

void TestRobustnessWindow::r13_acceptsDecimalComma_data()
{
    QTest::addColumn<QLocale>("locale");
    QTest::addColumn<QString>("inputMethod");
    for (const QLocale &locale : {QLocale(QLocale::German), QLocale(QLocale::Russian)})
        for (const char *inputMethod : {"typed", "keypad", "pasted"})
            QTest::addRow("%s, %s", qPrintable(locale.name()), inputMethod)
                << locale << QString::fromLatin1(inputMethod);
}

void TestRobustnessWindow::r13_acceptsDecimalComma()
{
    QFETCH(QLocale, locale);
    QFETCH(QString, inputMethod);
    QLocale::setDefault(locale);
    open();
    m_fixture->driver().showTracker();
    QLineEdit &value = field("Value");
    if (inputMethod == QLatin1String("pasted")) {
        QGuiApplication::clipboard()->setText(QStringLiteral("93.5"));
        QTest::keyClick(&value, Qt::Key_V, Qt::ControlModifier);
    } else {
        QTest::keyClicks(&value, QStringLiteral("93"));
        if (inputMethod == QLatin1String("keypad")) // The keypad's decimal key produces a period.
            QTest::sendKeyEvent(QTest::Click, &value, Qt::Key_Period, QStringLiteral("."),
                                Qt::KeypadModifier);
        else
            QTest::keyClick(&value, ',');
        QTest::keyClick(&value, '5');
        QCOMPARE(value.text(), QStringLiteral("93,5"));
    }
    QTest::keyClick(&value, Qt::Key_Return);
    m_fixture->driver().showAllEntries();
    WAIT_VERIFY(!m_model->isLoading());

    for (const char *note : {"", "after a run"}) { // Save unchanged, then with an edited note.
        const Entry storedEntry = allEntries(*m_fixture->store).value(0);
        QCOMPARE(storedValue(storedEntry.fields).thousandths(), 93'500);
        QCOMPARE(m_model->index(0, EntryTableModel::Value).data().toString(), QStringLiteral("93,5"));
        table().setFocus();
        select(0);
        QTest::keyClick(&table(), Qt::Key_Return);
        auto *editor = m_window->findChild<QDialog *>();
        QVERIFY(editor);
        QCOMPARE(editor->findChild<QLineEdit *>(QStringLiteral("editorValue"))->text(),
                 QStringLiteral("93,5"));
        QTest::keyClicks(editor->findChild<QPlainTextEdit *>(), QString::fromLatin1(note));
        editor->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Save)->click();
        WAIT_VERIFY(!m_window->findChild<QDialog *>());
        activate();
    }
    const Entry finalEntry = allEntries(*m_fixture->store).value(0);
    QCOMPARE(storedValue(finalEntry.fields).thousandths(), 93'500);
    QCOMPARE(finalEntry.fields.note, QStringLiteral("after a run"));
    QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
}

/// Acknowledges 50 entries with equal times, one per second, while the user types a 2,000-character note.
void TestRobustnessWindow::r23_syncPreservesFocusAndSelection()
{
    for (int i = 0; i < 50; ++i)
        m_fixture->add(i);
    open();
    m_fixture->driver().showTracker();
    m_window->findChild<PeriodSelector *>()->setPeriod({});
    WAIT_VERIFY(!m_model->isLoading());
    const QList<RecordId> before = order();
    QCOMPARE(before.size(), 50);
    // Sorting by a column of equal values must not change the order.
    const QHeaderView *header = table().horizontalHeader();
    const int noteX = header->sectionViewportPosition(EntryTableModel::Note) +
                      header->sectionSize(EntryTableModel::Note) / 2;
    QTest::mouseClick(header->viewport(), Qt::LeftButton, {}, {noteX, header->height() / 2});
    select(20);
    const int scrollPosition = 15 * table().rowHeight(0) + 7;
    table().verticalScrollBar()->setValue(scrollPosition);
    QLineEdit &note = field("Note");
    note.setFocus();

    QString typedText;
    for (int second = 0; second < 50; ++second) {
        const QString text = QStringLiteral("forty characters are typed each second, ");
        QTest::keyClicks(&note, text);
        typedText += text;
        m_fixture->clock.advance(1s);
        const Lease lease = m_fixture->lease();
        const Entry sentEntry = unwrap(m_fixture->store->entry(lease.operation.recordId));
        m_fixture->acknowledge(lease, makeServerState(1, sentEntry.fields));
        m_model->recordsChanged({sentEntry.id});
        QCoreApplication::processEvents();
        QVERIFY(note.hasFocus());
        QCOMPARE(note.text(), typedText);
        QCOMPARE(note.cursorPosition(), typedText.size());
        QCOMPARE(table().selectedCount(), 1);
        QCOMPARE(table().selectedEntries().first().id, before[20]);
        QCOMPARE(table().verticalScrollBar()->value(), scrollPosition);
        QCOMPARE(order(), before);
    }
    QCOMPARE(unwrap(m_fixture->store->recordCounts()).notSynced, 0);
    open();
    QCOMPARE(order(), before);
}

DAYBOOK_TEST(TestRobustnessWindow)

} // namespace daybook::tst_robustness_window

#include "tst_robustness_window.moc"
