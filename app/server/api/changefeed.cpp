#include "app/server/api/changefeed.h"

#include "app/server/common/compression.h"
#include "app/server/common/onceresponder.h"
#include "app/server/common/response.h"
#include "app/server/records/changecursor.h"

#include <QUrlQuery>

#include <algorithm>
#include <limits>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

constexpr int defaultPageChanges = 500;
constexpr int maxLongPollSeconds = 30;
/// Limits the load, because every write makes each long poll of the account query again.
/// Devices and API tokens are counted separately, so that tokens cannot block the devices of their owner.
constexpr int maxLongPollsPerScope = 64;
constexpr int maxLongPollsPerCredential = maxLongPollsPerScope / 2;
/// The Retry-After of a long poll that exceeds these limits.
constexpr std::chrono::seconds longPollRetryAfter(5);

struct FeedRequest
{
    ChangeQuery query;
    std::chrono::seconds wait{};
};

/// Parses a decimal number and clamps it to \p max. Returns \p defaultValue if \p text is empty, and nothing
/// if \p text is not a number or is less than \p min.
std::optional<int> parseClampedNumber(const QString &text, int defaultValue, int min, int max)
{
    if (text.isEmpty())
        return defaultValue;
    const bool isNumber = std::all_of(text.begin(), text.end(),
                                      [](QChar c) { return c >= QLatin1Char('0') && c <= QLatin1Char('9'); });
    const bool fitsInInt = text.size() <= std::numeric_limits<int>::digits10;
    const int number = fitsInInt ? std::min(text.toInt(), max) : max;
    if (!isNumber || number < min)
        return std::nullopt;
    return number;
}

Decoded<FeedRequest> parseFeedRequest(const ServerRequest &request)
{
    const QUrlQuery items(QString::fromLatin1(request.target.mid(request.target.indexOf('?') + 1)));
    const auto text = [&items](const char *name) { return items.queryItemValue(QLatin1StringView(name)); };
    for (const char *name : {"cursor", "skip", "limit", "wait", "changeNumbers"}) {
        const QStringList values = items.allQueryItemValues(QLatin1StringView(name));
        if (values.count(text(name)) != values.size())
            return Problem{
                ProblemCode::MalformedRequest,
                u"The %1 parameter has several values. Send only one."_s.arg(QLatin1StringView(name))};
    }
    ChangeQuery query;
    if (const QString name = u"collections"_s; items.hasQueryItem(name)) {
        query.collections = items.allQueryItemValues(name, QUrl::FullyDecoded).join(u',').split(u',');
        query.collections.sort();
        query.collections.removeDuplicates();
        if (!std::all_of(query.collections.cbegin(), query.collections.cend(), isValidCollectionName))
            return invalidCollectionProblem();
    }
    if (const QString cursor = text("cursor"); !cursor.isEmpty()) {
        query.cursor = ChangeCursor::fromString(cursor);
        if (!query.cursor)
            return Problem{ProblemCode::InvalidCursor, u"The cursor is not valid."_s};
    }
    if (const QString skip = text("skip"); !skip.isEmpty()) {
        const std::optional<ChangeRange> range = ChangeRange::fromString(skip);
        if (!range)
            return Problem{ProblemCode::MalformedRequest,
                           u"The skip parameter must be a range of change numbers, such as 41-140."_s};
        query.skipped = *range;
    }
    const auto limit = parseClampedNumber(text("limit"), defaultPageChanges, 1, maximumPageChanges);
    const auto wait = parseClampedNumber(text("wait"), 0, 0, maxLongPollSeconds);
    if (!limit || !wait)
        return Problem{ProblemCode::MalformedRequest,
                       u"The limit and wait parameters must be integers; limit must be at least 1."_s};
    query.limit = *limit;
    query.withChangeNumbers = text("changeNumbers") == "true"_L1;
    return FeedRequest{query, std::chrono::seconds(*wait)};
}

} // namespace

/// The state of one change feed request.
struct ChangeFeed::Poll
{
    Poll(const ServerRequest &httpRequest, ResponseCallback respond)
        : request(httpRequest),
          parameters(parseFeedRequest(httpRequest)),
          responder(std::move(respond))
    {
        if (parameters)
            deadline = std::chrono::steady_clock::now() + parameters->wait;
    }

    const ServerRequest request;
    Decoded<FeedRequest> parameters;
    std::chrono::steady_clock::time_point deadline;
    OnceResponder responder;
    QByteArray accountId;              ///< set by the first check
    Actor actor;                       ///< set by the first check
    std::atomic<int> recheckCount = 0; ///< the calls of recheck() since the poll was last idle
};

ChangeFeed::ChangeFeed(TransactionExecutor &executor, const Schema &schema, Authenticator &authenticator,
                       TimerThread &timer)
    : m_executor(executor),
      m_schema(schema),
      m_authenticator(authenticator),
      m_timer(timer)
{
    if (isPostgres(executor.location()))
        m_notifier.emplace(executor.location(),
                           [this](const QByteArray &accountId) { wakeLongPolls(accountId); });
}

void ChangeFeed::handle(const ServerRequest &request, ResponseCallback respond)
{
    check(std::make_shared<Poll>(request, std::move(respond)), Pass::First);
}

void ChangeFeed::check(const PollPointer &poll, Pass pass)
{
    const auto hasResult = std::make_shared<bool>(true);
    const auto findPage = [this, poll, pass, hasResult,
                           parameters = poll->parameters](Transaction &transaction, const Actor &actor) {
        if (!parameters)
            return problemResponse(parameters.error());
        if (pass == Pass::First) {
            poll->accountId = actor.account.accountId.toLatin1();
            poll->actor = actor;
        }
        const Decoded<ChangePage> page = findChanges(transaction, m_schema, actor, parameters->query);
        if (!page)
            return problemResponse(page.error());
        *hasResult = !page->changes.empty() || transaction.hasFailed();
        if (!*hasResult) // The next check skips the changes in other collections.
            poll->parameters->query.cursor = ChangeCursor::fromString(page->nextCursor);
        return jsonResponse(200, encodeChangePage(*page));
    };
    const AccessRule rule{AccountHeader::Optional, AccessScope::ReadOnly};
    const auto handler = pass == Pass::First
                             ? m_authenticator.withAuthAndRateLimit(poll->request, rule, findPage)
                             : m_authenticator.withAuth(poll->request, rule, findPage);
    const auto onFinished = [this, poll, pass, hasResult](ServerResponse response) {
        if (*hasResult || !canWait(*poll))
            finish(poll, std::move(response));
        else if (pass == Pass::First)
            startLongPoll(poll);
        else if (poll->recheckCount.exchange(0) > 1) // The check may have missed a later commit.
            recheck(poll);
    };
    m_executor.read(makeTask(handler, onFinished));
}

/// Runs one check of \p poll at a time, so that a burst of writes cannot fill the queue of the readers.
void ChangeFeed::recheck(const PollPointer &poll)
{
    if (poll->recheckCount++ == 0)
        check(poll, Pass::Recheck);
}

void ChangeFeed::startLongPoll(const PollPointer &poll)
{
    if (!registerLongPoll(poll))
        return poll->responder.respond(withAccountHeader(
            rateLimitedResponse(u"Too many long polls are open."_s, longPollRetryAfter), poll->accountId));
    const auto remaining = poll->deadline - std::chrono::steady_clock::now();
    // A weak pointer lets a completed poll be freed before the timer fires.
    m_timer.schedule(std::chrono::ceil<std::chrono::milliseconds>(remaining),
                     [this, weak = std::weak_ptr(poll)] {
                         if (const auto pending = weak.lock())
                             recheck(pending);
                     });
    recheck(poll); // A change may have committed before the poll was registered.
}

/// Returns false if the credential or its scope already has the maximum number of long polls.
bool ChangeFeed::registerLongPoll(const PollPointer &poll)
{
    const std::lock_guard lock(m_mutex);
    const QList<PollPointer> openPolls = m_longPolls.values(poll->accountId);
    const auto countWithSame = [&](auto member) {
        return std::ranges::count_if(
            openPolls, [&](const PollPointer &other) { return other->actor.*member == poll->actor.*member; });
    };
    const bool hasCapacity = countWithSame(&Actor::scope) < maxLongPollsPerScope &&
                             countWithSame(&Actor::credentialId) < maxLongPollsPerCredential;
    if (hasCapacity)
        m_longPolls.insert(poll->accountId, poll);
    return hasCapacity;
}

void ChangeFeed::finish(const PollPointer &poll, ServerResponse response)
{
    {
        const std::lock_guard lock(m_mutex);
        m_longPolls.remove(poll->accountId, poll);
    }
    poll->responder.respond(compressed(std::move(response), poll->request));
}

bool ChangeFeed::canWait(const Poll &poll)
{
    const std::lock_guard lock(m_mutex);
    return m_longPollsEnabled && std::chrono::steady_clock::now() < poll.deadline;
}

void ChangeFeed::notifyChanged(const QByteArray &accountId)
{
    wakeLongPolls(accountId);
    if (m_notifier)
        m_notifier->publish(accountId);
}

void ChangeFeed::wakeLongPolls(const QByteArray &accountId)
{
    QList<PollPointer> polls;
    {
        const std::lock_guard lock(m_mutex);
        if (m_longPolls.isEmpty())
            return;
        polls = accountId.isEmpty() ? m_longPolls.values() : m_longPolls.values(accountId);
    }
    for (const PollPointer &poll : polls)
        recheck(poll);
}

void ChangeFeed::stopLongPolls()
{
    if (m_notifier)
        m_notifier->unsubscribe();
    QList<PollPointer> polls;
    {
        const std::lock_guard lock(m_mutex);
        m_longPollsEnabled = false;
        polls = m_longPolls.values();
    }
    for (const PollPointer &poll : polls)
        recheck(poll);
}

} // namespace daybook::server
