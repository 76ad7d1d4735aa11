#include "sync/server/api/accountcontroller.h"

#include "sync/server/common/response.h"
#include "sync/server/records/entryoperation.h"
#include "sync/testhooks/failpoint.h"

namespace daybook {
namespace {

/// The message in a JSON body, or what is wrong with it.
template<typename T>
Decoded<T> readJson(const ServerRequest &request, Decoded<T> (*decode)(const QByteArray &))
{
    if (const auto refused = checkJsonContent(request))
        return *refused;
    return decode(request.body);
}

} // namespace

AccountRequests::AccountRequests(Storage &storage, Entrance &entrance, Accounts &accounts, const Clock &clock,
                                 std::chrono::seconds accessTokenLifetime)
    : m_storage(storage),
      m_entrance(entrance),
      m_accounts(accounts),
      m_clock(clock),
      m_accessTokenLifetime(accessTokenLifetime),
      m_passwords(clock)
{
}

void AccountRequests::signUp(const ServerRequest &request, ReplyHandler done)
{
    const Decoded<SignUpRequest> read = readJson(request, decodeSignUp);
    if (const auto *problem = std::get_if<Problem>(&read))
        return done(problemReply(*problem));
    const auto &asked = std::get<SignUpRequest>(read);
    const auto check = [this, asked] { return m_accounts.signUp(asked); };
    m_passwords.put(asked.username, request, check, std::move(done));
}

void AccountRequests::signIn(const ServerRequest &request, ReplyHandler done)
{
    const Decoded<SignInRequest> read = readJson(request, decodeSignIn);
    if (const auto *problem = std::get_if<Problem>(&read))
        return done(problemReply(*problem));
    const auto &asked = std::get<SignInRequest>(read);
    const auto check = [this, asked] { return m_accounts.signIn(asked); };
    m_passwords.put(asked.username, request, check, std::move(done));
}

void AccountRequests::refresh(const ServerRequest &request, ReplyHandler done)
{
    const Decoded<QString> token = readJson(request, decodeRefresh);
    if (const auto *problem = std::get_if<Problem>(&token))
        return done(problemReply(*problem));
    const auto rotate = [this, token = std::get<QString>(token)](StorageTransaction &transaction) {
        const Decoded<SessionResource> session = sessions(transaction).refresh(token);
        if (const auto *problem = std::get_if<Problem>(&session))
            return problemReply(*problem);
        return jsonReply(200, encodeSession(std::get<SessionResource>(session)));
    };
    const auto committed = [done = std::move(done)](ServerReply reply) {
        crashPoint(CrashPoint::ServerCommitted);
        done(std::move(reply));
    };
    m_storage.write(workFor(rotate, committed));
}

void AccountRequests::signOut(const ServerRequest &request, ReplyHandler done)
{
    const auto end = [this](StorageTransaction &transaction, const Actor &actor) {
        sessions(transaction).end(actor.sessionId);
        return ServerReply{204, {}, {}, {}};
    };
    m_storage.write(workFor(m_entrance.admitted(request, AccountHeader::Optional, end), std::move(done)));
}

/// Who asks is found on a thread of the storage, which the check of the password then must not hold.
void AccountRequests::changePassword(const ServerRequest &request, ReplyHandler done)
{
    const auto read = std::make_shared<Decoded<PasswordChange>>(readJson(request, decodePasswordChange));
    const auto actor = std::make_shared<Actor>();
    const auto identify = [actor, read](StorageTransaction &, const Actor &known) {
        *actor = known;
        const auto *problem = std::get_if<Problem>(read.get());
        return problem ? problemReply(*problem) : ServerReply{204, {}, {}, {}};
    };
    const auto change = [this, actor, read, request, done = std::move(done)](const ServerReply &identified) {
        if (identified.status >= 300)
            return done(identified);
        const auto check = [this, actor, asked = std::get<PasswordChange>(*read)] {
            return m_accounts.changePassword(*actor, asked);
        };
        m_passwords.put(actor->account.username, request, check, [actor, done](ServerReply reply) {
            done(withAccount(std::move(reply), actor->account.accountId.toLatin1()));
        });
    };
    m_storage.read(workFor(m_entrance.admitted(request, AccountHeader::Optional, identify), change));
}

} // namespace daybook
