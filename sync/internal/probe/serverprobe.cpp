#include "sync/internal/probe/serverprobe.h"

#include "sync/account/accountmanager_p.h"
#include "sync/account/changefeedreader.h"
#include "sync/databaseinternals.h"
#include "sync/network/networktransport.h"
#include "sync/network/requestbuilder.h"

#include <QEventLoop>
#include <QTimer>

namespace daybook {

namespace {

CredentialScope credentialsOf(const Database &database)
{
    return AccountManagerPrivate::get(database.internals().accounts())
        .credentialScope(database.internals().account());
}

/// Processes events until a callback has set \p value, or \p progress cancels the wait.
template<typename T>
Result<T> waitForValue(const std::optional<T> &value, const Progress &progress)
{
    while (!value) {
        TRY(progress.report({}));
        QEventLoop loop;
        QTimer::singleShot(Milliseconds(10), &loop, &QEventLoop::quit);
        loop.exec();
    }
    return *value;
}

} // namespace

ServerProbe::ServerProbe(const Database &database, Progress progress)
    : m_database(database),
      m_progress(std::move(progress))
{
}

Result<ServerProbe::Response> ServerProbe::send(const Operation &operation) const
{
    std::optional<QString> loadedToken;
    CredentialStore credentials(credentialsOf(m_database));
    credentials.load([&loadedToken](const Result<std::optional<TokenPair>> &tokens) {
        const bool hasTokens = tokens && tokens->has_value();
        loadedToken = hasTokens ? (*tokens)->accessToken : QString();
    });
    TRY_ASSIGN(const QString token, waitForValue(loadedToken, m_progress));

    TransportRequest request = operationRequest(m_database.internals().account(), operation, token);
    request.purpose = {RequestPurpose::Kind::Push, {operation.id}, {operation.recordId}};
    std::optional<Response> response;
    const auto transport = AccountManagerPrivate::get(m_database.internals().accounts()).createTransport();
    const auto call = transport->send(request, [&response](const TransportReply &reply) {
        response = Response{reply.status, reply.body};
    });
    return waitForValue(response, m_progress);
}

Result<QMap<RecordId, Fields>> ServerProbe::records(const Collection &collection) const
{
    QMap<RecordId, Fields> records;
    ChangeFeedReader feed(m_database.internals().account(), Schema{{collection}}, credentialsOf(m_database),
                          std::make_unique<NetworkTransport>(), m_progress);
    TRY(feed.read({}, [&records](const RemoteChange &change) {
        if (change.deleted)
            records.remove(change.record.id);
        else
            records.insert(change.record.id, change.record.fields);
        return Result<void>();
    }));
    return records;
}

} // namespace daybook
