#pragma once

#include "tests/support/childprocess.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QUrl>

namespace daybook {

/// Starts the server for a black-box test. Tests know only its URL.
///
/// By default, this is the built `daybook-server` with a temporary SQLite database. Two environment variables
/// select a different server:
///
/// - `DAYBOOK_SUBJECT` is a shell command, to which the test appends options. The command must use a private
///   database and a free port, allow unlimited sign-ups, and print `listening on URL`. For example,
///   `daybook-servers` runs several processes that share a database but not their metrics or rate limits.
/// - `DAYBOOK_SUBJECT_URL` is the URL of a running server. Tests that need options still start a server.
class ServerUnderTest
{
public:
    explicit ServerUnderTest(const QStringList &options = {});
    ~ServerUnderTest() { stop(); }

    QUrl url() const { return m_url; }
    /// Stops the server with SIGTERM and returns all of its captured output.
    QByteArray stop();

private:
    QTemporaryDir m_folder;
    ChildProcess m_process;
    QByteArray m_output;
    QUrl m_url;
};

} // namespace daybook
