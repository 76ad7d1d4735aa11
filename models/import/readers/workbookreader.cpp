#include "models/import/readers/workbookreader.h"

#include "models/export/formats/csvformat.h"
#include "models/import/parsers/unitspelling.h"
#include "models/import/readers/importsource.h"
#include "models/import/readers/xmlreader.h"
#include "models/import/readers/ziparchive.h"

#include <QDateTime>
#include <QHash>
#include <QRegularExpression>

#include <cmath>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr qint64 maxSheetRows = 1'048'576;
constexpr qint64 secondsPerDay = 86'400;

/// Converts cells to CSV text, and limits the size of all sheets. A small file can repeat a long text.
class SheetWriter
{
public:
    QList<Sheet> sheets;

    void startSheet(const QString &name)
    {
        sheets.append({name, {}});
        m_rowCount = 0;
    }

    void setCell(qint64 column, const QString &text)
    {
        if (column < 0 || column >= CsvDocument::maxColumns || text.isEmpty() || !fits(text.size()))
            return;
        m_cells.resize(std::max<qint64>(m_cells.size(), column + 1));
        m_cells[column] = text.simplified();
    }

    /// Writes the cells as \p count rows, starting at the row \p index.
    void finishRow(qint64 index, qint64 count = 1)
    {
        if (m_cells.isEmpty() || sheets.isEmpty() || index >= maxSheetRows)
            return m_cells.clear();
        const QString line = toCsvRow(std::exchange(m_cells, {}));
        const qint64 gap = std::max<qint64>(index - m_rowCount, 0);
        if (fits(line.size() * count + gap))
            sheets.last().csv += QString(gap, u'\n') + line.repeated(count);
        m_rowCount += gap + count;
    }

    Result<void> status() const
    {
        if (m_size <= maxSize)
            return {};
        return importFileError(ImportSource::tr("The workbook is too large. Split it into smaller files."));
    }

private:
    static constexpr qint64 maxSize = ImportSource::maxMegabytes * 1024 * 1024 / 2;

    bool fits(qint64 size) { return (m_size = std::min(m_size + size, maxSize + 1)) <= maxSize; }

    QStringList m_cells;
    qint64 m_rowCount = 0;
    qint64 m_size = 0;
};

/// A spreadsheet shows 15 digits, so that 77.599999999999994 is 77.6.
QString cellNumberText(double number) { return QString::number(number, 'g', 15); }

QString clockText(qint64 seconds)
{
    return u"%1:%2"_s.arg(seconds / 3600).arg(QTime(0, 0).addSecs(int(seconds % 3600)).toString(u"mm:ss"_s));
}

/// Calls \p visit for each token of the member \p name.
Result<void> visitXml(const ZipArchive &archive, const QString &name, const Progress &progress,
                      const std::function<void(XmlReader &)> &visit)
{
    TRY_ASSIGN(const auto device, archive.openMember(name));
    XmlReader xml(device.get());
    while (xml.advance()) {
        TRY(progress.check());
        visit(xml);
    }
    return xml.status();
}

class XlsxReader
{
public:
    XlsxReader(const ZipArchive &archive, const Progress &progress) : m_archive(archive), m_progress(progress)
    {
    }

    Result<QList<Sheet>> read()
    {
        QHash<QString, QString> paths; // By the id of the relationship.
        TRY(visit(u"xl/_rels/workbook.xml.rels"_s, [&paths](XmlReader &xml) {
            if (const QString target = xml.attribute(u"Target"); xml.isStartOf(u"Relationship"))
                paths[xml.attribute(u"Id")] = target.startsWith(u'/') ? target.sliced(1) : u"xl/"_s + target;
        }));
        QList<std::pair<QString, QString>> sheets;
        TRY(visit(u"xl/workbook.xml"_s, [&](XmlReader &xml) {
            if (xml.isStartOf(u"workbookPr") &&
                QStringList{u"1"_s, u"true"_s}.contains(xml.attribute(u"date1904")))
                m_firstDay = QDate(1904, 1, 1);
            if (xml.isStartOf(u"sheet") && !xml.attribute(u"state").endsWith("idden"_L1))
                sheets.emplaceBack(xml.attribute(u"name"), paths.take(xml.attribute(u"id")));
        }));
        TRY(readStyles());
        TRY(visit(u"xl/sharedStrings.xml"_s, [this](XmlReader &xml) {
            if (xml.isStartOf(u"si"))
                m_strings += readText(xml, u"si");
        }));
        for (const auto &[name, path] : std::as_const(sheets)) {
            m_writer.startSheet(name);
            TRY(readSheet(path));
            TRY(m_writer.status());
        }
        return m_writer.sheets;
    }

private:
    enum class Style { Number, Percent, Date, DateTime, Clock, Duration };

    /// Skips a missing member, because a workbook without text has no shared strings.
    Result<void> visit(const QString &name, const std::function<void(XmlReader &)> &visitor) const
    {
        if (!m_archive.names().contains(name))
            return {};
        return visitXml(m_archive, name, m_progress, visitor);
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
    static QString unitOf(QString code)
    {
        static const QRegularExpression notation(
            uR"(\[\$|-\w+\]|\[[^$\]]*\]|[_*].|General|[0#?.,"\\\]() ]|;.*)"_s);
        return isUnit(code.remove(notation)) ? code : QString();
    }

    Result<void> readStyles()
    {
        QHash<int, QString> codes;
        bool isInCellFormats = false;
        return visit(u"xl/styles.xml"_s, [&](XmlReader &xml) {
            const int id = xml.attribute(u"numFmtId").toInt();
            const int builtInId = codes.contains(id) ? -1 : id;
            if (xml.name() == u"cellXfs")
                isInCellFormats = xml.isStartElement();
            else if (xml.isStartOf(u"numFmt") && m_styles.isEmpty())
                codes[id] = xml.attribute(u"formatCode");
            else if (xml.isStartOf(u"xf") && isInCellFormats)
                m_styles.emplaceBack(styleOf(builtInId, codes.value(id)), unitOf(codes.value(id)));
        });
    }

    /// Returns the value or the text within \p element, without formulas and pronunciation hints.
    static QString readText(XmlReader &xml, QStringView element)
    {
        QString text;
        while (xml.advance() && !xml.isEndOf(element)) {
            if (xml.isStartOf(u"rPh"))
                xml.skipCurrentElement();
            else if (xml.isStartOf(u"t") || xml.isStartOf(u"v"))
                text += xml.readElementText();
        }
        return text;
    }

    Result<void> readSheet(const QString &path)
    {
        qint64 row = -1;
        qint64 column = -1;
        return visitXml(m_archive, path, m_progress, [&](XmlReader &xml) {
            if (xml.isEndOf(u"row")) {
                m_writer.finishRow(row);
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
                m_writer.setCell(column, cellText(readText(xml, u"c"), type, style, unit));
            }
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
            return cellNumberText(number) + u' ' + unit;
        const qint64 seconds = std::llround(number * secondsPerDay);
        if (style == Style::Duration || (style != Style::Date && seconds < secondsPerDay * 7))
            return clockText(seconds);
        const QString date = m_firstDay.addDays(seconds / secondsPerDay).toString(Qt::ISODate);
        if (style == Style::Date && seconds % secondsPerDay == 0)
            return date;
        return date + u' ' + clockText(seconds % secondsPerDay);
    }

    const ZipArchive &m_archive;
    const Progress &m_progress;
    QDate m_firstDay{1899, 12, 30};
    QList<std::pair<Style, QString>> m_styles; ///< with their units
    QStringList m_strings;
    SheetWriter m_writer;
};

/// Reads the current cell of \p xml, up to its end tag.
QString readOdsCell(XmlReader &xml)
{
    static const QRegularExpression duration(uR"(\APT(\d{1,6})H(\d\d?)M(\d\d?)[.\d]*S\z)"_s);
    const QString type = xml.attribute(u"value-type");
    const double number = xml.attribute(u"value").toDouble();
    QString text;
    if (type == u"float" || type == u"currency")
        text = u"%1 %2"_s.arg(cellNumberText(number), xml.attribute(u"currency"));
    else if (type == u"percentage")
        text = cellNumberText(number * 100) + u'%';
    else if (type == u"date" || type == u"boolean")
        text = xml.attribute(QString(type + "-value"_L1));
    else if (const auto time = duration.match(xml.attribute(u"time-value")); time.hasMatch())
        text = clockText(time.captured(1).toLongLong() * 3600 + time.captured(2).toLongLong() * 60 +
                         time.captured(3).toLongLong());
    QString shown;
    for (int depth = 1; depth > 0 && xml.advance();) {
        if (xml.isStartOf(u"annotation")) {
            xml.skipCurrentElement();
            continue;
        }
        depth += int(xml.isStartElement()) - int(xml.isEndElement());
        if (xml.isCharacters())
            shown += xml.text();
        else if (xml.name() == u"p" || xml.name() == u"s")
            shown += u' ';
    }
    // The cell of a failed formula has the value 0.
    const bool isError = shown.trimmed().startsWith(u'#');
    if (text.isEmpty() || isError)
        return shown.trimmed();
    return text;
}

Result<QList<Sheet>> readOds(const ZipArchive &archive, const Progress &progress)
{
    SheetWriter writer;
    qint64 row = 0;
    qint64 rowRepetitions = 1;
    qint64 column = 0;
    TRY(visitXml(archive, u"content.xml"_s, progress, [&](XmlReader &xml) {
        const auto repetitions = [&xml](QStringView name, qint64 limit) {
            return std::clamp<qint64>(xml.attribute(name).toLongLong(), 1, limit);
        };
        if (xml.isStartOf(u"table")) {
            writer.startSheet(xml.attribute(u"name"));
            row = 0;
        } else if (xml.isStartOf(u"table-row")) {
            rowRepetitions = repetitions(u"number-rows-repeated", maxSheetRows);
            column = 0;
        } else if (xml.isEndOf(u"table-row")) {
            writer.finishRow(row, rowRepetitions);
            row += rowRepetitions;
        } else if (xml.isStartOf(u"table-cell") || xml.isStartOf(u"covered-table-cell")) {
            const qint64 end = column + repetitions(u"number-columns-repeated", CsvDocument::maxColumns);
            for (const QString text = readOdsCell(xml); column < end; ++column)
                writer.setCell(column, text);
        }
    }));
    TRY(writer.status());
    return writer.sheets;
}

} // namespace

bool isWorkbook(const ZipArchive &archive)
{
    const QStringList &names = archive.names();
    return names.contains("xl/workbook.xml"_L1) ||
           (names.contains("content.xml"_L1) && names.contains("mimetype"_L1));
}

Result<QList<Sheet>> readWorkbook(const ZipArchive &archive, const Progress &progress)
{
    if (archive.names().contains("content.xml"_L1))
        return readOds(archive, progress);
    return XlsxReader(archive, progress).read();
}

} // namespace daybook
