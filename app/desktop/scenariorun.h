#pragma once

#include "app/desktop/application.h"
#include "sync/internal/probe/serverprobe.h"

#include <QProcess>
#include <QTemporaryDir>

namespace daybook {

/// The throwaway server, profile and window of one scenario, and the actions that a scenario can take.
///
/// Functions that return a Result wait in a local event loop, so a scenario is sequential code. They fail
/// with a translated message after a timeout, and with ErrorKind::Canceled after stop(). The destructor ends
/// the server and deletes all files.
class ScenarioRun final : public QObject
{
    Q_OBJECT

public:
    /// If \p isWatched is true, announce() pauses long enough to read the text.
    explicit ScenarioRun(bool isWatched);
    ~ScenarioRun() override;

    /// Starts the server, opens a window with \p title, and creates an account.
    Result<void> start(const QString &title, const QString &expectation);
    void stop() { m_isStopped = true; }
    bool isStopped() const { return m_isStopped; }

    /// Prints the next step of the scenario and shows it in the window.
    Result<void> announce(const QString &text);
    /// Waits until \p condition is true, which \p text describes, and prints the text.
    Result<void> expect(const QString &text, const std::function<bool()> &condition);
    /// Ends all faults, waits for the queue to drain, and checks that the database is intact and that it and
    /// the server both have exactly one entry for each of \p values.
    Result<void> compareWithServer(const QStringList &values);
    /// Shows \p text in the window, and saves a picture of the window to \p path unless that is empty.
    Result<void> conclude(const QString &text, const QString &screenshotPath);
    void waitUntilStopped();

    AccountSession &session() { return *m_application->session(); }
    Database &database() { return m_application->database(); }
    /// Signs in to the account \p username, which is created if necessary, and waits for its first pull.
    Result<void> signIn(const QString &username);
    /// Replaces the active faults with \p fault, in the syntax of Fault::fromText(). Empty text removes them.
    void setFault(const QString &fault);
    /// Pauses syncing, and waits until the sync service has received the request.
    Result<void> pause();
    /// Sends one request while paused.
    void step();

    /// Saves an entry with the decimal \p value.
    Result<RecordId> addEntry(const QString &value);
    Result<void> editEntry(const RecordId &id, const QString &value);
    bool hasState(const RecordId &id, SyncState state);
    Result<void> waitUntilSynced();

    /// Returns the finished requests of \p kind, oldest first.
    QList<HttpExchange> exchanges(RequestPurpose::Kind kind);
    ServerProbe probe(); ///< for the current account; stop() cancels its requests
    /// Returns the sorted values of the entries on the server. The requests do not appear in the traffic.
    Result<QStringList> serverValues();

    /// Starts `daybook-cli` on the window's profile. The process ends with this object at the latest.
    Result<QProcess *> startCli(const QStringList &arguments);
    /// Runs `daybook-cli` on the profile of another device, which is signed in to the same account.
    Result<void> runOnOtherDevice(const QStringList &arguments);
    /// Runs `daybook-server` with \p arguments on the server's database.
    Result<void> runServerCommand(const QStringList &arguments);
    /// Starts the server, at the same address as before.
    Result<void> startServer();
    Result<void> stopServer() { return terminate(*m_server); }
    Result<void> kill(QProcess &process);
    QString filePath(const QString &name) const { return m_folder.filePath(name); }

private:
    Result<void> waitUntil(const QString &expectation, const std::function<bool()> &condition);
    Result<void> sleep(Milliseconds duration);
    Result<QProcess *> startProgram(const QString &name, const QStringList &arguments);
    Result<void> runProgram(const QString &name, const QStringList &arguments);
    Result<void> waitForExit(QProcess &process);
    Result<void> terminate(QProcess &process);
    QString databaseOption() const;

    const bool m_isWatched;
    bool m_isStopped = false;
    bool m_isOtherDeviceSignedIn = false;
    QTemporaryDir m_folder;
    const ProfilePaths m_paths;
    const QString m_password;
    QProcess *m_server = nullptr;
    QUrl m_serverUrl;
    std::unique_ptr<Application> m_application;
};

/// Writes \p line to standard output immediately.
void printScenarioLine(const QString &line);

} // namespace daybook
