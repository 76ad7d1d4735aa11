#include "sync/server/api/changefeed.h"

#include "sync/server/common/onceresponder.h"
#include "sync/server/common/response.h"
#include "sync/server/records/changecursor.h"

#include <QUrlQuery>

#include <algorithm>

namespace daybook {
namespace {

constexpr int mostEntries = 500;
constexpr int longestWait = 30; // seconds
/// Of one account at a time: each change makes all of them look.
constexpr qsizetype mostWaiting = 64;

struct Query
{
    std::optional<ChangeCursor> cursor; ///< empty: from the beginning
    int limit = mostEntries;
    std::chrono::seconds wait{};
};

/// A number from \p least on; more than \p most counts as that.
std::optional<int> readNumber(const QString &text, int least, int most)
{
    const bool isNumber = !text.isEmpty() && std::all_of(text.begin(), text.end(), [](QChar c) {
        return c >= QLatin1Char('0') && c <= QLatin1Char('9');
    });
    const int number = text.size() > 9 ? most : std::min(text.toInt(), most);
    return isNumber && number >= least ? std::optional(number) : std::nullopt;
}

Decoded<Query> readQuery(const ServerRequest &request)
{
    const QUrlQuery items(QString::fromLatin1(request.target.mid(request.target.indexOf('?') + 1)));
    const auto text = [&items](const char *name) { return items.queryItemValue(QLatin1StringView(name)); };
    Query query;
    if (const QString cursor = text("cursor"); !cursor.isEmpty()) {
        query.cursor = ChangeCursor::fromString(cursor);
        if (!query.cursor)
            return Problem{ProblemCode::InvalidCursor,
                           QStringLiteral("This server gave out no such cursor.")};
    }
    const auto limit =
        readNumber(text("limit").isEmpty() ? QString::number(mostEntries) : text("limit"), 1, mostEntries);
    const auto wait = readNumber(text("wait").isEmpty() ? QStringLiteral("0") : text("wait"), 0, longestWait);
    if (!limit || !wait)
        return Problem{ProblemCode::MalformedRequest, QStringLiteral("limit and wait are whole numbers.")};
    query.limit = *limit;
    query.wait = std::chrono::seconds(*wait);
    return query;
}

} // namespace

/// Who asks, and how long there is time.
struct ChangeFeed::Reader
{
    Reader(const ServerRequest &asked, ReplyHandler done)
        : request(asked),
          query(readQuery(asked)),
          answer(std::move(done))
    {
        if (const auto *understood = std::get_if<Query>(&query))
            waitsUntil = std::chrono::steady_clock::now() + understood->wait;
    }

    const ServerRequest request;
    const Decoded<Query> query;
    std::chrono::steady_clock::time_point waitsUntil;
    Answer answer;
    QByteArray accountId;      ///< known when the first look has ended
    std::atomic_flag isToLook; ///< a look that has not begun sees whatever is committed until it does
};

ChangeFeed::ChangeFeed(Storage &storage, Entrance &entrance, const Clock &clock, Timer &timer)
    : m_storage(storage),
      m_entrance(entrance),
      m_clock(clock),
      m_timer(timer)
{
    if (isPostgres(storage.where()))
        m_announcements.emplace(storage.where(),
                                [this](const QByteArray &accountId) { lookAgain(accountId); });
}

void ChangeFeed::read(const ServerRequest &request, ReplyHandler done)
{
    look(std::make_shared<Reader>(request, std::move(done)), Look::First);
}

void ChangeFeed::look(const ReaderPointer &reader, Look which)
{
    const auto hasFound = std::make_shared<bool>(true);
    const auto find = [this, reader, which, hasFound](StorageTransaction &transaction, const Actor &actor) {
        if (const auto *problem = std::get_if<Problem>(&reader->query))
            return problemReply(*problem);
        if (which == Look::First)
            reader->accountId = actor.account.accountId.toLatin1();
        const auto &query = std::get<Query>(reader->query);
        const auto found = findChanges(transaction, actor, query.cursor, query.limit, m_clock.now());
        if (const auto *problem = std::get_if<Problem>(&found))
            return problemReply(*problem);
        *hasFound = !std::get<ChangePage>(found).changes.empty();
        return jsonReply(200, encodeChangePage(std::get<ChangePage>(found)));
    };
    const auto identified = which == Look::First
                                ? m_entrance.admitted(reader->request, AccountHeader::Optional, find)
                                : m_entrance.identified(reader->request, AccountHeader::Optional, find);
    const auto begin = [reader, identified](StorageTransaction &transaction) {
        reader->isToLook.clear();
        return identified(transaction);
    };
    const auto found = [this, reader, which, hasFound](ServerReply reply) {
        if (*hasFound || !mayWait(*reader))
            give(reader, std::move(reply));
        else if (which == Look::First)
            wait(reader);
    };
    m_storage.read(workFor(begin, found));
}

void ChangeFeed::wait(const ReaderPointer &reader)
{
    if (!enter(reader))
        return reader->answer.give(
            withAccount(rateLimited(QStringLiteral("Too many wait for changes of this account."),
                                    std::chrono::seconds(5)),
                        reader->accountId));
    const auto left = reader->waitsUntil - std::chrono::steady_clock::now();
    // Weak: whoever has been answered is not kept until then.
    m_timer.after(std::chrono::ceil<std::chrono::milliseconds>(left), [this, weak = std::weak_ptr(reader)] {
        if (const auto waiting = weak.lock(); waiting && !waiting->answer.isGiven())
            look(waiting, Look::Again);
    });
    look(reader, Look::Again); // something may have changed before it was known to wait
}

/// False: there are too many.
bool ChangeFeed::enter(const ReaderPointer &reader)
{
    const std::lock_guard lock(m_mutex);
    const bool hasRoom = m_waiting.count(reader->accountId) < mostWaiting;
    if (hasRoom)
        m_waiting.insert(reader->accountId, reader);
    return hasRoom;
}

void ChangeFeed::give(const ReaderPointer &reader, ServerReply reply)
{
    {
        const std::lock_guard lock(m_mutex);
        m_waiting.remove(reader->accountId, reader);
    }
    reader->answer.give(std::move(reply));
}

bool ChangeFeed::mayWait(const Reader &reader)
{
    const std::lock_guard lock(m_mutex);
    return m_mayWait && std::chrono::steady_clock::now() < reader.waitsUntil;
}

void ChangeFeed::changed(const QByteArray &accountId)
{
    lookAgain(accountId);
    if (m_announcements)
        m_announcements->tell(accountId);
}

void ChangeFeed::lookAgain(const QByteArray &accountId)
{
    QList<ReaderPointer> readers;
    {
        const std::lock_guard lock(m_mutex);
        if (m_waiting.isEmpty())
            return;
        readers = accountId.isEmpty() ? m_waiting.values() : m_waiting.values(accountId);
    }
    for (const ReaderPointer &reader : readers)
        if (!reader->isToLook.test_and_set())
            look(reader, Look::Again);
}

void ChangeFeed::stopWaiting()
{
    if (m_announcements)
        m_announcements->stopHearing();
    QList<ReaderPointer> readers;
    {
        const std::lock_guard lock(m_mutex);
        m_mayWait = false;
        readers = m_waiting.values();
    }
    for (const ReaderPointer &reader : readers)
        look(reader, Look::Again);
}

} // namespace daybook
