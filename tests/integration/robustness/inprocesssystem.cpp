#include "tests/integration/robustness/inprocesssystem.h"

#include "sync/server/common/response.h"

namespace daybook {

namespace {

constexpr int mostAtOnce = 10'000;

/// All that must be the same on every attempt.
bool isSame(const TransportRequest &one, const TransportRequest &other)
{
    return one.method == other.method && one.url == other.url && one.body == other.body &&
           headerOf(one, "If-Match") == headerOf(other, "If-Match");
}

} // namespace

KnownPerson KnownPerson::signedUp()
{
    ServiceFixture server;
    server.start();
    Person person = signUp(server, QStringLiteral("ann"));
    server.stop();
    person.accountId = "acc"; // as SyncWorld has it
    server.write(QStringLiteral("UPDATE accounts SET account_id = 'acc'"));
    return {server.databaseBytes(), person};
}

WholeSystem::WholeSystem(const KnownPerson &known, const QString &serverOrigin)
    : client(serverOrigin),
      server(known.database)
{
    client.tokens->tokens = {QString::fromLatin1(known.person.accessToken),
                             QString::fromLatin1(known.person.refreshToken)};
    client.answerChanges = [this](const TransportRequest &request) { return network(request); };
    server.start();
}

TransportReply WholeSystem::ask(const TransportRequest &request)
{
    const QByteArray target = request.url.toEncoded(QUrl::RemoveScheme | QUrl::RemoveAuthority);
    const ServerReply answer =
        server.ask({request.method, target, request.headers, request.body, QStringLiteral("127.0.0.1")});
    TransportReply reply;
    reply.end = TransportReply::End::Complete;
    reply.status = answer.status;
    reply.headers = answer.headers;
    reply.headers.emplaceBack(header::protocol, protocolVersion);
    reply.headers.emplaceBack("Date", httpDate(server.clock.now()));
    if (!answer.contentType.isEmpty())
        reply.headers.emplaceBack("Content-Type", answer.contentType);
    reply.body = answer.body;
    return reply;
}

void WholeSystem::start()
{
    m_underWay.clear();
    m_carried = 0;
    client.start();
    carry();
}

void WholeSystem::run(Milliseconds length)
{
    const Instant end = client.clock.now() + length;
    carry();
    for (auto next = nextEventAt(); next && *next <= end; next = nextEventAt()) {
        pass(*next - client.clock.now());
        if (!deliver())
            client.wakeup->fire();
        carry();
    }
    pass(end - client.clock.now());
}

void WholeSystem::sleep(Milliseconds length)
{
    if (length > Milliseconds(0))
        m_atOnce = 0;
    client.clock.advance(length);
    server.clock.advance(length);
}

/// Takes whatever the client has sent and not taken back.
void WholeSystem::carry()
{
    while (carrySession() || client.answerReading()) {
    }
    std::erase_if(m_underWay, [this](const auto &due) { return !client.transport->isOpen(due.first); });
    for (; m_carried < client.transport->count(); ++m_carried)
        take(m_carried);
    client.checkWakeup();
}

bool WholeSystem::carrySession()
{
    client.askSession();
    bool answered = false;
    for (size_t i = 0; i < client.sessionTransport->count(); ++i) {
        if (!client.sessionTransport->isOpen(i))
            continue;
        client.sessionTransport->answer(i, network(client.sessionTransport->request(i)));
        answered = true;
    }
    return answered;
}

void WholeSystem::take(size_t request)
{
    if (++m_atOnce > mostAtOnce)
        qFatal("a busy loop: no time passes between requests");
    Exchange exchange{client.transport->request(request), client.clock.now(), ++m_number};
    for (const auto &[other, due] : m_underWay) {
        if (m_exchanges[due.exchange].key() == exchange.key())
            m_complaints += QStringLiteral("under way twice: ") + QString::fromLatin1(exchange.key());
    }
    TransportReply reply = network(exchange.request);
    const Milliseconds deadline = exchange.request.deadline;
    if (delay > deadline)
        reply = lateReply();
    m_underWay[request] = {exchange.sentAt + std::min(delay, deadline), m_exchanges.size(), reply};
    m_exchanges.push_back(std::move(exchange));
}

/// The reply that is due, if one is.
bool WholeSystem::deliver()
{
    const auto first =
        std::min_element(m_underWay.begin(), m_underWay.end(),
                         [](const auto &a, const auto &b) { return a.second.at < b.second.at; });
    if (first == m_underWay.end() || first->second.at > client.clock.now())
        return false;
    const auto arrived = m_underWay.extract(first);
    Exchange &exchange = m_exchanges[arrived.mapped().exchange];
    exchange.reply = arrived.mapped().reply;
    exchange.answeredAt = client.clock.now();
    exchange.answeredNumber = ++m_number;
    client.transport->answer(arrived.key(), arrived.mapped().reply);
    return true;
}

void WholeSystem::pass(Milliseconds length)
{
    sleep(length);
    client.wakeup->letPass(length);
}

std::optional<Instant> WholeSystem::nextEventAt() const
{
    std::optional<Instant> next;
    if (const auto pending = client.wakeup->pending())
        next = client.clock.now() + *pending;
    for (const auto &[request, due] : m_underWay) {
        const Instant at = std::max(due.at, client.clock.now()); // what slept is late
        next = next ? std::min(*next, at) : at;
    }
    return next;
}

qsizetype WholeSystem::sentCount(const QByteArray &key) const
{
    return std::count_if(m_exchanges.begin(), m_exchanges.end(),
                         [&key](const Exchange &exchange) { return exchange.key() == key; });
}

QStringList WholeSystem::complaints() const
{
    QStringList complaints = m_complaints + complaintsAboutRequests() + complaintsAboutEntries();
    if (!client.isSound())
        complaints += QStringLiteral("the client's store is not sound");
    // Each version was made by an operation; one that was executed twice would have made two.
    const QString executed =
        server.read(QStringLiteral("SELECT count(DISTINCT client_entry_id || ' ' || resource_version) "
                                   "FROM idempotency_records WHERE response_status < 300"));
    const QString versions = server.read(QStringLiteral("SELECT ifnull(sum(version), 0) FROM entries"));
    if (executed != versions)
        complaints += QStringLiteral("%1 operations made %2 versions").arg(executed, versions);
    return complaints;
}

QStringList WholeSystem::complaintsAboutRequests() const
{
    QStringList complaints;
    QHash<QByteArray, const TransportRequest *> first;
    for (const Exchange &exchange : m_exchanges) {
        const TransportRequest *&known = first[exchange.key()];
        if (!known)
            known = &exchange.request;
        else if (!isSame(*known, exchange.request))
            complaints += QStringLiteral("not the same again: ") + QString::fromLatin1(exchange.key());
    }
    return complaints;
}

QStringList WholeSystem::complaintsAboutEntries() const
{
    QStringList shown;
    const QList<Entry> entries = client.store->entriesAfter({}, {}, 1'000'000).value();
    for (const Entry &entry : entries) {
        if (entry.sync.state == SyncState::Synced)
            shown += QStringLiteral("%1 %2 %3")
                         .arg(entry.id.toString())
                         .arg(entry.server->version)
                         .arg(entry.fields.value.thousandths());
    }
    const QStringList stored = server
                                   .read(QStringLiteral("SELECT client_entry_id, version, value FROM entries "
                                                        "WHERE NOT deleted"))
                                   .split(QStringLiteral("; "));
    QStringList complaints;
    const QSet<QString> onServer(stored.begin(), stored.end());
    for (const QString &entry : shown) {
        if (!onServer.contains(entry))
            complaints += QStringLiteral("shown, but not on the server: ") + entry;
    }
    return complaints;
}

} // namespace daybook
