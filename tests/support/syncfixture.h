#pragma once

#include "models/store/entrystore.h"
#include "sync/client/syncworker.h"
#include "sync/sql/connection.h"
#include "sync/sql/statement.h"
#include "sync/sql/transaction.h"
#include "sync/store/accountrepository.h"
#include "sync/store/integrity/integritycheck.h"
#include "tests/support/fakeclock.h"
#include "tests/support/fakeserver.h"
#include "tests/support/faketimer.h"
#include "tests/support/memorytokenstore.h"

#include <QTemporaryDir>
#include <QUrlQuery>

#include <algorithm>

namespace daybook {

/// One account with a real store, a sync worker in the test's own thread, and time and network in the test's
/// hands.
class SyncWorld
{
public:
    using Reply = std::function<TransportReply(const TransportRequest &)>;

    FakeClock clock;
    SeededRandom random{7};
    FakeServer server;
    std::shared_ptr<MemoryTokenStore::Place> tokens = std::make_shared<MemoryTokenStore::Place>();
    /// What answers requests on entries, on the session, and for changes.
    Reply answerEntries = [this](const TransportRequest &request) { return server.entries(request); };
    Reply answerSession = [this](const TransportRequest &request) { return server.refresh(request); };
    Reply answerChanges = [this](const TransportRequest &request) { return server.changes(request); };

    explicit SyncWorld(const QString &serverOrigin = QStringLiteral("https://sync.example"))
    {
        tokens->tokens = {QStringLiteral("token-1"), QStringLiteral("refresh-1")};
        const auto connection = Connection::open(path()).value();
        auto transaction = Transaction::begin(*connection).value();
        Account ann;
        ann.serverOrigin = serverOrigin;
        ann.serverAccountId = QStringLiteral("acc");
        ann.username = QStringLiteral("ann");
        ann.signedIn = true;
        m_account = AccountRepository(*connection).signIn(transaction, ann).value().id;
        if (!transaction.commit())
            qFatal("the account cannot be made");
        store = AccountStore::open(path(), m_account, clock, random).value();
    }

    QString path() const { return m_folder.filePath(QStringLiteral("daybook.sqlite")); }

    QList<ClientEntryId> add(int count)
    {
        QList<ClientEntryId> ids;
        for (int i = 0; i < count; ++i) {
            EntryFields fields;
            fields.value = DecimalValue::fromThousandths(1000 * (i + 1)).value();
            fields.recordedAt.instant = clock.now();
            ids.append(store->addEntry(fields).value());
        }
        return ids;
    }

    /// Makes the worker, as after a start of the program; the one before ends.
    void start()
    {
        auto network = std::make_unique<FakeTransport>();
        auto sessionNetwork = std::make_unique<FakeTransport>();
        transport = network.get();
        sessionTransport = sessionNetwork.get();
        start(std::move(network), std::move(sessionNetwork));
    }

    /// On a network of the test's own.
    void start(std::unique_ptr<Transport> network, std::unique_ptr<Transport> sessionNetwork)
    {
        worker.reset();
        auto workerWakeup = std::make_unique<FakeWakeup>();
        auto sessionWakeup = std::make_unique<FakeWakeup>();
        wakeup = workerWakeup.get();
        m_sessionWakeup = sessionWakeup.get();
        auto pullNetwork = std::make_unique<FakeTransport>();
        pullTransport = pullNetwork.get();
        const QString owner = QStringLiteral("owner-%1").arg(++m_starts);
        worker = std::make_unique<SyncWorker>(SyncWorker::Parts{
            SyncJournal::open(path(), m_account, owner, clock, random).value(), std::move(network),
            std::move(sessionNetwork), std::move(pullNetwork), std::make_unique<MemoryTokenStore>(tokens),
            std::move(workerWakeup), std::move(sessionWakeup), clock, random, hold});
        QObject::connect(worker.get(), &SyncWorker::factsChanged, worker.get(),
                         [this](const SyncFacts &now) { facts = now; });
        QObject::connect(worker.get(), &SyncWorker::idle, worker.get(), [this] { ++idleCount; });
        worker->start();
        askSession();
    }

    /// Lets the session do what it does without time passing.
    void askSession()
    {
        while (m_sessionWakeup->pending() == Milliseconds(0))
            m_sessionWakeup->fire();
    }

    /// Answers all requests until none is left but one that waits for changes; no time passes.
    void serve()
    {
        do {
            askSession();
            answerOpen(*transport, answerEntries);
            answerOpen(*sessionTransport, answerSession);
            answerReading();
        } while (transport->openCount() + sessionTransport->openCount() > 0 || isReading() ||
                 m_sessionWakeup->pending() == Milliseconds(0));
        checkWakeup();
    }

    /// Answers a question for changes, unless the answer is held back.
    bool answerReading()
    {
        const bool isToAnswer = isReading();
        if (isToAnswer)
            pullTransport->answerLast(answerChanges(pullTransport->last()));
        return isToAnswer;
    }
    /// A question for changes is under way that the server is to answer at once.
    bool isReading() const { return pullTransport->openCount() > 0 && !isHeld(pullTransport->last()); }
    static bool isHeld(const TransportRequest &request)
    {
        return !QUrlQuery(request.url).queryItemValue(QStringLiteral("wait")).startsWith(QLatin1Char('0'));
    }

    /// Lets time pass, served and woken as scheduled.
    void run(Milliseconds length)
    {
        const Instant end = clock.now() + length;
        for (serve(); wakeup->pending() && clock.now() + *wakeup->pending() <= end; serve()) {
            clock.advance(*wakeup->pending());
            wakeup->fire();
        }
        const Milliseconds rest = std::max(end - clock.now(), Milliseconds(0));
        clock.advance(rest);
        wakeup->letPass(rest);
    }

    /// A queue that could be sent owns a wake-up, a minute away at most.
    void checkWakeup() const
    {
        const auto pending = wakeup->pending();
        if (pending && *pending <= std::chrono::minutes(1))
            return;
        const bool waitsForPerson = facts.connection == SyncFacts::Connection::SignInNeeded ||
                                    facts.connection == SyncFacts::Connection::Paused ||
                                    facts.connection == SyncFacts::Connection::WorkingOffline;
        const QString sendable =
            QStringLiteral("SELECT count(*) FROM offline_operations WHERE account_id = ? "
                           "AND state <= 2 AND is_head = 1");
        const auto waiting = selectFirst(*Connection::open(path()).value(), sendable, readNumber, m_account);
        QVERIFY2(waitsForPerson || waiting.value() == 0, "nothing wakes a queue that is not empty");
    }

    SyncState badge(const ClientEntryId &id) const { return store->entry(id).value().sync.state; }
    QueueSummary summary() const { return store->queueSummary().value(); }
    Operation operation(const ClientEntryId &id) const { return store->operations(id).value().last(); }
    QList<Attempt> attempts(const ClientEntryId &id) const
    {
        return store->attempts(operation(id).id).value();
    }
    int highestOpenCount() const { return m_highestOpenCount; }
    QByteArray key(size_t request) const
    {
        return headerOf(transport->request(request), header::idempotencyKey);
    }
    /// How many requests bore the operation id of this entry's operation.
    int sentCount(const ClientEntryId &id) const
    {
        int sent = 0;
        for (size_t i = 0; i < transport->count(); ++i)
            sent += key(i) == operation(id).id.toString().toLatin1() ? 1 : 0;
        return sent;
    }
    bool isSound() const
    {
        const AuditReport report = audit(*Connection::open(path()).value()).value();
        for (const Finding &finding : report.findings)
            qWarning() << finding.invariant << finding.detail;
        return report.clean();
    }

    std::unique_ptr<AccountStore> store;
    std::unique_ptr<SyncWorker> worker;
    FakeTransport *transport = nullptr;
    FakeTransport *sessionTransport = nullptr;
    FakeTransport *pullTransport = nullptr;
    std::chrono::seconds hold{30}; ///< of the next start()
    FakeWakeup *wakeup = nullptr;
    SyncFacts facts;
    int idleCount = 0;

private:
    void answerOpen(FakeTransport &network, const Reply &reply)
    {
        m_highestOpenCount = std::max(m_highestOpenCount, static_cast<int>(transport->openCount()));
        for (size_t i = 0; i < network.count(); ++i) {
            if (network.isOpen(i))
                network.answer(i, reply(network.request(i)));
        }
    }

    QTemporaryDir m_folder;
    AccountId m_account;
    FakeWakeup *m_sessionWakeup = nullptr;
    int m_starts = 0;
    int m_highestOpenCount = 0;
};

} // namespace daybook
