#include "tests/integration/scriptrunner.h"

#include "tests/blackbox/testuser.h"
#include "tests/support/files.h"

#include <QDir>
#include <QRegularExpression>
#include <QTest>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the ids of the trackers \p name, oldest first.
QStringList namesakeIds(const Installation &installation, const QString &name)
{
    const QJsonObject list = installation.runCli({u"tracker"_s, u"list"_s, u"--json"_s}).json();
    QStringList ids;
    for (const QJsonArray trackers = list[u"trackers"].toArray(); const auto &tracker : trackers) {
        if (stringField(tracker, "name") == name)
            ids += stringField(tracker, "id");
    }
    ids.sort();
    return ids;
}

} // namespace

ScriptRunner::ScriptRunner()
{
    m_system.client.setEnvironment(u"LC_ALL"_s, u"de_DE.UTF-8"_s);
    m_second.setEnvironment(u"LC_ALL"_s, u"en_US.UTF-8"_s);
}

QByteArray ScriptRunner::run(const QString &script)
{
    if (!m_system.isReady())
        return "Cannot start the server and sign in";
    for (const QString &untrimmed : script.split(u'\n')) {
        m_lastOutput.clear();
        if (const QString line = untrimmed.trimmed(); !line.isEmpty() && !runLine(line))
            return line.toUtf8() + '\n' + m_lastOutput;
    }
    return {};
}

bool ScriptRunner::runLine(const QString &line)
{
    const QString head = line.section(u':', 0, 0);
    QString tail = line.section(u": "_s, 1);
    if (line == u"sync")
        return runCommand(u"ABA"_s, line);
    if (line.startsWith(u"sign in "))
        return m_system.signInOn(device(line.back()));
    if (line.startsWith(u"file "))
        return overwriteFile(m_system.path(head.section(u' ', 1)), tail.replace(u'|', u'\n').toUtf8());
    if (line.startsWith(u"sensor "))
        return postReading(head.section(u' ', 1), tail);
    if (line == u"lose the server")
        return replaceServer();
    if (line == u"lose all data")
        return QDir(dataFolder()).removeRecursively() && QDir(m_second.dataFolder()).removeRecursively() &&
               replaceServer();
    if (line.startsWith(u"today is ")) {
        const QDateTime now(QDate::fromString(line.section(u' ', 2, 2), Qt::ISODate),
                            QTime::fromString(line.split(u' ').value(3, u"12:00"_s), Qt::ISODate));
        // The extra seconds keep the minute, although the offset is rounded.
        const std::chrono::seconds offset(QDateTime::currentDateTime().secsTo(now) + 2);
        m_system.client.setClockOffset(offset);
        m_second.setClockOffset(offset);
        return now.isValid();
    }
    static const QRegularExpression commandHead(u"^([AB]+)(?: exits (\\d+))?$"_s);
    const QRegularExpressionMatch match = commandHead.match(head);
    return match.hasMatch() && runCommand(match.captured(1), tail.section(u" => "_s, 0, 0),
                                          match.captured(2).toInt(), tail.section(u" => "_s, 1));
}

bool ScriptRunner::runCommand(const QString &deviceNames, const QString &command, int exitCode,
                              const QString &pattern)
{
    // Qt has its own locale data, but newer versions print a notice if the C library lacks the locale.
    static const QRegularExpression localeNotice(u"^Detected locale .*? for more information. ?"_s);
    return std::ranges::all_of(deviceNames, [&](QChar name) {
        const ProcessResult result = device(name).runCli(expandArguments(device(name), command));
        const QString output =
            QString::fromUtf8(result.errorOutput + result.output).simplified().remove(localeNotice);
        m_lastOutput = u"%1 exits with %2: %3"_s.arg(name).arg(result.exitCode).arg(output).toUtf8();
        return result.exitCode == exitCode && output.contains(QRegularExpression(pattern));
    });
}

QStringList ScriptRunner::expandArguments(const Installation &installation, const QString &command)
{
    if (command.contains(u"NEWEST")) {
        const QJsonObject list = installation.runCli({u"list"_s, u"--json"_s}).json();
        m_newestEntryId = stringField(list[u"entries"][0], "clientEntryId");
    }
    QStringList arguments = QProcess::splitCommand(command);
    for (QString &argument : arguments) {
        if (argument.startsWith(u'@')) {
            const QJsonObject list =
                installation.runCli({u"list"_s, u"--json"_s, u"--search"_s, argument.mid(1)}).json();
            argument = stringField(list[u"entries"][0], "clientEntryId");
        }
        if (const QStringList parts = argument.split(u'#'); parts.size() == 2 && !parts.first().isEmpty())
            argument = namesakeIds(installation, parts.first()).value(parts.last().toInt() - 1, argument);
    }
    return arguments.replaceInStrings(u"NEWEST"_s, m_newestEntryId)
        .replaceInStrings(u"SAME"_s, m_newestEntryId)
        .replaceInStrings(u"FOLDER"_s, m_system.path({}))
        .replaceInStrings(u"SAMPLES"_s, QFINDTESTDATA("../models/import/samples"))
        .replaceInStrings(u"CASES"_s, QFINDTESTDATA("../compatibility/version3/import/samples"));
}

bool ScriptRunner::postReading(const QString &trackerName, const QString &number)
{
    if (m_sensorToken.isEmpty())
        m_sensorToken =
            m_system.client.runCli(u"token create Scale --scope add"_s.split(u' ')).output.trimmed();
    if (m_sensorTrackerId.isEmpty())
        m_sensorTrackerId = namesakeIds(m_system.client, trackerName).value(0);
    const Request request{.target = "/v1/readings",
                          .key = newId(),
                          .body = uR"({"tracker":"%1","value":%2})"_s.arg(m_sensorTrackerId, number).toUtf8(),
                          .extraHeaders = "Authorization: Bearer " + m_sensorToken + "\r\n"};
    server::RawClient client(m_system.server.url());
    client.send(request.toBytes());
    const server::RawResponse response = client.receive();
    m_lastOutput = response.body;
    return response.status == 201;
}

bool ScriptRunner::replaceServer()
{
    m_sensorToken.clear();
    return m_system.server.terminate() == 0 && QFile::remove(m_system.path(u"server.sqlite"_s)) &&
           m_system.server.addAccount(u"ana"_s, u"a long password"_s) && m_system.server.start() &&
           m_system.signInOn(m_system.client) && m_system.signInOn(m_second);
}

} // namespace daybook
