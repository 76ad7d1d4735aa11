#include "models/calendar/datetimeformat.h"
#include "models/calendar/typeddatetime.h"
#include "models/entry/entry.h"
#include "tests/support/testing.h"
#include "tests/support/timezone.h"

namespace daybook::tst_datetimeformat {

class TestDateTimeFormat : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { setLocalTimeZone("UTC"); }

    void formatsDay_data()
    {
        QTest::addColumn<QString>("locale");
        QTest::addColumn<QDate>("day");
        QTest::addColumn<QString>("expected");
        const QDate sameYear(2026, 1, 5);
        const QDate otherYear(2025, 12, 5);
        QTest::newRow("two days ago") << "en_US" << QDate(2026, 1, 11) << "Sun, Jan 11";
        QTest::newRow("tomorrow") << "en_US" << QDate(2026, 1, 14) << "Wed, Jan 14";
        QTest::newRow("year last") << "en_US" << sameYear << "Mon, Jan 5";
        QTest::newRow("another year") << "en_US" << otherYear << "Fri, Dec 5, 2025";
        QTest::newRow("day before month") << "de_DE" << sameYear << QString::fromUtf8("Mo., 5. Jan.");
        QTest::newRow("year joined by a word") << "pt_BR" << sameYear << "seg., 5 de jan.";
        QTest::newRow("year followed by a word") << "ru_RU" << sameYear << QString::fromUtf8("пн, 5 янв.");
        QTest::newRow("year first") << "ja_JP" << sameYear << QString::fromUtf8("1月5日月曜日");
        QTest::newRow("weekday of one syllable")
            << "ko_KR" << sameYear << QString::fromUtf8("1월 5일 월요일");
        QTest::newRow("year first, with a dot") << "hu_HU" << sameYear << QString::fromUtf8("jan. 5., H");
        QTest::newRow("weekday last") << "tr_TR" << sameYear << "5 Oca Pzt";
        QTest::newRow("year in the middle") << "lv_LV" << sameYear << QString::fromUtf8("pirmd., 5. janv.");
    }

    void formatsDay()
    {
        QFETCH(QString, locale);
        QFETCH(QDate, day);
        QFETCH(QString, expected);
        QCOMPARE(dayText(day, QDate(2026, 1, 13), QLocale(locale)), expected);
    }

    void parsesTypedText_data()
    {
        QTest::addColumn<QString>("locale");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        const auto add = [](const char *locale, const char *text, const char *expected) {
            QTest::addRow("%s %s", locale, text) << locale << text << expected;
        };
        add("en_US", "7:15 AM", "07:15");
        add("en_US", "1:30\u202FPM", "13:30");
        add("en_US", "12:05am", "00:05");
        add("en_US", "12 pm", "12:00");
        add("en_US", " 1/2/26,  19:15 ", "2026-01-02 19:15");
        add("en_US", "1/2/99", "1999-01-02");
        add("en_US", "dec 30 19:30", "2025-12-30 19:30"); // Today is 2026-01-13.
        add("en_US", "jan 31", "2026-01-31");
        add("en_US", "Sun, Nov 15", "2026-11-15");
        add("en_US", "Sat, Nov 15", "2025-11-15");
        add("en_GB", "1/2/26", "2026-02-01");
        add("de_DE", "1.2.2026 7:05", "2026-02-01 07:05");
        add("de_DE", "2026-11-15", "2026-11-15");
        add("ko_KR", "2026.11.15 오후 1:30", "2026-11-15 13:30");
        for (const char *text :
             {"", "7", "7:1", "7:60", "24:00", "13:00 AM", "7:15 P", "11/15", "11/15/202", "15/11/2026",
              "2/29/2026", "1.2.2026", "10-11-12", "Mon, Nov 15", "11/15/2026 7:15 AM x"})
            add("en_US", text, "invalid");
        for (const char *text : {"15.11.", "15.11. 19:30", "15.11.19:30", "11/12/2026", "151126"})
            add("de_DE", text, "invalid");
    }

    void parsesTypedText()
    {
        QFETCH(QString, locale);
        QFETCH(QString, text);
        const auto typed = TypedDateTime::parse(text, QLocale(locale), {2026, 1, 13});
        QTEST(typed ? QString(typed->date.toString(Qt::ISODate) + typed->time.toString(u" HH:mm")).trimmed()
                    : QStringLiteral("invalid"),
              "expected");
    }

    void parsesPortableText_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        const auto add = [](const char *text, const char *expected) {
            QTest::newRow(text) << QString::fromUtf8(text) << QString::fromUtf8(expected);
        };
        add("2026-05-01", "2026-05-01");
        add("2026-05-01T7:30", "2026-05-01 07:30:00");
        add("07:30:15", "07:30:15");
        add("Yesterday  21:15", "2026-01-12 21:15:00"); // Today is Tuesday, 2026-01-13.
        add("tomorrow", "2026-01-14");
        add("tue", "2026-01-13");
        add("wednesday", "2026-01-07");
        add("last tuesday", "2026-01-06");
        add("next tue 8:00", "2026-01-20 08:00:00");
        add("1 day ago", "2026-01-12");
        add("2 weeks ago", "2025-12-30");
        add("13 months ago 9:00", "2024-12-13 09:00:00");
        for (const char *text :
             {"", "1/2/2026", "Dec 30", "2026-5-1", "26-05-01", "2026-02-30", "7 pm", "7:3", "24:00",
              "7:30:60", "today7:30", "today, 7:30", "lastmonday", "mond", "1000 days ago", "٠٧:٣٠"})
            add(text, "invalid");
    }

    void parsesPortableText()
    {
        QFETCH(QString, text);
        const auto typed = TypedDateTime::parsePortable(text, {2026, 1, 13});
        QTEST(typed
                  ? QString(typed->date.toString(Qt::ISODate) + typed->time.toString(u" HH:mm:ss")).trimmed()
                  : QStringLiteral("invalid"),
              "expected");
    }

    void parsesDisplayedTextOfEveryLocale()
    {
        QStringList failures;
        const auto locales =
            QLocale::matchingLocales(QLocale::AnyLanguage, QLocale::AnyScript, QLocale::AnyTerritory);
        for (const QLocale &locale : locales) {
            for (const char *time :
                 {"2026-11-05T00:07:00Z", "1999-01-31T12:30:00Z", "2026-03-04T19:15:00Z"}) {
                const OffsetDateTime value = *OffsetDateTime::fromRfc3339(time);
                const QString text = dateTimeText(value, locale);
                if (TypedDateTime::parse(text, locale) !=
                    TypedDateTime{value.wallClock().date(), value.wallClock().time()})
                    failures += QStringList{locale.name(), dateTimeFormat(locale), text}.join(u'|');
            }
        }
        QVERIFY2(failures.isEmpty(), qPrintable(failures.join(u'\n')));
    }

    void todayAndYesterdayHaveRelativeNames()
    {
        const QLocale locale(QLocale::English, QLocale::UnitedStates);
        const QDate day(2026, 1, 13);
        const QString today = dayText(day, day, locale);
        const QString yesterday = dayText(day.addDays(-1), day, locale);
        QVERIFY(!today.isEmpty() && !yesterday.isEmpty());
        QVERIFY(today != yesterday);
        const QDate newYear(2027, 1, 1);
        QCOMPARE(dayText(newYear, newYear, locale), today);
        QCOMPARE(dayText(newYear.addDays(-1), newYear, locale), yesterday);
    }

    void dayUsesRecordedOffset_data()
    {
        QTest::addColumn<QString>("recordedAt");
        QTest::addColumn<QDate>("day");
        QTest::newRow("local") << "2026-01-13T23:59:59Z" << QDate(2026, 1, 13);
        QTest::newRow("east") << "2026-01-13T00:30:00+09:00" << QDate(2026, 1, 13);
        QTest::newRow("west") << "2026-01-12T23:30:00-08:00" << QDate(2026, 1, 12);
    }

    void dayUsesRecordedOffset()
    {
        QFETCH(QString, recordedAt);
        QFETCH(QDate, day);
        QCOMPARE(EntryTime::fromString(recordedAt)->day(0), day);
    }

    void showsOffsetOnlyIfNotLocal()
    {
        const QLocale c = QLocale::c();
        QCOMPARE(timeOfDayText(*OffsetDateTime::fromRfc3339("2026-01-13T08:05:09Z"), c),
                 QStringLiteral("08:05"));
        QCOMPARE(timeOfDayText(*OffsetDateTime::fromRfc3339("2026-01-13T08:05:09-03:30"), c),
                 QStringLiteral("08:05 UTC-03:30"));
    }

    /// When daylight saving time ends, 02:30 occurs twice.
    void showsOffsetInAmbiguousDstHour()
    {
        setLocalTimeZone("Europe/Berlin");
        const auto format = [](const char *time) {
            return timeOfDayText(*OffsetDateTime::fromRfc3339(time), QLocale::c());
        };
        const QStringList texts{format("2026-10-25T02:30:00+02:00"), format("2026-10-25T02:30:00+01:00"),
                                format("2026-10-25T03:30:00+01:00")};
        setLocalTimeZone("UTC");
        QCOMPARE(texts, QStringList({QStringLiteral("02:30 UTC+02:00"), QStringLiteral("02:30 UTC+01:00"),
                                     QStringLiteral("03:30")}));
    }
};

DAYBOOK_TEST(TestDateTimeFormat)

} // namespace daybook::tst_datetimeformat

#include "tst_datetimeformat.moc"
