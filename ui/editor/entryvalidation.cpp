#include "ui/editor/entryvalidation.h"

#include "ui/presentation/errortext.h"

#include <QCoreApplication>

#include <algorithm>

namespace daybook {

namespace {

/// The translation context of this file.
struct FieldReader
{
    Q_DECLARE_TR_FUNCTIONS(FieldReader)
};

qsizetype codePointCount(const QString &text) { return text.toUcs4().size(); }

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

FieldError invalidValueError(const QString &text, const QList<Decimal> &candidates, const QLocale &locale)
{
    if (text.trimmed().isEmpty())
        return {EntryField::Value, FieldReader::tr("Enter a value.")};
    if (candidates.size() == 2) {
        const QStringList suggestions{candidates[0].toUserText(locale), candidates[1].toUserText(locale)};
        return {EntryField::Value,
                FieldReader::tr("“%1” can mean %2 or %3. Choose the correct value.")
                    .arg(text.trimmed(), suggestions[0], suggestions[1]),
                suggestions};
    }
    if (const auto commaValue = Decimal::parseWithDecimalComma(text)) {
        const QString suggestion = commaValue->toUserText(locale);
        return {EntryField::Value,
                FieldReader::tr("The decimal separator is “%1”. Did you mean %2?")
                    .arg(locale.decimalPoint(), suggestion),
                {suggestion}};
    }
    if (const auto unitless = Decimal::parseCandidates(withoutUnit(text), locale); unitless.size() == 1) {
        const QString suggestion = unitless.first().toUserText(locale);
        return {EntryField::Value,
                FieldReader::tr("Enter the value without a unit. Did you mean %1?").arg(suggestion),
                {suggestion}};
    }
    const QString example = Decimal::fromThousandths(72'500)->toUserText(locale);
    const QString limit = locale.toString(Decimal::maximumThousandths / 1000.0, 'f', 3);
    return {EntryField::Value,
            FieldReader::tr(
                "“%1” is not a value that can be kept. Type a number such as %2, up to %3 and with at "
                "most 3 decimals.")
                .arg(text.trimmed().left(40), example, limit)};
}

} // namespace

std::variant<EntryFields, FieldError> validateEntry(const EntryInput &input, const QLocale &locale)
{
    const QList<Decimal> candidates = Decimal::parseCandidates(input.value, locale);
    if (candidates.size() != 1)
        return invalidValueError(input.value, candidates, locale);
    if (!input.recordedAt)
        return FieldError{
            EntryField::RecordedAt,
            FieldReader::tr(
                "This time does not exist because the clocks move forward. Choose another time.")};
    const QString category = removeUnstorableCharacters(input.category);
    if (const auto length = codePointCount(category); length > maximumCategoryCodePoints)
        return FieldError{EntryField::Category,
                          FieldReader::tr("The category has %1 characters; at most %2 fit. Shorten it.")
                              .arg(length)
                              .arg(maximumCategoryCodePoints)};
    const QString note = removeUnstorableCharacters(input.note);
    if (const auto length = codePointCount(note); length > maximumNoteCodePoints)
        return FieldError{EntryField::Note,
                          FieldReader::tr("The note has %1 characters; at most %2 fit. Shorten it.")
                              .arg(length)
                              .arg(maximumNoteCodePoints)};
    return EntryFields{candidates.first(), *input.recordedAt, category, note};
}

} // namespace daybook
