#include "app/profile/accountregistry.h"
#include "app/profile/oldfiles.h"
#include "models/calendar/accountsettings.h"
#include "models/conversion/version2tracker.h"
#include "models/overview/dueitems.h"
#include "models/store/deviceentries.h"
#include "tests/integration/systemfixture.h"
#include "tests/support/files.h"
#include "tests/support/filesearch.h"
#include "tests/support/sqlitefile.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

#include <DaybookSync/AccountManager>
#include <DaybookSync/SnapshotFolder>

#include <QDir>
#include <QRegularExpression>

namespace daybook::tst_version2 {

using namespace Qt::StringLiterals;

QString dataPath(const QString &name) { return QFINDTESTDATA("data") + u'/' + name; }
QString oldDatabase(const Installation &device) { return device.dataFolder() + "/daybook.sqlite"_L1; }

/// Returns the list \p key that version 2.0 has printed for the fixture \p name.
QJsonArray printed(const QString &name, QStringView key)
{
    return QJsonDocument::fromJson(fileContents(dataPath(name + ".json"_L1)))[key].toArray();
}

QJsonValue run(const Installation &device, const QString &command, int exitCode = 0)
{
    const ProcessResult result = device.runCli(QProcess::splitCommand(command) << u"--json"_s);
    [&] {
        QVERIFY2(result.exitCode == exitCode, (command.toUtf8() + ": " + result.description()).constData());
    }();
    return result.json();
}

void sync(const Installation &device)
{
    const ProcessResult result = device.runCli({u"sync"_s});
    QVERIFY2(result.exitCode == 0 || result.exitCode == 4, result.description().constData());
}

void setToday(Installation &device, QDate day)
{
    const QDateTime noon = QDateTime::fromString(day.toString(Qt::ISODate) + "T11:00:00Z"_L1, Qt::ISODate);
    device.setClockOffset(std::chrono::seconds(QDateTime::currentDateTimeUtc().secsTo(noon)));
}

/// Gives \p device the database of the fixture \p name, and the day on which it was written.
void install(Installation &device, const QString &name)
{
    QVERIFY(QDir().mkpath(device.dataFolder()));
    QVERIFY(overwriteFile(oldDatabase(device), fileContents(dataPath(name + "/daybook.sqlite"_L1))));
    setToday(device, QDate(2026, 3, 20));
    device.setEnvironment(u"TZ"_s, name == "desktop"_L1 ? u"America/New_York"_s : u"Europe/Berlin"_s);
}

std::unique_ptr<EntryStore> openStore(const Installation &device)
{
    const ProfilePaths paths(device.dataFolder());
    return unwrap(EntryStore::open(paths.database(unwrap(AccountManager(paths.database()).current()).id)));
}

Entry entryWithNote(const Installation &device, const QString &note)
{
    const auto store = openStore(device);
    QList<Entry> entries = unwrap(store->entries());
    // Only these filters list the deletions that need a decision.
    for (const auto state : {EntryFilter::Sync::Conflicts, EntryFilter::Sync::NeedsAttention})
        entries += unwrap(store->entries({.sync = state}));
    const auto found = std::ranges::find(entries, note, [](const Entry &entry) { return entry.fields.note; });
    return found == entries.end() ? Entry() : *found;
}

/// Returns the value of the entry with \p note, or `-` if it is deleted. For a conflict, returns
/// `MINE/THEIRS`.
QString stateOf(const Installation &device, const QString &note)
{
    const auto text = [](const EntryFields &fields, bool isDeleted) {
        return isDeleted ? u"-"_s : fields.values.first().toString();
    };
    const Entry entry = entryWithNote(device, note);
    QString state = text(entry.fields, entry.id.isNull() || entry.deleted);
    if (entry.sync.state == SyncState::Conflict)
        state += u'/' + text(EntryFields::from(entry.server->fields), entry.server->deleted);
    return state;
}

/// Lists the members of \p expected that \p actual lacks or contradicts. Members of the new version are
/// ignored.
QStringList mismatches(const QJsonValue &actual, const QJsonValue &expected, const QString &path)
{
    QStringList found;
    if (expected.isObject()) {
        for (const QStringList keys = expected.toObject().keys(); const QString &key : keys)
            found += mismatches(actual[key], expected[key], path + u'.' + key);
    } else if (expected.isArray() && actual.toArray().size() == expected.toArray().size()) {
        for (qsizetype i = 0; i < expected.toArray().size(); ++i)
            found += mismatches(actual[i], expected[i], path + u'.' + QString::number(i));
    } else if (actual != (expected == u"€"_s ? QJsonValue(u"EUR"_s) : expected)) {
        found +=
            u"%1: %2, was %3"_s.arg(path, actual.toVariant().toString(), expected.toVariant().toString());
    }
    return found;
}

/// Describes each entry of \p device like version 2.0: with its numbers in the units that were stored then.
QList<QJsonObject> entriesInOldForm(const Installation &device)
{
    const auto store = openStore(device);
    const TrackerList trackers = unwrap(store->trackers());
    QList<QJsonObject> objects;
    for (const auto entries = unwrap(store->entries()); const Entry &entry : entries) {
        const Tracker tracker = trackers.forId(entry.fields.trackerId);
        QJsonObject values;
        for (const TrackerField &field : tracker.fields) {
            if (const auto number = field.toDisplay(entry.fields.value(field.key)))
                values[field.key] = number->toString().toDouble();
            if (const auto number = field.toDisplay(entry.fields.replacedReading(field.key)))
                values[field.key + ":replaced"_L1] = number->toString().toDouble();
        }
        const QJsonValue first = values.take(tracker.fields.first().key);
        objects.append({{u"id"_s, entry.fields.occurrence ? QString() : entry.id.toString()},
                        {u"tracker"_s, tracker.id.toString()},
                        {u"time"_s, entry.fields.recordedAt.toString()},
                        {u"value"_s, first.isDouble() ? first : QJsonValue()},
                        {u"values"_s, values},
                        {u"note"_s, entry.fields.note},
                        {u"label"_s, entry.fields.label}});
    }
    return objects;
}

void compareEntries(const Installation &device, const QString &name)
{
    QList<QJsonObject> actual = entriesInOldForm(device);
    for (const QJsonArray entries = printed(name, u"entries"); const auto &element : entries) {
        const QJsonValue old = element;
        QJsonObject values = old[u"values"].toObject();
        for (const QStringList copies = values.keys().filter(u"@"_s); const QString &key : copies)
            values.remove(key);
        const bool isOccurrence =
            QStringList{u"Rent"_s, u"Phone"_s, u"Paper"_s, u"Gym"_s}.contains(old[u"note"].toString());
        const QString time = old[u"recordedAt"].toString();
        const QJsonObject expected{
            {u"id"_s, isOccurrence ? QString() : old[u"clientEntryId"].toString()},
            {u"tracker"_s, Version2Tracker::idOf(old[u"category"].toString()).toString()},
            {u"time"_s, old[u"dateOnly"].toBool() ? time.left(10) : time},
            {u"value"_s, old[u"value"].isDouble() ? old[u"value"] : QJsonValue()},
            {u"values"_s, values},
            {u"note"_s, old[u"note"].toString()},
            {u"label"_s, old[u"label"].toString()}};
        QVERIFY2(actual.removeOne(expected), QJsonDocument(expected).toJson().constData());
    }
    QCOMPARE(actual.size(), 0);
}

/// Returns \p tracker without the members that the output no longer has.
QJsonObject comparablePart(QJsonObject tracker)
{
    for (const auto *key : {u"key", u"id", u"archived", u"latestEntryAt", u"syncState"})
        tracker.remove(key);
    QJsonArray fields;
    for (const QJsonArray old = tracker.value(u"fields").toArray(); const auto &element : old) {
        QJsonObject field = element.toObject();
        field.remove(u"displayUnit");
        fields += field;
    }
    tracker[u"fields"] = fields;
    return tracker;
}

void compareTrackersAndFigures(const Installation &device, const QString &name)
{
    QMap<QString, QJsonValue> converted;
    for (const QJsonArray listed = run(device, u"tracker list"_s)[u"trackers"].toArray();
         const auto &tracker : listed)
        converted.insert(stringField(tracker, "id"), tracker);
    const QJsonArray trackers = printed(name, u"trackers");
    const QJsonArray figures = printed(name, u"figures");
    QCOMPARE(converted.size(), trackers.size());
    QStringList found;
    for (qsizetype i = 0; i < trackers.size(); ++i) {
        const QString id = Version2Tracker::idOf(stringField(trackers[i], "key")).toString();
        const QString title = stringField(converted.value(id), "name");
        QCOMPARE(stringField(converted.value(id), "state"),
                 trackers[i][u"archived"].toBool() ? u"archived"_s : u"active"_s);
        found += mismatches(converted.value(id), comparablePart(trackers[i].toObject()), title);
        found += mismatches(run(device, u"stats %1 --from 2026-01-01 --to 2026-03-31 --by month"_s.arg(id)),
                            figures[i], title);
    }
    // README.md explains the intended differences.
    static const QRegularExpression intended(
        uR"(^General\.(name|tracker|color):|^Sleep\.fields\.0\.unit: h,|^Electricity\.forecast\.\w+: ,)"_s);
    found.removeIf([](const QString &line) { return line.contains(intended); });
    for (const QString &line : std::as_const(found))
        qInfo() << line;
    QVERIFY(found.isEmpty());
}

/// Converts the data of Daybook 2.0 for a user who has followed the notes of 3.0: the server has a new
/// database, and the laptop has signed in to it. `earlier/check` tests the upgrade with the old server
/// database.
class TestVersion2 : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_system = std::make_unique<SystemFixture>();
        QVERIFY(m_system->isReady());
        install(laptop(), u"laptop"_s);
    }

    void cleanup() { run(laptop(), u"verify"_s); }

    void keepsEntriesAndFigures_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("options");
        QTest::newRow("laptop") << "laptop"
                                << "";
        QTest::newRow("desktop") << "desktop"
                                 << "";
        QTest::newRow("backup") << "laptop"
                                << uR"("%1" --from-other-account)"_s.arg(dataPath(u"backup.daybook"_s));
    }

    void keepsEntriesAndFigures()
    {
        QFETCH(const QString, name);
        QFETCH(const QString, options);
        install(laptop(), name);
        run(laptop(), "convert "_L1 + options);
        sync(laptop());
        run(laptop(), u"tracker edit Weight --field Weight:kg"_s); // The output of 2.0 has the stored unit.
        compareEntries(laptop(), name);
        compareTrackersAndFigures(laptop(), name);
        QCOMPARE(fileContents(oldDatabase(laptop())), fileContents(dataPath(name + "/daybook.sqlite"_L1)));
        QCOMPARE(oldFiles(ProfilePaths(laptop().dataFolder())).size(), 1);
    }

    void storesNumbersAsTheyWereGiven()
    {
        run(laptop(), u"convert"_s);
        const auto store = openStore(laptop());
        const TrackerList trackers = unwrap(store->trackers());
        const auto valuesOf = [&](const QString &title) {
            QStringList texts;
            for (const auto entries = unwrap(store->entries({.trackerId = trackers.findByTitle(title)->id}));
                 const Entry &entry : entries)
                texts.prepend(entry.fields.values.first().toString());
            return texts.join(u", "_s);
        };
        QCOMPARE(valuesOf(u"Weight"_s), u"80.5 kg, 176.4 lb, 79.25 kg"_s);
        QCOMPARE(valuesOf(u"Stones"_s), u"174 lb"_s);
        QCOMPARE(valuesOf(u"Sleep"_s), u"26400 s, 24900 s, 28860 s"_s);
        QCOMPARE(valuesOf(u"Run"_s), u"1940 s"_s);
        QCOMPARE(valuesOf(u"Gym"_s), u"5 EUR, 5 EUR"_s);
        QCOMPARE(valuesOf(u"Subscriptions"_s), u"2 $"_s);
        QCOMPARE(trackers.findByTitle(u"Weight"_s)->fields.constFirst().unit, u"lb"_s);
        QCOMPARE(entryWithNote(laptop(), u"no-tracker"_s).fields.trackerId, defaultTracker().id);
        run(laptop(), u"add Weight 80"_s, 2); // A script for 2.0 means kilograms.
    }

    void reopensNoPeriod()
    {
        run(laptop(), u"convert"_s);
        run(laptop(), u"tracker unarchive Gym"_s);
        const auto store = openStore(laptop());
        QStringList firstItems;
        for (const QList<Tracker> trackers = unwrap(store->trackers()).listed();
             const Tracker &tracker : trackers) {
            for (const auto items = unwrap(dueItems(DeviceEntries(*store), tracker, QDate(2026, 4, 15)));
                 const DueItem &item : items) {
                if (firstItems.filter(item.entry.note).isEmpty())
                    firstItems += u"%1 %2 %3"_s.arg(item.entry.note, item.entry.recordedAt.toString(),
                                                    item.entry.values.first().toString());
            }
        }
        QCOMPARE(firstItems, QStringList({u"Rent 2026-04-01 950 EUR"_s, u"Phone 2026-04-15 20 EUR"_s,
                                          u"Gym 2026-03-20 5 EUR"_s, u"Paper 2026-03-23 2 $"_s}));
        QVERIFY(!entryWithNote(laptop(), u"Rent"_s).hasImportedRow());
    }

    void laterImportKnowsRowsAndProfile()
    {
        run(laptop(), u"convert"_s);
        sync(laptop());
        const QString command = uR"(import "%1" --tracker Scale)"_s.arg(QFINDTESTDATA("scale.csv"));
        QCOMPARE(mismatches(run(laptop(), command),
                            QJsonObject{{u"added"_s, 0}, {u"known"_s, 3}, {u"deleted"_s, 1}}, {}),
                 QStringList());
        run(laptop(), command + " --set again=deleted"_L1);
        sync(laptop());
        QCOMPARE(entryWithNote(laptop(), u"imported-deleted"_s).sync.state, SyncState::Synced);
    }

    void convertingAgainRevertsNothing()
    {
        run(laptop(), u"convert"_s);
        const auto convertAgain = [this] {
            QVERIFY(QFile::remove(laptop().dataFolder() + "/conversion.ini"_L1));
            const QJsonValue report = run(laptop(), u"convert"_s);
            QCOMPARE(mismatches(report, QJsonObject{{u"written"_s, 0}, {u"conflicting"_s, 0}}, {}),
                     QStringList());
        };
        convertAgain();
        sync(laptop());
        QCOMPARE(stateOf(laptop(), u"conflict"_s), u"2"_s);
        const auto revisions =
            unwrap(openStore(laptop())->revisions(entryWithNote(laptop(), u"conflict"_s).id));
        QCOMPARE(EntryFields::from(revisions.value(0).fields).values.value(u"value"_s).toString(), u"3"_s);
        run(laptop(), u"edit %1 1"_s.arg(entryWithNote(laptop(), u"edited"_s).id.toString()));
        run(laptop(), u"tracker delete Steps --yes"_s);
        run(laptop(), u"delete %1"_s.arg(entryWithNote(laptop(), u"added"_s).id.toString()));
        run(laptop(), u"sync"_s);
        convertAgain();
        run(laptop(), u"sync"_s);
        QCOMPARE(stateOf(laptop(), u"edited"_s), u"1"_s);
        QCOMPARE(stateOf(laptop(), u"added"_s), u"-"_s);
    }

    void unequalDevicesLoseNoChange_data()
    {
        QTest::addColumn<bool>("isLaptopFirst");
        QTest::addColumn<bool>("pullsFirst");
        QTest::newRow("laptop, desktop") << true << false;
        QTest::newRow("laptop, synced desktop") << true << true;
        QTest::newRow("desktop, laptop") << false << false;
        QTest::newRow("desktop, synced laptop") << false << true;
    }

    void unequalDevicesLoseNoChange()
    {
        QFETCH(const bool, isLaptopFirst);
        QFETCH(const bool, pullsFirst);
        Installation desktop(m_system->path(u"desktop"_s));
        install(desktop, u"desktop"_s);
        QVERIFY(m_system->signInOn(desktop));
        for (const Installation *device :
             isLaptopFirst ? QList{&laptop(), &desktop} : QList{&desktop, &laptop()}) {
            run(*device, pullsFirst ? u"convert"_s : u"convert --no-sync"_s);
            sync(*device);
            run(*device, u"verify"_s);
        }
        sync(laptop());
        sync(desktop);

        // Each change is on both devices, or one of them asks the user about it.
        const QList<std::pair<QString, QString>> changes{
            {u"added"_s, u"2"_s},          {u"edited"_s, u"2"_s},        {u"deleted"_s, u"-"_s},
            {u"stale"_s, u"2"_s},          {u"stale-deleted"_s, u"-"_s}, {u"desktop-added"_s, u"3"_s},
            {u"desktop-edited"_s, u"3"_s}, {u"both-edited"_s, u"2"_s},   {u"both-edited"_s, u"3"_s},
            {u"conflict"_s, u"2"_s},       {u"conflict"_s, u"3"_s},      {u"deleted-here"_s, u"-"_s},
            {u"deleted-here"_s, u"3"_s},   {u"deleted-there"_s, u"2"_s}, {u"deleted-there"_s, u"-"_s}};
        for (const auto &[note, value] : changes) {
            const QStringList states{stateOf(laptop(), note), stateOf(desktop, note)};
            const auto asksAboutDeletion = [&note = note](const Installation &device) {
                return entryWithNote(device, note).sync.state == SyncState::NeedsAttention;
            };
            const bool isAsked =
                !states.filter(u"/"_s).filter(value).isEmpty() ||
                (states.contains(value) && (asksAboutDeletion(laptop()) || asksAboutDeletion(desktop)));
            QVERIFY2(states.count(value) == 2 || isAsked, qPrintable(note + u' ' + states.join(u' ')));
        }
        for (const Installation *device : {&laptop(), &desktop}) {
            const auto store = openStore(*device);
            const TrackerList trackers = unwrap(store->trackers());
            QList<Entry> others = unwrap(store->entries());
            others.removeIf([&](const Entry &entry) {
                return trackers.forId(entry.fields.trackerId).name == "Notes"_L1;
            });
            const QJsonArray old = printed(u"laptop"_s, u"entries");
            QCOMPARE(others.size(), std::count_if(old.begin(), old.end(), [](const QJsonValue &entry) {
                         return stringField(entry, "tracker") != "Notes"_L1;
                     }));
            QVERIFY(std::ranges::all_of(
                others, [](const Entry &entry) { return entry.sync.state == SyncState::Synced; }));
            QCOMPARE(trackers.listed().size(), printed(u"laptop"_s, u"trackers").size());
            // Only the renamed tracker can be in conflict.
            QVERIFY(run(*device, u"list --show unsynced"_s)[u"otherRecords"].toArray().size() <= 1);
        }
        QVERIFY(unwrap(openStore(laptop())->trackers()).findByTitle(u"Pills"_s));
    }

    void movesEntriesOnlyOnRequest()
    {
        QCOMPARE(run(laptop(), u"list"_s)[u"entries"].toArray().size(), 0);
        const ProfileSummary summary = unwrap(profileSummary(ProfilePaths(laptop().dataFolder())));
        QVERIFY(summary.hasReplacedEntries); // The window then asks.
    }

    void finishedConversionOfVersion3AddsNothing()
    {
        install(laptop(), u"desktop"_s);
        const QString state = laptop().dataFolder() + "/conversion.ini"_L1;
        QVERIFY(overwriteFile(state, fileContents(dataPath(u"desktop/conversion.ini"_s))));
        QCOMPARE(run(laptop(), u"convert"_s)[u"written"].toInt(), 0);
        const AccountManager accounts(ProfilePaths(laptop().dataFolder()).database());
        QCOMPARE(unwrap(accounts.serverAccounts()).size(), 1);
        QCOMPARE(unwrap(accounts.transferableCount()), 0);
    }

    void laterComputerKeepsNewerChanges()
    {
        run(laptop(), u"convert"_s);
        // Version 3.0 has marked its conversion with the epoch, the account and the position of the old feed.
        QVERIFY(openStore(laptop())->RecordStore::create(
            settingCollection().name,
            QVariantMap{{u"name"_s, u"converted"_s},
                        {u"value"_s, u"a3893f52f2cb47cf2bc65b01eb15add0-1.fae632e0 144"_s}}));
        run(laptop(), u"tracker rename Weight Mass"_s);
        run(laptop(), u"edit %1 7"_s.arg(entryWithNote(laptop(), u"stale"_s).id.toString()));
        run(laptop(), u"delete %1"_s.arg(entryWithNote(laptop(), u"run"_s).id.toString()));
        sync(laptop());
        Installation twin(m_system->path(u"twin"_s));
        QVERIFY(m_system->signInOn(twin));
        install(twin, u"laptop"_s);
        run(twin, u"convert"_s); // Downloads the account first.
        sync(twin);
        QCOMPARE(stateOf(twin, u"stale"_s), u"7"_s);
        QCOMPARE(stateOf(twin, u"run"_s), u"-"_s);
        const auto renamed = unwrap(openStore(twin)->trackers()).findByTitle(u"Mass"_s);
        QVERIFY(renamed && renamed->stored.record->sync.state == SyncState::Synced);
    }

    void interruptedConversionIsRepeated()
    {
        // The first point is in the upgrade of the folder, and the second in the move to the new account.
        for (const QString &point : {u"record-inserted:110"_s, u"record-inserted:200"_s}) {
            laptop().setEnvironment(u"DAYBOOK_CRASH_AT"_s, point);
            QVERIFY(laptop().runCli({u"convert"_s}).exitCode > 0);
        }
        laptop().unsetEnvironment(u"DAYBOOK_CRASH_AT"_s);
        run(laptop(), u"convert"_s);
        sync(laptop());
        run(laptop(), u"tracker edit Weight --field Weight:kg"_s);
        compareEntries(laptop(), u"laptop"_s);
    }

    void copiesEntriesToOtherUsernameOnlyWithConsent()
    {
        switchToNewAccount(u"carl"_s);
        run(laptop(), u"convert"_s, 4);
        QVERIFY(entriesInOldForm(laptop()).isEmpty());
        run(laptop(), u"convert --from-other-account"_s);
        run(laptop(), u"tracker edit Weight --field Weight:kg"_s);
        compareEntries(laptop(), u"laptop"_s);
    }

    void keepsAccountsApart()
    {
        setToday(laptop(), QDate(2026, 1, 10)); // The day of these figures
        switchToNewAccount(u"bob"_s);
        run(laptop(), u"convert"_s, 4);
        run(laptop(), uR"(convert "%1")"_s.arg(dataPath(u"backup.daybook"_s)), 2);
        QVERIFY(entriesInOldForm(laptop()).isEmpty());
        run(laptop(), u"convert --from-other-account"_s);
        compareEntries(laptop(), u"bob"_s);
        compareTrackersAndFigures(laptop(), u"bob"_s);
        run(laptop(), u"sign-out"_s);
        compareEntries(laptop(), u"local"_s);
    }

    void localEntriesOfUnfinishedMoveHaveAnOwner()
    {
        QCOMPARE(
            modifySqliteFile(
                oldDatabase(laptop()),
                u"INSERT INTO meta SELECT 'transfer_target', account_id FROM accounts WHERE signed_in"_s),
            1);
        run(laptop(), u"convert"_s);
        QCOMPARE(stateOf(laptop(), u"local"_s), u"2 cups"_s);
    }

    void convertsWithoutAccount()
    {
        run(laptop(), u"sign-out"_s);
        run(laptop(), u"convert --from-other-account"_s);
        run(laptop(), u"verify"_s);
        QVERIFY(m_system->signInOn(laptop()));
        run(laptop(), u"adopt --yes"_s);
        run(laptop(), u"sync"_s);
        QCOMPARE(stateOf(laptop(), u"conflict"_s), u"2"_s);
        QCOMPARE(stateOf(laptop(), u"added"_s), u"2"_s);
    }

    void readsWalWithoutModifyingIt()
    {
        const QString path = oldDatabase(laptop());
        QByteArray main;
        QByteArray wal;
        {
            QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, path);
            database.setDatabaseName(path);
            QVERIFY(database.open());
            QVERIFY(QSqlQuery(database).exec(u"PRAGMA journal_mode = WAL"_s));
            QVERIFY(QSqlQuery(database).exec(u"UPDATE entries SET value = 7000 WHERE note = 'added'"_s));
            main = fileContents(path);
            wal = fileContents(path + "-wal"_L1);
        }
        QSqlDatabase::removeDatabase(path);
        QVERIFY(overwriteFile(path, main) && overwriteFile(path + "-wal"_L1, wal));
        run(laptop(), u"convert"_s);
        QCOMPARE(stateOf(laptop(), u"added"_s), u"7"_s);
        QVERIFY(fileContents(path) == main && fileContents(path + "-wal"_L1) == wal);
    }

    void malformedDefinitionHidesNoEntry()
    {
        QVERIFY(modifySqliteFile(
                    oldDatabase(laptop()),
                    u"UPDATE trackers SET fields = '[7', kind = 'odd', formulas = '{\"a\":1}'"_s) > 0);
        run(laptop(), u"convert"_s);
        sync(laptop());
        QCOMPARE(entriesInOldForm(laptop()).size(), printed(u"laptop"_s, u"entries").size());
    }

    void refusesDamagedAndUnknownFiles()
    {
        const QByteArray good = fileContents(oldDatabase(laptop()));
        const auto patched = [&good](int offset, const QByteArray &bytes) {
            return QByteArray(good).replace(offset, bytes.size(), bytes);
        };
        const QList<std::pair<QByteArray, QByteArray>> files{
            {{}, "damaged"},
            {good.chopped(1), "damaged"},
            {good.chopped(4096), "damaged"},
            {patched(4096 * 11, QByteArray(4096, 'x')), "damaged"},
            {fileContents(dataPath(u"server.sqlite"_s)), "not a Daybook database"},
            {patched(63, "\x0a"), "not from Daybook 0.1, 1.0 or 2.0"},
            {patched(63, "\x7f"), "not from Daybook 0.1, 1.0 or 2.0"}};
        for (const auto &[content, message] : files) {
            QVERIFY(overwriteFile(oldDatabase(laptop()), content));
            const ProcessResult result = laptop().runCli({u"convert"_s});
            QVERIFY2(result.exitCode == 2 && result.errorOutput.contains(message),
                     result.description().constData());
            run(laptop(), u"convert --erase"_s, 2);
            QCOMPARE(fileContents(oldDatabase(laptop())), content);
        }
        QVERIFY(entriesInOldForm(laptop()).isEmpty());
    }

    void refusesEndlessViewInPlaceOfTable()
    {
        for (const QString &sql :
             {u"ALTER TABLE entries RENAME TO hidden"_s,
              u"CREATE VIEW entries AS WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) "
              "SELECT hidden.* FROM n CROSS JOIN hidden"_s})
            QVERIFY(modifySqliteFile(oldDatabase(laptop()), sql) >= 0);
        const ProcessResult result = laptop().runCli({u"convert"_s});
        QVERIFY2(result.exitCode == 2 && result.errorOutput.contains("damaged"),
                 result.description().constData());
    }

    void removalErasesOnlyItsAccountFromOldFiles()
    {
        const QString snapshots = snapshotFolder(oldDatabase(laptop()));
        QVERIFY(
            QDir().mkdir(snapshots) &&
            QFile::copy(oldDatabase(laptop()), snapshots + "/000001-2026-03-20T110000Z-daily.daybook"_L1));
        run(laptop(), u"convert"_s);
        run(laptop(), u"sign-out --remove-data --force"_s);
        QCOMPARE(filesContaining(laptop().dataFolder(), "both-edited"), QStringList());
        QVERIFY(fileContents(oldDatabase(laptop())).contains("bob-unsent"));
        run(laptop(), u"convert --erase"_s);
        QCOMPARE(oldFiles(ProfilePaths(laptop().dataFolder())), QStringList());
        compareEntries(laptop(), u"local"_s);
    }

    void damagedFileBlocksErasure()
    {
        install(laptop(), u"desktop"_s);
        run(laptop(), u"convert"_s);
        const QString path = laptop().dataFolder() + "/daybook-damaged-2026.sqlite"_L1;
        QVERIFY(overwriteFile(path, "an entry of bob"));
        run(laptop(), u"convert --erase"_s, 2);
        QVERIFY(QFile::exists(path));
        run(laptop(), u"convert --erase --force"_s);
        QVERIFY(!QFile::exists(path));
    }

    void addsLaterChangesOfOldProgram()
    {
        install(laptop(), u"desktop"_s);
        run(laptop(), u"convert"_s);
        QCOMPARE(laptop().runCli({u"list"_s, u"--all"_s}).errorOutput, QByteArray());
        QCOMPARE(
            modifySqliteFile(
                oldDatabase(laptop()),
                u"INSERT INTO entries (account_id, local_id, deleted, sync_state, sync_error, value, "
                u"recorded_at, note) "
                "SELECT account_id, randomblob(16), 0, 1, '', 5000, 0, 'late' FROM accounts WHERE signed_in"_s),
            1);
        const qsizetype count = entriesInOldForm(laptop()).size();
        run(laptop(), u"convert --erase"_s);
        QCOMPARE(stateOf(laptop(), u"late"_s), u"5"_s);
        QCOMPARE(entriesInOldForm(laptop()).size(), count + 1);
    }

private:
    Installation &laptop() const { return m_system->client; }

    void switchToNewAccount(const QString &username) const
    {
        run(laptop(), u"sign-out"_s);
        QVERIFY(m_system->server.addAccount(username, u"a long password"_s));
        QCOMPARE(m_system->signIn(username, "a long password").exitCode, 0);
    }

    std::unique_ptr<SystemFixture> m_system;
};

DAYBOOK_TEST(TestVersion2)

} // namespace daybook::tst_version2

#include "tst_version2.moc"
