#include "models/import/apply/rowparser.h"

#include "models/entry/fieldtext.h"
#include "models/export/formats/csvformat.h"
#include "models/export/formats/paymentcolumns.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/parsers/unitspelling.h"
#include "sync/internal/text.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace daybook {

namespace {

Result<Decimal> scaled(Decimal number, std::optional<Decimal> scale)
{
    if (!scale)
        return number;
    if (std::abs(scale->thousandths()) == 1000)
        return Decimal::fromThousandths(number.thousandths() * (scale->thousandths() / 1000));
    return Decimal::fromJsonNumber((Rational(number) * Rational(*scale)).toString().toStdString());
}

Result<Decimal> costOf(Decimal quantity, Decimal price)
{
    constexpr int fractionDigits = 2;
    return Decimal::fromJsonNumber(
        (Rational(quantity) * Rational(price)).toString(fractionDigits).toStdString());
}

/// Returns the time from the cell \p start to the cell \p end. Without dates, it is less than a day.
std::optional<Milliseconds> timeBetween(QStringView start, QStringView end, const CsvFormat &format)
{
    const auto from = ParsedDateTime::parse(start);
    const auto to = ParsedDateTime::parse(end);
    if (!from || !to || !from->timeOfDay || !to->timeOfDay)
        return {};
    if (!from->hasDate || !to->hasDate)
        return (*to->timeOfDay - *from->timeOfDay + 24h) % 24h;
    const auto instantOf = [&format](const ParsedDateTime &time) {
        const QString name = format.zoneFor(time.ambiguousZone);
        QTimeZone zone = name.isEmpty() ? QTimeZone::systemTimeZone() : parseTimeZoneName(name);
        if (time.utcOffset)
            zone = QTimeZone(int(std::chrono::seconds(*time.utcOffset).count()));
        const QDate date = time.date(format.dateOrder.value_or(DateOrder::YearFirst));
        return QDateTime(date.addDays(*time.timeOfDay / 24h),
                         QTime(0, 0).addMSecs(int(time.timeOfDay->count())), zone);
    };
    const QDateTime first = instantOf(*from);
    const QDateTime last = instantOf(*to);
    if (!first.isValid() || !last.isValid() || last < first)
        return {};
    return Milliseconds(first.msecsTo(last));
}

/// Returns the value of the cell \p text, which parseDuration() has read as \p duration.
CellValue durationCellValue(Milliseconds duration, QStringView text, const ColumnRule &rule)
{
    // parseDuration() reads 25:30 as hours and minutes.
    if (rule.durationUnit == u"min" && text.count(u':') == 1)
        duration /= 60;
    const bool isInHours = rule.unit.value_or(QString()).isEmpty();
    Milliseconds unit = std::chrono::minutes(1);
    if (rule.unit == u"s")
        unit = std::chrono::seconds(1);
    else if (isInHours || rule.durationUnit == u"h")
        unit = std::chrono::hours(1);
    const qint64 thousandths = (duration * 1000 + unit / 2) / unit;
    CellValue value{.number = *Decimal::fromThousandths(thousandths), .isDuration = isInHours};
    if (isInHours || rule.unit == rule.durationUnit)
        value.exactDuration = duration;
    return value;
}

} // namespace

RowParser::RowParser(const Table &table, const ImportProfile &profile)
    : m_table(table),
      m_profile(profile),
      m_decimalPoint(profile.format.decimalPoint.value_or(u'.'))
{
    for (int i = 0; i < profile.columns.size(); ++i) {
        const ColumnRule &rule = profile.columns[i];
        if (rule.role == ColumnRole::Unit)
            m_unitRules += &rule;
        if (!isValueRole(rule.role))
            continue;
        QList<int> &rules = m_fieldRules[rule.series];
        const qsizetype field =
            std::ranges::find(rules, rule.field, [&](int other) { return profile.columns[other].field; }) -
            rules.begin();
        if (field == rules.size())
            rules += i;
        auto layout = std::ranges::find_if(m_layouts, [&rule](const EntryLayout &other) {
            return other.series == rule.series && other.group == rule.group;
        });
        if (layout == m_layouts.end())
            layout = m_layouts.insert(m_layouts.cend(), EntryLayout{rule.series, rule.group});
        layout->fields.resize(rules.size());
        layout->fields[field] += i;
    }
    for (EntryLayout &layout : m_layouts)
        layout.fields.resize(fieldRules(layout.series).size());
    for (const RowFilter &filter : profile.filters)
        m_filterColumns += table.header.indexOf(filter.header);
    for (int column = 0; profile.importsNotes && column < table.header.size(); ++column) {
        if (const auto unit = transferColumnUnit(table.header[column]);
            unit || table.header[column] == partsColumnName)
            m_paymentRules.append({.column = column, .unit = unit});
    }
}

QStringView RowParser::cell(const CsvRow &row, const ColumnRule *rule) const
{
    const QStringView text = rule ? row.cell(rule->column) : QStringView();
    return m_profile.missing.contains(text) ? QStringView() : text;
}

std::optional<SkippedRow::Reason> RowParser::filter(const CsvRow &row) const
{
    for (qsizetype i = 0; i < m_filterColumns.size(); ++i) {
        const RowFilter &filter = m_profile.filters[i];
        if (filter.header.isEmpty()) {
            if (row.excerpt(m_table.separator) == filter.text)
                return filter.reason;
        } else if (m_filterColumns[i] >= 0 && row.cell(m_filterColumns[i]) == filter.text) {
            return filter.reason;
        }
    }
    return {};
}

bool RowParser::isMalformed(const CsvRow &row) const
{
    if (row.cells.size() >= m_table.header.size() || m_table.isRagged)
        return row.isTooWide;
    // A row that omits its last cells on purpose does not end in a separator.
    return row.cells.last().isEmpty() || std::ranges::any_of(m_profile.columns, [&](const ColumnRule &rule) {
               const bool isBalance = rule.role == ColumnRole::Balance;
               return ((isValueRole(rule.role) || isBalance) && rule.column >= row.cells.size()) ||
                      (isBalance && !cell(row, &rule).isEmpty() && !isNumberText(cell(row, &rule)));
           });
}

std::optional<NumberCell> RowParser::parseWithOtherPoint(QStringView text) const
{
    auto quantity = parseQuantity(text, m_decimalPoint == u'.' ? u',' : u'.');
    if (!quantity || quantity->fractionDigits < 1 || quantity->fractionDigits > 2 ||
        parseQuantity(text, m_decimalPoint))
        return {};
    return quantity;
}

/// Returns false if the cell is invalid.
bool RowParser::readValue(const CsvRow &row, const ColumnRule &rule, std::optional<CellValue> &value) const
{
    const auto lookUp = [&](const QString &word) {
        const auto found = rule.words.constFind(word);
        if (found == rule.words.cend())
            return false;
        if (const std::optional<Decimal> &meaning = *found)
            value = CellValue{*meaning};
        return true;
    };
    QStringView text = cell(row, &rule);
    value.reset();
    if (rule.isPlaceholder)
        return true;
    if ((!rule.words.isEmpty() && lookUp(row.cell(rule.column).toString())) || text.isEmpty())
        return true;
    if (rule.until >= 0) {
        if (const auto span = timeBetween(text, row.cell(rule.until), m_profile.format))
            value = durationCellValue(*span, {}, rule);
        return value.has_value();
    }
    if (const auto duration = rule.durationUnit.isEmpty() ? std::nullopt : parseDuration(text)) {
        if (duration->count() != 0 || !lookUp(u"0"_s))
            value = durationCellValue(*duration, text, rule);
        return true;
    }
    if (rule.part > 0) {
        const QList<QStringView> parts = splitNumbers(text);
        if (rule.part > parts.size())
            return !parts.isEmpty();
        text = parts[rule.part - 1];
    }
    auto quantity = parseQuantity(text, m_decimalPoint);
    if (!quantity && m_profile.mixesDecimalPoints == true)
        quantity = parseWithOtherPoint(text);
    if (!quantity)
        return false;
    if (!rule.words.isEmpty() && lookUp(quantity->value.toString())) // "-1" also matches "-1.0".
        return true;
    QString unit = quantity->unit.toString();
    if (!unit.isEmpty() && meansUnit(unit, rule.unit.value_or(QString())))
        unit.clear();
    auto number = scaled(quantity->value, rule.scale);
    if (number && !rule.priceOf.isEmpty()) {
        const auto count = parseQuantity(row.cell(m_table.header.indexOf(rule.priceOf)), m_decimalPoint);
        if (!count)
            return false;
        number = costOf(count->value, *number);
    }
    if (!number || (!unit.isEmpty() && !isUnit(unit)))
        return false;
    // A statement can have 0 in the unused one of its two columns.
    if (rule.role == ColumnRole::Value || *number != Decimal())
        value = {*number, unit, false, quantity->isRounded, quantity->isMarkedAsCredit};
    return true;
}

std::optional<RowParser::CellError> RowParser::readValues(const CsvRow &row, const EntryLayout &layout,
                                                          CellValues &values) const
{
    values.clear();
    for (const QList<int> &rules : layout.fields) {
        std::optional<CellValue> sum;
        for (const int index : rules) {
            const ColumnRule &rule = m_profile.columns[index];
            std::optional<CellValue> value;
            if (!readValue(row, rule, value))
                return CellError{SkippedRow::Reason::InvalidValue, &rule};
            if (!value)
                continue;
            if (!sum) {
                sum = value;
                continue;
            }
            const auto total =
                Decimal::fromThousandths(sum->number.thousandths() + value->number.thousandths());
            if (!total || (value->unit != sum->unit && value->number != Decimal()))
                return CellError{SkippedRow::Reason::InvalidValue, &rule};
            sum->number = *total;
            if (sum->exactDuration && value->exactDuration)
                *sum->exactDuration += *value->exactDuration;
            else
                sum->exactDuration.reset();
        }
        for (const ColumnRule *rule : m_unitRules) {
            if (sum && sum->unit.isEmpty() && !sum->isDuration &&
                (rule->field.isEmpty() || rule->field == m_profile.columns[rules[0]].field))
                sum->unit =
                    removeUnstorableCharacters(cell(row, rule).left(maximumUnitCodePoints).toString());
        }
        if (sum && !sum->unit.isEmpty() &&
            meansUnit(sum->unit, m_profile.columns[rules[0]].unit.value_or(QString())))
            sum->unit.clear();
        values += sum;
    }
    return {};
}

std::optional<RowParser::CellError> RowParser::readTexts(const CsvRow &row, const EntryLayout &layout,
                                                         Fields &fields, OmittedNotes omitted) const
{
    constexpr auto invalidText = SkippedRow::Reason::InvalidText;
    if (std::ranges::any_of(layout.group, [](QChar c) { return c.isLetter(); }) &&
        !ParsedDateTime::parse(layout.group))
        fields.set(u"label"_s, fitTrackerName(removeUnstorableCharacters(layout.group)));
    static const Field &noteField = *entryCollection().field(u"note"_s);
    QStringList notes;
    QStringList payees;
    for (const ColumnRule &rule : m_profile.columns) {
        const Field *field = additionalFieldOf(rule.role);
        const bool isNote = isNoteRole(rule.role) || (rule.isOmittedNote && omitted == OmittedNotes::Read);
        if ((!field && !isNote) || cell(row, &rule).isEmpty() ||
            (!rule.group.isEmpty() && rule.group != layout.group))
            continue;
        const QString text = removeUnstorableCharacters(unescapeFormula(cell(row, &rule).toString()));
        if (field) {
            const auto number =
                field->type == Field::Decimal ? parseQuantity(text, m_decimalPoint) : std::nullopt;
            const auto value = number ? Result<FieldValue>(number->value) : parseFieldValue(*field, text);
            const auto reason = field->type == Field::Text ? invalidText : SkippedRow::Reason::InvalidValue;
            if (!value)
                return CellError{reason, &rule};
            fields.set(field->name, *value);
        } else if (const QString note = text.contains(u'\n') ? text : text.simplified();
                   !notes.contains(note)) {
            notes += note;
            const QString joined = notes.join(u" · "_s);
            if (!noteField.check(joined))
                return CellError{invalidText, &rule};
            fields.set(u"note"_s, joined);
        }
        if (rule.role == ColumnRole::Payee) {
            payees += text.simplified();
            fields.set(u"payee"_s, payees.join(u" · "_s));
        }
    }
    return readPaymentColumns(row, fields);
}

std::optional<RowParser::CellError> RowParser::readPaymentColumns(const CsvRow &row, Fields &fields) const
{
    for (const ColumnRule &rule : m_paymentRules) {
        const QStringView text = row.cell(rule.column);
        if (text.isEmpty())
            continue;
        const auto transfer = rule.unit ? parseQuantity(text, m_decimalPoint) : std::nullopt;
        const auto parts = rule.unit
                               ? std::nullopt
                               : parsePartsCell(removeUnstorableCharacters(unescapeFormula(text.toString())));
        if (transfer)
            fields.set(u"values"_s, encodeEntryValues({{transferKey, {transfer->value, *rule.unit}}}));
        else if (parts)
            fields.set(u"parts"_s, Fields(EntryFields{.parts = *parts}).value(u"parts"_s));
        else
            return CellError{SkippedRow::Reason::InvalidValue, &rule};
    }
    return {};
}

} // namespace daybook
