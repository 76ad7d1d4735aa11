#include "app/io/importer.h"

#include "app/profile/profilepaths.h"
#include "models/io/csvreader.h"
#include "models/io/csvsniffer.h"
#include "models/io/jsonarraysplitter.h"
#include "models/store/importwriter.h"
#include "sync/protocol/entrycodec.h"
#include "sync/protocol/json/objectreader.h"
#include "sync/sql/transaction.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFile>
#include <QThread>

#include <algorithm>

namespace daybook {

namespace {

/// The translation context of what a person is told.
struct FileToImport
{
    Q_DECLARE_TR_FUNCTIONS(FileToImport)
};

constexpr qint64 pieceLength = 65'536;
constexpr QByteArrayView byteOrderMark("\xEF\xBB\xBF");
constexpr qsizetype shownEntries = 50;
constexpr qsizetype toldBadRows = 1000;
/// Whoever wants to save meanwhile looks for a free store each millisecond.
constexpr qint64 shortestPause = 3;

BadRow noJson(qint64 line) { return {line, ErrorKind::InvalidArgument, {}}; }

std::variant<ImportedEntry, BadRow> readPiece(const JsonPiece &piece)
{
    const Decoded<JsonValue> json = readJson(piece.text);
    const auto *value = std::get_if<JsonValue>(&json);
    if (value == nullptr)
        return noJson(piece.line);
    MemberReader members(*value);
    ImportedEntry entry{readFields(members), {}};
    if (members.has(QLatin1StringView("clientEntryId")))
        entry.id = members.entryId(QLatin1StringView("clientEntryId"));
    const QString change =
        members.has(QLatin1StringView("change")) ? members.text(QLatin1StringView("change")) : QString();
    const QLatin1StringView version("version");
    if (change == QLatin1StringView("changed"))
        entry.changedVersion = members.has(version) ? members.integer(version, 0) : 0;
    if (!members.ok())
        return BadRow{piece.line, ErrorKind::InvalidArgument, members.problem().detail};
    if (change == QLatin1StringView("deleted"))
        return BadRow{piece.line, ErrorKind::NotFound, entry.fields.value.toString()};
    return entry;
}

/// One file on its way into an account.
class Import
{
public:
    Import(const ImportRequest &request, ImportWriter &writer, const ImportProgress &goesOn)
        : m_request(request),
          m_writer(writer),
          m_goesOn(goesOn),
          m_source(request.path.isEmpty() ? static_cast<QIODevice &>(m_text) : m_file)
    {
        m_text.setData(request.text);
        m_file.setFileName(request.path);
        m_report.rules = request.rules;
        m_report.isWritten = request.writes;
    }

    ImportReport run()
    {
        if (!m_source.open(QIODevice::ReadOnly) || m_source.isSequential()) {
            failToRead();
            return m_report;
        }
        QByteArray beginning = m_source.peek(pieceLength);
        if (beginning.startsWith(byteOrderMark))
            beginning.remove(0, byteOrderMark.size());
        beginning = beginning.trimmed();
        m_report.isTable = !beginning.startsWith('{') && !beginning.startsWith('[');
        if (!m_report.isTable)
            readEntries();
        else if (completeRules())
            readRows();
        return m_report;
    }

private:
    /// Hands the file over piece by piece, up to its end, an error, or whoever does not want to go on.
    template<typename Take>
    bool readAll(const Take &take)
    {
        m_source.seek(0);
        while (!m_source.atEnd()) {
            const QByteArray piece = m_source.read(pieceLength);
            if (piece.isEmpty())
                return failToRead();
            take(piece);
            if (m_report.error || !m_goesOn(m_report, static_cast<double>(m_source.pos()) /
                                                          static_cast<double>(m_source.size())))
                return false;
        }
        return true;
    }

    template<typename Take>
    bool readTable(const Take &take)
    {
        TextDecoder decoder(*m_report.rules.encoding);
        if (!decoder.isValid()) {
            m_report.error =
                Error{ErrorKind::InvalidArgument,
                      FileToImport::tr(
                          "this build does not support the encoding of the file; save the file as UTF-8")};
            return false;
        }
        CsvReader reader(*m_report.rules.separator);
        const auto takeAll = [&take](const QList<CsvRow> &rows) {
            for (const CsvRow &row : rows)
                take(row);
        };
        const bool isWhole =
            readAll([&](const QByteArray &piece) { takeAll(reader.read(decoder.decode(piece))); });
        if (isWhole)
            takeAll(reader.end());
        return isWhole;
    }

    bool completeRules()
    {
        CsvRules &rules = m_report.rules;
        if (m_request.writes && rules.isSettled())
            return true;
        if (!rules.encoding) {
            EncodingGuess guess;
            if (!readAll([&guess](const QByteArray &piece) { guess.add(piece); }))
                return false;
            rules.encoding = guess.encoding();
        }
        if (!rules.separator && TextDecoder(*rules.encoding).isValid()) {
            m_source.seek(0);
            rules.separator = guessSeparator(TextDecoder(*rules.encoding).decode(m_source.read(pieceLength)));
        }
        CsvGuess guess;
        if (!readTable([&guess](const CsvRow &row) { guess.add(row); }))
            return false;
        rules = guess.complete(rules);
        m_report.columns = guess.columns();
        m_report.doubtfulNumber = guess.doubtfulNumber(rules);
        m_report.doubtfulDate = guess.doubtfulDate(rules);
        return rules.isComplete();
    }

    void readRows()
    {
        std::optional<Instant> before;
        QStringList names;
        const bool isWhole = readTable([&](const CsvRow &row) {
            if (row.line <= m_report.rules.namesLine) {
                names = row.cells;
                return;
            }
            const auto read = readCsvEntry(row, m_report.rules, before);
            if (const auto *bad = std::get_if<BadRow>(&read))
                return take(*bad);
            const EntryFields &fields = std::get<EntryFields>(read);
            before = fields.recordedAt.instant;
            ImportedEntry entry{fields};
            const auto cell = [&](const char *name) {
                return row.cells.value(names.indexOf(QLatin1StringView(name)));
            };
            if (m_report.rules.isOwn && cell("change") == QLatin1StringView("changed")) {
                entry.id = ClientEntryId::fromString(cell("clientEntryId"));
                entry.changedVersion = cell("version").toLongLong();
            }
            take(entry);
        });
        if (isWhole)
            flush();
    }

    void readEntries()
    {
        JsonPieces pieces;
        const bool isWhole = readAll([&](const QByteArray &bytes) {
            for (const JsonPiece &piece : pieces.read(bytes))
                std::visit([this](const auto &read) { take(read); }, readPiece(piece));
        });
        if (isWhole)
            flush();
        if (isWhole && !pieces.isWhole())
            take(noJson(pieces.line()));
    }

    void take(const BadRow &row)
    {
        ++m_report.bad;
        if (m_report.badRows.size() < toldBadRows)
            m_report.badRows.append(row);
    }

    void take(const ImportedEntry &entry)
    {
        if (m_report.first.size() < shownEntries)
            m_report.first.append(entry.fields);
        m_some.append(entry);
        if (m_some.size() == entriesPerTransaction)
            flush();
    }

    void flush()
    {
        if (m_report.error)
            return;
        QElapsedTimer time;
        time.start();
        const auto taken = m_request.writes ? m_writer.add(m_some) : m_writer.count(m_some);
        if (!taken) {
            m_report.error = taken.error();
            return;
        }
        m_report.added += *taken - (m_writer.changed() - m_report.changed);
        m_report.changed = m_writer.changed();
        m_report.known += m_some.size() - *taken;
        m_some.clear();
        if (m_request.writes && *taken > 0) // on a busy computer all take longer, and so does finding the gap
            QThread::msleep(static_cast<unsigned long>(std::max(shortestPause, time.elapsed())));
    }

    bool failToRead()
    {
        const QString why = m_source.isOpen() && m_source.isSequential()
                                ? FileToImport::tr("it is no regular file")
                                : m_source.errorString();
        m_report.error = Error{ErrorKind::InvalidArgument,
                               FileToImport::tr("the file %1 cannot be read: %2").arg(m_request.path, why)};
        return false;
    }

    const ImportRequest &m_request;
    ImportWriter &m_writer;
    const ImportProgress &m_goesOn;
    QBuffer m_text;
    QFile m_file;
    QIODevice &m_source; ///< one of the two
    ImportReport m_report;
    QList<ImportedEntry> m_some; ///< for the next transaction
};

} // namespace

ImportReport importFile(const DataFolder &folder, AccountId account, const ImportRequest &request,
                        const ImportProgress &goesOn)
{
    SystemClock clock;
    SystemRandom random;
    const auto writer = ImportWriter::open(folder.databasePath(), account, request.skipsKnown, clock, random);
    if (!writer) {
        ImportReport report;
        report.isWritten = request.writes;
        report.error = writer.error();
        return report;
    }
    ImportReport report = Import(request, **writer, goesOn).run();
    report.changes = (*writer)->made();
    if (const auto synced = report.taken() > 0 && request.writes ? (*writer)->sync() : Result<void>();
        !synced)
        report.error = synced.error();
    return report;
}

} // namespace daybook
