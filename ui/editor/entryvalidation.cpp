#include "ui/editor/entryvalidation.h"

#include "models/entry/fieldtext.h"
#include "models/subjects/journal/notelimit.h"
#include "models/tracker/valuetext.h"
#include "sync/internal/text.h"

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
    const QString excerpt = text.left(maxQuotedInputLength);
    if (std::abs(locale.toDouble(text)) > limit)
        return EntryValidation::tr("“%1” is out of range. Enter a number between %2 and %3.")
            .arg(excerpt, locale.toString(-limit, 'f', 3), locale.toString(limit, 'f', 3));
    if (text.contains(excessDecimals))
        return EntryValidation::tr("“%1” has too many decimal places. Enter at most 3.").arg(excerpt);
    return EntryValidation::tr("“%1” is not a number. Enter a number, for example %2.")
        .arg(excerpt, Decimal::fromThousandths(72'500)->toUserText(locale));
}

QString excessLengthText(const QString &fieldName, const QString &text, int maxCodePoints)
{
    return EntryValidation::tr("The field “%1” has %n character(s). Shorten it to %2 or fewer.", nullptr,
                               static_cast<int>(text.toUcs4().size()))
        .arg(fieldTitle(fieldName))
        .arg(maxCodePoints);
}

FieldError excessValuesError(const QString &text)
{
    return {EntryValidation::tr(
                "“%1” has more values than the tracker has fields. Enter one number in each field.")
                .arg(text.trimmed().left(maxQuotedInputLength))};
}

/// Explains why parseValue() has rejected \p text.
FieldError invalidValueError(const TrackerField &field, const QString &text, const QLocale &locale)
{
    const QString excerpt = text.trimmed().left(maxQuotedInputLength);
    const QList<Decimal> candidates = Decimal::parseCandidates(text, locale);
    if (text.trimmed().isEmpty())
        return {EntryValidation::tr("Enter a value.")};
    if (field.type == FieldType::CheckMark)
        return {EntryValidation::tr("Type x to check “%1”, or leave it empty.").arg(field.name)};
    if (field.type == FieldType::Rating)
        return {EntryValidation::tr("Enter a whole number from 1 to %1 for “%2”.")
                    .arg(locale.toString(field.ratingWords.size()), field.name)};
    if (const QStringList meanings = durationMeanings(field, text, locale); !meanings.isEmpty())
        return ambiguousValueError(text, meanings);
    if (candidates.size() == 2)
        return ambiguousValueError(text,
                                   {candidates[0].toUserText(locale), candidates[1].toUserText(locale)});
    if (const auto commaValue = Decimal::parseWithDecimalComma(text)) {
        const QString suggestion = commaValue->toUserText(locale);
        return {EntryValidation::tr("The decimal separator is “%1”. Did you mean %2?")
                    .arg(locale.decimalPoint(), suggestion),
                {suggestion}};
    }
    // The unit of a duration matters: "90 min" is not 90 hours.
    if (const auto unitless = Decimal::parseCandidates(withoutUnit(text), locale);
        unitless.size() == 1 && !field.isDuration()) {
        const QString suggestion = unitless.first().toUserText(locale);
        // Dropping another unit would change the quantity.
        const QString typedUnit = QString(text).remove(withoutUnit(text)).trimmed();
        if (!field.unit.isEmpty() && !isSpellingOf(typedUnit, field.unit))
            return {EntryValidation::tr("“%1” cannot be converted to %2. Enter the value in %2.")
                        .arg(excerpt, unitSymbol(field.unit, locale))};
        return {EntryValidation::tr("Enter the value without a unit. Did you mean %1?").arg(suggestion),
                {suggestion}};
    }
    if (holdsMoney(field) && (text.contains(u'/') || text.contains(u'*')))
        return {EntryValidation::tr(
                    "“%1” cannot be calculated. Combine numbers with +, * and /, for example 84/2.")
                    .arg(excerpt)};
    if (text.contains(u'/'))
        return excessValuesError(text);
    if (field.isDuration())
        return {
            EntryValidation::tr(
                "“%1” is not a duration. Enter hours and minutes, for example 1:30, 1h 30m or 23:15-6:45.")
                .arg(excerpt)};
    return {invalidNumberText(text.trimmed(), locale)};
}

} // namespace

FieldError ambiguousValueError(const QString &text, const QStringList &meanings)
{
    return {EntryValidation::tr("“%1” can mean %2 or %3. Which one is correct?")
                .arg(text.trimmed(), meanings.first(), meanings.last()),
            meanings};
}

Result<Quantity, FieldError> validateValue(const TrackerField &field, const QString &text,
                                           const QLocale &locale, const QList<TrackerField> &following)
{
    if (holdsMoney(field) && text.contains(u'/') && !slashDivides(QList<TrackerField>{field} + following))
        return excessValuesError(text);
    if (const auto value = parseValue(field, text, locale))
        return *value;
    return invalidValueError(field, text, locale);
}

Result<EntryFields, FieldError> validateTexts(const EntryFields &entry, const QMap<QString, QString> &texts,
                                              const QLocale &locale, const Tracker &tracker)
{
    const QString note = removeUnstorableCharacters(texts.value(u"note"_s, entry.note));
    if (const int limit = noteLimit(tracker, entry); !checkText(note, limit, u"note"))
        return FieldError{excessLengthText(u"note"_s, note, limit), {}, u"note"_s};
    Fields fields = entry;
    for (const Field &field : entryCollection().fields) {
        if (!texts.contains(field.name))
            continue;
        const QString text = removeUnstorableCharacters(texts[field.name]);
        const auto value = parseFieldValue(field, text, locale);
        if (!value && field.type == Field::Decimal)
            return FieldError{invalidNumberText(text, locale), {}, field.name};
        if (!value)
            return FieldError{excessLengthText(field.name, text, field.maximumCodePoints), {}, field.name};
        fields.set(field.name, *value);
    }
    return EntryFields::from(fields);
}

QString trackerNameProblem(const QString &name)
{
    if (fitTrackerName(name) == name)
        return {};
    return excessLengthText(u"tracker"_s, name, maximumTrackerNameCodePoints);
}

QString entryErrorText(const Error &error)
{
    if (error.kind == ErrorKind::InvalidArgument) // The entry has neither a value nor a note.
        return EntryValidation::tr("Enter a value.");
    return EntryValidation::tr("The entry does not fit its tracker: %1. Correct the entry.")
        .arg(error.detail);
}

} // namespace daybook
