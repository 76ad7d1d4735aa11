#include "models/calendar/datepattern.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

QStringList splitDateFormat(const QString &format)
{
    static const QRegularExpression token(uR"('[^']*'?|[aA][pP]?|([yMdhHm])\1*|.)"_s);
    QStringList tokens;
    for (auto matches = token.globalMatch(format); matches.hasNext();)
        tokens += matches.next().captured();
    return tokens;
}

QString namedDateFormat(const QLocale &locale, QStringView fields)
{
    // The text after a field belongs to that field, like the point in "5. Jan." and the syllable in "5일".
    QString format;
    QString suffix;
    bool isWanted = false;
    const QStringList tokens = splitDateFormat(locale.dateFormat(QLocale::LongFormat));
    for (const QString &token : tokens) {
        const bool isField = QStringView(u"yMd").contains(token.front());
        if (isField)
            isWanted = fields.contains(token.startsWith(u"ddd") ? QChar(u'E') : token.front());
        if (isWanted && isField)
            format += std::exchange(suffix, {}) + (token == u"MMMM" ? u"MMM"_s : token);
        else if (isWanted)
            suffix += token;
    }
    static const QRegularExpression separator(uR"('?[\h,\x{060C}].*)"_s);
    return format + suffix.remove(separator);
}

} // namespace daybook
