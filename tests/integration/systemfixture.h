#pragma once

#include "tests/support/installation.h"
#include "tests/support/serverprocess.h"

#include <QHash>
#include <QJsonArray>
#include <QTemporaryDir>

namespace daybook {

/// Starts a server process with the account `ana`, and signs a client in to that account.
class SystemFixture
{
public:
    SystemFixture();

    bool isReady() const { return m_ready; }
    QString path(const QString &name) const { return m_folder.filePath(name); }

    ProcessResult add(const QString &value, const QStringList &options = {},
                      const QString &tracker = QStringLiteral("General")) const;
    /// Adds an entry and returns its id.
    QString addEntry(const QString &value) const;
    ProcessResult sync(const QStringList &options = {}) const;
    QString syncState(const QString &id) const;
    /// Returns the operations of entry \p id as printed by `show --json`.
    QJsonArray operations(const QString &id) const;
    ProcessResult signIn(const QString &username, const QByteArray &password) const;
    /// Signs \p device in as `ana`.
    bool signInOn(const Installation &device) const;

    /// An entry in the server's `records` table.
    struct ServerEntry
    {
        qint64 thousandths = 0;
        qint64 version = 0;
        bool deleted = false;

        bool operator==(const ServerEntry &) const = default;
    };
    /// Reads the entries of \p username directly from the server database. The key is the client entry id.
    QHash<QString, ServerEntry> serverEntries(const QString &username = QStringLiteral("ana")) const;

private:
    QTemporaryDir m_folder;
    bool m_ready = false;

public:
    Installation client{m_folder.filePath(QStringLiteral("client"))};
    ServerProcess server{m_folder.filePath(QStringLiteral("server.sqlite"))};
};

/// Returns the attempts of the operation at \p index in \p operations.
inline QJsonArray operationAttempts(const QJsonArray &operations, int index)
{
    return operations.at(index).toObject().value(QLatin1String("attempts")).toArray();
}

/// Returns the string member \p name of \p object.
inline QString stringField(const QJsonValue &object, const char *name)
{
    return object.toObject().value(QLatin1String(name)).toString();
}

} // namespace daybook
