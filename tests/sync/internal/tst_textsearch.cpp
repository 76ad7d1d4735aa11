#include "sync/internal/textsearch.h"

#include "tests/support/testing.h"

namespace daybook::tst_textsearch {

using namespace Qt::StringLiterals;

class TestTextSearch : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void foldsPassagesAtAnyDistance()
    {
        const std::pair<QString, QString> passages[] = {
            {u"CAFE\u0301"_s, u"cafe"_s}, {u"Straße"_s, u"strasse"_s}, {u"\u1112\u1161\u11ab"_s, u"한"_s},
            {u"하\u11ab"_s, u"한"_s},     {u"ｶﾞ"_s, u"ガ"_s},          {u"😀É"_s, u"😀e"_s}};
        for (int gap = 0; gap < 12; ++gap) {
            QString text;
            QString expected;
            for (const auto &[original, folded] : passages) {
                text += original + QString(gap, u'X');
                expected += folded + QString(gap, u'x');
            }
            QCOMPARE(foldText(text), expected);
        }
    }
};

DAYBOOK_TEST(TestTextSearch)

} // namespace daybook::tst_textsearch

#include "tst_textsearch.moc"
