#include "sync/client/puller.h"

#include "sync/client/network/requestbuilder.h"
#include "sync/core/logging.h"
#include "sync/protocol/changemessages.h"

#include <algorithm>

namespace daybook {

namespace {

using Kind = Verdict::Kind;

/// A page was overtaken by an answer, or by another program, and the next one may be as well.
constexpr Milliseconds outdatedRest = std::chrono::seconds(1);

std::optional<ChangePage> pageIn(const TransportReply &reply)
{
    const bool isSuccess = reply.end == TransportReply::End::Complete && reply.status == 200;
    auto page = isSuccess && speaksProtocol(reply) ? decodeChangePage(reply.body) : std::nullopt;
    const bool leadsNowhere =
        page && (page->nextCursor.isEmpty() || (page->hasMore && page->changes.empty()));
    return leadsNowhere ? std::nullopt : page;
}

QList<RemoteEntry> entriesIn(const ChangePage &page)
{
    QList<RemoteEntry> entries;
    for (const auto &[entry, deleted] : page.changes)
        entries.append({entry.clientEntryId, {entry.entryId, entry.version, entry.fields, deleted}});
    return entries;
}

/// A gateway that tires of waiting speaks as one whose server is away, but does not say for how long.
bool isUnanswered(const Verdict &verdict, const TransportReply &reply)
{
    const Kind kind = verdict.kind;
    return kind == Kind::Unknown || kind == Kind::Unexpected || kind == Kind::ServerError ||
           (kind == Kind::AccountBlocked && !speaksProtocol(reply) && !verdict.retryAfter);
}

} // namespace

Pull::Pull(SyncJournal &journal, Transport &transport, const Clock &clock, std::chrono::seconds hold,
           Handler handler)
    : m_journal(journal),
      m_transport(transport),
      m_clock(clock),
      m_hold(hold),
      m_handler(std::move(handler)),
      m_waitsSince(clock.steady())
{
}

Result<void> Pull::ask(const QString &accessToken)
{
    if (dueIn() != Milliseconds(0))
        return {};
    const auto place = m_journal.pullPlace();
    if (!place)
        return place.error();
    m_isHeld = !m_isBehind && m_hold.count() > 0;
    m_askedAt = m_clock.steady();
    const PullEnd asked{{}, {}, m_clock.now(), accessToken, ChangedEntries()};
    const auto wait = m_isHeld ? m_hold : std::chrono::seconds(0);
    m_call = m_transport.sendForAccount(
        changesRequest(m_journal.account(), place->cursor, wait, accessToken),
        [this, place = *place, asked](const TransportReply &reply) { answered(place, asked, reply); });
    return {};
}

void Pull::startAnew()
{
    abort();
    m_isBehind = true;
    m_dueAt = {};
}

bool Pull::isOverdue() const { return !m_waitsSince || m_clock.steady() - *m_waitsSince >= interval; }

std::optional<Milliseconds> Pull::dueIn() const
{
    if (m_call)
        return std::nullopt;
    return std::max(m_dueAt - m_clock.steady(), Milliseconds(0));
}

void Pull::answered(const PullPlace &place, const PullEnd &asked, const TransportReply &reply)
{
    const auto ended = std::move(m_call); // destroying it may destroy what called this
    PullEnd end = asked;
    end.reply = reply;
    end.changed = take(place, reply, end.verdict);
    if (m_isHeld)
        end.sentAt = m_clock.now();
    // A connection on which nothing happens may be cut by anybody: that says nothing about the server.
    if (m_isHeld && isUnanswered(end.verdict, reply)) {
        m_mayHoldAt = m_askedAt + m_hold;
        startAnew();
        if (ask(asked.accessToken))
            return;
    }
    m_handler(end);
}

Result<ChangedEntries> Pull::take(const PullPlace &place, const TransportReply &reply, Verdict &verdict)
{
    const std::optional<ChangePage> page = pageIn(reply);
    if (!page) {
        verdict = classifyFailure(reply, m_clock.now());
        return verdict.kind == Kind::Refused ? refused(place, verdict) : ChangedEntries();
    }
    verdict.kind = Kind::Confirmed;
    const QList<RemoteEntry> entries = entriesIn(*page);
    if (!m_isBehind && entries.isEmpty()) {
        caughtUp(false);
        return ChangedEntries();
    }
    m_isBehind = true;
    const auto pulled = m_journal.takeChanges(place, entries, page->nextCursor, !page->hasMore);
    if (!pulled)
        return pulled.error();
    if (!pulled->isTaken && m_hold.count() > 0) // else somebody waits until all is here
        m_dueAt = m_clock.steady() + outdatedRest;
    m_received += entries.size();
    if (pulled->isUpToDate)
        caughtUp(true);
    return pulled->changed;
}

/// A server that does not know where the account stands was restored; any other refusal is not about that.
Result<ChangedEntries> Pull::refused(const PullPlace &place, const Verdict &verdict)
{
    const QString &code = verdict.end.errorCode;
    const bool isLost =
        code == info(ProblemCode::CursorExpired).name || code == info(ProblemCode::InvalidCursor).name;
    if (!isLost || place.cursor.isEmpty()) {
        m_dueAt = m_clock.steady() + interval;
        return ChangedEntries();
    }
    qCWarning(lcSync) << "the server's database is another one: all is read again";
    startAnew();
    const auto started = m_journal.startOver(place);
    return started ? Result<ChangedEntries>(ChangedEntries()) : Result<ChangedEntries>(started.error());
}

/// An answer that came early and empty, as from a server about to end, or was cut is not asked for again
/// before its time.
void Pull::caughtUp(bool isNews)
{
    m_isBehind = false;
    m_received = 0;
    m_waitsSince = m_clock.steady();
    if (m_hold.count() == 0)
        m_dueAt = *m_waitsSince + interval;
    else
        m_dueAt = isNews ? std::max(*m_waitsSince, m_mayHoldAt) : m_askedAt + m_hold;
}

} // namespace daybook
