#include "models/io/csvformat.h"

#include "models/io/csvreader.h"

namespace daybook {

namespace {

/// Enough to find the row again.
constexpr qsizetype longestTold = 80;

/// Korean amounts end in the word for won more often than in its sign. There are no parts of one.
constexpr QChar won = u'원';

bool isAside(QChar c) { return c.isSpace() || c.category() == QChar::Symbol_Currency || c == won; }

QStringView withoutAsides(QStringView text)
{
    while (!text.isEmpty() && isAside(text.front()))
        text = text.sliced(1);
    while (!text.isEmpty() && isAside(text.back()))
        text.chop(1);
    return text;
}

bool groupsDigits(QChar c, QChar decimalPoint)
{
    return c != decimalPoint && (c.isSpace() || QStringView(u".,'’").contains(c));
}

BadRow bad(const CsvRow &row, ErrorKind why, const QString &text)
{
    return {row.line, why, text.left(longestTold)};
}

} // namespace

std::optional<QString> plainNumber(QStringView text, QChar decimalPoint)
{
    const bool isWon = text.contains(won);
    text = withoutAsides(text);
    QString plain;
    if (!text.isEmpty() && QStringView(u"-−+").contains(text.front())) {
        if (text.front() != QLatin1Char('+'))
            plain = QStringLiteral("-");
        text = withoutAsides(text.sliced(1));
    }
    QChar group;
    qsizetype digits = 0; // since the last sign
    bool isFraction = false;
    for (const QChar c : text) {
        // In India only the last group has three.
        const bool isWholeGroup = group.isNull() ? digits <= 3 && text.front() != QLatin1Char('0')
                                                 : digits == 3 || (digits == 2 && group == QLatin1Char(','));
        if (c.isDigit()) {
            plain += QChar(static_cast<char16_t>(u'0' + c.digitValue()));
            ++digits;
        } else if (!isFraction && !isWon && c == decimalPoint && (group.isNull() || digits == 3)) {
            plain += QLatin1Char('.');
            isFraction = true;
        } else if (!isFraction && groupsDigits(c, decimalPoint) && digits > 0 && isWholeGroup &&
                   (group.isNull() || c == group)) {
            group = c;
            digits = 0;
        } else {
            return std::nullopt;
        }
    }
    const bool isWhole = isFraction || group.isNull() || digits == 3;
    return digits > 0 && isWhole ? std::optional(plain) : std::nullopt;
}

std::variant<EntryFields, BadRow> readCsvEntry(const CsvRow &row, const CsvRules &rules,
                                               std::optional<Instant> before)
{
    const auto cell = [&](CsvPurpose purpose) { return row.cells.value(rules.columnOf(purpose)); };
    if (row.isBroken)
        return bad(row, ErrorKind::InvalidArgument, row.cells.join(*rules.separator));
    if (cell(CsvPurpose::Change) == QLatin1String("deleted"))
        return bad(row, ErrorKind::NotFound, cell(CsvPurpose::Value));

    const auto number = plainNumber(cell(CsvPurpose::Value), *rules.decimalPoint);
    const auto value = DecimalValue::fromUserText(number.value_or(QString()), QLocale::c());
    if (!value)
        return bad(row, ErrorKind::InvalidValue, cell(CsvPurpose::Value));

    auto time = WrittenTime::read(cell(CsvPurpose::Time));
    const QString timeOfDay = cell(CsvPurpose::TimeOfDay);
    const auto written = WrittenTime::readTimeOfDay(timeOfDay);
    if (time && written)
        time->takeTimeOfDay(*written);
    const bool isTime = time && (written || timeOfDay.isEmpty());
    const auto recordedAt =
        isTime ? time->recordedAt(*rules.dateOrder, before) : Error{ErrorKind::InvalidTime, {}};
    if (!recordedAt)
        return bad(row, ErrorKind::InvalidTime,
                   (cell(CsvPurpose::Time) + QLatin1Char(' ') + timeOfDay).trimmed());

    const bool hasCategory = rules.columnOf(CsvPurpose::Category) != noColumn;
    const QString category = hasCategory ? asWritten(cell(CsvPurpose::Category)) : rules.category;
    const EntryFields fields{*value, *recordedAt,
                             withoutUnstorable(rules.isOwn ? category : category.trimmed()),
                             withoutUnstorable(asWritten(cell(CsvPurpose::Note)))};
    if (const auto checked = checkFields(fields); !checked)
        return bad(row, ErrorKind::InvalidText, fields.note);
    return fields;
}

} // namespace daybook
