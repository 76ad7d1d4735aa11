#include "models/import/read/workbookreader.h"

#include "models/import/parsers/unitspelling.h"
#include "models/import/read/importsource.h"
#include "models/import/read/xmlreader.h"
#include "models/import/read/ziparchive.h"
#include "models/units/unit.h"

#include <QDateTime>
#include <QHash>
#include <QRegularExpression>

#include <cmath>
#include <numeric>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qint64 maxSheetRows = 1'048'576;
constexpr qint64 secondsPerDay = 86'400;

/// Collects the rows of all sheets, and limits their size. A small file can repeat a row or a long text.
class SheetWriter
{
public:
    QList<Sheet> sheets;

    Result<void> startSheet(const QString &name)
    {
        sheets.append({name});
        return checkLimit(ImportLimit::Sheets, sheets.size());
    }

    Result<void> setCell(qint64 column, const QString &text)
    {
        if (text.isEmpty())
            return {};
        TRY(checkLimit(ImportLimit::Columns, column + 1));
        m_cells.resize(std::max<qint64>(m_cells.size(), column + 1));
        m_cells[column] = text;
        m_rowSize += text.size();
        return {};
    }

    /// Writes the cells as \p count rows, starting at the row \p index.
    Result<void> finishRow(qint64 index, qint64 count = 1)
    {
        const QStringList cells = std::exchange(m_cells, {});
        if (cells.isEmpty() || sheets.isEmpty() || index < 0 || index >= maxSheetRows)
            return {};
        TRY(checkLimit(ImportLimit::Rows, m_rowCount += count));
        TRY(checkLimit(ImportLimit::Cells, m_cellCount += cells.size() * count));
        TRY(addSize(std::exchange(m_rowSize, 0) * count));
        Sheet &sheet = sheets.last();
        for (qint64 i = 1; i <= count; ++i)
            sheet.rows.emplaceBack(qint32(sheet.contents.rowCount()), qint32(index + i));
        sheet.contents.append(0, cells);
        sheet.width = std::max(sheet.width, cells.size());
        return {};
    }

    Result<void> addSize(qint64 characters)
    {
        return checkLimit(ImportLimit::FileBytes, m_size += characters);
    }

private:
    QStringList m_cells;
    qint64 m_rowSize = 0;
    qint64 m_rowCount = 0;
    qint64 m_cellCount = 0;
    qint64 m_size = 0;
};

/// Keeps the lines of \p text, like a quoted cell of a CSV file.
QString withPlainSpaces(const QString &text)
{
    return text.trimmed().contains(u'\n') ? text.trimmed() : text.simplified();
}

/// A spreadsheet shows 15 digits, so that 77.599999999999994 is 77.6.
QString cellNumberText(double number) { return QString::number(number, 'g', 15); }

QString clockText(qint64 seconds)
{
    return u"%1:%2"_s.arg(seconds / 3600).arg(QTime(0, 0).addSecs(int(seconds % 3600)).toString(u"mm:ss"_s));
}

using XmlVisitor = std::function<Result<void>(XmlReader &)>;

/// Calls \p visit for each token of the member at \p position.
Result<void> visitXml(const ZipArchive &archive, qsizetype position, const Progress &progress,
                      const XmlVisitor &visit)
{
    TRY_ASSIGN(const auto device, archive.openMember(position));
    XmlReader xml(*device);
    while (xml.advance()) {
        TRY(progress.check());
        if (!xml.isCharacters())
            TRY(visit(xml));
    }
    return xml.status();
}

/// Replaces each `_xHHHH_` by its character; see ECMA-376, part 1, section 22.9.2.19.
QString unescapeXlsxText(QString text)
{
    constexpr qsizetype length = 7;
    for (qsizetype i = text.indexOf("_x"_L1); i >= 0; i = text.indexOf("_x"_L1, i + 1)) {
        bool isNumber = false;
        const char16_t code = text.mid(i + 2, 4).toUShort(&isNumber, 16);
        if (isNumber && text.mid(i + length - 1, 1) == u'_')
            text.replace(i, length, QChar(code));
    }
    return text;
}

/// Returns the currency that the ambiguous \p symbol has in the number format \p code, or else \p symbol.
QString currencyInFormat(const QString &symbol, const QString &code)
{
    static const QRegularExpression locale(uR"(\[\$[^\]-]+-([\w-]+)\])"_s);
    // The keys are language identifiers; see [MS-LCID].
    static const QHash<uint, QString> currencies{
        {0x409, u"USD"_s},  {0x540A, u"USD"_s}, {0x1009, u"CAD"_s}, {0xC0C, u"CAD"_s},  {0xC09, u"AUD"_s},
        {0x1409, u"NZD"_s}, {0x80A, u"MXN"_s},  {0x1004, u"SGD"_s}, {0x4809, u"SGD"_s}, {0xC04, u"HKD"_s},
        {0x3C09, u"HKD"_s}, {0x404, u"TWD"_s},  {0x2C0A, u"ARS"_s}, {0x340A, u"CLP"_s}, {0x240A, u"COP"_s},
        {0x41D, u"SEK"_s},  {0x414, u"NOK"_s},  {0x814, u"NOK"_s},  {0x406, u"DKK"_s},  {0x40F, u"ISK"_s},
        {0x411, u"JPY"_s},  {0x804, u"CNY"_s}};
    const QString name = locale.match(code).captured(1);
    const QString currency = name.contains(u'-') ? QLocale(name).currencySymbol(QLocale::CurrencyIsoCode)
                                                 : currencies.value(name.right(4).toUInt(nullptr, 16));
    return currencyCandidates(symbol).contains(currency) ? currency : symbol;
}

class XlsxReader
{
public:
    XlsxReader(const ZipArchive &archive, ReaderEdition &edition, const Progress &progress)
        : m_archive(archive),
          m_edition(edition),
          m_progress(progress)
    {
    }

    Result<QList<Sheet>> read()
    {
        QHash<QString, QString> paths; // By the id of the relationship, and by the last part of its type.
        TRY(visit(u"xl/_rels/workbook.xml.rels"_s, [&paths](XmlReader &xml) {
            const QString target = xml.attribute(u"Target");
            if (xml.isStartOf(u"Relationship"))
                paths[xml.attribute(u"Id")] = paths[u'/' + xml.attribute(u"Type").section(u'/', -1)] =
                    target.startsWith(u'/') ? target.sliced(1) : u"xl/"_s + target;
            return Result<void>();
        }));
        QList<std::pair<QString, QString>> sheets;
        TRY(visit(u"xl/workbook.xml"_s, [&](XmlReader &xml) {
            if (xml.isStartOf(u"workbookPr") &&
                QStringList{u"1"_s, u"true"_s}.contains(xml.attribute(u"date1904")))
                m_firstDay = QDate(1904, 1, 1);
            if (xml.isStartOf(u"sheet") && !xml.attribute(u"state").endsWith("idden"_L1))
                sheets.emplaceBack(xml.attribute(u"name"), paths.value(xml.attribute(u"id")));
            return checkLimit(ImportLimit::Sheets, sheets.size());
        }));
        for (QStringList seen; const auto &[name, path] : std::as_const(sheets)) {
            if (seen.contains(path, Qt::CaseInsensitive) || positionOf(path) < 0)
                return importFileError(
                    ImportSource::tr(
                        "The sheet “%1” has no data of its own, so the workbook is damaged. Save it again.")
                        .arg(name));
            seen += path;
        }
        TRY(readStyles(paths.value(u"/styles"_s, u"xl/styles.xml"_s)));
        TRY(visit(paths.value(u"/sharedStrings"_s, u"xl/sharedStrings.xml"_s), [this](XmlReader &xml) {
            return xml.isStartOf(u"si") ? m_writer.addSize(m_strings.emplaceBack(readText(xml)).size() +
                                                           qint64(sizeof(QString)))
                                        : Result<void>();
        }));
        for (const auto &[name, path] : std::as_const(sheets)) {
            TRY(m_writer.startSheet(name));
            TRY(readSheet(path));
        }
        return m_writer.sheets;
    }

private:
    enum class Style { Number, Percent, Date, DateTime, Clock, Duration };

    /// The names of members ignore case; see ECMA-376, part 2, section 6.2.2.3.
    qsizetype positionOf(const QString &name) const
    {
        const QStringList &names = m_archive.names();
        const auto found = std::ranges::find_if(
            names, [&name](const QString &other) { return other.compare(name, Qt::CaseInsensitive) == 0; });
        return found == names.end() ? -1 : found - names.begin();
    }

    /// Skips a missing member, because a workbook without text has no shared strings.
    Result<void> visit(const QString &name, const XmlVisitor &visitor) const
    {
        const qsizetype position = positionOf(name);
        return position < 0 ? Result<void>() : visitXml(m_archive, position, m_progress, visitor);
    }

    static Style styleOf(int id, QString code)
    {
        static const QRegularExpression literals(uR"("[^"]*"|[\\_*].|\[(?![hms]+\])[^\]]*\]|general)"_s);
        code = code.toLower().remove(literals);
        // The ranges are the ids of built-in formats; see ECMA-376, part 1, section 18.8.30.
        const auto isIn = [id](int first, int last) { return id >= first && id <= last; };
        const bool hasClock =
            code.contains(u'h') || code.contains(u's') || isIn(18, 22) || isIn(32, 33) || isIn(45, 47);
        const bool hasDate = code.contains(u'd') || code.contains(u'y') ||
                             (code.contains(u'm') && !hasClock) || isIn(14, 17) || id == 22 || isIn(27, 31) ||
                             isIn(34, 36) || isIn(50, 58);
        const bool isElapsedTime = code.contains(u'[') || id == 46;
        const bool isPercent = code.contains(u'%') || isIn(9, 10);
        if (hasDate)
            return hasClock ? Style::DateTime : Style::Date;
        if (hasClock)
            return isElapsedTime ? Style::Duration : Style::Clock;
        return isPercent ? Style::Percent : Style::Number;
    }

    /// Returns the unit in a format such as `0.0 "kg"` or `[$€-407]`, or an empty string.
    QString unitOf(const QString &code) const
    {
        static const QRegularExpression notation(
            uR"(\[\$|-[\w-]+\]|\[[^$\]]*\]|[_*].|General|[0#?.,"\\\]() ]|;.*)"_s);
        const QString unit = QString(code).remove(notation);
        return isUnit(unit) ? m_edition.choose(currencyInFormat(unit, code), unit) : QString();
    }

    Result<void> readStyles(const QString &path)
    {
        constexpr qsizetype maxStyles = 100'000; // Spreadsheets allow about 65,000.
        QHash<int, QString> codes;
        bool isInCellFormats = false;
        return visit(path, [&](XmlReader &xml) {
            const int id = xml.attribute(u"numFmtId").toInt();
            const int builtInId = codes.contains(id) ? -1 : id;
            if (xml.name() == u"cellXfs")
                isInCellFormats = xml.isStartElement();
            else if (xml.isStartOf(u"numFmt") && m_styles.isEmpty())
                codes[id] = xml.attribute(u"formatCode");
            else if (xml.isStartOf(u"xf") && isInCellFormats && m_styles.size() < maxStyles)
                m_styles.emplaceBack(styleOf(builtInId, codes.value(id)), unitOf(codes.value(id)));
            return Result<void>();
        });
    }

    /// Returns the value or the text within the current element, without formulas and pronunciation hints.
    QString readText(XmlReader &xml) const
    {
        QString text;
        for (const int level = xml.depth(); xml.advanceWithin(level);) {
            if (xml.isStartOf(u"rPh"))
                xml.skipElement();
            else if ((xml.isStartOf(u"t") || xml.isStartOf(u"v")) && text.size() < importlimit::tokenBytes)
                text += xml.skipElement();
        }
        return m_edition.choose(withPlainSpaces(unescapeXlsxText(text)), text.simplified());
    }

    Result<void> readSheet(const QString &path)
    {
        qint64 row = -1;
        qint64 column = -1;
        return visit(path, [&](XmlReader &xml) -> Result<void> {
            if (xml.isEndOf(u"row")) {
                TRY(m_writer.finishRow(row));
            } else if (xml.isStartOf(u"row")) {
                row = std::max<qint64>(row + 1, xml.attribute(u"r").toUInt() - 1LL);
                column = -1;
            } else if (xml.isStartOf(u"c")) {
                qint64 number = 0;
                for (const QString reference = xml.attribute(u"r").left(4); const QChar c : reference) {
                    if (c.isLetter())
                        number = number * 26 + c.unicode() - u'A' + 1;
                }
                column = std::max(column + 1, number - 1);
                const QString type = xml.attribute(u"t");
                const auto [style, unit] = m_styles.value(xml.attribute(u"s").toInt());
                TRY(m_writer.setCell(column, cellText(readText(xml), type, style, unit)));
            }
            return {};
        });
    }

    QString cellText(const QString &value, const QString &type, Style style, const QString &unit) const
    {
        bool isNumber = false;
        const double number = value.toDouble(&isNumber);
        if (type == u"s")
            return m_strings.value(value.toInt());
        if (type == u"b")
            return value == u"1" ? u"TRUE"_s : u"FALSE"_s;
        if (!isNumber || !(type.isEmpty() || type == u"n"))
            return value;
        if (style == Style::Percent)
            return cellNumberText(number * 100) + u'%';
        constexpr double lastDay = 2'958'465; // December 31, 9999
        if (style == Style::Number || !(number >= 0 && number <= lastDay))
            return unit.isEmpty() ? cellNumberText(number) : cellNumberText(number) + u' ' + unit;
        const qint64 seconds = std::llround(number * secondsPerDay);
        if (style == Style::Duration || (style != Style::Date && seconds < secondsPerDay * 7))
            return clockText(seconds);
        const QString date = m_firstDay.addDays(seconds / secondsPerDay).toString(Qt::ISODate);
        if (style == Style::Date && seconds % secondsPerDay == 0)
            return date;
        return date + u' ' + clockText(seconds % secondsPerDay);
    }

    const ZipArchive &m_archive;
    ReaderEdition &m_edition;
    const Progress &m_progress;
    QDate m_firstDay{1899, 12, 30};
    QList<std::pair<Style, QString>> m_styles; ///< with their units
    QStringList m_strings;
    SheetWriter m_writer;
};

/// Returns the typed value of the current cell of \p xml, or an empty string if the cell has only text.
QString odsValue(const XmlReader &xml)
{
    static const QRegularExpression duration(uR"(\AP(?:(\d{1,4})D)?T(\d{1,6})H(\d\d?)M(\d\d?)[.\d]*S\z)"_s);
    const QString type = xml.attribute(u"value-type");
    const double number = xml.attribute(u"value").toDouble();
    if (type == u"float" || type == u"currency")
        return u"%1 %2"_s.arg(cellNumberText(number), xml.attribute(u"currency")).trimmed();
    if (type == u"percentage")
        return cellNumberText(number * 100) + u'%';
    if (type == u"date" || type == u"boolean")
        return xml.attribute(QString(type + "-value"_L1));
    const auto time = duration.match(xml.attribute(u"time-value"));
    const auto part = [&time](int group) { return time.capturedView(group).toLongLong(); };
    return time.hasMatch() ? clockText(((part(1) * 24 + part(2)) * 60 + part(3)) * 60 + part(4)) : QString();
}

/// Reads the current cell of \p xml, up to its end tag.
QString readOdsCell(XmlReader &xml, ReaderEdition &edition)
{
    const QString value = odsValue(xml);
    QString shown;
    QString oneLine; // As Daybook 3.0 reads it.
    for (const int level = xml.depth(); shown.size() < importlimit::tokenBytes && xml.advanceWithin(level);) {
        if (xml.isStartOf(u"annotation")) {
            xml.skipElement();
        } else if (xml.isCharacters()) {
            shown += xml.text();
            oneLine += xml.text();
        } else if (xml.isEndOf(u"p") || xml.isStartOf(u"line-break")) {
            shown += u'\n';
        } else if (xml.isStartOf(u"s") || xml.isStartOf(u"tab")) {
            shown += xml.name() == u"s" ? u' ' : u'\t';
        }
        if (xml.name() == u"p" || xml.name() == u"s")
            oneLine += u' ';
    }
    // The cell of a failed formula has the value 0.
    shown = withPlainSpaces(shown);
    if (value.isEmpty() || shown.startsWith(u'#'))
        return edition.choose(shown, oneLine.simplified());
    return shown.startsWith("Err:"_L1) && edition.corrects() ? shown : value;
}

Result<QList<Sheet>> readOds(const ZipArchive &archive, ReaderEdition &edition, const Progress &progress)
{
    SheetWriter writer;
    QString style;
    QSet<QString> hiddenStyles;
    qint64 row = 0;
    qint64 rowRepetitions = 1;
    qint64 column = 0;
    TRY(visitXml(archive, archive.names().indexOf(u"content.xml"_s), progress,
                 [&](XmlReader &xml) -> Result<void> {
                     const auto repetitions = [&xml](QStringView name) {
                         return std::clamp<qint64>(xml.attribute(name).toLongLong(), 1, importlimit::cells);
                     };
                     if (xml.isStartOf(u"style")) {
                         style = xml.attribute(u"name");
                     } else if (xml.isStartOf(u"table-properties") && xml.attribute(u"display") == u"false") {
                         hiddenStyles += style;
                     } else if (xml.isStartOf(u"table") &&
                                hiddenStyles.contains(xml.attribute(u"style-name")) && edition.corrects()) {
                         xml.skipElement();
                     } else if (xml.isStartOf(u"table")) {
                         TRY(writer.startSheet(xml.attribute(u"name")));
                         row = 0;
                     } else if (xml.isStartOf(u"table-row")) {
                         rowRepetitions = repetitions(u"number-rows-repeated");
                         column = 0;
                     } else if (xml.isEndOf(u"table-row")) {
                         TRY(writer.finishRow(row, rowRepetitions));
                         row += rowRepetitions;
                     } else if (xml.isStartOf(u"table-cell") || xml.isStartOf(u"covered-table-cell")) {
                         const qint64 end = column + repetitions(u"number-columns-repeated");
                         for (const QString text = readOdsCell(xml, edition); column < end && !text.isEmpty();
                              ++column)
                             TRY(writer.setCell(column, text));
                         column = end;
                     }
                     return {};
                 }));
    return writer.sheets;
}

} // namespace

CsvRow Sheet::row(qsizetype index) const
{
    CsvRow result = contents.row(rows.at(index).first);
    result.line = rows.at(index).second;
    result.followsEmptyRow = result.line > rows.value(index - 1).second + 1;
    // A workbook omits empty cells, but a short row counts as damaged.
    constexpr qsizetype maxPaddedCells = 20'000'000;
    if (index * width < maxPaddedCells)
        result.cells.resize(width);
    return result;
}

bool isWorkbook(const ZipArchive &archive)
{
    const QStringList &names = archive.names();
    return names.contains("xl/workbook.xml"_L1, Qt::CaseInsensitive) ||
           (names.contains("content.xml"_L1) && names.contains("mimetype"_L1));
}

Result<QList<Sheet>> readWorkbook(const ZipArchive &archive, ReaderEdition &edition, const Progress &progress)
{
    TRY(checkLimit(ImportLimit::ExpandedBytes,
                   std::accumulate(archive.sizes().begin(), archive.sizes().end(), qint64(0))));
    if (archive.names().contains("content.xml"_L1))
        return readOds(archive, edition, progress);
    return XlsxReader(archive, edition, progress).read();
}

} // namespace daybook
