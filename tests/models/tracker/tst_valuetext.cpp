#include "models/checks/checkedentry.h"
#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"

#include "tests/support/testing.h"

namespace daybook::tst_valuetext {

using namespace Qt::StringLiterals;

/// Returns the tracker of the template \p id in euros. `bank` is money with negative spending, and `won` is
/// money without fraction digits.
Tracker trackerFor(const QString &id)
{
    const bool isMoney = id == u"bank" || id == u"won";
    const QLocale locale(id == u"won" ? u"ko_KR"_s : u"en_IE"_s);
    Tracker tracker = *templateTracker(isMoney ? u"money"_s : id, locale);
    if (id == u"bank")
        tracker.fields[0].spendingSign = -1;
    return tracker;
}

void addInputColumns()
{
    QTest::addColumn<QString>("templateId");
    QTest::addColumn<QString>("locale");
    QTest::addColumn<QString>("input");
    QTest::addColumn<QString>("expected");
}

void addInputRow(const char *id, const char *locale, const char *input, const char *expected)
{
    QTest::addRow("%s %s %s", id, locale, input) << QString::fromUtf8(id) << QString::fromUtf8(locale)
                                                 << QString::fromUtf8(input) << QString::fromUtf8(expected);
}

class TestValueText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void calculatesValues_data()
    {
        addInputColumns(); // The result has the stored numbers by field, and is empty for invalid input.
        addInputRow("money", "en", "84/2", "42|");
        addInputRow("money", "en", "84 / 2", "42|");
        addInputRow("money", "en", "3*4.50", "13.5|");
        addInputRow("money", "de", "2 + 3 × 4,50 €", "15.5|");
        addInputRow("money", "en", "-84/2", "-42|");
        addInputRow("money", "en", "10/3", "3.33|");
        addInputRow("money", "en", "12.25/2", "6.13|");
        addInputRow("money", "en", "10/3*3", "10|");
        addInputRow("money", "en", "1.239+1", "2.239|");
        addInputRow("money", "en", "84/0", "");
        addInputRow("money", "en", "84*", "");
        addInputRow("money", "en", "999999999999*2", "");
        addInputRow("money", "en", "/84/2", "|42");
        addInputRow("money", "en", "10;900", "10|900");
        addInputRow("money", "fr", "1 234", "1234|");
        addInputRow("money", "fr", "1 234/2", "617|");
        addInputRow("won", "ko", "10000/3", "3333|");
        addInputRow("bank", "en", "12", "-12|");
        addInputRow("bank", "en", "-12", "12|");
        addInputRow("bank", "en", "/900", "|900");
        addInputRow("car", "en", "12000/40/60", "12000|40|60||");
        addInputRow("car", "en", "12000/40/40*1.799/x", "12000|40|71.96|1|");
        addInputRow("car", "en", "12000/40/84/2", "");
        addInputRow("weight", "en", "84/2", "");
        addInputRow("weight", "en", "2*42", "84");
    }

    void calculatesValues()
    {
        QFETCH(QString, templateId);
        QFETCH(QString, locale);
        QFETCH(QString, input);
        const Tracker tracker = trackerFor(templateId);
        EntryFields entry;
        QStringList numbers;
        if (parseValues(tracker, input, entry, QLocale(locale))) {
            for (const TrackerField &field : tracker.fields)
                numbers += entry.value(field.key) ? entry.value(field.key)->number.toString() : QString();
        }
        QTEST(numbers.join(u'|'), "expected");
    }

    void splitsCostBeforeCheckMark()
    {
        const QList<TrackerField> fields = trackerFor(u"car"_s).fields.mid(2);
        QCOMPARE(splitValues(u"84/2"_s, fields), QStringList{u"84/2"_s});
        QCOMPARE(splitValues(u"84/x"_s, fields), (QStringList{u"84"_s, u"x"_s}));
    }

    void hyphenIsNoOperand()
    {
        const QList<TrackerField> fields = trackerFor(u"money"_s).fields;
        QCOMPARE(splitValues(u"-/900"_s, fields), (QStringList{u"-"_s, u"900"_s}));
        QCOMPARE(splitValues(u"12/-"_s, fields), (QStringList{u"12"_s, u"-"_s}));
    }

    void describesInput_data()
    {
        addInputColumns(); // An ambiguous duration has its meanings instead.
        for (const char *locale : {"en", "de", "ko"}) {
            addInputRow("sleep", locale, "7.30", "7:30 or 7:18");
            addInputRow("sleep", locale, "7,30", "7:30 or 7:18");
            addInputRow("sleep", locale, "7.5", "7 h 30 min");
        }
        addInputRow("sleep", "de", "7,5", "7 h 30 min");
        addInputRow("sleep", "en", "7.15", "7:15 or 7:09");
        addInputRow("sleep", "en", "7.45", "7:45 or 7:27");
        addInputRow("sleep", "en", "7.05", "7:05 or 7:03");
        addInputRow("sleep", "en", "7.30h", "7:30 or 7:18");
        addInputRow("sleep", "en", "7.25 h", "7 h 15 min");
        addInputRow("sleep", "en", "7.75", "7 h 45 min");
        addInputRow("sleep", "en", "7.00", "7 h");
        addInputRow("sleep", "en", "730", "730 h");
        addInputRow("sleep", "en", "0:32:15", "32 min 15 s");
        addInputRow("sleep", "en", "23:15-6:45", "7 h 30 min");
        addInputRow("money", "en", "7.30", "");
        addInputRow("money", "en", "84/2", "= €42.00");
        addInputRow("money", "en", "-12", "Refund of €12.00");
    }

    void describesInput()
    {
        QFETCH(QString, templateId);
        QFETCH(QString, locale);
        QFETCH(QString, input);
        const TrackerField field = trackerFor(templateId).fields.constFirst();
        const QStringList meanings = durationMeanings(field, input, QLocale(locale));
        QCOMPARE(bool(parseValue(field, input, QLocale(locale))), meanings.isEmpty());
        QTEST(meanings.join(u" or "_s) + describeInput(field, input, QLocale(locale)), "expected");
        for (const QString &meaning : meanings)
            QVERIFY(parseValue(field, meaning, QLocale(locale)));
    }
};

DAYBOOK_TEST(TestValueText)

} // namespace daybook::tst_valuetext

#include "tst_valuetext.moc"
