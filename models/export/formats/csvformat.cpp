#include "models/export/formats/csvformat.h"

#include "models/entry/fieldtext.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns true if a cell that contains \p c must be quoted. Covers all common separators, so that other
/// applications do not split the cell.
bool needsQuotes(QChar c)
{
    return c == u',' || c == u';' || c == u'\t' || c == u'|' || c == u'"' || c == u'\r' || c == u'\n';
}

/// Returns true if \p text starts like a formula after any leading apostrophes.
bool looksLikeFormula(QStringView text)
{
    const auto *first =
        std::find_if(text.begin(), text.end(), [](QChar c) { return c != QLatin1Char('\''); });
    return first != text.end() && QStringView(u"=+-@\t\r").contains(*first);
}

} // namespace

const QList<Field> &optionalColumnFields()
{
    static const QList<Field> fields = [] {
        QList<Field> optional = additionalEntryFields();
        for (const QString &name :
             {u"rule"_s, u"period"_s, u"importedRow"_s, u"confirmed"_s, u"payee"_s, u"parts"_s})
            optional += *entryCollection().field(name);
        return optional;
    }();
    return fields;
}

QString toCsvCell(const FieldValue &value, const QLocale &locale)
{
    const QString text = formatFieldValue(value, locale);
    return std::holds_alternative<QString>(value) ? escapeFormula(text) : text;
}

QString toCsvRow(const QStringList &cells, QLatin1Char separator)
{
    QStringList encoded;
    encoded.reserve(cells.size());
    for (const QString &cell : cells) {
        if (std::ranges::any_of(cell, needsQuotes))
            encoded += u'"' + QString(cell).replace(u'"', "\"\""_L1) + u'"';
        else
            encoded += cell;
    }
    return encoded.join(separator) + "\r\n"_L1;
}

QString escapeFormula(const QString &text)
{
    return looksLikeFormula(text) ? QLatin1Char('\'') + text : text;
}

QString unescapeFormula(const QString &text)
{
    const bool isEscaped = text.startsWith(QLatin1Char('\'')) && looksLikeFormula(text);
    return isEscaped ? text.mid(1) : text;
}

} // namespace daybook
