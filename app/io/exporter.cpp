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

/// The translation context of what a person is told.
struct EntryFile
{
    Q_DECLARE_TR_FUNCTIONS(EntryFile)
};

QString changeOf(const Entry &entry)
{
    if (entry.deleted)
        return QStringLiteral("deleted");
    return entry.server && !entry.server->deleted ? QStringLiteral("changed") : QStringLiteral("added");
}

/// The server's, by which an import knows whether somebody has changed the entry since; 0 where it has none.
qint64 versionOf(const Entry &entry) { return entry.server ? entry.server->version : 0; }

/// How entries stand in a file of that name.
class Layout
{
public:
    /// \p isUnsynced: with what became of each.
    Layout(const QString &path, bool isUnsynced)
        : m_isJson(path.endsWith(QLatin1StringView(".json"), Qt::CaseInsensitive)),
          m_isUnsynced(isUnsynced)
    {
    }

    QByteArray beginning() const
    {
        if (m_isJson)
            return "{\"entries\":[";
        const QLatin1StringView names("recordedAt,value,category,note");
        return QByteArray(names.data()) +
               (m_isUnsynced ? ",change,problem,clientEntryId,version\r\n" : "\r\n");
    }
    QByteArray toText(const QList<Entry> &entries)
    {
        QByteArray text;
        for (const Entry &entry : entries) {
            if (m_isJson)
                text += std::exchange(m_isFirst, false) ? "\n" : ",\n";
            text += m_isJson ? toJsonText(entry) : toCsvRow(toCells(entry)).toUtf8();
        }
        return text;
    }
    QByteArray end() const { return m_isJson ? "\n]}\n" : ""; }

private:
    QByteArray toJsonText(const Entry &entry) const
    {
        JsonWriter writer;
        writer.text(QLatin1StringView("clientEntryId"), entry.id.toString());
        writeFields(writer, entry.fields);
        if (m_isUnsynced)
            writer.text(QLatin1StringView("change"), changeOf(entry))
                .text(QLatin1StringView("problem"), entry.sync.errorCode)
                .number(QLatin1StringView("version"), versionOf(entry));
        return writer.object();
    }
    QStringList toCells(const Entry &entry) const
    {
        const EntryFields &fields = entry.fields;
        QStringList cells = {fields.recordedAt.toRfc3339(), fields.value.toString(),
                             asPlainText(fields.category), asPlainText(fields.note)};
        if (m_isUnsynced)
            cells << changeOf(entry) << entry.sync.errorCode << entry.id.toString()
                  << QString::number(versionOf(entry));
        return cells;
    }

    bool m_isJson;
    bool m_isUnsynced;
    bool m_isFirst = true;
};

Error cannotWrite(const QString &path, const QString &reason)
{
    return {ErrorKind::InvalidArgument,
            EntryFile::tr("the entries cannot be written to %1: %2").arg(path, reason)};
}

/// What gives the text of a file piece by piece, and nothing once it has ended.
using Pieces = std::function<Result<QByteArray>()>;

/// All of it is on the disk before it gets its name, and its name before this returns.
Result<void> writeDurably(const QString &path, const Pieces &next)
{
    QSaveFile file(path);
    const auto failed = [&] {
        return cannotWrite(path,
                           file.error() == QFileDevice::NoError ? qt_error_string() : file.errorString());
    };
    if (!file.open(QIODevice::WriteOnly) ||
        !file.setPermissions(QFileDevice::ReadOwner | QFileDevice::WriteOwner))
        return failed();
    for (;;) {
        const auto piece = next();
        if (!piece)
            return piece.error();
        if (piece->isEmpty())
            break;
        if (file.write(*piece) != piece->size())
            return failed();
    }
    if (file.flush() && syncFile(file.handle()) && file.commit() &&
        syncFolder(QFileInfo(path).canonicalPath()))
        return {};
    return failed();
}

Result<void> writeFile(const QString &path, ExistingFile existing, const Pieces &next)
{
    QFile taken(path); // by this name no other program can begin one meanwhile
    if (existing == ExistingFile::Refuse && !taken.open(QIODevice::WriteOnly | QIODevice::NewOnly))
        return taken.exists()
                   ? Error{ErrorKind::InvalidArgument,
                           EntryFile::tr("there is a file %1 already; choose another name").arg(path)}
                   : cannotWrite(path, taken.errorString());
    const auto written = writeDurably(path, next);
    if (!written && taken.isOpen())
        taken.remove();
    return written;
}

} // namespace

QJsonObject toJson(const EntryFields &fields)
{
    return {
        // 15 significant digits at most, which a double gives back exactly.
        {QStringLiteral("value"), static_cast<double>(fields.value.thousandths()) / 1000.0},
        {QStringLiteral("recordedAt"), fields.recordedAt.toRfc3339()},
        {QStringLiteral("category"), fields.category},
        {QStringLiteral("note"), fields.note},
    };
}

Result<void> writeEntries(const QString &path, const QList<Entry> &entries, ExistingFile existing)
{
    Layout layout(path, true);
    QList<QByteArray> pieces = {layout.beginning() + layout.toText(entries) + layout.end()};
    return writeFile(path, existing, [&] { return pieces.isEmpty() ? QByteArray() : pieces.takeFirst(); });
}

Result<qint64> exportEntries(const DataFolder &folder, AccountId account, const QString &path,
                             ExistingFile existing, const std::function<bool(qint64)> &goesOn)
{
    const auto walk = EntryWalk::begin(folder.databasePath(), account);
    if (!walk)
        return walk.error();
    Layout layout(path, false);
    QByteArray beginning = layout.beginning();
    QByteArray end = layout.end();
    qint64 count = 0;
    const auto written = writeFile(path, existing, [&]() -> Result<QByteArray> {
        const auto entries = (*walk)->next();
        if (!entries)
            return entries.error();
        count += entries->size();
        if (!goesOn(count))
            return Error{ErrorKind::Stale, QStringLiteral("the export was cancelled")};
        return std::exchange(beginning, {}) + layout.toText(*entries) +
               (entries->isEmpty() ? std::exchange(end, {}) : QByteArray());
    });
    return written ? Result<qint64>(count) : Result<qint64>(written.error());
}

} // namespace daybook
