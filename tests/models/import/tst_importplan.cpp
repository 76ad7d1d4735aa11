#include "models/import/suggest/importplan.h"

#include "app/cli/import/importsettings.h"
#include "models/import/identity/rowidentity.h"
#include "models/import/write/profilestore.h"
#include "models/tracker/trackerrecord.h"
#include "tests/support/files.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/support/timezone.h"

#include <QBuffer>
#include <QDir>
#include <QProcess>
#include <QScopeGuard>

namespace daybook::tst_importplan {

using namespace Qt::StringLiterals;

namespace {

QByteArray sampleFile(const QString &name) { return fileContents(QFINDTESTDATA(u"samples/"_s + name)); }

/// Reads and plans a file. \p arguments are options of the command line without their dashes, such as
/// `dates=day-first`.
struct PlannedFile
{
    explicit PlannedFile(QByteArray bytes, const QString &arguments = {}, ImportContext context = {},
                         const QString &path = {})
    {
        static const QList<ImportProfile> shipped = unwrap(shippedProfiles());
        ImportOptions options{.currency = QString()};
        for (const QStringList words = QProcess::splitCommand(arguments); const QString &word : words)
            unwrap(applyImportSetting(options, {word.section(u'=', 0, 0), word.section(u'=', 1)}));
        context.today = QDate(2026, 12, 1);
        context.shippedProfiles = shipped;
        QBuffer buffer(&bytes);
        buffer.open(QIODevice::ReadOnly);
        const auto source = ImportSource::read(buffer, path, options, {});
        report.source = source ? std::make_shared<ImportSource>(*source) : nullptr;
        const Result<void> built = source ? plan.emplace(options, context, report).build({}) : source.error();
        report.error = built ? std::nullopt : std::optional(built.error());
    }

    QList<RecordId> rowIds() const
    {
        QList<RecordId> ids;
        const ProfileReader &reader = *plan->parts().at(0).reader;
        for (const RowEntry &entry : reader.entries())
            ids += rowId(reader, entry, reader.contentOf(entry));
        return ids;
    }

    ImportReport report;
    std::optional<ImportPlan> plan;
};

QString describeEntry(const Tracker &tracker, const EntryFields &entry)
{
    QStringList values;
    for (const TrackerField &field : tracker.fields) {
        const auto value = entry.value(field.key);
        if (!value)
            continue;
        // The unit of the field follows if the value has another one.
        QString text = value->toString() + u' ' + (value->unit == field.unit ? QString() : field.unit);
        if (field.isDuration())
            text =
                field.toDisplay(value)->toString() + u' ' + (field.unit.isEmpty() ? u"hours"_s : field.unit);
        values += u"%1 %2"_s.arg(tracker.fields.size() > 1 ? field.name : QString(), text).trimmed();
    }
    // The usual year, midnight and the offset of the winter in Berlin are omitted, like a missing time.
    const QString time =
        entry.recordedAt.toString().remove(u"2026-"_s).remove(u"+01:00"_s).remove(u"T00:00:00"_s);
    const QString kind =
        tracker.kind == TrackerKind::Measurement ? QString() : u" (%1)"_s.arg(trackerKindName(tracker.kind));
    return u"%1 %2%3: %4"_s.arg(time, tracker.id == defaultTracker().id ? QString() : tracker.name, kind,
                                values.join(", "_L1)) +
           (entry.label.isEmpty() ? QString() : u" #"_s + entry.label) +
           (entry.note.isEmpty() ? QString() : u" | "_s + entry.note.simplified());
}

/// Describes each entry, each invalid row, and any question on a line of its own.
QStringList describe(const PlannedFile &file)
{
    const ImportReport &report = file.report;
    const QStringList topics =
        u"encoding decimal dates time value role direction word balance sign tracker far copies similar income table year scale unit pairs field kind transfers currency zone"_s
            .split(u' ');
    if (report.error || report.question)
        return {report.error ? u"error"_s : u"question: "_s + topics.value(int(report.question->topic))};
    QStringList lines;
    for (const ImportPlan::Part &part : file.plan->parts()) {
        for (const RowEntry &row : part.reader->entries()) {
            const EntryFields draft = file.plan->draftOf(part, row, part.reader->contentOf(row));
            const Tracker &tracker = file.plan->tracker(draft.trackerId);
            const auto checked = checkEntry(draft, tracker);
            lines += checked ? describeEntry(tracker, checked->fields()) : checked.error().detail;
        }
    }
    for (const SkippedRow &row : report.invalidRows)
        lines += u"invalid: line %1"_s.arg(row.line);
    return lines;
}

QStringList describeImport(const QByteArray &bytes, const QString &arguments = {},
                           const ImportContext &context = {})
{
    return describe(PlannedFile(bytes, arguments, context));
}

/// Returns an account with one tracker for each of \p definitions, and the templates for gas, sleep and
/// expenses.
TrackerList trackersWith(const QList<std::pair<QString, QList<TrackerField>>> &definitions)
{
    QList<Record> records;
    for (const auto &[name, fields] : definitions) {
        Tracker tracker = newTracker({.name = name, .fields = fields});
        records += encodeTrackerRecords(tracker);
    }
    for (const QString &id : {u"gas"_s, u"sleep"_s, u"expenses"_s})
        records += encodeTrackerRecords(newTracker(testtrackers::predefined(id, QLocale::c())));
    return TrackerList(records);
}

} // namespace

/// Tests the conversion of whole files to entries and trackers.
class TestImportPlan : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { setLocalTimeZone("Europe/Berlin"); }

    void readsSampleFiles_data();
    void readsSampleFiles();
    void shippedProfilesHaveSamples();
    void profileSurvivesEncoding();
    void refusesFile_data();
    void refusesFile();
    void refusesInvalidProfile_data();
    void refusesInvalidProfile();
    void appliesRule_data();
    void appliesRule();
    void appliesOptions_data();
    void appliesOptions();
    void usesExistingTrackers_data();
    void usesExistingTrackers();
    void usesLocalZone();
    void datesStatementInLocalZone();
    void reportsEverythingLeftOut();
    void derivedIdNeverChanges();
    void derivedIdIgnoresColumnOrder();
    void derivesIdFromContent_data();
    void derivesIdFromContent();
};

/// expected.txt has the name of each file and any answers, followed by the result of describeImport() and an
/// empty line.
void TestImportPlan::readsSampleFiles_data()
{
    QTest::addColumn<QStringList>("lines");
    QMap<QString, QStringList> results;
    for (const QString &section :
         QString::fromUtf8(fileContents(QFINDTESTDATA("expected.txt"))).split(u"\n\n"_s)) {
        const QStringList lines = section.trimmed().split(u'\n');
        results.insert(lines.first().section(u' ', 0, 0), lines);
    }
    const QStringList names = QDir(QFINDTESTDATA("samples")).entryList(QDir::Files);
    QVERIFY(!names.isEmpty());
    for (const QString &name : names)
        QTest::newRow(qPrintable(name)) << results.value(name, {name});
}

void TestImportPlan::readsSampleFiles()
{
    const QString name = QString::fromUtf8(QTest::currentDataTag());
    const QString path = QFINDTESTDATA(u"samples/"_s + name);
    QFETCH(QStringList, lines);
    QStringList answers = lines.takeFirst().split(u' ').sliced(1);
    // The symbol $ means USD in all samples.
    for (int round = 0; round < 2; ++round) {
        const auto question = PlannedFile(fileContents(path), answers.join(u' '), {}, path).report.question;
        for (const ImportAnswer &answer : question.value_or(ImportQuestion()).answers) {
            if (answer.text == u"USD")
                answers += u"unit="_s + settingsFor(answer.change).constFirst().value;
        }
        if (!question)
            break;
    }
    QCOMPARE(describe(PlannedFile(fileContents(path), answers.join(u' '), {}, path)).join(u'\n'),
             lines.join(u'\n'));
}

void TestImportPlan::shippedProfilesHaveSamples()
{
    QList<ImportProfile> unused = unwrap(shippedProfiles());
    QVERIFY(!unused.isEmpty());
    for (const QFileInfoList samples = QDir(QFINDTESTDATA("samples")).entryInfoList(QDir::Files);
         const QFileInfo &sample : samples) {
        const PlannedFile file(fileContents(sample.filePath()), {}, {}, sample.filePath());
        for (const ImportPlan::Part &part : file.plan.value().parts())
            unused.removeIf([&used = part.reader->profile()](const ImportProfile &profile) {
                return profile.name == used.name && profile.match == used.match;
            });
    }
    QVERIFY2(unused.isEmpty(), encodeProfiles(unused));
}

void TestImportPlan::profileSurvivesEncoding()
{
    const QList<ImportProfile> profiles = unwrap(shippedProfiles());
    QVERIFY(unwrap(parseProfiles(encodeProfiles(profiles))) == profiles);
}

void TestImportPlan::refusesFile_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<QString>("message");
    const auto row = [](const char *name, const QByteArray &bytes, const char *message) {
        QTest::newRow(name) << bytes << QString::fromUtf8(message);
    };
    const QByteArray archive = sampleFile(u"scale-export.zip"_s);
    // Changes a field of the first member in the central directory; see APPNOTE.TXT, section 4.3.12.
    const auto patched = [&archive](qsizetype offset, const QByteArray &value) {
        return QByteArray(archive).replace(archive.indexOf("PK\x01\x02") + offset, value.size(), value);
    };
    row("truncated archive", archive.chopped(30), "damaged");
    row("wrong checksum", patched(16, "abcd"), "damaged");
    row("encrypted archive", patched(8, "\x01"), "encrypted");
    row("decompression bomb", patched(24, "\xff\xff\xff\x7f"), "implausible size");
    row("member larger than stated", patched(24, "\x05"), "damaged");
    row("damaged member of a workbook",
        fileContents(QFINDTESTDATA("../../fuzz/corpus/import/damaged-member")), "again");
    row("path that leaves the archive", QByteArray(archive).replace("README.txt", "../a/b.txt"),
        "../a/b.txt");
    const QByteArray entities =
        R"(<?xml version="1.0"?><!DOCTYPE x [<!ENTITY a "aaaa"><!ENTITY b "&a;&a;">]>)";
    row("entities in a statement", entities + "<BkToCstmrStmt>&b;</BkToCstmrStmt>", "XML");
    row("entities in health data", entities + R"(<HealthData><Record type="&b;"/></HealthData>)", "XML");
    row("truncated health data", sampleFile(u"export.xml"_s).chopped(20), "incomplete");
    row("truncated OFX", sampleFile(u"statement.ofx"_s).chopped(100), "incomplete");
    row("truncated JSON", R"([{"date":"2026-02-03","weight":70},{"da)", "incomplete");
    row("other XML", "<?xml version=\"1.0\"?>\n<log><day>2026-02-03</day>,1</log>", "(XML)");
    row("QIF", "!Type:Bank\nD02/03/2026\nT-5.00\n^\n", "(QIF)");
    row("RTF", "{\\rtf1 2026-02-03,1}", "(RTF)");
    row("PDF", "%PDF-1.7", "(PDF)");
    row("only a header", "Date,Weight (kg),Note\n", "no rows");
    row("UTF-16 without a mark", QByteArray("1\0,\0", 4).repeated(20), "UTF-16");

    row("rows", QByteArray("1\n").repeated(3'000'001), "more than 3000000 rows");
    row("columns", "Date" + QByteArray(",a").repeated(1000) + "\n2026-02-03,1", "more than 1000 columns");
    QByteArray tables;
    QByteArray objects = "[{}";
    QByteArray attributes = "<HealthData";
    for (int i = 0; i < 20'000; ++i) {
        const QByteArray name = 'a' + QByteArray::number(i) + 'x';
        tables += "Date," + name + "\n2026-02-03,1\n";
        objects += ",{\"" + name + "\":1}";
        attributes += ' ' + name + "=\"1\"";
    }
    row("tables", tables, "more than 1000 tables");
    row("JSON keys", objects + ']', "more than 1000 columns");
    row("JSON nesting", QByteArray("[{\"a\":").repeated(2000), "more than 100 levels");
    row("XML nesting", "<HealthData>" + QByteArray("<a>").repeated(200), "more than 100 levels");
    row("attributes", attributes + "/>", "more than 256 attributes");
    row("long attribute", "<HealthData a=\"" + QByteArray(5 << 20, 'x') + "\"/>", "larger than 4 MB");
    for (const auto &[name, message] : {std::pair("cells.ods", "more than 30000000 cells"),
                                        {"rows.ods", "more than 3000000 rows"},
                                        {"sheets.xlsx", "more than 500 sheets"},
                                        {"shared-sheet.xlsx", "no data of its own"},
                                        {"nesting.xlsx", "more than 100 levels"}})
        row(name, fileContents(QFINDTESTDATA(u"limits/"_s + QLatin1StringView(name))), message);
}

void TestImportPlan::refusesFile()
{
    QFETCH(QByteArray, bytes);
    QFETCH(QString, message);
    const QString detail =
        PlannedFile(bytes).report.error.value_or(Error()).detail.remove(QLocale().groupSeparator());
    QVERIFY2(detail.contains(message), qPrintable(detail));
}

void TestImportPlan::refusesInvalidProfile_data()
{
    QTest::addColumn<QByteArray>("json");
    const auto row = [](const char *member, const char *json) { QTest::newRow(member) << QByteArray(json); };
    row("columns", "{}");
    row("colour", R"({"colour":1,"columns":[{"header":"a"}]})");
    row("dates", R"({"dates":"american","columns":[{"header":"a"}]})");
    row("header", R"({"columns":[{"role":"time"}]})");
    row("role", R"({"columns":[{"header":"a","role":"date"}]})");
    row("scale", R"({"columns":[{"header":"a","scale":0.0001}]})");
    row("words", R"({"columns":[{"header":"a","words":{"x":"1"}}]})");
}

void TestImportPlan::refusesInvalidProfile()
{
    QFETCH(QByteArray, json);
    const auto profiles = parseProfiles(json);
    QVERIFY(!profiles &&
            profiles.error().detail.contains(u"“%1”"_s.arg(QLatin1StringView(QTest::currentDataTag()))));
}

void TestImportPlan::appliesRule_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("result");
    const auto row = [](const char *rule, const char *text, const char *result) {
        QTest::newRow(rule) << QByteArray(text) << QString::fromUtf8(result);
    };
    // Formats
    row("R-30", "Date;Value\n03/04/2026;45,85\n13/01/2026;1.234,56\n29-Jan-2022;7\n31/02/2026;8\n",
        "04-03 : 45.85; 01-13 : 1234.56; 2022-01-29 : 7; invalid: line 5");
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
    row("dates without separators", "20260113;5\n", "01-13 : 5");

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
        "02-03T00:30:00 : 1; 02-03T20:30:00 : 2");
    row("two dates", "creationDate,startDate,value\n2026-02-20,2026-02-03,1\n", "question: role");
    row("value date", "Booked,Value date,Value\n2026-02-03,2026-02-04,1\n", "02-03 : 1");
    row("two equal dates", "Bought,Booked,Value\n2026-02-03,2026-02-03,1\n", "02-03 : 1");
    row("day numbers", "Date,Value\n46066,1\n", "question: time");
    row("column of offsets", "Time,Offset,Value\n2026-02-03 08:00,+09:00,1\n", "question: zone");
    row("offsets in minutes", "Time,TZ offset,Value\n2026-02-03 08:00,-300,1\n", "question: zone");
    row("UTC in a title", "All times are UTC\nTime,Value\n2026-02-03 08:00,1\n", "02-03T09:00:00 : 1");
    row("zone of Hawaii", "Time,Value\n2026-02-03 08:00 HST,1\n", "02-03T08:00:00-10:00 : 1");
    row("ambiguous zone", "Time,Value\n2026-02-03 08:00 CST,1\n", "question: zone");
    row("ambiguous zone in a column", "Time,Zone,Value\n2026-02-03 08:00,IST,1\n", "question: zone");
    row("lists side by side", "Date,Mood,,Date,Pain\n2026-02-03,1,,2026-02-04,2\n",
        "02-03 Mood: Mood 1; 02-04 Mood: Pain 2");
    row("year of another calendar", "14/02/2569,1\n", "invalid: line 1");
    row("time of a run", "Date,Distance,Time\n2026-02-03,4,21:30\n", "question: role");
    row("nonexistent time", "2026-03-29 02:30,1\n2026-03-29 02:30+01:00,2\n0001-01-01T00:30:00+01:00,3\n",
        "03-29T02:30:00 : 2; invalid: line 1; invalid: line 3");
    row("repeated hour", "2026-10-25 01:00,1\n2026-10-25 02:00,2\n2026-10-25 02:00,3\n",
        "10-25T01:00:00+02:00 : 1; 10-25T02:00:00+02:00 : 2; 10-25T02:00:00 : 3");
    row("one column per hour", "Date,00:30,01:00,Total\n2026-02-03,1,2,3\n",
        "02-03T00:30:00 Value: 1; 02-03T01:00:00 Value: 2");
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
    row("foreign currencies",
        "Date,Amount,Original Amount,Original Currency\n2026-02-03,-5,6,USD\n2026-02-04,-7,8,CHF\n",
        "02-03 Amount (amount): -5; 02-04 Amount (amount): -7");
    row("negative debits", "Date,Debit,Credit\n2026-02-03,-5.00,\n", "02-03 Amount (amount): -5");
    row("only credits are marked", "Date,Amount\n2026-02-03,5.00\n2026-02-04,7.00 CR\n",
        "02-03 Amount (amount): -5; 02-04 Amount (amount): 7");
    row("direction letters", "Datum;Umsatz;S/H\n03.02.2026;5,00;S\n04.02.2026;7,00;H\n",
        "02-03 Umsatz (amount): -5; 02-04 Umsatz (amount): 7");
    row("unknown direction", "Date,Amount,Irány\n2026-02-03,5,T\n2026-02-04,7,J\n2026-02-05,1,T\n",
        "question: direction");
    row("direction from the balance",
        "Pvm,Aa,Bb,Cc\n2026-02-03,5,ki,95\n2026-02-04,7,be,102\n2026-02-05,1,ki,101\n",
        "02-04 Aa (amount): 7 | be; 02-05 Aa (amount): -1 | ki; invalid: line 2");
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
        "02-04 Amount (amount): -7");
    row("yen and yuan", "Date,Amount,Currency\n2026-02-03,-5,JPY\n2026-02-04,-7,CNY\n",
        "02-03 Amount (amount): -5 JPY; 02-04 Amount (CNY) (amount): -7 CNY");
    row("the symbol of the yuan", "Date,Amount (CNY)\n2026-02-03,-¥5\n", "02-03 Amount (amount): -5 CNY");
    row("two currencies", "Date,Amount,Currency\n2026-02-03,-5,EUR\n2026-02-04,-7,USD\n",
        "02-03 Amount (amount): -5 EUR; 02-04 Amount (USD) (amount): -7 USD");

    // Columns and series
    row("row numbers", "Lfd;Date;Price\n1;2026-02-03;5\n2;2026-02-04;6\n", "02-03 Price: 5; 02-04 Price: 6");
    row("a column named value", "Date,Value\n2026-02-03,0\n2026-02-04,0\n", "02-03 : 0; 02-04 : 0");
    row("two unnamed numeric columns", "2026-02-03,1,5\n", "02-03 Value: Value 1, Value 3 5");
    row("no value column", "2026-02-03,a\n2026-02-04,b\n", "question: value");
    row("no time column", "Name,Value\na,1\n", "question: time");
    row("unnamed text columns", "2026-02-03|5|Lunch|outside, late\n2026-02-04|x|Lunch|\n",
        "02-03 : 5 | Lunch; invalid: line 2");
    row("units in a second header row", "Date,Temp,Wind\n,°C,km/h\n2026-02-03,1,2\n",
        "02-03 Temp: Temp 1 °C, Wind 2 km/h");
    row("mixed units", "Date,Weight\n2026-02-03,80 kg\n2026-02-04,176 lb\n2026-02-05,81 kg\n",
        "02-03 Weight: 80 kg; 02-04 Weight: 176 lb kg; 02-05 Weight: 81 kg");
    row("zero means not measured", "Date,Weight,Fat\n2026-02-03,80,0\n2026-02-04,81,20\n",
        "02-03 Weight: Weight 80; 02-04 Weight: Weight 81, Fat 20");
    row("independent columns", "Date,Mood,Pain\n2026-02-03,1,\n2026-02-04,,2\n",
        "02-03 Mood: Mood 1; 02-04 Mood: Pain 2");
    row("a sum is no field of a measurement", "Date,Steps,Weight\n2026-02-03,900,80\n",
        "02-03 Weight: 80; 02-03 Steps (amount): 900");
    row("meter and consumption", "Datum;Zählerstand;Verbrauch\n01.01.2026;1200;90\n01.02.2026;1300;100\n",
        "01-01 Zählerstand (meter): Zählerstand 1200, Verbrauch 90; 02-01 Zählerstand (meter): Zählerstand "
        "1300, Verbrauch 100");
    row("names of users", "Date,Name,Weight\n2026-02-03,Ana,80\n2026-02-04,Ben,60\n",
        "02-03 Weight (Ana): 80; 02-04 Weight (Ben): 60");
    row("initials of users", "Date,Name,Weight\n2026-02-03,A,80\n2026-02-04,B,60\n", "question: role");
    row("initials that resemble signs", "Date,Amount,Who\n2026-02-03,5,D\n2026-02-04,7,K\n",
        "question: direction");
    row("numbers of the rows", "Date,Pos,Mood\n2026-02-03,7,3\n2026-02-04,8,1\n2026-02-05,9,4\n",
        "question: role");
    row("rising values", "Date,Cellar\n2026-02-03,1200\n2026-02-10,1260\n", "question: kind");
    row("remark between rows", "Date,Value\n2026-02-03,1\n\nDay off,no scale\n2026-02-09,2\n",
        "02-03 : 1; 02-09 : 2; invalid: line 4");
    row("remark or header", "Date,Weight\n2026-02-03,72\n\nWhen,Waist\n2026-02-09,82\n", "question: table");
    row("readings that double", "Date,Electricity (kWh)\n2026-01-01,300\n2026-02-01,620\n2026-03-01,900\n",
        "question: kind");
    row("two meters",
        "Date,Electricity (kWh)\n2026-01-01,12000\n2026-01-02,12350\n2026-01-03,12700\n2026-01-04,13000\n"
        "2026-01-05,5\n2026-01-06,300\n2026-01-07,620\n",
        "question: kind");
    row("second table", "Date,Mood\n2026-02-03,1\n2026-02-04,3\n\nDay,Pain\n2026-02-09,2\n",
        "02-03 Mood: 1; 02-04 Mood: 3; 02-09 Pain: 2");
    row("one sensor per file", "Date,Sensor,Temperature\n2026-02-03,Cellar,9\n",
        "02-03 Temperature (Cellar): 9");

    // Hand-kept sheets
    row("tick marks", "Date,Yoga,Read\n2026-02-03,x,\n2026-02-04,✓,yes\n2026-02-05,,no\n",
        "02-03 Yoga (amount): 1; 02-04 Yoga (amount): 1; 02-04 Read (amount): 1; 02-05 Read (amount): 0");
    row("one column per day", "Habit,2026-02-03,2026-02-04,2026-02-05\nYoga,x,,x\nRead,,x,\n",
        "02-03 Yoga (amount): 1; 02-04 Read (amount): 1; 02-05 Yoga (amount): 1");
    row("date once per day",
        "Date,Item,Cost\n2026-02-03,Tea,2\n,Bus,3\n2026-02-04,Tea,2\n,Cake,4\nTotal,,11\n",
        "02-03 Cost (amount): 2 | Tea; 02-03 Cost (amount): 3 | Bus; 02-04 Cost (amount): 2 | Tea; 02-04 "
        "Cost (amount): 4 | Cake");
    row("fractions",
        "Date,Tablets\n2026-02-03,1/2\n2026-02-04,1\n2026-02-05,1 1/4\n2026-02-06,2¾\n2026-02-07,⅔\n",
        "02-03 Tablets: 0.5; 02-04 Tablets: 1; 02-05 Tablets: 1.25; 02-06 Tablets: 2.75; 02-07 Tablets: "
        "0.667");
    row("pairs that are no fractions", "Date,Goals\n2026-02-03,1/2\n2026-02-04,11/2\n",
        "02-03 Goals: Goals 1 1, Goals 2 2; 02-04 Goals: Goals 1 11, Goals 2 2");
    row("scores", "Date,Pain\n2026-02-03,7/10\n2026-02-04,10 / 10\n2026-02-05,6.5/10\n2026-02-06,3\n",
        "02-03 Pain: 7 /10; 02-04 Pain: 10 /10; 02-05 Pain: 6.5 /10; 02-06 Pain: 3 /10");
    row("scores of two scales", "Date,Pain\n2026-02-03,7/10\n2026-02-04,6/10\n2026-02-05,4/5\n",
        "02-03 Pain: 7 /10; 02-04 Pain: 6 /10; 02-05 Pain (/5): 4 /5");
    row("pairs that resemble scores", "Date,Hits\n2026-02-03,7/10\n2026-02-04,8/12\n",
        "02-03 Hits: Hits 1 7, Hits 2 10; 02-04 Hits: Hits 1 8, Hits 2 12");
    row("pressure that resembles a score", "Date,BP\n2026-02-03,160/100\n",
        "02-03 Blood Pressure: Systolic 160, Diastolic 100");
    row("after midnight",
        "Date,Time,Value\n2026-02-03,22:00,1\n,0:30,2\n,3:00,3\n2026-02-04,4:00,4\n,5:00,5\n",
        "02-03T22:00:00 : 1; 02-04T00:30:00 : 2; 02-04T03:00:00 : 3; 02-04T04:00:00 : 4; 02-04T05:00:00 : 5");
    row("after midnight, newest first", "Date,Time,Value\n2026-02-04,22:00,1\n,0:30,2\n2026-02-03,8:00,3\n",
        "02-04T22:00:00 : 1; 02-04T00:30:00 : 2; 02-03T08:00:00 : 3");
    row("forgotten morning", "Date,Time,Value\n2026-02-03,22:00,1\n,8:00,2\n",
        "02-03T22:00:00 : 1; 02-03T08:00:00 : 2");
    row("morning and evening", "Datum;Gewicht morgens;Gewicht abends\n03.02.2026;70,1;70,9\n04.02.2026;;71\n",
        "02-03 Gewicht: 70.1 #morgens; 02-03 Gewicht: 70.9 #abends; 02-04 Gewicht: 71 #abends");
    row("pressure in the morning and the evening", "Date,Morning,Evening\n2026-02-03,120/80,130/85\n",
        "02-03 Blood Pressure: Systolic 120, Diastolic 80 #Morning; 02-03 Blood Pressure: Systolic 130, "
        "Diastolic 85 #Evening");
    row("titles that span columns",
        ",Morning,,,Evening,,\nDate,Time,Sys,Dia,Time,Sys,Dia\n2026-02-03,7:00,120,80,21:00,130,85\n",
        "02-03T07:00:00 Blood Pressure: Sys 120, Dia 80 #Morning; 02-03T21:00:00 Blood Pressure: Sys 130, "
        "Dia 85 #Evening");
    row("repeated columns", "Date,Sys,Dia,Sys,Dia\n2026-02-03,120,80,130,85\n",
        "02-03 Blood Pressure: Sys 120, Dia 80; 02-03 Blood Pressure: Sys 130, Dia 85");
    row("date in three columns", "Day,Month,Year,Weight\n3,2,2026,70\n4,Feb,2026,71\n",
        "02-03 Weight: 70; 02-04 Weight: 71");
    row("year and month", "Jahr;Monat;Strom (kWh)\n2026;Januar;210\n;Februar;190\n",
        "01-01 Strom (amount): 210 kWh; 02-01 Strom (amount): 190 kWh");
    row("minutes and seconds in the header", "Date,Plank (min:sec)\n2026-02-03,1:30\n",
        "02-03 Plank (min:sec): 0.025 hours");
    row("durations with and without hours", "Date,Duration\n2026-02-03,25:30\n2026-02-04,1:30:00\n",
        "02-03 Duration: 0.425 hours; 02-04 Duration: 1.5 hours");
    row("refund among unsigned payments",
        "Date,Type,Amount\n2026-02-03,Expense,10\n2026-02-04,Income,90\n2026-02-05,Expense,20\n2026-02-06,"
        "Expense,-5\n",
        "02-03 Amount (amount): -10; 02-04 Amount (amount): 90; 02-05 Amount (amount): -20; 02-06 Amount "
        "(amount): 5");
    row("signed payments with a direction", "Date,Type,Amount\n2026-02-03,Debit,-10\n2026-02-04,Credit,90\n",
        "02-03 Amount (amount): -10 | Debit; 02-04 Amount (amount): 90 | Credit");
    row("pending payment", "Date,Amount,Status\n2026-02-03,-5,Pending\n2026-02-04,-7,Done\n",
        "02-04 Amount (amount): -7");
    row("drinks are no meter", "Date,Water\n2026-02-03,500 ml\n2026-02-04,750 ml\n",
        "02-03 Water (amount): 500 mL; 02-04 Water (amount): 750 mL");
    row("time with a comma", "Datum;Uhrzeit;Gewicht\n03.02.2026;7,30;70\n04.02.2026;8;71\n",
        "02-03T07:30:00 Gewicht: 70; 02-04T08:00:00 Gewicht: 71");
    row("repeated hour without context", "Date,Value\n2026-10-25 02:15,1\n2026-10-25 03:15,2\n",
        "10-25T03:15:00 : 2; invalid: line 2");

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

void TestImportPlan::appliesRule()
{
    QFETCH(QByteArray, text);
    QTEST(describeImport(text).join("; "_L1), "result");
}

void TestImportPlan::appliesOptions_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("options");
    QTest::addColumn<QString>("result");
    const auto row = [](const char *name, const QByteArray &text, const char *options, const char *result) {
        QTest::newRow(name) << text << QString::fromUtf8(options) << QString::fromUtf8(result);
    };
    const char *twoSeries = "Date,Weight,Steps\n2026-02-03,70,900\n";
    row("one value column", "7,1.5,03/02/2026,Lunch\n", "dates=month-first role=1=ignore tracker=Weight",
        "03-02 Weight: 1.5 | Lunch");
    row("missing column", twoSeries, "role=4=value", "error");
    row("one tracker for two series", twoSeries, "tracker=All", "02-03 All: Weight 70, Steps 900");
    row("one tracker for two sensors", sampleFile(u"sensor-two-series.csv"_s), "tracker=Room",
        "question: tracker");
    row("tracker and kind of a series", twoSeries, "map=Steps=Walk kind=2=amount",
        "02-03 Weight (amount): 70; 02-03 Walk (amount): 900");
    row("tracker of a column", "Date,Mood,Pain\n2026-02-03,1,2\n", "map=3=Back",
        "02-03 Mood: 1; 02-03 Back: 2");
    row("names of unnamed columns", "20260214\t134\t88\n", "tracker=BP field=High=2 field=Low=3 unit=2=mmHg",
        "02-14 BP: High 134 mmHg, Low 88");
    row("scale", "Date,Weight\n2026-02-03,71400\n", "scale=2=0.001 unit=2=kg", "02-03 Weight: 71.4 kg");
    row("unknown word", "full_date,weekday,time,mood,activities\n2026-02-03,Tuesday,21:00,sleepy,\n", "",
        "question: word");
    row("number for a word", "Date,Mood\n2026-02-03,fine\n2026-02-04,so-so\n",
        "word=2:fine=4 word=2:so-so=none", "02-03 Mood: 4");
    row("dates without a year", "Date,Glucose\n30-Dec,90\n2-Jan,95\n", "year=2025",
        "2025-12-30 Glucose: 90; 01-02 Glucose: 95");
    row("gap between dates without a year", "Date,Weight\n14 Jan,80\n20 Feb,81\n15 Oct,82\n3 Mar,83\n",
        "year=2025", "2025-01-14 Weight: 80; 2025-02-20 Weight: 81; 2025-10-15 Weight: 82; 03-03 Weight: 83");
    row("numeric dates without a year", "Datum;Gewicht\n03.02.;70\n", "year=2026", "02-03 Gewicht: 70");
    row("reversed signs", "Date,Amount\n2026-02-03,-5\n", "signs=reverse", "02-03 Amount (amount): 5");
    row("one of two amount columns", "Pvm,Aa,Bb\n2026-02-03,5.25,\n2026-02-04,,7\n", "role=2=debit,3=credit",
        "02-03 Amount (amount): -5.25; 02-04 Amount (amount): 7");
    row("ambiguous currency", "Date,Amount\n2026-02-03,-$5\n", "", "question: unit");
    row("chosen currency", "Date,Amount\n2026-02-03,-$5\n", "unit=2=CAD", "02-03 Amount (amount): -5 CAD");
    row("symbol of the currency in the header", "Date,Amount (CAD)\n2026-02-03,-$5\n", "",
        "02-03 Amount (amount): -5 CAD");
    row("missing series", twoSeries, "map=Other=Back", "error");
    row("directions", "Date,Amount,Irány\n2026-02-03,5,T\n2026-02-04,7,J\n2026-02-05,1,T\n",
        "word=3:T=-1 word=3:J=none", "02-03 Amount (amount): -5; 02-05 Amount (amount): -1");
    row("skipped mismatch", sampleFile(u"bank-balance-mismatch.csv"_s), "allow=mismatches role=2=ignore",
        "02-14 Amount (amount): -20; 02-15 Amount (amount): -8; 02-17 Amount (amount): -3; 02-18 Amount "
        "(amount): -4.5; invalid: line 4");
    row("one table", sampleFile(u"scale-export.zip"_s), "table=weight.csv",
        "02-14T07:05:00 Weight: 68.4 kg; 02-15T07:15:00 Weight: 68.1 kg");
    row("UTC with a zone column", "Time,Offset,Value\n2026-02-03 08:00,UTC+0900,1\n", "zone=UTC",
        "02-03T17:00:00+09:00 : 1");
    row("clock times with a zone column", "Time,Offset,Value\n2026-02-03 08:00,UTC+0900,1\n", "role=2=zone",
        "02-03T08:00:00+09:00 : 1");
    row("chosen zone for an abbreviation", "Time,Zone,Value\n2026-02-03 08:00,CST,1\n",
        "zone=America/Chicago", "02-03T08:00:00-06:00 : 1");
    row("day numbers", "Date;Mood\n46066;1\n46073,5;2\n", "role=1=time",
        "02-13 Mood: 1; 02-20T12:00:00 Mood: 2");
    row("six digits", "Date,Mood\n30226,1\n140226,2\n", "role=1=time dates=day-first",
        "02-03 Mood: 1; 02-14 Mood: 2");
    row("six digits with the year first", "Date,Mood\n260203,1\n260214,2\n", "role=1=time",
        "02-03 Mood: 1; 02-14 Mood: 2");
    row("chosen date", "creationDate,startDate,value\n2026-02-20,2026-02-03,1\n", "role=2=time", "02-03 : 1");
    row("two users", "Date,User,Weight\n2026-02-03,1,80\n2026-02-04,2,60\n", "role=2=tracker",
        "02-03 Weight (1): 80; 02-04 Weight (2): 60");
    row("numbers of the rows", "Date,Pos,Mood\n2026-02-03,7,3\n2026-02-04,8,1\n2026-02-05,9,4\n",
        "role=2=ignore", "02-03 Mood: 3; 02-04 Mood: 1; 02-05 Mood: 4");
    row("second note", "2026-02-03|5|Lunch|outside\n", "role=3=note,4=note", "02-03 : 5 | Lunch · outside");
}

void TestImportPlan::appliesOptions()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, options);
    QTEST(describeImport(text, options).join("; "_L1), "result");
}

void TestImportPlan::usesExistingTrackers_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("tracker");
    QTest::addColumn<QString>("result");
    const auto row = [](const char *name, const char *text, const char *tracker, const char *result) {
        QTest::newRow(name) << QByteArray(text) << QString::fromUtf8(tracker) << QString::fromUtf8(result);
    };
    row("same meaning and unit", "Datum;Gewicht (kg);Fett\n03.02.2026;80;20\n", "", "02-03 Scale: 80 kg");
    row("tracker with a qualified name", "Date,Mood\n2026-02-03,1\n", "", "02-03 Mood: 1");
    row("consumption and a meter", "Date,Gas\n2026-02-03,9\n2026-02-04,7\n", "", "question: kind");
    row("one reading of a meter", "Date,Gas\n2026-02-03,900\n", "", "02-03 Gas (meter): 900 m³");
    row("minutes and a duration", "Date,Sleep\n2026-02-03,450\n", "", "question: unit");
    row("payments and positive expenses", "Date,Amount\n2026-02-03,-5\n", "Expenses",
        "02-03 Expenses (amount): 5");
    row("other unit", "Date,Weight (lb)\n2026-02-03,176\n", "", "02-03 Scale: 176 lb kg");
    row("other unit in the chosen tracker", "Date,Weight (lb)\n2026-02-03,176\n", "Scale",
        "02-03 Scale: 176 lb kg");
    row("incompatible unit in the chosen tracker", "Date,Weight (cm)\n2026-02-03,176\n", "Scale",
        "question: tracker");
    row("score with the scale of a rating", "Date,Energy\n2026-02-03,3/5\n", "Energy", "02-03 Energy: 3");
    row("score with another scale", "Date,Energy\n2026-02-03,3/10\n", "Energy", "question: tracker");
    row("code of the currency", "Date,Amount (JPY)\n2026-02-03,5\n", "Cash", "02-03 Cash: 5 JPY");
    row("symbol of the currency", "Date,Amount (¥)\n2026-02-03,5\n", "Cash", "02-03 Cash: 5 JPY");
    row("other currency with that symbol", "Date,Amount (CNY)\n2026-02-03,5\n", "Cash", "question: tracker");
    row("currency for an unused field without a unit", "Date,Amount (EUR)\n2026-02-03,-5\n", "Expenses",
        "02-03 Expenses (amount): 5 EUR");
    row("pulse alone", "Date,Pulse\n2026-02-03,60\n", "혈압", "02-03 혈압: 맥박 60");
    row("another measurement in the chosen tracker", "Date,Pulse\n2026-02-03,60\n", "Scale",
        "question: field");
    row("other order and language", "Date,Pulse,DIA,SYS\n2026-02-03,60,80,120\n", "",
        "02-03 혈압: 수축기 120, 이완기 80, 맥박 60");
    row("row without the primary value", "Date,Sys,Dia,Pulse\n2026-02-03,120,80,60\n2026-02-04,,,70\n", "",
        "02-03 혈압: 수축기 120, 이완기 80, 맥박 60; 02-04 혈압: 맥박 70");
    row("categories that are trackers", "Date,Value,Category\n2026-02-03,80,scale\n", "",
        "02-03 Scale: 80 kg");
}

void TestImportPlan::usesExistingTrackers()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, tracker);
    TrackerField rating{u"energy"_s, u"Energy"_s};
    QVERIFY(rating.setFormat(u"rating=A,B,C,D,E"_s));
    const TrackerList trackers = trackersWith(
        {{u"Scale"_s, {{u"weight"_s, u"Weight"_s, u"kg"_s}}},
         {u"Mood (Sample)"_s, {{u"mood"_s, u"Mood"_s}}},
         {u"Energy"_s, {rating}},
         {u"Cash"_s, {{u"amount"_s, u"Amount"_s, u"JPY"_s}}},
         {u"혈압"_s,
          {{u"systolic"_s, u"수축기"_s}, {u"diastolic"_s, u"이완기"_s}, {u"pulse"_s, u"맥박"_s}}}});
    QTEST(describeImport(text, u"tracker="_s + tracker, {trackers}).join("; "_L1), "result");
}

void TestImportPlan::usesLocalZone()
{
    QCOMPARE(describeImport("2026-02-03,1\n").first(), u"02-03 : 1"_s);
#ifndef Q_OS_WIN // A Windows process cannot select these time zones.
    const auto zone = qScopeGuard([] { setLocalTimeZone("Europe/Berlin"); });
    setLocalTimeZone("Asia/Seoul");
    QVERIFY(describeImport(sampleFile(u"scale-utc-times.csv"_s)).first().startsWith(u"02-14T07:10:00+09:00"));
    setLocalTimeZone("America/Santiago"); // Daylight saving time starts at midnight.
    QCOMPARE(describeImport("2026-09-06,1\n2026-09-06 00:00:00,1\n"),
             (QStringList{u"09-06 : 1"_s, u"09-06T01:00:00-03:00 : 1"_s}));
#endif
}

void TestImportPlan::datesStatementInLocalZone()
{
    const auto dayOf = [](const QByteArray &posted) {
        return describeImport("<OFX><CURDEF>EUR<STMTTRN><DTPOSTED>" + posted +
                              "<TRNAMT>-1<FITID>1</STMTTRN></OFX>")
            .first()
            .left(5);
    };
    QCOMPARE(dayOf("20260331223000.000[0:GMT]"), u"04-01"_s);
    QCOMPARE(dayOf("20260331235959[0:GMT]"), u"03-31"_s);
    QCOMPARE(dayOf("20260331230000[0:GMT]"), u"03-31"_s);
    QCOMPARE(dayOf("20260331223000[-5:EST]"), u"03-31"_s);
}

void TestImportPlan::reportsEverythingLeftOut()
{
    const PlannedFile file(
        "Title\nDate,Serial,Mood,Unused\n2026-02-03,007,1.23456,0\n2026-02-04,007,--,0\nTotal,,1,\n");
    const ImportReport &report = file.report;
    QList<std::pair<qint64, SkippedRow::Reason>> rows;
    for (const SkippedRow &row : std::as_const(report.skippedRows))
        rows += {row.line, row.reason};
    using enum SkippedRow::Reason;
    QVERIFY(rows == (decltype(rows){{1, NotAnEntry}, {4, NoValues}, {5, Summary}}));
    QCOMPARE(report.notices.size(), 2);
    QVERIFY(report.notices[0].contains(u"Serial") && report.notices[0].contains(u"Unused") &&
            report.notices[1].contains(u'3'));
}

/// Another id would make every earlier import unrecognizable.
void TestImportPlan::derivedIdNeverChanges()
{
    const PlannedFile file("Date,Payee,Amount\n2026-02-14,Bakery,-4.20\n");
    QCOMPARE(file.rowIds().first().toString(), u"019c5e98-d3fe-8a64-9403-8d959a13c5ba"_s);
}

void TestImportPlan::derivedIdIgnoresColumnOrder()
{
    QCOMPARE(PlannedFile("Date,Aa,Bb,Cc,Dd\n2026-02-14,1,2,x1,y1\n").rowIds(),
             PlannedFile("Dd,Cc,Bb,Aa,Date\ny1,x1,2,1,2026-02-14\n").rowIds());
}

void TestImportPlan::derivesIdFromContent_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<qsizetype>("knownCount");
    const auto row = [](const char *name, const char *text, qsizetype knownCount) {
        QTest::newRow(name) << QByteArray(text) << knownCount;
    };
    row("other format", "Amount;Payee;Date\n-4,2;Bakery;14.02.2026\n", 1);
    row("row number, balance and status",
        "No,Date,Payee,Amount,Balance,Status\n9,2026-02-14,Bakery,-4.20,5,booked\n", 1);
    row("other text", "Date,Payee,Amount\n2026-02-14,Kiosk,-4.20\n", 0);
    row("other sign", "Date,Payee,Amount\n2026-02-14,Bakery,4.20\n", 0);
    row("other measurement", "Date,Payee,Fee\n2026-02-14,Bakery,-4.20\n", 0);
}

void TestImportPlan::derivesIdFromContent()
{
    QFETCH(QByteArray, text);
    const RecordId known =
        PlannedFile("Date,Payee,Amount\n2026-02-14,Bakery,-4.20\n", u"zone=Asia/Seoul"_s).rowIds().first();
    const QList<RecordId> ids = PlannedFile(text).rowIds();
    QCOMPARE(ids.size(), text.count('\n') - 1);
    QTEST(ids.count(known), "knownCount");
}

DAYBOOK_TEST(TestImportPlan)

} // namespace daybook::tst_importplan

#include "tst_importplan.moc"
