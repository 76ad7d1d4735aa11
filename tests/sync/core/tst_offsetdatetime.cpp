#include "sync/core/offsetdatetime.h"
#include "tests/support/testing.h"

#include <QTimeZone>

namespace daybook::tst_offsetdatetime {

namespace {

/// The time zone of the computer, until this goes.
class InZone
{
public:
    explicit InZone(const QByteArray &zone) : m_former(qgetenv("TZ")) { enter(zone); }
    ~InZone() { enter(m_former); }
    Q_DISABLE_COPY_MOVE(InZone)

private:
    static void enter(const QByteArray &zone)
    {
        zone.isNull() ? qunsetenv("TZ") : qputenv("TZ", zone);
        tzset();
    }

    QByteArray m_former;
};

} // namespace

class TestRecordedAt : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void reads_data();
    void reads();
    void refuses_data();
    void refuses();
    void keepsTheWallClock();
    void takesTheOffsetOfTheInstant();
    void findsTheMomentsOfAWallClock_data();
    void findsTheMomentsOfAWallClock();
};

void TestRecordedAt::reads_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<qint64>("milliseconds");
    QTest::addColumn<int>("offsetMinutes");
    QTest::addColumn<QString>("written");
    const auto row = [](const char *text, qint64 milliseconds, int offset, const char *written) {
        QTest::newRow(text) << QByteArray(text) << milliseconds << offset << QString::fromLatin1(written);
    };
    row("1970-01-01T00:00:00Z", 0, 0, "1970-01-01T00:00:00Z");
    row("1970-01-01t00:00:00z", 0, 0, "1970-01-01T00:00:00Z");
    row("1970-01-01T09:00:00+09:00", 0, 540, "1970-01-01T09:00:00+09:00");
    row("1969-12-31T16:30:00-07:30", 0, -450, "1969-12-31T16:30:00-07:30");
    row("1970-01-01T00:00:00-00:00", 0, 0, "1970-01-01T00:00:00Z");
    row("2026-01-13T09:10:00+09:00", 1768263000000, 540, "2026-01-13T09:10:00+09:00");
    row("1970-01-01T00:00:00.5Z", 500, 0, "1970-01-01T00:00:00.500Z");
    row("1970-01-01T00:00:00.12Z", 120, 0, "1970-01-01T00:00:00.120Z");
    row("1970-01-01T00:00:00.1239999999999999999999Z", 123, 0, "1970-01-01T00:00:00.123Z");
    row("1969-12-31T23:59:59.999Z", -1, 0, "1969-12-31T23:59:59.999Z");
    row("2024-02-29T12:00:00Z", 1709208000000, 0, "2024-02-29T12:00:00Z");
    row("0001-01-01T00:00:00Z", -62135596800000, 0, "0001-01-01T00:00:00Z");
    row("9999-12-31T23:59:59.999Z", 253402300799999, 0, "9999-12-31T23:59:59.999Z");
    row("9999-12-31T23:59:59+23:59", 253402214459000, 1439, "9999-12-31T23:59:59+23:59");
}

void TestRecordedAt::reads()
{
    QFETCH(QByteArray, text);
    QFETCH(qint64, milliseconds);
    QFETCH(int, offsetMinutes);
    QFETCH(QString, written);
    const auto time = RecordedAt::fromRfc3339(text.toStdString());
    QVERIFY(time.ok());
    QCOMPARE(toEpochMilliseconds(time->instant), milliseconds);
    QCOMPARE(static_cast<int>(time->utcOffset.count()), offsetMinutes);
    QCOMPARE(time->toRfc3339(), written);
}

void TestRecordedAt::refuses_data()
{
    QTest::addColumn<QByteArray>("text");
    for (const char *text : {"",
                             "2026-01-13",
                             "2026-01-13T09:10:00",
                             "2026-01-13 09:10:00Z",
                             "2026-01-13T09:10Z",
                             "2026-02-29T00:00:00Z",
                             "2026-13-01T00:00:00Z",
                             "2026-00-01T00:00:00Z",
                             "2026-01-32T00:00:00Z",
                             "2026-01-00T00:00:00Z",
                             "2026-01-13T24:00:00Z",
                             "2026-01-13T23:60:00Z",
                             "2016-12-31T23:59:60Z",
                             "2026-01-13T09:10:00+24:00",
                             "2026-01-13T09:10:00+09:60",
                             "2026-01-13T09:10:00+0900",
                             "2026-01-13T09:10:00.Z",
                             "2026-01-13T09:10:00,5Z",
                             "+026-01-13T09:10:00Z",
                             "0000-12-31T23:59:59Z",
                             "0001-01-01T00:00:00+00:01",
                             "9999-12-31T23:59:59-00:01",
                             "2026-01-13T09:10:00ZZ",
                             " 2026-01-13T09:10:00Z",
                             "20260113T091000Z",
                             "2026-1-13T09:10:00Z",
                             "yesterday"})
        QTest::newRow(text) << QByteArray(text);
}

void TestRecordedAt::refuses()
{
    QFETCH(QByteArray, text);
    const auto time = RecordedAt::fromRfc3339(text.toStdString());
    QVERIFY(!time.ok());
    QCOMPARE(time.error().kind, ErrorKind::InvalidTime);
}

void TestRecordedAt::keepsTheWallClock()
{
    const auto time = RecordedAt::fromRfc3339("2026-06-15T09:00:00+01:00");
    QVERIFY(time.ok());
    QCOMPARE(time->wallClock().time(), QTime(9, 0));
    QCOMPARE(time->wallClock().offsetFromUtc(), 3600);
}

void TestRecordedAt::takesTheOffsetOfTheInstant()
{
    // Summer time in summer and none in winter, whatever the season is now.
    const InZone london("Europe/London");
    const RecordedAt juneHere = recordedHere(RecordedAt::fromRfc3339("2026-06-15T08:00:00Z")->instant);
    const RecordedAt januaryHere = recordedHere(RecordedAt::fromRfc3339("2026-01-15T09:00:00Z")->instant);
    QCOMPARE(juneHere.toRfc3339(), QStringLiteral("2026-06-15T09:00:00+01:00"));
    QCOMPARE(januaryHere.toRfc3339(), QStringLiteral("2026-01-15T09:00:00Z"));
}

void TestRecordedAt::findsTheMomentsOfAWallClock_data()
{
    QTest::addColumn<QByteArray>("zone");
    QTest::addColumn<QDateTime>("wallClock");
    QTest::addColumn<QString>("moments");
    const auto row = [](const char *name, const char *zone, const char *wallClock, const char *moments) {
        QTest::newRow(name) << QByteArray(zone)
                            << QDateTime::fromString(QString::fromLatin1(wallClock), Qt::ISODate)
                            << QString::fromLatin1(moments);
    };
    row("any day", "Europe/Berlin", "2026-01-15T02:30:00", "2026-01-15T02:30:00+01:00");
    row("skipped in spring", "Europe/Berlin", "2026-03-29T02:30:00", "");
    row("before it", "Europe/Berlin", "2026-03-29T01:59:00", "2026-03-29T01:59:00+01:00");
    row("after it", "Europe/Berlin", "2026-03-29T03:00:00", "2026-03-29T03:00:00+02:00");
    row("twice in autumn", "Europe/Berlin", "2026-10-25T02:30:00",
        "2026-10-25T02:30:00+02:00 2026-10-25T02:30:00+01:00");
    row("after these", "Europe/Berlin", "2026-10-25T03:00:00", "2026-10-25T03:00:00+01:00");
    row("twice in the south", "Australia/Sydney", "2026-04-05T02:30:00",
        "2026-04-05T02:30:00+11:00 2026-04-05T02:30:00+10:00");
    row("half an hour twice", "Australia/Lord_Howe", "2026-04-05T01:45:00",
        "2026-04-05T01:45:00+11:00 2026-04-05T01:45:00+10:30");
    row("a day that never was", "Pacific/Apia", "2011-12-30T12:00:00", "");
    row("no summer time", "UTC", "2026-03-29T02:30:00", "2026-03-29T02:30:00Z");
}

void TestRecordedAt::findsTheMomentsOfAWallClock()
{
    QFETCH(QByteArray, zone);
    QFETCH(QDateTime, wallClock);
    QFETCH(QString, moments);
    const InZone here(zone);
    QStringList found;
    for (const RecordedAt &moment : momentsHere(wallClock))
        found += moment.toRfc3339();
    QCOMPARE(found.join(u' '), moments);
}

DAYBOOK_TEST(TestRecordedAt)

} // namespace daybook::tst_offsetdatetime

#include "tst_offsetdatetime.moc"
