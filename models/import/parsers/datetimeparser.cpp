#include "models/import/parsers/datetimeparser.h"

#include "models/calendar/datepattern.h"
#include "sync/internal/textsearch.h"

#include <QHash>
#include <QLocale>
#include <QRegularExpression>
#include <QSet>
#include <QVarLengthArray>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace daybook {

namespace {

constexpr qsizetype maxDateTimeLength = 80;

/// Returns true if \p number is a likely year, so that digits that could also be a value are read as a date.
bool isLikelyYear(int number) { return number >= 1900 && number < 2100; }

/// The words that can occur in a date, folded with foldText().
struct CalendarWords
{
    QHash<QString, int> months; ///< 0 if languages disagree about the word
    QSet<QString> ignored;      ///< weekdays, and words such as "at"
};

const CalendarWords &calendarWords()
{
    static const CalendarWords words = [] {
        CalendarWords result;
        const QStringList fillers =
            u"at um am de del of a as alle om kl klo uhr u h st nd rd th er г r 년 월 일 年 月 日"_s.split(
                u' ');
        result.ignored = {fillers.begin(), fillers.end()};
        const auto fold = [](QString name) { return foldText(name.remove(u'.').remove(u"de "_s)); };
        const auto addMonth = [&result](const QString &name, int month) {
            const bool isAmbiguous = result.months.value(name, month) != month;
            result.months[name] = isAmbiguous ? 0 : month;
        };
        const QStringList languages =
            u"en de fr es pt it nl sv da nb fi pl cs sk hu ro tr ru uk bg el id ko ja"_s.split(u' ');
        for (const QString &language : languages + QStringList(QLocale().name())) {
            const QLocale locale(language);
            for (const auto format : {QLocale::LongFormat, QLocale::ShortFormat}) {
                for (int month = 1; month <= 12; ++month) {
                    addMonth(fold(locale.monthName(month, format)), month);
                    addMonth(fold(locale.standaloneMonthName(month, format)), month);
                }
                for (int day = 1; day <= 7; ++day)
                    result.ignored += fold(locale.dayName(day, format));
            }
        }
        addMonth(u"mrz"_s, 3);
        addMonth(u"mar"_s, 3);
        return result;
    }();
    return words;
}

constexpr std::pair<QStringView, QStringView> ambiguousZones[] = {
    {u"CST", u"America/Chicago Asia/Shanghai America/Mexico_City"},
    {u"CDT", u"America/Chicago America/Havana"},
    {u"IST", u"Asia/Kolkata Europe/Dublin Asia/Jerusalem"},
    {u"AST", u"America/Halifax America/Puerto_Rico Asia/Riyadh"}};

std::optional<std::chrono::minutes> offsetOfAbbreviation(QStringView word)
{
    static constexpr std::pair<QStringView, int> offsets[] = {
        {u"Z", 0},      {u"UTC", 0},    {u"GMT", 0},    {u"WET", 0},     {u"WEST", 60},   {u"BST", 60},
        {u"CET", 60},   {u"MEZ", 60},   {u"CEST", 120}, {u"MESZ", 120},  {u"EET", 120},   {u"EEST", 180},
        {u"MSK", 180},  {u"SGT", 480},  {u"HKT", 480},  {u"KST", 540},   {u"JST", 540},   {u"AEST", 600},
        {u"AEDT", 660}, {u"NZST", 720}, {u"NZDT", 780}, {u"EST", -300},  {u"EDT", -240},  {u"MST", -420},
        {u"MDT", -360}, {u"PST", -480}, {u"PDT", -420}, {u"AKST", -540}, {u"AKDT", -480}, {u"HST", -600},
        {u"ADT", -180}, {u"NST", -210}, {u"NDT", -150}, {u"BRT", -180},  {u"SAST", 120},  {u"PKT", 300},
        {u"ICT", 420},  {u"WIB", 420},  {u"AWST", 480}, {u"PHT", 480},   {u"ACST", 570},  {u"ACDT", 630}};
    for (const auto &[name, minutes] : offsets) {
        if (word.compare(name, Qt::CaseInsensitive) == 0)
            return std::chrono::minutes(minutes);
    }
    return std::nullopt;
}

/// Reads the components of a date and time in any order. A regular expression would dominate the import time.
class DateTimeScanner
{
public:
    explicit DateTimeScanner(QStringView text) : m_text(text) {}

    std::optional<ParsedDateTime> scan()
    {
        while (!m_text.isEmpty()) {
            if (!readComponent())
                return std::nullopt;
        }
        if (!finishDate() || !finishClock())
            return std::nullopt;
        return m_result;
    }

    std::optional<std::chrono::minutes> scanOffset()
    {
        const QStringView word = take([](QChar c) { return c.isLetter(); });
        const auto named = offsetOfAbbreviation(word);
        m_text = m_text.trimmed();
        if (m_text.isEmpty())
            return named;
        const bool isRelativeToUtc = word.isEmpty() || named == 0min;
        if (!isRelativeToUtc || !isSign(peek()))
            return std::nullopt;
        const auto offset = readOffset();
        return m_text.isEmpty() ? offset : std::nullopt;
    }

private:
    static bool isSign(QChar c) { return c == u'+' || c == u'-' || c == u'−' || c == u'–'; }
    QChar peek(qsizetype offset = 0) const { return offset < m_text.size() ? m_text[offset] : QChar(); }

    template<typename Predicate>
    QStringView take(const Predicate &matches)
    {
        const QStringView taken(m_text.begin(), std::find_if_not(m_text.begin(), m_text.end(), matches));
        m_text = m_text.sliced(taken.size());
        return taken;
    }

    QStringView takeDigits()
    {
        return take([](QChar c) { return c.isDigit(); });
    }

    /// Takes \p separator and the digits after it. Takes nothing if no digit follows.
    QStringView takeDigitsAfter(QChar separator)
    {
        if (peek() != separator || !peek(1).isDigit())
            return {};
        m_text = m_text.sliced(1);
        return takeDigits();
    }

    /// Converts up to nine digits of any script.
    static int toNumber(QStringView digits)
    {
        int number = 0;
        for (const QChar c : digits.left(9))
            number = number * 10 + c.digitValue();
        return number;
    }

    bool readComponent()
    {
        const QChar c = m_text.front();
        if (c.isDigit())
            return readNumber();
        if (c.isLetter())
            return readWord();
        if (m_hasClock && isSign(c))
            return readOffsetOrRange();
        return readPunctuation();
    }

    bool readNumber()
    {
        const QStringView digits = takeDigits();
        const bool isDateComplete = m_parts.size() >= 3;
        const QChar next = peek();
        if (!m_hasClock && digits.size() <= 2 && peek(1).isDigit() &&
            (next == u':' || next == u'h' || (isDateComplete && (next == u'.' || next == u'-')))) {
            const QStringView minutes = takeDigitsAfter(next);
            const QChar beforeSeconds = next == u'h' ? u':' : next;
            return setClock(digits, minutes, takeDigitsAfter(beforeSeconds));
        }
        if (isDateComplete && !m_hasClock && (digits.size() == 4 || digits.size() == 6))
            return setClock(digits.first(2), digits.sliced(2, 2), digits.sliced(4));
        if (m_parts.isEmpty() && (digits.size() == 8 || digits.size() == 12 || digits.size() == 14)) {
            m_parts = {{toNumber(digits.first(4)), 4},
                       {toNumber(digits.sliced(4, 2)), 2},
                       {toNumber(digits.sliced(6, 2)), 2}};
            // A decimal separator makes this a number.
            return isLikelyYear(m_parts[0].number) && next != u'.' && next != u',' &&
                   (digits.size() == 8 ||
                    setClock(digits.sliced(8, 2), digits.sliced(10, 2), digits.sliced(12)));
        }
        m_result.isDotSeparated |= m_parts.isEmpty() && next == u'.';
        m_hasComma |= next == u',' && peek(1).isDigit() && m_parts.size() < 2;
        m_parts.append({toNumber(digits), digits.size()});
        return digits.size() <= 4;
    }

    bool setClock(QStringView hours, QStringView minutes, QStringView seconds)
    {
        m_hasClock = true;
        m_hasSeconds = !seconds.isEmpty();
        m_hour = toNumber(hours);
        m_sinceHour = toNumber(minutes) * 1min + toNumber(seconds) * 1s;
        if (m_hasSeconds) {
            const QChar decimalPoint = peek() == u',' ? u',' : u'.';
            Milliseconds place = 100ms;
            for (const QChar digit : takeDigitsAfter(decimalPoint).left(3)) {
                m_sinceHour += digit.digitValue() * place;
                place /= 10;
            }
        }
        return minutes.size() == 2 && toNumber(minutes) < 60 && seconds.size() <= 2 && toNumber(seconds) < 60;
    }

    std::optional<std::chrono::minutes> readOffset()
    {
        const int sign = peek() == u'+' ? 1 : -1;
        m_text = m_text.sliced(1);
        const QStringView digits = takeDigits();
        const bool isCompact = digits.size() == 4; // as in "+0530"
        const int hours = toNumber(isCompact ? digits.first(2) : digits);
        const int minutes = toNumber(isCompact ? digits.last(2) : takeDigitsAfter(u':'));
        if (digits.isEmpty() || digits.size() > 4 || hours > 23 || minutes > 59)
            return std::nullopt;
        return std::chrono::minutes(sign * (hours * 60 + minutes));
    }

    bool readOffsetOrRange()
    {
        if (peek() != u'+' && peek(1) == u' ') {
            m_text = m_text.sliced(1).trimmed();
            if (m_parts.isEmpty() && !m_text.contains(u':')) // The date follows.
                return true;
            return std::exchange(m_text, {}).contains(u':');
        }
        if (!m_parts.isEmpty() && m_parts.size() < 3) // Part of a date that follows the time.
            return readPunctuation();
        const auto offset = readOffset();
        if (!offset)
            return false;
        // "07:00-07:15" is a range, but "2026-02-14T07:00-08:00" has an offset.
        const auto length = -*offset - (m_hour * 1h + m_sinceHour);
        const bool isRange = !m_isIso && !m_hasSeconds && !m_result.utcOffset && *offset < 0min &&
                             (m_parts.isEmpty() || (length > 0min && length <= 1h));
        if (!isRange)
            m_result.utcOffset = offset;
        return true;
    }

    bool readPunctuation()
    {
        const QChar c = peek();
        // A name of the zone can follow the offset, as in "+01:00[Europe/Berlin]".
        const bool startsZoneName = (c == u'[' || c == u'(') && m_result.utcOffset;
        m_text = startsZoneName ? QStringView() : m_text.sliced(1);
        const bool isFirst = m_parts.isEmpty() && !m_hasClock;
        return c.isSpace() || c == u',' || (c == u'.' && !peek().isDigit()) ||
               (!isFirst && QStringView(u"./-–_()['@").contains(c));
    }

    bool readWord()
    {
        QStringView word = take([](QChar c) { return c.isLetter() || c.isMark(); });
        if (word == u"T")
            return m_isIso = true;
        const auto isOneOf = [&word](std::initializer_list<QStringView> words) {
            return std::ranges::any_of(
                words, [&word](QStringView other) { return word.compare(other, Qt::CaseInsensitive) == 0; });
        };
        const bool isAm =
            isOneOf({u"오전", u"上午", u"午前"}) || (m_hasClock && isOneOf({u"am", u"a", u"vorm"}));
        if (isAm || isOneOf({u"pm", u"p", u"nachm", u"오후", u"下午", u"午後"})) {
            m_isAfternoon = !isAm;
            return true;
        }
        if (m_isAfternoon && isOneOf({u"m"})) // as in "p. m."
            return true;
        if (const auto offset = m_hasClock ? offsetOfAbbreviation(word) : std::nullopt) {
            m_result.utcOffset = m_result.utcOffset.value_or(*offset);
            return true;
        }
        if (const QStringView zone = m_hasClock ? ambiguousZoneName(word) : QStringView(); !zone.isEmpty()) {
            m_result.ambiguousZone = zone;
            return true;
        }
        const QString folded = foldText(word.toString());
        if (const int month = calendarWords().months.value(folded)) {
            if (m_startsWithWeekday && !m_parts.isEmpty() && m_parts[0].digits == 0)
                m_parts.remove(0);
            m_startsWithWeekday |= m_parts.isEmpty() && calendarWords().ignored.contains(folded);
            m_parts.append({month, 0});
            return true;
        }
        return calendarWords().ignored.contains(folded);
    }

    bool finishDate()
    {
        if (m_startsWithWeekday && m_parts.size() == 4) // Such as the Spanish "mar", which is also a month.
            m_parts.remove(0);
        const auto nameCount = std::ranges::count(m_parts, 0, &ParsedDateTime::Part::digits);
        if (m_parts.size() == 2 && !m_hasClock && (nameCount == 1 || !m_result.isDotSeparated)) {
            if (m_parts[1].digits == 4)
                std::swap(m_parts[0], m_parts[1]);
            if (m_parts[0].digits == 4 && isLikelyYear(m_parts[0].number))
                m_parts.append({1, 1});
        }
        m_result.hasDate = m_parts.size() == 3 && nameCount <= 1 && (nameCount == 1 || !m_hasComma);
        if (m_result.hasDate)
            std::ranges::copy(m_parts, m_result.parts.begin());
        return m_result.hasDate || (m_parts.isEmpty() && m_hasClock);
    }

    bool finishClock()
    {
        if (!m_hasClock)
            return !m_isAfternoon;
        if (m_isAfternoon && m_hour <= 12)
            m_hour = *m_isAfternoon ? m_hour % 12 + 12 : m_hour % 12;
        m_result.timeOfDay = m_hour * 1h + m_sinceHour;
        return m_result.timeOfDay <= 24h;
    }

    QStringView m_text; ///< the unread part
    ParsedDateTime m_result;
    QVarLengthArray<ParsedDateTime::Part, 4> m_parts;
    int m_hour = 0;
    Milliseconds m_sinceHour{};
    std::optional<bool> m_isAfternoon;
    bool m_hasClock = false;
    bool m_hasSeconds = false;
    bool m_hasComma = false; ///< between two numbers of the date
    bool m_isIso = false;
    bool m_startsWithWeekday = false;
};

} // namespace

std::optional<ParsedDateTime> ParsedDateTime::parse(QStringView text)
{
    if (text.size() > maxDateTimeLength ||
        std::ranges::count_if(text, [](QChar c) { return c.isDigit(); }) < 3)
        return std::nullopt;
    return DateTimeScanner(text).scan();
}

std::optional<ParsedDateTime> ParsedDateTime::parseEpoch(QStringView text)
{
    // In milliseconds, from the first time with 13 digits, in 2001, to the end of 2099.
    constexpr qint64 first = 1'000'000'000'000;
    constexpr qint64 last = 4'102'444'799'999;
    const qsizetype point = text.indexOf(u'.');
    const qsizetype digits = point < 0 ? text.size() : point;
    if (digits < 10 || digits > 19 || digits % 3 != 1 || text.count(u'.') > 1 ||
        !std::ranges::all_of(text, [](QChar c) { return (c >= u'0' && c <= u'9') || c == u'.'; }))
        return std::nullopt;
    const qint64 milliseconds = text.toString().remove(u'.').leftJustified(13, u'0', true).toLongLong();
    if (milliseconds < first || milliseconds > last)
        return std::nullopt;
    const QDateTime time = toUtcDateTime(fromEpochMilliseconds(milliseconds));
    const QDate day = time.date();
    return ParsedDateTime{.parts = {{{day.year(), 4}, {day.month(), 2}, {day.day(), 2}}},
                          .hasDate = true,
                          .timeOfDay = Milliseconds(time.time().msecsSinceStartOfDay()),
                          .utcOffset = 0min};
}

std::optional<ParsedDateTime> ParsedDateTime::parseDayNumber(QStringView text)
{
    constexpr double first = 20'000;
    constexpr double last = 73'050;
    const double number = text.toString().replace(u',', u'.').toDouble();
    if (!(number >= first && number <= last) || (text.size() > 5 && text[5] != u'.' && text[5] != u','))
        return std::nullopt;
    const auto seconds = std::chrono::seconds(qRound64(number * 86'400));
    const QDate day = QDate(1899, 12, 30).addDays(seconds / 24h);
    ParsedDateTime result{.parts = {{{day.year(), 4}, {day.month(), 2}, {day.day(), 2}}}, .hasDate = true};
    if (seconds % 24h != 0s)
        result.timeOfDay = seconds % 24h;
    return result;
}

std::optional<ParsedDateTime> ParsedDateTime::parseSixDigits(QStringView text)
{
    const int number = text.toInt();
    if (text.size() < 5 || text.size() > 6 || !text.front().isDigit() || number == 0)
        return std::nullopt;
    return ParsedDateTime{.parts = {{{number / 10'000, 2}, {number / 100 % 100, 2}, {number % 100, 2}}},
                          .hasDate = true};
}

std::optional<ParsedDateTime> ParsedDateTime::parseDayFraction(QStringView text)
{
    bool isNumber = false;
    const double number = text.toString().replace(u',', u'.').toDouble(&isNumber);
    if (!isNumber || !(number >= 0 && number < 1))
        return std::nullopt;
    // The time is rounded to the minute if the digits allow that, so 0.354 is 08:30.
    const double precision = std::max(86'400 / std::pow(10.0, text.size() - 2), 1.0);
    const double exact = number * 86'400;
    const qint64 wholeMinutes = qRound64(exact / 60) * 60;
    const bool isWhole = std::abs(double(wholeMinutes) - exact) <= precision / 2;
    return ParsedDateTime{.timeOfDay = std::chrono::seconds(isWhole ? wholeMinutes : qRound64(exact))};
}

std::optional<ParsedDateTime> ParsedDateTime::parseNumericTime(QStringView text)
{
    static const QRegularExpression pattern(uR"(^(\d\d?)(?:[.,]?(\d\d)(?:\.?(\d\d))?)?(\s*\p{L}.*)?$)"_s);
    const QRegularExpressionMatch match = pattern.match(text.toString());
    if (!match.hasMatch())
        return std::nullopt;
    const auto part = [&match](int group) { return match.captured(group).rightJustified(2, u'0'); };
    return parse(u"%1:%2:%3%4"_s.arg(part(1), part(2), part(3), match.captured(4)));
}

QDate ParsedDateTime::date(DateOrder order) const
{
    const auto &[first, second, third] = parts;
    std::array<Part, 3> ordered = {third, second, first}; // year, month, day
    if (first.digits == 4 || (order == DateOrder::YearFirst && second.digits > 0 && first.digits > 0))
        ordered = {first, second, third};
    else if (order == DateOrder::MonthFirst && isDotSeparated && first.digits > 0 && second.digits > 0 &&
             second.number <= 12)
        return {}; // Dates with dots start with the month only if no other order is possible.
    else if (first.digits == 0 || (order == DateOrder::MonthFirst && second.digits > 0))
        ordered = {third, first, second};
    const auto &[year, month, day] = ordered;
    if (!hasDate || (year.digits != 2 && year.digits != 4) || month.digits > 2 || day.digits == 0 ||
        day.digits > 2)
        return {};
    const int fullYear = year.digits == 4 ? year.number : expandTwoDigitYear(year.number);
    return {fullYear, month.number, day.number};
}

bool ParsedDateTime::hasValidDate() const
{
    return std::ranges::any_of(allDateOrders, [this](DateOrder order) { return date(order).isValid(); });
}

bool isDateText(QStringView text)
{
    const auto parsed = ParsedDateTime::parse(text);
    return parsed && parsed->hasValidDate();
}

std::optional<std::chrono::minutes> parseUtcOffset(QStringView text)
{
    return DateTimeScanner(text).scanOffset();
}

QStringView ambiguousZoneName(QStringView text)
{
    for (const auto &[name, zones] : ambiguousZones) {
        if (text.compare(name, Qt::CaseInsensitive) == 0)
            return name;
    }
    return {};
}

QStringList zonesAbbreviatedAs(QStringView abbreviation)
{
    const auto *found =
        std::ranges::find(ambiguousZones, abbreviation, &std::pair<QStringView, QStringView>::first);
    return found == std::end(ambiguousZones) ? QStringList() : found->second.toString().split(u' ');
}

bool deniesUtc(const QString &text)
{
    static const QRegularExpression denial(
        uR"((?<!\p{L})(not?|non|nicht|keine?|pas|não|niet|instead of|statt|converted from)[ _-]+((in|en|em) )?(UTC|GMT))"
        uR"(|(UTC|GMT)\S* ?아[님닌니])"_s,
        QRegularExpression::CaseInsensitiveOption);
    return text.contains(denial);
}

QTimeZone parseTimeZoneName(QStringView text)
{
    // These names usually include summer time. Not every system has the links that the IANA database defines.
    for (const auto &[name, id] :
         {std::pair(u"CET", "Europe/Brussels"), {u"EET", "Europe/Athens"}, {u"WET", "Europe/Lisbon"}}) {
        if (text == QStringView(name))
            return QTimeZone(id);
    }
    // Unlike isTimeZoneIdAvailable(), the constructor knows earlier names such as Asia/Calcutta on every
    // system.
    static const QRegularExpression ianaPattern(uR"(\A[A-Z][a-z]+(/[\w+-]+){1,2}\z)"_s);
    if (ianaPattern.match(text.toString()).hasMatch())
        return QTimeZone(text.toLatin1());
    const auto offset = parseUtcOffset(text);
    return offset ? QTimeZone(static_cast<int>(std::chrono::seconds(*offset).count())) : QTimeZone();
}

} // namespace daybook
