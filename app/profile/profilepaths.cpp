#include "app/profile/profilepaths.h"

#include "models/conversion/unsentchanges.h"
#include "models/store/daybookschema.h"
#include "sync/internal/filesystem.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFileInfo>
#include <QStandardPaths>

namespace daybook {

using namespace Qt::StringLiterals;

ProfilePaths::ProfilePaths(const QString &path)
{
    QString requestedPath = path;
    if (path.isEmpty())
        requestedPath = QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + u"/daybook"_s;
    // canonicalFilePath() requires an existing path, so resolve the nearest existing ancestor.
    QFileInfo ancestor(QDir::cleanPath(QFileInfo(requestedPath).absoluteFilePath()));
    QString missingPath;
    while (!ancestor.exists() && !QDir(ancestor.filePath()).isRoot()) {
        missingPath.prepend(QLatin1Char('/') + ancestor.fileName());
        ancestor = QFileInfo(ancestor.path());
    }
    // On Windows, even the root may be missing, such as an unplugged drive.
    const QString ancestorPath = ancestor.exists() ? ancestor.canonicalFilePath() : ancestor.filePath();
    m_path = QDir::cleanPath(ancestorPath + missingPath);
}

QString ProfilePaths::databasePath() const { return m_path + u"/daybook3.sqlite"_s; }

DatabaseHandle ProfilePaths::database(AccountId account) const
{
    return {databasePath(), {daybookSchema().collections, reviseUnsentEntries}, account};
}

QString ProfilePaths::settingsPath() const { return m_path + u"/settings.ini"_s; }

QString ProfilePaths::certificatesPath() const { return m_path + u"/certificates.ini"_s; }

QString ProfilePaths::draftsPath(AccountId account) const
{
    return m_path + u"/drafts-%1"_s.arg(account.key());
}

QString ProfilePaths::secondDevicePath(AccountId account) const
{
    return m_path + u"/second-profile-%1"_s.arg(account.key());
}

QString ProfilePaths::socketName() const
{
    const QByteArray hash =
        QCryptographicHash::hash(foldPathCase(m_path).toUtf8(), QCryptographicHash::Sha256).toHex().left(16);
    return u"daybook-"_s + QString::fromLatin1(hash);
}

} // namespace daybook
