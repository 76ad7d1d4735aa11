#pragma once

#include <QLocalServer>
#include <QLockFile>
#include <QObject>

#include <optional>

namespace daybook {

class ProfilePaths;

/// A message to the running instance.
enum class InstanceMessage : char {
    DataChanged = 'n', ///< another process changed the entries, the queue or the account
    Raise = 'r',       ///< the user started the application again, so the window should be activated
};

/// Ensures that one desktop application runs per data folder, and receives messages from other processes.
///
/// Use the object on the thread that created it.
class SingleInstance final : public QObject
{
    Q_OBJECT

public:
    explicit SingleInstance(QObject *parent = nullptr);

    /// Acquires the instance lock for \p paths and listens until close(). Returns false only if another
    /// instance holds the lock. Replaces the lock and socket of a crashed instance.
    bool listen(const ProfilePaths &paths);
    void close();

Q_SIGNALS:
    void dataChanged();
    void raiseRequested();

private:
    void acceptConnections();

    std::optional<QLockFile> m_lock; ///< Declared first, so that it is released after the socket is removed.
    QLocalServer m_server;
};

/// Sends \p message to the instance that runs on \p paths. Returns false if none is running.
///
/// Blocks for up to 500 ms each to connect and to write.
bool notifyInstance(const ProfilePaths &paths, InstanceMessage message);

} // namespace daybook
