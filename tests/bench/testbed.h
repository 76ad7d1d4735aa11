#pragma once

#include "sync/core/result.h"
#include "tests/support/serverprocess.h"

#include <QTemporaryDir>

namespace daybook {

/// The result of one `daybook-bench drain` process.
struct SyncMeasurement
{
    double milliseconds = 0;
    double operations = 0; ///< acknowledged by the server
    double peakMegabytes = 0;
};

/// A running server with one account, and the data folder of a device. The destructor removes all files.
class Testbed
{
public:
    /// Creates the files in a temporary folder below \p folder.
    static Result<std::unique_ptr<Testbed>> create(const QDir &folder);

    const ServerProcess &server() const { return m_server; }
    QString dataFolder() const { return m_folder.filePath(QStringLiteral("data")); }
    QString databasePath() const;
    /// Makes the device connect to \p url, such as a proxy, instead of directly to the server.
    void setServerUrl(const QUrl &url) { m_serverUrl = url; }

    /// Syncs the device in a child process until it is idle, or until the server has acknowledged at least
    /// \p maxOperations operations if that is not 0.
    ///
    /// If \p whileRunning is set, it is called every 20 ms until the process ends. The event loop runs
    /// during that time.
    Result<SyncMeasurement> sync(qint64 maxOperations = 0,
                                 const std::function<Result<void>()> &whileRunning = {});
    /// Adds \p count entries on the server. Afterward, the device has no data.
    Result<void> fillServer(qint64 count);
    /// Deletes the data folder, so that the next sync() acts as a new device.
    void resetDevice();
    /// Imports a CSV file with \p count rows through `daybook-cli`, and returns the milliseconds taken.
    Result<double> importRows(qint64 count);
    /// Purges the finished operations as if their retention period had passed.
    Result<void> purgeFinishedOperations();

private:
    explicit Testbed(const QDir &folder);

    QTemporaryDir m_folder;
    ServerProcess m_server;
    QUrl m_serverUrl;
};

} // namespace daybook
