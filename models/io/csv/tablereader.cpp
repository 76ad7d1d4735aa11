#include "models/io/csv/tablereader.h"

#include "models/entry/fieldtext.h"
#include "models/io/csv/runningbalance.h"
#include "models/io/csvformat.h"
#include "sync/core/text.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

using SkipReason = SkippedRow::Reason;

constexpr qsizetype rowsPerProgressReport = 2048;

Decimal withSign(Decimal value, int sign) { return *Decimal::fromThousandths(value.thousandths() * sign); }

bool anyCellHas(const CsvRow &row, std::initializer_list<Term> terms)
{
    return std::ranges::any_of(row.cells, [terms](QStringView cell) { return Phrase(cell).hasAny(terms); });
}

/// Returns true for an account number or a transaction id, but not for a row number.
bool isLongInteger(QStringView text)
{
    return text.size() >= 8 && std::ranges::all_of(text, [](QChar c) { return c.isDigit(); });
}

bool holdsNumbers(ColumnRole role)
{
    using enum ColumnRole;
    return role == Value || role == Debit || role == Credit || role == Balance;
}

} // namespace

TableReader::TableReader(const MappedTable &mapped, const ImportOptions &options, ImportReport &report)
    : m_mapped(mapped),
      m_options(options),
      m_report(report),
      m_decimalPoint(*report.format.decimalPoint),
      m_times(mapped, report.format),
      m_timedColumns(mapped.timedColumns())
{
    m_timedColumns.removeIf([&mapped](int column) { return mapped.roles[column] != ColumnRole::Value; });
    m_result.isDaybookFormat = mapped.isDaybookFormat;
    m_result.hasTrackerNames = mapped.hasTrackerNames;
    m_result.hasTrackerKeys =
        mapped.table.header.contains(exportTimeColumnName) &&
        mapped.table.header.value(mapped.columnOf(ColumnRole::Tracker)) == "category"_L1;
    addMeasurements();
    for (int i = 0; i < mapped.columns.size() && m_result.measurements[m_amount].isMoney; ++i) {
        if (mapped.columns[i].name.phrase.has(Term::Status))
            m_statusColumn = i;
    }
}

std::optional<SourceTable> TableReader::read(const Progress &progress)
{
    const qsizetype count = m_mapped.table.rows.size();
    for (qsizetype i = 0; i < count; ++i) {
        if (i % rowsPerProgressReport == 0 && !progress.report({.fraction = double(i) / double(count)}))
            return std::nullopt;
        readRow(i);
    }
    applyDirections();
    addNotices();
    return std::move(m_result);
}

// --- Measurements ----------------------------------------------------------------------------------------

void TableReader::addMeasurements()
{
    const QList<ColumnRole> &roles = m_mapped.roles;
    QList<SourceMeasurement> &measurements = m_result.measurements;
    if (!m_timedColumns.isEmpty()) {
        measurements +=
            {fieldTitle(u"value"_s), {}, Phrase(u"value"), m_mapped.columns[m_timedColumns.first()].unit};
        m_sources += ValueSource{m_timedColumns.first()};
    } else if (roles.contains(ColumnRole::Debit) || roles.contains(ColumnRole::Credit)) {
        addAmountMeasurement();
    }
    for (int column = 0; column < roles.size() && m_timedColumns.isEmpty(); ++column) {
        if (roles[column] == ColumnRole::Value)
            addColumnMeasurements(column);
    }
    const auto amount = std::ranges::find_if(measurements, &SourceMeasurement::isMoney);
    m_amount = amount == measurements.end() ? 0 : amount - measurements.begin();
    measurements[m_amount].isMoney |=
        roles.contains(ColumnRole::Balance) || roles.contains(ColumnRole::Direction);
    if (measurements[m_amount].unit.isEmpty())
        measurements[m_amount].unit = m_mapped.table.unit;
    if (m_mapped.isDaybookFormat) {
        m_sources.first().unitColumn = m_mapped.columnOf(ColumnRole::Unit);
        return;
    }
    // Scales and monitors write 0 for a value that they did not measure.
    const bool isHealthData = std::ranges::any_of(measurements, [](const SourceMeasurement &measurement) {
        return measurement.phrase.hasAny({Term::Weight, Term::Systolic, Term::Glucose});
    });
    for (qsizetype i = 0; i < measurements.size(); ++i) {
        using enum Term;
        const Phrase &phrase = measurements[i].phrase;
        m_sources[i].skipsZero =
            isHealthData && phrase.hasAny({Weight, Body, Systolic, Diastolic, Pulse, Glucose});
        m_sources[i].unitColumn = unitColumnOf(m_sources[i].column, i == m_amount);
    }
}

void TableReader::addColumnMeasurements(int column)
{
    const ColumnProfile &profile = m_mapped.columns[column];
    const QString &header = m_mapped.table.header[column];
    const bool isUnnamed = profile.name.name.isEmpty();
    SourceMeasurement measurement{isUnnamed ? fieldTitle(u"value"_s)
                                            : removeUnstorableCharacters(profile.name.name),
                                  profile.name.phrase.words(),
                                  isUnnamed ? Phrase(u"value") : profile.name.phrase,
                                  profile.unit,
                                  profile.isMoney(),
                                  profile.fractions > 0};
    ValueSource source{column};
    if (m_mapped.isDaybookFormat) {
        const bool isFurther =
            header.startsWith(valueColumnPrefix) && header.size() > valueColumnPrefix.size();
        const qsizetype position = isFurther ? m_sources.size() : 0;
        m_result.measurements.insert(position,
                                     {measurement.name,
                                      isFurther ? header : QString(),
                                      Phrase(u"value"),
                                      {},
                                      false,
                                      false,
                                      isFurther ? header.sliced(valueColumnPrefix.size()) : QString()});
        m_sources.insert(position, source);
        return;
    }
    if (profile.durations > 0) {
        source.isInMinutes =
            measurement.phrase.words().contains(" pace "_L1) ||
            isSameUnit(profile.name.unit.section(u'/', 0, 0), u"min"_s) ||
            (Phrase(header).words().contains(" mm ss "_L1) && !header.contains("h:"_L1, Qt::CaseInsensitive));
        measurement.unit = !source.isInMinutes           ? QString()
                           : profile.name.unit.isEmpty() ? u"min"_s
                                                         : profile.name.unit;
    }
    const std::array pressureNames = {std::pair(u"systolic", tr("Systolic")),
                                      std::pair(u"diastolic", tr("Diastolic")),
                                      std::pair(u"pulse", tr("Pulse"))};
    const bool isPressure = measurement.phrase.hasAny({Term::Pressure, Term::Systolic}) ||
                            isSameUnit(measurement.unit, u"mmHg"_s);
    for (; source.part < profile.numbersPerCell; ++source.part) {
        SourceMeasurement part = measurement;
        if (profile.numbersPerCell > 1) {
            const auto &[term, name] = pressureNames.at(size_t(source.part));
            part.name = isPressure ? name : u"%1 %2"_s.arg(measurement.name).arg(source.part + 1);
            part.phrase = isPressure ? Phrase(QStringView(term)) : Phrase();
            part.unit = isPressure && source.part == 2 ? QString() : part.unit;
        }
        m_result.measurements += part;
        m_sources += source;
    }
}

void TableReader::addAmountMeasurement()
{
    SourceMeasurement amount{tr("Amount"), {}, Phrase(u"amount"), {}, true};
    ValueSource source{.isDebitAndCredit = true};
    for (const ColumnRole role : {ColumnRole::Credit, ColumnRole::Debit}) {
        if (!m_mapped.roles.contains(role))
            continue;
        source.column = m_mapped.columnOf(role);
        const ColumnProfile &profile = m_mapped.columns[source.column];
        amount.sourceName += profile.name.phrase.words();
        amount.unit = profile.unit.isEmpty() ? amount.unit : profile.unit;
        amount.hasCents |= profile.fractions > 0;
    }
    m_result.measurements += amount;
    m_sources += source;
}

/// Returns the Unit column that follows \p column. The primary measurement can use a more distant column.
int TableReader::unitColumnOf(int column, bool isPrimary) const
{
    const qsizetype next = m_mapped.roles.indexOf(ColumnRole::Unit, column);
    const bool isUnitAdjacent = next == column + 1;
    if (!m_mapped.columns[column].unit.isEmpty() || (!isUnitAdjacent && !isPrimary))
        return -1;
    // A column that directly follows another measurement belongs to that measurement. A currency after a fee
    // also applies to the amount.
    const qsizetype unit = m_mapped.roles.value(column - 1) == ColumnRole::Unit && !isUnitAdjacent
                               ? column - 1
                           : next >= 0 ? next
                                       : m_mapped.roles.indexOf(ColumnRole::Unit);
    const bool isTaken = unit != column + 1 && m_mapped.roles.value(unit - 1) == ColumnRole::Value;
    return isTaken && (!m_result.measurements[m_amount].isMoney || m_mapped.columns[unit - 1].isMoney())
               ? -1
               : int(unit);
}

// --- Rows ------------------------------------------------------------------------------------------------

void TableReader::readRow(qsizetype index)
{
    const CsvTable &table = m_mapped.table;
    const CsvRow &row = *table.rows[index];
    const std::optional<WrittenTime> &time = m_times.writtenTime(index);
    if (const auto reason = time ? std::nullopt : reasonForUndatedRow(row))
        return skip(row, *reason);
    if (time && m_times.isDateHeading(row))
        return;
    const bool isOuterRow =
        !table.datedRows.isEmpty() && (&row == table.datedRows.first() || &row == table.datedRows.last());
    if (isOuterRow && m_result.measurements[m_amount].isMoney && anyCellHas(row, {Term::CarriedBalance}))
        return skip(row, SkipReason::Summary);
    if (isMalformed(row))
        return skip(row, SkipReason::Malformed);
    if (m_statusColumn >= 0 && Phrase(row.cell(m_statusColumn)).has(Term::Failed))
        return skip(row, SkipReason::FailedPayment);
    if (!time) {
        const int dateColumn = m_mapped.columnOf(ColumnRole::Time);
        const auto date = ParsedDateTime::parse(row.cell(dateColumn));
        const bool isDateValid = date && date->date(*m_report.format.dateOrder).isValid();
        return skip(row, SkipReason::InvalidTime,
                    isDateValid ? m_mapped.columnOf(ColumnRole::TimeOfDay) : dateColumn);
    }

    SourceRow source{row.line};
    if (m_mapped.isDaybookFormat) {
        if (row.cell(table.header.indexOf("change"_L1)) == u"deleted")
            return skip(row, SkipReason::ExportedDeletion, m_sources.first().column);
        readExportColumns(row, source);
    }
    if (const auto error = readText(row, source))
        return skip(row, error->reason, error->column);
    source.values.resize(m_sources.size());
    for (const int column : std::as_const(m_timedColumns)) {
        m_sources.first().column = column;
        WrittenTime interval = *time;
        interval.clockTime += *ParsedDateTime::parse(table.header[column])->timeOfDay;
        interval.isDateOnly = false;
        if (const auto error = readValue(row, 0, source.values.first()))
            skip(row, error->reason, error->column);
        else if (source.values.first())
            append(row, interval, source);
    }
    if (!m_timedColumns.isEmpty())
        return;
    for (qsizetype i = 0; i < m_sources.size(); ++i) {
        if (const auto error = readValue(row, i, source.values[i]))
            return skip(row, error->reason, error->column);
    }
    const bool hasValue = std::ranges::any_of(source.values, &std::optional<SourceValue>::has_value);
    // Only an export shows that the user wanted an entry with nothing but a note.
    if (m_mapped.isDaybookFormat && !hasValue &&
        !(source.exportedId && source.textFields.contains(u"note"_s)))
        return skip(row, SkipReason::InvalidValue, m_sources.first().column);
    if (!m_mapped.isDaybookFormat && !hasValue)
        return skip(row, SkipReason::NoValues);
    if (isSubtotal(row, source))
        return skip(row, SkipReason::Summary);
    append(row, *time, std::move(source));
}

/// Returns true if \p row is called a total and has the sum of the rows since the previous total.
bool TableReader::isSubtotal(const CsvRow &row, const SourceRow &source)
{
    const auto value = double(source.values[m_amount].value_or(SourceValue()).number.thousandths());
    const bool isTotal = m_subtotalRows > 1 && value == m_subtotal && !m_mapped.isDaybookFormat &&
                         anyCellHas(row, {Term::Total});
    m_subtotal = isTotal ? 0 : m_subtotal + value;
    m_subtotalRows = isTotal ? 0 : m_subtotalRows + 1;
    return isTotal;
}

/// Returns why \p row, which has no valid time, is no entry. Returns no value if it is a damaged entry.
std::optional<SkipReason> TableReader::reasonForUndatedRow(const CsvRow &row) const
{
    const CsvTable &table = m_mapped.table;
    const QStringView timeCell = row.cell(m_mapped.columnOf(ColumnRole::Time));
    if (const auto time = ParsedDateTime::parse(timeCell);
        time || (!timeCell.isEmpty() && timeCell.front().isDigit() && !isNumberText(timeCell)))
        return std::nullopt;
    const bool isInside =
        !table.datedRows.isEmpty() && &row > table.datedRows.first() && &row < table.datedRows.last();
    const bool hasValue = std::ranges::any_of(m_sources, [&row](const ValueSource &source) {
        return std::ranges::any_of(row.cell(source.column), [](QChar c) { return c.isDigit(); });
    });
    const bool isHeader = std::ranges::equal(row.cells, table.header,
                                             [](QStringView a, QStringView b) { return a.trimmed() == b; });
    if (isHeader || (!hasValue && (!isInside || row.filledCount() == 1)))
        return SkipReason::NotAnEntry;
    if (anyCellHas(row, {Term::Total, Term::Statistic, Term::Balance, Term::CarriedBalance}))
        return SkipReason::Summary;
    // In an unknown language, a total is recognized by its value.
    for (const ValueSource &source :
         !isInside && &row == table.rows.last() ? m_sources : QList<ValueSource>()) {
        const auto valueIn = [&](const CsvRow *other) {
            return parseQuantity(other->cell(source.column), m_decimalPoint)
                .value_or(NumberCell())
                .value.thousandths();
        };
        double remainder = double(valueIn(&row));
        for (const CsvRow *other : table.datedRows)
            remainder -= double(valueIn(other));
        if (remainder == 0 && valueIn(&row) != 0 && table.datedRows.size() > 1)
            return SkipReason::Summary;
    }
    return std::nullopt;
}

/// Returns true if \p row has too many or too few cells, so that a number may be in the wrong column.
bool TableReader::isMalformed(const CsvRow &row) const
{
    const CsvTable &table = m_mapped.table;
    // An unquoted 1,250.00 can also take the place of an omitted note.
    static const QRegularExpression numberWithComma(uR"(\A-?\d{1,3},(\d{3}(\.\d+)?|\d\d)\z)"_s);
    for (const ValueSource &source : m_sources) {
        const int next = source.column + 1;
        if (m_report.format.separator == u',' && !m_mapped.isDaybookFormat &&
            m_mapped.roles.value(next) == ColumnRole::Note && m_mapped.columns[next].numbers > 0 &&
            m_mapped.columns[source.column].fractions > 0 &&
            u"%1,%2"_s.arg(row.cell(source.column), row.cell(next)).contains(numberWithComma))
            return true;
    }
    if (row.cells.size() >= table.header.size() || table.isRagged)
        return table.isTooWide(row);
    const QStringView balance = row.cell(m_mapped.columnOf(ColumnRole::Balance));
    // A row that omits its last cells on purpose does not end in a separator.
    return row.cells.last().isEmpty() ||
           std::any_of(m_mapped.roles.begin() + row.cells.size(), m_mapped.roles.end(), holdsNumbers) ||
           (!balance.isEmpty() && !isNumberText(balance));
}

std::optional<TableReader::CellError> TableReader::readValue(const CsvRow &row, qsizetype measurement,
                                                             std::optional<SourceValue> &value)
{
    const ValueSource &source = m_sources[measurement];
    const ColumnProfile &profile = m_mapped.columns[source.column];
    const CellError invalid{SkipReason::InvalidValue, source.column};
    QStringView text = row.cell(source.column);
    value.reset();
    if (source.isDebitAndCredit) {
        if (const auto error = readAmount(row, value))
            return error;
    } else if (isMissingValue(text)) {
        return std::nullopt;
    } else if (const auto duration =
                   profile.durations > 0 && !m_mapped.isDaybookFormat ? parseDuration(text) : std::nullopt) {
        const bool isShort = text.count(u':') == 1;
        const qint64 millisecondsPerUnit = source.isInMinutes && !isShort ? 60'000 : 3'600'000;
        m_hasShortDurations |= isShort && !source.isInMinutes;
        value = {*Decimal::fromThousandths((duration->count() * 1000 + millisecondsPerUnit / 2) /
                                           millisecondsPerUnit),
                 {},
                 !source.isInMinutes};
    } else {
        if (profile.numbersPerCell > 1) {
            const QList<QStringView> parts = splitNumbers(text);
            if (source.part >= parts.size())
                return parts.isEmpty() ? std::optional(invalid) : std::nullopt;
            text = parts[source.part];
        }
        const auto quantity = readQuantity(text, source.column);
        if (!quantity)
            return invalid;
        // A statement that marks only credits has no sign for debits.
        const bool isUnmarkedDebit =
            profile.creditMarks > 0 && profile.negatives == 0 && !quantity->isMarkedAsCredit;
        value = {withSign(quantity->value, isUnmarkedDebit ? -1 : 1), quantity->unit.toString(), false,
                 isUnmarkedDebit};
        if (quantity->isRounded && !m_roundedLines.endsWith(row.line))
            m_roundedLines += row.line;
    }
    if (value && source.skipsZero && value->number == Decimal()) {
        ++m_skippedZeros;
        value.reset();
    }
    if (!value)
        return std::nullopt;
    QString &usualUnit = m_result.measurements[measurement].unit;
    if (const QStringView cell = row.cell(source.unitColumn);
        value->unit.isEmpty() && !value->isDuration && !isMissingValue(cell))
        value->unit = removeUnstorableCharacters(cell.left(maximumUnitCodePoints).toString());
    if (usualUnit.isEmpty() && measurement != m_amount && source.unitColumn >= 0 &&
        m_mapped.columnOf(ColumnRole::Tracker) < 0)
        usualUnit = value->unit;
    if (value->unit.isEmpty() || isSameUnit(value->unit, usualUnit) ||
        (m_mapped.isDaybookFormat && source.unitColumn < 0))
        value->unit = usualUnit;
    return std::nullopt;
}

std::optional<TableReader::CellError> TableReader::readAmount(const CsvRow &row,
                                                              std::optional<SourceValue> &value)
{
    for (const ColumnRole role : {ColumnRole::Debit, ColumnRole::Credit}) {
        const int column = m_mapped.columnOf(role);
        if (isMissingValue(row.cell(column)))
            continue;
        const auto quantity = readQuantity(row.cell(column), column);
        // Some banks write debits as negative numbers. In other files, a negative debit is a reversal.
        const ColumnProfile &profile = m_mapped.columns[column];
        const bool isUnsignedDebit =
            role == ColumnRole::Debit && profile.negatives * 2 <= profile.numbers - profile.zeros;
        const auto sum =
            !quantity ? Result<Decimal>(Error())
                      : Decimal::fromThousandths((value ? value->number.thousandths() : 0) +
                                                 (isUnsignedDebit ? -1 : 1) * quantity->value.thousandths());
        if (!sum)
            return CellError{SkipReason::InvalidValue, column};
        if (quantity->value != Decimal())
            value = {*sum, quantity->unit.toString()};
        if (quantity->isRounded && !m_roundedLines.endsWith(row.line))
            m_roundedLines += row.line;
    }
    return std::nullopt;
}

std::optional<NumberCell> TableReader::readQuantity(QStringView text, int column)
{
    const auto quantity = parseQuantity(text, m_decimalPoint);
    const bool hasValidUnit =
        quantity && (quantity->unit.isEmpty() || quantity->unit == m_mapped.columns[column].unit ||
                     isUnit(quantity->unit));
    if (!hasValidUnit || m_mapped.isDaybookFormat)
        return hasValidUnit ? quantity : std::nullopt;
    // Among values such as 70,1, the value 70.250 has the wrong decimal separator.
    const ColumnProfile &profile = m_mapped.columns[column];
    const bool isOutlier =
        profile.largestPlainNumber > 0 && !profile.isMoney() && !m_result.measurements[m_amount].isMoney &&
        std::abs(quantity->value.thousandths()) > 500 * profile.largestPlainNumber &&
        text.contains(m_decimalPoint == u'.' ? u',' : u'.') && !text.contains(m_decimalPoint);
    return !isOutlier ? quantity : std::nullopt;
}

std::optional<TableReader::CellError> TableReader::readText(const CsvRow &row, SourceRow &source) const
{
    const bool isLiteral = m_mapped.isDaybookFormat;
    QStringList notes;
    for (int column = 0; column < m_mapped.roles.size(); ++column) {
        const ColumnRole role = m_mapped.roles[column];
        const QStringView cell = isLiteral ? row.cells.value(column) : row.cell(column);
        if (holdsNumbers(role) || role == ColumnRole::Time || role == ColumnRole::TimeOfDay ||
            role == ColumnRole::Zone ||
            (isLiteral ? cell.isEmpty() || role == ColumnRole::Ignored : isMissingValue(cell)))
            continue;
        const QString text = removeUnstorableCharacters(unescapeFormula(cell.toString()));
        // The id includes ignored text too, because a longer export can give a text column another role. The
        // status of a payment changes between exports.
        if (isLiteral || ((!isNumberText(cell) || isLongInteger(cell)) && !ParsedDateTime::parse(cell) &&
                          column != m_statusColumn))
            source.text += text + u'\n';
        if (role == ColumnRole::Note && !notes.contains(text)) {
            notes += isLiteral || text.contains(u'\n') ? text : text.simplified();
            if (!checkText(notes.join(u" · "_s), maximumNoteCodePoints, "note"))
                return CellError{SkipReason::InvalidText, column};
        } else if (role == ColumnRole::Tracker) {
            source.series = text;
            if (!checkText(text, maxTrackerKeyCodePoints, "category"))
                return CellError{SkipReason::InvalidText, column};
        } else if (const Field *field = additionalFieldOf(role)) {
            const auto number =
                field->type == Field::Decimal ? parseQuantity(text, m_decimalPoint) : std::nullopt;
            const auto value = number ? Result<FieldValue>(number->value) : parseFieldValue(*field, text);
            if (!value)
                return CellError{
                    field->type == Field::Text ? SkipReason::InvalidText : SkipReason::InvalidValue, column};
            source.textFields.set(field->name, *value);
        }
    }
    source.textFields.set(u"note"_s, notes.join(u" · "_s));
    return std::nullopt;
}

void TableReader::readExportColumns(const CsvRow &row, SourceRow &source) const
{
    const auto cell = [&](QLatin1StringView name) { return row.cell(m_mapped.table.header.indexOf(name)); };
    source.exportedId = RecordId::fromString(cell(entryIdColumnName));
    if (source.exportedId && cell("change"_L1) == u"changed")
        source.baseVersion = cell("version"_L1).toLongLong();
}

void TableReader::append(const CsvRow &row, const WrittenTime &time, SourceRow source)
{
    // Rows for different measurements can have the same time without being in the repeated hour.
    QString series = source.series;
    for (const auto &value : std::as_const(source.values))
        series += value ? u'1' : u'0';
    const auto recordedAt = m_times.resolve(time, row, series);
    if (!recordedAt)
        return skip(row, SkipReason::InvalidTime, m_mapped.columnOf(ColumnRole::Time));
    if (time.utcOffset.value_or(std::chrono::minutes()).count() !=
        0) // Distinguishes the times in a repeated hour.
        source.text += QString::number(time.utcOffset->count());
    source.clockTime = time.clockTime;
    source.recordedAt = *recordedAt;
    m_result.rows += std::move(source);
    m_sourceRows += &row;
    if (row.hasUnmatchedQuote)
        m_unmatchedQuoteLines += row.line;
}

/// Gives unsigned amounts the sign that the Direction column or the balance shows.
void TableReader::applyDirections()
{
    const int directionColumn = m_mapped.columnOf(ColumnRole::Direction);
    const int balanceColumn = m_mapped.columnOf(ColumnRole::Balance);
    const ColumnProfile &profile = m_mapped.columns[m_sources[m_amount].column];
    const bool isSigned =
        m_sources[m_amount].isDebitAndCredit || profile.negatives > 0 || profile.creditMarks > 0;
    if (directionColumn < 0 && (isSigned || balanceColumn < 0))
        return;
    QList<SourceRow> &rows = m_result.rows;
    QList<BalanceRow> balanceRows;
    for (qsizetype i = 0; i < rows.size(); ++i) {
        const auto &amount = rows[i].values[m_amount];
        const auto balance = parseQuantity(m_sourceRows[i]->cell(balanceColumn), m_decimalPoint);
        balanceRows += {amount ? std::optional(amount->number) : std::nullopt,
                        balance ? std::optional(balance->value) : std::nullopt};
    }
    QList<int> signs = signsFromBalance(balanceRows, m_times.isNewestFirst());
    if (directionColumn < 0 && !signs.contains(-1))
        return;
    if (directionColumn < 0 && !signs.contains(1))
        signs.fill(-1);

    // The user's choice applies first, then the meaning of the word, then the balance.
    QMap<QStringView, QSet<int>> observedSigns;
    for (qsizetype i = 0; i < rows.size() && directionColumn >= 0; ++i)
        observedSigns[m_sourceRows[i]->cell(directionColumn)] += signs.value(i);
    QMap<QStringView, int> textSigns;
    for (auto [text, observed] : observedSigns.asKeyValueRange()) {
        observed.remove(0);
        // If the user has explained one of two texts, the other has the opposite meaning.
        const QStringView other =
            text == observedSigns.firstKey() ? observedSigns.lastKey() : observedSigns.firstKey();
        const int opposite = observedSigns.size() == 2 ? -m_options.directions.value(other.toString()) : 0;
        int &sign = textSigns[text];
        for (const int candidate : {m_options.directions.value(text.toString()), directionOf(text),
                                    observed.size() == 1 ? *observed.begin() : 0, opposite})
            sign = sign != 0 ? sign : candidate;
        if (sign == 0 && observed.isEmpty() && !text.isEmpty() && !m_report.question)
            m_report.question = {
                ImportQuestion::Topic::Direction,
                tr("It is unknown whether “%1” in the column “%2” means outgoing or incoming money.")
                    .arg(text, m_mapped.titleOf(directionColumn)),
                {m_mapped.index, directionColumn},
                {text.toString()}};
    }
    if (m_report.question)
        return;
    QList<SourceRow> signedRows;
    for (qsizetype i = 0; i < rows.size(); ++i) {
        std::optional<SourceValue> &amount = rows[i].values[m_amount];
        const int textSign = textSigns.value(m_sourceRows[i]->cell(directionColumn));
        const int sign = textSign != 0 ? textSign : signs.value(i);
        if (amount && sign == 0) {
            skip(*m_sourceRows[i], SkipReason::UnknownDirection);
            continue;
        }
        if (amount && amount->number > Decimal() && sign < 0) {
            amount->number = withSign(amount->number, sign);
            amount->isNegated = true;
        }
        signedRows += std::move(rows[i]);
    }
    rows = signedRows;
}

void TableReader::addNotices()
{
    QStringList ignored;
    QStringList zero;
    for (int i = 0; i < m_mapped.columns.size() && !m_mapped.isDaybookFormat; ++i) {
        const ColumnProfile &column = m_mapped.columns[i];
        if (column.filled > 0 &&
            (m_mapped.roles[i] == ColumnRole::Ignored || m_mapped.roles[i] == ColumnRole::Balance))
            (column.zeros == column.filled ? zero : ignored) += m_mapped.table.header[i].isEmpty()
                                                                    ? tr("column %1").arg(i + 1)
                                                                    : u"“%1”"_s.arg(m_mapped.table.header[i]);
    }
    QStringList &notices = m_report.notices;
    if (!ignored.isEmpty())
        notices += tr("These columns are not imported: %1.").arg(ignored.join(", "_L1));
    if (!zero.isEmpty())
        notices += tr("These columns contain only zeros and are not imported: %1.").arg(zero.join(", "_L1));
    if (m_skippedZeros > 0)
        notices +=
            tr("A body measurement of 0 means “not measured”. Values left out: %L1.").arg(m_skippedZeros);
    if (!m_roundedLines.isEmpty())
        notices += tr("Values are rounded to three decimal places, first in line %1. Rows affected: %L2.")
                       .arg(m_roundedLines.first())
                       .arg(m_roundedLines.size());
    if (!m_unmatchedQuoteLines.isEmpty())
        notices += tr("An unmatched quotation mark is read as text, first in line %1. Rows affected: %L2.")
                       .arg(m_unmatchedQuoteLines.first())
                       .arg(m_unmatchedQuoteLines.size());
    const auto positives = std::ranges::count_if(m_result.rows, [this](const SourceRow &row) {
        return row.values[m_amount] && row.values[m_amount]->number > Decimal();
    });
    const bool hasDirection =
        m_sources[m_amount].isDebitAndCredit || m_mapped.columnOf(ColumnRole::Direction) >= 0;
    if (m_amount == 0 && m_result.measurements[m_amount].isMoney && !hasDirection &&
        !m_options.invertsSigns && positives * 2 > m_result.rows.size())
        notices += tr("Most amounts are positive, and no column shows whether they are payments or income. "
                      "Reverse the signs if necessary.");
    if (m_times.hasAmbiguousZone())
        notices += tr("CST, CDT and IST name several time zones and are ignored. Set the time zone if the "
                      "times are not local.");
    if (m_hasShortDurations)
        notices += tr("Durations such as 7:30 are read as hours and minutes.");
    if (const int zone = m_mapped.columnOf(ColumnRole::Zone); m_times.hasUsedZoneColumn())
        notices += tr("The times are read as clock times in the zone of the column “%1”. If the application "
                      "writes UTC, set the time zone to UTC.")
                       .arg(m_mapped.titleOf(zone));
    if (m_times.hasConvertedUtc())
        notices += tr("Times in UTC are converted to local time.");
}

/// Reports \p row. The excerpt is the cell in \p column, or the whole row.
void TableReader::skip(const CsvRow &row, SkipReason reason, int column)
{
    if (column < 0)
        m_report.skip({row.line, reason, row.excerpt(*m_report.format.separator)});
    else
        m_report.skip({row.line, reason, row.cell(column).toString(), m_mapped.table.header[column]});
}

} // namespace daybook
