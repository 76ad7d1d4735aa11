#include "tests/support/testing.h"
#include "tests/sync/inmemoryserver.h"

#include <semaphore>
#include <thread>

namespace daybook::tst_concurrentmutations {

namespace {

const QString unfinishedEntries =
    QStringLiteral("SELECT DISTINCT local_entity_id FROM offline_operations WHERE state <= 5");

Result<ClientEntryId> readEntryId(const Statement &row) { return row.id<ClientEntryId>(0); }

/// Sends at full speed from two journals, with every end an attempt can have. Leases run out meanwhile, and
/// what became of the attempt is written down all the same.
class Sender
{
public:
    Sender(StoreWorld &world, PlainServer &server) : m_world(world), m_clock(world.clock), m_server(server) {}

    /// **Thread:** any one.
    void run(int rounds)
    {
        const std::array journals = {open("two"), open("three")};
        for (; rounds > 0; --rounds) {
            m_asked.acquire();
            begin(*journals[dice(journals.size())]);
            if (!m_flights.isEmpty())
                end(m_flights.takeAt(qsizetype(dice(size_t(m_flights.size())))));
            m_clock.advance(std::chrono::seconds(dice(20)));
            m_done.release();
        }
    }

    /// Another round. Both go on at the same time, but neither gets more than two steps ahead: whoever has
    /// the store gets it again before the other one.
    void goOn()
    {
        m_asked.release();
        m_done.acquire();
    }

private:
    struct Flight
    {
        Lease lease;
        SyncJournal *journal;
        bool arrived;
    };

    std::unique_ptr<SyncJournal> open(const char *owner)
    {
        return must(
            SyncJournal::open(m_world.path, m_world.account.id, QLatin1String(owner), m_clock, m_random));
    }

    size_t dice(size_t sides) { return size_t(m_random.bits() % sides); }

    /// What is sent arrives at once or never; its answer may come at any time.
    void begin(SyncJournal &journal)
    {
        for (const Lease &lease : must(journal.lease(6, AttemptTrigger::NewOperation)).leases) {
            if (dice(4) == 0)
                m_server.annotate(lease.operation.entryId);
            const bool arrives = dice(3) != 0;
            if (arrives)
                m_server.receive(lease.operation);
            m_flights.append({lease, &journal, arrives});
        }
    }

    void end(const Flight &flight)
    {
        const auto &[lease, journal, arrived] = flight;
        const bool isRefusable = !arrived && !m_server.executed(lease.operation);
        switch (dice(10)) {
        case 0: must(journal->releaseLeases()); break;
        case 1: break; // nobody hears of it any more
        case 2:
            must(journal->recordRetry(lease, attemptEnd(AttemptResult::Unknown, clientcode::noReply), wait));
            break;
        default:
            if (arrived)
                answer(m_server, *journal, lease);
            else if (dice(2) == 0)
                must(journal->recordUncharged(lease, attemptEnd(AttemptResult::NotReachable)));
            else if (isRefusable && !lease.operation.discardWanted)
                must(journal->recordRefused(lease, attemptEnd(AttemptResult::Refused)));
            else
                must(journal->recordRetry(lease, attemptEnd(AttemptResult::NotNow), wait));
        }
    }

    static constexpr std::chrono::seconds wait{10};

    const StoreWorld &m_world;
    SeededRandom m_random{2};
    FakeClock &m_clock;
    PlainServer &m_server;
    QList<Flight> m_flights;
    std::counting_semaphore<> m_asked{2};
    std::counting_semaphore<> m_done{2};
};

} // namespace

/// A person who changes their mind while a sender in another thread takes, sends and settles the same
/// entries.
class TestRace : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theLastIntentWins();

private:
    using Step = Result<void> (AccountStore::*)();
    using Decision = Result<void> (AccountStore::*)(const ClientEntryId &);

    void intend();
    void edit(const ClientEntryId &id);
    void takeBack(Step step);
    void settle();
    std::optional<DecimalValue> shownValue(const ClientEntryId &id) const;

    StoreWorld w;
    PlainServer m_server;
    SeededRandom m_random{1};
    qint64 m_value = 0;
    /// What the person wants of each entry; nothing: that it is not there.
    std::map<ClientEntryId, std::optional<DecimalValue>> m_wanted;
};

void TestRace::theLastIntentWins()
{
    Sender sender(w, m_server);
    const int rounds = testSize(200, 800);
    std::thread thread([&] { sender.run(rounds); });
    for (int i = 0; i < rounds; ++i) {
        intend();
        sender.goOn();
    }
    thread.join();
    QCOMPARE(w.audited(), QString());

    settle();
    QCOMPARE(w.audited(), QString());
    QCOMPARE(must(w.store->queueSummary()).unfinished(), 0);
    for (const auto &[id, value] : m_wanted)
        QCOMPARE(shownValue(id), value);
    Values shown;
    for (const Entry &entry : must(w.store->entriesAfter({}, {}, 10'000)))
        shown.push_back(entry.fields.value.thousandths());
    std::sort(shown.begin(), shown.end());
    QCOMPARE(m_server.live(), shown);
}

/// Whatever the sender does, an add, an edit and a deletion are always taken.
void TestRace::intend()
{
    std::vector<ClientEntryId> there;
    for (const auto &[id, value] : m_wanted)
        if (value)
            there.push_back(id);
    const auto what = there.size() < 4 ? 0 : m_random.bits() % 16;
    if (what == 0) {
        const ClientEntryId id = w.add(++m_value);
        m_wanted[id] = fieldsWith(m_value).value;
        return;
    }
    const ClientEntryId id = there[m_random.bits() % there.size()];
    switch (what) {
    case 1:
        must(w.store->deleteEntries({id}));
        m_wanted[id].reset();
        break;
    case 2:
    case 3: takeBack(&AccountStore::undo); break;
    case 4: takeBack(&AccountStore::redo); break;
    case 5:
        if (w.store->discardChange(id))
            m_wanted.erase(id); // what the server has, or will turn out to have
        break;
    case 6: (void)w.store->sendAsNew(id); break;
    case 7: (void)w.store->retryChange(id); break;
    default: edit(id);
    }
}

/// Only the value, since the other side writes notes.
void TestRace::edit(const ClientEntryId &id)
{
    const Entry shown = must(w.store->entry(id));
    EntryFields fields = shown.fields;
    fields.value = fieldsWith(++m_value).value;
    must(w.edit(id, fields));
    m_wanted[id] = fields.value;
}

void TestRace::takeBack(Step step)
{
    QList<ClientEntryId> changed;
    const auto connection = connect(w.store.get(), &AccountStore::entriesChanged, this,
                                    [&changed](const QList<ClientEntryId> &ids) { changed = ids; });
    const auto done = (w.store.get()->*step)();
    disconnect(connection);
    if (!done)
        QCOMPARE(done.error().kind, ErrorKind::Stale);
    for (const ClientEntryId &id : std::as_const(changed))
        m_wanted[id] = shownValue(id);
}

/// The faults are over; the person decides for their own side.
void TestRace::settle()
{
    for (;;) {
        w.clock.advance(leaseLength);
        must(w.journal->clearWaits());
        for (const ClientEntryId &id : must(selectAll(*w.connection, unfinishedEntries, readEntryId)))
            if (!w.store->sendAsNew(id))
                (void)w.store->retryChange(id);
        const auto leases = must(w.journal->lease(100, AttemptTrigger::Manual)).leases;
        if (leases.isEmpty())
            return;
        for (const Lease &lease : leases)
            answer(m_server, *w.journal, lease);
    }
}

std::optional<DecimalValue> TestRace::shownValue(const ClientEntryId &id) const
{
    const auto entry = w.store->entry(id);
    return entry && !entry->deleted ? std::optional(entry->fields.value) : std::nullopt;
}

DAYBOOK_TEST(TestRace)

} // namespace daybook::tst_concurrentmutations

#include "tst_concurrentmutations.moc"
