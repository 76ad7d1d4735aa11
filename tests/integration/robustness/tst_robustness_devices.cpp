#include "tests/integration/robustness/inprocesssystem.h"

#include "models/items/datetimeformat.h"
#include "tests/support/testing.h"

#include <ctime>

namespace daybook::tst_robustness_devices {

using namespace std::chrono_literals;

/// What a person finds on several computers, or on one that has travelled.
class tst_RobustnessComputers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_known = KnownPerson::signedUp(); }

    void init()
    {
        liveIn("Europe/London");
        m = std::make_unique<WholeSystem>(m_known);
        m_laptop = std::make_unique<SyncWorld>();
        m_laptop->random = SeededRandom(8); // no two computers make the same ids
        m_laptop->tokens->tokens = m->client.tokens->tokens;
        m_laptop->answerEntries =
            m_laptop->answerChanges = [this](const TransportRequest &request) { return m->ask(request); };
        m->start();
        m_laptop->start();
    }

    void cleanup()
    {
        QVERIFY(m_laptop->isSound());
        QCOMPARE(m->complaints(), QStringList());
        m_laptop.reset();
        m.reset();
    }

    void r12_recordedTimesDoNotMove();
    void r20_changesFromTwoComputers_data();
    void r20_changesFromTwoComputers();
    void r20_changesOfDifferentFieldsAreBothKept();

private:
    static void liveIn(const char *zone)
    {
        qputenv("TZ", zone);
        ::tzset();
    }

    static EntryFields fieldsOf(int value, Instant at)
    {
        return {DecimalValue::fromThousandths(1000 * value).value(), recordedHere(at), {}, {}};
    }

    void syncDesk()
    {
        m->client.worker->syncNow();
        m->run(1s);
    }
    void syncLaptop()
    {
        m_laptop->worker->syncNow();
        m_laptop->serve();
    }

    /// As an editor does that was opened when \p seen was shown.
    static void save(const SyncWorld &computer, const Entry &seen, const EntryFields &fields)
    {
        QVERIFY(computer.store->editEntry({seen.id, seen.fields,
                                           seen.server ? std::optional(seen.server->version) : std::nullopt,
                                           fields}));
    }
    static void change(const SyncWorld &computer, const ClientEntryId &id, int value)
    {
        const Entry seen = computer.store->entry(id).value();
        EntryFields fields = seen.fields;
        fields.value = DecimalValue::fromThousandths(1000 * value).value();
        save(computer, seen, fields);
    }

    /// The values of all entries that a computer shows.
    static QStringList valuesOn(const SyncWorld &computer)
    {
        QStringList values;
        const QList<Entry> entries = computer.store->entriesAfter({}, {}, 100).value();
        for (const Entry &entry : entries)
            values.append(entry.fields.value.toString());
        return values;
    }

    /// Whether the value can be found in the entry's past.
    static bool isKept(const SyncWorld &computer, int value)
    {
        const auto found = selectFirst(*Connection::open(computer.path()).value(),
                                       QStringLiteral("SELECT count(*) FROM entry_history WHERE value = ?"),
                                       readNumber, 1000 * value);
        return found.value().value() > 0;
    }

    KnownPerson m_known;
    std::unique_ptr<WholeSystem> m;
    std::unique_ptr<SyncWorld> m_laptop;
};

/// An entry of each half of the year; in June only the note of January's is edited; then the computer
/// travels.
void tst_RobustnessComputers::r12_recordedTimesDoNotMove()
{
    const Instant summer = fromEpochMilliseconds(1'781'510'400'000); // 15 June 2026, 08:00 UTC
    const Instant winter = fromEpochMilliseconds(1'768'467'600'000); // 15 January 2026, 09:00 UTC
    const ClientEntryId january = m->client.store->addEntry(fieldsOf(1, winter)).value();
    m->client.clock.setNow(summer);
    QVERIFY(m->client.store->addEntry(fieldsOf(2, summer)));
    const Entry seen = m->client.store->entry(january).value();
    EntryFields noted = seen.fields;
    noted.note = QStringLiteral("in June");
    save(m->client, seen, noted);
    syncDesk();
    for (const char *zone : {"Australia/Brisbane", "America/Los_Angeles", "Europe/London"}) {
        liveIn(zone);
        m->start();
        m->run(1min);
        syncLaptop();
        QCOMPARE(m->exchanges().size(), 2U); // nothing was sent again
        for (const SyncWorld *computer : {&m->client, m_laptop.get()}) {
            const QList<Entry> entries = computer->store->entriesAfter({}, {}, 10).value();
            QCOMPARE(entries.size(), 2);
            QCOMPARE(entries[0].fields.recordedAt.instant, summer);
            QCOMPARE(entries[1].fields.recordedAt.instant, winter);
            QCOMPARE(recordedDay(entries[0].fields.recordedAt), QDate(2026, 6, 15));
            QCOMPARE(recordedDay(entries[1].fields.recordedAt), QDate(2026, 1, 15));
            for (const Entry &entry : entries)
                QVERIFY(recordedTimeText(entry.fields.recordedAt, QLocale::c())
                            .startsWith(QLatin1String("09:00")));
            QCOMPARE(computer->summary().unfinished(), 0);
        }
    }
}

void tst_RobustnessComputers::r20_changesFromTwoComputers_data()
{
    QTest::addColumn<bool>("isEditorOpen");
    QTest::addColumn<bool>("keepsOwn");
    for (const bool isEditorOpen : {false, true}) {
        for (const bool keepsOwn : {false, true})
            QTest::addRow("%s, the person keeps %s", isEditorOpen ? "an open editor" : "both offline",
                          keepsOwn ? "the own" : "the other")
                << isEditorOpen << keepsOwn;
    }
}

/// 71 on one, 72 on the other: a question on the one that comes second, and one answer everywhere.
void tst_RobustnessComputers::r20_changesFromTwoComputers()
{
    QFETCH(const bool, isEditorOpen);
    QFETCH(const bool, keepsOwn);
    const ClientEntryId id = m->client.store->addEntry(fieldsOf(70, m->client.clock.now())).value();
    syncDesk();
    syncLaptop();
    QCOMPARE(valuesOn(*m_laptop), QStringList{QStringLiteral("70")});
    const Entry seen = m_laptop->store->entry(id).value();

    change(m->client, id, 71);
    syncDesk();
    if (isEditorOpen) {
        syncLaptop();
        QCOMPARE(valuesOn(*m_laptop), QStringList{QStringLiteral("71")});
    }
    save(*m_laptop, seen, fieldsOf(72, seen.fields.recordedAt.instant));
    syncLaptop();
    QCOMPARE(m_laptop->badge(id), SyncState::Conflict);
    const Entry contested = m_laptop->store->entry(id).value();
    QCOMPARE(contested.fields.value.toString(), QStringLiteral("72"));
    QCOMPARE(contested.server->fields.value.toString(), QStringLiteral("71"));

    QVERIFY(keepsOwn ? m_laptop->store->sendAsNew(id) : m_laptop->store->discardChange(id));
    syncLaptop();
    syncDesk();
    const QStringList expected{keepsOwn ? QStringLiteral("72") : QStringLiteral("71")};
    QCOMPARE(valuesOn(m->client), expected);
    QCOMPARE(valuesOn(*m_laptop), expected);
    QVERIFY(isKept(keepsOwn ? m->client : *m_laptop, keepsOwn ? 71 : 72));
}

void tst_RobustnessComputers::r20_changesOfDifferentFieldsAreBothKept()
{
    const ClientEntryId id = m->client.store->addEntry(fieldsOf(70, m->client.clock.now())).value();
    syncDesk();
    syncLaptop();
    change(m->client, id, 71);
    const Entry seen = m_laptop->store->entry(id).value();
    EntryFields noted = seen.fields;
    noted.note = QStringLiteral("after breakfast");
    save(*m_laptop, seen, noted);
    syncDesk();
    syncLaptop();
    syncDesk();
    for (const SyncWorld *computer : {&m->client, m_laptop.get()}) {
        const Entry entry = computer->store->entry(id).value();
        QCOMPARE(entry.sync.state, SyncState::Synced);
        QCOMPARE(entry.fields.value.toString(), QStringLiteral("71"));
        QCOMPARE(entry.fields.note, QStringLiteral("after breakfast"));
    }
}

DAYBOOK_TEST(tst_RobustnessComputers)

} // namespace daybook::tst_robustness_devices

#include "tst_robustness_devices.moc"
