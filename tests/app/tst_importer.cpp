#include "models/import/importer.h"

#include "app/profile/accountregistry.h"
#include "app/profile/profilepaths.h"
#include "models/entry/importedid.h"
#include "models/export/exporter.h"
#include "models/export/formats/spreadsheetformatter.h"
#include "models/store/daybookschema.h"
#include "models/store/entrycursor.h"
#include "models/store/entrystore.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/valuetext.h"
#include "sync/core/clock.h"
#include "sync/internal/testhooks/failpoint.h"
#include "sync/record/fieldsjson.h"
#include "sync/storage/integrity/integritycheck_p.h"
#include "sync/storage/maintenance/secureerase.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/support/entrygenerators.h"
#include "tests/support/files.h"
#include "tests/support/fulldisk.h"
#include "tests/support/installation.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/support/timezone.h"

#include <QDir>
#include <QScopeGuard>
#include <QTemporaryDir>

namespace daybook::tst_importer {

using namespace Qt::StringLiterals;
using namespace testtrackers;

namespace {

/// Returns the start of a JSON object for an entry of defaultTracker().
QByteArray jsonEntryStart()
{
    return "{\"trackerId\":\"" + defaultTracker().id.toString().toLatin1() +
           "\",\"date\":\"2026-04-03\",\"values\":{\"value\":{\"number\":1}},";
}

/// Saves a tracker with the idOf() \p key and the fields `first`, `low` and `high`.
void saveTracker(EntryStore &store, const char *key, const QString &name)
{
    Tracker tracker = simple(key);
    tracker.name = name;
    tracker.fields = {{u"first"_s, u"First"_s}, {u"low"_s, u"Low"_s}, {u"high"_s, u"High"_s}};
    unwrap(store.saveTracker(tracker));
}

/// Removes the ids and the definitions from a CSV export.
QByteArray withoutIds(const QByteArray &csv)
{
    static const QRegularExpression id(uR"(,(trackerId|[-0-9a-f]{36}),.*(?=\r\n))"_s);
    return QString::fromUtf8(csv).remove(id).toUtf8();
}

} // namespace

/// Tests import and export between files and a database, without the UI.
class TestImporter : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { setLocalTimeZone("Europe/Berlin"); }
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }
    void cleanup();
    void r30_usesOneDateAndDecimalFormatPerFile();
    void reportsAmbiguousDateOrder();
    void resumesAfterCancel();
    void resumesAfterCrash();
    void exportRoundTrips();
    void jsonPreservesEntryIds();
    void importsLabel_data();
    void importsLabel();
    void exportsLabelOnlyIfUsed();
    void exportKeepsNoteThatResemblesRows();
    void recognizesIdAfterSpreadsheetRoundTrip();
    void jsonPreservesUnknownFields();
    void exportsScopeWithValuesAndNames();
    void jsonRestoresTrackers();
    void resolvesTrackerNames();
    void roundTripKeepsEverything_data();
    void roundTripKeepsEverything();
    void readsExportOfVersion2_data();
    void readsExportOfVersion2();
    void keepsIdsOfRows_data();
    void keepsIdsOfRows();
    void copiedEntriesCanBePasted();
    void undoRevertsPairing();
    void restoresChangesExportedAtSignOut_data();
    void restoresChangesExportedAtSignOut();
    void signOutExportLosesNoChanges_data() { restoresChangesExportedAtSignOut_data(); }
    void signOutExportLosesNoChanges();
    void keepsServerStateOfExportedConflict();
    void partThenWholeEqualsWhole_data();
    void partThenWholeEqualsWhole();
    void exportsImportIntoEmptyAccount_data();
    void exportsImportIntoEmptyAccount();
    void readsSpreadsheetEditOfExport();
    void undoesEntriesAndTrackerInOneStep();
    void reportsBadRows_data();
    void reportsBadRows();
    void reportsUnavailableDatabase();
#ifndef Q_OS_WIN
    void diskFullLosesNoData();
#endif
    void cliImportsAndExports();

private:
    ProfilePaths paths(const char *name = "data") const { return ProfilePaths(path(name)); }
    QString path(const char *name) const { return m_folder->filePath(QString::fromLatin1(name)); }
    QString write(const QByteArray &text, const char *name = "file.csv") const
    {
        if (!overwriteFile(path(name), text))
            qFatal("Cannot write the test file.");
        return path(name);
    }
    QByteArray read(const char *name) const { return fileContents(path(name)); }
    static AccountId accountOf(const ProfilePaths &folder)
    {
        return AccountManager(folder.database()).current()->id;
    }
    static ImportReport runImport(const ProfilePaths &folder, const QString &file, bool writes = true,
                                  const Progress &progress = {})
    {
        return importFile(folder.database(accountOf(folder)),
                          {.path = file,
                           .options = {.currency = QString()},
                           .writeEntries = writes,
                           .isAccepted = true,
                           .collectsChanges = true},
                          progress);
    }
    static Result<qint64> exportAll(const ProfilePaths &folder, const QString &file)
    {
        return exportEntries(folder.database(accountOf(folder)), {}, file, ExistingFile::Fail, {});
    }
    static QList<EntryFields> storedFields(const ProfilePaths &folder)
    {
        const auto cursor = *EntryCursor::open(folder.database(accountOf(folder)));
        QList<EntryFields> fields;
        for (;;) {
            const QList<Record> page = *cursor->next();
            for (const Record &entry : page)
                fields.append(EntryFields::from(entry.fields));
            if (page.isEmpty())
                return fields;
        }
    }
    /// Returns the entries of \p folder with the names and the units of their fields, sorted.
    QStringList describeAccount(const char *name)
    {
        const TrackerList trackers = unwrap(openStore(name)->trackers());
        QStringList lines;
        for (const EntryFields &entry : storedFields(paths(name))) {
            const Tracker tracker = trackers.forId(entry.trackerId);
            QStringList parts = {entry.recordedAt.toString(), entry.label, entry.note};
            for (const TrackerField &field : tracker.fields) {
                if (const auto value = entry.value(field.key))
                    parts += field.title() + u'=' + formatValue(field, *value, QLocale::c());
            }
            parts.sort();
            lines += parts.join(u' ');
        }
        lines.sort();
        return lines;
    }
    std::unique_ptr<EntryStore> openStore(const char *name = "data")
    {
        return unwrap(EntryStore::open(
            {paths(name).databasePath(), daybookSchema(), accountOf(paths(name)), &m_clock, &m_random}));
    }
    /// The values repeat, so that they cannot be the readings of a meter.
    static QByteArray csvWithRows(int count)
    {
        QByteArray text = "time,value,note\n";
        for (int i = 0; i < count; ++i)
            text += "2026-04-03 10:" + QByteArray::number(i % 60).rightJustified(2, '0') + "," +
                    QByteArray::number(i % 3) + ",number " + QByteArray::number(i) + "\n";
        return text;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    SystemClock m_clock;
    SystemRandom m_random;
};

void TestImporter::cleanup()
{
    for (const char *name : {"data", "other"}) {
        if (!QFile::exists(paths(name).databasePath()))
            continue;
        const auto connection = openDatabase(paths(name).databasePath(), daybookSchema());
        QVERIFY(connection);
        QVERIFY(checkIntegrity(**connection, daybookSchema())->isClean());
    }
}

void TestImporter::r30_usesOneDateAndDecimalFormatPerFile()
{
    const QString file = write("Date;Amount\r\n03/04/2026;45,85\r\n13/04/2026;1.234,56\r\n29-Jun-2022;7\r\n"
                               "31/02/2026;8\r\n");
    const ImportReport preview = runImport(paths(), file, false);
    QCOMPARE(preview.format.dateOrder, DateOrder::DayFirst);
    QCOMPARE(preview.format.decimalPoint, QLatin1Char(','));
    QCOMPARE(preview.invalidRows,
             QList<SkippedRow>({{5, SkippedRow::Reason::InvalidTime, u"31/02/2026"_s, u"Date"_s}}));
    QVERIFY(storedFields(paths()).isEmpty());

    const ImportReport report = runImport(paths(), file);
    QCOMPARE(report.added, 3);
    QCOMPARE(report.preview, preview.preview);
    QStringList storedRows;
    for (const EntryFields &fields : storedFields(paths()))
        storedRows += fields.recordedAt.toString() + QLatin1Char(' ') + fields.values.first().toString();
    QCOMPARE(storedRows, QStringList({QStringLiteral("2022-06-29 7"), QStringLiteral("2026-04-03 45.85"),
                                      QStringLiteral("2026-04-13 1234.56")}));
    const ImportReport secondReport = runImport(paths(), file);
    QCOMPARE(secondReport.added, 0);
    QCOMPARE(secondReport.duplicates, 3);
}

void TestImporter::reportsAmbiguousDateOrder()
{
    const ImportReport report = runImport(paths(), write("03/04/2026,1.5\n05/06/2026,2\n"));
    QVERIFY(!report.error);
    QVERIFY(report.question && report.question->text.contains(u"03/04/2026"));
    QCOMPARE(report.tables.first().header.size(), 2);
    QVERIFY(storedFields(paths()).isEmpty());
}

void TestImporter::resumesAfterCancel()
{
    const int count = testSize(2100, 3000); // Several batches.
    const QString file = write(csvWithRows(count));
    bool hasAdded = false; // Cancel after the first batch.
    const ImportReport canceledReport = runImport(
        paths(), file, true,
        {[&](const Progress::Value &value) { hasAdded = value.count > 0; }, [&] { return hasAdded; }});
    QVERIFY(canceledReport.added > 0 && canceledReport.added < count);
    QCOMPARE(storedFields(paths()).size(), canceledReport.added);
    const ImportReport resumedReport = runImport(paths(), file);
    QCOMPARE(resumedReport.added + canceledReport.added, count);
    QCOMPARE(storedFields(paths()).size(), count);
}

void TestImporter::resumesAfterCrash()
{
    const int count = testSize(2'000, 10'000);
    const QString file = write(csvWithRows(count));
    Installation installation(m_folder->path()); // Uses the same data folder.
    QCOMPARE(installation.dataFolder(), paths().path());
    const StoreFixture fixture(paths().databasePath()); // Signs in, so that the import queues operations.
    // Crash in the middle of a transaction, after several batches have been committed.
    installation.setEnvironment(u"DAYBOOK_CRASH_AT"_s, u"record-inserted:1100"_s);
    QCOMPARE(installation.runCli({u"import"_s, file, u"--accept"_s, u"--no-sync"_s}).exitCode,
             failpointExitCode);
    const qsizetype before = storedFields(paths()).size();
    QVERIFY(before > 0 && before < 1100);
    QCOMPARE(runImport(paths(), file).added, count - before);
    QCOMPARE(storedFields(paths()).size(), count);
}

/// Checks arbitrary field values in both file formats.
void TestImporter::exportRoundTrips()
{
    QVERIFY(storedFields(paths()).isEmpty()); // Create the database once; copying it is faster.
    int copyCount = 0;
    const auto newFolder = [&] {
        const ProfilePaths folder = paths(("copy" + QByteArray::number(++copyCount)).constData());
        RC_ASSERT(QDir().mkpath(folder.path()) && QFile::copy(paths().databasePath(), folder.databasePath()));
        return folder;
    };
    const bool hasPassed = rc::check([&] {
        const auto entries = *gen::scale(0.3, gen::container<std::vector<EntryFields>>(arbitraryFields()));
        const ProfilePaths from = newFolder();
        const auto store =
            *EntryStore::open({from.databasePath(), daybookSchema(), accountOf(from), &m_clock, &m_random});
        for (EntryFields fields : entries) {
            fields.label = fitTrackerName((*arbitraryFields()).note);
            for (EntryValues *values : {&fields.values, &fields.replacedReadings}) {
                if (*gen::arbitrary<bool>())
                    values->insert(u"이완기"_s,
                                   quantity("-1.234", *gen::element<const char *>("", "lb", "=a, b")));
            }
            RC_ASSERT(store->addEntry(checked(fields)).has_value());
        }
        for (const char *suffix : {".csv", ".json"}) {
            const QString file = from.path() + QLatin1String(suffix);
            const auto exportedCount = exportAll(from, file);
            RC_ASSERT(exportedCount.has_value() && *exportedCount == static_cast<qint64>(entries.size()));
            const ProfilePaths to = newFolder();
            RC_ASSERT(runImport(to, file).invalid == 0);
            RC_ASSERT(storedFields(to) == storedFields(from));
            RC_ASSERT(runImport(to, file).added == 0);
        }
    });
    QVERIFY(hasPassed);
}

void TestImporter::jsonPreservesEntryIds()
{
    QCOMPARE(runImport(paths(), write("2026-04-03,1,a\n2026-04-03,1,a\n2026-04-04,2,b\n")).added, 3);
    const QString file = path("all.json");
    const auto exportedCount = exportAll(paths(), file);
    QCOMPARE(*exportedCount, 3);
    QCOMPARE(runImport(paths(), file).duplicates, 3);
    QCOMPARE(runImport(paths("other"), file).added, 3);
    QCOMPARE(runImport(paths("other"), file).duplicates, 3);
    const auto ids = [](const ProfilePaths &folder) {
        QSet<RecordId> entryIds;
        const auto cursor = *EntryCursor::open(folder.database(accountOf(folder)));
        const QList<Record> entries = *cursor->next();
        for (const Record &entry : entries)
            entryIds.insert(entry.id);
        return entryIds;
    };
    QCOMPARE(ids(paths()).size(), 3);
    QCOMPARE(ids(paths("other")), ids(paths()));
    const auto overwriteResult = exportAll(paths(), file);
    QCOMPARE(overwriteResult.error().kind, ErrorKind::InvalidArgument);
}

void TestImporter::importsLabel_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QStringList>("noteAndLabel");
    const auto row = [](const char *name, const QByteArray &text, const char *note, const char *label) {
        QTest::newRow(name) << text << QStringList{QString::fromUtf8(note), QString::fromUtf8(label)};
    };
    const QByteArray longText(65, 'x');
    const QByteArray json = '[' + jsonEntryStart();
    row("named column", "Date,Amount,Label\n2026-04-03,1, a \n", "", "a");
    row("numeric label", "Date,Weight,Label\n2026-04-03,1,2\n", "", "2");
    row("unnamed column", "2026-04-03,1,a,b,c\n", "a", "");
    row("long text becomes the note", "Date,Amount,Label\n2026-04-03,1," + longText, longText.constData(),
        "");
    row("nested JSON member", json + R"("fields":{"label":"a"}}])", "", "a");
    row("top-level JSON member", json + R"("label":"a","syncState":"synced"}])", "", "a");
}

void TestImporter::importsLabel()
{
    QFETCH(QByteArray, text);
    QCOMPARE(runImport(paths(), write(text)).added, 1);
    const EntryFields stored = storedFields(paths()).first();
    QTEST((QStringList{stored.note, stored.label}), "noteAndLabel");
    QCOMPARE(runImport(paths(), write(text)).duplicates, 1);
}

void TestImporter::exportsLabelOnlyIfUsed()
{
    EntryFields entry = entryOf(defaultTracker(), QDate(2026, 4, 3), {"1"});
    unwrap(openStore()->addEntry(checked(entry)));
    unwrap(exportAll(paths(), path("plain.csv")));
    unwrap(exportAll(paths(), path("plain.json")));
    QCOMPARE(
        withoutIds(read("plain.csv")),
        QByteArray("date,time,tracker,values.value,values.value.unit,note\r\n2026-04-03,,General,1,,\r\n"));
    QVERIFY(read("plain.json")
                .endsWith(R"("tracker":"General","date":"2026-04-03","values":{"value":{"number":1}}})"
                          "\n]}\n"));

    entry.label = u"=c"_s;
    unwrap(openStore("other")->addEntry(checked(entry)));
    unwrap(exportAll(paths("other"), path("labeled.csv")));
    QVERIFY(withoutIds(read("labeled.csv")).endsWith("note,label\r\n2026-04-03,,General,1,,,'=c\r\n"));
    // A file without the column matches entries with any label.
    QCOMPARE(runImport(paths("other"), path("plain.csv")).duplicates, 1);
}

void TestImporter::exportKeepsNoteThatResemblesRows()
{
    EntryFields entry = entryOf(defaultTracker(), QDate(2026, 4, 3), {"1"});
    entry.note = u"Pasted:\n2026-03-01,08:00,General,7,,a,b,c\n2026-03-02,08:00,General,8,,a,b,c\nEnd"_s;
    unwrap(openStore()->addEntry(checked(entry)));
    unwrap(exportAll(paths(), path("notes.csv")));
    QCOMPARE(runImport(paths("other"), path("notes.csv")).added, 1);
    QCOMPARE(storedFields(paths("other")).first().note, entry.note);
}

void TestImporter::recognizesIdAfterSpreadsheetRoundTrip()
{
    const QByteArray id = "019b7c3e-5a10-7c55-8d3a-0123456789ab";
    QCOMPARE(runImport(paths(), write("date,time,values.value,values.value.unit,trackerId,"
                                      "clientEntryId\r\n2026-04-03,10:00:30.5Z,1.5,,," +
                                      id + "\r\n"))
                 .added,
             1);
    QCOMPARE(storedFields(paths()).first().note, QString());
    // The spreadsheet has reordered the columns and shortened the time, and the user has added two rows.
    const ImportReport report = runImport(
        paths(), write("clientEntryId;trackerId;values.value;values.value.unit;date;time\n" + id.toUpper() +
                       ";;1,5;;03.04.2026;10:00\n;;2,5;;04.04.2026;10:00\n;;3;kg;05.04.2026;\n"));
    QCOMPARE(report.duplicates, 1);
    QCOMPARE(report.added, 1);
    QCOMPARE(report.invalid, 1);
}

void TestImporter::jsonPreservesUnknownFields()
{
    const QByteArray nested = R"("fields":{"newerA":{"at":[1.5,null]},"newerB":4})";
    QCOMPARE(runImport(paths(), write('[' + jsonEntryStart() + nested + "}]")).added, 1);
    unwrap(exportAll(paths(), path("all.json")));
    QVERIFY2(read("all.json").contains(nested), read("all.json"));
}

void TestImporter::exportsScopeWithValuesAndNames()
{
    const auto store = openStore();
    saveTracker(*store, "a", u"Renamed"_s);
    unwrap(store->addEntry(checked({idOf("a"),
                                    unwrap(EntryTime::fromString(u"2026-04-03T10:00:00Z"_s)),
                                    {{u"low"_s, quantity("2.5", "lb")}, {u"high"_s, quantity("3")}}})));
    unwrap(store->addEntry(checked(entryOf(defaultTracker(), QDate(2026, 4, 4), {"4"}))));
    const auto exported = [this](const ExportScope &scope, ExportFormat format = ExportFormat::Csv) {
        QByteArray text;
        unwrap(streamEntries(paths().database(accountOf(paths())), scope, format,
                             [&text](const QByteArray &chunk) { text += chunk; }));
        return withoutIds(text);
    };
    QCOMPARE(exported({EntryFilter{.trackerId = idOf("a")}}),
             QByteArray("date,time,tracker,values.low,values.low.unit,values.high,values.high.unit,note\r\n"
                        "2026-04-03,10:00:00Z,Renamed,2.5,lb,3,,\r\n"));
    const ExportScope newest{.ids = unwrap(store->entryIds({}, {}, 1))};
    QCOMPARE(
        exported(newest),
        QByteArray("date,time,tracker,values.value,values.value.unit,note\r\n2026-04-04,,General,4,,\r\n"));
    QVERIFY(!exported(newest, ExportFormat::Json).contains("Renamed"));
}

void TestImporter::jsonRestoresTrackers()
{
    const auto source = openStore();
    const auto target = openStore("other");
    for (const char *key : {"a", "b", "c"})
        saveTracker(*source, key, QString::fromLatin1(key).repeated(2));
    saveTracker(*target, "b", u"cc"_s);
    unwrap(exportAll(paths(), path("all.json")));

    QCOMPARE(runImport(paths("other"), path("all.json"), false).restoredTrackers, 2);
    QCOMPARE(runImport(paths("other"), path("all.json")).restoredTrackers, 2);
    const TrackerList restored = unwrap(target->trackers());
    QVERIFY(encodeTracker(restored.forId(idOf("a"))) ==
            encodeTracker(unwrap(source->trackers()).forId(idOf("a"))));
    QCOMPARE(restored.forId(idOf("b")).name, u"cc"_s);
    QCOMPARE(restored.named(u"cc"_s).size(), 2);
    QCOMPARE(runImport(paths("other"), path("all.json")).importedCount(), 0);
}

void TestImporter::resolvesTrackerNames()
{
    saveTracker(*openStore(), "a", u"Renamed"_s);
    QCOMPARE(runImport(paths(), write("Date,Value,Tracker,Low\n2026-04-03,1,renamed,2\n")).added, 1);
    QCOMPARE(storedFields(paths()).first().trackerId, idOf("a"));
    ImportRequest request{write("Date,Value\n2026-04-03,1\n"), {}, true, true};
    request.options.tracker = u"Renamed"_s;
    QCOMPARE(importFile(paths().database(accountOf(paths())), request, {}).duplicates, 1);
}

void TestImporter::roundTripKeepsEverything_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("account");
    for (const char *name : {"all.json", "all.csv"}) {
        for (const char *account : {"empty", "namesake", "older state", "undone import"})
            QTest::addRow("%s, %s", name, account)
                << QString::fromLatin1(name) << QString::fromLatin1(account);
    }
}

void TestImporter::roundTripKeepsEverything()
{
    QFETCH(QString, name);
    QFETCH(QString, account);
    const auto source = openStore();
    const auto target = openStore("other");
    const QDate day(2026, 3, 1);
    Tracker tracker = simple("Power", TrackerKind::Meter);
    tracker.fields = {{u"day"_s, u"Day"_s, u"kWh"_s}};
    tracker.reminder = Reminder{{QTime(8, 30)}};
    tracker.calculatedFields = {
        {.key = u"area"_s, .name = u"Area"_s, .constants = {{{}, Rational(80), u"m²"_s}}}};
    if (account == u"namesake")
        saveTracker(*target, "a", tracker.name);
    else if (account == u"older state")
        unwrap(target->saveTracker(tracker));
    TrackerField &meter = tracker.fields.first();
    meter.maximum = quantity("300", "kWh");
    meter.goals = {{day, quantity("5", "MWh")}};
    meter.tariffs = {
        {.from = day, .price = Rational(312'345, 1'000'000), .unit = u"kWh"_s, .currency = u"EUR"_s}};
    meter.sensors = {{u"token"_s, {u"Plug"_s, u"Wh"_s}}};
    tracker.fields.append(
        {.key = u"mood"_s, .name = u"Mood"_s, .type = FieldType::Rating, .ratingWords = QStringList(5)});
    tracker.skippedDays = {day};
    Recurrence rule{source->newId(), {{.entry = {.note = u"Read"_s}, .from = day}}};
    rule.skip({day.addDays(2), day.addDays(3)});
    tracker.recurrences = {rule};
    unwrap(source->saveTracker(tracker));
    Tracker merged = simple("Old");
    merged.state = TrackerState::Merged;
    merged.mergedInto = tracker.id;
    unwrap(source->saveTracker(merged));
    const QList<EntryFields> entries = {
        {.trackerId = tracker.id,
         .recordedAt = day,
         .values = {{u"day"_s, quantity("1.234", "MWh")}},
         .label = u"'a"_s,
         .replacedReadings = {{u"day"_s, quantity("950", "kWh")}},
         .occurrence = rule.occurrenceOn(day),
         .importedRow = RecordId::derived({}, "row"),
         .bookingDate = QDate(2026, 2, 5),
         .isConfirmed = true},
        // The check would refuse each of these values.
        {tracker.id,
         unwrap(EntryTime::fromString(u"2026-03-02T23:59:59.998-09:30"_s)),
         {{u"day"_s, quantity("3", "cups")}, {u"mood"_s, quantity("9")}, {u"new"_s, quantity("0")}}},
        {.trackerId = idOf("Missing"), .recordedAt = day.addDays(2), .note = u"a,\n\"b\""_s}};
    for (const EntryFields &entry : entries)
        unwrap(source->addEntry(checked(entry)));

    const QString file = m_folder->filePath(name);
    unwrap(exportAll(paths(), file));
    if (account == u"undone import") {
        target->recordUndo(MutationKind::BulkInsert, runImport(paths("other"), file).changes);
        unwrap(target->undo());
        QVERIFY(unwrap(target->trackers()).listed().isEmpty());
    }
    QCOMPARE(runImport(paths("other"), file).invalid, 0);
    QCOMPARE(storedFields(paths("other")), entries);
    QCOMPARE(unwrap(target->entryIds()), unwrap(source->entryIds()));
    for (const RecordId &id : {tracker.id, merged.id}) {
        const Tracker original = unwrap(source->trackers()).forId(id);
        const Tracker restored = unwrap(target->trackers()).forId(id);
        QCOMPARE(encodeFields(encodeTracker(restored)), encodeFields(encodeTracker(original)));
        QCOMPARE(restored.stored.settings, original.stored.settings);
        QCOMPARE(restored.stored.rules, original.stored.rules);
    }
    QCOMPARE(runImport(paths("other"), file).importedCount(), 0);

    // Newer decisions stay.
    Tracker edited = unwrap(target->trackers()).forId(tracker.id);
    edited.skippedDays.clear();
    edited.fields.first().maximum = quantity("200", "kWh");
    unwrap(target->saveTracker(edited));
    QCOMPARE(runImport(paths("other"), file).importedCount(), 0);
}

void TestImporter::readsExportOfVersion2_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("time");
    const QByteArray id = "019b7c3e-5a10-7c55-8d3a-0123456789ab";
    const auto row = [](const char *name, const QByteArray &text, const QString &time) {
        QTest::newRow(name) << text << time;
    };
    row("CSV", "recordedAt,value,category,note,clientEntryId\r\n2026-04-03T10:00:00Z,1.5,a,," + id + "\r\n",
        u"2026-04-03T10:00:00Z"_s);
    row("CSV from a German spreadsheet",
        "recordedAt;value;category;note;clientEntryId\r\n2026-04-03T10:00:00+02:00;1,5;a;;" + id + "\r\n",
        u"2026-04-03T10:00:00+02:00"_s);
    row("JSON without a time of day",
        "{\"entries\":[\n{\"clientEntryId\":\"" + id +
            "\",\"value\":1.5,\"recordedAt\":\"2026-04-03T23:59:59.998Z\"}]}",
        u"2026-04-03"_s);
    row("JSON without entries", "{\"entries\":[\n],\"trackers\":{}}", {});
}

void TestImporter::readsExportOfVersion2()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, time);
    QVERIFY(!runImport(paths(), write(text)).error);
    QStringList entries;
    for (const auto stored = storedFields(paths()); const EntryFields &entry : stored)
        entries += entry.recordedAt.toString() + u' ' + entry.values.value(u"value"_s).toString();
    QCOMPARE(entries, time.isEmpty() ? QStringList() : QStringList{time + " 1.5"_L1});
}

/// The ids are those that Daybook 2.0 has stored, without the scope of the tracker.
void TestImporter::keepsIdsOfRows_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("value");
    QTest::addColumn<QString>("id");
    const auto row = [](const char *name, const char *text, const char *value, const char *id) {
        QTest::newRow(name) << QByteArray(text) << QString::fromUtf8(value) << QString::fromUtf8(id);
    };
    row("date and currency", "Date,Payee,Amount\n2026-07-14,Bakery,-€4.20\n", "-4.2 EUR",
        "019f6312-bbfe-8a64-9403-8d959a13c5ba");
    row("duration", "Date,Sleep\n2026-02-14,7:20\n", "26400 s", "019c5e98-d3fe-87a3-8462-a78a771d73cd");
    row("local time", "Date,Weight (lb)\n2026-02-14 07:05,176.4\n", "176.4 lb",
        "019c5af7-9160-8722-a866-3a3f385e5e21");
    row("written offset", "Date,Value\n2026-02-14T07:05:00+09:00,1\n", "1",
        "019c5909-2ee0-826f-903b-10741cd1bdfd");
}

void TestImporter::keepsIdsOfRows()
{
    QFETCH(QByteArray, text);
    QCOMPARE(runImport(paths(), write(text)).added, 1);
    const Entry entry = unwrap(openStore()->entries()).first();
    QTEST(entry.fields.values.first().toString(), "value");
    QTEST(IdScope(entry.fields.trackerId).apply(entry.id).toString(), "id");
}

void TestImporter::copiedEntriesCanBePasted()
{
    const auto store = openStore();
    runImport(paths(), write("Date,Weight,Note\n2026-02-03 07:05,68 kg,a\n2026-02-04,150 lb,\n"));
    runImport(paths(), write("Date,Sleep\n2026-02-05,7:20\n"));
    unwrap(store->addEntry(checked(entryOf(defaultTracker(), QDate(2026, 2, 6), {"1.5"}))));
    const auto copied = [&store] {
        return SpreadsheetFormatter::clipboardText(unwrap(store->entries()), unwrap(store->trackers()),
                                                   QLocale::c())
            .toUtf8();
    };
    QCOMPARE(runImport(paths(), write(copied())).duplicates, 4);
    QCOMPARE(runImport(paths("other"), write(copied())).added, 4);
    QCOMPARE(storedFields(paths("other")).sliced(3), storedFields(paths()).sliced(3));

    EntryFields inconvertible = storedFields(paths()).first();
    inconvertible.values.first() = quantity("3", "bags");
    unwrap(store->addEntry(checked(inconvertible)));
    QVERIFY2(copied().contains("\tWeight (kg)\t") && copied().contains("\tWeight (bags)\t"), copied());
}

void TestImporter::undoRevertsPairing()
{
    const auto store = openStore();
    Tracker tracker = simple("Amount", TrackerKind::Amount);
    tracker.fields.first().unit = u"EUR"_s;
    EntryFields typed = entryOf(tracker, QDate(2026, 2, 3), {"20"});
    typed.note = u"Pizzeria"_s;
    unwrap(store->addEntry(checked(typed), tracker));
    const ImportReport report =
        importFile(store->handle(),
                   {.path = write("Date,Payee,Amount (EUR)\n2026-02-05,PIZZERIA ROMA,22\n"),
                    .options = {.confirmsPairs = true},
                    .writeEntries = true,
                    .isAccepted = true,
                    .collectsChanges = true},
                   {});
    QCOMPARE(report.changed, 1);
    EntryFields paired = storedFields(paths()).first();
    QVERIFY(std::exchange(paired.importedRow, {}).isDerived());
    QCOMPARE(std::exchange(paired.payee, {}), u"PIZZERIA ROMA"_s);
    QCOMPARE(std::exchange(paired.bookingDate, {}), QDate(2026, 2, 5));
    QCOMPARE(std::exchange(paired.values, typed.values).first(), quantity("22", "EUR"));
    QCOMPARE(paired, typed);
    store->recordUndo(MutationKind::BulkInsert, report.changes);
    unwrap(store->undo());
    QCOMPARE(storedFields(paths()), QList{typed});
}

void TestImporter::restoresChangesExportedAtSignOut_data()
{
    QTest::addColumn<QString>("name");
    for (const char *name : {"left.csv", "left.json"})
        QTest::newRow(name) << QString::fromLatin1(name);
}

/// The user exports an unsynced change at sign-out, signs in again and imports the file.
void TestImporter::restoresChangesExportedAtSignOut()
{
    QFETCH(QString, name);
    const QString file = m_folder->filePath(name);
    StoreFixture fixture(paths().databasePath());
    const RecordId id = fixture.addSynced(120);
    unwrap(fixture.edit(id, fieldsWith(130)));
    const auto erase = unwrap(SecureErase::open(fixture.handle()));
    const QList<Record> unsyncedEntries = unwrap(erase->unsyncedRecords());
    unwrap(writeEntries(paths().database(fixture.account.id), unsyncedEntries, file, ExistingFile::Fail));
    QCOMPARE(unwrap(erase->discard(unsyncedEntries)), 1);
    QCOMPARE(storedFields(paths()), QList{fieldsWith(120)});
    QCOMPARE(runImport(paths(), file).changed, 1);
    QCOMPARE(storedFields(paths()), QList{fieldsWith(130)});
    QCOMPARE(runImport(paths(), file).importedCount(), 0);
}

/// The exported edit removes a value, and a tracker is unsynced too.
void TestImporter::signOutExportLosesNoChanges()
{
    QFETCH(QString, name);
    const QString file = m_folder->filePath(name);
    StoreFixture fixture(paths().databasePath());
    EntryFields fields = fieldsWith(120);
    fields.values[u"low"_s] = quantity("80");
    const RecordId id = fixture.add(fields);
    fixture.acknowledge(fixture.lease(), makeServerState(1, fields));
    unwrap(fixture.edit(id, fieldsWith(120)));
    saveTracker(*fixture.store, "a", u"Unsynced"_s);
    const AccountId account = fixture.account.id;
    unwrap(AccountManager::discardUnsynced(paths().database(account),
                                           unwrap(exportUnsynced(paths(), account, file, ExistingFile::Fail)),
                                           InFlightPolicy::Keep));
    QCOMPARE(storedFields(paths()), QList{fields});
    QVERIFY(unwrap(fixture.store->trackers()).findByTitle(u"Unsynced"_s));
    QCOMPARE(runImport(paths(), file).changed, 1);
    QCOMPARE(storedFields(paths()), QList{fieldsWith(120)});
}

/// The change had an unresolved conflict when it was discarded, so importing it must not overwrite the server
/// state.
void TestImporter::keepsServerStateOfExportedConflict()
{
    StoreFixture fixture(paths().databasePath());
    const RecordId id = fixture.addSynced(1);
    unwrap(fixture.edit(id, fieldsWith(2)));
    const EntryFields serverFields = fieldsWith(5, QStringLiteral("theirs"));
    const AttemptOutcome conflict =
        attemptOutcome(AttemptResult::Conflict, QStringLiteral("VERSION_CONFLICT"));
    unwrap(fixture.syncStore->recordConflict(fixture.lease(), conflict, makeServerState(2, serverFields)));
    const auto erase = unwrap(SecureErase::open(fixture.handle()));
    const QList<Record> unsyncedEntries = unwrap(erase->unsyncedRecords());
    const QString file = m_folder->filePath(QStringLiteral("left.json"));
    unwrap(writeEntries(paths().database(fixture.account.id), unsyncedEntries, file, ExistingFile::Fail));
    unwrap(erase->discard(unsyncedEntries));
    QCOMPARE(runImport(paths(), file).changed, 1);
    const Lease lease = fixture.lease();
    QVERIFY(lease.operation.type == OperationType::Create);
    unwrap(fixture.syncStore->recordConflict(lease, conflict, makeServerState(2, serverFields)));
    const Record record = unwrap(fixture.store->record(id));
    QVERIFY(record.sync.state == SyncState::Conflict && record.server->fields == serverFields);
    QCOMPARE(storedFields(paths()), QList{fieldsWith(2)});
    QCOMPARE(fixture.integrityViolations(), QString());
}

void TestImporter::partThenWholeEqualsWhole_data()
{
    QTest::addColumn<QString>("sample");
    for (const QFileInfoList files =
             QDir(QFINDTESTDATA("../models/import/samples")).entryInfoList({u"*.csv"_s});
         const QFileInfo &file : files) {
        // Nothing can contradict the amount in the oldest row of a part.
        if (file.fileName() != u"bank-balance-mismatch.csv")
            QTest::newRow(qPrintable(file.fileName())) << file.filePath();
    }
}

/// Imports the first or the last rows of a sample with the profile of the whole file, and then all rows.
void TestImporter::partThenWholeEqualsWhole()
{
    QFETCH(QString, sample);
    ImportRequest request{.path = sample, .writeEntries = true, .isAccepted = true};
    const auto run = [&](const char *name, const QString &file) {
        if (!QFile::exists(paths(name).databasePath()) &&
            QDir().mkpath(paths(name).path())) // Faster than creating it.
            QFile::copy(paths().databasePath(), paths(name).databasePath());
        request.path = file;
        return importFile(paths(name).database(accountOf(paths(name))), request, {});
    };
    QVERIFY(storedFields(paths()).isEmpty());
    ImportReport whole = run("whole", sample);
    using enum ImportQuestion::Topic;
    while (whole.question) { // The first answer to these questions is right for each sample.
        const ImportQuestion &question = *whole.question;
        QVERIFY2(QList({Unit, Balance, Currency, Encoding, Kind}).contains(question.topic),
                 qPrintable(question.text));
        request.options.apply(question.answers.first().change);
        whole = run("whole", sample);
    }
    QVERIFY(whole.added > 0);
    request.profileJson = whole.profileJson;
    request.options.format = {whole.format.encoding, whole.format.separator};
    const QByteArrayList lines = fileContents(sample).split('\n');
    const auto &rows = whole.tables.last().sampleRows;
    const qsizetype middle = rows[rows.size() / 2].first - 1;
    const QByteArray last = (lines.first(rows.first().first - 1) + lines.sliced(middle)).join('\n');
    for (const auto &[name, part] : {std::pair("first", lines.first(middle).join('\n')), {"last", last}}) {
        run(name, write(part, qPrintable(QFileInfo(sample).fileName())));
        const ImportReport completed = run(name, sample);
        QVERIFY2(!completed.question, qPrintable(completed.question.value_or(ImportQuestion()).text));
        QCOMPARE(describeAccount(name), describeAccount("whole"));
    }
}

void TestImporter::exportsImportIntoEmptyAccount_data()
{
    QTest::addColumn<ExportLayout>("layout");
    QTest::addColumn<QString>("locale");
    QTest::addColumn<QByteArray>("expectedText");
    QTest::newRow("complete") << ExportLayout::Complete << u"de_DE"_s
                              << QByteArray("date,time,tracker,values.");
    QTest::newRow("German") << ExportLayout::Spreadsheet << u"de_DE"_s
                            << QByteArray("\r\n14.02.2026;07:05:00;Weight;");
    QTest::newRow("American") << ExportLayout::Spreadsheet << u"en_US"_s
                              << QByteArray(",Systolic (mmHg),Diastolic (mmHg),Pulse (bpm),");
}

void TestImporter::exportsImportIntoEmptyAccount()
{
    QFETCH(ExportLayout, layout);
    QFETCH(QString, locale);
    QFETCH(QByteArray, expectedText);
    const auto restoreLocale = qScopeGuard([before = QLocale()] { QLocale::setDefault(before); });
    QLocale::setDefault(QLocale(locale));
    runImport(paths(), write("Date,Systolic (mmHg),Diastolic (mmHg),Pulse (bpm),Note\n2026-02-15 "
                             "21:05,119,72,,\"a; b\"\n2026-02-16 07:41,128,83,66,\n"));
    runImport(paths(), write("Date,Weight (kg),Fat (%)\n2026-02-14 07:05,68.45,20.5\n"));
    runImport(paths(), write("Date,Sleep,Yoga,Label\n2026-02-17,7:30,x,home\n"));
    ImportRequest pills{
        .path = write("Date,Pills\n2026-02-18,2\n"), .writeEntries = true, .isAccepted = true};
    pills.options.columns[{0, 1}].unit = u"tablets"_s;
    importFile(paths().database(accountOf(paths())), pills, {});
    QCOMPARE(unwrap(exportEntries(paths().database(accountOf(paths())), {}, path("all.csv"),
                                  ExistingFile::Fail, {}, layout)),
             6);
    QVERIFY2(read("all.csv").contains(expectedText), read("all.csv"));
    QCOMPARE(runImport(paths("other"), path("all.csv")).added, 6);
    QCOMPARE(describeAccount("other"), describeAccount("data"));
    QCOMPARE(runImport(paths(), path("all.csv")).duplicates, 6);
}

void TestImporter::readsSpreadsheetEditOfExport()
{
    const QByteArray header = "date;time;trackerId;values.value;values.value.unit;note\n";
    runImport(paths(), write(header + "13.01.2026;09:10:00Z;;72,5;;-\n"));
    runImport(paths(), write(header + "2026-01-14;;;1.234;;\n"));
    QCOMPARE(describeAccount("data"),
             (QStringList{u"  2026-01-14 Value=1.234"_s, u" - 2026-01-13T09:10:00Z Value=72.5"_s}));
}

void TestImporter::undoesEntriesAndTrackerInOneStep()
{
    const auto store = openStore();
    const QString file = write("Date,Sys,Dia,Steps\n2026-02-14,120,80,900\n");
    for (int round = 0; round < 2; ++round) {
        const ImportReport report = runImport(paths(), file);
        QCOMPARE(report.added, 2);
        QCOMPARE(unwrap(store->trackers()).forId(report.preview.first().trackerId).fields.size(), 2);
        store->recordUndo(MutationKind::BulkInsert, report.changes);
        unwrap(store->undo());
        QVERIFY(storedFields(paths()).isEmpty() && unwrap(store->trackers()).listed().isEmpty());
    }
}

void TestImporter::reportsBadRows_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<qint64>("added");
    QTest::addColumn<QList<qint64>>("badLines");
    const auto row = [](const char *label, const QByteArray &text, qint64 added,
                        const QList<qint64> &badLines) { QTest::newRow(label) << text << added << badLines; };
    const QByteArray validRow = jsonEntryStart() + R"("note":"}\"]"})";
    row("JSON", "\xEF\xBB\xBF {\"entries\": [\n" + validRow + ",\n" + validRow + "\n]}", 2, {});
    row("top-level array", "[" + validRow + "]", 1, {});
    row("invalid entry", "[" + validRow + ",\n{\"value\":\"x\"},\n" + validRow + "]", 2, {2});
    row("truncated JSON", "[" + validRow + ",\n" + validRow.left(20), 1, {2});
    row("JSON without entries", R"({"entries":[]})", 0, {});
    row("unterminated quote", "2026-04-03,1,a\n2026-04-04,\"2,b\n2026-04-05,3,c\n", 2, {2});
    row("deleted entry", "[{\"change\":\"deleted\"," + validRow.mid(1) + "]", 0, {1});
    row("note too long", "2026-04-03,1,a\n2026-04-04,2," + QByteArray(2001, 'x') + "\n", 1, {2});
    row("label too long", "date,trackerId,note,label\n2026-04-03,,x,a\n2026-04-04,,y," + QByteArray(65, 'x'),
        1, {3});
    row("label of another type", R"([{"fields":{"label":1},)" + validRow.mid(1) + "]", 0, {1});
    row("fields is not an object", R"([{"fields":[],)" + validRow.mid(1) + "]", 0, {1});
}

void TestImporter::reportsBadRows()
{
    QFETCH(QByteArray, text);
    const ImportReport report = runImport(paths(), write(text));
    QVERIFY(!report.error);
    QTEST(report.added, "added");
    QList<qint64> lines;
    for (const SkippedRow &row : report.invalidRows)
        lines.append(row.line);
    QTEST(lines, "badLines");

    const ImportReport missing = runImport(paths(), path("no such file.csv"));
    QVERIFY(missing.error && missing.error->detail.contains(path("no such file.csv")));
    QVERIFY(runImport(paths(), m_folder->path()).error);
    QVERIFY(runImport(paths(), write("")).error);
}

/// The caller must receive a final report even if the import cannot start.
void TestImporter::reportsUnavailableDatabase()
{
    const QString file = write("03.04.2026;1,5\n");
    const ImportReport report = importFile(ProfilePaths(file).database(accountOf(paths())),
                                           {.path = file, .writeEntries = true, .isAccepted = true}, {});
    QVERIFY(report.error && report.isWriteRequested);
}

#ifndef Q_OS_WIN // Windows has no file size limit for a process.
void TestImporter::diskFullLosesNoData()
{
    QCOMPARE(runImport(paths(), write(csvWithRows(10))).added, 10);
    const QString file = write(csvWithRows(500));
    write("earlier", "all.csv");
    const AccountId account = accountOf(paths());
    const auto connection = *openDatabase(paths().databasePath(), daybookSchema());
    {
        const FullDisk fullDisk;
        const ImportReport report = importFile(paths().database(account),
                                               {.path = file, .writeEntries = true, .isAccepted = true}, {});
        QVERIFY(report.error);
        QCOMPARE(report.error->kind, ErrorKind::DiskFull);
        const auto exportResult =
            exportEntries(paths().database(account), {}, path("all.csv"), ExistingFile::Replace, {});
        QVERIFY(!exportResult && exportResult.error().detail.contains(path("all.csv")));
    }
    QCOMPARE(read("all.csv"), QByteArray("earlier"));
    QCOMPARE(storedFields(paths()).size(), 10);
    QCOMPARE(runImport(paths(), file).added, 490);
}
#endif

void TestImporter::cliImportsAndExports()
{
    const Installation installation(m_folder->path());
    const auto run = [&installation](const char *arguments) {
        return installation.runCli(QString::fromLatin1(arguments).split(QLatin1Char(' ')));
    };
    const QString folder = m_folder->path();
    const auto import = [&](const QStringList &options) {
        return installation.runCli(QStringList{QStringLiteral("import"), path("file.csv"),
                                               QStringLiteral("--json"), QStringLiteral("--accept"),
                                               u"--set=currency=none"_s} +
                                   options);
    };
    write("Date;Amount\n03/04/2026;45,85\n04/05/2026;x\n");
    ProcessResult result = import({});
    QVERIFY2(result.exitCode == 2 && result.errorOutput.contains("--dates") &&
                 result.errorOutput.contains("03/04/2026"),
             result.description());
    result = import({QStringLiteral("--dates"), QStringLiteral("day-first"), QStringLiteral("--dry-run")});
    QVERIFY2(result.exitCode == 4 && result.json().value(QLatin1String("added")).toInt() == 1,
             result.description());
    QVERIFY(storedFields(paths()).isEmpty());
    result = import({QStringLiteral("--dates"), QStringLiteral("month-first"), QStringLiteral("--tracker"),
                     QStringLiteral("Food")});
    QVERIFY2(result.exitCode == 4 && result.json().value(QLatin1String("bad")).toInt() == 1,
             result.description());
    QCOMPARE(unwrap(openStore()->trackers()).forId(storedFields(paths()).value(0).trackerId).name, u"Food"_s);
    QCOMPARE(storedFields(paths()).value(0).recordedAt.toString(), QStringLiteral("2026-03-04"));

    const QStringList exporting = {QStringLiteral("export"), path("out.csv")};
    QCOMPARE(installation.runCli(exporting).exitCode, 0);
    QCOMPARE(withoutIds(read("out.csv")),
             QByteArray(
                 "date,time,tracker,values.amount,values.amount.unit,note\r\n2026-03-04,,Food,45.85,,\r\n"));
    QCOMPARE(installation.runCli(exporting).exitCode, 2); // The file already exists.
    QCOMPARE(run("import nowhere.csv").exitCode, 2);
    QCOMPARE(run("import x --role 2=size").exitCode, 2);
    QCOMPARE(run("import x --set separator=dot").exitCode, 2);

    // The import has the result of its dry run, and --undo removes it.
    write("Date,Weight,Fat\n2026-02-14,80,7\n\nDate,Steps\n2026-02-14,900\n");
    const QJsonObject detected = import({u"--dry-run"_s}).json();
    result = import({});
    QVERIFY2(result.exitCode == 0 && result.json()["series"_L1] == detected["series"_L1],
             result.description());
    QCOMPARE(import({u"--undo"_s}).json()["removed"_L1].toInt(), 2);
    QCOMPARE(storedFields(paths()).size(), 1);
}

DAYBOOK_TEST(TestImporter)

} // namespace daybook::tst_importer

#include "tst_importer.moc"
