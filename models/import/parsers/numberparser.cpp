#include "models/import/parsers/numberparser.h"

#include "models/import/parsers/unitspelling.h"
#include "models/tracker/tracker.h"

#include <QRegularExpression>
#include <QVarLengthArray>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

bool isMinusSign(QChar c) { return c == u'-' || c == u'−' || c == u'–'; }

bool isGroupSeparator(QChar c) { return c.isSpace() || QStringView(u".,'’").contains(c); }

/// The digits of a number and the position of its decimal point.
struct Digits
{
    QVarLengthArray<int, 32> values;
    qsizetype integerCount = 0;
};

/// Reads \p text, which consists of digits and separators. Fails if the groups have the wrong size.
std::optional<Digits> readDigits(QStringView text, QChar decimalPoint)
{
    Digits digits;
    QChar groupSeparator;
    qsizetype groupSize = 0;
    bool isFraction = false;
    for (const QChar c : text) {
        if (c.isDigit()) {
            digits.values.append(c.digitValue());
            if (!isFraction) {
                ++digits.integerCount;
                ++groupSize;
            }
            continue;
        }
        const bool isValidFirstGroup =
            groupSeparator.isNull() && groupSize > 0 && groupSize <= 3 && digits.values.first() != 0;
        // Indian grouping uses two digits in all groups except the last.
        const bool isValidLaterGroup =
            c == groupSeparator && (groupSize == 3 || (groupSize == 2 && c == u','));
        const bool isValidGroup = isValidFirstGroup || isValidLaterGroup;
        if (isFraction || (c != decimalPoint && !isValidGroup))
            return std::nullopt;
        isFraction = c == decimalPoint;
        if (!isFraction) {
            groupSeparator = c;
            groupSize = 0;
        }
    }
    if (!groupSeparator.isNull() && groupSize != 3)
        return std::nullopt;
    return digits;
}

/// Removes a sign from either end of \p text, and returns -1, 1, or 0 if there is none.
int takeSign(QStringView &text)
{
    const auto signOf = [](QChar c) { return isMinusSign(c) ? -1 : int(c == u'+'); };
    text = text.trimmed();
    if (text.isEmpty())
        return 0;
    if (const int leading = signOf(text.front()); leading != 0) {
        text = text.sliced(1).trimmed();
        return leading;
    }
    const int trailing = signOf(text.back());
    if (trailing != 0)
        text = text.chopped(1).trimmed();
    return trailing;
}

/// Removes \p mark from either end of \p text. Returns false if neither end has it.
bool takeMark(QStringView &text, QChar mark)
{
    if (text.startsWith(mark))
        text = text.sliced(1);
    else if (text.endsWith(mark))
        text = text.chopped(1);
    else
        return false;
    return true;
}

/// Removes an exponent such as `e-3` from the start of \p text and returns it.
int takeExponent(QStringView &text)
{
    if (!text.startsWith(u'e', Qt::CaseInsensitive))
        return 0;
    bool isNumber = false;
    const int exponent = text.sliced(1).toShort(&isNumber);
    if (isNumber)
        text = {};
    return exponent;
}

/// Parses a common fraction such as `1/2`, `1 3/4` or `2½`. Any other pair of numbers is not one value.
std::optional<NumberCell> parseFraction(QStringView text)
{
    static const QRegularExpression pattern(uR"(\A(?:(\d{1,6})(?: |(?=\D)))?(1/[234]|2/3|3/4|[½⅓¼⅔¾]) ?)"_s);
    const QRegularExpressionMatch match = pattern.match(text.toString());
    const QStringView unit = text.sliced(std::max<qsizetype>(match.capturedEnd(), 0));
    if (!match.hasMatch() || !(unit.isEmpty() || isUnit(unit)))
        return std::nullopt;
    const QString fraction = match.captured(2).normalized(QString::NormalizationForm_KD);
    const int denominator = fraction.back().digitValue();
    const int thousandths = (fraction.front().digitValue() * 1000 + denominator / 2) / denominator;
    return NumberCell{.value =
                          *Decimal::fromThousandths(match.capturedView(1).toLongLong() * 1000 + thousandths),
                      .unit = unit,
                      .isRounded = denominator == 3};
}

} // namespace

std::optional<NumberCell> parseQuantity(QStringView text, QChar decimalPoint)
{
    text = text.trimmed();
    const auto isFractionMark = [](QChar c) { return c == u'/' || c.category() == QChar::Number_Other; };
    if (std::ranges::any_of(text, isFractionMark)) {
        if (const auto fraction = parseFraction(text))
            return fraction;
    }
    const auto *begin = std::ranges::find_if(text, [](QChar c) { return c.isDigit(); });
    if (begin == text.end())
        return std::nullopt;
    const auto *end =
        std::find_if_not(begin, text.end(), [](QChar c) { return c.isDigit() || isGroupSeparator(c); });
    while (!end[-1].isDigit())
        --end;
    if (begin != text.begin() && begin[-1] == decimalPoint &&
        (begin - 1 == text.begin() || !begin[-2].isLetter()))
        --begin;
    auto digits = readDigits({begin, end}, decimalPoint);
    if (!digits)
        return std::nullopt;

    QStringView prefix(text.begin(), begin);
    QStringView suffix(end, text.end());
    NumberCell quantity{.value = {}, .fractionDigits = digits->values.size() - digits->integerCount};
    digits->integerCount += takeExponent(suffix);
    // A dash after the decimal point, as in "12.-", means zero cents.
    if (suffix.startsWith(decimalPoint) && quantity.fractionDigits == 0)
        suffix = {std::find_if_not(suffix.begin() + 1, suffix.end(), isMinusSign), suffix.end()};
    if (prefix.startsWith(u'\'')) // Protects the sign from spreadsheets.
        prefix = prefix.sliced(1);
    int minusCount = 0;
    const bool isOpened = takeMark(prefix, u'(');
    if (isOpened && !takeMark(suffix, u')'))
        return std::nullopt;
    const int leadingSign = takeSign(prefix);
    minusCount += int(isOpened) + int(leadingSign < 0) + int(takeSign(suffix) < 0);
    // German statements write S and H. Without cents, these letters are seconds and hours.
    const bool hasCents = quantity.fractionDigits == 2;
    const bool isDebit = suffix.compare(u"dr", Qt::CaseInsensitive) == 0 || (hasCents && suffix == u"S");
    quantity.isMarkedAsCredit =
        suffix.compare(u"cr", Qt::CaseInsensitive) == 0 || (hasCents && suffix == u"H");
    if (isDebit || quantity.isMarkedAsCredit)
        suffix = {};
    minusCount += int(isDebit);
    quantity.isMarkedAsCredit |= leadingSign > 0;

    // The unit of "7 / 10" has no space.
    const qint64 maximum = scoreMaximum(suffix);
    for (const QStringView scale : {u"/5", u"/10", u"/100"}) {
        if (maximum > 0 && maximum == scoreMaximum(scale))
            suffix = scale;
    }
    quantity.unit = suffix.isEmpty() ? prefix : suffix;
    const bool isValidSuffix = suffix.isEmpty() || isUnit(suffix) ||
                               (suffix.size() > 1 && suffix.size() <= maximumUnitCodePoints &&
                                std::ranges::all_of(suffix, [](QChar c) { return c.isLetter(); }));
    if (minusCount > 1 || !isValidSuffix || (!prefix.isEmpty() && !isCurrency(prefix)))
        return std::nullopt;

    qint64 thousandths = 0;
    const qsizetype keptCount = digits->integerCount + 3;
    for (qsizetype i = 0; i < keptCount && thousandths <= Decimal::maximumThousandths; ++i)
        thousandths = thousandths * 10 + digits->values.value(i);
    if (digits->values.value(keptCount) >= 5)
        ++thousandths;
    for (qsizetype i = std::max<qsizetype>(keptCount, 0); i < digits->values.size(); ++i)
        quantity.isRounded |= digits->values[i] != 0;
    const auto value = Decimal::fromThousandths(minusCount > 0 ? -thousandths : thousandths);
    // 7/10 is a score, but 160/100 is a pair.
    if (!value || (maximum > 0 && thousandths > maximum * 1000))
        return std::nullopt;
    quantity.value = *value;
    return quantity;
}

bool isNumberText(QStringView text)
{
    return std::ranges::any_of(allDecimalPoints, [text](QChar decimalPoint) {
        const auto quantity = parseQuantity(text, decimalPoint);
        return quantity && (quantity->unit.isEmpty() || isUnit(quantity->unit));
    });
}

std::optional<Milliseconds> parseDuration(QStringView text)
{
    static const QRegularExpression pattern(
        uR"(\A(?|(\d{1,5}):([0-5]\d)(?::([0-5]\d(?:[.,]\d+)?))?\s*(?:h|hrs?|std\.?)?)"
        uR"(|(?:PT)?(?:(\d{1,5})\s*(?:h|hrs?|hours?|std\.?|시간)\s*)?)"
        uR"((?:(\d{1,5})\s*(?:m|mins?\.?|minutes?|분|(?<=h\d\d|h \d\d)\z)\s*)?)"
        uR"((?:(\d{1,7})\s*(?:s|secs?|sek\.?|seconds?|초))?)\z)"_s,
        QRegularExpression::CaseInsensitiveOption);
    if (text.isEmpty() || (!text.front().isDigit() && !text.startsWith(u"PT")))
        return std::nullopt;
    const QRegularExpressionMatch match = pattern.match(text.toString());
    if (match.lastCapturedIndex() < 1)
        return std::nullopt;
    return std::chrono::hours(match.capturedView(1).toInt()) +
           std::chrono::minutes(match.capturedView(2).toInt()) +
           Milliseconds(qRound64(match.captured(3).replace(u',', u'.').toDouble() * 1000));
}

QList<QStringView> splitNumbers(QStringView text)
{
    QList<QStringView> parts;
    // A slash that a letter follows belongs to a unit, as in "mg/dL".
    for (qsizetype slash = text.indexOf(u'/'); slash >= 0; slash = text.indexOf(u'/')) {
        const QStringView rest = text.sliced(slash + 1).trimmed();
        if (rest.isEmpty() || !rest.front().isDigit())
            break;
        parts.append(text.first(slash));
        text = rest;
    }
    if (parts.isEmpty() || parts.size() > 2)
        return {};
    parts.append(text);
    return std::ranges::all_of(parts, isNumberText) ? parts : QList<QStringView>();
}

} // namespace daybook
