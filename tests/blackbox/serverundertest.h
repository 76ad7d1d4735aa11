#pragma once

#include "tests/support/childprocess.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QUrl>

namespace daybook {

/// The server that is tested, of which nothing is known but its address: no file, no storage, no class.
///
/// - `DAYBOOK_SUBJECT` is the command that starts one: on a free port, with registration open and a database
///   that no other server of another kind uses. It is a line for the shell; options are added to its end. It
///   must say `listening on URL`. Without it, the built `daybook-server` on an SQLite file of its own.
///   `daybook-servers` is one: several processes over one PostgreSQL. Such processes share what is durable
///   and nothing else: each has its own figures and its own count of an account's requests per minute.
/// - `DAYBOOK_SUBJECT_URL` is that of one that runs already; only tests that need options start their own.
class ServerUnderTest
{
public:
    explicit ServerUnderTest(const QStringList &options = {});
    ~ServerUnderTest() { stop(); }

    QUrl url() const { return m_url; }
    /// As its operator ends it; everything it has said from its start on.
    QByteArray stop();

private:
    QTemporaryDir m_folder;
    ChildProcess m_process;
    QByteArray m_output;
    QUrl m_url;
};

} // namespace daybook
