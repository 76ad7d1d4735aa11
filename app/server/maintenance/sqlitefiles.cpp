#include "app/server/maintenance/sqlitefiles.h"

#include <QDir>

#include <cerrno>
#include <fcntl.h>

namespace daybook::server {

using namespace Qt::StringLiterals;

QString resolvedPath(const QString &path)
{
    const QFileInfo file(path);
    if (file.exists())
        return file.canonicalFilePath();
    const QFileInfo target(file.isSymLink() ? file.symLinkTarget() : file.absoluteFilePath());
    const QDir folder = target.dir();
    if (!folder.exists())
        return QDir::cleanPath(target.filePath());
    return QDir::cleanPath(QDir(folder.canonicalPath()).filePath(target.fileName()));
}

QStringList databaseFiles(const QString &path)
{
    return {path, path + "-wal"_L1, path + "-shm"_L1, path + "-journal"_L1};
}

Result<std::list<QFile>> lockDatabaseFiles(const QString &path)
{
    std::list<QFile> files;
    for (const QString &filePath : databaseFiles(path)) {
        if (!QFile::exists(filePath))
            continue;
        QFile &file = files.emplace_back(filePath);
        if (!file.open(QIODevice::ReadWrite | QIODevice::ExistingOnly))
            return Error{ErrorKind::StoreUnavailable,
                         u"Cannot open %1: %2."_s.arg(filePath, file.errorString())};
        struct flock lock = {};
        lock.l_type = F_WRLCK;
        if (::fcntl(file.handle(), F_OFD_SETLK, &lock) == 0)
            continue;
        if (errno != EAGAIN && errno != EACCES)
            return Error{ErrorKind::StoreUnavailable,
                         u"Cannot lock %1: %2."_s.arg(filePath, qt_error_string(errno))};
        return Error{ErrorKind::StoreBusy,
                     u"The database %1 is in use. Stop the server, and run the command again."_s.arg(path)};
    }
    return files;
}

} // namespace daybook::server
