#include "ui/editor/entryvalidation.h"

#include "models/entry/fieldtext.h"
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

FieldError invalidValueError(const QString &text, const QList<Decimal> &candidates, const QLocale &locale)
{
    if (text.trimmed().isEmpty())
        return {u"value"_s, EntryValidation::tr("Enter a value.")};
    if (candidates.size() == 2) {
        const QStringList suggestions{candidates[0].toUserText(locale), candidates[1].toUserText(locale)};
        return {u"value"_s,
                EntryValidation::tr("“%1” can mean %2 or %3. Choose the correct value.")
                    .arg(text.trimmed(), suggestions[0], suggestions[1]),
                suggestions};
    }
    if (const auto commaValue = Decimal::parseWithDecimalComma(text)) {
        const QString suggestion = commaValue->toUserText(locale);
        return {u"value"_s,
                EntryValidation::tr("The decimal separator is “%1”. Did you mean %2?")
                    .arg(locale.decimalPoint(), suggestion),
                {suggestion}};
    }
    if (const auto unitless = Decimal::parseCandidates(withoutUnit(text), locale); unitless.size() == 1) {
        const QString suggestion = unitless.first().toUserText(locale);
        return {u"value"_s,
                EntryValidation::tr("Enter the value without a unit. Did you mean %1?").arg(suggestion),
                {suggestion}};
    }
    return {u"value"_s, invalidNumberText(text.trimmed(), locale)};
}

} // namespace

std::variant<EntryFields, FieldError> validateEntry(const EntryInput &input, const QLocale &locale)
{
    const QList<Decimal> candidates = Decimal::parseCandidates(input.value, locale);
    if (candidates.size() != 1)
        return invalidValueError(input.value, candidates, locale);
    if (!input.recordedAt)
        return FieldError{
            u"recordedAt"_s,
            EntryValidation::tr(
                "This time does not exist because the clocks move forward. Choose another time.")};
    Fields fields{{u"value"_s, candidates.first()}, {u"recordedAt"_s, *input.recordedAt}};
    for (const FieldSpec &field : entryCollection().fields) {
        if (field.isRequired)
            continue;
        const QString text = removeUnstorableCharacters(input.optionalFields.value(field.name));
        const auto value = parseFieldValue(field, text, locale);
        if (!value && field.type == FieldType::Decimal)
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

} // namespace daybook
