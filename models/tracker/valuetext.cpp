#include "models/tracker/valuetext.h"

#include "models/entry/paymentshares.h"
#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Provides the translation context.
struct ValueText
{
    Q_DECLARE_TR_FUNCTIONS(ValueText)
};

constexpr QStringView checkMark = u"✓";
constexpr int poundsPerStone = 14;

Error valueError(const QString &detail) { return {ErrorKind::InvalidValue, detail}; }

QString localizedDigits(QStringView digits, const QLocale &locale)
{
    QString text;
    for (const QChar digit : digits)
        text += locale.toString(digit.digitValue());
    return text;
}

QString groupedDigits(const QString &digits, const QLocale &locale)
{
    bool fits = false;
    const qulonglong number = digits.toULongLong(&fits);
    return fits ? locale.toString(number) : localizedDigits(digits, locale);
}

/// Localizes the JSON number \p plain, which has no sign.
QString localizedNumber(const QString &plain, const QLocale &locale)
{
    const QStringList parts = plain.split(u'.');
    const QString whole = groupedDigits(parts.first(), locale);
    return parts.size() == 1 ? whole : whole + locale.decimalPoint() + localizedDigits(parts.last(), locale);
}

/// Subtracts the whole multiples of \p size from \p number, which is not negative, and returns their count.
Rational takeMultiples(Rational &number, int size)
{
    Rational count = (number / Rational(size)).rounded();
    if (count * Rational(size) > number)
        count = count - Rational(1);
    number = number - count * Rational(size);
    return count;
}

QString formatDuration(const Rational &magnitude, const QLocale &locale)
{
    Rational seconds = (magnitude * Rational(3600)).rounded();
    const auto twoDigits = [&locale](const Rational &number) {
        return u':' + localizedDigits(number.toString(0).rightJustified(2, u'0'), locale);
    };
    QString text = localizedNumber(takeMultiples(seconds, 3600).toString(0), locale);
    text += twoDigits(takeMultiples(seconds, 60));
    return seconds.sign() == 0 ? text : text + twoDigits(seconds);
}

QString formatStones(const Rational &magnitude, int maxDecimals, const QLocale &locale)
{
    const Rational exact = magnitude * Rational(poundsPerStone);
    const Rational factor(maxDecimals == 3 ? 100 : 10);
    Rational pounds = (exact * factor).rounded() / factor;
    const Rational stones = takeMultiples(pounds, poundsPerStone);
    return localizedNumber(stones.toString(0), locale) + " st "_L1 +
           localizedNumber(pounds.toString(), locale);
}

Result<Quantity> durationQuantity(const Rational &seconds)
{
    TRY_ASSIGN(const Decimal rounded, Decimal::fromJsonNumber(seconds.toString().toStdString()));
    return Quantity(rounded, u"s"_s);
}

/// Returns the seconds of a text such as `7h 30m`, `7h30` or `45m`.
std::optional<qint64> parseTimeUnits(const QString &text)
{
    static const QRegularExpression pattern(
        uR"(\A(?:(\d{1,6}) ?h ?([0-5]\d)|(?:(\d{1,6}) ?h ?)?(?:(\d{1,6}) ?m(?:in)? ?)?(?:(\d{1,6}) ?s)?)\z)"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = pattern.match(text);
    const auto part = [&match](int index) { return match.captured(index).toLongLong(); };
    if (text.isEmpty() || !match.hasMatch())
        return {};
    return (part(1) + part(3)) * 3600 + (part(2) + part(4)) * 60 + part(5);
}

const QRegularExpression &arithmeticOperators()
{
    static const QRegularExpression operators(u"[+*×/]"_s);
    return operators;
}

/// Parses a number that can have the currency of \p field.
Result<Decimal> parseOperand(const TrackerField &field, const QString &text, const QLocale &locale)
{
    static const QRegularExpression money(uR"(\A\s*([-−]?)\s*([^\d\s.,\-−]*)\s*(.*[\d])\s*(\D*?)\s*\z)"_s);
    const QRegularExpressionMatch match = money.match(text);
    if (isCurrency(field.unit) && isSpellingOf(match.captured(2) + match.captured(4), field.unit))
        return Decimal::fromUserText(match.captured(1) + match.captured(3), locale);
    return Decimal::fromUserText(text, locale);
}

/// Parses a sum of products and quotients. Only the result is rounded; see parseValue().
std::optional<Decimal> parseCalculation(const TrackerField &field, const QString &text, const QLocale &locale)
{
    constexpr int maxOperands = 1000; // Limits the size of the exact fractions.
    const QStringList operands = text.split(arithmeticOperators());
    if (operands.size() > maxOperands || (text.contains(u'/') && !holdsMoney(field)))
        return {};
    Rational sum;
    Rational term;
    qsizetype position = 0;
    for (const QString &operand : operands) {
        const QChar operation = position == 0 ? QChar(u'+') : text.at(position - 1);
        position += operand.size() + 1;
        const auto number = parseOperand(field, operand, locale);
        if (!number || (operation == u'/' && number->thousandths() == 0))
            return {};
        if (operation == u'+') {
            sum = sum + term;
            term = Rational(*number);
        } else {
            term = operation == u'/' ? term / Rational(*number) : term * Rational(*number);
        }
    }
    const bool isSum = operands.size() == text.count(u'+') + 1;
    int decimals = 3;
    if (!isSum && holdsMoney(field))
        decimals = std::max(currencyDecimals(field.unit), field.decimals.value_or(0));
    const auto total = Decimal::fromJsonNumber((sum + term).toString(decimals).toStdString());
    return total ? std::optional(*total) : std::nullopt;
}

Result<Quantity> parseDuration(const TrackerField &field, const QString &text, const QLocale &locale)
{
    const Error invalid = valueError(u"a duration must be hours and minutes, such as 7:30"_s);
    QStringList parts = text.split(u':');
    const QString hoursText = parts.takeFirst();
    const auto hours = Decimal::fromUserText(hoursText, locale);
    // The sign of "-0:30" is lost in the hours, so append a digit to find it.
    const auto signedHours = Decimal::fromUserText(hoursText + u'1', locale);
    const bool isNegative = signedHours && signedHours->thousandths() < 0;
    const int sign = isNegative ? -1 : 1;
    if (parts.size() > 2 || !hours || hours->thousandths() % 1000 != 0)
        return invalid;
    Rational value(*hours);
    for (qint64 divisor = 1; const QString &part : std::as_const(parts)) {
        const auto number = Decimal::fromUserText(part, locale);
        if (part.size() != 2 || !std::ranges::all_of(part, [](QChar digit) { return digit.isDigit(); }) ||
            !number || number->thousandths() >= 60'000)
            return invalid;
        value = value + Rational(*number) * Rational(sign, divisor *= 60);
    }
    return durationQuantity(conversionBetween(field.displayUnit(), u"s"_s).value_or(UnitConversion())(value));
}

Result<Quantity> parseSymbol(const TrackerField &field, const QString &text, const QLocale &locale)
{
    const bool isRating = field.type == FieldType::Rating;
    const int lowest = isRating ? 1 : 0;
    const qsizetype highest = isRating ? field.ratingWords.size() : 1;
    for (int point = lowest; point <= highest; ++point) {
        const Decimal number = *Decimal::fromThousandths(qint64(point) * 1000);
        QStringList spellings{number.toString(), number.toUserText(locale),
                              formatValue(field, Rational(number), locale)};
        if (isRating)
            spellings += field.ratingWords.at(point - 1);
        else if (point == 1)
            spellings += u"x"_s;
        if (!text.isEmpty() && spellings.contains(text, Qt::CaseInsensitive))
            return field.displayed(number);
    }
    // Text that is no number gets the same error as a number that is on no scale.
    const auto number = Decimal::fromUserText(text, locale);
    const Decimal offScale = number ? *number : *Decimal::fromThousandths(-1);
    return checkValue(field, field.displayed(offScale));
}

/// Returns the weight of the whole number \p stones and of less than a stone in \p pounds, in pounds.
std::optional<Quantity> parseStones(const QString &stones, const QString &pounds, const QLocale &locale)
{
    const auto rest = Decimal::fromUserText(pounds, locale);
    if (!rest || rest->thousandths() >= poundsPerStone * 1000)
        return {};
    const auto total =
        Decimal::fromThousandths(rest->thousandths() + stones.toLongLong() * poundsPerStone * 1000);
    if (!total)
        return {};
    return Quantity(*total, u"lb"_s);
}

/// Returns no value unless \p text is a number followed by a unit that \p field accepts.
std::optional<Quantity> parseWithUnit(const TrackerField &field, const QString &text, const QLocale &locale)
{
    static const QRegularExpression stones(uR"(\A(\d{1,9}) ?st ?(\d[\d.,]*)(?: ?lbs?)?\z)"_s);
    static const QRegularExpression numberAndUnit(uR"(\A([^\p{L}°℃℉]*\d) ?([\p{L}°℃℉%].*)\z)"_s);
    if (const QRegularExpressionMatch compound = stones.match(text); compound.hasMatch()) {
        if (!field.accepts(u"lb"_s))
            return {};
        return parseStones(compound.captured(1), compound.captured(2), locale);
    }
    const QRegularExpressionMatch match = numberAndUnit.match(text);
    const QString unit = canonicalUnit(match.captured(2));
    const auto number = Decimal::fromUserText(match.captured(1), locale);
    if (!number || !field.accepts(unit))
        return {};
    return Quantity(*number, dimensionOf(unit) ? unit : field.unit);
}

/// Works like parseValue(), but does not normalize the result.
Result<Quantity> parseNumberOrDuration(const TrackerField &field, const QString &text, const QLocale &locale)
{
    const QString trimmed = text.trimmed();
    const auto number = Decimal::fromUserText(text, locale);
    if (!number) {
        if (const auto withOwnUnit = parseWithUnit(field, trimmed, locale))
            return *withOwnUnit;
    }
    if (field.isDuration()) {
        if (const auto span = parseTimeSpan(trimmed, locale))
            return durationQuantity(Rational(std::chrono::seconds(span->length).count()));
        if (const auto seconds = parseTimeUnits(trimmed))
            return durationQuantity(Rational(*seconds));
        if (text.contains(u':'))
            return parseDuration(field, trimmed, locale);
    } else if (!number) {
        if (const auto result = parseCalculation(field, trimmed, locale))
            return field.displayed(*result);
    }
    if (!number)
        return number.error();
    return field.displayed(*number);
}

} // namespace

QString formatNumber(const TrackerField &field, const Rational &value, int maxDecimals, const QLocale &locale)
{
    const auto format = [&](const Rational &magnitude) {
        if (field.isDuration())
            return formatDuration(magnitude, locale);
        if (field.unit == stonesAndPounds)
            return formatStones(magnitude, maxDecimals, locale);
        return localizedNumber(magnitude.toString(maxDecimals, field.decimals.value_or(0)), locale);
    };
    const QString text = format(value.abs());
    const bool needsSign = value.sign() < 0 && text != format({}); // A value that rounds to zero has none.
    return needsSign ? locale.negativeSign() + text : text;
}

int shownDecimals(const TrackerField &field, const Rational &value)
{
    const bool isStones = field.unit == stonesAndPounds;
    const Rational typed = isStones ? value * Rational(poundsPerStone) : value;
    // A value from statistics has six fraction digits. The conversion to pounds leaves four exact ones.
    const int exactDecimals = isStones ? 4 : 6;
    if (typed.toString(exactDecimals) == typed.toString(3))
        return 3;
    const Rational threshold(field.decimals ? 100 : 1000); // Three or four significant digits.
    int decimals = 0;
    for (Rational scaled = value.abs(); decimals < 3 && scaled < threshold; ++decimals)
        scaled = scaled * Rational(10);
    return std::max(decimals, field.decimals.value_or(2));
}

QString formatValue(const TrackerField &field, const Rational &value, const QLocale &locale)
{
    QLocale ungrouped = locale;
    ungrouped.setNumberOptions(QLocale::OmitGroupSeparator);
    return formatGrouped(field, value, ungrouped);
}

QString formatGrouped(const TrackerField &field, const Rational &value, const QLocale &locale)
{
    if (field.type == FieldType::CheckMark && (value.sign() == 0 || value == Rational(1)))
        return value.sign() == 0 ? u"✗"_s : checkMark.toString();
    const QString number = formatNumber(field, value, shownDecimals(field, value), locale);
    if (field.ratingWords.isEmpty())
        return number;
    const QString word = field.ratingWords.value(value.toString().toInt() - 1);
    return word.isEmpty() ? number : number + u' ' + word;
}

QString formatValue(const TrackerField &field, const Quantity &value, const QLocale &locale)
{
    if (const auto number = field.toDisplay(value))
        return formatValue(field, *number, locale);
    return withUnit(formatValue({.key = {}, .decimals = field.decimals}, Rational(value.number), locale),
                    value.unit, locale);
}

QString formatQuantity(const TrackerField &field, const Quantity &value, const QLocale &locale)
{
    const QString text = formatValue(field, value, locale);
    return field.accepts(value.unit) ? withUnit(text, field.unit, locale) : text;
}

QString withUnit(const QString &number, const QString &unit, const QLocale &locale)
{
    if (unit.isEmpty())
        return number;
    if (unit == stonesAndPounds)
        return number + " lb"_L1;
    const QString symbol = unitSymbol(unit, locale);
    const bool isSymbol =
        std::ranges::any_of(symbol, [](QChar c) { return c.category() == QChar::Symbol_Currency; });
    if (!isSymbol || !locale.toCurrencyString(1, symbol).startsWith(symbol))
        return number + u' ' + symbol;
    const bool hasSign = !number.isEmpty() && u"+-−"_s.contains(number.front());
    return QString(number).insert(hasSign ? 1 : 0, symbol);
}

QString joinValues(const QList<TrackerField> &fields, const QStringList &numbers, const QLocale &locale)
{
    QStringList groups;
    QStringList group;
    for (qsizetype i = 0; i < fields.size(); ++i) {
        if (!numbers.at(i).isEmpty())
            group += numbers.at(i);
        if (group.isEmpty())
            continue;
        const TrackerField &field = fields.at(i);
        const bool endsGroup =
            i + 1 == fields.size() || fields.at(i + 1).unit != field.unit || fields.at(i + 1).isIncome;
        if (field.isIncome)
            groups += field.name + u' ' + withUnit(group.takeLast(), field.unit, locale);
        else if (endsGroup)
            groups += withUnit(std::exchange(group, {}).join(u'/'), field.unit, locale);
    }
    return groups.join(u", "_s);
}

QString transferText(const Quantity &transfer, const QLocale &locale)
{
    const TrackerField field{
        .key = transferKey, .unit = transfer.unit, .decimals = currencyDecimals(transfer.unit)};
    const Rational amount = Rational(transfer.number).abs();
    const QString text = transfer.number < Decimal()
                             ? QCoreApplication::translate("ValueText", "%1 (incoming transfer)")
                             : QCoreApplication::translate("ValueText", "%1 (outgoing transfer)");
    return text.arg(withUnit(formatValue(field, amount, locale), field.unit, locale));
}

QString formatValues(const Tracker &tracker, const EntryFields &entry, const QLocale &locale)
{
    if (isTransfer(entry))
        return transferText(entry.values.first(), locale);
    QList<TrackerField> fields = tracker.visibleFields();
    for (const QStringList keys = tracker.undefinedValues(entry).keys(); const QString &key : keys)
        fields.append({key});
    QStringList numbers;
    for (TrackerField &field : fields) {
        const auto value = entry.value(field.key);
        if (value && !field.accepts(value->unit)) {
            field.unit = value->unit;
            field.type = FieldType::Number;
        }
        numbers += value ? formatValue(field, *value, locale) : QString();
    }
    return joinValues(fields, numbers, locale);
}

QStringList durationMeanings(const TrackerField &field, const QString &text, const QLocale &locale)
{
    static const QRegularExpression pattern(uR"(\A\s*(\d{1,6})[.,](?!00)([0-5]\d)\s*([hH]?)\s*\z)"_s);
    if (!field.isDuration() || field.displayUnit() == u"s")
        return {};
    const QRegularExpressionMatch match = pattern.match(text);
    const QString whole = match.captured(1);
    const QString fraction = match.captured(2);
    // With a unit, only a needless zero suggests minutes: "7.25 h" is a decimal number, but "7.30 h" may not
    // be.
    const bool isDecimal =
        match.capturedLength(3) > 0 && (!fraction.endsWith(u'0') || field.displayUnit() != u"h");
    if (!match.hasMatch() || isDecimal)
        return {};
    const Rational decimal(whole.toLongLong() * 100 + fraction.toLongLong(), 100);
    return {whole + u':' + fraction, formatValue(field, decimal, locale)};
}

std::optional<TimeSpan> parseTimeSpan(const QString &text, const QLocale &locale)
{
    static const QString time = uR"(([01]?\d|2[0-4])(?::([0-5]\d)|(?= ?[ap]m))(?: ?([ap])m)?)"_s;
    static const QRegularExpression pattern(uR"(\A%1 ?[-–] ?%1\z)"_s.arg(time),
                                            QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = pattern.match(text);
    if (!match.hasMatch() || match.hasCaptured(3) != match.hasCaptured(6))
        return {};
    // On a 12-hour clock, 9:00-5:00 lasts eight hours.
    bool isHalfDay =
        !match.hasCaptured(3) && locale.timeFormat(QLocale::ShortFormat).contains(u'a', Qt::CaseInsensitive);
    const auto minutesAt = [&](int index) {
        int hour = match.captured(index).toInt();
        isHalfDay = isHalfDay && hour <= 12 && !match.captured(index).startsWith(u'0');
        if (match.hasCaptured(index + 2))
            hour %= 12;
        if (match.captured(index + 2).toLower() == u"p")
            hour += 12;
        return hour * 60 + match.captured(index + 1).toInt();
    };
    const int start = minutesAt(1);
    const int minutes = minutesAt(4) - start + 2 * 24 * 60;
    const int clockHours = isHalfDay ? 12 : 24;
    return TimeSpan{std::chrono::minutes(start), std::chrono::minutes(minutes % (clockHours * 60)),
                    isHalfDay};
}

bool holdsMoney(const TrackerField &field)
{
    return field.type == FieldType::Number &&
           (field.isIncome || field.spendingSign != 0 || isCurrency(field.unit));
}

Result<Quantity> parseValue(const TrackerField &field, const QString &text, const QLocale &locale)
{
    if (field.type == FieldType::CheckMark || field.type == FieldType::Rating)
        return parseSymbol(field, text.trimmed(), locale);
    if (!durationMeanings(field, text, locale).isEmpty())
        return valueError(u"the duration is ambiguous; write it with a colon"_s);
    TRY_ASSIGN(const Quantity value, parseNumberOrDuration(field, text, locale));
    return field.normalized(value);
}

QString spellDuration(const Rational &duration, const QLocale &locale)
{
    Rational seconds = duration.abs();
    const Rational hours = takeMultiples(seconds, 3600);
    const Rational minutes = takeMultiples(seconds, 60);
    QStringList parts;
    if (hours.sign() > 0)
        parts += ValueText::tr("%1 h").arg(localizedNumber(hours.toString(), locale));
    if (minutes.sign() > 0 || duration.sign() == 0)
        parts += ValueText::tr("%1 min").arg(localizedNumber(minutes.toString(), locale));
    if (seconds.sign() > 0)
        parts += ValueText::tr("%1 s").arg(localizedNumber(seconds.toString(), locale));
    const QString text = parts.join(u' ');
    return duration.sign() < 0 ? locale.negativeSign() + text : text;
}

QString describeInput(const TrackerField &field, const QString &text, const QLocale &locale)
{
    const auto value = parseValue(field, text, locale);
    if (!value)
        return {};
    if (field.isDuration())
        return spellDuration(Rational(value->number), locale);
    if (field.spendingSign > 0 && !field.isIncome && value->number.thousandths() < 0) {
        const Quantity refund(*Decimal::fromThousandths(-value->number.thousandths()), value->unit);
        return ValueText::tr("Refund of %1").arg(formatQuantity(field, refund, locale));
    }
    if (field.type == FieldType::Number && text.contains(arithmeticOperators()))
        return u"= "_s + formatQuantity(field, *value, locale);
    return {};
}

bool slashDivides(const QList<TrackerField> &fields)
{
    return !fields.isEmpty() && holdsMoney(fields[0]) &&
           (fields.size() == 1 || fields[1].isIncome || fields[1].type == FieldType::CheckMark);
}

QStringList splitValues(const QString &text, const QList<TrackerField> &fields)
{
    static const QRegularExpression separator(
        uR"(\s*;\s*|\s*(?:(?<!\p{L})/|/(?![dD]?[lL]\b))\s*|(?<!st)\s+(?![\s\p{L}°℃℉%]))"_s);
    // The spaces within a calculation, a time span or "7h 30m", and after a currency symbol, separate
    // nothing.
    static const QRegularExpression innerSpace(
        uR"((?<=\S) +(?=[+*×] )|(?<=[+*×\p{Sc}]) +(?=\p{Sc}?\d)(?<!\d\p{Sc} )|(?<=:\d\d) +(?=[-–] )|(?<=:\d\d[-–]|:\d\d [-–]) +|(?<=[hm]) +(?=\d+ ?(?:m|min|s)\b)(?<![ck]m )| +(?=\p{Sc}(?!\d)))"_s);
    // A slash that lacks a number on one side cannot divide. On the command line, a hyphen removes a value.
    static const QRegularExpression amountSeparator(uR"(\s*;\s*|(?<=\A|\A-|/)/|/(?=/|-?\z))"_s);
    QStringList parts = text.trimmed().remove(innerSpace).split(separator);
    const bool hasCheckMark = parts.size() > 1 && fields.size() > 1 &&
                              fields[1].type == FieldType::CheckMark &&
                              parseValue(fields[1], parts[1], QLocale::c());
    if (slashDivides(fields) && !hasCheckMark)
        return text.trimmed().split(amountSeparator);
    // With one field, a space can be a group separator in any locale.
    // Income needs a slash, because it must be explicit.
    const bool expectsOneValue = fields.size() == 1 || (fields.size() > 1 && fields[1].isIncome);
    if (expectsOneValue && (parts.size() == 1 || !text.contains(u'/')))
        return {text};
    return parts;
}

bool mayGroupDigits(const QString &text, const QLocale &locale)
{
    return text.contains(u' ') && locale.groupSeparator().trimmed().isEmpty();
}

QStringList possibleMeanings(const QString &text, const QList<TrackerField> &fields, const QLocale &locale)
{
    static const QRegularExpression groupSpace(uR"((?<![\d.,:])(\d{1,3}) (?=\d{3}(?![\d:])))"_s);
    if (!mayGroupDigits(text, locale) || !text.contains(groupSpace) || slashDivides(fields))
        return {text};
    const QString grouped = QString(text).replace(groupSpace, u"\\1"_s);
    const QString separate = QString(text).replace(groupSpace, u"\\1/"_s);
    if (splitValues(separate, fields).size() > fields.size())
        return {grouped};
    return {grouped, separate};
}

Result<Quantity> checkValue(const TrackerField &field, const Quantity &value)
{
    const auto isWholeNumberIn = [thousandths = value.number.thousandths()](qint64 minimum, qint64 maximum) {
        return thousandths % 1000 == 0 && thousandths / 1000 >= minimum && thousandths / 1000 <= maximum;
    };
    if (field.type == FieldType::Rating && !isWholeNumberIn(1, field.ratingWords.size()))
        return Error{ErrorKind::InvalidValue,
                     u"a rating must be a whole number from 1 to %1"_s.arg(field.ratingWords.size())};
    if (field.type == FieldType::CheckMark && !isWholeNumberIn(0, 1))
        return Error{ErrorKind::InvalidValue, u"a check mark must be x, 1 or 0"_s};
    return field.normalized(value);
}

} // namespace daybook
