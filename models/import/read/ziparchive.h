#pragma once

#include <DaybookSync/Result>

#include <QCoreApplication>
#include <QIODevice>

#include <memory>

struct zip;

namespace daybook {

/// Reads the members of a ZIP archive without extracting them to disk. Usable in any one thread.
class ZipArchive
{
    Q_DECLARE_TR_FUNCTIONS(ZipArchive)

public:
    /// Opens the file \p path, or \p bytes if \p path is empty.
    ///
    /// Fails with an importFileError() if the archive is damaged or encrypted, has a path that leaves the
    /// archive, or is a decompression bomb.
    static Result<std::unique_ptr<ZipArchive>> open(const QString &path, const QByteArray &bytes);
    ~ZipArchive();
    Q_DISABLE_COPY_MOVE(ZipArchive)

    const QStringList &names() const { return m_names; }   ///< the paths of the members, except for folders
    const QList<qint64> &sizes() const { return m_sizes; } ///< in the order of names(), in bytes
    /// Returns a sequential device for the member at \p position in names(). It must not outlive the archive.
    /// Reading fails if the member is damaged.
    Result<std::unique_ptr<QIODevice>> openMember(qsizetype position) const;

private:
    ZipArchive() = default;

    QByteArray m_bytes;
    zip *m_archive = nullptr;
    QStringList m_names;
    QList<qint64> m_sizes;
    QList<quint64> m_indexes; ///< of libzip
};

} // namespace daybook
