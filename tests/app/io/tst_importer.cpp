#include "app/io/importer.h"

#include "app/io/exporter.h"
#include "app/profile/accountregistry.h"
#include "app/profile/profilepaths.h"
#include "models/store/entrycursor.h"
#include "models/store/entrystore.h"
#include "sync/core/random.h"
#include "sync/store/accounttransfer.h"
#include "sync/store/integrity/integritycheck.h"
#include "tests/support/entrygenerators.h"
#include "tests/support/files.h"
#include "tests/support/fulldisk.h"
#include "tests/support/installation.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

#include <QDir>
#include <QTemporaryDir>

namespace daybook::tst_importer {

namespace {

bool goOn(const ImportReport &, double) { return true; }

} // namespace

/// Files on their way into a store and out of it, with nothing between but the file system.
class TestImportFile : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { qputenv("TZ", "Europe/Berlin"); }
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }
    void cleanup();
    void r30DatesAndDecimalsByOneRule();
    void whatIsOpenIsAskedNotGuessed();
    void stoppedAnywhereTheSameFileAddsTheRest();
    void killedAnywhereTheSameFileAddsTheRest();
    void whatIsExportedComesBackAlike();
    void jsonKnowsItsOwnEntries();
    void whatWasTakenAlongComesBack_data();
    void whatWasTakenAlongComesBack();
    void whatOthersWroteMeanwhileStays();
    void saysWhatIsWrongWithAFile_data();
    void saysWhatIsWrongWithAFile();
    void aStoreThatCannotBeOpenedEndsTheImport();
    void aFullDiskLosesNothing();
    void theCommandLineDoesTheSame();

private:
    DataFolder data(const char *name = "data") const { return DataFolder(path(name)); }
    QString path(const char *name) const { return m_folder->filePath(QString::fromLatin1(name)); }
    QString write(const QByteArray &text, const char *name = "file.csv") const
    {
        if (!overwrite(path(name), text))
            qFatal("the file cannot be written");
        return path(name);
    }
    QByteArray read(const char *name) const { return contents(path(name)); }
    static AccountId accountOf(const DataFolder &folder) { return currentAccount(folder)->id; }
    static ImportReport take(const DataFolder &folder, const QString &file, bool writes = true,
                             const ImportProgress &goesOn = goOn)
    {
        return importFile(folder, accountOf(folder), {file, {}, true, writes}, goesOn);
    }
    static Result<qint64> exportAll(const DataFolder &folder, const QString &file)
    {
        return exportEntries(folder, accountOf(folder), file, ExistingFile::Refuse,
                             [](qint64) { return true; });
    }
    static QList<EntryFields> all(const DataFolder &folder)
    {
        const auto walk = *EntryWalk::begin(folder.databasePath(), accountOf(folder));
        QList<EntryFields> found;
        for (;;) {
            const QList<Entry> page = *walk->next();
            for (const Entry &entry : page)
                found.append(entry.fields);
            if (page.isEmpty())
                return found;
        }
    }
    static QByteArray manyRows(int count)
    {
        QByteArray text = "time,value,note\n";
        for (int i = 0; i < count; ++i)
            text += "2026-04-03 10:" + QByteArray::number(i % 60).rightJustified(2, '0') + "," +
                    QByteArray::number(i) + ",number " + QByteArray::number(i) + "\n";
        return text;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestImportFile::cleanup()
{
    for (const char *name : {"data", "other"}) {
        if (!QFile::exists(data(name).databasePath()))
            continue;
        const auto connection = Connection::open(data(name).databasePath());
        QVERIFY(connection);
        QVERIFY(audit(**connection)->clean());
    }
}

void TestImportFile::r30DatesAndDecimalsByOneRule()
{
    const QString file = write("Date;Amount\r\n03/04/2026;45,85\r\n13/04/2026;1.234,56\r\n29-Jun-2022;7\r\n"
                               "31/02/2026;8\r\n");
    const ImportReport preview = take(data(), file, false);
    QCOMPARE(preview.rules.dateOrder, DateOrder::DayFirst);
    QCOMPARE(preview.rules.decimalPoint, QLatin1Char(','));
    QCOMPARE(preview.badRows, QList<BadRow>({{5, ErrorKind::InvalidTime, QStringLiteral("31/02/2026")}}));
    QVERIFY(all(data()).isEmpty());

    const ImportReport done = take(data(), file);
    QCOMPARE(done.added, 3);
    QCOMPARE(done.first, preview.first);
    QStringList stored;
    for (const EntryFields &fields : all(data()))
        stored += fields.recordedAt.toRfc3339() + QLatin1Char(' ') + fields.value.toString();
    QCOMPARE(stored, QStringList({QStringLiteral("2022-06-29T00:00:00+02:00 7"),
                                  QStringLiteral("2026-04-03T00:00:00+02:00 45.85"),
                                  QStringLiteral("2026-04-13T00:00:00+02:00 1234.56")}));
    const ImportReport again = take(data(), file);
    QCOMPARE(again.added, 0);
    QCOMPARE(again.known, 3);
}

void TestImportFile::whatIsOpenIsAskedNotGuessed()
{
    const ImportReport report = take(data(), write("03/04/2026,1.5\n05/06/2026,2\n"));
    QVERIFY(!report.error);
    QVERIFY(!report.rules.isComplete());
    QCOMPARE(report.doubtfulDate, QStringLiteral("03/04/2026"));
    QCOMPARE(report.columns.size(), 2);
    QVERIFY(all(data()).isEmpty());
}

void TestImportFile::stoppedAnywhereTheSameFileAddsTheRest()
{
    const int count = testSize(2100, 3000); // several pieces
    const QString file = write(manyRows(count));
    const ImportReport stopped = take(data(), file, true, [](const ImportReport &soFar, double done) {
        return soFar.added == 0 || done == 1; // not once the first are in
    });
    QVERIFY(stopped.added > 0 && stopped.added < count);
    QCOMPARE(all(data()).size(), stopped.added);
    const ImportReport rest = take(data(), file);
    QCOMPARE(rest.added + stopped.added, count);
    QCOMPARE(all(data()).size(), count);
}

void TestImportFile::killedAnywhereTheSameFileAddsTheRest()
{
    const int count = testSize(2'000, 10'000);
    const QString file = write(manyRows(count));
    const Installation here(m_folder->path()); // on the same data folder
    QCOMPARE(here.dataFolder(), data().path());
    QVERIFY(all(data()).isEmpty()); // the store is there
    const auto import = here.startCli({QStringLiteral("import"), file});
    WAIT_VERIFY(!all(data()).isEmpty());
    import->kill();
    QVERIFY(import->waitForFinished());
    const qsizetype before = all(data()).size();
    QVERIFY(before < count);
    QCOMPARE(take(data(), file).added, count - before);
    QCOMPARE(all(data()).size(), count);
}

/// Whatever stands in it.
void TestImportFile::whatIsExportedComesBackAlike()
{
    QVERIFY(all(data()).isEmpty()); // a new store takes long to make, and is copied from then on
    int made = 0;
    const auto newFolder = [&] {
        const DataFolder folder = data(("copy" + QByteArray::number(++made)).constData());
        RC_ASSERT(QDir().mkpath(folder.path()) && QFile::copy(data().databasePath(), folder.databasePath()));
        return folder;
    };
    const bool held = rc::check([&] {
        const auto entries = *gen::scale(0.3, gen::container<std::vector<EntryFields>>(anyFields()));
        const DataFolder from = newFolder();
        SystemClock clock;
        SystemRandom random;
        const auto store = *AccountStore::open(from.databasePath(), accountOf(from), clock, random);
        for (const EntryFields &fields : entries)
            RC_ASSERT(store->addEntry(fields).ok());
        for (const char *suffix : {".csv", ".json"}) {
            const QString file = from.path() + QLatin1String(suffix);
            const auto written = exportAll(from, file);
            RC_ASSERT(written.ok() && *written == static_cast<qint64>(entries.size()));
            const DataFolder to = newFolder();
            RC_ASSERT(take(to, file).bad == 0);
            RC_ASSERT(all(to) == all(from));
            RC_ASSERT(take(to, file).added == 0);
        }
    });
    QVERIFY(held);
}

void TestImportFile::jsonKnowsItsOwnEntries()
{
    QCOMPARE(take(data(), write("2026-04-03,1,a\n2026-04-03,1,a\n2026-04-04,2,b\n")).added, 3);
    const QString file = path("all.json");
    const auto exported = exportAll(data(), file);
    QCOMPARE(*exported, 3);
    QCOMPARE(take(data(), file).known, 3);
    QCOMPARE(take(data("other"), file).added, 3);
    QCOMPARE(take(data("other"), file).known, 3);
    const auto ids = [](const DataFolder &folder) {
        QSet<ClientEntryId> found;
        const auto walk = *EntryWalk::begin(folder.databasePath(), accountOf(folder));
        const QList<Entry> entries = *walk->next();
        for (const Entry &entry : entries)
            found.insert(entry.id);
        return found;
    };
    QCOMPARE(ids(data()).size(), 3);
    QCOMPARE(ids(data("other")), ids(data()));
    const auto taken = exportAll(data(), file);
    QCOMPARE(taken.error().kind, ErrorKind::InvalidArgument);
}

void TestImportFile::whatWasTakenAlongComesBack_data()
{
    QTest::addColumn<QString>("name");
    for (const char *name : {"left.csv", "left.json"})
        QTest::newRow(name) << QString::fromLatin1(name);
}

/// Somebody has signed out with an unsynced change in a file, and is back.
void TestImportFile::whatWasTakenAlongComesBack()
{
    QFETCH(QString, name);
    const QString file = m_folder->filePath(name);
    StoreWorld world(data().databasePath());
    const ClientEntryId id = world.synced(120);
    must(world.edit(id, fieldsWith(130)));
    const auto handover = must(Handover::open(world.path, world.account.id, world.clock, world.random));
    const QList<Entry> unsynced = must(handover->unsynced());
    must(writeEntries(file, unsynced, ExistingFile::Refuse));
    QCOMPARE(must(handover->discard(unsynced)), 1);
    QCOMPARE(all(data()), QList{fieldsWith(120)});
    QCOMPARE(take(data(), file).changed, 1);
    QCOMPARE(all(data()), QList{fieldsWith(130)});
    QCOMPARE(take(data(), file).taken(), 0);
}

/// It was in conflict when it was given up, and nobody has decided that.
void TestImportFile::whatOthersWroteMeanwhileStays()
{
    StoreWorld world(data().databasePath());
    const ClientEntryId id = world.synced(1);
    must(world.edit(id, fieldsWith(2)));
    const EntryFields theirs = fieldsWith(5, QStringLiteral("theirs"));
    const AttemptEnd refused = attemptEnd(AttemptResult::Conflict, QStringLiteral("VERSION_CONFLICT"));
    must(world.journal->recordConflict(world.lease(), refused, serverHas(2, theirs)));
    const auto handover = must(Handover::open(world.path, world.account.id, world.clock, world.random));
    const QList<Entry> unsynced = must(handover->unsynced());
    const QString file = m_folder->filePath(QStringLiteral("left.json"));
    must(writeEntries(file, unsynced, ExistingFile::Refuse));
    must(handover->discard(unsynced));
    QCOMPARE(take(data(), file).added, 1);
    QCOMPARE(must(world.store->entry(id)).fields, theirs);
    QCOMPARE(all(data()).size(), 2);
}

void TestImportFile::saysWhatIsWrongWithAFile_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<qint64>("added");
    QTest::addColumn<QList<qint64>>("badLines");
    const auto row = [](const char *label, const QByteArray &text, qint64 added,
                        const QList<qint64> &badLines) { QTest::newRow(label) << text << added << badLines; };
    const QByteArray good = R"({"value":1.5,"recordedAt":"2026-04-03T10:00:00Z","note":"}\"]"})";
    row("JSON", "\xEF\xBB\xBF {\"entries\": [\n" + good + ",\n" + good + "\n]}", 2, {});
    row("only an array", "[" + good + "]", 1, {});
    row("one entry is none", "[" + good + ",\n{\"value\":\"x\"},\n" + good + "]", 2, {2});
    row("JSON that breaks off", "[" + good + ",\n" + good.left(20), 1, {2});
    row("JSON without entries", "{}", 0, {1});
    row("a quotation mark too many", "2026-04-03,1,a\n2026-04-04,2,\"b\n2026-04-05,3,c\n", 1, {2});
    row("a deleted entry", "[{\"change\":\"deleted\"," + good.mid(1) + "]", 0, {1});
    row("a note that is too long", "2026-04-03,1,a\n2026-04-04,2," + QByteArray(2001, 'x') + "\n", 1, {2});
    row("empty", "", 0, {});
}

void TestImportFile::saysWhatIsWrongWithAFile()
{
    QFETCH(QByteArray, text);
    const ImportReport report = take(data(), write(text));
    QVERIFY(!report.error);
    QTEST(report.added, "added");
    QList<qint64> lines;
    for (const BadRow &row : report.badRows)
        lines.append(row.line);
    QTEST(lines, "badLines");

    const ImportReport missing = take(data(), path("no such file.csv"));
    QVERIFY(missing.error && missing.error->detail.contains(path("no such file.csv")));
    QVERIFY(take(data(), m_folder->path()).error);
}

/// Whoever waits for its end has to hear of it.
void TestImportFile::aStoreThatCannotBeOpenedEndsTheImport()
{
    const QString file = write("03.04.2026;1,5\n");
    const ImportReport report = importFile(DataFolder(file), accountOf(data()), {file, {}, true, true}, goOn);
    QVERIFY(report.error && report.isWritten);
}

void TestImportFile::aFullDiskLosesNothing()
{
    QCOMPARE(take(data(), write(manyRows(10))).added, 10);
    const QString file = write(manyRows(500));
    write("earlier", "all.csv");
    const AccountId account = accountOf(data());
    const auto window = *Connection::open(data().databasePath());
    {
        const FullDisk full;
        const ImportReport report = importFile(data(), account, {file, {}, true, true}, goOn);
        QVERIFY(report.error);
        QCOMPARE(report.error->kind, ErrorKind::DiskFull);
        const auto exported = exportEntries(data(), account, path("all.csv"), ExistingFile::Replace,
                                            [](qint64) { return true; });
        QVERIFY(!exported && exported.error().detail.contains(path("all.csv")));
    }
    QCOMPARE(read("all.csv"), QByteArray("earlier"));
    QCOMPARE(all(data()).size(), 10);
    QCOMPARE(take(data(), file).added, 490);
}

void TestImportFile::theCommandLineDoesTheSame()
{
    const Installation here(m_folder->path());
    const auto run = [&here](const char *words) {
        return here.cli(QString::fromLatin1(words).split(QLatin1Char(' ')));
    };
    const QString folder = m_folder->path();
    const auto import = [&](const QStringList &options) {
        return here.cli(QStringList{QStringLiteral("import"), path("file.csv"), QStringLiteral("--json")} +
                        options);
    };
    write("Date;Amount\n03/04/2026;45,85\n04/05/2026;x\n");
    ProgramEnd end = import({});
    QVERIFY2(end.exitCode == 2 && end.errors.contains("--dates") && end.errors.contains("03/04/2026"),
             end.description());
    end = import({QStringLiteral("--dates"), QStringLiteral("day-first"), QStringLiteral("--dry-run")});
    QVERIFY2(end.exitCode == 4 && end.json().value(QLatin1String("added")).toInt() == 1, end.description());
    QVERIFY(all(data()).isEmpty());
    end = import({QStringLiteral("--dates"), QStringLiteral("month-first"), QStringLiteral("--category"),
                  QStringLiteral("Food")});
    QVERIFY2(end.exitCode == 4 && end.json().value(QLatin1String("bad")).toInt() == 1, end.description());
    QCOMPARE(all(data()).value(0).category, QStringLiteral("Food"));
    QCOMPARE(all(data()).value(0).recordedAt.toRfc3339(), QStringLiteral("2026-03-04T00:00:00+01:00"));

    const QStringList exporting = {QStringLiteral("export"), path("out.csv")};
    QCOMPARE(here.cli(exporting).exitCode, 0);
    QCOMPARE(read("out.csv"),
             QByteArray("recordedAt,value,category,note\r\n2026-03-04T00:00:00+01:00,45.85,Food,\r\n"));
    QCOMPARE(here.cli(exporting).exitCode, 2); // it is there
    QCOMPARE(run("import nowhere.csv").exitCode, 2);
    QCOMPARE(run("import x --column size=2").exitCode, 2);
    QCOMPARE(run("import x --separator dot").exitCode, 2);
}

DAYBOOK_TEST(TestImportFile)

} // namespace daybook::tst_importer

#include "tst_importer.moc"
