#include "models/import/readers/statementreader.h"

#include "models/import/parsers/textencoding.h"
#include "models/import/readers/importsource.h"
#include "models/import/readers/xmlreader.h"

#include <QHash>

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

} // namespace

// Version 1 is SGML without end tags for values, so QXmlStreamReader cannot read it.
Result<QList<Table>> readOfx(const QByteArray &bytes)
{
    // The stated character set is often wrong.
    const QString text =
        decodeText(bytes, detectEncoding(bytes).name).remove("<![CDATA["_L1).remove("]]>"_L1);
    if (!text.contains("</OFX>"_L1, Qt::CaseInsensitive))
        return importFileError(ImportSource::tr("The statement is incomplete. Download it again."));
    Table table;
    table.header = u"DTPOSTED TRNAMT CURDEF NAME MEMO FITID ACCTID"_s.split(u' ');
    QHash<QString, QString> statement;
    std::optional<QHash<QString, QString>> transaction;
    qint64 line = 1;
    qint64 firstLine = 1;
    bool isInOriginalCurrency = false;
    for (const QStringView piece : QStringView(text).tokenize(u'<')) {
        const qsizetype end = piece.indexOf(u'>');
        const QString tag = piece.left(end).toString().toUpper();
        if (transaction && (tag == u"STMTTRN" || tag == u"/STMTTRN" || tag == u"/BANKTRANLIST")) {
            const auto value = [&transaction](const QString &name) { return transaction->value(name); };
            // Most banks write a constant as the time of day.
            table.append(firstLine,
                         {value(u"DTPOSTED"_s).left(8), value(u"TRNAMT"_s).replace(u',', u'.'),
                          transaction->value(u"CURSYM"_s, statement.value(u"CURDEF"_s)), value(u"NAME"_s),
                          value(u"MEMO"_s), value(u"FITID"_s), statement.value(u"ACCTID"_s)});
            transaction.reset();
        }
        if (tag == u"STMTTRN") {
            transaction.emplace();
            firstLine = line;
        } else if (tag.endsWith("ORIGCURRENCY"_L1)) { // The amount is already converted from this currency.
            isInOriginalCurrency = !tag.startsWith(u'/');
        } else if (!isInOriginalCurrency) {
            QHash<QString, QString> &values = transaction ? *transaction : statement;
            values.insert(tag, unescapeOfxText(piece.sliced(end + 1).toString()));
        }
        line += piece.count(u'\n');
    }
    return QList{table};
}

Result<QList<Table>> readCamt(const QByteArray &bytes)
{
    constexpr qsizetype maxDepth = 32;
    constexpr qsizetype maxTextLength = 900;
    Table table;
    table.header = u"BookgDt Amt Ccy CdtDbtInd Sts Nm Ustrd AcctSvcrRef Acct"_s.split(u' ');
    XmlReader xml(bytes);
    QStringList path;
    QString account;
    QHash<QString, QString> entry; // By the path below Ntry. The texts of a repeated path are joined.
    qint64 line = 0;
    const auto first = [&entry](std::initializer_list<QString> paths) {
        const auto found =
            std::ranges::find_if(paths, [&entry](const QString &key) { return entry.contains(key); });
        return found == paths.end() ? QString() : entry.value(*found).left(maxTextLength).simplified();
    };
    while (xml.advance() && path.size() < maxDepth) {
        if (xml.isStartElement()) {
            path += xml.name().toString();
            if (path.last() == u"Ntry")
                line = xml.lineNumber();
            if (path.endsWith(u"Amt"_s) && path.value(path.size() - 2) == u"Ntry")
                entry[u"Ccy"_s] = xml.attribute(u"Ccy");
        } else if (xml.isEndElement() && path.takeLast() == u"Ntry") {
            const QString direction = first({u"CdtDbtInd"_s});
            const QString details = u"NtryDtls/TxDtls/"_s;
            const auto otherSide = direction == u"DBIT" ? "RltdPties/Cdtr/"_L1 : "RltdPties/Dbtr/"_L1;
            const QString party = details + otherSide;
            table.append(
                line, {first({u"BookgDt/Dt"_s, u"BookgDt/DtTm"_s, u"ValDt/Dt"_s, u"ValDt/DtTm"_s}).left(10),
                       first({u"Amt"_s}), first({u"Ccy"_s}), direction, first({u"Sts"_s, u"Sts/Cd"_s}),
                       first({party + "Nm"_L1, party + "Pty/Nm"_L1}),
                       first({details + "RmtInf/Ustrd"_L1, details + "AddtlTxInf"_L1, u"AddtlNtryInf"_s}),
                       first({u"AcctSvcrRef"_s}), account});
            entry.clear();
        } else if (xml.isCharacters() && !xml.isWhitespace()) {
            const QString joined = path.join(u'/');
            if (joined.contains("/Ntry/"_L1))
                entry[joined.section("/Ntry/"_L1, 1)].append(u' ').append(xml.text());
            else if (joined.endsWith("/Acct/Id/IBAN"_L1) || joined.endsWith("/Acct/Id/Othr/Id"_L1))
                account = xml.text().left(maxTextLength).toString();
        }
    }
    if (path.size() == maxDepth)
        xml.raiseError(ImportSource::tr("The elements are nested too deeply."));
    TRY(xml.status());
    return QList{table};
}

} // namespace daybook
