#include "tests/support/installation.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QSaveFile>

namespace daybook {

namespace {

constexpr int cliTimeoutMs = 60'000;

/// Removes the shared memory files of libfaketime when \p process finishes. A killed process would leak them.
void removeFaketimeFiles(const QProcess &process)
{
    const auto id = std::make_shared<qint64>();
    QObject::connect(&process, &QProcess::started, &process, [id, &process] { *id = process.processId(); });
    QObject::connect(&process, &QProcess::finished, &process, [id] {
        for (const auto *name : {"/dev/shm/faketime_shm_%1", "/dev/shm/sem.faketime_sem_%1"})
            QFile::remove(QString::fromLatin1(name).arg(*id));
    });
}

} // namespace

#ifdef DAYBOOK_FAKETIME
void Installation::setClockOffset(std::chrono::seconds offset)
{
    QDir().mkpath(m_folder);
    QSaveFile clock(m_folder + QStringLiteral("/clock"));
    if (!clock.open(QIODevice::WriteOnly))
        qFatal("Cannot write the clock offset: %s", qPrintable(clock.errorString()));
    clock.write((offset.count() < 0 ? "" : "+") + QByteArray::number(qint64(offset.count())) + "s\n");
    clock.commit();
    m_environment.insert(QStringLiteral("LD_PRELOAD"), QStringLiteral(DAYBOOK_FAKETIME));
    m_environment.insert(QStringLiteral("FAKETIME_TIMESTAMP_FILE"), clock.fileName());
    m_environment.insert(QStringLiteral("FAKETIME_NO_CACHE"), QStringLiteral("1"));
    m_environment.insert(QStringLiteral("FAKETIME_DONT_FAKE_MONOTONIC"), QStringLiteral("1"));
}
#endif

std::unique_ptr<QProcess> Installation::createProcess() const
{
    QDir().mkpath(m_folder + QStringLiteral("/home"));
    QProcessEnvironment environment = m_environment;
    environment.insert(QStringLiteral("HOME"), m_folder + QStringLiteral("/home"));
    environment.insert(QStringLiteral("XDG_CONFIG_HOME"), m_folder + QStringLiteral("/home/config"));
    environment.insert(QStringLiteral("TMPDIR"), m_folder + QStringLiteral("/home"));
    environment.insert(QStringLiteral("QT_QPA_PLATFORM"), QStringLiteral("offscreen"));
    environment.remove(QStringLiteral("DBUS_SESSION_BUS_ADDRESS")); // Disables the keychain.
    auto process = std::make_unique<QProcess>();
    process->setProcessEnvironment(environment);
    if (environment.contains(QStringLiteral("LD_PRELOAD")))
        removeFaketimeFiles(*process);
    return process;
}

QJsonObject Installation::storedSession() const
{
    QDirIterator files(m_folder + QStringLiteral("/home/config/daybook/sessions"), {QStringLiteral("*.json")},
                       QDir::Files);
    if (!files.hasNext())
        return {};
    QFile file(files.next());
    return file.open(QIODevice::ReadOnly) ? QJsonDocument::fromJson(file.readAll()).object() : QJsonObject();
}

std::unique_ptr<QProcess> Installation::startCli(const QStringList &arguments) const
{
    auto process = createProcess();
    QStringList command = m_cliWrapper;
    command << programFolder() + QStringLiteral("/daybook-cli") << arguments << QStringLiteral("--data")
            << dataFolder();
    process->start(command.first(), command.mid(1));
    return process;
}

std::unique_ptr<QProcess> Installation::startApp(const QStringList &arguments) const
{
    auto process = createProcess();
    process->start(programFolder() + QStringLiteral("/daybook"),
                   QStringList(arguments) << QStringLiteral("--data") << dataFolder());
    return process;
}

QString Installation::addTracker(const QString &name, const QStringList &options) const
{
    const QStringList command{QStringLiteral("tracker"), QStringLiteral("add"), name,
                              QStringLiteral("--json")};
    return runCli(command + options).json().value(u"id").toString();
}

ProcessResult Installation::runCli(const QStringList &arguments, const QByteArray &input) const
{
    const auto process = startCli(arguments);
    process->write(input);
    process->closeWriteChannel();
    ProcessResult result;
    if (process->waitForFinished(cliTimeoutMs) && process->exitStatus() == QProcess::NormalExit)
        result.exitCode = process->exitCode();
    else
        process->kill();
    result.output = process->readAllStandardOutput();
    result.errorOutput = process->readAllStandardError();
    return result;
}

} // namespace daybook
