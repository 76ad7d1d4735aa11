#include "app/platform/autostart.h"

#include <QCoreApplication>
#include <QDir>
#include <QRegularExpression>
#include <QSaveFile>
#include <QSettings>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

#ifdef Q_OS_WIN

constexpr QLatin1StringView runKey(R"(HKEY_CURRENT_USER\Software\Microsoft\Windows\CurrentVersion\Run)");

QString autostartEntry(const QString &dataFolder)
{
    return uR"("%1" --background --data "%2")"_s.arg(
        QDir::toNativeSeparators(QCoreApplication::applicationFilePath()), QDir(dataFolder).absolutePath());
}

QString readAutostartEntry()
{
    return QSettings(runKey, QSettings::NativeFormat).value("Daybook").toString();
}

Result<void> writeAutostartEntry(const QString &entry)
{
    QSettings run(runKey, QSettings::NativeFormat);
    if (entry.isEmpty())
        run.remove("Daybook");
    else
        run.setValue("Daybook", entry);
    run.sync();
    return run.status() == QSettings::NoError ? Result<void>() : Error{ErrorKind::StoreReadOnly, runKey};
}

#else

QString autostartPath()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation) +
           "/autostart/org.daybook.Daybook.desktop"_L1;
}

/// Applies the quoting of an argument, and then the escapes of a string; see the Desktop Entry Specification.
QString quotedExecArgument(QString argument)
{
    static const QRegularExpression reserved(uR"((["`$\\]))"_s);
    argument.replace(reserved, uR"(\\1)"_s)
        .replace(u'\\', uR"(\\)"_s)
        .replace(u'\n', uR"(\n)"_s)
        .replace(u'%', u"%%"_s);
    return u'"' + argument + u'"';
}

QString autostartEntry(const QString &dataFolder)
{
    return u"[Desktop Entry]\nType=Application\nName=Daybook\nIcon=org.daybook.Daybook\nExec=%1 --background --data %2\n"_s
        .arg(quotedExecArgument(QCoreApplication::applicationFilePath()),
             quotedExecArgument(QDir(dataFolder).absolutePath()));
}

QString readAutostartEntry()
{
    QFile file(autostartPath());
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

Result<void> writeAutostartEntry(const QString &entry)
{
    QSaveFile file(autostartPath());
    bool isWritten = false;
    if (entry.isEmpty())
        isWritten = QFile::remove(file.fileName());
    else if (QDir().mkpath(QFileInfo(file.fileName()).path()) && file.open(QIODevice::WriteOnly))
        isWritten = file.write(entry.toUtf8()) > 0 && file.commit();
    return isWritten ? Result<void>() : Error{ErrorKind::StoreReadOnly, file.fileName()};
}

#endif

} // namespace

bool startsAtLogin(const QString &dataFolder) { return readAutostartEntry() == autostartEntry(dataFolder); }

Result<void> setStartsAtLogin(const QString &dataFolder, bool starts)
{
    if (starts == startsAtLogin(dataFolder))
        return {};
    return writeAutostartEntry(starts ? autostartEntry(dataFolder) : QString());
}

} // namespace daybook
