#include "ui/editor/entryvalidation.h"

#include "models/entry/fieldtext.h"
#include "models/tracker/valuetext.h"
#include "sync/core/text.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The translation context of this file.
struct EntryValidation
{
    Q_DECLARE_TR_FUNCTIONS(EntryValidation)
};

/// Removes a leading or trailing unit, as in "72.4 kg" and "€ 12.30".
QString withoutUnit(const QString &text)
{
    const auto isUnitCharacter = [](QChar c) {
        return c.isLetter() || c.isSpace() || c.category() == QChar::Symbol_Currency || c == u'%' ||
               c == u'°';
    };
    const auto begin = std::find_if_not(text.begin(), text.end(), isUnitCharacter);
    const auto end =
        std::find_if_not(text.rbegin(), std::make_reverse_iterator(begin), isUnitCharacter).base();
    return QString(begin, end - begin);
}

/// Explains why \p text is not a valid value. Names a limit only if the text exceeds it.
QString invalidNumberText(const QString &text, const QLocale &locale)
{
    static const QRegularExpression excessDecimals(QStringLiteral(R"(^[-+]?[\d.,]*[.,]\d{4,}$)"));
    constexpr double limit = Decimal::maximumThousandths / 1000.0;
    const QString excerpt = text.left(40);
    if (std::abs(locale.toDouble(text)) > limit)
        return EntryValidation::tr("“%1” is out of range. Enter a number between %2 and %3.")
            .arg(excerpt, locale.toString(-limit, 'f', 3), locale.toString(limit, 'f', 3));
    if (text.contains(excessDecimals))
        return EntryValidation::tr("“%1” has too many decimal places. Enter at most 3.").arg(excerpt);
    return EntryValidation::tr("“%1” is not a number. Enter a number, for example %2.")
        .arg(excerpt, Decimal::fromThousandths(72'500)->toUserText(locale));
}

FieldError invalidValueError(const TrackerField &field, const QString &text, const QLocale &locale)
{
    const QList<Decimal> candidates = Decimal::parseCandidates(text, locale);
    if (text.trimmed().isEmpty())
        return {u"value"_s, EntryValidation::tr("Enter a value.")};
    if (field.isDuration && mayBeHoursAndMinutes(text, locale))
        return ambiguousValueError(
            text, {text.trimmed().replace(u'.', u':'), text.trimmed().replace(u'.', locale.decimalPoint())});
    if (candidates.size() == 2)
        return ambiguousValueError(text,
                                   {candidates[0].toUserText(locale), candidates[1].toUserText(locale)});
    if (const auto commaValue = Decimal::parseWithDecimalComma(text)) {
        const QString suggestion = commaValue->toUserText(locale);
        return {u"value"_s,
                EntryValidation::tr("The decimal separator is “%1”. Did you mean %2?")
                    .arg(locale.decimalPoint(), suggestion),
                {suggestion}};
    }
    // The unit of a duration matters: "90 min" is not 90 hours.
    if (const auto unitless = Decimal::parseCandidates(withoutUnit(text), locale);
        unitless.size() == 1 && !field.isDuration) {
        const QString suggestion = unitless.first().toUserText(locale);
        return {u"value"_s,
                EntryValidation::tr("Enter the value without a unit. Did you mean %1?").arg(suggestion),
                {suggestion}};
    }
    if (text.contains(u'/'))
        return {u"value"_s,
                EntryValidation::tr(
                    "“%1” has more values than the tracker has fields. Enter one number in each field.")
                    .arg(text.trimmed().left(40))};
    if (field.isDuration)
        return {u"value"_s,
                EntryValidation::tr("“%1” is not a duration. Enter hours and minutes, for example 1:30.")
                    .arg(text.trimmed().left(40))};
    return {u"value"_s, invalidNumberText(text.trimmed(), locale)};
}

/// Returns true if \p value is probably a typing error. \p preceding is not empty and starts with the newest
/// value. Amounts vary too much to be judged.
bool isImplausible(TrackerKind kind, Decimal value, const QList<Decimal> &preceding)
{
    // A misplaced decimal point changes a value by a factor of 10, so half of that leaves room for real
    // changes.
    constexpr qint64 factor = 5;
    if (kind == TrackerKind::Amount)
        return false;
    const qint64 current = value.thousandths();
    if (kind == TrackerKind::Meter) { // The readings of a new meter multiply quickly.
        const qint64 previous = preceding.first().thousandths();
        return previous >= 1'000'000 && current >= previous * factor;
    }
    const qint64 lowest = std::ranges::min(preceding).thousandths();
    const qint64 highest = std::ranges::max(preceding).thousandths();
    // Ratios mean nothing near zero, or on a rating scale up to 10.
    if (lowest <= 0 || std::max(current, highest) <= 10'000)
        return false;
    return current >= highest * factor || current * factor <= lowest;
}

} // namespace

FieldError ambiguousValueError(const QString &text, const QStringList &meanings)
{
    return {u"value"_s,
            EntryValidation::tr("“%1” can mean %2 or %3. Which one is correct?")
                .arg(text.trimmed(), meanings.first(), meanings.last()),
            meanings};
}

std::variant<Decimal, FieldError> validateValue(const TrackerField &field, const QString &text,
                                                const QLocale &locale)
{
    if (const auto value = parseValue(field, text, locale))
        return *value;
    return invalidValueError(field, text, locale);
}

std::variant<EntryFields, FieldError>
validateTexts(const EntryFields &entry, const QMap<QString, QString> &texts, const QLocale &locale)
{
    Fields fields = entry;
    for (const Field &field : entryCollection().fields) {
        if (!texts.contains(field.name))
            continue;
        const QString text = removeUnstorableCharacters(texts[field.name]);
        const auto value = parseFieldValue(field, text, locale);
        if (!value && field.type == Field::Decimal)
            return FieldError{field.name, invalidNumberText(text, locale)};
        if (!value)
            return FieldError{
                field.name,
                EntryValidation::tr("The field “%1” has %n character(s). Shorten it to %2 or fewer.", nullptr,
                                    static_cast<int>(text.toUcs4().size()))
                    .arg(fieldTitle(field.name))
                    .arg(field.maximumCodePoints)};
        fields.set(field.name, *value);
    }
    return EntryFields::from(fields);
}

std::optional<ValueQuestion> findUnusualValue(const Tracker &tracker, const EntryFields &entry,
                                              const QList<Entry> &preceding, const QLocale &locale)
{
    if (tracker.key.isEmpty()) // Entries without a tracker are unrelated to each other.
        return {};
    const bool isMeter = tracker.kind == TrackerKind::Meter;
    for (const TrackerField &field : tracker.visibleFields()) {
        QList<Decimal> history;
        for (const Entry &other : preceding) {
            if (const auto value = tracker.valueOf(other.fields, field.key))
                history += *value;
        }
        // In a replacement, the old meter continues the series.
        const bool isReplacement = isMeter && entry.values.contains(field.replacedMeterKey());
        const QString key = isReplacement ? field.replacedMeterKey() : field.key;
        const auto value = tracker.valueOf(entry, key);
        if (!value || history.isEmpty())
            continue;
        const bool hasFallen = isMeter && *value < history.first();
        if (!hasFallen && !isImplausible(tracker.kind, *value, history))
            continue;
        QString text = EntryValidation::tr("%1 is far from the previous value, %2. Is it correct?");
        if (hasFallen)
            text = isReplacement
                       ? EntryValidation::tr("%1 is below the previous reading, %2. Is it correct?")
                       : EntryValidation::tr("%1 is below the previous reading, %2. Was the meter replaced?");
        const auto format = [&](Decimal number) {
            return withUnit(formatValue(field, number, locale), field.unit, locale);
        };
        return ValueQuestion{key, text.arg(format(*value), format(history.first())),
                             hasFallen && !isReplacement};
    }
    return {};
}

} // namespace daybook
