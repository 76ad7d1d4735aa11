#include "app/io/exporter.h"

#include "app/platform/platform.h"
#include "app/profile/profilepaths.h"
#include "models/entry/fieldtext.h"
#include "models/io/csvformat.h"
#include "models/io/csvreader.h"
#include "models/store/entrycursor.h"
#include "sync/protocol/fieldcodec.h"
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

QString changeType(const Record &entry)
{
    if (entry.deleted)
        return QStringLiteral("deleted");
    return entry.server && !entry.server->deleted ? QStringLiteral("changed") : QStringLiteral("added");
}

/// Returns the server version, or 0 for a new entry. An import uses it to detect later changes.
qint64 serverVersion(const Record &entry) { return entry.server ? entry.server->version : 0; }

bool isJsonPath(const QString &path)
{
    return path.endsWith(QLatin1StringView(".json"), Qt::CaseInsensitive);
}

/// Formats entries as JSON or CSV.
class ExportFormatter
{
public:
    /// If \p includesSyncState is true, each entry also has its change type, error code and version.
    /// \p additionalColumns names the optional fields for which a CSV file has a column.
    ExportFormatter(bool isJson, bool includesSyncState, QStringList additionalColumns)
        : m_isJson(isJson),
          m_includesSyncState(includesSyncState),
          m_additionalColumns(std::move(additionalColumns))
    {
    }

    QByteArray header() const
    {
        if (m_isJson)
            return "{\"entries\":[";
        QByteArray names = "recordedAt,value,category,note";
        if (m_includesSyncState)
            names += ",change,problem,clientEntryId,version";
        for (const QString &name : m_additionalColumns)
            names += ',' + name.toUtf8();
        if (!m_includesSyncState) // The id is last, so that scripts find the other columns where they were.
            names += ",clientEntryId";
        return names + "\r\n";
    }
    QByteArray format(const QList<Record> &entries)
    {
        QByteArray text;
        for (const Record &entry : entries) {
            if (m_isJson)
                text += std::exchange(m_isFirst, false) ? "\n" : ",\n";
            text += m_isJson ? toJsonText(entry) : toCsvRow(toCells(entry)).toUtf8();
        }
        return text;
    }
    QByteArray footer() const { return m_isJson ? "\n]}\n" : ""; }

private:
    QByteArray toJsonText(const Record &entry) const
    {
        JsonWriter writer;
        const EntryFields fields = EntryFields::from(entry.fields);
        writer.text(QLatin1StringView("clientEntryId"), entry.id.toString())
            .number(QLatin1StringView("value"), fields.value)
            .text(QLatin1StringView("recordedAt"), fields.recordedAt.toRfc3339())
            .text(QLatin1StringView("category"), fields.category)
            .text(QLatin1StringView("note"), fields.note);
        if (const Fields nested = entry.collection.nestedFields(entry.fields); !nested.isEmpty())
            writer.rawJson(QLatin1StringView("fields"), encodeFields(nested));
        if (m_includesSyncState)
            writer.text(QLatin1StringView("change"), changeType(entry))
                .text(QLatin1StringView("problem"), entry.sync.errorCode)
                .number(QLatin1StringView("version"), serverVersion(entry));
        return writer.object();
    }
    QStringList toCells(const Record &entry) const
    {
        const EntryFields fields = EntryFields::from(entry.fields);
        QStringList cells = {fields.recordedAt.toRfc3339(), fields.value.toString(),
                             escapeFormula(fields.category), escapeFormula(fields.note)};
        if (m_includesSyncState)
            cells << changeType(entry) << entry.sync.errorCode << entry.id.toString()
                  << QString::number(serverVersion(entry));
        for (const QString &name : m_additionalColumns)
            cells += toCsvCell(entry.fields.value(name));
        if (!m_includesSyncState)
            cells += entry.id.toString();
        return cells;
    }

    bool m_isJson;
    bool m_includesSyncState;
    QStringList m_additionalColumns;
    bool m_isFirst = true;
};

/// Returns a formatter for all entries of \p cursor. A CSV file has no columns for unused additional fields.
Result<ExportFormatter> createExportFormatter(EntryCursor &cursor, bool isJson)
{
    QStringList columns;
    for (const FieldSpec &field : isJson ? QList<FieldSpec>() : additionalEntryFields()) {
        TRY_ASSIGN(const bool isUsed, cursor.hasValues(field));
        if (isUsed)
            columns += field.name;
    }
    return ExportFormatter(isJson, false, columns);
}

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

Result<void> writeEntries(const QString &path, const QList<Record> &entries, ExistingFile existing)
{
    QStringList columns;
    for (const FieldSpec &field : additionalEntryFields()) {
        if (std::ranges::any_of(entries,
                                [&field](const Record &entry) { return entry.fields.contains(field.name); }))
            columns += field.name;
    }
    ExportFormatter formatter(isJsonPath(path), true, columns);
    QList<QByteArray> chunks = {formatter.header() + formatter.format(entries) + formatter.footer()};
    return writeFile(path, existing, [&] { return chunks.isEmpty() ? QByteArray() : chunks.takeFirst(); });
}

Result<qint64> exportEntries(const ProfilePaths &paths, AccountId account, const QString &path,
                             ExistingFile existing, const std::function<bool(qint64)> &shouldContinue)
{
    TRY_ASSIGN(const auto cursor, EntryCursor::open(paths.databasePath(), account));
    TRY_ASSIGN(auto formatter, createExportFormatter(*cursor, isJsonPath(path)));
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
    TRY_ASSIGN(auto formatter, createExportFormatter(*cursor, isJson));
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
