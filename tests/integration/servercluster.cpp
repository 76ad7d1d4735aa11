#include "tests/integration/servercluster.h"

#include "models/store/daybookschema.h"
#include "tests/support/testentries.h"

namespace daybook {
namespace {

const QStringList openRegistration = {QStringLiteral("--registration"), QStringLiteral("open")};

}

ServerCluster::ServerCluster()
    : processes{ServerProcess(database, openRegistration), ServerProcess(database, openRegistration)}
{
    for (std::size_t i = 0; i < processes.size(); ++i) {
        processes[i].setErrorFile(m_folder.filePath(QStringLiteral("log%1").arg(i)));
        if (!processes[i].start())
            qFatal("Cannot start the server");
        m_urls[i] = processes[i].url();
    }
}

server::RawResponse ServerCluster::send(int index, const TestUser &user, const Request &request) const
{
    server::RawClient client(url(index), timeoutMs);
    client.send(user.serialize(request));
    return client.receive();
}

ChangePage ServerCluster::changes(int index, const TestUser &user, const QString &query) const
{
    const server::RawResponse reply =
        send(index, user, {.method = "GET", .target = "/v1/changes?" + query.toLatin1()});
    return decodeChangePage(daybookSchema(), reply.body).value_or(ChangePage());
}

ServerCluster::Entries ServerCluster::fetchEntries(const TestUser &user) const
{
    Entries entries;
    ChangePage page;
    do {
        page = changes(0, user, QStringLiteral("cursor=") + page.nextCursor);
        for (const RemoteChange &change : page.changes)
            entries.insert(change.record.id.toString(),
                           {change.record.version, storedValue(change.record.fields).thousandths()});
    } while (page.hasMore);
    return entries;
}

} // namespace daybook
