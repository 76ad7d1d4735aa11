#include "tests/bench/programrun.h"

#include <QCoreApplication>
#include <QProcess>

using namespace Qt::StringLiterals;

namespace daybook {

QString programPath(const char *name)
{
    return QCoreApplication::applicationDirPath() + u'/' + QLatin1StringView(name);
}

Result<QByteArray> runOnce(const QStringList &command, RunMeasurements &runs, const QByteArray &input)
{
    constexpr int timeoutMs = 1'800'000;
    QProcess launcher;
    launcher.start(programPath("daybook-bench-launch"), command);
    launcher.write(input);
    launcher.closeWriteChannel();
    const bool hasFinished = launcher.waitForFinished(timeoutMs);
    const QByteArray errors = launcher.readAllStandardError().trimmed();
    const QList<QByteArray> fields = errors.mid(errors.lastIndexOf('\n') + 1).split(' ');
    if (!hasFinished || launcher.exitStatus() != QProcess::NormalExit || launcher.exitCode() != 0 ||
        fields.size() != 2)
        return Error{ErrorKind::Internal,
                     u"%1 failed: %2"_s.arg(command.join(u' '), QString::fromLocal8Bit(errors))};
    runs.milliseconds.add(fields.at(0).toDouble());
    runs.megabytes.add(fields.at(1).toDouble() / 1e6);
    return launcher.readAllStandardOutput();
}

} // namespace daybook
