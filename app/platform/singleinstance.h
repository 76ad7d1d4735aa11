#pragma once

#include <QLocalServer>
#include <QLockFile>
#include <QObject>

#include <optional>

namespace daybook {

class ProfilePaths;

/// What one program on a data folder can tell another one.
enum class InstanceMessage : char {
    DataChanged = 'n', ///< there is new work in the queue, or entries changed
    Raise = 'r',       ///< show the window: somebody started the program again
};

/// Listens for other programs on the same data folder. **Thread:** the one that made it.
class SingleInstance final : public QObject
{
    Q_OBJECT

public:
    explicit SingleInstance(QObject *parent = nullptr);

    /// Acquires the instance lock for \p folder and listens until close(). Returns false only if another
    /// instance holds the lock. Replaces the lock and socket of a crashed instance.
    bool listen(const ProfilePaths &folder);
    void close();

Q_SIGNALS:
    void dataChanged();
    void raiseRequested();

private:
    void acceptConnections();

    std::optional<QLockFile> m_lock; ///< Declared first, so that it is released after the socket is removed.
    QLocalServer m_server;
};

/// Tells the program that listens, if there is one; true when it was told. Waits at most 500 ms.
bool notifyInstance(const ProfilePaths &folder, InstanceMessage message);

} // namespace daybook
