#include "app/profile/journaldrafts.h"

#include "app/profile/profilepaths.h"
#include "sync/internal/filesystem.h"

#include <QDir>
#include <QFile>
#include <QSaveFile>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

Error draftFileError(const QString &path)
{
    return {ErrorKind::StoreReadOnly, u"cannot change %1"_s.arg(path)};
}

} // namespace

JournalDrafts::JournalDrafts(const ProfilePaths &paths, AccountId account)
    : m_folder(paths.draftsPath(account))
{
}

QString JournalDrafts::filePath(const RecordId &trackerId) const
{
    return u"%1/%2.txt"_s.arg(m_folder, trackerId.toString());
}

QStringList JournalDrafts::fileNames() const { return QDir(m_folder).entryList({u"*.txt"_s}, QDir::Files); }

bool JournalDrafts::isEmpty() const { return fileNames().isEmpty(); }

QString JournalDrafts::text(const RecordId &trackerId) const
{
    QFile file(filePath(trackerId));
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

Result<void> JournalDrafts::setText(const RecordId &trackerId, const QString &text) const
{
    const QString path = filePath(trackerId);
    if (text.isEmpty()) {
        if (QFile::exists(path) && !QFile::remove(path))
            return draftFileError(path);
        return {};
    }
    QSaveFile file(path);
    if (!QDir().mkpath(m_folder) || !file.open(QIODevice::WriteOnly) || !restrictToOwner(file) ||
        file.write(text.toUtf8()) < 0 || !file.commit())
        return draftFileError(path);
    return {};
}

Result<void> JournalDrafts::moveTo(const JournalDrafts &target) const
{
    const QDir folder(m_folder);
    const QStringList names = fileNames();
    for (const QString &name : names) {
        const QString path = QDir(target.m_folder).filePath(name);
        if (!QFile::exists(path) &&
            !(QDir().mkpath(target.m_folder) && QFile::rename(folder.filePath(name), path)))
            return draftFileError(path);
    }
    return removeAll();
}

Result<void> JournalDrafts::removeAll() const
{
    if (!QDir(m_folder).removeRecursively())
        return draftFileError(m_folder);
    return {};
}

} // namespace daybook
