#include "models/import/read/importsource.h"

#include "models/import/read/healthreader.h"
#include "models/import/read/jsonreader.h"
#include "models/import/read/statementreader.h"
#include "models/import/read/tablefinder.h"
#include "models/import/read/textencoding.h"
#include "models/import/read/workbookreader.h"
#include "models/import/read/ziparchive.h"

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
std::pair<FileFormat, QString> identifyFormat(const QByteArray &head, const QByteArray &chosenEncoding)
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
    const QByteArray encoding = chosenEncoding.isEmpty() ? evidentEncoding(head) : chosenEncoding;
    const QString text =
        (encoding.isEmpty() ? QString::fromLatin1(head) : decodeText(head, encoding)).trimmed();
    const auto matches = [&text](const QString &pattern) {
        return text.contains(QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption));
    };
    constexpr qsizetype minCharactersPerNull = 50;
    if (text.count(QChar()) * minCharactersPerNull > text.size())
        return {Unsupported, ImportSource::tr("binary data, or UTF-16 without a byte order mark")};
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
    TRY(checkLimit(ImportLimit::FileBytes, device.size()));
    const qint64 size = device.size();
    const QByteArray bytes = device.readAll();
    if (bytes.size() != size)
        return importFileError(ImportSource::tr("The file cannot be read (%1). Export or download it again.")
                                   .arg(device.errorString()));
    return bytes;
}

/// Offers the answer of the detection library first, and then the common encodings in which \p sample
/// differs.
ImportQuestion encodingQuestion(QByteArrayView sample)
{
    ImportQuestion question{
        ImportQuestion::Topic::Encoding,
        ImportSource::tr("The file is not in UTF-8, and does not name its encoding. Which text is right?")};
    QStringList texts;
    for (const QByteArrayList names =
             QByteArray(
                 suggestedEncoding(sample) +
                 " windows-1252 utf-8 windows-949 windows-1250 windows-1251 shift_jis gb18030 macintosh")
                 .split(' ');
         const QByteArray &name : names) {
        // ICU replaces some invalid bytes with the control character SUB.
        const QString text =
            nonAsciiSample(decodeText(sample, name).replace(u'\x1A', QChar::ReplacementCharacter));
        if (texts.isEmpty() || !(text.isEmpty() || texts.contains(text) ||
                                 text.count(QChar::ReplacementCharacter) > (name == "utf-8" ? 1 : 0)))
            question.answers.append(
                {u"%1 (%2)"_s.arg(text, QString::fromLatin1(name)), {.format = {.encoding = name}}});
        texts += text;
    }
    return question;
}

ImportQuestion remarkQuestion(const SkippedRow &row)
{
    return {ImportQuestion::Topic::Table,
            ImportSource::tr("Is “%1” in line %2 a remark, or the header of another table?")
                .arg(row.text, QString::number(row.line)),
            {{ImportSource::tr("Remark"), {.textStartsTable = false}},
             {ImportSource::tr("Header"), {.textStartsTable = true}}}};
}

/// The text of a file.
struct DecodedFile
{
    QString text;
    QByteArray encoding;
    std::optional<ImportQuestion> question = {};
};

/// Collects the tables of a file and of its members.
class SourceReader
{
public:
    SourceReader(const ImportOptions &options, ReaderEdition &edition, const Progress &progress)
        : m_options(options),
          m_edition(edition),
          m_progress(progress)
    {
        m_source.chosenFormat = {options.format.encoding, options.format.separator};
        m_source.textStartsTable = options.textStartsTable;
    }

    Result<ImportSource> read(QIODevice &device, const QString &path)
    {
        const auto [format, formatName] = identifyFormat(device.peek(headSize), m_options.format.encoding);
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
        if (std::ranges::all_of(m_source.tables, [](const Table &table) { return table.rowCount() == 0; }))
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
        QList<FileFormat> formats;
        qint64 size = 0;
        for (qsizetype i = 0; i < names.size(); ++i) {
            TRY(m_progress.check());
            TRY_ASSIGN(const auto member, archive.openMember(i));
            FileFormat &format = formats.emplaceBack(identifyFormat(member->peek(headSize), {}).first);
            if (format == FileFormat::Zip && !names[i].endsWith(".xlsx"_L1) && !names[i].endsWith(".ods"_L1))
                format = FileFormat::Unsupported;
            if (format != FileFormat::Unsupported && format != FileFormat::Health)
                TRY(checkLimit(ImportLimit::ExpandedBytes, size += member->size()));
        }
        for (m_fileIndex = 0; m_fileIndex < names.size(); ++m_fileIndex) {
            const QString &name = names[m_fileIndex];
            const QString fileName = name.section(u'/', -1);
            if (fileName.startsWith(u'.')) // macOS adds such members.
                continue;
            const qsizetype before = m_source.tables.size();
            TRY_ASSIGN(const auto member, archive.openMember(m_fileIndex));
            if (formats[m_fileIndex] == FileFormat::Zip) {
                TRY_ASSIGN(const QByteArray bytes, readWholeFile(*member));
                TRY_ASSIGN(const auto workbook, ZipArchive::open({}, bytes));
                TRY(addWorkbook(*workbook, name));
            } else if (formats[m_fileIndex] != FileFormat::Unsupported) {
                if (const auto added = addFile(*member, formats[m_fileIndex], fileName, name); !added)
                    return added.error().kind == ErrorKind::Canceled
                               ? added
                               : importFileError(u"%1: %2"_s.arg(name, added.error().detail));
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
        TRY_ASSIGN(const QList<Sheet> sheets, readWorkbook(archive, m_edition, m_progress));
        for (const Sheet &sheet : sheets) {
            TRY_ASSIGN(CsvLayout layout, findTables(sheet.rows.size(), std::bind_front(&Sheet::row, &sheet),
                                                    u',', m_edition, m_options.textStartsTable, m_progress));
            for (Table &table : layout.tables) {
                for (QString &title : table.header)
                    title = title.simplified();
            }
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
        DecodedFile file;
        CsvLayout layout;
        std::optional<QChar> separator;
        if (format == FileFormat::Camt) {
            TRY(checkLimit(ImportLimit::FileBytes, device.size()));
            TRY_ASSIGN(layout.tables, readCamt(device, m_edition));
        } else {
            TRY_ASSIGN(file, decode(device, format, !member.isEmpty()));
        }
        if (format == FileFormat::Text) {
            TRY(checkLimit(ImportLimit::Rows, std::max(file.text.count(u'\n'), file.text.count(u'\r'))));
            separator = m_options.format.separator;
            if (!separator) {
                TRY_ASSIGN(separator, detectSeparator(file.text, m_edition));
            }
            TRY_ASSIGN(layout, readCsv(file.text, *separator));
        } else if (format != FileFormat::Camt) {
            TRY_ASSIGN(layout.tables, format == FileFormat::Json ? readJsonTables(file.text)
                                                                 : readOfx(file.text, m_edition));
        }
        if (!addLayout(layout, fileName, member, !member.isEmpty()))
            return {};
        if (file.question && !m_source.asksForEncoding())
            m_source.question = file.question;
        if (!file.question && file.text.contains(QChar::ReplacementCharacter))
            m_source.notices +=
                ImportSource::tr("Some characters are invalid in the encoding %1 and are replaced.")
                    .arg(QString::fromLatin1(file.encoding));
        if (m_source.format.encoding.isEmpty() && (separator || file.question))
            m_source.format = {file.encoding, separator};
        return m_progress.check();
    }

    /// The encoding that the user has chosen does not apply to a member that shows its own.
    Result<DecodedFile> decode(QIODevice &device, FileFormat format, bool isMember)
    {
        TRY_ASSIGN(const QByteArray bytes, readWholeFile(device));
        const QByteArray &chosen = m_options.format.encoding;
        const QByteArray evident = evidentEncoding(bytes);
        DecodedFile file{{}, chosen.isEmpty() || (isMember && !evident.isEmpty()) ? evident : chosen};
        if (file.encoding.isEmpty() && format == FileFormat::Ofx)
            file.encoding = declaredOfxEncoding(bytes);
        if (file.encoding.isEmpty()) {
            file.question = encodingQuestion(encodingSample(bytes));
            file.encoding = file.question->answers.first().change.format.encoding;
        } else if (evident.isEmpty()) { // Daybook 3.0 has guessed one of these two encodings.
            const QByteArray guessed =
                file.encoding == "windows-1252" ? suggestedEncoding(encodingSample(bytes)) : "windows-1252";
            m_source.hasGuessedEncoding |= guessed != file.encoding;
            if (guessed != file.encoding && !m_edition.corrects())
                file.encoding = guessed;
        }
        file.text = decodeText(bytes, file.encoding);
        return file;
    }

    Result<CsvLayout> readCsv(const QString &text, QChar separator)
    {
        // Daybook 3.0 trusts the quotation marks of its own exports too.
        const bool isOwnExport = text.startsWith("date,time,tracker,"_L1);
        ReaderEdition current;
        const CsvDocument document(text, separator, isOwnExport ? current : m_edition);
        if (const qint64 line = document.firstLineOfEnclosedRows(); line > 0 && !isOwnExport)
            m_source.notices += ImportSource::tr("A quoted text in line %1 continues on lines that look like "
                                                 "rows. If they are rows, remove its quotation marks.")
                                    .arg(line);
        return findTables(document.rowCount(), std::bind_front(&CsvDocument::row, &document), separator,
                          m_edition, m_options.textStartsTable, m_progress);
    }

    /// Returns false if \p layout is one of several parts and has nothing that resembles data.
    bool addLayout(const CsvLayout &layout, const QString &fileName, const QString &part, bool isOneOfSeveral)
    {
        if (isOneOfSeveral && std::ranges::none_of(layout.tables, [](const Table &table) {
                return table.header.size() > 1 && table.rowCount() > 0;
            }))
            return false;
        if (layout.unclearRow && !m_source.question && !m_hasHealthData)
            m_source.question = remarkQuestion(*layout.unclearRow);
        m_source.hasSeveralParts |= !m_source.tables.isEmpty();
        for (int number = 1; Table table : layout.tables) {
            table.fileIndex = m_fileIndex;
            table.part = part + table.name;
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
    ReaderEdition &m_edition;
    const Progress &m_progress;
    ImportSource m_source;
    int m_fileIndex = 0;
    bool m_hasHealthData = false;
};

} // namespace

Result<ImportSource> ImportSource::read(QIODevice &device, const QString &path, const ImportOptions &options,
                                        const Progress &progress)
{
    ReaderEdition edition;
    TRY_ASSIGN(ImportSource source, SourceReader(options, edition, progress).read(device, path));
    if (!edition.differs || source.question || !device.seek(0))
        return source;
    edition.isVersion3 = true;
    if (auto earlier =
            SourceReader(options, edition, {.shouldCancel = progress.shouldCancel}).read(device, path))
        source.inVersion3 = std::make_shared<const ImportSource>(std::move(*earlier));
    TRY(progress.check());
    return source;
}

bool ImportSource::suits(const ImportOptions &options) const
{
    for (qsizetype i = 0; i < tables.size(); ++i) {
        if (tables[i].omittedRowCount > 0 && namesTable(options.tables, i, tables[i].name))
            return false;
    }
    return chosenFormat == CsvFormat{options.format.encoding, options.format.separator} &&
           textStartsTable == options.textStartsTable;
}

bool namesTable(const QStringList &choices, qsizetype index, const QString &name)
{
    return choices.contains(QString::number(index + 1)) || choices.contains(name, Qt::CaseInsensitive);
}

} // namespace daybook
