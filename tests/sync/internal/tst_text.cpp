#include "sync/core/clock.h"
#include "sync/core/ids.h"
#include "sync/core/random.h"
#include "sync/internal/text.h"
#include "tests/support/testing.h"

namespace daybook::tst_text {

class TestText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void validatesText_data();
    void validatesText();
    void parsesIds_data();
    void parsesIds();
    void idsAreVersion4AndRepeatable();
    void timeOrderedIdsAreVersion7();
};

void TestText::validatesText_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<bool>("isValid");
    QTest::addColumn<QString>("cleaned");
    const QString emoji = QStringLiteral("\U0001F600");
    const auto row = [](const char *label, const QString &text, bool isValid, const QString &cleaned) {
        QTest::newRow(label) << text << isValid << cleaned;
    };
    row("empty", {}, true, {});
    row("at the limit", QStringLiteral("abcd"), true, QStringLiteral("abcd"));
    row("over the limit", QStringLiteral("abcde"), false, QStringLiteral("abcde"));
    row("emoji at the limit", emoji.repeated(4), true, emoji.repeated(4));
    row("emoji over the limit", emoji.repeated(5), false, emoji.repeated(5));
    row("line break and bell", QStringLiteral("a\n\a"), true, QStringLiteral("a\n\a"));
    row("right to left", QStringLiteral("\u05D0\u200F"), true, QStringLiteral("\u05D0\u200F"));
    row("NUL", QStringLiteral("a") + QChar(0) + QStringLiteral("b"), false, QStringLiteral("ab"));
    row("noncharacters", QChar(0xFFFE) + QStringLiteral("a") + QChar(0xFFFF), false, QStringLiteral("a"));
    row("byte order mark", QStringLiteral("\uFEFFa"), true, QStringLiteral("\uFEFFa"));
    row("replacement character", QStringLiteral("\uFFFD"), true, QStringLiteral("\uFFFD"));
    row("supplementary noncharacter", QStringLiteral("\U0001FFFE"), true, QStringLiteral("\U0001FFFE"));
    row("lone high surrogate", QStringLiteral("a") + QChar(0xD83D), false, QStringLiteral("a"));
    row("lone low surrogate", QChar(0xDE00) + QStringLiteral("a"), false, QStringLiteral("a"));
    row("high surrogate before ASCII", QString(QChar(0xD83D)) + QLatin1Char('x'), false, QStringLiteral("x"));
}

void TestText::validatesText()
{
    QFETCH(QString, text);
    QFETCH(bool, isValid);
    QFETCH(QString, cleaned);
    const auto checkResult = checkText(text, 4, QLatin1StringView("note"));
    QCOMPARE(checkResult.has_value(), isValid);
    if (!isValid) {
        QCOMPARE(checkResult.error().kind, ErrorKind::InvalidText);
        QVERIFY(checkResult.error().detail.contains(QStringLiteral("note")));
    }
    QCOMPARE(removeUnstorableCharacters(text), cleaned);
}

void TestText::parsesIds_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<bool>("isValid");
    QTest::newRow("canonical") << QStringLiteral("0190a4f2-7f2e-4c3a-9d1e-0123456789ab") << true;
    QTest::newRow("upper case") << QStringLiteral("0190A4F2-7F2E-4C3A-9D1E-0123456789AB") << true;
    QTest::newRow("braces") << QStringLiteral("{0190a4f2-7f2e-4c3a-9d1e-0123456789ab}") << false;
    QTest::newRow("nil") << QStringLiteral("00000000-0000-0000-0000-000000000000") << false;
    QTest::newRow("short") << QStringLiteral("0190a4f2-7f2e-4c3a-9d1e-0123456789a") << false;
    QTest::newRow("not hexadecimal") << QStringLiteral("0190a4f2-7f2e-4c3a-9d1e-0123456789ag") << false;
    QTest::newRow("misplaced hyphens") << QStringLiteral("0190a4f27-f2e-4c3a-9d1e-0123456789ab") << false;
    QTest::newRow("empty") << QString() << false;
}

void TestText::parsesIds()
{
    QFETCH(QString, text);
    QFETCH(bool, isValid);
    const auto id = RecordId::fromString(text);
    QCOMPARE(id.has_value(), isValid);
    if (isValid)
        QCOMPARE(id->toString(), text.toLower());
}

void TestText::idsAreVersion4AndRepeatable()
{
    SeededRandom first(7);
    SeededRandom second(7);
    const OperationId id = OperationId::random(first);
    QCOMPARE(id, OperationId::random(second));
    QVERIFY(id != OperationId::random(second));
    QCOMPARE(id.uuid().version(), QUuid::Random);
    QCOMPARE(id.uuid().variant(), QUuid::DCE);
    for (int i = 0; i < 1000; ++i) {
        const double sample = first.nextDouble();
        QVERIFY(sample >= 0.0 && sample < 1.0);
    }
}

void TestText::timeOrderedIdsAreVersion7()
{
    SeededRandom random(7);
    const Instant start = fromEpochMilliseconds(0x019B'B4B0'1FC0);
    RecordId previous = RecordId::timeOrdered(random, start);
    QVERIFY2(previous.toString().startsWith(u"019bb4b0-1fc0-7"), qPrintable(previous.toString()));
    QCOMPARE(previous.uuid().variant(), QUuid::DCE);
    QCOMPARE(RecordId::fromString(previous.toString()), std::optional(previous));
    QVERIFY(RecordId::timeOrdered(random, start) != previous);
    for (int elapsed = 1; elapsed < 300; ++elapsed) {
        const RecordId id = RecordId::timeOrdered(random, start + Milliseconds(elapsed));
        QVERIFY(previous < id);
        previous = id;
    }
}

DAYBOOK_TEST(TestText)

} // namespace daybook::tst_text

#include "tst_text.moc"
