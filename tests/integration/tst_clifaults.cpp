#include "tests/integration/systemfixture.h"
#include "tests/support/testing.h"

namespace daybook::tst_clifaults {

/// The network lab of the real command line, before the real server: every conversation ends with the store
/// verified.
class TestFaults : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void aCutReplyIsReplayed();
    void aStaleVersionIsMergedSilently();
    void aDeletionOfAStaleVersionIsDecided();
    void aMixOfFaultsLosesAndDoublesNothing();
    void hitsAreTold();
    void aRefusedChangeIsRetried();
    void aRefusedChangeIsDiscarded();
    void whatMayHaveArrivedIsAskedForBeforeItIsDiscarded();
    void aRefusedChangeIsSentAsNew();
    void figuresAndReportTellNothingOfThePerson();

private:
    bool edited(const QString &id, const QString &value) const
    {
        return m->here.cli({QStringLiteral("edit"), id, QStringLiteral("--value"), value}).exitCode == 0;
    }

    std::unique_ptr<SignedIn> m;
};

namespace {

QStringList fault(const QByteArray &text) { return {QStringLiteral("--fault"), QString::fromLatin1(text)}; }

} // namespace

void TestFaults::init()
{
    m = std::make_unique<SignedIn>();
    QVERIFY(m->ready());
}

void TestFaults::cleanup()
{
    const ProgramEnd verified = m->here.cli({QStringLiteral("verify")});
    QVERIFY2(verified.exitCode == 0, verified.description());
    m.reset();
}

void TestFaults::aCutReplyIsReplayed()
{
    const QString id = m->addedId(QStringLiteral("1"));
    QCOMPARE(m->sync(fault("cut-reply")).exitCode, 3);
    QCOMPARE(m->stateOf(id), QStringLiteral("awaiting_confirmation"));
    QCOMPARE(m->serverEntries().size(), 1); // the server acted
    QCOMPARE(field(attemptsOf(m->operationsOf(id), 0).first(), "result"), QStringLiteral("unexpected"));
    QCOMPARE(m->sync().exitCode, 0);
    const QJsonArray attempts = attemptsOf(m->operationsOf(id), 0);
    QVERIFY(attempts.last().toObject().value(QLatin1String("replayed")).toBool());
    QCOMPARE(m->serverEntries().size(), 1);
}

/// The server keeps its 412 as the answer to that operation, so what the person wants goes out as another.
void TestFaults::aStaleVersionIsMergedSilently()
{
    const QString id = m->addedId(QStringLiteral("1"));
    QCOMPARE(m->sync().exitCode, 0);
    QVERIFY(edited(id, QStringLiteral("2")));
    const ProgramEnd end = m->sync(fault("status=412") << QStringLiteral("--json"));
    QVERIFY2(end.exitCode == 0, end.description());
    QCOMPARE(end.json().value(QLatin1String("faultHits")).toArray().size(), 1);
    QCOMPARE(m->stateOf(id), QStringLiteral("synced"));
    const QHash<QString, SignedIn::ServerEntry> expected = {{id, {2000, 2, false}}};
    QCOMPARE(m->serverEntries(), expected);
    const QJsonArray operations = m->operationsOf(id);
    QCOMPARE(operations.size(), 3);
    QCOMPARE(field(operations[1], "state"), QStringLiteral("superseded"));
    QCOMPARE(field(operations[1], "supersededBy"), field(operations[2], "operationId"));
    const QJsonObject refused = attemptsOf(operations, 1).first().toObject();
    QCOMPARE(refused.value(QLatin1String("httpStatus")).toInt(), 412);
    QCOMPARE(field(operations[2], "state"), QStringLiteral("done"));
}

void TestFaults::aDeletionOfAStaleVersionIsDecided()
{
    const QString id = m->addedId(QStringLiteral("1"));
    QCOMPARE(m->sync().exitCode, 0);
    QCOMPARE(m->here.cli({QStringLiteral("delete"), id}).exitCode, 0);
    QCOMPARE(m->sync(fault("status=412")).exitCode, 4);
    QCOMPARE(field(m->operationsOf(id)[1], "state"), QStringLiteral("conflict"));
    const ProgramEnd resent = m->here.cli({QStringLiteral("resend"), id});
    QVERIFY2(resent.exitCode == 0, resent.description());
    QCOMPARE(m->sync().exitCode, 0);
    QVERIFY(m->serverEntries().value(id).deleted);
    QCOMPARE(m->serverEntries().value(id).version, 2);
}

void TestFaults::aMixOfFaultsLosesAndDoublesNothing()
{
    QHash<QString, SignedIn::ServerEntry> expected;
    for (int i = 1; i <= 8; ++i)
        expected.insert(m->addedId(QString::number(i)), {i * 1000, 1, false});
    for (int seed = 1; seed <= 4; ++seed) {
        const ProgramEnd end = m->sync(fault(QByteArray("mix,seed=").append(QByteArray::number(seed))));
        QVERIFY2(end.exitCode == 0 || end.exitCode == 3, end.description());
    }
    QCOMPARE(m->sync().exitCode, 0);
    QCOMPARE(m->serverEntries(), expected);
}

void TestFaults::hitsAreTold()
{
    const QString id = m->addedId(QStringLiteral("1"));
    const ProgramEnd lost = m->sync(fault("lose-reply,times=1") << QStringLiteral("--json"));
    const QString operation = field(m->operationsOf(id)[0], "operationId");
    QVERIFY2(lost.errors.contains("fault: lose-reply hit POST /v1/entries, operation " +
                                  operation.toLatin1() + "\n"),
             lost.description());
    const QJsonArray hits = lost.json().value(QLatin1String("faultHits")).toArray();
    QCOMPARE(hits.size(), 1);
    QCOMPARE(field(hits[0], "fault"), QStringLiteral("lose-reply"));
    QCOMPARE(field(hits[0], "request"), QStringLiteral("POST /v1/entries"));
    QCOMPARE(field(hits[0], "operationId"), operation);
    QVERIFY(!field(hits[0], "at").isEmpty());

    const ProgramEnd synced = m->sync({QStringLiteral("--json")});
    QVERIFY(synced.json().value(QLatin1String("faultHits")).toArray().isEmpty());
    const QJsonValue difference = synced.json().value(QLatin1String("clockDifferenceSeconds"));
    QVERIFY2(difference.isDouble() && qAbs(difference.toDouble()) < 3, synced.description());
}

void TestFaults::aRefusedChangeIsRetried()
{
    const QString id = m->addedId(QStringLiteral("1"));
    QCOMPARE(m->here.cli({QStringLiteral("retry"), id}).exitCode, 0); // it is due already
    QCOMPARE(m->sync(fault("status=403")).exitCode, 4);
    const auto refused = [this](const char *cause) {
        return m->here
            .cli({QStringLiteral("list"), QStringLiteral("--show"), QStringLiteral("attention"),
                  QStringLiteral("--cause"), QString::fromLatin1(cause), QStringLiteral("--json")})
            .json()
            .value(QLatin1String("entries"))
            .toArray()
            .size();
    };
    QCOMPARE(refused("FORBIDDEN"), 1);
    QCOMPARE(refused("VALIDATION_FAILED"), 0);
    QCOMPARE(m->here.cli({QStringLiteral("retry"), id}).exitCode, 0);
    QCOMPARE(m->stateOf(id), QStringLiteral("waiting"));
    QCOMPARE(m->sync().exitCode, 0);
    QCOMPARE(m->operationsOf(id).size(), 1);
    QCOMPARE(attemptsOf(m->operationsOf(id), 0).size(), 2);
    QCOMPARE(m->serverEntries().size(), 1);
}

void TestFaults::aRefusedChangeIsDiscarded()
{
    const QString id = m->addedId(QStringLiteral("1"));
    QCOMPARE(m->sync().exitCode, 0);
    QVERIFY(edited(id, QStringLiteral("2")));
    QCOMPARE(m->sync(fault("status=422")).exitCode, 4);
    const ProgramEnd discarded = m->here.cli({QStringLiteral("discard"), id, QStringLiteral("--json")});
    QVERIFY2(discarded.exitCode == 0, discarded.description());
    QCOMPARE(discarded.json().value(QLatin1String("value")).toDouble(), 1.0);
    QCOMPARE(m->stateOf(id), QStringLiteral("synced"));
    QCOMPARE(m->sync().exitCode, 0);
    const QHash<QString, SignedIn::ServerEntry> expected = {{id, {1000, 1, false}}};
    QCOMPARE(m->serverEntries(), expected);
}

void TestFaults::whatMayHaveArrivedIsAskedForBeforeItIsDiscarded()
{
    const QString synced = m->addedId(QStringLiteral("1"));
    QCOMPARE(m->sync().exitCode, 0);
    QVERIFY(edited(synced, QStringLiteral("2")));
    const QString arrived = m->addedId(QStringLiteral("3"));
    QCOMPARE(m->sync(fault("lose-reply")).exitCode, 3);
    const QString lost = m->addedId(QStringLiteral("4"));
    QCOMPARE(m->sync(fault("lose-request")).exitCode, 3);
    for (const QString &id : {synced, arrived, lost})
        QCOMPARE(m->here.cli({QStringLiteral("discard"), id}).exitCode, 0);
    QVERIFY(m->operationsOf(synced).last().toObject().value(QLatin1String("givenUp")).toBool());
    QCOMPARE(m->sync().exitCode, 0);
    const QHash<QString, SignedIn::ServerEntry> expected = {{synced, {1000, 3, false}},
                                                            {arrived, {0, 2, true}}};
    QCOMPARE(m->serverEntries(), expected);
    QCOMPARE(m->stateOf(synced), QStringLiteral("synced"));
}

void TestFaults::aRefusedChangeIsSentAsNew()
{
    const QString id = m->addedId(QStringLiteral("1"));
    QCOMPARE(m->sync(fault("status=409")).exitCode, 4); // the id of the operation is spent, it says
    QCOMPARE(m->here.cli({QStringLiteral("resend"), id}).exitCode, 0);
    QCOMPARE(m->sync().exitCode, 0);
    const QJsonArray operations = m->operationsOf(id);
    QCOMPARE(operations.size(), 2);
    QCOMPARE(field(operations[0], "supersededBy"), field(operations[1], "operationId"));
    const QHash<QString, SignedIn::ServerEntry> expected = {{id, {1000, 1, false}}};
    QCOMPARE(m->serverEntries(), expected);
}

void TestFaults::figuresAndReportTellNothingOfThePerson()
{
    m->add(QStringLiteral("765432.125"),
           {QStringLiteral("--note"), QStringLiteral("unspeakable-note"), QStringLiteral("--category"),
            QStringLiteral("unspeakable-category")});
    m->sync(fault("lose-reply,times=1")); // which may try again before it ends
    QCOMPARE(m->sync().exitCode, 0);
    m->addedId(QStringLiteral("2"));
    QCOMPARE(m->sync(fault("status=422")).exitCode, 4);
    m->addedId(QStringLiteral("3"));

    const ProgramEnd figures = m->here.cli({QStringLiteral("metrics")});
    QVERIFY2(figures.exitCode == 0, figures.description());
    for (const char *line :
         {"offline_queue_depth{state=\"pending\"} 1\n", "offline_queue_depth{state=\"permanent_failed\"} 1\n",
          "offline_queue_depth{state=\"done\"} 1\n", "# TYPE offline_queue_oldest_age_seconds gauge\n",
          "offline_attempts_total{result=\"confirmed\"} 1\n",
          "offline_attempts_total{result=\"unknown\"} 1\n",
          "offline_permanent_failures_total{code=\"VALIDATION_FAILED\"} 1\n", "\noffline_replays_total 1\n",
          "\noffline_lease_recoveries_total 0\n", "\noffline_database_bytes "})
        QVERIFY2(figures.output.contains(line), line + ("\n" + figures.description()));

    const ProgramEnd report = m->here.cli({QStringLiteral("report")});
    QVERIFY2(report.exitCode == 0, report.description());
    for (const char *told : {"Daybook ", "SQLite 3.", "schema version: ", "accounts: 1\n",
                             "offline_queue_depth{state=\"pending\"} 1\n", "confirmed", "HTTP 201, replayed",
                             "of all accounts: entries: 3, operations: 3, attempts: 3, findings: 0\n"}) {
        QVERIFY2(report.output.contains(told), told + ("\n" + report.description()));
    }
    const QByteArray said = (figures.output + report.output).toLower();
    const QByteArray folder = m->path(QString()).toUtf8().toLower();
    for (const QByteArray &secret : {QByteArray("765432"), QByteArray("unspeakable"), QByteArray("127.0.0.1"),
                                     QByteArray("\"ana\""), QByteArray(" ana"), folder})
        QVERIFY2(!said.contains(secret), secret);
}

DAYBOOK_TEST(TestFaults)

} // namespace daybook::tst_clifaults

#include "tst_clifaults.moc"
