#include "sync/core/offsetdatetime.h"
#include "tests/support/testing.h"
#include "tests/support/timezone.h"

#include <QTimeZone>

namespace daybook::tst_offsetdatetime {

namespace {

/// Sets the process's time zone for the lifetime of this object.
class ScopedTimeZone
{
public:
    explicit ScopedTimeZone(const QByteArray &zone) : m_previousZone(qgetenv("TZ")) { setTimeZone(zone); }
    ~ScopedTimeZone() { setTimeZone(m_previousZone); }
    Q_DISABLE_COPY_MOVE(ScopedTimeZone)

private:
    static void setTimeZone(const QByteArray &zone)
    {
        setLocalTimeZone(zone);
        tzset();
    }

    QByteArray m_previousZone;
};

} // namespace

class TestOffsetDateTime : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void parsesRfc3339_data();
    void parsesRfc3339();
    void rejectsInvalidRfc3339_data();
    void rejectsInvalidRfc3339();
    void preservesWallClockTime();
    void usesOffsetInEffectAtInstant();
    void resolvesLocalTime_data();
    void resolvesLocalTime();
};

void TestOffsetDateTime::parsesRfc3339_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<qint64>("milliseconds");
    QTest::addColumn<int>("offsetMinutes");
    QTest::addColumn<QString>("serialized");
    const auto row = [](const char *text, qint64 milliseconds, int offset, const char *serialized) {
        QTest::newRow(text) << QByteArray(text) << milliseconds << offset << QString::fromLatin1(serialized);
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

void TestOffsetDateTime::parsesRfc3339()
{
    QFETCH(QByteArray, text);
    QFETCH(qint64, milliseconds);
    QFETCH(int, offsetMinutes);
    QFETCH(QString, serialized);
    const auto time = OffsetDateTime::fromRfc3339(text.toStdString());
    QVERIFY(time.has_value());
    QCOMPARE(toEpochMilliseconds(time->instant), milliseconds);
    QCOMPARE(static_cast<int>(time->utcOffset.count()), offsetMinutes);
    QCOMPARE(time->toRfc3339(), serialized);
}

void TestOffsetDateTime::rejectsInvalidRfc3339_data()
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

void TestOffsetDateTime::rejectsInvalidRfc3339()
{
    QFETCH(QByteArray, text);
    const auto time = OffsetDateTime::fromRfc3339(text.toStdString());
    QVERIFY(!time.has_value());
    QCOMPARE(time.error().kind, ErrorKind::InvalidTime);
}

void TestOffsetDateTime::preservesWallClockTime()
{
    const auto time = OffsetDateTime::fromRfc3339("2026-06-15T09:00:00+01:00");
    QVERIFY(time.has_value());
    QCOMPARE(time->wallClock().time(), QTime(9, 0));
    QCOMPARE(time->wallClock().offsetFromUtc(), 3600);
}

void TestOffsetDateTime::usesOffsetInEffectAtInstant()
{
    // The offset depends on the instant, not on the current date.
    const ScopedTimeZone berlin("Europe/Berlin");
    const OffsetDateTime june = withLocalOffset(OffsetDateTime::fromRfc3339("2026-06-15T08:00:00Z")->instant);
    const OffsetDateTime january =
        withLocalOffset(OffsetDateTime::fromRfc3339("2026-01-15T09:00:00Z")->instant);
    QCOMPARE(june.toRfc3339(), QStringLiteral("2026-06-15T10:00:00+02:00"));
    QCOMPARE(january.toRfc3339(), QStringLiteral("2026-01-15T10:00:00+01:00"));
}

void TestOffsetDateTime::resolvesLocalTime_data()
{
    QTest::addColumn<QByteArray>("zone");
    QTest::addColumn<QDateTime>("wallClock");
    QTest::addColumn<QString>("expected");
    const auto row = [](const char *name, const char *zone, const char *wallClock, const char *expected) {
        QTest::newRow(name) << QByteArray(zone)
                            << QDateTime::fromString(QString::fromLatin1(wallClock) + u'Z', Qt::ISODate)
                            << QString::fromLatin1(expected);
    };
    row("regular day", "Europe/Berlin", "2026-01-15T02:30:00", "2026-01-15T02:30:00+01:00");
    row("gap", "Europe/Berlin", "2026-03-29T02:30:00", "");
    row("before the gap", "Europe/Berlin", "2026-03-29T01:59:00", "2026-03-29T01:59:00+01:00");
    row("after the gap", "Europe/Berlin", "2026-03-29T03:00:00", "2026-03-29T03:00:00+02:00");
    row("overlap", "Europe/Berlin", "2026-10-25T02:30:00",
        "2026-10-25T02:30:00+02:00 2026-10-25T02:30:00+01:00");
    row("after the overlap", "Europe/Berlin", "2026-10-25T03:00:00", "2026-10-25T03:00:00+01:00");
#ifndef Q_OS_WIN // A Windows process cannot select these time zones.
    row("overlap in the southern hemisphere", "Australia/Sydney", "2026-04-05T02:30:00",
        "2026-04-05T02:30:00+11:00 2026-04-05T02:30:00+10:00");
    row("30-minute overlap", "Australia/Lord_Howe", "2026-04-05T01:45:00",
        "2026-04-05T01:45:00+11:00 2026-04-05T01:45:00+10:30");
    row("skipped day", "Pacific/Apia", "2011-12-30T12:00:00", "");
#endif
    row("no daylight saving time", "UTC", "2026-03-29T02:30:00", "2026-03-29T02:30:00Z");
}

void TestOffsetDateTime::resolvesLocalTime()
{
    QFETCH(QByteArray, zone);
    QFETCH(QDateTime, wallClock);
    QFETCH(QString, expected);
    const ScopedTimeZone scopedZone(zone);
    QStringList actual;
    for (const OffsetDateTime &candidate : resolveLocalTime(wallClock))
        actual += candidate.toRfc3339();
    QCOMPARE(actual.join(u' '), expected);
}

DAYBOOK_TEST(TestOffsetDateTime)

} // namespace daybook::tst_offsetdatetime

#include "tst_offsetdatetime.moc"
