#include "models/import/read/statementreader.h"

#include "models/import/read/importsource.h"
#include "models/import/read/textencoding.h"
#include "models/import/read/xmlreader.h"

#include <QHash>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QString unescapeOfxText(QString text)
{
    for (const auto &[entity, character] : {std::pair("&lt;"_L1, "<"_L1),
                                            {"&gt;"_L1, ">"_L1},
                                            {"&quot;"_L1, "\""_L1},
                                            {"&apos;"_L1, "'"_L1},
                                            {"&nbsp;"_L1, " "_L1},
                                            {"&amp;"_L1, "&"_L1}})
        text.replace(entity, character);
    return text.simplified();
}

QString resolveCharacterReferences(const QString &text)
{
    static const QRegularExpression reference(uR"(&#(?:(\d{1,7})|[xX]([[:xdigit:]]{1,6}));)"_s);
    QString resolved;
    qsizetype position = 0;
    for (const QRegularExpressionMatch &match : reference.globalMatch(text)) {
        const char32_t code =
            match.hasCaptured(1) ? match.captured(1).toUInt() : match.captured(2).toUInt(nullptr, 16);
        resolved += text.mid(position, match.capturedStart() - position) + QString::fromUcs4(&code, 1);
        position = match.capturedEnd();
    }
    return resolved + text.mid(position);
}

/// Returns the date of the OFX time \p text as eight digits.
///
/// Only a time that is marked as GMT is converted to the local day; any other is the bank's clock. A whole
/// hour and the last second of a day only stand for their date.
QString localOfxDate(const QString &text)
{
    static const QRegularExpression inGmt(
        uR"(\A\d{10}(?!0000|(?<=23)5959)\d{4}[.\d]*\[[+-]?0+(\.0+)?[:\]])"_s);
    if (!text.contains(inGmt))
        return text.left(8);
    const QDateTime time = QDateTime::fromString(text.left(14) + u'Z', u"yyyyMMddHHmmsst"_s);
    return time.toLocalTime().toString(u"yyyyMMdd"_s);
}

using OfxElements = QHash<QString, QString>;

void appendTransaction(Table &table, qint64 line, const OfxElements &transaction,
                       const OfxElements &statement)
{
    const auto value = [&transaction](const QString &name) { return transaction.value(name); };
    if (const QString id = value(u"CORRECTFITID"_s); !id.isEmpty())
        table.corrections.insert(table.rowCount(), {id, value(u"CORRECTACTION"_s).toUpper() == u"DELETE"});
    // Without an id, the date identifies the row, and must be the same on all devices.
    const QString posted = value(u"DTPOSTED"_s);
    table.append(line, {value(u"FITID"_s).isEmpty() ? posted.left(8) : localOfxDate(posted),
                        value(u"TRNAMT"_s).replace(u',', u'.'),
                        transaction.value(u"CURSYM"_s, statement.value(u"CURDEF"_s)), value(u"NAME"_s),
                        value(u"MEMO"_s), value(u"FITID"_s), statement.value(u"ACCTID"_s)});
}

} // namespace

QByteArray declaredOfxEncoding(const QByteArray &bytes)
{
    static const QRegularExpression declaration(uR"((?:^|\s)(?:CHARSET:\s*|encoding=["'])([\w-]+))"_s);
    constexpr qsizetype maxHeaderSize = 1000;
    const QByteArray name =
        declaration.match(QString::fromLatin1(bytes.left(maxHeaderSize))).captured(1).toLatin1().toLower();
    const QByteArray encoding = name.toUInt() > 0 ? "windows-" + name : name;
    // The caller has found bytes that are neither ASCII nor UTF-8.
    return isSupportedEncoding(encoding) && !encoding.contains("ascii") && !encoding.startsWith("utf")
               ? encoding
               : QByteArray();
}

// Version 1 is SGML without end tags for values, so QXmlStreamReader cannot read it.
Result<QList<Table>> readOfx(QString text, ReaderEdition &edition)
{
    TRY(checkLimit(ImportLimit::Cells, text.count(u'<')));
    text.remove("<![CDATA["_L1).remove("]]>"_L1);
    if (!text.contains("</OFX>"_L1, Qt::CaseInsensitive))
        return importFileError(ImportSource::tr("The statement is incomplete. Download it again."));
    Table table;
    table.header = u"DTPOSTED TRNAMT CURDEF NAME MEMO FITID ACCTID"_s.split(u' ');
    OfxElements statement;
    std::optional<OfxElements> transaction;
    qint64 line = 1;
    qint64 firstLine = 1;
    bool isInOriginalCurrency = false;
    for (const QStringView piece : QStringView(text).tokenize(u'<')) {
        const qsizetype end = piece.indexOf(u'>');
        const QString tag = piece.left(end).toString().toUpper();
        if (transaction && (tag == u"STMTTRN" || tag == u"/STMTTRN" || tag == u"/BANKTRANLIST")) {
            appendTransaction(table, firstLine, *transaction, statement);
            TRY(checkLimit(ImportLimit::Rows, table.rowCount()));
            transaction.reset();
        }
        if (tag == u"STMTTRN") {
            transaction.emplace();
            firstLine = line;
        } else if (tag.endsWith("ORIGCURRENCY"_L1)) { // The amount is already converted from this currency.
            isInOriginalCurrency = !tag.startsWith(u'/');
        } else if (!isInOriginalCurrency) {
            const QString written = piece.sliced(end + 1).toString();
            const QString value = written.contains("&#"_L1) && edition.corrects()
                                      ? resolveCharacterReferences(written)
                                      : written;
            (transaction ? *transaction : statement).insert(tag, unescapeOfxText(value));
        }
        line += piece.count(u'\n');
    }
    return QList{table};
}

Result<QList<Table>> readCamt(QIODevice &device, ReaderEdition &edition)
{
    constexpr qsizetype maxTextLength = 900;
    Table table;
    table.header = u"BookgDt Amt Ccy CdtDbtInd Sts Nm Ustrd AcctSvcrRef Acct"_s.split(u' ');
    XmlReader xml(device);
    QStringList path;
    QString account;
    QHash<QString, QString> entry; // By the path below Ntry. The texts of a repeated path are joined.
    qint64 line = 0;
    const auto first = [&entry](std::initializer_list<QString> paths) {
        const auto found =
            std::ranges::find_if(paths, [&entry](const QString &key) { return entry.contains(key); });
        return found == paths.end() ? QString() : entry.value(*found).left(maxTextLength).simplified();
    };
    while (xml.advance()) {
        if (xml.isStartElement()) {
            path += xml.name().toString();
            if (path.last() == u"Ntry")
                line = xml.lineNumber();
            if (path.endsWith(u"Amt"_s) && path.value(path.size() - 2) == u"Ntry")
                entry[u"Ccy"_s] = xml.attribute(u"Ccy");
        } else if (xml.isEndElement() && path.takeLast() == u"Ntry") {
            const QString direction = first({u"CdtDbtInd"_s});
            const QString details = u"NtryDtls/TxDtls/"_s;
            // A reversal names the parties of the payment that it reverses.
            const bool isReversal = first({u"RvslInd"_s}) == u"true" && edition.corrects();
            const auto otherSide =
                (direction == u"DBIT") != isReversal ? "RltdPties/Cdtr/"_L1 : "RltdPties/Dbtr/"_L1;
            const QString party = details + otherSide;
            table.append(
                line, {first({u"BookgDt/Dt"_s, u"BookgDt/DtTm"_s, u"ValDt/Dt"_s, u"ValDt/DtTm"_s}).left(10),
                       first({u"Amt"_s}), first({u"Ccy"_s}), direction, first({u"Sts"_s, u"Sts/Cd"_s}),
                       first({party + "Nm"_L1, party + "Pty/Nm"_L1}),
                       first({details + "RmtInf/Ustrd"_L1, details + "AddtlTxInf"_L1, u"AddtlNtryInf"_s}),
                       first({u"AcctSvcrRef"_s}), account});
            entry.clear();
            TRY(checkLimit(ImportLimit::Rows, table.rowCount()));
        } else if (xml.isCharacters() && !xml.isWhitespace()) {
            const QString joined = path.join(u'/');
            if (joined.contains("/Ntry/"_L1))
                entry[joined.section("/Ntry/"_L1, 1)].append(u' ').append(xml.text());
            else if (joined.endsWith("/Acct/Id/IBAN"_L1) || joined.endsWith("/Acct/Id/Othr/Id"_L1))
                account = xml.text().left(maxTextLength).toString();
        }
    }

    TRY(xml.status());
    return QList{table};
}

} // namespace daybook
