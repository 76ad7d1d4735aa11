#include "models/calendar/typeddatetime.h"

#include "models/calendar/datepattern.h"
#include "models/calendar/datetimeformat.h"

#include <QMap>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Folds the case of \p text, and replaces the characters that keyboards lack.
QString toKeyboardText(const QString &text)
{
    QString result;
    const auto characters = text.toCaseFolded().replace(u'’', u'\'').toUcs4();
    for (const char32_t c : characters) {
        if (QChar::isDigit(c))
            result += QString::number(QChar::digitValue(c));
        else if (QChar::isSpace(c))
            result += u' ';
        else if (QChar::category(c) != QChar::Other_Format)
            result += QChar::fromUcs4(c);
    }
    return result;
}

/// The forms in which a user can type a date and a time.
struct DateSyntax
{
    QLocale locale;
    QStringList dateFormats;
    QStringList timeFormats;
    QList<std::pair<QString, QDate>> namedDays; ///< such as "yesterday"
    bool isExact = false; ///< requires leading zeros and separators exactly as in the formats
};

/// Reads the start of a text according to a QDateTime format. QLocale::toDateTime() cannot do this, because
/// it requires leading zeros and the exact spaces, and puts two-digit years into the 1900s.
struct DateFormatReader
{
    const DateSyntax &syntax;
    QString text;                ///< the unread part, converted with toKeyboardText()
    QMap<char, int> fields = {}; ///< by format letter; `E` is the weekday

    bool read(const QString &format)
    {
        return std::ranges::all_of(splitDateFormat(format),
                                   [this](const QString &token) { return readToken(token); });
    }

    bool readToken(QString token)
    {
        const char letter = token.front().toLatin1();
        if (token.startsWith(u"ddd"))
            return readName('E', 7,
                            [this](int day, auto length) { return syntax.locale.dayName(day, length); });
        if (token.startsWith(u"MMM"))
            return readName(
                'M', 12, [this](int month, auto length) { return syntax.locale.monthName(month, length); });
        switch (letter) {
        case 'a':
        case 'A':
            return readName('a', 2, [this](int half, auto) {
                return half == 1 ? syntax.locale.amText() : syntax.locale.pmText();
            });
        case 'd':
        case 'M': return readNumber(letter, syntax.isExact ? token.size() : 1, 2);
        case 'h':
        case 'H': return readNumber('h', 1, 2);
        case 'm': return readNumber(letter, token.size(), 2);
        case 's': return readNumber(letter, 2, 2); // splitDateFormat() does not group this letter.
        case 'y':
            if (!readNumber(letter, token.size(), token.size()))
                return false;
            if (token.size() == 2)
                fields[letter] = expandTwoDigitYear(fields[letter]);
            return true;
        default: return readLiteral(token.remove(u'\''));
        }
    }

    /// Reads \p literal, whose spaces, points and commas are optional unless the syntax is exact.
    bool readLiteral(const QString &literal)
    {
        const QString expected = toKeyboardText(literal);
        for (const QChar c : expected) {
            if (text.startsWith(c))
                text.remove(0, 1);
            else if (syntax.isExact || !QStringView(u" .,").contains(c))
                return false;
        }
        return true;
    }

    /// Reads the text between a date and a time, unless the text ends after the date.
    bool readSeparator() { return text.isEmpty() || readLiteral(syntax.isExact ? u" "_s : u", "_s); }

    bool readNumber(char field, qsizetype minDigits, qsizetype maxDigits)
    {
        qsizetype digits = 0;
        while (digits < text.size() && text.at(digits).isDigit())
            ++digits;
        fields[field] = QStringView(text).first(digits).toInt();
        text.remove(0, digits);
        return digits >= minDigits && digits <= maxDigits;
    }

    /// Reads the longest of the names that \p nameOf returns for 1 to \p count.
    bool readName(char field, int count, const auto &nameOf)
    {
        const QString start = text;
        for (int number = 1; number <= count; ++number) {
            for (const auto length : {QLocale::LongFormat, QLocale::ShortFormat}) {
                DateFormatReader attempt{syntax, start};
                if (attempt.readLiteral(nameOf(number, length)) && attempt.text.size() < text.size()) {
                    text = attempt.text;
                    fields[field] = number;
                }
            }
        }
        return fields.contains(field);
    }
};

QTime parseTypedTime(const QString &text, const DateSyntax &syntax)
{
    for (const QString &format : syntax.timeFormats) {
        DateFormatReader reader{syntax, text};
        if (!reader.read(format) || !reader.text.isEmpty())
            continue;
        const int hour = reader.fields.value('h');
        const int minute = reader.fields.value('m');
        const int half = reader.fields.value('a'); // 1 for AM, 2 for PM, and 0 for a 24-hour time
        if (half == 0)
            return {hour, minute, reader.fields.value('s')};
        if (hour <= 12)
            return {hour % 12 + (half - 1) * 12, minute};
    }
    return {};
}

/// Returns each date that \p text can start with, together with the rest of the text.
QList<std::pair<QDate, QString>> leadingDates(const QString &text, const DateSyntax &syntax, QDate today)
{
    QList<std::pair<QDate, QString>> dates;
    for (const QString &format : syntax.dateFormats) {
        DateFormatReader reader{syntax, text};
        if (!reader.read(format) || !reader.readSeparator())
            continue;
        // A weekday decides between the two years. Otherwise "Dec 30" in January means the previous year.
        const auto dateIn = [&](int year) { return QDate(year, reader.fields['M'], reader.fields['d']); };
        QList<int> years = today.isValid() ? QList{today.year(), today.year() - 1} : QList<int>();
        if (reader.fields.contains('y'))
            years = {reader.fields['y']};
        else if (dateIn(today.year()) > today.addMonths(1))
            std::ranges::reverse(years);
        for (const int year : std::as_const(years)) {
            const QDate date = dateIn(year);
            if (date.isValid() && reader.fields.value('E', date.dayOfWeek()) == date.dayOfWeek())
                dates.emplaceBack(date, reader.text);
        }
    }
    for (const auto &[name, date] : syntax.namedDays) {
        DateFormatReader reader{syntax, text};
        if (date.isValid() && reader.readLiteral(name) && reader.readSeparator())
            dates.emplaceBack(date, reader.text);
    }
    return dates;
}

/// Returns the names of the days around \p today. Includes a phrase such as "3 days ago" if \p text starts
/// with it.
QList<std::pair<QString, QDate>> englishDayNames(const QString &text, QDate today)
{
    QList<std::pair<QString, QDate>> days{
        {u"yesterday"_s, today.addDays(-1)}, {u"today"_s, today}, {u"tomorrow"_s, today.addDays(1)}};
    for (int offset = 0; offset < 7; ++offset) {
        for (const auto length : {QLocale::LongFormat, QLocale::ShortFormat}) {
            const auto add = [&](const QString &prefix, QDate day) {
                days.emplaceBack(prefix + QLocale::c().dayName(day.dayOfWeek(), length), day);
            };
            add({}, today.addDays(-offset));
            add(u"last "_s, today.addDays(-offset - 1));
            add(u"next "_s, today.addDays(offset + 1));
        }
    }
    static const QRegularExpression agoPattern(u"^([0-9]{1,3}) (day|week|month|year)s? ago"_s);
    if (const auto ago = agoPattern.match(text); ago.hasMatch()) {
        const int count = ago.captured(1).toInt();
        const QMap<QString, QDate> daysByUnit{{u"day"_s, today.addDays(-count)},
                                              {u"week"_s, today.addDays(-7LL * count)},
                                              {u"month"_s, today.addMonths(-count)},
                                              {u"year"_s, today.addYears(-count)}};
        days.emplaceBack(ago.captured(), daysByUnit[ago.captured(2)]);
    }
    return days;
}

std::optional<TypedDateTime> parseWithSyntax(const QString &text, const DateSyntax &syntax, QDate today)
{
    if (const QTime timeOfDay = parseTypedTime(text, syntax); timeOfDay.isValid())
        return TypedDateTime{{}, timeOfDay};
    const auto dates = leadingDates(text, syntax, today);
    for (const auto &[day, rest] : dates) {
        if (const QTime timeOfDay = parseTypedTime(rest, syntax); timeOfDay.isValid() || rest.isEmpty())
            return TypedDateTime{day, timeOfDay};
    }
    return {};
}

} // namespace

std::optional<TypedDateTime> TypedDateTime::parse(const QString &text, const QLocale &locale, QDate today)
{
    QString input = toKeyboardText(text).simplified();
    std::optional<std::chrono::minutes> offset;
    static const QRegularExpression offsetPattern(uR"( utc(?:([+-])(0?\d|1[0-4])(?::([0-5]\d))?)?$)"_s);
    if (const auto match = offsetPattern.match(input); match.hasMatch()) {
        const int sign = match.capturedView(1) == u"-" ? -1 : 1;
        offset =
            std::chrono::minutes(sign * (match.capturedView(2).toInt() * 60 + match.capturedView(3).toInt()));
        input.truncate(match.capturedStart());
    }
    DateSyntax syntax{locale,
                      {dateFormat(locale), dateFormat(locale).replace(u"yyyy"_s, u"yy"_s), u"yyyy-MM-dd"_s,
                       locale.dateFormat(QLocale::LongFormat), namedDateFormat(locale, u"yMdE"),
                       namedDateFormat(locale, u"yMd"), namedDateFormat(locale, u"MdE"),
                       namedDateFormat(locale, u"Md")},
                      {timeFormat(locale), u"H:mm"_s, u"h:mm AP"_s, u"h AP"_s},
                      {}};
    for (const QDate day : {today, today.addDays(-1)})
        syntax.namedDays.emplaceBack(dayText(day, today, locale), day);
    auto typed = parseWithSyntax(input, syntax, today);
    if (typed)
        typed->utcOffset = offset;
    return typed;
}

std::optional<TypedDateTime> TypedDateTime::parsePortable(const QString &text, QDate today)
{
    static const QRegularExpression isoSeparator(uR"((?<=\d)T(?=\d))"_s);
    const QString input = text.simplified().replace(isoSeparator, u" "_s).toLower();
    if (std::ranges::any_of(input, [](QChar c) { return c.unicode() > 0x7f; }))
        return {};
    const DateSyntax syntax{
        QLocale::c(), {u"yyyy-MM-dd"_s}, {u"H:mm"_s, u"H:mm:s"_s}, englishDayNames(input, today), true};
    return parseWithSyntax(input, syntax, today);
}

} // namespace daybook
