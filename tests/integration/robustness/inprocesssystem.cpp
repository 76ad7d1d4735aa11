#include "tests/integration/robustness/inprocesssystem.h"

#include "app/server/common/response.h"
#include "tests/support/storefixture.h"

namespace daybook {

namespace {

constexpr int maxRequestsPerTick = 10'000;

/// Compares the parts of a request that must be identical in every attempt.
bool isSameRequest(const TransportRequest &lhs, const TransportRequest &rhs)
{
    return lhs.method == rhs.method && lhs.url == rhs.url && lhs.body == rhs.body &&
           headerValue(lhs, "If-Match") == headerValue(rhs, "If-Match");
}

} // namespace

SeededServer SeededServer::create()
{
    server::ServiceFixture server;
    server.start();
    server::TestAccount user = server::signUp(server, QStringLiteral("ann"));
    server.stop();
    user.accountId = "acc"; // The id that the client fixture uses.
    server.executeSql(QStringLiteral("UPDATE accounts SET account_id = 'acc'"));
    return {server.databaseBytes(), user};
}

QString queryEntries(const server::ServiceFixture &server, const QString &sql)
{
    return server.querySql(
        QStringLiteral(
            "WITH entries AS (SELECT lower(format('%s-%s-%s-%s-%s', substr(hex, 1, 8), substr(hex, 9, 4), "
            "substr(hex, 13, 4), substr(hex, 17, 4), substr(hex, 21))) AS id, version, deleted, "
            "CAST(round(1000 * ifnull(fields ->> '$.values.value.number', 0)) AS INTEGER) AS value, "
            "fields ->> 'time' AS recorded_at, ifnull(fields ->> 'note', '') AS note "
            "FROM (SELECT hex(record_id) AS hex, * FROM records WHERE collection = 'entries')) ") +
        sql);
}

InProcessSystem::InProcessSystem(const SeededServer &seed, const QString &serverOrigin, const Schema &schema)
    : client(serverOrigin, schema),
      server(seed.database)
{
    client.tokens->tokens = {QString::fromLatin1(seed.user.accessToken),
                             QString::fromLatin1(seed.user.refreshToken)};
    client.changesHandler = [this](const TransportRequest &request) { return network(request); };
    server.start();
}

TransportReply InProcessSystem::forward(const TransportRequest &request)
{
    const QByteArray target = request.url.toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority);
    const server::ServerResponse response =
        server.send({request.method, target, request.headers, request.body, QStringLiteral("127.0.0.1")});
    TransportReply reply;
    reply.completion = TransportReply::Completion::Complete;
    reply.status = response.status;
    reply.headers = response.headers;
    reply.headers.emplaceBack(header::protocol, protocolVersion);
    reply.headers.emplaceBack("Date", server::httpDate(server.clock.now()));
    if (!response.contentType.isEmpty())
        reply.headers.emplaceBack("Content-Type", response.contentType);
    reply.body = response.body;
    return reply;
}

void InProcessSystem::start()
{
    m_inFlight.clear();
    m_processedCount = 0;
    client.start();
    processRequests();
}

void InProcessSystem::run(Milliseconds length)
{
    const Instant end = client.clock.now() + length;
    processRequests();
    for (auto next = nextEventAt(); next && *next <= end; next = nextEventAt()) {
        advanceTime(*next - client.clock.now());
        if (!deliverDueResponse())
            client.timer->fire();
        processRequests();
    }
    advanceTime(end - client.clock.now());
}

void InProcessSystem::sleep(Milliseconds length)
{
    if (length > Milliseconds(0))
        m_requestsSinceTick = 0;
    client.clock.advance(length);
    server.clock.advance(length);
}

/// Processes the client's new requests and drops those that it has aborted.
void InProcessSystem::processRequests()
{
    while (processSessionRequests() || client.respondToPull()) {
    }
    std::erase_if(m_inFlight,
                  [this](const auto &pending) { return !client.transport->isInFlight(pending.first); });
    for (; m_processedCount < client.transport->requestCount(); ++m_processedCount)
        startExchange(m_processedCount);
    client.verifyTimerIsScheduled();
}

bool InProcessSystem::processSessionRequests()
{
    client.processSessionTimer();
    bool hasResponded = false;
    for (size_t i = 0; i < client.sessionTransport->requestCount(); ++i) {
        if (!client.sessionTransport->isInFlight(i))
            continue;
        client.sessionTransport->respond(i, network(client.sessionTransport->request(i)));
        hasResponded = true;
    }
    return hasResponded;
}

void InProcessSystem::startExchange(size_t request)
{
    if (++m_requestsSinceTick > maxRequestsPerTick)
        qFatal("Busy loop: the client sends requests without any time passing.");
    Exchange exchange{client.transport->request(request), client.clock.now(), ++m_sequence};
    for (const auto &[other, pending] : m_inFlight) {
        if (m_exchanges[pending.exchange].key() == exchange.key())
            m_violations += QStringLiteral("In flight twice: ") + QString::fromLatin1(exchange.key());
    }
    TransportReply reply = network(exchange.request);
    const Milliseconds deadline = exchange.request.timeout;
    if (delay > deadline)
        reply = timeoutReply();
    m_inFlight[request] = {exchange.sentAt + std::min(delay, deadline), m_exchanges.size(), reply};
    m_exchanges.push_back(std::move(exchange));
}

/// Delivers the earliest response that is due. Returns false if there is none.
bool InProcessSystem::deliverDueResponse()
{
    const auto first =
        std::min_element(m_inFlight.begin(), m_inFlight.end(),
                         [](const auto &a, const auto &b) { return a.second.at < b.second.at; });
    if (first == m_inFlight.end() || first->second.at > client.clock.now())
        return false;
    const auto node = m_inFlight.extract(first);
    Exchange &exchange = m_exchanges[node.mapped().exchange];
    exchange.reply = node.mapped().reply;
    exchange.respondedAt = client.clock.now();
    exchange.responseSequence = ++m_sequence;
    client.transport->respond(node.key(), node.mapped().reply);
    return true;
}

void InProcessSystem::advanceTime(Milliseconds length)
{
    sleep(length);
    client.timer->advance(length);
}

std::optional<Instant> InProcessSystem::nextEventAt() const
{
    std::optional<Instant> nextEventTime;
    if (const auto pending = client.timer->remainingTime())
        nextEventTime = client.clock.now() + *pending;
    for (const auto &[request, pending] : m_inFlight) {
        // A response can be overdue after sleep().
        const Instant at = std::max(pending.at, client.clock.now());
        nextEventTime = nextEventTime ? std::min(*nextEventTime, at) : at;
    }
    return nextEventTime;
}

qsizetype InProcessSystem::sentCount(const QByteArray &key) const
{
    return std::count_if(m_exchanges.begin(), m_exchanges.end(),
                         [&key](const Exchange &exchange) { return exchange.key() == key; });
}

QStringList InProcessSystem::violations() const
{
    QStringList violations = m_violations + requestViolations() + entryViolations();
    if (!client.passesIntegrityCheck())
        violations += QStringLiteral("The client's database fails its integrity check");
    // Each operation creates one version, so a duplicate execution would create an extra version.
    const QString executedCount =
        server.querySql(QStringLiteral("SELECT count(DISTINCT hex(record_id) || ' ' || record_version) "
                                       "FROM idempotency_records WHERE response_status < 300"));
    const QString versions = server.querySql(QStringLiteral("SELECT ifnull(sum(version), 0) FROM records"));
    if (executedCount != versions)
        violations += QStringLiteral("%1 operations created %2 versions").arg(executedCount, versions);
    return violations;
}

QStringList InProcessSystem::requestViolations() const
{
    QStringList violations;
    QHash<QByteArray, const TransportRequest *> first;
    for (const Exchange &exchange : m_exchanges) {
        if (exchange.request.url.path() == QLatin1StringView(path::receipts))
            continue; // A cancellation has the key of its operation, but is not a retry.
        const TransportRequest *&firstRequest = first[exchange.key()];
        if (!firstRequest)
            firstRequest = &exchange.request;
        else if (!isSameRequest(*firstRequest, exchange.request))
            violations += QStringLiteral("Retry differs from the first request: ") +
                          QString::fromLatin1(exchange.key());
    }
    return violations;
}

QStringList InProcessSystem::entryViolations() const
{
    QStringList syncedRows;
    const QList<Entry> entries = allEntries(*client.store);
    for (const Entry &entry : entries) {
        if (entry.sync.state == SyncState::Synced)
            syncedRows += QStringLiteral("%1 %2 %3")
                              .arg(entry.id.toString())
                              .arg(entry.server->version)
                              .arg(storedValue(entry.fields).thousandths());
    }
    const QStringList serverRows =
        queryEntries(server, QStringLiteral("SELECT id, version, value FROM entries WHERE NOT deleted"))
            .split(QStringLiteral("; "));
    QStringList violations;
    const QSet<QString> serverState(serverRows.begin(), serverRows.end());
    for (const QString &entry : syncedRows) {
        if (!serverState.contains(entry))
            violations += QStringLiteral("Synced, but not on the server: ") + entry;
    }
    return violations;
}

} // namespace daybook
