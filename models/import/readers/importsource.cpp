#include "models/import/readers/importsource.h"

#include "models/import/parsers/textencoding.h"
#include "models/import/readers/healthreader.h"
#include "models/import/readers/jsonreader.h"
#include "models/import/readers/statementreader.h"
#include "models/import/readers/tablefinder.h"
#include "models/import/readers/workbookreader.h"
#include "models/import/readers/ziparchive.h"

#include <QFileInfo>
#include <QIODevice>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Long enough for the document type definition of Apple Health.
constexpr qint64 headSize = 65'536;
constexpr qsizetype maxListedMembers = 10;

enum class FileFormat { Text, Zip, Json, Health, Ofx, Camt, Unsupported };

/// Returns the format of a file that starts with \p head, and its name if it is not supported.
std::pair<FileFormat, QString> identifyFormat(const QByteArray &head)
{
    using enum FileFormat;
    static constexpr std::pair<QByteArrayView, QStringView> signatures[] = {
        {"\xD0\xCF\x11\xE0", u"Microsoft Office 97–2003"}, // Also the container of encrypted workbooks.
        {"%PDF", u"PDF"},
        {"\x1F\x8B", u"gzip"},
        {"7z\xBC\xAF", u"7z"},
        {"Rar!", u"RAR"},
        {"SQLite format 3", u"SQLite"},
        {"{\\rtf", u"RTF"},
        {"\x89PNG", u"PNG"},
        {"\xFF\xD8\xFF", u"JPEG"}};
    if (head.startsWith("PK\x03\x04") || head.startsWith("PK\x05\x06"))
        return {Zip, {}};
    for (const auto &[signature, name] : signatures) {
        if (head.startsWith(signature))
            return {Unsupported, name.toString()};
    }
    const QString text = decodeText(head, detectEncoding(head.left(2000)).name).trimmed();
    const auto matches = [&text](const QString &pattern) {
        return text.contains(QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption));
    };
    constexpr qsizetype minCharactersPerNull = 50;
    if (text.count(QChar()) * minCharactersPerNull > text.size())
        return {Unsupported, ImportSource::tr("binary data")};
    if (matches(uR"(\A!(type:|account|option:))"_s))
        return {Unsupported, u"QIF"_s};
    if (matches(uR"(\A(\{|\[\s*([{\[\]]|\z)))"_s))
        return {Json, {}};
    if (matches(uR"(\AOFXHEADER)"_s) || (text.startsWith(u'<') && matches(u"<OFX>"_s)))
        return {Ofx, {}};
    if (!matches(uR"(\A<([?!]|[\w:]+(\s[^<>]*)?>\s*<))"_s) && !text.startsWith("<HealthData"_L1))
        return {Text, {}};
    if (head.contains("<HealthData"))
        return {Health, {}};
    if (head.contains("BkToCstmrStmt"))
        return {Camt, {}};
    return {Unsupported, matches(u"<html"_s) ? u"HTML"_s : u"XML"_s};
}

Result<QByteArray> readWholeFile(QIODevice &device)
{
    if (device.size() > ImportSource::maxMegabytes * 1024 * 1024)
        return importFileError(ImportSource::tr("The file is larger than %1 MB. Split it into smaller files.")
                                   .arg(ImportSource::maxMegabytes));
    const qint64 size = device.size();
    const QByteArray bytes = device.readAll();
    if (bytes.size() != size)
        return importFileError(ImportSource::tr("The file cannot be read (%1). Export or download it again.")
                                   .arg(device.errorString()));
    return bytes;
}

/// \p format must be Json, Ofx or Camt.
Result<QList<Table>> readStructuredTables(FileFormat format, const QByteArray &bytes)
{
    if (format == FileFormat::Json)
        return readJsonTables(bytes);
    return format == FileFormat::Ofx ? readOfx(bytes) : readCamt(bytes);
}

/// Collects the tables of a file and of its members.
class SourceReader
{
public:
    SourceReader(const ImportOptions &options, const Progress &progress)
        : m_options(options),
          m_progress(progress)
    {
        m_source.chosenFormat = {options.format.encoding, options.format.separator};
    }

    Result<ImportSource> read(QIODevice &device, const QString &path)
    {
        const auto [format, formatName] = identifyFormat(device.peek(headSize));
        if (format == FileFormat::Unsupported)
            return importFileError(
                ImportSource::tr(
                    "Daybook cannot import this format (%1). Export or save the data as a CSV, XLSX "
                    "or ODS file without a password, and import that file.")
                    .arg(formatName));
        if (format == FileFormat::Zip) {
            QByteArray bytes;
            if (path.isEmpty()) {
                TRY_ASSIGN(bytes, readWholeFile(device));
            }
            TRY_ASSIGN(const auto archive, ZipArchive::open(path, bytes));
            TRY(isWorkbook(*archive) ? addWorkbook(*archive, {}) : addArchive(*archive));
        } else {
            TRY(addFile(device, format, QFileInfo(path).fileName(), {}));
        }
        if (m_source.tables.isEmpty())
            return importFileError(ImportSource::tr("The file contains no rows."));
        if (!m_source.hasSeveralParts) {
            for (SkippedRow &row : m_source.otherRows)
                row.table.clear();
        }
        m_source.notices.removeDuplicates();
        return m_source;
    }

private:
    Result<void> addArchive(const ZipArchive &archive)
    {
        QStringList skipped;
        const QStringList &names = archive.names();
        for (const QString &name : names) {
            TRY(m_progress.check());
            const QString fileName = name.section(u'/', -1);
            if (fileName.startsWith(u'.')) // macOS adds such members.
                continue;
            const qsizetype before = m_source.tables.size();
            TRY_ASSIGN(const auto member, archive.openMember(name));
            const FileFormat format = identifyFormat(member->peek(headSize)).first;
            if (format == FileFormat::Zip && (name.endsWith(".xlsx"_L1) || name.endsWith(".ods"_L1))) {
                TRY_ASSIGN(const QByteArray bytes, readWholeFile(*member));
                TRY_ASSIGN(const auto workbook, ZipArchive::open({}, bytes));
                TRY(addWorkbook(*workbook, name));
            } else if (format != FileFormat::Zip && format != FileFormat::Unsupported) {
                TRY(addFile(*member, format, fileName, name));
            }
            if (m_source.tables.size() == before)
                skipped += name;
        }
        if (skipped.size() > maxListedMembers)
            skipped = skipped.first(maxListedMembers) << u"…"_s;
        if (!skipped.isEmpty())
            m_source.notices +=
                ImportSource::tr("These files in the archive have no table and are skipped: %1.")
                    .arg(skipped.join(", "_L1));
        return {};
    }

    Result<void> addWorkbook(const ZipArchive &archive, const QString &member)
    {
        TRY_ASSIGN(const QList<Sheet> sheets, readWorkbook(archive, m_progress));
        for (const Sheet &sheet : sheets) {
            TRY_ASSIGN(
                const CsvLayout layout,
                findTables(CsvDocument(sheet.csv, u',', CsvDocument::Quoting::Sheet), u',', m_progress));
            const QString part = member.isEmpty() ? sheet.name : member + u'/' + sheet.name;
            addLayout(layout, {}, part, sheets.size() > 1);
        }
        return {};
    }

    /// \p member is the path in the archive, or empty.
    Result<void> addFile(QIODevice &device, FileFormat format, const QString &fileName, const QString &member)
    {
        if (format == FileFormat::Health) {
            const auto isSelected = [this](qsizetype index, const QString &name) {
                return namesTable(m_options.tables, m_source.tables.size() + index, name);
            };
            TRY_ASSIGN(const auto tables, readHealthData(device, isSelected, m_source.notices, m_progress));
            m_source.tables += tables;
            // The archive also has electrocardiograms and clinical records.
            m_hasHealthData = true;
            return {};
        }
        TRY_ASSIGN(const QByteArray bytes, readWholeFile(device));
        if (format == FileFormat::Text)
            return addText(bytes, fileName, member);
        auto tables = readStructuredTables(format, bytes);
        if (!tables && !member.isEmpty())
            return importFileError(u"%1: %2"_s.arg(member, tables.error().detail));
        TRY(tables);
        tables->removeIf([](const Table &table) { return table.rowCount() == 0; });
        addLayout({*tables}, fileName, member, !member.isEmpty());
        return {};
    }

    Result<void> addText(const QByteArray &bytes, const QString &fileName, const QString &member)
    {
        const CsvFormat &chosen = m_source.chosenFormat;
        const DetectedEncoding encoding =
            chosen.encoding.isEmpty() ? detectEncoding(bytes) : DetectedEncoding{chosen.encoding};
        if (!isSupportedEncoding(encoding.name))
            return importFileError(ImportSource::tr(
                "The encoding of the file is not supported. Save the file as UTF-8 and try again."));
        const QString text = decodeText(bytes, encoding.name);
        const QChar separator = chosen.separator ? *chosen.separator : detectSeparator(text);
        const bool isOwnExport = text.startsWith("date,time,tracker,"_L1);
        const auto quoting = isOwnExport ? CsvDocument::Quoting::Trusted : CsvDocument::Quoting::Untrusted;
        TRY_ASSIGN(const CsvLayout layout,
                   findTables(CsvDocument(text, separator, quoting), separator, m_progress));
        if (!addLayout(layout, fileName, member, !member.isEmpty()))
            return {};
        const QString name = QString::fromLatin1(encoding.name);
        if (!encoding.isCertain && !m_source.question)
            m_source.question = {
                ImportQuestion::Topic::Encoding,
                ImportSource::tr("The encoding of the file is uncertain. With %1, the text reads “%2”.")
                    .arg(name, nonAsciiSample(text)),
                {{ImportSource::tr("Use This Encoding"), u"encoding"_s, name}}};
        if (text.contains(QChar::ReplacementCharacter))
            m_source.notices +=
                ImportSource::tr("Some characters are invalid in the encoding %1 and are replaced.")
                    .arg(name);
        if (m_source.format.encoding.isEmpty())
            m_source.format = {encoding.name, separator};
        return m_progress.check();
    }

    /// Returns false if \p layout is one of several parts and has nothing that resembles data.
    bool addLayout(const CsvLayout &layout, const QString &fileName, const QString &part, bool isOneOfSeveral)
    {
        if (isOneOfSeveral && std::ranges::none_of(layout.tables, [](const Table &table) {
                return table.header.size() > 1 && table.rowCount() > 0;
            }))
            return false;
        m_source.hasSeveralParts |= !m_source.tables.isEmpty();
        for (int number = 1; Table table : layout.tables) {
            if (table.name.isEmpty())
                table.name = ImportSource::tr("Table %1").arg(number++);
            if (!part.isEmpty())
                table.name = layout.tables.size() == 1 ? part : u"%1 (%2)"_s.arg(part, table.name);
            table.fileName = fileName;
            table.isOptional = m_hasHealthData;
            m_source.tables += table;
        }
        if (!m_hasHealthData) {
            for (const SkippedRow &row : layout.otherRows)
                m_source.otherRows.emplaceBack(row).table = part;
        }
        return true;
    }

    const ImportOptions &m_options;
    const Progress &m_progress;
    ImportSource m_source;
    bool m_hasHealthData = false;
};

} // namespace

Result<ImportSource> ImportSource::read(QIODevice &device, const QString &path, const ImportOptions &options,
                                        const Progress &progress)
{
    return SourceReader(options, progress).read(device, path);
}

bool ImportSource::suits(const ImportOptions &options) const
{
    for (qsizetype i = 0; i < tables.size(); ++i) {
        if (tables[i].omittedRowCount > 0 && namesTable(options.tables, i, tables[i].name))
            return false;
    }
    return chosenFormat == CsvFormat{options.format.encoding, options.format.separator};
}

bool namesTable(const QStringList &choices, qsizetype index, const QString &name)
{
    return choices.contains(QString::number(index + 1)) || choices.contains(name, Qt::CaseInsensitive);
}

} // namespace daybook
