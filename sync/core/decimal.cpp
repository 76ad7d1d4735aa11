#include "sync/core/decimal.h"

#include <QDebug>
#include <QStringList>

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

Error notANumber() { return {ErrorKind::InvalidValue, u"the value is not a number"_s}; }

Error tooManyFractionDigits()
{
    return {ErrorKind::InvalidValue, u"the value has more than 3 decimal places"_s};
}

Error outOfRange()
{
    return {ErrorKind::InvalidValue,
            u"the value must be between -999,999,999,999.999 and 999,999,999,999.999"_s};
}

bool isDigit(char c) { return c >= '0' && c <= '9'; }

/// Removes the leading digits from \p text and returns them.
std::string_view takeDigits(std::string_view &text)
{
    size_t length = 0;
    while (length < text.size() && isDigit(text[length]))
        ++length;
    const std::string_view digits = text.substr(0, length);
    text.remove_prefix(length);
    return digits;
}

/// Removes an optional exponent from \p text and returns it, or no value if it is malformed.
///
/// The result saturates at one million, because a nonzero number with a larger exponent is invalid anyway.
std::optional<int> takeExponent(std::string_view &text)
{
    if (text.empty() || (text.front() != 'e' && text.front() != 'E'))
        return 0;
    text.remove_prefix(1);
    const bool negative = !text.empty() && text.front() == '-';
    if (!text.empty() && (text.front() == '-' || text.front() == '+'))
        text.remove_prefix(1);
    const std::string_view digits = takeDigits(text);
    if (digits.empty())
        return std::nullopt;
    constexpr int limit = 1'000'000;
    int exponent = 0;
    for (const char digit : digits)
        exponent = std::min(limit, exponent * 10 + (digit - '0'));
    return negative ? -exponent : exponent;
}

/// Returns 0.DIGITS times ten to the power of \p point, in thousandths. \p digits must not be empty or have
/// leading or trailing zeros.
Result<qint64> toThousandths(std::string_view digits, qint64 point)
{
    constexpr qint64 wholeDigits = 12;
    constexpr qint64 fractionDigits = 3;
    if (point > wholeDigits)
        return outOfRange();
    if (static_cast<qint64>(digits.size()) - point > fractionDigits)
        return tooManyFractionDigits();
    qint64 thousandths = 0;
    for (const char digit : digits)
        thousandths = thousandths * 10 + (digit - '0');
    for (qint64 place = static_cast<qint64>(digits.size()); place < point + fractionDigits; ++place)
        thousandths *= 10;
    return thousandths;
}

struct Separators
{
    QChar group;
    QChar decimal;
};

/// Maps Unicode variants of signs and separators to ASCII.
constexpr std::array<std::pair<char32_t, char16_t>, 7> asciiSigns = {{{0x2212, u'-'},
                                                                      {0xFF0D, u'-'},
                                                                      {0x066B, u'.'},
                                                                      {0xFF0E, u'.'},
                                                                      {0x066C, u','},
                                                                      {0xFF0C, u','},
                                                                      {0x2019, u'\''}}};

/// Converts the digits, signs and spaces of any script in \p text to ASCII.
QString toAsciiNumber(const QString &text)
{
    QString ascii;
    for (const char32_t c : text.toUcs4()) { // Some digits are outside the Basic Multilingual Plane.
        const auto sign = std::find_if(asciiSigns.begin(), asciiSigns.end(),
                                       [c](const auto &mapping) { return mapping.first == c; });
        if (sign != asciiSigns.end())
            ascii += QChar(sign->second);
        else if (QChar::isDigit(c))
            ascii += QChar(u'0' + QChar::digitValue(c));
        else if (QChar::isSpace(c))
            ascii += u' ';
        else if (QChar::category(c) != QChar::Other_Format) // Drop the direction marks around signs.
            ascii += QChar::fromUcs4(c);
    }
    return ascii;
}

Separators localeSeparators(const QLocale &locale)
{
    const auto first = [](const QString &sign) { return sign.isEmpty() ? QChar() : sign.front(); };
    return {first(toAsciiNumber(locale.groupSeparator())), first(toAsciiNumber(locale.decimalPoint()))};
}

bool isGroupedByThree(const QStringList &groups)
{
    return !groups.first().startsWith(u'0') && !groups.first().isEmpty() && groups.first().size() <= 3 &&
           std::all_of(groups.begin() + 1, groups.end(),
                       [](const QString &group) { return group.size() == 3; });
}

/// Accepts groups of three and the grouping of \p locale, such as 1,00,000 in India.
bool isGrouped(const QString &whole, const QStringList &groups, const QLocale &locale)
{
    return isGroupedByThree(groups) ||
           whole == toAsciiNumber(locale.toString(groups.join(QString()).toLongLong()));
}

/// Parses \p text, which toAsciiNumber() must have converted.
std::optional<Decimal> parseWithSeparators(const QString &text, const Separators &separators,
                                           const QLocale &locale)
{
    const bool negative = text.startsWith(u'-');
    const QStringList parts = text.mid(negative ? 1 : 0).split(separators.decimal);
    const QStringList groups = parts.first().split(separators.group);
    if (parts.size() > 2 || (groups.size() > 1 && !isGrouped(parts.first(), groups, locale)))
        return std::nullopt;
    QByteArray whole = groups.join(QString()).toLatin1();
    const QByteArray fraction = parts.value(1).toLatin1();
    const QByteArray digits = whole + fraction;
    if (digits.isEmpty() || !std::all_of(digits.begin(), digits.end(), isDigit))
        return std::nullopt;
    // Users type ".5", "5." and "007", which are not valid JSON numbers.
    while (whole.startsWith('0'))
        whole.remove(0, 1);
    if (whole.isEmpty())
        whole = "0";
    if (negative)
        whole.prepend('-');
    const QByteArray json = whole + '.' + fraction + '0';
    const auto value = Decimal::fromJsonNumber({json.constData(), static_cast<size_t>(json.size())});
    return value ? std::optional(*value) : std::nullopt;
}

} // namespace

Result<Decimal> Decimal::fromThousandths(qint64 thousandths)
{
    if (thousandths > maximumThousandths || thousandths < -maximumThousandths)
        return outOfRange();
    return Decimal(thousandths);
}

Result<Decimal> Decimal::fromJsonNumber(std::string_view text)
{
    const bool negative = !text.empty() && text.front() == '-';
    if (negative)
        text.remove_prefix(1);
    const std::string_view whole = takeDigits(text);
    if (whole.empty() || (whole.size() > 1 && whole.front() == '0'))
        return notANumber();
    std::string_view fraction;
    if (!text.empty() && text.front() == '.') {
        text.remove_prefix(1);
        fraction = takeDigits(text);
        if (fraction.empty())
            return notANumber();
    }
    const std::optional<int> exponent = takeExponent(text);
    if (!exponent || !text.empty())
        return notANumber();

    std::string digits(whole);
    digits += fraction;
    const size_t last = digits.find_last_not_of('0');
    if (last == std::string::npos)
        return Decimal(0);
    const size_t first = digits.find_first_not_of('0');
    const qint64 point = static_cast<qint64>(whole.size()) - static_cast<qint64>(first) + *exponent;
    TRY_ASSIGN(const auto magnitude,
               toThousandths(std::string_view(digits).substr(first, last - first + 1), point));
    return fromThousandths(negative ? -magnitude : magnitude);
}

QList<Decimal> Decimal::parseCandidates(const QString &text, const QLocale &locale)
{
    const QString input = toAsciiNumber(text.trimmed());
    const Separators localSeparators = localeSeparators(locale);
    // If the decimal separator is a comma, users may group with points even if the locale does not.
    const bool pointMayBeGroupSeparator = localSeparators.decimal == u',' && input.contains(u'.');
    const Separators separators = pointMayBeGroupSeparator ? Separators{u'.', u','} : localSeparators;
    const auto localValue = parseWithSeparators(input, separators, locale);
    const auto pointValue = parseWithSeparators(input, {u',', u'.'}, locale);
    if (localValue && pointValue && pointMayBeGroupSeparator)
        return {*localValue, *pointValue};
    if (localValue)
        return {*localValue};
    // If the locale does not use commas in numbers, as in Switzerland, 1,234 can have either meaning.
    if (pointValue && !parseWithDecimalComma(input))
        return {*pointValue};
    return {};
}

std::optional<Decimal> Decimal::parseWithDecimalComma(const QString &text)
{
    return parseWithSeparators(toAsciiNumber(text.trimmed()), {u'.', u','}, QLocale::c());
}

Result<Decimal> Decimal::fromUserText(const QString &text, const QLocale &locale)
{
    const QList<Decimal> candidates = parseCandidates(text, locale);
    if (candidates.size() == 1)
        return candidates.first();
    const auto invalidValue = [](const QString &detail) { return Error{ErrorKind::InvalidValue, detail}; };
    if (!candidates.isEmpty())
        return invalidValue(u"the value is ambiguous; enter it without group separators"_s);
    if (const auto commaValue = parseWithDecimalComma(text))
        return invalidValue(u"use a point as the decimal separator instead of a comma: %1"_s.arg(
            commaValue->toUserText(locale)));
    return invalidValue(
        u"the value must be a number up to 999,999,999,999.999 with at most 3 decimal places"_s);
}

QString Decimal::toString() const
{
    const qint64 magnitude = qAbs(m_thousandths);
    std::string text;
    if (m_thousandths < 0)
        text += '-';
    text += std::to_string(magnitude / 1000);
    if (magnitude % 1000 != 0) {
        text.append(1, '.').append(std::to_string(1000 + magnitude % 1000), 1); // Keeps leading zeros.
        text.erase(text.find_last_not_of('0') + 1);
    }
    return QString::fromLatin1(text);
}

QString Decimal::toUserText(const QLocale &locale) const
{
    QString text;
    for (const QString plain = toString(); const QChar c : plain) {
        if (c == QLatin1Char('-'))
            text += locale.negativeSign();
        else if (c == QLatin1Char('.'))
            text += locale.decimalPoint();
        else if (locale.zeroDigit().size() == 1)
            text += QChar(static_cast<char16_t>(locale.zeroDigit().at(0).unicode() + (c.unicode() - u'0')));
        else
            text += c;
    }
    return text;
}

QDebug operator<<(QDebug debug, Decimal value)
{
    const QDebugStateSaver saver(debug);
    return debug.nospace().noquote() << "Decimal(" << value.toString() << ')';
}

} // namespace daybook
