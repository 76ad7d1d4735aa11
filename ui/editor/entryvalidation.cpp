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

qsizetype codePoints(const QString &text) { return text.toUcs4().size(); }

/// What stands there without the unit before or behind it, as in "72.4 kg" and "€ 12.30".
QString withoutUnit(const QString &text)
{
    const auto isOfUnit = [](QChar c) {
        return c.isLetter() || c.isSpace() || c.category() == QChar::Symbol_Currency || c == u'%' ||
               c == u'°';
    };
    const auto begin = std::find_if_not(text.begin(), text.end(), isOfUnit);
    const auto end = std::find_if_not(text.rbegin(), std::make_reverse_iterator(begin), isOfUnit).base();
    return QString(begin, end - begin);
}

FieldError valueError(const QString &text, const QList<DecimalValue> &readings, const QLocale &locale)
{
    if (text.trimmed().isEmpty())
        return {EntryField::Value, FieldReader::tr("Type a value first.")};
    if (readings.size() == 2) {
        const QStringList both{readings[0].toUserText(locale), readings[1].toUserText(locale)};
        return {EntryField::Value,
                FieldReader::tr("“%1” can be read as %2 and as %3. Which one is it?")
                    .arg(text.trimmed(), both[0], both[1]),
                both};
    }
    if (const auto meant = DecimalValue::readingWithComma(text)) {
        const QString written = meant->toUserText(locale);
        return {EntryField::Value,
                FieldReader::tr("Decimals begin with “%1” here. Do you mean %2?")
                    .arg(locale.decimalPoint(), written),
                {written}};
    }
    if (const auto bare = DecimalValue::readingsOf(withoutUnit(text), locale); bare.size() == 1) {
        const QString written = bare.first().toUserText(locale);
        return {EntryField::Value,
                FieldReader::tr("A value is a number without a unit. Do you mean %1?").arg(written),
                {written}};
    }
    const QString example = DecimalValue::fromThousandths(72'500)->toUserText(locale);
    const QString limit = locale.toString(DecimalValue::maximumThousandths / 1000.0, 'f', 3);
    return {EntryField::Value,
            FieldReader::tr(
                "“%1” is not a value that can be kept. Type a number such as %2, up to %3 and with at "
                "most 3 decimals.")
                .arg(text.trimmed().left(40), example, limit)};
}

} // namespace

std::variant<EntryFields, FieldError> readFields(const TypedFields &typed, const QLocale &locale)
{
    const QList<DecimalValue> readings = DecimalValue::readingsOf(typed.value, locale);
    if (readings.size() != 1)
        return valueError(typed.value, readings, locale);
    if (!typed.recordedAt)
        return FieldError{
            EntryField::RecordedAt,
            FieldReader::tr("There is no such time here: the clocks were put forward over it. Choose "
                            "another time.")};
    const QString category = withoutUnstorable(typed.category);
    if (const auto length = codePoints(category); length > maximumCategoryCodePoints)
        return FieldError{EntryField::Category,
                          FieldReader::tr("The category has %1 characters; at most %2 fit. Shorten it.")
                              .arg(length)
                              .arg(maximumCategoryCodePoints)};
    const QString note = withoutUnstorable(typed.note);
    if (const auto length = codePoints(note); length > maximumNoteCodePoints)
        return FieldError{EntryField::Note,
                          FieldReader::tr("The note has %1 characters; at most %2 fit. Shorten it.")
                              .arg(length)
                              .arg(maximumNoteCodePoints)};
    return EntryFields{readings.first(), *typed.recordedAt, category, note};
}

} // namespace daybook
