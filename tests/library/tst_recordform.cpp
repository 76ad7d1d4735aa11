#include "sync/widgets/recorddelegate.h"
#include "sync/widgets/recordform.h"
#include "tests/library/taskfixture.h"
#include "tests/support/timezone.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDataWidgetMapper>
#include <QDateEdit>
#include <QDoubleSpinBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScopeGuard>
#include <QStandardItemModel>
#include <QTextEdit>

namespace daybook::tst_recordform {

using namespace tasktest;

/// Returns the widget with default settings that a form would use for \p column.
std::unique_ptr<QWidget> createWidget(int column)
{
    switch (column) {
    case Title: {
        auto comboBox = std::make_unique<QComboBox>();
        comboBox->addItems({u"a"_s, u"c"_s});
        return comboBox;
    }
    case Due: return std::make_unique<QDateEdit>();
    case Count: return std::make_unique<QSpinBox>();
    case Start: return std::make_unique<QDateTimeEdit>();
    default: return std::make_unique<QDoubleSpinBox>();
    }
}

/// The tutorial shows the setup of this form.
struct Form
{
    Form(Database &database, const RecordId &id) : editor(&database)
    {
        auto *form = new RecordForm(&editor);
        form->bind(&title, u"title"_s);
        form->bind(&price, u"price"_s);
        editor.setRecordId(id.toString());
        form->bind(&done, u"done"_s);
        form->bind(&due, u"due"_s);
    }

    QLineEdit title;
    QDoubleSpinBox price;
    QCheckBox done;
    QDateEdit due;
    RecordEditor editor;
};

/// Tests RecordEditor through the widgets of a RecordForm.
class TestRecordForm : public QObject, TaskFixture
{
    Q_OBJECT

    /// Adds the rows `a` and `b` with the given values in \p column, moves \p editor from the first to the
    /// second, and returns the id of that.
    RecordId editTwoRows(RecordEditor &editor, int column, const QVariant &first, const QVariant &second)
    {
        editor.setRecord(stored(add(u"a"_s, {{tasks.fields[column].name, first}})));
        editor.setRecord(stored(add(u"b"_s, {{tasks.fields[column].name, second}})));
        return editor.record().id;
    }

private Q_SLOTS:
    void initTestCase() { startServer(); }
    void init() { openLaptop(); }
    void cleanup() { closeLaptop(); }

    /// The check mark is valid only with the date.
    void savesAllFieldsOrNone()
    {
        const RecordId id = add(u"a"_s, {});
        const Record before = stored(id);
        Form form(*m_database, id);
        form.title.setText(u"12345678901"_s);
        QTest::keyClicks(&form.price, u"82,5"_s);
        form.done.click();
        form.due.setDate(march);
        QVERIFY(!form.editor.submit());
        QVERIFY(form.editor.error().detail.contains(u"title"));
        QCOMPARE(stored(id), before);
        QCOMPARE(form.title.text(), u"12345678901");

        form.title.setText(u"b"_s);
        QVERIFY(form.editor.submit() && !form.editor.isModified());
        QCOMPARE(
            stored(id).values(),
            QVariantMap({{u"title"_s, u"b"_s}, {u"price"_s, 82.5}, {u"done"_s, true}, {u"due"_s, march}}));
        QVERIFY(m_database->undo());
        QCOMPARE(form.title.text(), u"a");
        QCOMPARE(form.price.text(), u"");
    }

    void failedTransactionKeepsInput()
    {
        Form existing(*m_database, add(u"a"_s));
        Form created(*m_database, {});
        created.editor.setCollection(tasks.name);
        existing.title.setText(u"b"_s);
        created.title.setText(u"c"_s);
        QVERIFY(!m_database->transaction([&] {
            QVERIFY(existing.editor.submit() && created.editor.submit());
            QVERIFY(!m_database->create(tasks.name, {}));
        }));
        QCOMPARE(existing.title.text(), u"b");
        QVERIFY(existing.editor.submit() && created.editor.submit());
        QCOMPARE(texts(*m_model), u"b c");
    }

    void editsDatesInEachTimeZone_data()
    {
        QTest::addColumn<QByteArray>("zone");
        for (const char *zone : {"Asia/Seoul", "Europe/Berlin", "America/Los_Angeles"})
            QTest::newRow(zone) << QByteArray(zone);
    }

    void editsDatesInEachTimeZone()
    {
        QFETCH(QByteArray, zone);
        const auto restore = qScopeGuard([previous = qgetenv("TZ")] { setLocalTimeZone(previous); });
        setLocalTimeZone(zone);
        const RecordId id = add(u"a"_s, {{u"due"_s, march}, {u"start"_s, QDateTime(march, QTime(0, 30))}});
        Form form(*m_database, id);
        QDateEdit startDate;
        QTimeEdit startTime;
        auto *more = new RecordForm(&form.editor);
        QVERIFY(more->bind(&startDate, u"start"_s) && more->bind(&startTime, u"start"_s));
        QCOMPARE(form.due.date(), march);
        QCOMPARE(startDate.date(), march);
        QCOMPARE(startTime.time(), QTime(0, 30));
        form.due.setDate(march.addMonths(2));
        startDate.setDate(march.addMonths(4));
        startTime.setTime(QTime(23, 45));
        QVERIFY(form.editor.submit());
        QCOMPARE(stored(id).value(u"due"_s), march.addMonths(2));
        QCOMPARE(stored(id).value(u"start"_s), QDateTime(march.addMonths(4), QTime(23, 45)));
    }

    void spinBoxShowsValueOutsideItsRange()
    {
        Form form(*m_database, add(u"a"_s, {{u"price"_s, 150}}));
        QTest::keyClick(&form.price, Qt::Key_Down);
        QCOMPARE(form.editor.values().value(u"price"_s), 149.0);
        form.editor.setRecordId(add(u"b"_s).toString());
        QCOMPARE(form.price.maximum(), 99.99);
    }

    void editableComboBoxAcceptsOnlyListedReference()
    {
        const RecordId first = add(u"a"_s);
        const RecordId second = add(u"b"_s);
        RecordEditor editor(m_database.get());
        editor.setCollection(u"notes"_s);
        QComboBox task;
        task.setModel(m_model.get());
        task.setEditable(true);
        task.setInsertPolicy(QComboBox::NoInsert);
        (new RecordForm(&editor))->bind(&task, u"title"_s);
        QTest::keyClicks(&task, u"x"_s);
        QVERIFY(!editor.submit());
        editor.revert();
        QCOMPARE(task.currentText(), u"");
        task.setCurrentText(u"b"_s);
        QCOMPARE(editor.values().value(u"title"_s), second.toString());
        task.setCurrentIndex(0);
        QVERIFY(editor.submit());
        QCOMPARE(editor.record().value(u"title"_s), first.toString());
    }

    void deletionDuringEditIsConflict()
    {
        signUp();
        const RecordId id = add(u"a"_s);
        Form form(*m_database, id);
        QTest::keyClicks(&form.title, u"b"_s);
        changeOnPhone(id, {});
        QCOMPARE(form.editor.syncState(), u"deleted");
        QVERIFY(form.editor.submit());
        WAIT_COMPARE(form.editor.syncState(), u"conflict");
        QVERIFY(form.editor.serverTexts().isEmpty());
        QTest::keyClicks(&form.title, u"c"_s);
        QVERIFY(form.editor.keepLocal());
        WAIT_COMPARE(stored(id).serverValues(), QVariantMap({{u"title"_s, u"abc"_s}, {u"due"_s, march}}));
    }

    void revertRestoresWidgets()
    {
        Form form(*m_database, add(u"a"_s));
        form.title.setText(u"b"_s);
        form.due.setDate(march.addDays(1));
        form.editor.revert();
        QCOMPARE(form.title.text(), u"a");
        QCOMPARE(form.due.date(), march);
        QVERIFY(!form.editor.isModified());
    }

    void createsRecordOnce()
    {
        Form form(*m_database, {});
        form.editor.setCollection(tasks.name);
        QVERIFY(!form.editor.submit());
        QTest::keyClicks(&form.title, u"a"_s);
        QVERIFY(form.editor.submit() && form.editor.submit());
        QCOMPARE(texts(*m_model), u"a");
        form.editor.setRecordId({});
        QCOMPARE(form.title.text(), u"");
    }

    void missingRecordIsNotCreated()
    {
        const RecordId id = add(u"a"_s);
        QVERIFY(m_database->remove(stored(id)));
        Form form(*m_database, id);
        QCOMPARE(form.editor.error().kind, ErrorKind::NotFound);
        form.title.setText(u"b"_s);
        QVERIFY(!form.editor.submit());
        QCOMPARE(m_model->rowCount(), 0);
    }

    void untouchedWidgetKeepsValue_data()
    {
        QTest::addColumn<int>("column");
        QTest::addColumn<QVariant>("previous");
        QTest::addColumn<QVariant>("value");
        const auto row = [](const char *name, int column, const QVariant &previous, const QVariant &value) {
            QTest::newRow(name) << column << previous << value;
        };
        row("rounded", Latitude, 1, 52.520008);
        row("above the range", Price, 1, 1234.5);
        row("below the range", Latitude, 1, -33.8688);
        row("large integer", Count, 1, 100);
        row("integer with 64 bits", Count, 1, (1LL << 53) + 1);
        row("absent number", Price, 1, {});
        row("date of the previous row", Due, march, {});
        row("default date", Due, {}, {});
        row("early date", Due, march, QDate(1685, 3, 31));
        row("time of the previous row", Start, tokyoTime, {});
        row("default time", Start, {}, {});
        row("offset and milliseconds", Start, {}, tokyoTime);
        row("not an item", Title, {}, {});
    }

    void untouchedWidgetKeepsValue()
    {
        QFETCH(int, column);
        QFETCH(QVariant, previous);
        QFETCH(QVariant, value);
        const auto widget = createWidget(column);
        RecordEditor editor(m_database.get());
        QVERIFY((new RecordForm(&editor))->bind(widget.get(), tasks.fields[column].name));
        const RecordId id = editTwoRows(editor, column, previous, value);
        const Fields expected = stored(id).fields.set(u"done"_s, false);
        widget->show();
        QTest::keyClick(widget.get(), Qt::Key_Return); // The widget parses its own text.
        QFocusEvent focusOut(QEvent::FocusOut);
        QCoreApplication::sendEvent(widget.get(), &focusOut);
        if (value.isNull())
            QCOMPARE(widget->property(column == Title ? "currentText" : "text").toString().trimmed(), u"");
        editor.setValue(u"done"_s, false);
        QVERIFY(editor.submit());
        QCOMPARE(stored(id).fields, expected);
    }

    void savesChangedWidget_data()
    {
        QTest::addColumn<int>("column");
        QTest::addColumn<QVariant>("previous");
        QTest::addColumn<QVariant>("value");
        QTest::addColumn<QString>("keys");
        QTest::addColumn<QVariant>("expected");
        const auto row = [](const char *name, int column, const QVariant &previous, const QVariant &value,
                            const QString &keys, const QVariant &expected) {
            QTest::newRow(name) << column << previous << value << keys << expected;
        };
        row("zero for an absent number", Count, 1, {}, u"0"_s, 0);
        row("decimal", Latitude, 1, 52.520008, u"52,53"_s, 52.53);
        row("date of the previous row", Due, march, {}, u"010327"_s, march);
        row("emptied number", Count, 1, 5, u"\b"_s, {});
        row("item", Title, {}, {}, u"c"_s, u"c"_s);
    }

    void savesChangedWidget()
    {
        QFETCH(int, column);
        QFETCH(QVariant, previous);
        QFETCH(QVariant, value);
        QFETCH(QString, keys);
        QFETCH(QVariant, expected);
        const auto widget = createWidget(column);
        RecordEditor editor(m_database.get());
        (new RecordForm(&editor))->bind(widget.get(), tasks.fields[column].name);
        const RecordId id = editTwoRows(editor, column, previous, value);
        if (auto *spinBox = qobject_cast<QAbstractSpinBox *>(widget.get()))
            spinBox->selectAll();
        QTest::keyClicks(widget.get(), keys);
        QVERIFY(editor.submit());
        QCOMPARE(stored(id).value(tasks.fields[column].name), expected);
    }

    void keepsTextAsTyped()
    {
        const RecordId id = add(u"a"_s, {{u"price"_s, 1.5}, {u"tags"_s, QStringList{u"x,y"_s, u"z"_s}}});
        RecordEditor editor(m_database.get());
        editor.setRecord(stored(id));
        RecordForm &form = *new RecordForm(&editor);
        QLineEdit price;
        QPlainTextEdit tags;
        QTextEdit title;
        QVERIFY(form.bind(&price, u"price"_s) && form.bind(&tags, u"tags"_s) &&
                form.bind(&title, u"title"_s));
        QTest::keyClicks(&price, u"05x"_s);
        QCOMPARE(price.text(), u"1,505x");
        QVERIFY(!editor.submit());
        QTest::keyClick(&price, Qt::Key_Backspace);
        QTest::keyClicks(&tags, u"new, "_s);
        QTest::keyClicks(&title, u"<b>"_s);
        QVERIFY(editor.submit());
        QCOMPARE(stored(id).values(), QVariantMap({{u"title"_s, u"<b>a"_s},
                                                   {u"price"_s, 1.505},
                                                   {u"tags"_s, QStringList{u"new"_s, u"x,y"_s, u"z"_s}}}));
    }

    void comboBoxStoresReferenceAndKeepsDeletedOne()
    {
        signUp();
        const RecordId first = add(u"a"_s);
        const RecordId second = add(u"b"_s);
        add(u"c"_s);
        const RecordId note = m_database->create(u"notes"_s, {{u"title"_s, first.toString()}}).value();
        RecordEditor editor(m_database.get());
        editor.setRecord(stored(note));
        QComboBox task;
        task.setModel(m_model.get());
        (new RecordForm(&editor))->bind(&task, u"title"_s);
        QCOMPARE(task.currentText(), u"a");
        QTest::keyClick(&task, Qt::Key_Down);
        QVERIFY(editor.submit());
        QCOMPARE(stored(note).value(u"title"_s), second.toString());

        changeOnPhone(second, {});
        WAIT_COMPARE(texts(*m_model), u"a c");
        QCOMPARE(task.currentIndex(), -1);
        QVERIFY(editor.submit());
        QCOMPARE(stored(note).value(u"title"_s), second.toString());
    }

    void foreignFormIsNotTouched()
    {
        add(u"a"_s);
        QStandardItemModel other(2, 2);
        other.setData(other.index(0, 0), 1234.567);
        QDoubleSpinBox number;
        QComboBox task;
        task.setEditable(true);
        task.setModel(m_model.get());
        QDataWidgetMapper mapper;
        mapper.setModel(&other);
        mapper.addMapping(&number, 0);
        mapper.addMapping(&task, 1, "currentIndex");
        for (const int row : {0, 1, 0}) {
            mapper.setCurrentIndex(row);
            QCoreApplication::processEvents();
        }
        QCOMPARE(other.index(0, 0).data(), 1234.567);
    }

    void mapperWithDelegateSavesOnlyChangesAndReverts()
    {
        const RecordId id = add(u"a"_s, {{u"price"_s, 1234.567}});
        QLineEdit title;
        QDoubleSpinBox price;
        QDataWidgetMapper mapper;
        mapper.setModel(m_model.get());
        mapper.setItemDelegate(new RecordDelegate(&mapper));
        mapper.addMapping(&title, Title);
        mapper.addMapping(&price, Price);
        mapper.toFirst();
        price.setValue(5);
        mapper.revert();
        QTest::keyClicks(&title, u"b"_s);
        QVERIFY(mapper.submit());
        QCOMPARE(stored(id).values(), QVariantMap({{u"title"_s, u"ab"_s}, {u"price"_s, 1234.567}}));
    }

    void untouchedFieldsFollowOtherDevice()
    {
        signUp();
        const RecordId id = add(u"a"_s);
        Form form(*m_database, id);
        changeOnPhone(id, {{u"title"_s, u"b"_s}});
        QCOMPARE(form.title.text(), u"b");
        QTest::keyClicks(&form.title, u"c"_s);
        changeOnPhone(id, {{u"price"_s, 2.125}});
        QCOMPARE(form.title.text(), u"bc");
        QCOMPARE(form.price.text().left(3), u"2,1");

        QVERIFY(form.editor.submit());
        WAIT_COMPARE(stored(id).serverValues(),
                     QVariantMap({{u"title"_s, u"bc"_s}, {u"price"_s, 2.125}, {u"due"_s, march}}));
    }

    /// The second form reads the record after the change.
    void concurrentChangeIsConflict()
    {
        signUp();
        const RecordId id = add(u"a"_s);
        Form form(*m_database, id);
        QTest::keyClicks(&form.title, u"b"_s);
        changeOnPhone(id, {{u"price"_s, 2.5}, {u"title"_s, u"theirs"_s}});
        const Form second(*m_database, id);
        QCOMPARE(second.title.text(), u"theirs");
        QTest::keyClicks(&form.title, u"\bbc"_s); // The text passes its initial value.
        form.price.setValue(3);
        QVERIFY(form.editor.submit());
        WAIT_COMPARE(stored(id).sync.state, SyncState::Conflict);
        QCOMPARE(stored(id).value(u"title"_s), u"abc"_s);
        QCOMPARE(stored(id).conflictingFields, QStringList{u"title"_s});

        WAIT_COMPARE(form.editor.record(), stored(id));
        QCOMPARE(form.editor.serverTexts().value(u"title"_s), u"theirs"_s);
        QVERIFY(form.editor.keepRemote());
        QCOMPARE(form.title.text(), u"theirs");
        QCOMPARE(form.price.value(), 3.0);
    }

    void mergesTagsOfOtherDevice()
    {
        signUp();
        const RecordId id = add(u"a"_s, {{u"tags"_s, QStringList{u"x"_s}}});
        RecordEditor editor(m_database.get());
        editor.setRecord(stored(id));
        editor.setValue(u"tags"_s, u"x, mine"_s);
        changeOnPhone(id, {{u"tags"_s, QStringList{u"theirs"_s, u"x"_s}}});
        QVERIFY(editor.submit());
        WAIT_COMPARE(stored(id).serverValues().value(u"tags"_s),
                     QStringList({u"mine"_s, u"theirs"_s, u"x"_s}));
    }

    void becomesEmptyWithAccountChange()
    {
        signUp();
        const RecordId id = add(u"a"_s, {{u"price"_s, 7}, {u"due"_s, march}, {u"done"_s, true}});
        const Record previous = stored(id);
        Form form(*m_database, id);
        QTest::keyClicks(&form.title, u"secret"_s);
        m_database->signOut();
        QCOMPARE(form.title.text(), u"");
        QVERIFY(!form.title.isUndoAvailable());
        QCOMPARE(form.price.text(), u"");
        QVERIFY(!form.done.isChecked());
        QCOMPARE(form.due.text().trimmed(), u"");

        QVERIFY(m_database->create(tasks.name, id, {{u"title"_s, u"local"_s}}));
        form.editor.setRecord(previous);
        form.title.setText(u"b"_s);
        QVERIFY(!form.editor.submit());
        QCOMPARE(texts(*m_model), u"local");
    }
};

DAYBOOK_TEST(TestRecordForm)

} // namespace daybook::tst_recordform

#include "tst_recordform.moc"
