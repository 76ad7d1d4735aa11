#include "models/subjects/subject.h"
#include "tests/support/readinglist.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

namespace daybook::tst_subjects {

using namespace Qt::StringLiterals;
using namespace testtrackers;

class TestSubjects final : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void namesAndTemplateIdsAreUnique()
    {
        QStringList names;
        for (const Subject *subject : allSubjects())
            names += subject->traits.name;
        QCOMPARE(names.removeDuplicates(), 0);
        QStringList ids;
        for (const TrackerTemplate &offered : trackerTemplates())
            ids += offered.id;
        QCOMPARE(ids.removeDuplicates(), 0);
    }

    void infersSubjectFromFieldsAndDeclaration_data()
    {
        QTest::addColumn<QString>("templateId");
        QTest::addColumn<QString>("declared");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *templateId, const char *declared, const char *expected) {
            QTest::addRow("%s declared as '%s'", templateId, declared)
                << QString::fromLatin1(templateId) << QString::fromLatin1(declared)
                << QString::fromLatin1(expected);
        };
        for (const char *name :
             {"weight", "blood-pressure", "glucose", "habit", "mood", "money", "electricity", "car"})
            row(name, "", name);
        row("count", "", "habit");
        row("avoid", "", "habit");

        // The fields of these subjects are not distinctive.
        row("sleep", "", "other");
        row("medication", "", "other");
        row("journal", "", "mood");
        row("gas", "", "meter");
        row("gas", "water", "water");
        row("electricity", "gas", "gas");
        row("count", "medication", "medication");
        row("money", "journal", "journal");

        // A declaration that the fields contradict has no effect.
        row("custom", "weight", "other");
        row("weight", "medication", "weight");
        row("car", "gas", "car");
        row("money", "sleep", "money");
    }

    void infersSubjectFromFieldsAndDeclaration()
    {
        QFETCH(QString, templateId);
        QFETCH(QString, declared);
        QFETCH(QString, expected);
        Tracker tracker = templateTracker(templateId, QLocale(QLocale::English, QLocale::Ireland)).value();
        tracker.declaredSubject = declared;
        QCOMPARE(traitsOf(tracker).name, expected);
    }

    void storedSubjectOtherDeclaresNone()
    {
        Tracker tracker = simple("steps");
        tracker.declaredSubject = u"other"_s;
        QCOMPARE(listOf({tracker}).forId(tracker.id).declaredSubject, QString());
    }

    void journalWithMoneyHasBalance()
    {
        const QLocale irish(QLocale::English, QLocale::Ireland);
        Tracker journal = templateTracker(u"money"_s, irish).value();
        journal.declaredSubject = u"journal"_s;
        const TrackerView view(journal);
        ReadingList source(view, {{{}, entryOf(journal, QDate(2026, 3, 1), {"5", "20"})}});
        const auto statistics =
            computeStatistics(source, view, {}, Calendar(), Instant(std::chrono::years(57)));
        QList<Figure> figures = summaryFigures(*statistics, irish);
        QVERIFY(findFigure(figures, u"balance"));
        QCOMPARE(findFigure(figures, u"balance")->value, u"+€15.00"_s);
    }

    void subjectOfLaterReleaseIsKeptAndActsAsPlainTracker()
    {
        Tracker tracker = simple("steps");
        tracker.declaredSubject = u"from-a-later-release"_s;
        const Tracker stored = listOf({tracker}).forId(tracker.id);
        QCOMPARE(stored.declaredSubject, tracker.declaredSubject);
        QVERIFY(traitsOf(stored).isGeneric);
        QVERIFY(declaredTraitsOf(stored).isGeneric);
    }
};

DAYBOOK_TEST(TestSubjects)

} // namespace daybook::tst_subjects

#include "tst_subjects.moc"
