#include "sync/core/decimal.h"
#include "tests/support/testing.h"

#include <limits>

namespace daybook::tst_decimal {

class TestDecimal : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void parsesJsonNumbersExactly_data();
    void parsesJsonNumbersExactly();
    void rejectsInvalidJsonNumbers_data();
    void rejectsInvalidJsonNumbers();
    void parsesUserInput_data();
    void parsesUserInput();
    void userTextRoundTripsInEveryLocale();
    void parsesDigitGroupingOfEveryLocale();
    void suggestsValueForDecimalComma();
    void rejectsThousandthsOutOfRange();
};

void TestDecimal::parsesJsonNumbersExactly_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<qint64>("thousandths");
    QTest::addColumn<QString>("serialized");
    const auto row = [](const char *text, qint64 thousandths, const char *serialized) {
        QTest::newRow(text) << QByteArray(text) << thousandths << QString::fromLatin1(serialized);
    };
    row("0", 0, "0");
    row("-0", 0, "0");
    row("-0.000", 0, "0");
    row("0e999999999999", 0, "0");
    row("0.1", 100, "0.1");
    row("0.07", 70, "0.07");
    row("1.00", 1000, "1");
    row("1.5e0", 1500, "1.5");
    row("1.50", 1500, "1.5");
    row("0.0015e3", 1500, "1.5");
    row("15E-1", 1500, "1.5");
    row("1e+2", 100000, "100");
    row("1.23400000000000000000000", 1234, "1.234");
    row("-12.345", -12345, "-12.345");
    row("999999999999.999", 999999999999999, "999999999999.999");
    row("-999999999999.999", -999999999999999, "-999999999999.999");
    row("0.000000000000999999999999999e24", 999999999999999, "999999999999.999");
}

void TestDecimal::parsesJsonNumbersExactly()
{
    QFETCH(QByteArray, text);
    QFETCH(qint64, thousandths);
    QFETCH(QString, serialized);
    const auto value = Decimal::fromJsonNumber(text.toStdString());
    QVERIFY2(value.has_value(), qPrintable(value.has_value() ? QString() : value.error().detail));
    QCOMPARE(value->thousandths(), thousandths);
    QCOMPARE(value->toString(), serialized);
}

void TestDecimal::rejectsInvalidJsonNumbers_data()
{
    QTest::addColumn<QByteArray>("text");
    for (const char *text : {"",
                             "-",
                             "+1",
                             "01",
                             "-01",
                             ".5",
                             "5.",
                             "1e",
                             "1e+",
                             "1.2.3",
                             "1,5",
                             "0x10",
                             "NaN",
                             "Infinity",
                             " 1",
                             "1 ",
                             "0.1234",
                             "0.1234567890123456789",
                             "100000000.00000001",
                             "1e-4",
                             "1000000000000",
                             "-1000000000000",
                             "999999999999.9991",
                             "9007199254740993",
                             "1e12",
                             "1e999999999999",
                             "1e-999999999999",
                             "--1",
                             "1-"})
        QTest::newRow(text) << QByteArray(text);
}

void TestDecimal::rejectsInvalidJsonNumbers()
{
    QFETCH(QByteArray, text);
    const auto value = Decimal::fromJsonNumber(text.toStdString());
    QVERIFY(!value.has_value());
    QCOMPARE(value.error().kind, ErrorKind::InvalidValue);
}

void TestDecimal::parsesUserInput_data()
{
    QTest::addColumn<QLocale>("locale");
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("expected"); // Empty if invalid; two values if ambiguous.
    const QLocale german(QLocale::German);
    const QLocale russian(QLocale::Russian);
    const QLocale english(QLocale::English, QLocale::UnitedStates);
    const QLocale arabic(QLocale::Arabic, QLocale::Egypt);
    const auto row = [](const char *name, const QLocale &locale, const QString &text, const char *expected) {
        QTest::newRow(name) << locale << text << QString::fromLatin1(expected);
    };
    row("german comma", german, QStringLiteral("93,5"), "93.5");
    row("german pasted point", german, QStringLiteral("93.5"), "93.5");
    row("german pasted two digits", german, QStringLiteral("93.55"), "93.55");
    row("german point with three digits", german, QStringLiteral("1.234"), "1234 or 1.234");
    row("german minus", german, QStringLiteral("\u221212.345"), "-12345 or -12.345");
    row("german comma with three digits", german, QStringLiteral("1,234"), "1.234");
    row("german point after four digits", german, QStringLiteral("1234.567"), "1234.567");
    row("german point after zero", german, QStringLiteral("0.125"), "0.125");
    row("german grouped", german, QStringLiteral("1.234.567,5"), "1234567.5");
    row("german grouped once with fraction", german, QStringLiteral("1.234,5"), "1234.5");
    row("german misplaced group", german, QStringLiteral("12.34.567"), "");
    row("russian comma", russian, QStringLiteral("93,5"), "93.5");
    row("russian pasted point", russian, QStringLiteral("93.5"), "93.5");
    row("russian point with three digits", russian, QStringLiteral("1.234"), "1234 or 1.234");
    row("austrian grouped as money", QLocale(QLocale::German, QLocale::Austria), QStringLiteral("1.234,5"),
        "1234.5");
    row("russian grouped", russian, QStringLiteral("1\u00A0234,5"), "1234.5");
    row("english point", english, QStringLiteral("93.5"), "93.5");
    row("english comma with three digits", english, QStringLiteral("1,234"), "1234");
    row("english grouped", english, QStringLiteral("1,234.5"), "1234.5");
    row("english comma as a decimal separator", english, QStringLiteral("93,5"), "");
    row("indian grouped", QLocale(QLocale::English, QLocale::India), QStringLiteral("-1,00,000.5"),
        "-100000.5");
    row("indian grouping in english", english, QStringLiteral("1,00,000"), "");
    row("bare fraction", english, QStringLiteral(".5"), "0.5");
    row("trailing point", english, QStringLiteral("5."), "5");
    row("leading zeros", english, QStringLiteral("007"), "7");
    row("spaces around", english, QStringLiteral("  7 "), "7");
    row("minus sign U+2212", english, QStringLiteral("\u22127.25"), "-7.25");
    row("minus zero", english, QStringLiteral("-0"), "0");
    row("arabic-indic digits", arabic, QStringLiteral("\u0661\u0662\u066B\u0665"), "12.5");
    row("arabic-indic digits in english", english, QStringLiteral("\u0661\u0662\u066B\u0665"), "12.5");
    row("arabic grouped", arabic, QStringLiteral("\u0661\u066C\u0662\u0663\u0664"), "1234");
    row("ascii in arabic", arabic, QStringLiteral("12.5"), "12.5");
    row("persian digits", QLocale(QLocale::Persian), QStringLiteral("\u06F1\u06F2\u066B\u06F5"), "12.5");
    row("full-width", QLocale(QLocale::Japanese), QStringLiteral("\uFF0D\uFF11\uFF12\uFF0E\uFF15"), "-12.5");
    row("superscript", english, QStringLiteral("5\u00B2"), "");
    row("trailing sign", english, QStringLiteral("5-"), "");
    row("exponent after a fraction", english, QStringLiteral("1.5e3"), "");
    row("four fraction digits", english, QStringLiteral("1.2345"), "");
    row("exponent", english, QStringLiteral("1e3"), "");
    row("word", english, QStringLiteral("twelve"), "");
    const QLocale swiss(QLocale::German, QLocale::Switzerland);
    row("Swiss group", swiss, QStringLiteral("1'234.5"), "1234.5");
    row("Swiss comma", swiss, QStringLiteral("1,234"), "");
    row("empty", english, QString(), "");
    row("point only", english, QStringLiteral("."), "");
    row("sign only", english, QStringLiteral("-"), "");
    row("beyond the limit", english, QStringLiteral("1000000000000"), "");
}

void TestDecimal::parsesUserInput()
{
    QFETCH(QLocale, locale);
    QFETCH(QString, text);
    QFETCH(QString, expected);
    QStringList candidates;
    for (const Decimal value : Decimal::parseCandidates(text, locale))
        candidates += value.toString();
    QCOMPARE(candidates.join(QStringLiteral(" or ")), expected);
    const auto value = Decimal::fromUserText(text, locale);
    QCOMPARE(value.has_value(), candidates.size() == 1);
    if (value)
        QCOMPARE(value->toString(), expected);
}

/// Opening an entry in the editor and saving it must not change its value.
void TestDecimal::userTextRoundTripsInEveryLocale()
{
    const auto locales =
        QLocale::matchingLocales(QLocale::AnyLanguage, QLocale::AnyScript, QLocale::AnyTerritory);
    QVERIFY(locales.size() > 300);
    for (const QLocale &locale : locales) {
        for (const qint64 thousandths : {0LL, 1LL, -1LL, 93500LL, 1234LL, -1234567LL, 999999999999999LL}) {
            const QString formattedText = Decimal::fromThousandths(thousandths)->toUserText(locale);
            const auto candidates = Decimal::parseCandidates(formattedText, locale);
            QVERIFY2(candidates.size() == 1, qPrintable(locale.name() + u' ' + formattedText));
            QCOMPARE(candidates.first().thousandths(), thousandths);
        }
    }
    QCOMPARE(Decimal::fromThousandths(-1234567)->toUserText(QLocale(QLocale::German)),
             QStringLiteral("-1234,567"));
}

void TestDecimal::parsesDigitGroupingOfEveryLocale()
{
    for (const QLocale &locale :
         QLocale::matchingLocales(QLocale::AnyLanguage, QLocale::AnyScript, QLocale::AnyTerritory)) {
        const QString formattedText = locale.toString(123456789012LL);
        const auto candidates = Decimal::parseCandidates(formattedText, locale);
        QVERIFY2(candidates.size() == 1, qPrintable(locale.name() + u' ' + formattedText));
        QCOMPARE(candidates.first().toString(), QStringLiteral("123456789012"));
    }
}

void TestDecimal::suggestsValueForDecimalComma()
{
    const auto suggestion = [](const char *text) {
        const auto value = Decimal::parseWithDecimalComma(QString::fromLatin1(text));
        return value ? value->toString() : QString();
    };
    QCOMPARE(suggestion(" 72,4"), QStringLiteral("72.4"));
    QCOMPARE(suggestion("-1.234,5"), QStringLiteral("-1234.5"));
    QCOMPARE(suggestion("72,4,1"), QString());
    QCOMPARE(suggestion("72,4567"), QString());
    const auto parseResult = Decimal::fromUserText(QStringLiteral("72,4"), QLocale::c());
    QVERIFY2(!parseResult && parseResult.error().detail.endsWith(QLatin1String("comma: 72.4")),
             "the value must be suggested, not accepted");
}

void TestDecimal::rejectsThousandthsOutOfRange()
{
    QVERIFY(Decimal::fromThousandths(Decimal::maximumThousandths).has_value());
    QVERIFY(!Decimal::fromThousandths(Decimal::maximumThousandths + 1).has_value());
    QVERIFY(!Decimal::fromThousandths(std::numeric_limits<qint64>::min()).has_value());
}

DAYBOOK_TEST(TestDecimal)

} // namespace daybook::tst_decimal

#include "tst_decimal.moc"
