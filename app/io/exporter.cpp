#include "app/io/exporter.h"

#include "app/platform/platform.h"
#include "app/profile/profilepaths.h"
#include "models/io/csvreader.h"
#include "models/store/entrycursor.h"
#include "sync/protocol/entrycodec.h"
#include "sync/protocol/json/jsonwriter.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QSaveFile>

#include <utility>

namespace daybook {

namespace {

/// Provides the translation context.
struct Exporter
{
    Q_DECLARE_TR_FUNCTIONS(Exporter)
};

QString changeType(const Entry &entry)
{
    if (entry.deleted)
        return QStringLiteral("deleted");
    return entry.server && !entry.server->deleted ? QStringLiteral("changed") : QStringLiteral("added");
}

/// Returns the server version, or 0 for a new entry. An import uses it to detect later changes.
qint64 serverVersion(const Entry &entry) { return entry.server ? entry.server->version : 0; }

bool isJsonPath(const QString &path)
{
    return path.endsWith(QLatin1StringView(".json"), Qt::CaseInsensitive);
}

/// Formats entries as JSON or CSV.
class ExportFormatter
{
public:
    /// If \p includesSyncState is true, each entry also has its change type, error code and version.
    ExportFormatter(bool isJson, bool includesSyncState)
        : m_isJson(isJson),
          m_includesSyncState(includesSyncState)
    {
    }

    QByteArray header() const
    {
        if (m_isJson)
            return "{\"entries\":[";
        const QLatin1StringView columnNames("recordedAt,value,category,note");
        return QByteArray(columnNames.data()) +
               (m_includesSyncState ? ",change,problem,clientEntryId,version\r\n" : "\r\n");
    }
    QByteArray format(const QList<Entry> &entries)
    {
        QByteArray text;
        for (const Entry &entry : entries) {
            if (m_isJson)
                text += std::exchange(m_isFirst, false) ? "\n" : ",\n";
            text += m_isJson ? toJsonText(entry) : toCsvRow(toCells(entry)).toUtf8();
        }
        return text;
    }
    QByteArray footer() const { return m_isJson ? "\n]}\n" : ""; }

private:
    QByteArray toJsonText(const Entry &entry) const
    {
        JsonWriter writer;
        writer.text(QLatin1StringView("clientEntryId"), entry.id.toString());
        writeFields(writer, entry.fields);
        if (m_includesSyncState)
            writer.text(QLatin1StringView("change"), changeType(entry))
                .text(QLatin1StringView("problem"), entry.sync.errorCode)
                .number(QLatin1StringView("version"), serverVersion(entry));
        return writer.object();
    }
    QStringList toCells(const Entry &entry) const
    {
        const EntryFields &fields = entry.fields;
        QStringList cells = {fields.recordedAt.toRfc3339(), fields.value.toString(),
                             escapeFormula(fields.category), escapeFormula(fields.note)};
        if (m_includesSyncState)
            cells << changeType(entry) << entry.sync.errorCode << entry.id.toString()
                  << QString::number(serverVersion(entry));
        return cells;
    }

    bool m_isJson;
    bool m_includesSyncState;
    bool m_isFirst = true;
};

Error writeError(const QString &path, const QString &reason)
{
    return {ErrorKind::InvalidArgument,
            Exporter::tr("Cannot write the entries to %1 (%2). Choose another location.").arg(path, reason),
            QStringLiteral("FILE_ERROR")};
}

/// Returns the next chunk of a file, or an empty array at the end.
using ChunkSource = std::function<Result<QByteArray>()>;

/// Writes a file atomically. Flushes the content before the rename and the directory after it.
Result<void> writeDurably(const QString &path, const ChunkSource &nextChunk)
{
    QSaveFile file(path);
    const auto lastError = [&] {
        return writeError(path,
                          file.error() == QFileDevice::NoError ? qt_error_string() : file.errorString());
    };
    if (!file.open(QIODevice::WriteOnly) ||
        !file.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner))
        return lastError();
    for (;;) {
        TRY_ASSIGN(const auto chunk, nextChunk());
        if (chunk.isEmpty())
            break;
        if (file.write(chunk) != chunk.size())
            return lastError();
    }
    if (file.flush() && syncFile(file.handle()) && file.commit() &&
        syncFolder(QFileInfo(path).canonicalPath()))
        return {};
    return lastError();
}

Result<void> writeFile(const QString &path, ExistingFile existing, const ChunkSource &nextChunk)
{
    QFile placeholder(path); // Reserves the name, so that no other process can create the file.
    if (existing == ExistingFile::Fail && !placeholder.open(QIODevice::WriteOnly | QIODevice::NewOnly))
        return placeholder.exists()
                   ? Error{ErrorKind::InvalidArgument,
                           Exporter::tr("The file %1 already exists. Choose another name.").arg(path),
                           QStringLiteral("FILE_ERROR")}
                   : writeError(path, placeholder.errorString());
    const auto written = writeDurably(path, nextChunk);
    if (!written && placeholder.isOpen())
        placeholder.remove();
    return written;
}

} // namespace

QJsonObject toJson(const EntryFields &fields)
{
    return {
        // A value has at most 15 significant digits, so a double preserves it.
        {QStringLiteral("value"), static_cast<double>(fields.value.thousandths()) / 1000.0},
        {QStringLiteral("recordedAt"), fields.recordedAt.toRfc3339()},
        {QStringLiteral("category"), fields.category},
        {QStringLiteral("note"), fields.note},
    };
}

Result<void> writeEntries(const QString &path, const QList<Entry> &entries, ExistingFile existing)
{
    ExportFormatter formatter(isJsonPath(path), true);
    QList<QByteArray> chunks = {formatter.header() + formatter.format(entries) + formatter.footer()};
    return writeFile(path, existing, [&] { return chunks.isEmpty() ? QByteArray() : chunks.takeFirst(); });
}

Result<qint64> exportEntries(const ProfilePaths &paths, AccountId account, const QString &path,
                             ExistingFile existing, const std::function<bool(qint64)> &shouldContinue)
{
    TRY_ASSIGN(const auto cursor, EntryCursor::open(paths.databasePath(), account));
    ExportFormatter formatter(isJsonPath(path), false);
    QByteArray header = formatter.header();
    QByteArray footer = formatter.footer();
    qint64 count = 0;
    TRY(writeFile(path, existing, [&]() -> Result<QByteArray> {
        TRY_ASSIGN(const auto entries, cursor->next());
        count += entries.size();
        if (!shouldContinue(count))
            return Error{ErrorKind::Stale, QStringLiteral("the export was canceled")};
        return std::exchange(header, {}) + formatter.format(entries) +
               (entries.isEmpty() ? std::exchange(footer, {}) : QByteArray());
    }));
    return count;
}

Result<void> streamEntries(const ProfilePaths &paths, AccountId account, bool isJson,
                           const std::function<void(const QByteArray &)> &write)
{
    TRY_ASSIGN(const auto cursor, EntryCursor::open(paths.databasePath(), account));
    ExportFormatter formatter(isJson, false);
    write(formatter.header());
    for (;;) {
        TRY_ASSIGN(const auto entries, cursor->next());
        if (entries.isEmpty())
            break;
        write(formatter.format(entries));
    }
    write(formatter.footer());
    return {};
}

} // namespace daybook
