#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_collection {

using namespace Qt::StringLiterals;

/// Tests Fields and the descriptors of collections.
class TestCollection : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void emptyTextIsAbsent()
    {
        Fields fields{{u"b"_s, false}, {u"a"_s, Decimal()}, {u"empty"_s, u""_s}, {u"none"_s, {}}};
        QCOMPARE(fields.names(), QStringList({u"a"_s, u"b"_s}));
        fields.set(u"a"_s, QString()).set(u"b"_s, {});
        QCOMPARE(fields, Fields());
    }

    void getReturnsDefaultForOtherType()
    {
        const Fields fields = taskFields(u"a"_s);
        QCOMPARE(fields.get<QString>(u"title"_s), u"a"_s);
        QCOMPARE(fields.get<bool>(u"title"_s), false);
        QCOMPARE(fields.get<Decimal>(u"absent"_s), Decimal());
    }

    void equalityIncludesUtcOffset()
    {
        const Fields inUtc{{u"at"_s, OffsetDateTime{}}};
        QVERIFY(inUtc != withField(inUtc, "at", OffsetDateTime{{}, std::chrono::hours(1)}));
    }

    void entryConversionIsLossless()
    {
        const EntryFields entry{RecordId::derived({}, "tracker"),
                                OffsetDateTime{{}, std::chrono::hours(9)},
                                {{u"k"_s, Quantity(*Decimal::fromThousandths(1500), u"kg"_s)}},
                                u"n"_s,
                                u"l"_s,
                                {{u"k"_s, Quantity()}},
                                Occurrence{RecordId::derived({}, "rule"), u"2027-01"_s},
                                RecordId::derived({}, "row"),
                                QDate(2026, 2, 5),
                                QStringLiteral("Payee"),
                                {{QStringLiteral("Food"), *Decimal::fromThousandths(1500)}},
                                true};
        QCOMPARE(Fields(entry).names().size(), entryCollection().fields.size());
        QCOMPARE(EntryFields::from(withField(entry, "unknown", true)), entry);
    }

    void validatesNames_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<bool>("isCollectionName");
        QTest::addColumn<bool>("isFieldName");
        QTest::newRow("plain") << u"a_1"_s << true << true;
        QTest::newRow("uppercase") << u"doneAt"_s << false << true;
        QTest::newRow("32 characters") << u"a"_s.repeated(32) << true << true;
        QTest::newRow("33 characters") << u"a"_s.repeated(33) << false << true;
        QTest::newRow("64 characters") << u"a"_s.repeated(64) << false << true;
        QTest::newRow("65 characters") << u"a"_s.repeated(65) << false << false;
        QTest::newRow("empty") << QString() << false << false;
        QTest::newRow("leading digit") << u"1a"_s << false << false;
        QTest::newRow("quotation mark") << u"a\"b"_s << false << false;
        QTest::newRow("trailing line break") << u"a\n"_s << false << false;
        QTest::newRow("not ASCII") << u"ä"_s << false << false;
    }
    void validatesNames()
    {
        QFETCH(const QString, name);
        QTEST(isValidCollectionName(name), "isCollectionName");
        QTEST(isValidFieldName(name), "isFieldName");
    }

    void checksValues_data()
    {
        QTest::addColumn<Fields>("fields");
        QTest::addColumn<QString>("invalidField");
        const auto row = [](const char *name, const char *field, const FieldValue &value,
                            bool isValid = false) {
            QTest::newRow(name) << withField(fullTaskFields(u"a"_s), field, value)
                                << (isValid ? QString() : QString::fromLatin1(field));
        };
        row("longest text", "title", u"😀"_s.repeated(100), true);
        row("absent optional field", "tags", {}, true);
        row("unknown field", "color", u"red"_s, true);
        row("absent required field", "title", {});
        row("text is too long", "title", u"a"_s.repeated(101));
        row("text cannot be stored", "title", QString(QChar(0)));
        row("not text", "title", true);
        row("not a Boolean", "done", u"true"_s);
        row("not a time", "doneAt", u"yesterday"_s);
        row("not JSON", "tags", u"[]"_s);
        row("not a decimal", "minHours", JsonText{"0.0001"});
        row("validate function fails", "done", false);
    }
    void checksValues()
    {
        QFETCH(const Fields, fields);
        QFETCH(const QString, invalidField);
        const Result<void> checked = taskCollection().check(fields);
        QCOMPARE(checked.has_value(), invalidField.isEmpty());
        if (!checked)
            QVERIFY2(checked.error().detail.contains(invalidField), qPrintable(checked.error().detail));
    }

    void descriptorErrorNamesField_data()
    {
        QTest::addColumn<QList<Collection>>("collections");
        QTest::addColumn<QString>("message");
        const auto row = [](const char *name, const QList<Collection> &collections, const char *message) {
            QTest::newRow(name) << collections << QString::fromLatin1(message);
        };
        const auto withSpec = [](const Field &field) {
            Collection collection = taskCollection();
            collection.fields.append(field);
            return collection;
        };
        row("invalid field name", {withSpec({u"due date"_s})}, "\"tasks\", field \"due date\"");
        row("duplicate field", {withSpec({u"done"_s})}, "\"tasks\", field \"done\"");
        row("invalid type", {withSpec({u"due"_s, Field::Type{}})}, "\"tasks\", field \"due\"");
        row("invalid length", {withSpec({.name = u"note"_s, .maximumCodePoints = 0})},
            "\"tasks\", field \"note\"");
        Collection wide{u"wide"_s};
        for (int i = 1; i <= maximumFieldCount + 1; ++i)
            wide.fields.append({u"f%1"_s.arg(i)});
        row("too many fields", {wide}, "\"wide\", field \"f65\"");
        row("index of an unknown field", {{u"tasks"_s, {}, {{u"due"_s}}}}, "\"tasks\", field \"due\"");
        row("empty index", {{u"tasks"_s, {}, {QStringList()}}}, "at least one field");

        row("invalid collection name", {{u"Tasks"_s}}, "\"Tasks\"");
        row("duplicate collection", {taskCollection(), taskCollection()}, "\"tasks\"");
        row("no collection", {}, "1 to 32");
        QList<Collection> many;
        for (int i = 0; i <= maximumCollections; ++i)
            many.append({u"c%1"_s.arg(i)});
        row("too many collections", many, "1 to 32");
    }
    void descriptorErrorNamesField()
    {
        QFETCH(const QList<Collection>, collections);
        QFETCH(const QString, message);
        const Result<void> checked = Schema{collections}.check();
        QVERIFY(!checked);
        QCOMPARE(checked.error().kind, ErrorKind::InvalidArgument);
        QVERIFY2(checked.error().detail.contains(message), qPrintable(checked.error().detail));
    }
};

DAYBOOK_TEST(TestCollection)

} // namespace daybook::tst_collection

#include "tst_collection.moc"
