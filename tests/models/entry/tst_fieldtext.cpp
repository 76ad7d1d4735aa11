#include "models/entry/fieldtext.h"

#include "tests/support/testing.h"

namespace daybook::tst_fieldtext {

using namespace Qt::StringLiterals;

class TestFieldText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// Fails if a new field was added to the descriptor only.
    void additionalFieldsAreComplete()
    {
        QVERIFY(!additionalEntryFields().isEmpty());
        for (const Field &field : additionalEntryFields()) {
            const auto value = parseFieldValue(field, u"1"_s);
            QVERIFY2(value && !field.isRequired,
                     qPrintable(field.name + " must be optional text or an optional decimal"_L1));
            const Fields converted = EntryFields::from(Fields().set(field.name, *value));
            QVERIFY2(converted.value(field.name) == *value,
                     qPrintable(field.name + " is missing in EntryFields"_L1));
            QVERIFY2(fieldTitle(field.name) != field.name, qPrintable(field.name + " has no title"_L1));
        }
    }

    void parsesAndFormats_data()
    {
        QTest::addColumn<bool>("isDecimal");
        QTest::addColumn<QString>("text");
        QTest::addColumn<bool>("isValid");
        QTest::newRow("text") << false << u"abc"_s << true;
        QTest::newRow("long text") << false << u"abcd"_s << false;
        QTest::newRow("decimal") << true << u"-1,5"_s << true;
        QTest::newRow("absent decimal") << true << QString() << true;
        QTest::newRow("not a decimal") << true << u"abc"_s << false;
    }

    void parsesAndFormats()
    {
        QFETCH(bool, isDecimal);
        QFETCH(QString, text);
        const Field field{
            .name = u"extra"_s, .type = isDecimal ? Field::Decimal : Field::Text, .maximumCodePoints = 3};
        const QLocale german(QLocale::German);
        const auto value = parseFieldValue(field, text, german);
        QTEST(value.has_value(), "isValid");
        if (value)
            QCOMPARE(formatFieldValue(*value, german), text);
    }
};

DAYBOOK_TEST(TestFieldText)

} // namespace daybook::tst_fieldtext

#include "tst_fieldtext.moc"
