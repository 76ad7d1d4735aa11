#include "tests/integration/robustness/inprocesssystem.h"
#include "tests/support/testing.h"
#include "tests/sync/network/faultfixture.h"

namespace daybook::tst_faultconvergence {

using namespace std::chrono_literals;

namespace {

/// Sends \p request through the faults of \p lab to the server of \p system and waits for the response.
TransportReply sendThrough(FaultFixture &lab, InProcessSystem &system, TransportRequest request)
{
    request.timeout = 5ms; // An endless response lasts until the deadline.
    lab.send(request);
    for (size_t i = 0; i < lab.network.requestCount(); ++i) { // Includes the copies that a fault sends.
        if (lab.network.isInFlight(i))
            lab.network.respond(i, system.forward(lab.network.request(i)));
    }
    if (!QTest::qWaitFor([&] { return !lab.replies.isEmpty(); }, testTimeoutMs))
        qFatal("The faulty transport delivered no response.");
    return lab.replies.takeLast();
}

} // namespace

class TestFaultConvergence : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_seed = SeededServer::create(); }

    void clientAndServerAgreeAfterFault_data()
    {
        QTest::addColumn<Fault>("injected");
        QByteArrayList faults = {"lose-request",
                                 "lose-reply",
                                 "cut-reply",
                                 "endless-reply",
                                 "latency=1",
                                 "html",
                                 "mix",
                                 "status=409,retry-after=1",
                                 "duplicate",
                                 "late",
                                 "offline",
                                 "duplicate,on=receipts",
                                 "late,on=receipts",
                                 "lose-reply,on=receipts",
                                 "status=422,on=receipts"};
        for (int status = 400; status < 600; ++status)
            faults.append("status=" + QByteArray::number(status));
        for (const QByteArray &text : std::as_const(faults)) {
            if (const auto parsed = Fault::fromText(QString::fromLatin1(text + ",times=1")))
                QTest::newRow(text.constData()) << *parsed;
        }
    }

    void clientAndServerAgreeAfterFault()
    {
        QFETCH(const Fault, injected);
        InProcessSystem system(m_seed);
        EntryStore &store = *system.client.store;
        FaultFixture lab(QList<Fault>{});
        system.network = [&](const TransportRequest &request) { return sendThrough(lab, system, request); };
        const auto sync = [&](const QList<Fault> &faults) {
            lab.injector.setFaults(faults);
            system.start();
            system.run(20s);
        };
        // Discarding a rejected change shows the cached server state, which the fault must not have altered.
        const auto verifyConvergence = [&](const RecordId &id) {
            sync({injected});
            if (system.client.summary().unfinished() > 0) {
                QVERIFY(store.discardChange(id));
                sync({});
            }
            QCOMPARE(system.client.summary().unfinished(), 0);
            const auto entry = store.entry(id);
            const QString local = entry && !entry->deleted
                                      ? QString::number(storedValue(entry->fields).thousandths())
                                      : QString();
            const QString query = QStringLiteral("SELECT value FROM entries WHERE NOT deleted AND id = '%1'");
            QCOMPARE(local, queryEntries(system.server, query.arg(id.toString())));
            QVERIFY(system.client.passesIntegrityCheck());
        };
        const QList<RecordId> ids = system.client.addEntries(2);
        sync({});

        QVERIFY(store.remove({ids[0]}));
        verifyConvergence(ids[0]);

        const Entry original = store.entry(ids[1]).value();
        EntryFields edited = original.fields;
        edited.values = valuesInThousandths(71'000);
        QVERIFY(system.client.records().update({ids[1], original.fields, original.server->version, edited}));
        verifyConvergence(ids[1]);

        verifyConvergence(system.client.addEntries(1).first());

        // Discarding a create whose response was lost requests its receipt and then deletes the entry.
        const RecordId canceled = system.client.addEntries(1).first();
        lab.injector.setFaults({parseFault("lose-reply")});
        system.start();
        system.run(0ms);
        QVERIFY(store.discardChange(canceled));
        verifyConvergence(canceled);
    }

private:
    SeededServer m_seed;
};

DAYBOOK_TEST(TestFaultConvergence)

} // namespace daybook::tst_faultconvergence

#include "tst_faultconvergence.moc"
