#include "models/import/read/ziparchive.h"

#include "models/import/read/importlimits.h"
#include "models/import/types/importtypes.h"

#include <QRegularExpression>
#include <QScopeGuard>

#include <zip.h>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Apple Health's export shrinks about 25 times. Deflate can reach a ratio of 1,000.
constexpr double maxCompressionRatio = 150;
/// Below this uncompressed size, any ratio is harmless.
constexpr double harmlessSize = 32e6;
constexpr double maxUncompressedSize = 16e9;

/// Decompresses one member, and stops at the size that the archive states.
class MemberDevice final : public QIODevice
{
public:
    MemberDevice(zip_file_t *file, qint64 size) : m_file(file, zip_fclose), m_size(size) { open(ReadOnly); }

    bool isSequential() const override { return true; }
    qint64 size() const override { return m_size; }
    qint64 bytesAvailable() const override { return QIODevice::bytesAvailable() + m_size - m_readSize; }

protected:
    qint64 readData(char *data, qint64 maxSize) override
    {
        const qint64 count =
            zip_fread(m_file.get(), data, zip_uint64_t(std::min(maxSize, m_size - m_readSize)));
        m_readSize += std::max<qint64>(count, 0);
        // libzip verifies the checksum when it reads beyond the last byte.
        if (char extra = 0; count >= 0 && (m_readSize < m_size || zip_fread(m_file.get(), &extra, 1) == 0))
            return count;
        setErrorString(ZipArchive::tr("the archive is damaged"));
        return -1;
    }
    qint64 writeData(const char *, qint64) override { return -1; }

private:
    std::unique_ptr<zip_file_t, decltype(&zip_fclose)> m_file;
    qint64 m_size;
    qint64 m_readSize = 0;
};

Error damagedArchiveError(const char *reason)
{
    return importFileError(
        ZipArchive::tr("The archive or workbook is incomplete or damaged (%1). Export or download it again.")
            .arg(QString::fromUtf8(reason)));
}

} // namespace

Result<std::unique_ptr<ZipArchive>> ZipArchive::open(const QString &path, const QByteArray &bytes)
{
    std::unique_ptr<ZipArchive> result(new ZipArchive);
    result->m_bytes = bytes;
    zip_error_t error;
    zip_error_init(&error);
    const auto cleanup = qScopeGuard([&error] { zip_error_fini(&error); });
    zip_source_t *source = nullptr;
    if (path.isEmpty())
        source = zip_source_buffer_create(result->m_bytes.constData(), zip_uint64_t(bytes.size()), 0, &error);
    else
        source = zip_source_file_create(path.toUtf8().constData(), 0, -1, &error);
    zip_t *archive = source ? zip_open_from_source(source, ZIP_RDONLY, &error) : nullptr;
    result->m_archive = archive;
    if (!archive) {
        zip_source_free(source);
        return damagedArchiveError(zip_error_strerror(&error));
    }
    static const QRegularExpression leavesArchive(uR"(\A([/\\]|\w:)|(\A|[/\\])\.\.([/\\]|\z))"_s);
    const zip_int64_t count = zip_get_num_entries(archive, 0);
    TRY(checkLimit(ImportLimit::Members, count));
    double size = 0;
    for (zip_int64_t i = 0; i < count; ++i) {
        zip_stat_t member;
        if (zip_stat_index(archive, zip_uint64_t(i), 0, &member) != 0)
            return damagedArchiveError(zip_strerror(archive));
        const QString name = QString::fromUtf8(member.name);
        if (member.encryption_method != ZIP_EM_NONE)
            return importFileError(tr(
                "The archive is encrypted. Extract it with its password, and import the extracted files."));
        if (name.contains(leavesArchive))
            return importFileError(
                tr("The path “%1” leads out of the archive, so the archive is unsafe. Export it again.")
                    .arg(name));
        size += double(member.size);
        if (name.endsWith(u'/'))
            continue;
        result->m_names += name;
        result->m_sizes += qint64(member.size);
        result->m_indexes += member.index;
    }
    // Members can share their compressed data, so only the size of the file is reliable.
    zip_stat_t file;
    if (zip_source_stat(source, &file) != 0)
        return damagedArchiveError(zip_strerror(archive));
    if (size > std::clamp(double(file.size) * maxCompressionRatio, harmlessSize, maxUncompressedSize))
        return importFileError(
            tr("The archive expands to an implausible size. If you trust it, extract it and "
               "import the extracted files."));
    return result;
}

ZipArchive::~ZipArchive() { zip_discard(m_archive); }

Result<std::unique_ptr<QIODevice>> ZipArchive::openMember(qsizetype position) const
{
    zip_file_t *file = zip_fopen_index(m_archive, m_indexes.at(position), 0);
    if (!file)
        return damagedArchiveError(zip_strerror(m_archive));
    return std::unique_ptr<QIODevice>(std::make_unique<MemberDevice>(file, m_sizes.at(position)));
}

} // namespace daybook
