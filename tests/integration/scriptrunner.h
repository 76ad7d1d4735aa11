#pragma once

#include "tests/integration/systemfixture.h"

namespace daybook {

/// Runs scripts of daybook-cli commands on two devices of one account, with a real server.
///
/// The device A is signed in, and has a German locale. B starts without an account, and has an American
/// locale.
///
/// | Line | Effect |
/// | --- | --- |
/// | `A: COMMAND` | Runs a command, which must succeed. `AB:` runs it on both devices. |
/// | `A: COMMAND => PATTERN` | Also requires matching output, with white space reduced to single spaces. |
/// | `A exits 2: COMMAND => PATTERN` | Requires that exit status instead of success. A crash always fails. |
/// | `sync` | Syncs both devices without a conflict. |
/// | `sign in B` | Signs in a device. |
/// | `file NAME: TEXT` | Writes FOLDER/NAME. A vertical bar is a line break. |
/// | `today is DATE [HH:MM]` | Sets the clocks of both devices. The default is noon. |
/// | `sensor TRACKER: NUMBER` | Posts a bare number. The sensor keeps the id of its first tracker. |
/// | `lose the server` | Creates the account again in a new database, and signs in both devices. |
/// | `lose all data` | Also removes the data folders of both devices. |
///
/// In a command, SAMPLES and CASES are the two folders of import samples. NEWEST is the id of the newest
/// entry, and SAME repeats that id. `Weight#1` is the id of the oldest tracker with that name, and `@Rent`
/// that of the newest entry with that word.
class ScriptRunner
{
public:
    ScriptRunner();

    /// Runs the lines of \p script until one fails. \returns a description of the failure, or empty text.
    QByteArray run(const QString &script);
    QString dataFolder() const { return m_system.client.dataFolder(); } ///< of the device A
    Installation &device(QChar name) { return name == u'A' ? m_system.client : m_second; }

private:
    bool runLine(const QString &line);
    bool runCommand(const QString &deviceNames, const QString &command, int exitCode = 0,
                    const QString &pattern = {});
    QStringList expandArguments(const Installation &installation, const QString &command);
    bool postReading(const QString &trackerName, const QString &number);
    bool replaceServer();

    SystemFixture m_system;
    Installation m_second{m_system.path(QStringLiteral("second"))};
    QString m_newestEntryId;
    QString m_sensorTrackerId;
    QByteArray m_sensorToken;
    QByteArray m_lastOutput;
};

} // namespace daybook
