#pragma once

#include "tests/support/programs.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QProcessEnvironment>
#include <QStringList>

#include <chrono>
#include <memory>

namespace daybook {

/// The exit code and output of a finished process.
struct ProcessResult
{
    int exitCode = -1; ///< -1 if the process was killed by a signal or timed out.
    QByteArray output;
    QByteArray errorOutput;

    QJsonObject json() const { return QJsonDocument::fromJson(output).object(); }
    /// Returns the short id in the sentence with which `add` confirms an entry.
    QString confirmedId() const
    {
        return QString::fromUtf8(output).section(QStringLiteral("(id "), -1).section(u')', 0, 0);
    }
    /// Returns the exit code and all output, for use in assertion messages.
    QByteArray description() const
    {
        return "exit " + QByteArray::number(exitCode) + "\n" + output + "\n" + errorOutput;
    }
};

/// Returns the number of the field \p fieldKey in \p entry, which is in the JSON form of the CLI or of a
/// record.
inline double entryNumber(const QJsonValue &entry, QStringView fieldKey = u"value")
{
    return entry[u"values"][fieldKey][u"number"].toDouble();
}

/// Runs the built `daybook` and `daybook-cli` executables with an isolated home folder and data folder.
class Installation
{
public:
    /// The processes write only below \p folder, which is created if necessary.
    explicit Installation(QString folder) : m_folder(std::move(folder)) {}

    QString dataFolder() const { return m_folder + QStringLiteral("/data"); }
    /// Sets an environment variable for processes that are started later.
    void setEnvironment(const QString &name, const QString &value) { m_environment.insert(name, value); }
    void unsetEnvironment(const QString &name) { m_environment.remove(name); }
    /// Shifts the wall clock of the processes by \p offset, using libfaketime. The monotonic clock is not
    /// affected.
    ///
    /// A running process follows a change of the offset only if it was started after the first call.
    void setClockOffset(std::chrono::seconds offset);

    /// Starts `daybook-cli` through \p command, such as strace with its options, unless the list is empty.
    void setCliWrapper(const QStringList &command) { m_cliWrapper = command; }

    /// Runs `daybook-cli` with \p input on standard input and waits for it to exit.
    ProcessResult runCli(const QStringList &arguments, const QByteArray &input = {}) const;
    /// Runs `tracker add` with \p options, and returns the id of the tracker, or empty text after a failure.
    /// Without options, the tracker has the single field `value`.
    QString addTracker(const QString &name, const QStringList &options = {}) const;
    /// Starts `daybook-cli` and returns immediately.
    std::unique_ptr<QProcess> startCli(const QStringList &arguments) const;
    std::unique_ptr<QProcess> startApp(const QStringList &arguments = {}) const;

    /// Returns the session from the file that replaces the keychain, or an empty object if there is no such
    /// file.
    QJsonObject storedSession() const;

private:
    std::unique_ptr<QProcess> createProcess() const;

    QString m_folder;
    QStringList m_cliWrapper;
    QProcessEnvironment m_environment = QProcessEnvironment::systemEnvironment();
};

} // namespace daybook
