#pragma once

#include "tests/support/installation.h"
#include "tests/support/serverprocess.h"

#include <QHash>
#include <QJsonArray>
#include <QTemporaryDir>

namespace daybook {

/// A real server with the account `ana`, and an installation that is signed in to it: where most
/// conversations start.
class SystemFixture
{
public:
    SystemFixture();

    bool isReady() const { return m_ready; }
    QString path(const QString &name) const { return m_folder.filePath(name); }

    ProcessResult add(const QString &value, const QStringList &options = {}) const;
    /// The id of a fresh entry.
    QString addEntry(const QString &value) const;
    ProcessResult sync(const QStringList &options = {}) const;
    QString syncState(const QString &id) const;
    /// The operations of an entry as `show --json` prints them.
    QJsonArray operations(const QString &id) const;
    ProcessResult signIn(const QString &username, const QByteArray &password) const;
    /// The account `ana`, on another computer as well.
    bool signInOn(const Installation &device) const;

    /// Rows of the server's database, read with a connection of its own: `value`, `version` and `deleted` of
    /// each entry of the account, by clientEntryId.
    struct ServerEntry
    {
        qint64 thousandths = 0;
        qint64 version = 0;
        bool deleted = false;

        bool operator==(const ServerEntry &) const = default;
    };
    QHash<QString, ServerEntry> serverEntries(const QString &username = QStringLiteral("ana")) const;

private:
    QTemporaryDir m_folder;
    bool m_ready = false;

public:
    Installation client{m_folder.filePath(QStringLiteral("client"))};
    ServerProcess server{m_folder.filePath(QStringLiteral("server.sqlite"))};
};

/// Of the operation with that index among operationsOf().
inline QJsonArray operationAttempts(const QJsonArray &operations, int index)
{
    return operations.at(index).toObject().value(QLatin1String("attempts")).toArray();
}

/// Of an object in JSON.
inline QString stringField(const QJsonValue &object, const char *name)
{
    return object.toObject().value(QLatin1String(name)).toString();
}

} // namespace daybook
