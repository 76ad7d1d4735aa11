#include "models/calendar/datetimeformat.h"
#include "models/store/daybookschema.h"
#include "sync/storage/tables/opendatabase.h"
#include "tests/integration/robustness/inprocesssystem.h"
#include "tests/support/storefixture.h"
#include "tests/support/testing.h"

#include <ctime>

namespace daybook::tst_robustness_devices {

using namespace std::chrono_literals;

/// Tests one account on two devices, and changes of time zone.
class TestRobustnessDevices : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeededServer::create(); }

    void init()
    {
        setTimeZone("Europe/London");
        m_system = std::make_unique<InProcessSystem>(m_seed);
        m_laptop = std::make_unique<SyncFixture>();
        m_laptop->random = SeededRandom(8); // The devices must generate different ids.
        m_laptop->tokens->tokens = m_system->client.tokens->tokens;
        m_laptop->entryHandler = m_laptop->changesHandler = [this](const TransportRequest &request) {
            return m_system->forward(request);
        };
        m_system->start();
        m_laptop->start();
    }

    void cleanup()
    {
        QVERIFY(m_laptop->passesIntegrityCheck());
        QCOMPARE(m_system->violations(), QStringList());
        m_laptop.reset();
        m_system.reset();
    }

    void r12_recordedTimesDoNotMove();
    void r20_concurrentEditsConflict_data();
    void r20_concurrentEditsConflict();
    void r20_mergesEditsOfDifferentFields();

private:
    static void setTimeZone(const char *zone)
    {
        qputenv("TZ", zone);
        ::tzset();
    }

    static EntryFields fieldsOf(int value, Instant at)
    {
        return {defaultTracker().id, withLocalOffset(at), valuesInThousandths(1000 * value)};
    }

    void syncDesktop()
    {
        m_system->client.worker->syncNow();
        m_system->run(1s);
    }
    void syncLaptop()
    {
        m_laptop->worker->syncNow();
        m_laptop->serve();
    }

    /// Saves \p fields like an editor that was opened on the state \p base.
    static void save(const SyncFixture &device, const Entry &base, const EntryFields &fields)
    {
        QVERIFY(device.records().update({base.id, base.fields,
                                         base.server ? std::optional(base.server->version) : std::nullopt,
                                         fields}));
    }
    static void setValue(const SyncFixture &device, const RecordId &id, int value)
    {
        const Entry base = device.store->entry(id).value();
        EntryFields fields = base.fields;
        fields.values = valuesInThousandths(1000 * value);
        save(device, base, fields);
    }

    /// Returns the values of all entries on \p device.
    static QStringList valuesOn(const SyncFixture &device)
    {
        QStringList values;
        const QList<Entry> entries = allEntries(*device.store);
        for (const Entry &entry : entries)
            values.append(storedValue(entry.fields).toString());
        return values;
    }

    /// Returns true if any stored revision has \p value.
    static bool isInHistory(const SyncFixture &device, int value)
    {
        const auto count = selectFirst(
            *openDatabase(device.path(), daybookSchema()).value(),
            QStringLiteral(
                "SELECT count(*) FROM record_history WHERE fields ->> '$.values.value.number' = ?"),
            readNumber, value);
        return count.value().value() > 0;
    }

    SeededServer m_seed;
    std::unique_ptr<InProcessSystem> m_system;
    std::unique_ptr<SyncFixture> m_laptop;
};

/// Records one entry in winter and one in summer, edits the note of the first in summer, then changes the
/// time zone.
void TestRobustnessDevices::r12_recordedTimesDoNotMove()
{
    const Instant summer = fromEpochMilliseconds(1'781'510'400'000); // 15 June 2026, 08:00 UTC
    const Instant winter = fromEpochMilliseconds(1'768'467'600'000); // 15 January 2026, 09:00 UTC
    const RecordId january =
        m_system->client.records().create(entryCollection().name, fieldsOf(1, winter)).value();
    m_system->client.clock.setNow(summer);
    QVERIFY(m_system->client.records().create(entryCollection().name, fieldsOf(2, summer)));
    const Entry base = m_system->client.store->entry(january).value();
    EntryFields withNote = base.fields;
    withNote.note = QStringLiteral("in June");
    save(m_system->client, base, withNote);
    syncDesktop();
    for (const char *zone : {"Australia/Brisbane", "America/Los_Angeles", "Europe/London"}) {
        setTimeZone(zone);
        m_system->start();
        m_system->run(1min);
        syncLaptop();
        QCOMPARE(m_system->exchanges().size(), 2U); // Nothing was sent again.
        for (const SyncFixture *device : {&m_system->client, m_laptop.get()}) {
            const QList<Entry> entries = allEntries(*device->store);
            QCOMPARE(entries.size(), 2);
            QCOMPARE(entries[0].fields.recordedAt.time()->instant, summer);
            QCOMPARE(entries[1].fields.recordedAt.time()->instant, winter);
            QCOMPARE(entries[0].fields.recordedAt.date(), QDate(2026, 6, 15));
            QCOMPARE(entries[1].fields.recordedAt.date(), QDate(2026, 1, 15));
            for (const Entry &entry : entries)
                QVERIFY(
                    timeOfDayText(entry.fields.recordedAt, QLocale::c()).startsWith(QLatin1String("09:00")));
            QCOMPARE(device->summary().unfinished(), 0);
        }
    }
}

void TestRobustnessDevices::r20_concurrentEditsConflict_data()
{
    QTest::addColumn<bool>("isEditorOpen");
    QTest::addColumn<bool>("keepsLocal");
    for (const bool isEditorOpen : {false, true}) {
        for (const bool keepsLocal : {false, true})
            QTest::addRow("%s, keep %s", isEditorOpen ? "editor open" : "both offline",
                          keepsLocal ? "local" : "server")
                << isEditorOpen << keepsLocal;
    }
}

/// One device saves 71 and the other 72. The second device gets a conflict, and its resolution reaches both.
void TestRobustnessDevices::r20_concurrentEditsConflict()
{
    QFETCH(const bool, isEditorOpen);
    QFETCH(const bool, keepsLocal);
    const RecordId id = m_system->client.records()
                            .create(entryCollection().name, fieldsOf(70, m_system->client.clock.now()))
                            .value();
    syncDesktop();
    syncLaptop();
    QCOMPARE(valuesOn(*m_laptop), QStringList{QStringLiteral("70")});
    const Entry base = m_laptop->store->entry(id).value();

    setValue(m_system->client, id, 71);
    syncDesktop();
    if (isEditorOpen) {
        syncLaptop();
        QCOMPARE(valuesOn(*m_laptop), QStringList{QStringLiteral("71")});
    }
    save(*m_laptop, base, fieldsOf(72, base.fields.recordedAt.time()->instant));
    syncLaptop();
    QCOMPARE(m_laptop->syncState(id), SyncState::Conflict);
    const Entry conflicting = m_laptop->store->entry(id).value();
    QCOMPARE(storedValue(conflicting.fields).toString(), QStringLiteral("72"));
    QCOMPARE(storedValue(conflicting.server->fields).toString(), QStringLiteral("71"));

    QVERIFY(keepsLocal ? m_laptop->store->sendAsNew(id) : m_laptop->store->discardChange(id));
    syncLaptop();
    syncDesktop();
    const QStringList expected{keepsLocal ? QStringLiteral("72") : QStringLiteral("71")};
    QCOMPARE(valuesOn(m_system->client), expected);
    QCOMPARE(valuesOn(*m_laptop), expected);
    QVERIFY(isInHistory(keepsLocal ? m_system->client : *m_laptop, keepsLocal ? 71 : 72));
}

void TestRobustnessDevices::r20_mergesEditsOfDifferentFields()
{
    const RecordId id = m_system->client.records()
                            .create(entryCollection().name, fieldsOf(70, m_system->client.clock.now()))
                            .value();
    syncDesktop();
    syncLaptop();
    setValue(m_system->client, id, 71);
    const Entry base = m_laptop->store->entry(id).value();
    EntryFields withNote = base.fields;
    withNote.note = QStringLiteral("after breakfast");
    save(*m_laptop, base, withNote);
    syncDesktop();
    syncLaptop();
    syncDesktop();
    for (const SyncFixture *device : {&m_system->client, m_laptop.get()}) {
        const Entry entry = device->store->entry(id).value();
        QCOMPARE(entry.sync.state, SyncState::Synced);
        QCOMPARE(storedValue(entry.fields).toString(), QStringLiteral("71"));
        QCOMPARE(entry.fields.note, QStringLiteral("after breakfast"));
    }
}

DAYBOOK_TEST(TestRobustnessDevices)

} // namespace daybook::tst_robustness_devices

#include "tst_robustness_devices.moc"
