#include "models/io/csvreader.h"
#include "models/io/csvsniffer.h"
#include "tests/support/testing.h"

#include <QScopeGuard>
#include <QTimeZone>

namespace daybook::tst_csv {

/// Tests encoding detection, CSV parsing and format detection.
class TestCsv : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { qputenv("TZ", "Europe/Berlin"); }

    void detectsEncoding_data();
    void detectsEncoding();
    void truncatedCharacterIsStillUtf8();
    void splitsRows_data();
    void splitsRows();
    void parsesNumbers_data();
    void parsesNumbers();
    void parsesTimes_data();
    void parsesTimes();
    void detectsOneFormatPerFile_data();
    void detectsOneFormatPerFile();
    void handlesDstGapAtMidnight();
    void prefersExactMonthName();
    void keepsExplicitFormatSettings();
    void resolvesAmbiguousDstTimeFromPreviousRow();
    void formulaEscapingRoundTrips();
};

void TestCsv::detectsEncoding_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<TextEncoding>("encoding");
    QTest::addColumn<QString>("text");
    const auto row = [](const char *label, const QByteArray &bytes, TextEncoding encoding,
                        const QString &text) { QTest::newRow(label) << bytes << encoding << text; };
    using enum TextEncoding;
    row("empty", {}, Utf8, {});
    row("UTF-8", "Caf\xC3\xA9 \xE2\x82\xAC", Utf8, QStringLiteral("Café €"));
    row("UTF-8 with BOM", "\xEF\xBB\xBFvalue", Utf8, QStringLiteral("value"));
    row("Windows-1252", "Caf\xE9 \x80 \x96 \xFC", Windows1252, QStringLiteral("Café € – ü"));
    row("Windows-1252 at the very end", "Caf\xE9", Windows1252, QStringLiteral("Café"));
    row("Windows-1252 with adjacent accents", "Alimenta\xE7\xE3o;Educa\xE7\xE3o", Windows1252,
        QStringLiteral("Alimentação;Educação"));
    row("Windows-949", "\xC7\xD1\xB1\xDB, \x8C\x63 \xB0\xAA", Windows949, QStringLiteral("한글, 똠 값"));
    row("UTF-16 LE with BOM", QByteArray("\xFF\xFE\x12\xAC", 4), Utf16LittleEndian, QStringLiteral("값"));
    row("UTF-16 BE with BOM", QByteArray("\xFE\xFF\xAC\x12", 4), Utf16BigEndian, QStringLiteral("값"));
    row("UTF-16 LE", QByteArray("1\0;\0", 4), Utf16LittleEndian, QStringLiteral("1;"));
    row("UTF-16 BE", QByteArray("\0001\0;", 4), Utf16BigEndian, QStringLiteral("1;"));
}

void TestCsv::detectsEncoding()
{
    QFETCH(QByteArray, bytes);
    QFETCH(TextEncoding, encoding);
    EncodingDetector detector;
    for (const char byte : bytes) // Chunk boundaries must not matter.
        detector.add(QByteArrayView(&byte, 1));
    QCOMPARE(detector.finish(), encoding);
    TextDecoder decoder(encoding);
    QString text;
    for (const char byte : bytes)
        text += decoder.decode(QByteArrayView(&byte, 1));
    QTEST(text, "text");
}

/// Some applications truncate text in the middle of a character.
void TestCsv::truncatedCharacterIsStillUtf8()
{
    EncodingDetector detector;
    detector.add("M\xC3;" + QByteArray("\xC3\xBC ").repeated(30));
    QCOMPARE(detector.finish(), TextEncoding::Utf8);
}

void TestCsv::splitsRows_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QList<CsvRow>>("rows");
    const auto row = [](const char *label, const char *text, const QList<CsvRow> &rows) {
        QTest::newRow(label) << QString::fromUtf8(text) << rows;
    };
    const auto cells = [](const char *text) { return QString::fromUtf8(text).split(QLatin1Char('/')); };
    row("empty", "", {});
    row("CR LF", "a,b\r\nc,d\r\n", {{1, cells("a/b"), false}, {2, cells("c/d"), false}});
    row("LF, no final line break", "a,b\nc,d", {{1, cells("a/b"), false}, {2, cells("c/d"), false}});
    row("CR", "a\rb", {{1, cells("a"), false}, {2, cells("b"), false}});
    row("empty lines", "\n\na\n\nb\n", {{3, cells("a"), false}, {5, cells("b"), false}});
    row("empty cells", ",a,\n,,\n", {{1, cells("/a/"), false}, {2, cells("//"), false}});
    row("quotation marks", R"("a ""b"", c",d)", {{1, cells(R"(a "b", c/d)"), false}});
    row("line breaks in a cell", "\"a\r\nb\nc\",d\ne",
        {{1, cells("a\r\nb\nc/d"), false}, {4, cells("e"), false}});
    row("quotation mark in an unquoted cell", "6\" pipe,b", {{1, cells("6\" pipe/b"), false}});
    row("unterminated quotation mark", "a\n\"b,c\nd", {{1, cells("a"), false}, {2, cells("b,c\nd"), true}});
    row("spaces are preserved", " a , b", {{1, cells(" a / b"), false}});
}

void TestCsv::splitsRows()
{
    QFETCH(QString, text);
    CsvReader singleChunk(QLatin1Char(','));
    QList<CsvRow> rows = singleChunk.read(text);
    rows += singleChunk.finish();
    QTEST(rows, "rows");
    CsvReader chunkedReader(QLatin1Char(','));
    rows.clear();
    for (const QChar c : text)
        rows += chunkedReader.read(QStringView(&c, 1));
    rows += chunkedReader.finish();
    QTEST(rows, "rows");
}

void TestCsv::parsesNumbers_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("withPoint");
    QTest::addColumn<QString>("withComma");
    const auto row = [](const char *text, const char *withPoint, const char *withComma) {
        QTest::newRow(text) << QString::fromUtf8(text) << QString::fromLatin1(withPoint)
                            << QString::fromLatin1(withComma);
    };
    row("72", "72", "72");
    row("72.4", "72.4", "");
    row("45,85", "", "45.85");
    row("1.234", "1.234", "1234");
    row("1.234,56", "", "1234.56");
    row("1,234,567.8", "1234567.8", "");
    row("1 234,5", "", "1234.5");
    row("1\u00A0234", "1234", "1234");
    row("1'234.50", "1234.50", "");
    row("0.123", "0.123", "");
    row("12.34.56", "", "");
    row("1,2345", "", "1.2345");
    row("1234,567", "", "1234.567");
    row("-5", "-5", "-5");
    row("\u2212 5,5", "", "-5.5");
    row("+5", "5", "5");
    row("$1,234.56", "1234.56", "");
    row("-\u20AC 3", "-3", "-3");
    row("45,85 \u20AC", "", "45.85");
    row("8,500원", "8500", "");
    row("\u0664\u0665", "45", "45");
    row("", "", "");
    row("-", "", "");
    row("5 kg", "", "");
    row("1,00,000.50", "100000.50", "");
    row("1,00", "", "1.00");
    row("1e3", "", "");
    row("03.04.2026", "", "");
}

void TestCsv::parsesNumbers()
{
    QFETCH(QString, text);
    QTEST(normalizeNumber(text, QLatin1Char('.')).value_or(QString()), "withPoint");
    QTEST(normalizeNumber(text, QLatin1Char(',')).value_or(QString()), "withComma");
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
    row("03/04/2026", DayFirst, "2026-04-03T00:00:00+02:00");
    row("03/04/2026", MonthFirst, "2026-03-04T00:00:00+01:00");
    row("03/04/2026", YearFirst, "");
    row("13/04/2026", MonthFirst, "");
    row("03.04.2026", MonthFirst, "");
    row("3.4.26 9:05", DayFirst, "2026-04-03T09:05:00+02:00");
    row("26-04-03", YearFirst, "2026-04-03T00:00:00+02:00");
    row("1.12.69", DayFirst, "1969-12-01T00:00:00+01:00");
    for (const DateOrder order : {DayFirst, MonthFirst, YearFirst}) {
        row("2026-04-03", order, "2026-04-03T00:00:00+02:00");
        row("29-Jun-2022", order, "2022-06-29T00:00:00+02:00");
        row("June 29, 2022, 3:05 PM", order, "2022-06-29T15:05:00+02:00");
        row("29. sept. 2022", order, "2022-09-29T00:00:00+02:00");
        row("2026-Apr-03", order, "2026-04-03T00:00:00+02:00");
        row("June 29, 2022,\u00A03:05\u202FPM", order, "2022-06-29T15:05:00+02:00");
        row("2026년 4월 3일 오후 3:05", order, "2026-04-03T15:05:00+02:00");
        row("2026. 4. 3. 오전 12:05", order, "2026-04-03T00:05:00+02:00");
    }
    row("2026-01-13T09:10:00.123+09:00", DayFirst, "2026-01-13T09:10:00.123+09:00");
    row("2026-01-13T09:10:00Z", DayFirst, "2026-01-13T09:10:00Z");
    row("2026-01-13 09:10:00 -0330", DayFirst, "2026-01-13T09:10:00-03:30");
    row("0001-01-01T00:30:00Z", DayFirst, "0001-01-01T00:30:00Z");
    row("0001-01-01T00:30:00+01:00", DayFirst, "");
    row("31/02/2026", DayFirst, "");
    row("2026-04-03 25:00", DayFirst, "");
    row("2026-04-03 noon", DayFirst, "");
    row("29-Foo-2022", DayFirst, "");
    row("3/4/202", DayFirst, "");
    row("2026-03-29 02:30", DayFirst, ""); // In the daylight saving time gap.
    row("2026-03-29 02:30+01:00", DayFirst, "2026-03-29T02:30:00+01:00");
    row("12.5", DayFirst, "");
}

void TestCsv::parsesTimes()
{
    QFETCH(QString, text);
    QFETCH(DateOrder, order);
    const auto parsedTime = ParsedDateTime::parse(text);
    const auto dateTime =
        parsedTime ? parsedTime->toOffsetDateTime(order) : Error{ErrorKind::InvalidTime, {}};
    QTEST(dateTime ? dateTime->toRfc3339() : QString(), "time");
}

namespace {

/// Returns the separator, decimal point, date order and column indexes as one string. `?` means ambiguous.
QString summarize(const CsvFormat &format)
{
    QString text =
        QString(*format.separator) + format.decimalPoint.value_or(QLatin1Char('?')) +
        (format.dateOrder ? QLatin1Char("DMY"[static_cast<int>(*format.dateOrder)]) : QLatin1Char('?'));
    for (const std::optional<int> &column : format.columns)
        text += *column == noColumn ? QStringLiteral("-") : QString::number(*column);
    return text;
}

QString summarize(const std::variant<EntryFields, InvalidRow> &result)
{
    if (const auto *invalid = std::get_if<InvalidRow>(&result))
        return QStringLiteral("line %1: %2 %3")
            .arg(invalid->line)
            .arg(invalid->reason == ErrorKind::InvalidValue  ? QStringLiteral("value")
                 : invalid->reason == ErrorKind::InvalidTime ? QStringLiteral("time")
                                                             : QStringLiteral("other"))
            .arg(invalid->text);
    const auto &fields = std::get<EntryFields>(result);
    return QStringList{fields.value.toString(), fields.recordedAt.toRfc3339().left(16), fields.category,
                       fields.note}
        .join(QLatin1Char('|'));
}

QStringList readAll(const QString &text, CsvFormat &format)
{
    if (!format.separator)
        format.separator = detectSeparator(text);
    CsvReader reader(*format.separator);
    const QList<CsvRow> rows = reader.read(text) + reader.finish();
    CsvSniffer sniffer;
    for (const CsvRow &row : rows)
        sniffer.addRow(row);
    format = sniffer.completeFormat(format);
    QStringList entries;
    std::optional<Instant> previous;
    for (const CsvRow &row : rows) {
        if (!format.isComplete() || row.line <= format.headerLine)
            continue;
        const auto result = readCsvEntry(row, format, previous);
        if (const auto *fields = std::get_if<EntryFields>(&result))
            previous = fields->recordedAt.instant;
        entries += summarize(result);
    }
    return entries;
}

} // namespace

void TestCsv::detectsOneFormatPerFile_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("rules");
    QTest::addColumn<QStringList>("entries");
    const auto row = [](const char *label, const char *text, const char *format, const char *entries = "") {
        QTest::newRow(label) << QString::fromUtf8(text) << QString::fromUtf8(format)
                             << QString::fromUtf8(entries).split(QLatin1Char('\n'), Qt::SkipEmptyParts);
    };
    row("R-30", "Date;Amount\n03/04/2026;45,85\n13/04/2026;1.234,56\n29-Jun-2022;7\n31/02/2026;8\n",
        ";,D10----",
        "45.85|2026-04-03T00:00||\n1234.56|2026-04-13T00:00||\n7|2022-06-29T00:00||\nline 5: time "
        "31/02/2026");
    row("month first", "1.5,04/03/2026\n2,04/13/2026\n", ",.M01----",
        "1.5|2026-04-03T00:00||\n2|2026-04-13T00:00||");
    row("ambiguous dates", "1.5,03/04/2026\n2,05/06/2026\n", ",.?01----");
    row("dates with dots are day first", "1.5,03.04.2026\n", ",.D01----", "1.5|2026-04-03T00:00||");
    row("same date in both orders", "1.5,03/03/2026\n", ",.D01----", "1.5|2026-03-03T00:00||");
    row("ambiguous numbers", "1.234;2026-04-03\n5.678;2026-04-04\n", ";?D01----");
    row("one unambiguous number", "1.234;2026-04-03\n45,85;2026-04-04\n", ";,D01----",
        "1234|2026-04-03T00:00||\n45.85|2026-04-04T00:00||");
    row("tabs, separate time column", "day\tTime\tvalue\n2026-04-03\t09:15\t1\n2026-04-04\tlate\t2\n",
        "\t.D201---", "1|2026-04-03T09:15||\nline 3: time 2026-04-04 late");
    row("separate time column, dates with midnight",
        "day,Time,value\n2026-04-03 00:00:00,09:15,1\n2026-04-04 00:00:00,10:15,2\n", ",.D201---",
        "1|2026-04-03T09:15||\n2|2026-04-04T10:15||");
    row("two unnamed numeric columns", "No;Date;Price\n1;2026-04-03;5\n", ";.D-1----");
    row("spaces after separators", "2026-04-03, 5, Lunch, with Ana\n2026-04-04, 6, Lunch,\n", ",.D10-23-",
        "5|2026-04-03T00:00|Lunch| with Ana\n6|2026-04-04T00:00|Lunch|");
    row("spaces in a Daybook export", "recordedAt,value,category,note\n2026-04-03T00:00:00+02:00,5, a,\n",
        ",.D10-23-", "5|2026-04-03T00:00| a|");
    row("unnamed text columns", "2026-04-03|5|Lunch|with Ana, outside\n2026-04-04|x|Lunch|\n", "|.D10-23-",
        "5|2026-04-03T00:00|Lunch|with Ana, outside\nline 2: value x");
    row("single note column", "time,value,note\n2026-04-03,1,a\n", ",.D10--2-", "1|2026-04-03T00:00||a");
    row("Korean names",
        "번호,날짜,금액,분류,메모\n1,2026. 4. 3.,\"12,500\",점심,김밥\n2,2026. 4. 4.,\"1,234,000\",집,\n",
        ",.D21-34-", "12500|2026-04-03T00:00|점심|김밥\n1234000|2026-04-04T00:00|집|");
    row("export of unsynced changes",
        "recordedAt,value,category,note,change,problem,clientEntryId\r\n"
        "2026-01-13T09:10:00+01:00,5,\"a\",\"b\",added,,0190a4f2-7f2e-4c3a-9d1e-0123456789ab\r\n"
        "2026-01-13T09:10:00+01:00,6,\"a\",\"b\",deleted,,0190a4f2-7f2e-4c3a-9d1e-0123456789ac\r\n",
        ",.D10-234", "5|2026-01-13T09:10|a|b\nline 3: other 6");
    row("an export saved by a German spreadsheet",
        "recordedAt;value;category;note\n2026-01-13T09:10:00+01:00;72,5;;\n2026-01-13T09:11:00+01:00;1,234;;"
        "\n",
        ";,D10-23-", "72.5|2026-01-13T09:10||\n1.234|2026-01-13T09:11||");
    row("an export with three decimals everywhere",
        "recordedAt,value,category,note\r\n2026-01-13T09:10:00Z,1.234,,\r\n", ",.D10-23-",
        "1.234|2026-01-13T09:10||");
    row("too many decimal places", "1.2345,2026-04-03\n1.5,2026-04-03\n", ",.D01----",
        "line 1: value 1.2345\n1.5|2026-04-03T00:00||");
    row("bank statement with preamble",
        "Account;DE12 3456 / Current\nUntil;17.12.2026;\nBalance;2.345,67;\n\n"
        "Booked;Valued;Kind;Payee;Amount;\n17.12.2026;17.12.2026;Debit;Baker;-4,80;\n"
        "16.13.2026;16.12.2026;Debit;Broken;x;\n",
        ";,D40-23-", "-4.8|2026-12-17T00:00|Debit|Baker\nline 7: value x");
    row("text row after the first entry", "1;2026-04-13\nall;of;them;words\n", ";.D01-23-",
        "1|2026-04-13T00:00||\nline 2: value all");
    row("no value column", "2026-04-03,a\n2026-04-04,b\n", ",.D-0--1-");
    row("dates without separators", "Datum;Omschrijving;Bedrag (EUR)\n20260113;AH;12,30\n", ";,D20--1-",
        "12.3|2026-01-13T00:00||AH");
    row("two dates without separators", "20260113;20260114;5\n", ";.D20----", "5|2026-01-13T00:00||");
    row("empty", "", ",.D------");
}

void TestCsv::detectsOneFormatPerFile()
{
    QFETCH(QString, text);
    CsvFormat format;
    const QStringList entries = readAll(text, format);
    QTEST(summarize(format), "rules");
    QTEST(entries, "entries");
}

/// In Chile, daylight saving time starts at midnight.
void TestCsv::handlesDstGapAtMidnight()
{
    qputenv("TZ", "America/Santiago");
    const auto zone = qScopeGuard([] { qputenv("TZ", "Europe/Berlin"); });
    for (const auto *text : {"2026-09-06", "2026-09-06 00:00:00"}) {
        const auto dateTime =
            ParsedDateTime::parse(QString::fromLatin1(text))->toOffsetDateTime(DateOrder::DayFirst);
        QVERIFY(dateTime);
        QCOMPARE(dateTime->toRfc3339(), QStringLiteral("2026-09-06T01:00:00-03:00"));
    }
}

void TestCsv::prefersExactMonthName()
{
    const auto locale = qScopeGuard([previous = QLocale()] { QLocale::setDefault(previous); });
    QLocale::setDefault(QLocale(QLocale::Czech));
    for (const auto &[text, month] : {std::pair(u"5. červen 2026", 6),
                                      {u"5. června 2026", 6},
                                      {u"5. červenec 2026", 7},
                                      {u"5. července 2026", 7}})
        QCOMPARE(ParsedDateTime::parse(QString::fromUtf16(text))->date(DateOrder::DayFirst),
                 std::optional(QDate(2026, month, 5)));
}

void TestCsv::keepsExplicitFormatSettings()
{
    CsvFormat format;
    format.dateOrder = DateOrder::MonthFirst;
    format.column(ColumnRole::Value) = 1;
    format.column(ColumnRole::Category) = noColumn;
    format.category = QStringLiteral("Weight");
    QCOMPARE(readAll(QStringLiteral("7,1.5,03/04/2026,Lunch\n"), format),
             QStringList(QStringLiteral("1.5|2026-03-04T00:00|Weight|Lunch")));
}

void TestCsv::resolvesAmbiguousDstTimeFromPreviousRow()
{
    const auto utcOffsets = [](const char *text) {
        QStringList offsets;
        std::optional<Instant> previous;
        for (const QString &time : QString::fromLatin1(text).split(QLatin1Char(' '))) {
            const auto dateTime = ParsedDateTime::parse(QStringLiteral("2026-10-25 ") + time)
                                      ->toOffsetDateTime(DateOrder::DayFirst, previous);
            previous = dateTime->instant;
            offsets += dateTime->toRfc3339().right(5).left(2);
        }
        return offsets.join(QLatin1Char(' '));
    };
    QCOMPARE(utcOffsets("01:00 02:00 02:00 03:00"), QStringLiteral("02 02 01 01"));
    QCOMPARE(utcOffsets("02:15 02:45 02:15 02:45"), QStringLiteral("02 02 01 01"));
    QCOMPARE(utcOffsets("03:00 02:30 01:00"), QStringLiteral("01 02 02")); // Descending order gives no hint.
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
