#include "models/io/csvformat.h"

#include "models/entry/fieldtext.h"
#include "models/io/csvreader.h"
#include "sync/core/text.h"

namespace daybook {

namespace {

/// Long enough for the user to identify the row.
constexpr qsizetype maxRowExcerptLength = 80;

/// Korean amounts usually end in the word "won" instead of the currency sign. Such amounts have no fraction.
constexpr QChar koreanWon = u'원';

bool isSpaceOrCurrency(QChar c)
{
    return c.isSpace() || c.category() == QChar::Symbol_Currency || c == koreanWon;
}

QStringView trimSpaceAndCurrency(QStringView text)
{
    while (!text.isEmpty() && isSpaceOrCurrency(text.front()))
        text = text.sliced(1);
    while (!text.isEmpty() && isSpaceOrCurrency(text.back()))
        text.chop(1);
    return text;
}

bool isGroupSeparator(QChar c, QChar decimalPoint)
{
    return c != decimalPoint && (c.isSpace() || QStringView(u".,'’").contains(c));
}

Result<Decimal> parseCsvNumber(const QString &text, QChar decimalPoint)
{
    return Decimal::fromUserText(normalizeNumber(text, decimalPoint).value_or(QString()), QLocale::c());
}

InvalidRow invalidRow(const CsvRow &row, ErrorKind reason, const QString &text)
{
    return {row.line, reason, text.left(maxRowExcerptLength)};
}

} // namespace

std::optional<QString> normalizeNumber(QStringView text, QChar decimalPoint)
{
    const bool isWon = text.contains(koreanWon);
    text = trimSpaceAndCurrency(text);
    QString normalized;
    if (!text.isEmpty() && QStringView(u"-−+").contains(text.front())) {
        if (text.front() != QLatin1Char('+'))
            normalized = QStringLiteral("-");
        text = trimSpaceAndCurrency(text.sliced(1));
    }
    QChar groupSeparator;
    qsizetype digits = 0; // Digits since the last group separator.
    bool isFraction = false;
    for (const QChar c : text) {
        // Indian grouping uses two digits in all groups except the last.
        const bool isValidGroup = groupSeparator.isNull()
                                      ? digits <= 3 && text.front() != QLatin1Char('0')
                                      : digits == 3 || (digits == 2 && groupSeparator == QLatin1Char(','));
        if (c.isDigit()) {
            normalized += QChar(static_cast<char16_t>(u'0' + c.digitValue()));
            ++digits;
        } else if (!isFraction && !isWon && c == decimalPoint && (groupSeparator.isNull() || digits == 3)) {
            normalized += QLatin1Char('.');
            isFraction = true;
        } else if (!isFraction && isGroupSeparator(c, decimalPoint) && digits > 0 && isValidGroup &&
                   (groupSeparator.isNull() || c == groupSeparator)) {
            groupSeparator = c;
            digits = 0;
        } else {
            return std::nullopt;
        }
    }
    const bool isLastGroupValid = isFraction || groupSeparator.isNull() || digits == 3;
    return digits > 0 && isLastGroupValid ? std::optional(normalized) : std::nullopt;
}

QString toCsvCell(const FieldValue &value, const QLocale &locale)
{
    const QString text = formatFieldValue(value, locale);
    return hasType(value, FieldType::Text) ? escapeFormula(text) : text;
}

std::variant<EntryFields, InvalidRow> readCsvEntry(const CsvRow &row, const CsvFormat &format,
                                                   std::optional<Instant> previous)
{
    const auto cell = [&](ColumnRole role) { return row.cells.value(format.columnIndex(role)); };
    if (row.isMalformed)
        return invalidRow(row, ErrorKind::InvalidArgument, row.cells.join(*format.separator));
    if (cell(ColumnRole::Change) == QLatin1String("deleted"))
        return invalidRow(row, ErrorKind::NotFound, cell(ColumnRole::Value));

    const auto value = parseCsvNumber(cell(ColumnRole::Value), *format.decimalPoint);
    if (!value)
        return invalidRow(row, ErrorKind::InvalidValue, cell(ColumnRole::Value));

    auto time = ParsedDateTime::parse(cell(ColumnRole::Time));
    const QString timeOfDay = cell(ColumnRole::TimeOfDay);
    const auto parsedTimeOfDay = ParsedDateTime::parseTimeOfDay(timeOfDay);
    if (time && parsedTimeOfDay)
        time->setTimeOfDay(*parsedTimeOfDay);
    const bool isValidTime = time && (parsedTimeOfDay || timeOfDay.isEmpty());
    const auto recordedAt =
        isValidTime ? time->toOffsetDateTime(*format.dateOrder, previous) : Error{ErrorKind::InvalidTime, {}};
    if (!recordedAt)
        return invalidRow(row, ErrorKind::InvalidTime,
                          (cell(ColumnRole::Time) + QLatin1Char(' ') + timeOfDay).trimmed());

    const bool hasCategory = format.columnIndex(ColumnRole::Category) != noColumn;
    const QString category = hasCategory ? unescapeFormula(cell(ColumnRole::Category)) : format.category;
    Fields fields =
        EntryFields{*value, *recordedAt,
                    removeUnstorableCharacters(format.isDaybookExport ? category : category.trimmed()),
                    removeUnstorableCharacters(unescapeFormula(cell(ColumnRole::Note)))};
    for (const FieldSpec &field : entryCollection().fields) {
        if (const auto checked = field.check(fields.value(field.name)); !checked)
            return invalidRow(row, checked.error().kind, formatFieldValue(fields.value(field.name)));
    }
    for (const FieldSpec &field : additionalEntryFields()) {
        QString text = row.cells.value(format.additionalColumns.value(field.name, noColumn));
        text = removeUnstorableCharacters(unescapeFormula(format.isDaybookExport ? text : text.trimmed()));
        if (field.type == FieldType::Decimal)
            text = normalizeNumber(text, *format.decimalPoint).value_or(text);
        const auto parsed = parseFieldValue(field, text);
        if (!parsed)
            return invalidRow(row, parsed.error().kind, text);
        fields.set(field.name, *parsed);
    }
    EntryFields entry = EntryFields::from(fields);
    for (const auto &[key, column] : format.valueColumns.asKeyValueRange()) {
        const QString text = row.cells.value(column).trimmed();
        if (text.isEmpty())
            continue;
        const auto parsed = parseCsvNumber(text, *format.decimalPoint);
        if (!parsed)
            return invalidRow(row, ErrorKind::InvalidValue, text);
        entry.values.insert(key, *parsed);
    }
    return entry;
}

} // namespace daybook
