#include "sync/server/webhooks/webhookdispatcher.h"

#include "sync/core/logging.h"
#include "sync/protocol/endpoints.h"
#include "sync/server/common/crypto.h"

#include <algorithm>

namespace daybook {
namespace {

using std::chrono::steady_clock;

constexpr int postsAtOnce = 16; ///< requests to one receiver
constexpr Milliseconds lookInterval(250);
constexpr std::chrono::seconds countInterval(10);
constexpr std::chrono::hours longestEventRest(1);
constexpr std::chrono::minutes longestReceiverRest(5);
constexpr std::chrono::hours longestRetryAfter(24);

} // namespace

WebhookDelivery::WebhookDelivery(Storage &storage, const Clock &clock, Metrics &metrics,
                                 Poster::Options options)
    : m_storage(storage),
      m_clock(clock),
      m_metrics(metrics),
      m_patience(options.patience),
      m_poster(options),
      m_thread([this](const std::stop_token &stopped) { run(stopped); })
{
}

void WebhookDelivery::run(const std::stop_token &stopped)
{
    const std::stop_callback wake(stopped, [this] { m_poster.wake(); });
    while (!stopped.stop_requested() || !m_rounds.empty()) {
        if (stopped.stop_requested()) {
            m_looksAt = steady_clock::now() + lookInterval; // for answers alone
        } else {
            count();
            takeUp();
            for (Round &round : m_rounds)
                send(round);
        }
        const auto ended = m_rounds.remove_if(
            [&](Round &round) { return round.underWay == 0 && (settle(round) || stopped.stop_requested()); });
        if (ended > 0)
            m_looksAt = steady_clock::now(); // there may be more
        const auto rest = std::chrono::ceil<Milliseconds>(m_looksAt - steady_clock::now());
        m_poster.work(std::max(rest, Milliseconds(0)));
    }
}

void WebhookDelivery::count()
{
    if (steady_clock::now() < m_countsAt)
        return;
    m_countsAt = steady_clock::now() + countInterval;
    OutboxFigures figures;
    const auto read = [&figures](StorageTransaction &transaction) {
        figures = Outbox(transaction).figures();
    };
    if (m_storage.readNow(read) != Storage::Outcome::Durable)
        return; // unknown is not none
    m_metrics.outboxChanged(figures.depth,
                            figures.depth > 0 ? m_clock.now() - figures.oldestAt : Milliseconds(0));
}

void WebhookDelivery::takeUp()
{
    const SteadyTime begunAt = steady_clock::now();
    if (begunAt < m_looksAt)
        return;
    m_looksAt = begunAt + lookInterval;
    std::vector<Consignment> due;
    m_storage.readNow(
        [&](StorageTransaction &transaction) { due = Outbox(transaction).findDue(m_clock.now()); });
    if (due.empty())
        return;
    std::vector<Consignment> leased;
    const auto lease = [&](StorageTransaction &transaction) {
        leased.clear();
        for (const Consignment &consignment : due)
            if (Outbox(transaction).lease(consignment, m_clock.now() + 4 * m_patience))
                leased.push_back(consignment);
    };
    if (m_storage.writeNow(lease) != Storage::Outcome::Durable)
        return;
    for (Consignment &consignment : leased) {
        const bool isRefusing = consignment.failures > 0;
        m_rounds.push_back({std::move(consignment), begunAt + m_patience, isRefusing});
    }
}

void WebhookDelivery::send(Round &round)
{
    while (round.underWay < postsAtOnce) {
        OutboxEvent *const event = next(round);
        if (event == nullptr)
            return;
        event->state = OutboxEvent::State::UnderWay;
        round.held.insert(event->entryId);
        round.hasBegun = true;
        ++round.underWay;
        m_poster.post(postOf(*event, round.consignment.url, round.consignment.secret, m_clock.now()),
                      [this, &round, event](const Poster::Answer &answer) { note(round, *event, answer); });
    }
}

/// Null: nothing may begin now. A receiver that takes nothing gets one request in each round: one that it has
/// refused least often, since a few that it never takes are not to hold up the others.
OutboxEvent *WebhookDelivery::next(Round &round) const
{
    if (!round.consignment.isWanted || round.retryAfter.count() > 0 || (round.isRefusing && round.hasBegun) ||
        steady_clock::now() >= round.beginsUntil)
        return nullptr;
    auto &events = round.consignment.events;
    OutboxEvent *found = nullptr;
    for (OutboxEvent &event : events) {
        if (event.state != OutboxEvent::State::Waiting || round.held.contains(event.entryId))
            continue;
        if (!round.isRefusing)
            return &event;
        if (found == nullptr || event.failures < found->failures)
            found = &event;
    }
    return found;
}

void WebhookDelivery::note(Round &round, OutboxEvent &event, const Poster::Answer &answer)
{
    --round.underWay;
    round.isRefusing = answer.status < 200 || answer.status >= 300;
    if (!round.isRefusing) {
        event.state = OutboxEvent::State::Delivered;
        round.held.remove(event.entryId);
        return;
    }
    event.state = OutboxEvent::State::Failed;
    event.dueAt = m_clock.now() + restAfter(++event.failures, longestEventRest);
    round.consignment.isWanted = round.consignment.isWanted && answer.status != 410;
    round.retryAfter = std::max<Milliseconds>(
        round.retryAfter, std::min<std::chrono::seconds>(answer.retryAfter, longestRetryAfter));
    round.lastFailure =
        answer.status > 0 ? "HTTP status " + QByteArray::number(answer.status) : answer.failure;
}

bool WebhookDelivery::settle(const Round &round)
{
    const Consignment &consignment = round.consignment;
    const bool hasFailed = round.hasBegun && round.isRefusing;
    const bool hasTaken =
        std::any_of(consignment.events.begin(), consignment.events.end(),
                    [](const OutboxEvent &event) { return event.state == OutboxEvent::State::Delivered; });
    const int before = hasTaken ? 0 : consignment.failures;
    const int failures = hasFailed ? before + 1 : round.hasBegun ? 0 : before;
    const Milliseconds rest = hasFailed ? restAfter(failures, longestReceiverRest) : Milliseconds(0);
    const Instant freeAt = m_clock.now() + std::max(rest, round.retryAfter);
    const auto outcome = m_storage.writeNow(
        [&](StorageTransaction &transaction) { Outbox(transaction).settle(consignment, failures, freeAt); });
    if (outcome != Storage::Outcome::Durable)
        return false;
    if (!round.lastFailure.isEmpty())
        qCWarning(lcServer, "Webhook %lld did not take everything: %s%s", consignment.webhookId,
                  round.lastFailure.constData(), consignment.isWanted ? "" : "; it gets nothing any more");
    return true;
}

Milliseconds WebhookDelivery::restAfter(int failures, Milliseconds longest)
{
    const Milliseconds most =
        std::min<Milliseconds>(longest, std::chrono::seconds(1) * (1 << std::min(failures, 12)));
    return most / 2 + std::chrono::floor<Milliseconds>(most / 2 * m_random.unit());
}

Poster::Post postOf(const OutboxEvent &event, const QString &url, const QString &secret, Instant now)
{
    const QByteArray timestamp =
        QByteArray::number(qint64(std::chrono::floor<std::chrono::seconds>(now).time_since_epoch().count()));
    return {url.toUtf8(),
            {{"Content-Type", jsonType},
             {"webhook-id", event.id},
             {"webhook-timestamp", timestamp},
             {"webhook-signature", signature(secret, event.id + '.' + timestamp + '.' + event.payload)},
             {header::idempotencyKey, event.operationId}},
            event.payload};
}

} // namespace daybook
