#include "sync/internal/protocol/fieldcodec.h"

#include "sync/record/fieldsjson.h"
#include "tests/support/testcollections.h"
#include "tests/support/testing.h"

namespace daybook::tst_fieldcodec {

using namespace Qt::StringLiterals;

namespace {

Fields withNumberedFields(Fields fields, qsizetype count)
{
    for (qsizetype i = 0; i < count; ++i)
        fields.set(u"f%1"_s.arg(i), true);
    return fields;
}

} // namespace

class TestFieldCodec : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void encodesCanonicalForm_data()
    {
        QTest::addColumn<QByteArray>("json");
        QTest::addColumn<QByteArray>("canonical");
        const auto row = [](const char *name, const QByteArray &json, const QByteArray &canonical) {
            QTest::newRow(name) << json << canonical;
        };
        row("order and white space", R"({ "b" : false, "a" : true, "B" : 1 })",
            R"({"B":1,"a":true,"b":false})");
        row("absent values", R"({"a":null,"b":""})", "{}");
        row("decimals", R"({"a":1.50,"b":15e-1,"c":-0})", R"({"a":1.5,"b":1.5,"c":0})");
        row("other numbers", R"({"a":0.00001,"b":1e300})", R"({"a":0.00001,"b":1e300})");
        row("nested values", R"({"a":[ {"z":null,"y":""}, 2.0 ]})", R"({"a":[{"y":"","z":null},2]})");
        row("escapes", R"({"a":"\u0061\/\u000a\u0000"})", R"({"a":"a/\n\u0000"})");
        row("noncharacters", "{\"a\":[\"\xEF\xBF\xBE\xEF\xBF\xBF\"]}", R"({"a":["\ufffe\uffff"]})");
        row("described time", R"({"doneAt":"2026-01-13t09:10:00.5+00:00"})",
            R"({"doneAt":"2026-01-13T09:10:00.500Z"})");
        row("undescribed time", R"({"a":"2026-01-13t09:10:00.5+00:00"})",
            R"({"a":"2026-01-13t09:10:00.5+00:00"})");
        row("invalid time", R"({"doneAt":"yesterday"})", R"({"doneAt":"yesterday"})");
    }
    void encodesCanonicalForm()
    {
        QFETCH(const QByteArray, json);
        const Fields fields = decodeFields(taskCollection(), json).value();
        QTEST(encodeFields(fields), "canonical");
        QCOMPARE(decodeFields(taskCollection(), encodeFields(fields)).value(), fields);
    }

    void unknownFieldsRoundTrip()
    {
        const Fields original = fullTaskFields(u"a"_s);
        const Fields relayed =
            decodeFields(*olderEntryAndTaskSchema().find(u"tasks"_s), encodeFields(original)).value();
        QCOMPARE(decodeFields(taskCollection(), encodeFields(relayed)).value(), original);
    }

    void rejectsJsonThatIsNotAnObject()
    {
        for (const char *json : {"", "[]", "null", "{", R"({"a":1,"a":1})"})
            QCOMPARE(decodeFields(taskCollection(), json).error().kind, ErrorKind::InvalidArgument);
    }

    void enforcesLimits_data()
    {
        QTest::addColumn<Collection>("collection");
        QTest::addColumn<Fields>("largest");
        QTest::addColumn<Fields>("tooLarge");
        const auto row = [](const char *name, const Collection &collection, qsizetype limit,
                            const auto &make) {
            QTest::newRow(name) << collection << Fields(make(limit)) << Fields(make(limit + 1));
        };
        row("fields", taskCollection(), maximumFieldCount,
            [](qsizetype count) { return withNumberedFields({}, count); });
        row("name", taskCollection(), 64, [](qsizetype length) {
            return Fields{{u"a"_s.repeated(length), true}};
        });
        row("bytes", taskCollection(), maximumFieldsBytes, [](qsizetype bytes) {
            return withField({}, "a", u"x"_s.repeated(bytes - QByteArray(R"({"a":""})").size()));
        });
        row("depth", taskCollection(), maximumFieldsDepth, [](qsizetype depth) {
            return withField({}, "a", JsonText{QByteArray(depth - 1, '[') + QByteArray(depth - 1, ']')});
        });
        row("values", taskCollection(), maximumFieldsValues, [](qsizetype count) {
            return withField({}, "a", JsonText{'[' + QByteArray("0,").repeated(count - 3) + "0]"});
        });
    }
    void enforcesLimits()
    {
        QFETCH(const Collection, collection);
        QFETCH(const Fields, largest);
        QFETCH(const Fields, tooLarge);
        QVERIFY(checkFieldLimits(collection, largest));
        QVERIFY(!checkFieldLimits(collection, tooLarge));
    }

    void preparesCanonicalJson()
    {
        const Fields task =
            withField(fullTaskFields(u"a"_s), "tags", JsonText{R"([ "home", {"rank": 1.0} ])"});
        QCOMPARE(prepareFields(taskCollection(), task).value(), fullTaskFields(u"a"_s));
    }

    void prepareNamesInvalidField_data()
    {
        QTest::addColumn<QByteArray>("field");
        QTest::addColumn<FieldValue>("value");
        const auto row = [](const char *name, const QByteArray &field, const FieldValue &value) {
            QTest::newRow(name) << field << value;
        };
        row("malformed JSON", "tags", JsonText{"[1,"});
        row("JSON text", "tags", JsonText{"\"a\""});
        row("year 10000", "doneAt", OffsetDateTime{fromEpochMilliseconds(253'402'300'800'000), {}});
        row("offset of 24 hours", "doneAt", OffsetDateTime{{}, std::chrono::hours(24)});
    }
    void prepareNamesInvalidField()
    {
        QFETCH(const QByteArray, field);
        QFETCH(const FieldValue, value);
        const auto prepared =
            prepareFields(taskCollection(), withField(fullTaskFields(u"a"_s), field.constData(), value));
        QVERIFY(!prepared);
        QVERIFY2(prepared.error().detail.contains(QLatin1StringView(field)),
                 qPrintable(prepared.error().detail));
    }
};

DAYBOOK_TEST(TestFieldCodec)

} // namespace daybook::tst_fieldcodec

#include "tst_fieldcodec.moc"
