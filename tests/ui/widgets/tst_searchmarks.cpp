#include "ui/widgets/searchmarks.h"

#include "tests/support/testing.h"

namespace daybook::tst_searchmarks {

using namespace Qt::StringLiterals;

/// Returns the marked parts of \p text, separated by vertical bars.
QString markedParts(const QString &text, const SearchMarks &marks)
{
    QStringList parts;
    for (const QTextLayout::FormatRange &mark : marks)
        parts += text.mid(mark.start, mark.length);
    return parts.join(u'|');
}

class TestSearchMarks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void marksWhatTheSearchFinds()
    {
        const auto marked = [](const QString &text, const QString &search) {
            return markedParts(text, searchMarks(text, search));
        };
        QCOMPARE(marked(u"Rain, sun and rain"_s, u"sun RAIN"_s), u"Rain|sun|rain"_s);
        QCOMPARE(marked(u"Große Straße, Café"_s, u"cafe strasse"_s), u"Straße|Café"_s);
        QCOMPARE(marked(u"😀 Cafe\u0301 au lait"_s, u"café"_s), u"Cafe\u0301"_s);
        QCOMPARE(marked(u"오늘 산책을 했다"_s, u"산책"_s), u"산책"_s);
        QCOMPARE(marked(u"<b>a.c</b> abc"_s, u"a.c"_s), u"a.c"_s);
        QCOMPARE(marked(u"Rain"_s, u" "_s), QString());
    }

    void marksOnlyWholeNumbers()
    {
        const auto marked = [](const QString &text, const QString &search) {
            return markedParts(text, numberMarks(text, search));
        };
        QCOMPARE(marked(u"142/42.50/1.42"_s, u"42"_s), u"42.50"_s);
        QCOMPARE(marked(u"$1,200.50"_s, u"rent 1200.5"_s), u"1,200.50"_s);
        QCOMPARE(marked(u"17:30 7:30"_s, u"7:30"_s), u"7:30"_s);
    }

    void excerptHasEachWordOfLongText()
    {
        const QString text =
            u"rain again "_s.repeated(2000) + u"a heron flew by "_s + u"so on "_s.repeated(2000);
        const QString excerpt = searchExcerpt(text, u"rain heron"_s, 20, 20);
        QVERIFY(excerpt.startsWith(u"rain again"));
        QVERIFY(excerpt.contains(u"a heron flew by"));
        QVERIFY(excerpt.size() < 200);
        QCOMPARE(searchExcerpt(text, u"heron"_s, 3, 6), u"… a heron flew …"_s);
        QCOMPARE(searchExcerpt(text, u"snow"_s, 20, 20), text);
    }

    void excerptKeepsSurrogatePairs()
    {
        const QString faces = u"😀"_s.repeated(50);
        QCOMPARE(searchExcerpt(faces + u'x' + faces, u"x"_s, 3, 3), u"… 😀😀x😀 …"_s);
    }
};

DAYBOOK_TEST(TestSearchMarks)

} // namespace daybook::tst_searchmarks

#include "tst_searchmarks.moc"
