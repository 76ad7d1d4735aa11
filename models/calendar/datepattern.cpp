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
        const bool isWeekday = token.startsWith(u"ddd");
        if (isField)
            isWanted = fields.contains(isWeekday ? QChar(u'E') : token.front());
        if (!isWanted)
            continue;
        if (isField) {
            format += std::exchange(suffix, {});
            format += token == u"MMMM" ? u"MMM"_s : token;
        } else {
            suffix += token;
        }
    }
    static const QRegularExpression separator(uR"('?[\h,\x{060C}].*)"_s);
    return format + suffix.remove(separator);
}

int expandTwoDigitYear(int twoDigits)
{
    constexpr int firstYearOf1900s = 69;
    return twoDigits < firstYearOf1900s ? 2000 + twoDigits : 1900 + twoDigits;
}

} // namespace daybook
