#include "tests/integration/servercluster.h"

namespace daybook {
namespace {

const QStringList openToAll = {QStringLiteral("--registration"), QStringLiteral("open")};

}

TwoServers::TwoServers() : processes{ServerProcess(database, openToAll), ServerProcess(database, openToAll)}
{
    for (std::size_t i = 0; i < processes.size(); ++i) {
        processes[i].setErrorFile(m_folder.filePath(QStringLiteral("log%1").arg(i)));
        if (!processes[i].start())
            qFatal("A server does not start.");
        m_urls[i] = processes[i].url();
    }
}

Reply TwoServers::ask(int turn, const Somebody &person, const Request &request) const
{
    RawClient client(url(turn), patience);
    client.send(person.bytes(request));
    return client.receive();
}

ChangePage TwoServers::changes(int turn, const Somebody &person, const QString &query) const
{
    const Reply reply = ask(turn, person, {.method = "GET", .target = "/v1/changes?" + query.toLatin1()});
    return decodeChangePage(reply.body).value_or(ChangePage());
}

TwoServers::Entries TwoServers::entriesOf(const Somebody &person) const
{
    Entries entries;
    ChangePage page;
    do {
        page = changes(0, person, QStringLiteral("cursor=") + page.nextCursor);
        for (const RemoteChange &change : page.changes)
            entries.insert(change.entry.clientEntryId.toString(),
                           {change.entry.version, change.entry.fields.value.thousandths()});
    } while (page.hasMore);
    return entries;
}

} // namespace daybook
