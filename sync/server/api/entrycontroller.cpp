#include "sync/server/api/entrycontroller.h"

#include "sync/core/logging.h"
#include "sync/protocol/endpoints.h"
#include "sync/server/api/batch.h"
#include "sync/server/common/crypto.h"
#include "sync/server/common/onceresponder.h"
#include "sync/server/common/response.h"
#include "sync/testhooks/failpoint.h"

namespace daybook {
namespace {

constexpr std::chrono::seconds patience(2);

} // namespace

EntryRequests::EntryRequests(Storage &storage, Entrance &entrance, const Clock &clock,
                             IdempotencyGate::Retention retention, Metrics &metrics, Timer &timer,
                             ChangeFeed &changes)
    : m_storage(storage),
      m_entrance(entrance),
      m_clock(clock),
      m_retention(retention),
      m_metrics(metrics),
      m_timer(timer),
      m_changes(changes)
{
}

void EntryRequests::answer(const ServerRequest &request, const GiveReply &answer, ReplyHandler done)
{
    const auto give = [answer](StorageTransaction &, const Actor &) { return answer(); };
    m_storage.read(workFor(m_entrance.admitted(request, AccountHeader::Required, give), std::move(done)));
}

ReplyHandler EntryRequests::whenCommitted(const QByteArrayList &ids, const ServerRequest &request,
                                          const GiveReply &inProgress, ReplyHandler done)
{
    const QByteArray account = request.headerLines(header::account).value(0);
    QByteArrayList keys;
    for (const QByteArray &id : ids)
        keys.append(account + ' ' + id);
    const QByteArrayList first = m_running.add(keys);
    if (first.isEmpty() && !keys.isEmpty())
        done = notForEver(request, inProgress, std::move(done));
    return [this, account, first, done = std::move(done)](ServerReply reply) {
        m_running.remove(first);
        if (reply.status < 300) // a refusal changes nothing, and what it calls the account may be anything
            m_changes.changed(account);
        done(std::move(reply));
    };
}

ReplyHandler EntryRequests::notForEver(const ServerRequest &request, const GiveReply &instead,
                                       ReplyHandler done)
{
    const auto once = std::make_shared<Answer>(std::move(done));
    const auto giveUp = std::make_shared<const std::function<void()>>([this, request, instead, once] {
        if (!once->isGiven())
            answer(request, instead, [once](ServerReply reply) { once->give(std::move(reply)); });
    });
    // Weak: whoever has been answered is not kept until then.
    m_timer.after(patience, [weak = std::weak_ptr(giveUp)] {
        if (const auto waits = weak.lock())
            (*waits)();
    });
    return [once, giveUp](ServerReply reply) { once->give(std::move(reply)); };
}

/// The request is read here, on the caller's thread; who asks comes first all the same, so that a stranger
/// learns nothing from the other errors.
void EntryRequests::operate(OperationType type, const ClientEntryId &pathId, const ServerRequest &request,
                            ReplyHandler answered)
{
    ReplyHandler done = [this, type, answered = std::move(answered)](ServerReply reply) {
        m_metrics.operationAnswered(type, reply);
        answered(std::move(reply));
    };
    Decoded<EntryOperation> read = readEntryOperation(type, pathId, request);
    if (const auto *problem = std::get_if<Problem>(&read))
        return answer(
            request, [problem = *problem] { return problemReply(problem); }, std::move(done));
    const auto operation = std::make_shared<EntryOperation>(std::get<EntryOperation>(std::move(read)));
    const auto execute = [this, operation](StorageTransaction &transaction, const Actor &actor) {
        return gate(transaction, actor).execute(*operation);
    };
    ReplyHandler committed = [operation, done = std::move(done)](ServerReply reply) {
        crashPoint(CrashPoint::ServerCommitted);
        qCDebug(lcServer) << name(operation->type) << reply.status << "key" << shortHash(operation->id);
        done(std::move(reply));
    };
    write(request, m_entrance.admitted(request, AccountHeader::Required, execute),
          whenCommitted({operation->id}, request, stillInProgress, std::move(committed)));
}

void EntryRequests::operateMany(const ServerRequest &request, ReplyHandler done)
{
    Decoded<Batch> read = Batch::read(request);
    if (const auto *problem = std::get_if<Problem>(&read))
        return answer(
            request, [problem = *problem] { return problemReply(problem); }, std::move(done));
    const auto batch = std::make_shared<const Batch>(std::get<Batch>(std::move(read)));
    const auto answers = std::make_shared<std::vector<std::pair<OperationType, ServerReply>>>();
    const auto execute = [this, batch, answers](StorageTransaction &transaction, const Actor &actor) {
        answers->clear(); // of a run that came to nothing
        IdempotencyGate theirGate = gate(transaction, actor);
        return batch->execute(
            transaction, theirGate, [&] { return m_entrance.tooOften(transaction, actor); },
            [&answers](OperationType type, const ServerReply &reply) { answers->emplace_back(type, reply); });
    };
    ReplyHandler committed = [done = std::move(done)](ServerReply reply) {
        crashPoint(CrashPoint::ServerCommitted);
        done(std::move(reply));
    };
    const auto inProgress = [batch] { return batch->answerAll(stillInProgress()); };
    const auto counted = [this, answers,
                          answer = whenCommitted(batch->operationIds(), request, inProgress,
                                                 std::move(committed))](ServerReply reply) {
        for (const auto &[type, itsReply] : *answers)
            if (reply.status == 200)
                m_metrics.operationAnswered(type, itsReply);
        answer(std::move(reply));
    };
    write(request, m_entrance.identified(request, AccountHeader::Required, execute), counted);
}

/// Those of one session wait for each other here, and not in the database for the row of their account.
void EntryRequests::write(const ServerRequest &request, Handler handler, ReplyHandler done)
{
    Storage::Work work = workFor(std::move(handler), std::move(done));
    work.lane = bearerToken(request).toLatin1();
    m_storage.write(std::move(work));
}

void EntryRequests::read(const ClientEntryId &id, const ServerRequest &request, ReplyHandler done)
{
    const auto find = [id](StorageTransaction &transaction, const Actor &actor) {
        return readEntry(EntryLog(transaction, actor.id), id);
    };
    m_storage.read(workFor(m_entrance.admitted(request, AccountHeader::Optional, find), std::move(done)));
}

void EntryRequests::readReceipt(const ServerRequest &request, ReplyHandler done)
{
    ask(&IdempotencyGate::receipt, AccountHeader::Optional, request, std::move(done));
}

void EntryRequests::withdraw(const ServerRequest &request, ReplyHandler done)
{
    ask(&IdempotencyGate::withdraw, AccountHeader::Required, request, std::move(done));
}

/// Asked behind all writes that have arrived: an operation still on its way to the disk is not unknown.
void EntryRequests::ask(Question question, AccountHeader need, const ServerRequest &request,
                        ReplyHandler done)
{
    const Decoded<QByteArray> key = readIdempotencyKey(request);
    const auto find = [this, question, key](StorageTransaction &transaction, const Actor &actor) {
        if (const auto *problem = std::get_if<Problem>(&key))
            return problemReply(*problem);
        return (gate(transaction, actor).*question)(std::get<QByteArray>(key));
    };
    write(request, m_entrance.admitted(request, need, find), std::move(done));
}

} // namespace daybook
