#include "models/import/match/contentcomparison.h"

#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"

namespace daybook::tst_contentcomparison {

using namespace Qt::StringLiterals;

/// Tests the verdict on a row and an entry of the same day.
class TestContentComparison : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void namesReason_data()
    {
        QTest::addColumn<QString>("subject");
        QTest::addColumn<QString>("row");
        QTest::addColumn<QString>("entry");
        QTest::addColumn<Verdict>("verdict");
        // A row or an entry has a number, a note, and then any properties.
        const auto add = [](const char *subject, const char *row, const char *entry, Verdict verdict) {
            QTest::addRow("%s: %s and %s", subject, row, entry)
                << QString::fromUtf8(subject) << QString::fromUtf8(row) << QString::fromUtf8(entry)
                << verdict;
        };
        using enum Verdict;
        add("weight", "70,", "70,morning", Repeated);
        add("weight", "70,scale", "70,morning,imported", SameValues);
        add("weight", "70,scale", "70,scale,imported revision", Repeated);
        add("weight", "71,scale", "70,scale,imported revision", OutdatedRevision);
        add("weight", "71,scale", "70,scale", SameTimeAndText);
        add("weight", "71,,alone", "70,", SameTime);
        add("weight", "71,", "70,", OtherEvent);
        add("money", "5,Kiosk", "5,Kiosk", LeftToPairs);
        add("money", "5,Kiosk,export", "5,Kiosk", Repeated);
        add("money", "6,Kiosk,export", "5,Kiosk", SameTimeAndText);
        add("money", "5,Kiosk", "5,Kiosk,imported", Repeated);
        add("money", "5,Kiosk,source", "5,Kiosk,imported", SameValues);
        add("money", "5,Bakery", "5,Kiosk,imported candidate", LeftToPairs);
        add("money", "6,Bakery,alone", "5,Kiosk,imported", OtherEvent);
    }

    void namesReason()
    {
        QFETCH(QString, subject);
        QFETCH(QString, row);
        QFETCH(QString, entry);
        const Tracker tracker = newTracker(testtrackers::predefined(subject, QLocale::c()));
        const auto fieldsOf = [&tracker](const QString &text) {
            EntryFields fields =
                testtrackers::entryOf(tracker, QDate(2026, 2, 14), {qPrintable(text.section(u',', 0, 0))});
            fields.note = text.section(u',', 1, 1);
            return fields;
        };
        QTEST(compareContents(
                  tracker,
                  {fieldsOf(row), row.contains(u"source"), row.contains(u"export"), row.contains(u"alone")},
                  {fieldsOf(entry), entry.contains(u"imported"), entry.contains(u"revision"),
                   entry.contains(u"candidate")}),
              "verdict");
    }
};

DAYBOOK_TEST(TestContentComparison)

} // namespace daybook::tst_contentcomparison

#include "tst_contentcomparison.moc"
