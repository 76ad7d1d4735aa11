#include "models/calendar/timeresolver.h"
#include "models/export/formats/csvformat.h"
#include "models/import/parsers/datetimeparser.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/read/csvreader.h"
#include "models/import/read/textencoding.h"
#include "tests/support/testing.h"

#include <QStringEncoder>

namespace daybook::tst_csv {

using namespace Qt::StringLiterals;

/// Tests the parsers for encodings, rows and cells.
class TestCsv : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void decodesText_data();
    void decodesText();
    void marksInvalidBytes();
    void knowsZoneAliases();
    void splitsRows_data();
    void splitsRows();
    void parsesNumbers_data();
    void parsesNumbers();
    void parsesDurations_data();
    void parsesDurations();
    void parsesTimes_data();
    void parsesTimes();
    void formulaEscapingRoundTrips();
};

void TestCsv::decodesText_data()
{
    QTest::addColumn<QByteArray>("encoding");
    QTest::addColumn<QString>("text");
    QTest::addColumn<QByteArray>("bytes");
    // Without ICU, QStringEncoder lacks the legacy encodings, so their rows list the bytes.
    const auto row = [](const char *encoding, const char *pattern, const char *hex = nullptr) {
        const QString text = QString::fromUtf8(pattern).replace(u"BOM"_s, u"\uFEFF"_s);
        QTest::addRow("%s: %s", encoding, pattern)
            << QByteArray(encoding) << text
            << (hex ? QByteArray::fromHex(hex) : QByteArray(QStringEncoder(encoding).encode(text)));
    };
    row("utf-8", "");
    row("utf-8", "Café €");
    row("utf-8", "BOMvalue");
    row("utf-16le", "BOM값");
    row("utf-16be", "BOM값");

    row("windows-1252", "Café € – ü", "436166e92080209620fc");
    row("windows-1252", "Café", "436166e9");
    row("windows-1252", "Alimentação;Educação", "416c696d656e7461e7e36f3b4564756361e7e36f");
    row("windows-1252", "Crème brûlée;20 °C;5 m³", "4372e86d65206272fb6ce9653b323020b0433b35206db3");
    row("windows-949", "날짜,한글, 똠 값", "b3afc2a52cc7d1b1db2c208c6320b0aa");
    row("windows-1250", "Datum;Částka;Pečivo", "446174756d3bc8e173746b613b5065e869766f");
    row("windows-1251", "Дата;Сумма", "c4e0f2e03bd1f3ecece0");
    row("shift_jis", "日付,金額", "93fa95742c8be08a7a");
    row("gb18030", "日期,金额", "c8d5c6da2cbdf0b6ee");
}

void TestCsv::decodesText()
{
    QFETCH(QByteArray, encoding);
    QFETCH(QString, text);
    QFETCH(QByteArray, bytes);
    QCOMPARE(evidentEncoding(bytes), encoding.startsWith("utf") ? encoding : QByteArray());
    QCOMPARE(decodeText(bytes, encoding), text.remove(QChar(0xFEFF)));
}

void TestCsv::marksInvalidBytes()
{
    QCOMPARE(decodeText("\xB0\xA1,\xB0,1", "windows-949"), u"가,\uFFFD,1"_s);
    QVERIFY(!isSupportedEncoding("windows-9"));
}

void TestCsv::knowsZoneAliases()
{
    const QDateTime summer = QDateTime::fromString(u"2026-07-01T00:00:00Z"_s, Qt::ISODate);
    for (const auto &[name, minutes] : {std::pair(u"WET", 60),
                                        {u"CET", 120},
                                        {u"EET", 180},
                                        {u"Asia/Calcutta", 330},
                                        {u"Europe/Kiev", 180}})
        QCOMPARE(parseTimeZoneName(name).offsetFromUtc(summer), minutes * 60);
    QVERIFY(!parseTimeZoneName(u"Europe/Atlantis").isValid());
}

void TestCsv::splitsRows_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QStringList>("rows");
    const auto row = [](const char *label, const char *text, const char *rows) {
        QTest::newRow(label) << QString::fromUtf8(text)
                             << QString::fromUtf8(rows).split(u'|', Qt::SkipEmptyParts);
    };
    row("empty", "", "");
    row("CR LF", "a,b\r\nc,d\r\n", "1:a/b|2:c/d");
    row("LF, no final line break", "a,b\nc,d", "1:a/b|2:c/d");
    row("CR", "a\rb", "1:a|2:b");
    row("empty lines", "\n\na\n\nb\n", "3:a|5:b");
    row("empty cells", ",a,\n,,\nb,", "1:/a/|3:b/");
    row("quotation marks", R"("a ""b"", c",d)", R"(1:a "b", c/d)");
    row("line breaks in a cell", "\"a\r\nb\nc\",d\ne", "1:a\r\nb\nc/d|4:e");
    row("quotation mark in an unquoted cell", "6\" pipe,b", "1:6\" pipe/b");
    row("undoubled quotation marks", R"("a "b" c",d)", R"(1:a "b" c/d)");
    row("unterminated quotation mark", "a\n\"b,c\nd", "1:a|2:\"b/c|3:d");
    row("quotation marks around rows", "2026-04-03,\"a\n2026-04-04,6\"", "1:2026-04-03/a\n2026-04-04,6");
    row("spaces are preserved", " a , b", "1: a / b");
    row("spaces around quotation marks", "a, \"b,c\" ,=\"007\"", "1:a/b,c/007");
}

void TestCsv::splitsRows()
{
    QFETCH(QString, text);
    ReaderEdition edition;
    const CsvDocument document(text, u',', edition);
    QStringList rows;
    for (qsizetype i = 0; i < document.rowCount(); ++i) {
        const CsvRow row = document.row(i);
        rows += u"%1:%2"_s.arg(row.line).arg(row.excerpt(u'/'));
    }
    QTEST(rows, "rows");
}

void TestCsv::parsesNumbers_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("withPoint");
    QTest::addColumn<QString>("withComma");
    const auto row = [](const char *text, const char *withPoint, const char *withComma) {
        QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(withPoint)
                            << QString::fromUtf8(withComma);
    };
    row("72", "72", "72");
    row("72.4", "72.4", "");
    row("45,85", "", "45.85");
    row("1.234", "1.234", "1234");
    row("1.234,56", "", "1234.56");
    row("1,234,567.8", "1234567.8", "");
    row("1 234,5", "", "1234.5");
    row("1\u00A0234", "1234", "1234");
    row("1'234.50", "1234.5", "");
    row("0.123", "0.123", "");
    row("12.34.56", "", "");
    row("1,2345", "", "1.235");
    row("1234,567", "", "1234.567");
    row("-5", "-5", "-5");
    row("\u2212 5,5", "", "-5.5");
    row("+5", "5", "5");
    row("$1,234.56", "1234.56 $", "");
    row("-\u20AC 3", "-3 €", "-3 €");
    row("45,85 \u20AC", "", "45.85 €");
    row("8,500원", "8500 원", "8.5 원");
    row("\u0664\u0665", "45", "45");
    row("", "", "");
    row("-", "", "");
    row("5 kg", "5 kg", "5 kg");
    row("5.4 mmol/L", "5.4 mmol/L", "");
    row("($31.40)", "-31.4 $", "");
    row("$-31.40", "-31.4 $", "");
    row("31.40-", "-31.4", "");
    row("31.40 DR", "-31.4", "");
    row("31,40 S", "", "-31.4");
    row("CHF 12.-", "12 CHF", "");
    row("-.5", "-0.5", "");
    row("-0.0004", "0", "");
    row("(-5)", "", "");
    row("<5", "", "");
    row("1.5k", "", "");
    row("5-6", "", "");
    row("1e30", "", "");
    row("1,00,000.50", "100000.5", "");
    row("1,00", "", "1");
    row("1e3", "1000", "1000");
    row("03.04.2026", "", "");
}

void TestCsv::parsesNumbers()
{
    QFETCH(QString, text);
    for (const auto &[decimalPoint, column] : {std::pair(u'.', "withPoint"), {u',', "withComma"}}) {
        const auto quantity = parseQuantity(text, decimalPoint);
        QTEST(quantity ? u"%1 %2"_s.arg(quantity->value.toString(), quantity->unit).trimmed() : QString(),
              column);
    }
}

void TestCsv::parsesDurations_data()
{
    QTest::addColumn<qint64>("seconds");
    for (const auto &[text, seconds] : {std::pair("7:30", 27'000),
                                        {"7:30:15", 27'015},
                                        {"26:00 h", 93'600},
                                        {"7h 30min", 27'000},
                                        {"7h30", 27'000},
                                        {"45 min", 2700},
                                        {"PT1H5S", 3605},
                                        {"7시간 30분", 27'000},
                                        {"7:75", -1},
                                        {"7", -1},
                                        {"7 kg", -1}})
        QTest::newRow(text) << qint64(seconds);
}

void TestCsv::parsesDurations()
{
    const auto duration = parseDuration(QString::fromUtf8(QTest::currentDataTag()));
    QTEST(qint64(duration ? duration->count() / 1000 : -1), "seconds");
}

void TestCsv::parsesTimes_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<DateOrder>("order");
    QTest::addColumn<QString>("time");
    const auto row = [](const char *text, DateOrder order, const char *time) {
        QTest::addRow("%s, order %d", text, static_cast<int>(order))
            << QString::fromUtf8(text) << order << QString::fromLatin1(time);
    };
    using enum DateOrder;
    row("03/04/2026", DayFirst, "2026-04-03");
    row("03/04/2026", MonthFirst, "2026-03-04");
    row("03/04/2026", YearFirst, "");
    row("13/04/2026", MonthFirst, "");
    row("03.04.2026", MonthFirst, "");
    row("3.4.26 9:05", DayFirst, "2026-04-03 09:05:00.000");
    row("26-04-03", YearFirst, "2026-04-03");
    row("1.12.69", DayFirst, "1969-12-01");
    for (const DateOrder order : allDateOrders) {
        row("2026-04-03", order, "2026-04-03");
        row("29-Jun-2022", order, "2022-06-29");
        row("June 29, 2022, 3:05 PM", order, "2022-06-29 15:05:00.000");
        row("29. sept. 2022", order, "2022-09-29");
        row("2026-Apr-03", order, "2026-04-03");
        row("June 29, 2022,\u00A03:05\u202FPM", order, "2022-06-29 15:05:00.000");
        row("2026년 4월 3일 오후 3:05", order, "2026-04-03 15:05:00.000");
        row("2026. 4. 3. 오전 12:05", order, "2026-04-03 00:05:00.000");
    }
    row("5. červen 2026", DayFirst, "2026-06-05");
    row("5. července 2026", DayFirst, "2026-07-05");
    row("Di., 3. März 2026 um 07:45 Uhr", DayFirst, "2026-03-03 07:45:00.000");
    row("mar, 17 de febrero de 2026 7:45 p. m.", DayFirst, "2026-02-17 19:45:00.000");
    row("Sat Feb 14 07:45:00 CET 2026", DayFirst, "2026-02-14 07:45:00.000 60");
    row("07:45 14-02-2026", DayFirst, "2026-02-14 07:45:00.000");
    row("14.02.2026 - 07.45", DayFirst, "2026-02-14 07:45:00.000");
    row("14/02/2026 7h45", DayFirst, "2026-02-14 07:45:00.000");
    row("2026年2月14日", DayFirst, "2026-02-14");
    row("20260214T074500Z", DayFirst, "2026-02-14 07:45:00.000 0");
    row("Feb 2026", DayFirst, "2026-02-01");
    row("2026-02-14 07:00-07:15", DayFirst, "2026-02-14 07:00:00.000");
    row("2026-02-14 07:00 - 08:00", DayFirst, "2026-02-14 07:00:00.000");
    row("2026-02-14T07:00-08:00", DayFirst, "2026-02-14 07:00:00.000 -480");
    row("2026-02-14T07:00:00+01:00[Europe/Berlin]", DayFirst, "2026-02-14 07:00:00.000 60");
    row("2026-02-14 07:00 GMT+2", DayFirst, "2026-02-14 07:00:00.000 120");
    row("2026-01-13T09:10:00.123+09:00", DayFirst, "2026-01-13 09:10:00.123 540");
    row("2026-01-13 09:10:00 -0330", DayFirst, "2026-01-13 09:10:00.000 -210");
    row("1771052520", DayFirst, "2026-02-14 07:02:00.000 0");
    row("1771052520.25", DayFirst, "2026-02-14 07:02:00.250 0");
    row("1771052520000123", DayFirst, "2026-02-14 07:02:00.000 0");
    for (const char *text : {"31/02/2026", "2026-04-03 25:00", "2026-04-03 noon", "29-Foo-2022", "3/4/202",
                             "12.5", "2026.02", "1,234.56", "20260214.5", "120/80/64"})
        row(text, DayFirst, "");
}

void TestCsv::parsesTimes()
{
    QFETCH(QString, text);
    QFETCH(DateOrder, order);
    const auto time =
        ParsedDateTime::parse(text).value_or(ParsedDateTime::parseEpoch(text).value_or(ParsedDateTime()));
    QStringList parts = {time.date(order).toString(Qt::ISODate)};
    if (time.timeOfDay)
        parts += QTime::fromMSecsSinceStartOfDay(int(time.timeOfDay->count())).toString(Qt::ISODateWithMs);
    if (time.utcOffset)
        parts += QString::number(time.utcOffset->count());
    QTEST(parts.join(u' '), "time");
}

void TestCsv::formulaEscapingRoundTrips()
{
    for (const char *text : {"=1+1", "-5", "+x", "@x", "\tx", "'=1", "''-", "'a", "a=1", "", "'"}) {
        const QString escapedText = escapeFormula(QString::fromLatin1(text));
        QVERIFY2(!QByteArray("=+-@\t").contains(escapedText.toLatin1().left(1)) || escapedText.isEmpty(),
                 text);
        QCOMPARE(unescapeFormula(escapedText), QString::fromLatin1(text));
    }
}

DAYBOOK_TEST(TestCsv)

} // namespace daybook::tst_csv

#include "tst_csv.moc"
