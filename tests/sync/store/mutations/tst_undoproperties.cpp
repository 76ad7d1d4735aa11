#include "tests/support/testing.h"
#include "tests/sync/inmemoryserver.h"

#include <rapidcheck.h>

namespace daybook::tst_undoproperties {

namespace {

namespace gen = rc::gen;

/// A person and a sender at one account, beside what undo and redo ought to show.
class Play
{
public:
    Play()
    {
        for (qint64 value = 1; value <= 3; ++value)
            world.add(value);
        drain();
        world.store = must(AccountStore::open(world.path, world.account.id, world.clock, world.random));
    }

    /// What a step does is picked by \p what, on which entry by \p which.
    void byPerson(int what, size_t which)
    {
        const QList<Entry> entries = must(world.store->entriesAfter({}, {}, 1000));
        if (what < 2 || (what < 6 && entries.isEmpty())) {
            intend([this] { world.add(++m_value); });
            return;
        }
        switch (what) {
        case 2:
        case 3: {
            const ClientEntryId id = entries[qsizetype(which) % entries.size()].id;
            return intend([&] { must(world.edit(id, fieldsWith(++m_value))); });
        }
        case 4: {
            const ClientEntryId id = entries[qsizetype(which) % entries.size()].id;
            return intend([&] { must(world.store->deleteEntries({id})); });
        }
        case 5: {
            QList<ClientEntryId> ids;
            for (const Entry &entry : entries)
                ids.append(entry.id);
            return intend([&] { must(world.store->deleteEntries(ids.mid(qsizetype(which) % ids.size()))); });
        }
        case 6: return redo();
        default: return undo();
        }
    }

    /// Ends the attempt that is under way, or begins one.
    void bySender(int how)
    {
        if (m_leases.isEmpty()) {
            m_leases = must(world.journal->lease(1 + how % 3, AttemptTrigger::NewOperation)).leases;
            return;
        }
        const Lease lease = m_leases.takeFirst();
        SyncJournal &journal = *world.journal;
        switch (how) {
        case 0: must(journal.recordUncharged(lease, attemptEnd(AttemptResult::NotReachable))); break;
        case 1: must(journal.recordRetry(lease, attemptEnd(AttemptResult::NotNow), wait)); break;
        case 3: server.execute(lease.operation); [[fallthrough]]; // the reply is lost
        case 2:
            must(journal.recordRetry(lease, attemptEnd(AttemptResult::Unknown, clientcode::noReply), wait));
            break;
        case 4:
            if (!server.executed(lease.operation)) {
                must(journal.recordRefused(lease, attemptEnd(AttemptResult::Refused, refusal)));
                break;
            }
            [[fallthrough]];
        default: confirm(lease);
        }
        world.clock.advance(wait / 2);
    }

    /// Until the server has all.
    void drain()
    {
        for (;;) {
            must(world.store->retryRefused(refusal));
            must(world.journal->clearWaits());
            if (m_leases.isEmpty())
                m_leases = must(world.journal->lease(6, AttemptTrigger::Manual)).leases;
            if (m_leases.isEmpty())
                return;
            const Lease lease = m_leases.takeFirst();
            confirm(lease);
        }
    }

    void undo() { takeBack(m_undo, m_redo, &AccountStore::undo); }
    void redo() { takeBack(m_redo, m_undo, &AccountStore::redo); }
    bool canUndo() const { return world.store->undoState().undo.has_value(); }

    Values shown() const
    {
        Values values;
        for (const Entry &entry : must(world.store->entriesAfter({}, {}, 1000)))
            values.push_back(entry.fields.value.thousandths());
        std::sort(values.begin(), values.end());
        return values;
    }

    StoreWorld world;
    PlainServer server;

private:
    /// Nobody else writes: everything fits.
    void confirm(const Lease &lease)
    {
        const PlainServer::Reply reply = server.execute(lease.operation);
        RC_ASSERT(reply.accepted);
        world.confirm(lease, reply.entry);
    }

    template<typename Work>
    void intend(const Work &work)
    {
        m_undo.push_back(shown());
        m_redo.clear();
        work();
    }

    void takeBack(std::vector<Values> &from, std::vector<Values> &to, Result<void> (AccountStore::*step)())
    {
        const Values before = shown();
        const auto done = (world.store.get()->*step)();
        if (from.empty()) {
            RC_ASSERT(!done.ok() && shown() == before);
            return;
        }
        RC_ASSERT(done.ok());
        RC_ASSERT(shown() == from.back());
        from.pop_back();
        to.push_back(before);
    }

    static constexpr std::chrono::seconds wait{10};
    const QString refusal = QStringLiteral("VALIDATION_FAILED");

    QList<Lease> m_leases;
    qint64 m_value = 10;
    std::vector<Values> m_undo;
    std::vector<Values> m_redo;
};

using Steps = std::vector<std::pair<int, int>>;

} // namespace

/// Random intents, undone and done again, against what a plain stack of states says.
class TestUndoProperties : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void nothingSentIsNothingLeft();
    void whateverTheSenderDoes();
};

void TestUndoProperties::nothingSentIsNothingLeft()
{
    const bool holds = rc::check("what was never sent leaves nothing behind", [] {
        Play play;
        const auto read = [&play] { return must(play.world.store->entriesAfter({}, {}, 1000)); };
        const QList<Entry> beginning = read();
        for (const auto &[what, which] :
             *gen::container<Steps>(gen::pair(gen::inRange(0, 10), gen::inRange(0, 50))))
            play.byPerson(what, size_t(which));
        const Values end = play.shown();
        int undone = 0;
        for (; play.canUndo(); ++undone)
            play.undo();
        RC_ASSERT(read().size() == beginning.size());
        for (const Entry &entry : beginning)
            RC_ASSERT(must(play.world.store->entry(entry.id)) == entry);
        RC_ASSERT(must(play.world.journal->lease(6, AttemptTrigger::Manual)).leases.isEmpty());
        for (; undone > 0; --undone)
            play.redo();
        RC_ASSERT(play.shown() == end);
        RC_ASSERT(play.world.audited().toStdString() == "");
    });
    QVERIFY(holds);
}

void TestUndoProperties::whateverTheSenderDoes()
{
    const bool holds = rc::check("undo and redo lead to what was, and the server follows", [] {
        Play play;
        const Values beginning = play.shown();
        for (const auto &[what, which] :
             *gen::container<Steps>(gen::pair(gen::inRange(0, 18), gen::inRange(0, 50)))) {
            if (what < 10)
                play.byPerson(what, size_t(which));
            else
                play.bySender(which % 8);
            RC_ASSERT(play.world.audited().toStdString() == "");
        }
        if (*gen::arbitrary<bool>()) {
            play.drain();
            RC_ASSERT(play.server.live() == play.shown());
        }
        while (play.canUndo()) {
            play.undo();
            play.drain();
        }
        RC_ASSERT(play.shown() == beginning);
        RC_ASSERT(play.server.live() == beginning);
        RC_ASSERT(play.world.audited().toStdString() == "");
    });
    QVERIFY(holds);
}

DAYBOOK_TEST(TestUndoProperties)

} // namespace daybook::tst_undoproperties

#include "tst_undoproperties.moc"
