#include "models/io/csv/csvimport.h"

#include "models/tracker/trackertemplates.h"
#include "tests/support/files.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QScopeGuard>

namespace daybook::tst_csvimport {

using namespace Qt::StringLiterals;

namespace {

QByteArray sampleFile(const QString &name) { return fileContents(QFINDTESTDATA(u"files/"_s + name)); }

/// Parses \p bytes and describes each entry, each invalid row, and any question on a line of its own.
QStringList describeImport(const QByteArray &bytes, const ImportOptions &options = {},
                           ImportContext context = {})
{
    ImportReport report;
    context.today = QDate(2026, 12, 1);
    CsvImport csv(options, context, report);
    if (!csv.parse(bytes, {})) {
        const QStringList topics =
            u"encoding decimal dates time value role direction sign tracker"_s.split(u' ');
        return {report.question ? u"question: "_s + topics.at(int(report.question->topic)) : u"error"_s};
    }
    QStringList lines;
    for (qsizetype i = 0; i < csv.entryCount(); ++i) {
        const EntryFields entry = EntryFields::from(std::get<ImportedEntry>(csv.entry(i)).fields);
        const auto series =
            std::ranges::find(report.series, foldTrackerKey(entry.trackerKey),
                              [](const ImportSeries &other) { return foldTrackerKey(other.tracker.key); });
        const Tracker &tracker = series->tracker;
        QStringList values;
        for (const TrackerField &field : tracker.fields) {
            if (const auto value = tracker.valueOf(entry, field.key))
                values += u"%1 %2 %3"_s
                              .arg(tracker.fields.size() > 1 ? field.name : QString(), value->toString(),
                                   field.isDuration() ? u"hours"_s : field.unit)
                              .trimmed();
        }
        // The usual year, midnight and the offset of the winter in Berlin are omitted, like a missing time.
        QString line = entry.recordedAt.toRfc3339()
                           .remove(u"T23:59:59.998"_s)
                           .remove(u"2026-"_s)
                           .remove(u"+01:00"_s)
                           .remove(u"T00:00:00"_s);
        line += u" %1%2: %3"_s.arg(tracker.name,
                                   QStringList{{}, u" (amount)"_s, u" (meter)"_s}.at(int(tracker.kind)),
                                   values.join(", "_L1));
        lines += line + (entry.label.isEmpty() ? QString() : u" #"_s + entry.label) +
                 (entry.note.isEmpty() ? QString() : u" | "_s + entry.note.simplified());
    }
    for (const SkippedRow &row : std::as_const(report.invalidRows))
        lines += u"invalid: line %1"_s.arg(row.line);
    return lines;
}

QList<RecordId> derivedIds(const QByteArray &bytes, const ImportOptions &options = {})
{
    ImportReport report;
    CsvImport csv(options, {}, report);
    QList<RecordId> ids;
    for (qsizetype i = 0, count = csv.parse(bytes, {}) ? csv.entryCount() : 0; i < count; ++i)
        ids += *std::get<ImportedEntry>(csv.entry(i)).id;
    return ids;
}

/// Returns an account with one tracker for each of \p definitions, and the templates for gas, sleep and
/// expenses.
TrackerList trackersWith(const QList<std::pair<QString, QList<TrackerField>>> &definitions)
{
    QList<Record> records;
    for (const auto &[name, fields] : definitions) {
        Tracker tracker = Tracker::forKey(name);
        tracker.fields = fields;
        records += {trackerCollection(), tracker.id(), tracker.toFields()};
    }
    for (const TrackerTemplate &predefined : trackerTemplates(QLocale::c())) {
        const Tracker tracker = newTracker(predefined.tracker);
        if (QStringList{u"gas"_s, u"sleep"_s, u"expenses"_s}.contains(predefined.id))
            records += {trackerCollection(), tracker.id(), tracker.toFields()};
    }
    return {records, {}};
}

} // namespace

/// Tests the conversion of whole CSV files to entries and trackers.
class TestCsvImport : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { qputenv("TZ", "Europe/Berlin"); }

    void readsSampleFiles_data();
    void readsSampleFiles();
    void appliesRule_data();
    void appliesRule();
    void appliesOptions_data();
    void appliesOptions();
    void usesExistingTrackers_data();
    void usesExistingTrackers();
    void usesLocalZone();
    void reportsEverythingLeftOut();
    void derivedIdNeverChanges();
    void derivedIdIgnoresColumnOrder();
    void derivesIdFromContent_data();
    void derivesIdFromContent();
};

/// expected.txt has the name of each file, followed by the result of describeImport() and an empty line.
void TestCsvImport::readsSampleFiles_data()
{
    QTest::addColumn<QStringList>("lines");
    QMap<QString, QStringList> results;
    for (const QString &section :
         QString::fromUtf8(fileContents(QFINDTESTDATA("expected.txt"))).split(u"\n\n"_s)) {
        const QStringList lines = section.trimmed().split(u'\n');
        results.insert(lines.first(), lines.sliced(1));
    }
    const QStringList names = QDir(QFINDTESTDATA("files")).entryList({u"*.csv"_s});
    QVERIFY(!names.isEmpty());
    for (const QString &name : names)
        QTest::newRow(qPrintable(name)) << results.value(name);
}

void TestCsvImport::readsSampleFiles()
{
    QTEST(describeImport(sampleFile(QLatin1StringView(QTest::currentDataTag()))), "lines");
}

void TestCsvImport::appliesRule_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("result");
    const auto row = [](const char *rule, const char *text, const char *result) {
        QTest::newRow(rule) << QByteArray(text) << QString::fromUtf8(result);
    };
    // Formats
    row("R-30", "Date;Value\n03/04/2026;45,85\n13/01/2026;1.234,56\n29-Jan-2022;7\n31/02/2026;8\n",
        "04-03+02:00 : 45.85; 01-13 : 1234.56; 2022-01-29 : 7; invalid: line 5");
    row("month first", "1.5,01/03/2026\n2,01/13/2026\n", "01-03 : 1.5; 01-13 : 2");
    row("ambiguous dates", "1.5,03/04/2026\n2,05/06/2026\n", "question: dates");
    row("date order in the header", "Date (MM/DD/YYYY),Value\n02/03/2026,1\n", "02-03 : 1");
    row("dates with dots are day first", "1.5,03.02.2026\n", "02-03 : 1.5");
    row("two-digit year last", "14.02.26;1\n16.02.26;2\n", "02-14 : 1; 02-16 : 2");
    row("two-digit year first", "26.02.14;1\n26.02.16;2\n", "02-14 : 1; 02-16 : 2");
    row("yearly two-digit dates", "01.01.23;1\n01.01.24;2\n01.01.25;3\n", "question: dates");
    row("ambiguous numbers", "Date;Amount\n2026-02-03;1.234\n2026-02-04;5.678\n", "question: decimal");
    row("one unambiguous number", "1.234;2026-02-03\n45,85;2026-02-04\n", "02-03 : 1234; 02-04 : 45.85");
    row("money has no thousandths", "날짜,금액,분류\n2026. 2. 3.,\"12,500\",점심\n",
        "02-03 금액 (amount): 12500 #점심");
    row("a price can have thousandths", "Datum;Preis (€)\n03.02.2026;1,659\n", "question: decimal");
    row("dates without separators", "20260113;20260114;5\n", "01-13 : 5");
    row("export saved by a spreadsheet", "recordedAt;value;category;note\n2026-01-13T09:10:00Z;72,5; a;-\n",
        "01-13T09:10:00Z  a: 72.5 | -");
    row("export with three decimals", "recordedAt;value\n2026-01-13;1.234\n", "01-13 : 1.234");
    row("workbook", "PK\x03\x04", "error");

    // Times
    row("separate time column",
        "day\tTime\tvalue\n2026-02-03 00:00:00\t09:15\t1\n2026-02-04 00:00:00\tlate\t2\n",
        "02-03T09:15:00 : 1; invalid: line 3");
    row("date only in the first row of a day", "Date,Time,Value\n2026-02-03,08:00,1\n,20:00,2\n",
        "02-03T08:00:00 : 1; 02-03T20:00:00 : 2");
    row("invalid date heading", "Time,Value\n2026-02-14,\n08:00,1\n2026-02-31,\n09:00,2\n",
        "02-14T08:00:00 : 1; invalid: line 4; invalid: line 5");
    row("end of the day", "Fecha;Hora;Value\n14/02/2026;23;1\n14/02/2026;24;2\n",
        "02-14T23:00:00 : 1; 02-15 : 2");
    row("zone column", "Date,Timezone,Value\n2026-02-03 08:00,Asia/Seoul,1\n2026-02-03 09:00,Mars,2\n",
        "02-03T08:00:00+09:00 : 1; invalid: line 3");
    row("offset in the header", "Time (GMT-05:00),Value\n2026-02-03 08:00,1\n", "02-03T08:00:00-05:00 : 1");
    row("epoch seconds without a header", "1771052520,5\n", "02-14T08:02:00 : 5");
    row("zone above the header", "Timezone: UTC\nTime,Value\n2026-02-03 08:00,1\n", "02-03T09:00:00 : 1");
    row("AM and PM in a column", "Date,Time,Half,Value\n2026-02-03,12:30,AM,1\n2026-02-03,8:30,PM,2\n",
        "02-03T00:30:00 : 1 | AM; 02-03T20:30:00 : 2 | PM");
    row("creation date", "creationDate,startDate,value\n2026-02-20,2026-02-03,1\n", "02-03 : 1");
    row("lists side by side", "Date,Mood,,Date,Pain\n2026-02-03,1,,2026-02-04,2\n", "02-03 Mood: 1");
    row("year of another calendar", "14/02/2569,1\n", "invalid: line 1");
    row("time of a run", "Date,Distance,Time\n2026-02-03,4,21:30\n", "question: role");
    row("nonexistent time", "2026-03-29 02:30,1\n2026-03-29 02:30+01:00,2\n0001-01-01T00:30:00+01:00,3\n",
        "03-29T02:30:00 : 2; invalid: line 1; invalid: line 3");
    row("repeated hour", "2026-10-25 01:00,1\n2026-10-25 02:00,2\n2026-10-25 02:00,3\n",
        "10-25T01:00:00+02:00 : 1; 10-25T02:00:00+02:00 : 2; 10-25T02:00:00 : 3");
    row("one column per hour", "Date,00:30,01:00,Total\n2026-02-03,1,2,3\n",
        "02-03T00:30:00 : 1; 02-03T01:00:00 : 2");
    row("named duration", "Date,Sleep time,Mood\n2026-02-03,7:30,4\n",
        "02-03 Sleep time: Sleep time 7.5 hours, Mood 4");
    row("duration or time of day", "Päivä,Uni,Mieli\n2026-02-03,7:30,4\n", "question: role");
    row("minutes and seconds", "Date,Run (min)\n2026-02-03,25:30\n", "02-03 Run: 25.5 min");

    // Money
    row("debit and credit", "Date,Paid out,Paid in\n2026-02-03,5.00,\n2026-02-04,,7.00\n2026-02-05,x,\n",
        "02-03 Amount (amount): -5; 02-04 Amount (amount): 7; invalid: line 4");
    row("purchase and refund", "Date,Type,Amount\n2026-02-03,Purchase,5\n2026-02-04,Refund,5\n",
        "02-03 Amount (amount): -5; 02-04 Amount (amount): 5");
    row("unknown debit and credit", "Pvm,Aa,Bb\n2026-02-03,5.25,\n2026-02-04,,100000\n", "question: role");
    row("original amount", "Date,Amount,Original Amount\n2026-02-03,-5,6\n", "02-03 Amount (amount): -5");
    row("subtotal", "Date,Text,Amount\n2026-02-03,a,-1\n2026-02-04,b,-2\n2026-02-28,Total February,-3\n",
        "02-03 Amount (amount): -1 | a; 02-04 Amount (amount): -2 | b");
    row("foreign currencies", "Date,Amount,Gross,Currency\n2026-02-03,-5,6,USD\n2026-02-04,-7,8,CHF\n",
        "02-03 Amount (amount): -5; 02-03 Gross (amount): 6 USD; 02-04 Amount (amount): -7; 02-04 "
        "Gross (CHF) (amount): 8 CHF");
    row("negative debits", "Date,Debit,Credit\n2026-02-03,-5.00,\n", "02-03 Amount (amount): -5");
    row("only credits are marked", "Date,Amount\n2026-02-03,5.00\n2026-02-04,7.00 CR\n",
        "02-03 Amount (amount): -5; 02-04 Amount (amount): 7");
    row("direction letters", "Datum;Umsatz;S/H\n03.02.2026;5,00;S\n04.02.2026;7,00;H\n",
        "02-03 Umsatz (amount): -5; 02-04 Umsatz (amount): 7");
    row("unknown direction", "Date,Amount,Irány\n2026-02-03,5,T\n2026-02-04,7,J\n2026-02-05,1,T\n",
        "question: direction");
    row("direction from the balance",
        "Pvm,Aa,Bb,Cc\n2026-02-03,5,ki,95\n2026-02-04,7,be,102\n2026-02-05,1,ki,101\n",
        "02-03 Aa (amount): -5; 02-04 Aa (amount): 7; 02-05 Aa (amount): -1");
    row("debit and credit from the balance",
        "Pvm,Aa,Bb,Cc\n2026-02-05,,1,101\n2026-02-04,7,,102\n2026-02-03,,5,95\n",
        "02-05 Amount (amount): -1; 02-04 Amount (amount): 7; 02-03 Amount (amount): -5");
    row("sign from the balance", "Date,Amount,Balance\n2026-02-03,5,95\n2026-02-04,7,102\n2026-02-05,1,101\n",
        "02-04 Amount (amount): 7; 02-05 Amount (amount): -1; invalid: line 2");
    row("unreadable amount", "Date,Amount,Balance\n2026-02-03,five,95\n2026-02-04,seven,102\n",
        "question: role");
    row("unreadable column in an unknown language", "Pvm,Aa,Bb\n2026-02-03,5.00*,95\n2026-02-04,7.00*,102\n",
        "question: role");
    row("empty amount", "Date,Amount,Balance\n2026-02-03,,95\n", "question: value");
    row("balance alone", "Date,Balance\n2026-02-03,95\n", "02-03 Balance: 95");
    row("opening balance", "Date,Text,Amount\n2026-02-03,Opening balance,95\n2026-02-04,Total,-7\n",
        "02-04 Amount (amount): -7 | Total");
    row("failed payment", "Date,Amount,State\n2026-02-03,-5,DECLINED\n2026-02-04,-7,OK\n",
        "02-04 Amount (amount): -7 | OK");
    row("two currencies", "Date,Amount,Currency\n2026-02-03,-5,EUR\n2026-02-04,-7,USD\n",
        "02-03 Amount (amount): -5 EUR; 02-04 Amount (USD) (amount): -7 USD");

    // Columns and series
    row("row numbers", "Lfd;Date;Price\n1;2026-02-03;5\n2;2026-02-04;6\n", "02-03 Price: 5; 02-04 Price: 6");
    row("a column named value", "Date,Value\n2026-02-03,0\n2026-02-04,0\n", "02-03 : 0; 02-04 : 0");
    row("two unnamed numeric columns", "2026-02-03,1,5\n", "question: role");
    row("no value column", "2026-02-03,a\n2026-02-04,b\n", "question: value");
    row("no time column", "Name,Value\na,1\n", "question: time");
    row("unnamed text columns", "2026-02-03|5|Lunch|outside, late\n2026-02-04|x|Lunch|\n",
        "02-03 Lunch: 5 | outside, late; invalid: line 2");
    row("units in a second header row", "Date,Temp,Wind\n,°C,km/h\n2026-02-03,1,2\n",
        "02-03 Temp: Temp 1 °C, Wind 2 km/h");
    row("mixed units", "Date,Weight\n2026-02-03,80 kg\n2026-02-04,176 lb\n2026-02-05,81 kg\n",
        "02-03 Weight: 80 kg; 02-04 Weight (lb): 176 lb; 02-05 Weight: 81 kg");
    row("zero means not measured", "Date,Weight,Fat\n2026-02-03,80,0\n2026-02-04,81,20\n",
        "02-03 Weight: Weight 80; 02-04 Weight: Weight 81, Fat 20");
    row("independent columns", "Date,Mood,Pain\n2026-02-03,1,\n2026-02-04,,2\n",
        "02-03 Mood: 1; 02-04 Pain: 2");
    row("a sum is no field of a measurement", "Date,Steps,Weight\n2026-02-03,900,80\n",
        "02-03 Weight: 80; 02-03 Steps (amount): 900");
    row("meter and consumption", "Datum;Zählerstand;Verbrauch\n01.01.2026;1200;90\n01.02.2026;1300;100\n",
        "01-01 Verbrauch (amount): 90; 01-01 Zählerstand (meter): 1200; 02-01 Verbrauch (amount): 100; 02-01 "
        "Zählerstand (meter): 1300");
    row("names of users", "Date,Name,Weight\n2026-02-03,A,80\n2026-02-04,B,60\n",
        "02-03 Weight (A): 80; 02-04 Weight (B): 60");
    row("one sensor per file", "Date,Sensor,Temperature\n2026-02-03,Cellar,9\n",
        "02-03 Temperature (Cellar): 9");
    row("two users", "Date,User,Weight\n2026-02-03,1,80\n2026-02-04,2,60\n",
        "02-03 Weight (1): 80; 02-04 Weight (2): 60");

    // Damage and structure
    row("extra cell before an empty note",
        "Date,Value,Note\n2026-02-03,1,\n2026-02-04,1,250,\n2026-02-05,3,\n",
        "02-03 : 1; 02-05 : 3; invalid: line 3");
    row("unquoted decimal commas", "Date,Value\n2026-02-03,1,5\n2026-02-04,2,5\n",
        "invalid: line 2; invalid: line 3");
    row("number split into the note", "Date,Value,Note\n2026-02-03,1.5,a\n2026-02-04,1,250.00\n",
        "02-03 : 1.5 | a; invalid: line 3");
    row("missing cell before an empty note",
        "Date,Aa,Bb,Note\n2026-02-03,1,2,\n2026-02-04,2,\n2026-02-05,1,2,\n",
        "02-03 Aa: Aa 1, Bb 2; 02-05 Aa: Aa 1, Bb 2; invalid: line 3");
    row("wrong decimal separator", "Date;Value\n2026-02-03;70,1\n2026-02-04;70.250\n",
        "02-03 : 70.1; invalid: line 3");
    row("missing cell", "Date,Sys,Dia,Pulse\n2026-02-03,120,80,60\n2026-02-04,120,60\n",
        "02-03 Blood Pressure: Sys 120, Dia 80, Pulse 60; invalid: line 3");
    row("text row between entries", "Date;Value\n2026-02-03;1\nsome;words\n2026-02-04;2\n",
        "02-03 : 1; 02-04 : 2; invalid: line 3");
    row("truncated last line", "Date,Value\n2026-02-03,1\n2026-0", "02-03 : 1; invalid: line 3");
    row("repeated header", "Date,Value\n2026-02-03,1\nDate,Value\n2026-02-04,2\n", "02-03 : 1; 02-04 : 2");
    row("total in an unknown language", "Date,Value\n2026-02-03,1\n2026-02-04,2\nYhteensä,3\n",
        "02-03 : 1; 02-04 : 2");
    row("missing date", "Date,Value\n2026-02-03,1\n2026-02-04,2\n,4\n",
        "02-03 : 1; 02-04 : 2; invalid: line 4");
    row("statement with a preamble",
        "Account;DE12 3456 / "
        "Current\nBalance;17.02.2026;2.345,67\n\nBooked;Payee;Amount;\n17.02.2026;Baker;-4,80;\n16.13.2026;"
        "Broken;x;\n",
        "02-17 Amount (amount): -4.8 | Baker; invalid: line 6");
}

void TestCsvImport::appliesRule()
{
    QFETCH(QByteArray, text);
    QTEST(describeImport(text).join("; "_L1), "result");
}

void TestCsvImport::appliesOptions_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<ImportOptions>("options");
    QTest::addColumn<QString>("result");
    const auto row = [](const char *name, const char *text, const ImportOptions &options,
                        const char *result) {
        QTest::newRow(name) << QByteArray(text) << options << QString::fromUtf8(result);
    };
    const char *twoSeries = "Date,Mood,Pain\n2026-02-03,1,\n2026-02-04,,2\n";
    row("one value column", "7,1.5,03/02/2026,Lunch\n",
        {.format = {.dateOrder = DateOrder::MonthFirst},
         .roles = {{{0, 1}, ColumnRole::Value}},
         .undetectedRoles = {ColumnRole::Value},
         .tracker = u"Weight"_s},
        "03-02 Weight: 1.5 | Lunch");
    row("missing column", twoSeries, {.roles = {{{0, 3}, ColumnRole::Value}}}, "error");
    row("one tracker for two series", twoSeries, {.tracker = u"All"_s}, "question: tracker");
    row("tracker and kind of a series", twoSeries,
        {.trackers = {{u"Pain"_s, u"Back"_s}}, .kinds = {{u"Mood"_s, TrackerKind::Amount}}},
        "02-03 Mood (amount): 1; 02-04 Back: 2");
    row("reversed signs", "Date,Amount\n2026-02-03,-5\n", {.invertsSigns = true}, "02-03 Amount (amount): 5");
    row("one of two amount columns", "Pvm,Aa,Bb\n2026-02-03,5.25,\n2026-02-04,,7\n",
        {.roles = {{{0, 1}, ColumnRole::Debit}}}, "02-03 Amount (amount): -5.25; 02-04 Amount (amount): 7");
    row("missing series", twoSeries, {.trackers = {{u"Other"_s, u"Back"_s}}}, "error");
    row("direction", "Date,Amount,Irány\n2026-02-03,5,T\n2026-02-04,7,J\n2026-02-05,1,T\n",
        {.directions = {{u"T"_s, -1}}},
        "02-03 Amount (amount): -5; 02-04 Amount (amount): 7; 02-05 Amount (amount): -1");
    row("UTC with a zone column", "Time,Offset,Value\n2026-02-03 08:00,UTC+0900,1\n",
        {.format = {.timeZone = u"UTC"_s}}, "02-03T17:00:00+09:00 : 1");
}

void TestCsvImport::appliesOptions()
{
    QFETCH(QByteArray, text);
    QFETCH(ImportOptions, options);
    QTEST(describeImport(text, options).join("; "_L1), "result");
}

void TestCsvImport::usesExistingTrackers_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("tracker");
    QTest::addColumn<QString>("result");
    const auto row = [](const char *name, const char *text, const char *tracker, const char *result) {
        QTest::newRow(name) << QByteArray(text) << QString::fromUtf8(tracker) << QString::fromUtf8(result);
    };
    row("same meaning and unit", "Datum;Gewicht (kg);Fett\n03.02.2026;80;20\n", "",
        "02-03 Scale: Weight 80 kg, Fett 20");
    row("tracker with a qualified name", "Date,Mood\n2026-02-03,1\n", "", "02-03 Mood: 1");
    row("consumption and a meter", "Date,Gas\n2026-02-03,9\n2026-02-04,7\n", "",
        "02-03 Gas (2): 9; 02-04 Gas (2): 7");
    row("one reading of a meter", "Date,Gas\n2026-02-03,900\n", "", "02-03 Gas (meter): 900 m³");
    row("minutes and a duration", "Date,Sleep\n2026-02-03,450\n", "", "02-03 Sleep (2): 450");
    row("payments and positive expenses", "Date,Amount\n2026-02-03,-5\n", "Expenses",
        "02-03 Expenses (amount): 5");
    row("other unit", "Date,Weight (lb)\n2026-02-03,176\n", "", "02-03 Weight: 176 lb");
    row("other unit in the chosen tracker", "Date,Weight (lb)\n2026-02-03,176\n", "Scale",
        "02-03 Scale: 176 lb kg");
    row("incompatible unit in the chosen tracker", "Date,Weight (cm)\n2026-02-03,176\n", "Scale",
        "question: tracker");
    row("other order and language", "Date,Pulse,DIA,SYS\n2026-02-03,60,80,120\n", "",
        "02-03 혈압: 수축기 120, 이완기 80, 맥박 60");
    row("row without the primary value", "Date,Sys,Dia,Pulse\n2026-02-03,120,80,60\n2026-02-04,,,70\n", "",
        "02-03 혈압: 수축기 120, 이완기 80, 맥박 60; 02-04 Pulse: 70");
    row("categories that are trackers", "Date,Amount,Category\n2026-02-03,80,scale\n", "",
        "02-03 Scale: 80 kg");
}

void TestCsvImport::usesExistingTrackers()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, tracker);
    const TrackerList trackers = trackersWith(
        {{u"Scale"_s, {{u"weight"_s, u"Weight"_s, u"kg"_s}}},
         {u"Mood (Sample)"_s, {{u"mood"_s, u"Mood"_s}}},
         {u"혈압"_s,
          {{u"systolic"_s, u"수축기"_s}, {u"diastolic"_s, u"이완기"_s}, {u"pulse"_s, u"맥박"_s}}}});
    QTEST(describeImport(text, {.tracker = tracker}, {trackers}).join("; "_L1), "result");
}

void TestCsvImport::usesLocalZone()
{
    QCOMPARE(describeImport("2026-02-03,1\n").first(), u"02-03 : 1"_s);
    const auto zone = qScopeGuard([] { qputenv("TZ", "Europe/Berlin"); });
    qputenv("TZ", "Asia/Seoul");
    QVERIFY(describeImport(sampleFile(u"scale-utc-times.csv"_s)).first().startsWith(u"02-14T07:10:00+09:00"));
    qputenv("TZ", "America/Santiago"); // Daylight saving time starts at midnight.
    QCOMPARE(describeImport("2026-09-06,1\n2026-09-06 00:00:00,1\n"),
             (QStringList{u"09-06-03:00 : 1"_s, u"09-06T01:00:00-03:00 : 1"_s}));
}

void TestCsvImport::reportsEverythingLeftOut()
{
    ImportReport report;
    CsvImport csv({}, {}, report);
    QVERIFY(csv.parse(
        "Title\nDate,Serial,Mood,Unused\n2026-02-03,7,1.23456,0\n2026-02-04,7,--,0\nTotal,,1,\n", {}));
    QList<std::pair<qint64, SkippedRow::Reason>> rows;
    for (const SkippedRow &row : std::as_const(report.skippedRows))
        rows += {row.line, row.reason};
    using enum SkippedRow::Reason;
    QVERIFY(rows == (decltype(rows){{1, NotAnEntry}, {4, NoValues}, {5, Summary}}));
    QCOMPARE(report.notices.size(), 3);
    QVERIFY(report.notices[0].contains(u"Serial") && report.notices[1].contains(u"Unused") &&
            report.notices[2].contains(u'3'));
}

/// Another id would make every earlier import unrecognizable.
void TestCsvImport::derivedIdNeverChanges()
{
    QCOMPARE(derivedIds("Date,Payee,Amount\n2026-02-14,Bakery,-4.20\n").first().toString(),
             u"019c5972-7800-8439-ad4c-a9200ab93c2a"_s);
}

void TestCsvImport::derivedIdIgnoresColumnOrder()
{
    QCOMPARE(derivedIds("Date,Aa,Bb,Cc,Dd\n2026-02-14,1,2,x,y\n").first(),
             derivedIds("Dd,Cc,Bb,Aa,Date\ny,x,2,1,2026-02-14\n").first());
}

void TestCsvImport::derivesIdFromContent_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<qsizetype>("knownCount");
    const auto row = [](const char *name, const char *text, qsizetype knownCount) {
        QTest::newRow(name) << QByteArray(text) << knownCount;
    };
    row("other format", "Amount;Payee;Date\n-4,2;Bakery;14.02.2026\n", 1);
    row("row number, balance and status",
        "No,Date,Payee,Amount,Balance,Status\n9,2026-02-14,Bakery,-4.20,5,booked\n", 1);
    row("equal purchases", "Date,Payee,Amount\n2026-02-14,Bakery,-4.20\n2026-02-14,Bakery,-4.20\n", 1);
    row("other text", "Date,Payee,Amount\n2026-02-14,Kiosk,-4.20\n", 0);
    row("other sign", "Date,Payee,Amount\n2026-02-14,Bakery,4.20\n", 0);
    row("other measurement", "Date,Payee,Fee\n2026-02-14,Bakery,-4.20\n", 0);
}

void TestCsvImport::derivesIdFromContent()
{
    QFETCH(QByteArray, text);
    const RecordId known = derivedIds("Date,Payee,Amount\n2026-02-14,Bakery,-4.20\n",
                                      {.format = {.timeZone = u"Asia/Seoul"_s}, .tracker = u"Food"_s})
                               .first();
    const QList<RecordId> ids = derivedIds(text);
    QCOMPARE(ids.size(), text.count('\n') - 1);
    QTEST(ids.count(known), "knownCount");
}

DAYBOOK_TEST(TestCsvImport)

} // namespace daybook::tst_csvimport

#include "tst_csvimport.moc"
