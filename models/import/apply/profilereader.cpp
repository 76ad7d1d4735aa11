#include "models/import/apply/profilereader.h"

#include "models/import/apply/runningbalance.h"
#include "models/import/parsers/numberparser.h"
#include "models/import/parsers/unitspelling.h"
#include "models/import/read/importsource.h"
#include "models/units/unit.h"
#include "sync/internal/text.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

using SkipReason = SkippedRow::Reason;

constexpr qint32 rowsPerProgressReport = 2048;

bool hasDigit(QStringView text)
{
    return std::ranges::any_of(text, [](QChar c) { return c.isDigit(); });
}

bool hasAnyValue(const CellValues &values)
{
    return std::ranges::any_of(values, &std::optional<CellValue>::has_value);
}

/// Returns the change that gives \p word the whole \p number, or no value.
ImportOptions wordChange(ColumnIndex column, const QString &word, std::optional<qint64> number)
{
    const auto meaning = number ? std::optional(*Decimal::fromThousandths(*number * 1000)) : std::nullopt;
    return columnChange(column, {.words = {{word, meaning}}});
}

ImportProfile identityProfileOf(ImportProfile profile)
{
    profile.columns = profile.identity;
    profile.hasDayFractions = false;
    return profile;
}

RowEntry entryAt(const RowTime &time, qint32 row)
{
    return {.instant = time.recordedAt.instant,
            .row = row,
            .utcOffset = qint16(time.recordedAt.utcOffset.count()),
            .writtenOffset = qint16(time.writtenOffset.count()),
            .isOffsetWritten = time.isOffsetWritten,
            .hasTimeOfDay = time.hasTimeOfDay};
}

QSet<int> columnsOf(const ImportProfile &profile, const EntryLayout &layout)
{
    QSet<int> columns;
    for (const QList<int> &rules : layout.fields) {
        for (const int rule : rules)
            columns += profile.columns[rule].column;
    }
    return columns;
}

/// Returns the unit at the end of a name such as `Export (kWh)`, and removes it from \p name.
QString takeUnit(QString &name)
{
    static const QRegularExpression pattern(uR"(\A(.+?)\s*[(\[]([^()]+)[)\]]\z)"_s);
    const QRegularExpressionMatch match = pattern.match(name);
    if (!isUnit(match.capturedView(2)))
        return {};
    name = match.captured(1);
    return match.captured(2);
}

/// Returns \p value as a duration. Without a \p unit, it is in hours. Returns 0 if \p unit is not a time, or
/// if \p value is negative or longer than a day.
Milliseconds lengthWithinDay(const CellValue &value, const QString &unit)
{
    std::optional<Milliseconds> length = value.exactDuration;
    if (const auto toSeconds = conversionBetween(unit.isEmpty() ? u"h"_s : unit, u"s"_s);
        toSeconds && !length)
        length = std::chrono::seconds((*toSeconds)(Rational(value.number)).toString(0).toInt());
    return length && length->count() > 0 && *length <= std::chrono::days(1) ? *length : Milliseconds(0);
}

} // namespace

void SeriesField::add(const Sample &sample)
{
    const auto &[time, value] = sample;
    if (count++ == 0) {
        earliest = latest = previous = sample;
        minimum = maximum = value;
    }
    if (previous.first != time && previous.second != value) {
        const bool isRise = (previous.first < time) == (previous.second < value);
        if (isRise) {
            ++rises;
            riseSum += double(std::abs(value - previous.second));
        } else {
            ++falls;
        }
    }
    previous = sample;
    earliest = std::min(earliest, sample);
    latest = std::max(latest, sample);
    minimum = std::min(minimum, value);
    maximum = std::max(maximum, value);
    if (value < 0) {
        ++negativeCount;
        negativeSum += double(value);
    } else {
        positiveSum += double(value);
    }
}

/// A few values must be large and close together. A rare fall can be a new meter or a typing error.
bool SeriesField::canBeMeter() const
{
    constexpr qint64 minRisesPerFall = 10;
    constexpr qint64 minConclusiveRises = 8;
    constexpr qint64 minLargeValue = 100'000; // in thousandths
    const bool isLargeAndClose = minimum >= minLargeValue && maximum < minimum * 2;
    return rises >= falls * minRisesPerFall && (rises >= minConclusiveRises || isLargeAndClose);
}

EntryTime RowEntry::recordedAt() const
{
    const EntryTime time(OffsetDateTime{instant, std::chrono::minutes(utcOffset)});
    return hasTimeOfDay ? time : EntryTime(time.date());
}

Instant RowEntry::identityTime() const
{
    // The ids of stored entries contain this constant, so it must not change.
    constexpr Milliseconds offsetOfDate = std::chrono::days(1) - Milliseconds(2);
    if (!hasTimeOfDay)
        return std::chrono::floor<std::chrono::days>(clockTime()) + offsetOfDate;
    // Apple Health writes each time with the offset that applies on the day of the export.
    return isOffsetWritten ? instant : clockTime();
}

ProfileReader::ProfileReader(const Table &table, int index, ImportProfile profile)
    : m_table(table),
      m_index(index),
      m_profile(std::move(profile)),
      m_parser(table, m_profile),
      m_identityProfile(identityProfileOf(m_profile)),
      m_identityParser(table, m_identityProfile)
{
    for (const EntryLayout &layout : m_parser.layouts())
        m_times.emplace_back(m_profile, layout.group);
}

Result<void> ProfileReader::read(ImportReport &report, bool skipsMismatches, const Progress &progress)
{
    m_report = &report;
    m_entries.reserve(m_table.rowCount());
    for (qint32 i = 0; i < m_table.rowCount(); ++i) {
        if (i % rowsPerProgressReport == 0)
            TRY(progress.report({.fraction = double(i) / double(m_table.rowCount())}));
        readRow(i);
    }
    if (const ColumnRule *rule = m_profile.find(ColumnRole::Direction); rule && m_refundExcess > 0)
        report.ask({ImportQuestion::Topic::Direction,
                    tr("Most payments are negative already, so the column “%1” would reverse them.")
                        .arg(m_table.titleOf(rule->column)),
                    {{tr("Use Column as Note"), roleChange({{{m_index, rule->column}, ColumnRole::Note}})}},
                    m_index});
    resolveRepeatedHours();
    rejectMisplacedSeparators();
    applyBalance(skipsMismatches);
    m_entries.removeIf([this](const RowEntry &entry) { return m_rejectedRows.contains(entry.row); });
    moveToEnds();
    summarize();
    findSharedIds();
    prepareIdentity();

    QStringList &notices = report.notices;
    if (!m_roundedLines.isEmpty())
        notices += tr("Values are rounded to three decimal places, first in line %1. Rows affected: %L2.")
                       .arg(m_roundedLines.first())
                       .arg(m_roundedLines.size());
    if (!m_unmatchedQuoteLines.isEmpty())
        notices += tr("An unmatched quotation mark is read as text, first in line %1. Rows affected: %L2.")
                       .arg(m_unmatchedQuoteLines.first())
                       .arg(m_unmatchedQuoteLines.size());
    for (const TimeReader &times : m_times) {
        const QString zone = times.unclearZone().toString();
        if (zone.isEmpty())
            continue;
        ImportQuestion question{
            ImportQuestion::Topic::Zone, tr("Which time zone does “%1” stand for?").arg(zone), {}, m_index};
        for (const QStringList names = zonesAbbreviatedAs(zone); const QString &name : names)
            question.answers.append({name, {.format = {.zones = {{zone, name}}}}});
        report.ask(question);
    }
    if (std::ranges::any_of(m_times, &TimeReader::hasPassedMidnight))
        notices += tr("A time after midnight that follows an evening is read as the next day.");
    if (std::ranges::any_of(m_times, &TimeReader::hasConvertedUtc))
        notices += tr("Times in UTC are converted to local time.");
    return {};
}

void ProfileReader::readRow(qint32 index)
{
    const CsvRow row = m_table.row(index);
    // Each reader must see each row, because a later row can inherit its date.
    QVarLengthArray<std::optional<RowTime>, 4> times;
    for (TimeReader &reader : m_times)
        times += reader.read(row);
    if (const auto reason = m_parser.filter(row))
        return skip(row, *reason);
    if (times.first() && row.filledCount() == 1 && m_profile.inheritsDate) // A heading for the next rows.
        return;
    if (!times.first() && !isEntry(row, index, m_times.front()))
        return skip(row, SkipReason::NotAnEntry);
    if (m_parser.isMalformed(row))
        return skip(row, SkipReason::Malformed);

    QVarLengthArray<CellValues, 2> values(times.size());
    Fields firstTexts; // An invalid text is reported below.
    const auto lacksValues = [&](const EntryLayout &layout) {
        return !m_parser.readValues(row, layout, values[0]) && !hasAnyValue(values[0]);
    };
    const bool canBeNote = m_profile.importsNotes || (m_profile.keepsLoneNotes && times.first() &&
                                                      std::ranges::all_of(m_parser.layouts(), lacksValues));
    const bool hasNote =
        canBeNote && (m_parser.readTexts(row, m_parser.layouts().first(), firstTexts) ||
                      !firstTexts.get<QString>(u"note"_s).isEmpty() || firstTexts.contains(u"values"_s));
    const auto isFilled = [&](qsizetype i) { return hasAnyValue(values[i]) || (i == 0 && hasNote); };
    for (qsizetype i = 0; i < times.size(); ++i) {
        const EntryLayout &layout = m_parser.layouts()[i];
        Fields texts;
        auto error = m_parser.readValues(row, layout, values[i]);
        if (!times[i] && (error || isFilled(i)))
            return skip(row, SkipReason::InvalidTime, m_times[size_t(i)].invalidColumn());
        if (!error && isFilled(i))
            error = m_parser.readTexts(row, layout, texts);
        if (error && error->rule->hasWords && !hasDigit(row.cell(error->rule->column)))
            askForWord(row, *error->rule);
        if (error && isValueRole(error->rule->role) && !m_profile.mixesDecimalPoints.has_value())
            askAboutDecimalPoint(row.cell(error->rule->column), row.line);
        if (error)
            return skip(row, error->reason, error->rule->column);
    }
    if (!hasNote && std::ranges::none_of(values, hasAnyValue)) {
        const int column = m_times.front().dateColumn();
        if (!times.first() && hasDigit(row.cell(column)))
            return skip(row, SkipReason::InvalidTime, column);
        return skip(row, SkipReason::NoValues);
    }
    const std::optional<CellValue> &amount = values[0][0];
    const std::optional<bool> isNegated = amount ? isOutgoing(row, *amount) : false;
    for (qsizetype i = 0; i < times.size() && isNegated.has_value(); ++i) {
        if (!isFilled(i))
            continue;
        const RowTime &time = *times[i];
        RowEntry &entry = m_entries.emplaceBack(entryAt(time, index));
        entry.series = seriesFor(row, m_parser.layouts()[i], values[i]);
        if (i == 0 && m_profile.importsNotes &&
            firstTexts.get<QString>(u"note"_s).toUcs4().size() > maximumNoteCodePoints)
            m_series[entry.series].hasLongNotes = true;
        entry.layout = qint16(i);
        entry.isNegated = i == 0 && *isNegated;
        if (time.laterTime) {
            // Rows for different measurements can have the same time without being in different hours.
            QString key =
                u"%1 %2 "_s.arg(m_entries.last().series).arg(EntryTime(time.recordedAt).date().toJulianDay());
            for (const auto &value : std::as_const(values[i]))
                key += value ? u'1' : u'0';
            m_repeatedHours[key].emplaceBack(m_entries.size() - 1, *time.laterTime);
        }
    }
    if (row.hasUnmatchedQuote)
        m_unmatchedQuoteLines += row.line;
}

/// Distinguishes an entry without a valid time from a comment and from a repeated header.
bool ProfileReader::isEntry(const CsvRow &row, qsizetype index, const TimeReader &times) const
{
    if (std::ranges::equal(row.cells, m_table.header,
                           [](QStringView a, QStringView b) { return a.trimmed() == b; }))
        return false;
    const QStringView date = row.cell(times.dateColumn());
    const bool isAmongEntries = m_table.isBetweenDatedRows(index) && row.filledCount() > 1;
    return (hasDigit(date.left(1)) && !isNumberText(date)) || ParsedDateTime::parse(date) ||
           std::ranges::any_of(m_profile.columns, [&](const ColumnRule &rule) {
               const QStringView cell = row.cell(rule.column);
               return isValueRole(rule.role) && (hasDigit(cell) || (isAmongEntries && !cell.isEmpty()));
           });
}

/// Returns true if \p amount must be negated. Returns no value after skipping \p row.
std::optional<bool> ProfileReader::isOutgoing(const CsvRow &row, const CellValue &amount)
{
    const ColumnRule *rule = m_profile.find(ColumnRole::Direction);
    if (!rule)
        return m_profile.signs == ImportProfile::Signs::CreditMarks && !amount.isMarkedAsCredit &&
               amount.number > Decimal();
    const QString word = row.cell(rule->column).toString();
    const std::optional<Decimal> sign = rule->words.value(word);
    const ColumnIndex column{m_index, rule->column};
    if (!rule->words.contains(word))
        m_report->ask({ImportQuestion::Topic::Direction,
                       tr("It is unknown whether “%1” in the column “%2” means outgoing or incoming money.")
                           .arg(word, m_table.titleOf(rule->column)),
                       {{tr("Money Out"), wordChange(column, word, -1)},
                        {tr("Money In"), wordChange(column, word, 1)},
                        {tr("Skip These Rows"), wordChange(column, word, {})},
                        {tr("Use Column as Note"), roleChange({{column, ColumnRole::Note}})}},
                       m_index});
    if (!sign) {
        skip(row, SkipReason::Filtered);
        return {};
    }
    // A negative payment is a refund.
    if (*sign <= Decimal())
        m_refundExcess += amount.number < Decimal() ? 1 : -1;
    return *sign < Decimal() || amount.number < Decimal();
}

void ProfileReader::askForWord(const CsvRow &row, const ColumnRule &rule)
{
    const QString word = row.cell(rule.column).toString();
    ImportQuestion question{
        ImportQuestion::Topic::Word,
        tr("Which number does “%1” in the column “%2” stand for?").arg(word, m_table.titleOf(rule.column)),
        {},
        m_index};
    const ColumnIndex column{m_index, rule.column};
    TrackerField field;
    field.setFormat(rule.format);
    qsizetype lowest = 0;
    qsizetype highest = 5;
    if (field.type == FieldType::Rating) {
        lowest = 1;
        highest = field.ratingWords.size();
    } else if (field.type == FieldType::CheckMark) {
        highest = 1;
    }
    for (qsizetype number = lowest; number <= highest; ++number)
        question.answers.append({QString::number(number), wordChange(column, word, number)});
    question.answers.append({tr("No Value"), wordChange(column, word, {})});
    m_report->ask(question);
}

/// Values in different units never share a series.
qint32 ProfileReader::seriesFor(const CsvRow &row, const EntryLayout &layout, const CellValues &values)
{
    QString tracker = textOf(row, ColumnRole::Tracker);
    QString key = layout.series + u'\n' + tracker;
    for (qsizetype i = 0; i < values.size(); ++i) {
        if (values[i] && !values[i]->unit.isEmpty())
            key += u'\n' + QString::number(i) + u' ' + values[i]->unit;
    }
    if (const auto known = m_seriesIndexes.constFind(key); known != m_seriesIndexes.cend())
        return *known;
    static const QRegularExpression folderAndSuffix(uR"(\A.*/|\.\w{2,4}\z)"_s);
    const QList<int> rules = m_parser.fieldRules(layout.series);
    // The names of Daybook's own trackers can end in a unit too, but their columns state the units.
    const bool lacksUnit =
        rules.size() == 1 && m_profile.columns[rules[0]].unit.value_or(QString()).isEmpty();
    const QString unitOfSeries = lacksUnit ? takeUnit(tracker) : QString();
    QString name = layout.series;
    name.replace(tablePlaceholder, QString(m_table.name).remove(folderAndSuffix))
        .replace(trackerPlaceholder, tracker);
    SourceSeries series{fitTrackerName(removeUnstorableCharacters(name.remove(" ()"_L1)).simplified()),
                        layout.series.contains(trackerPlaceholder)};
    for (const int rule : rules) {
        const auto &value = values[series.fields.size()];
        QString unit = lacksUnit ? unitOfSeries : m_profile.columns[rule].unit.value_or(QString());
        if (value && !value->unit.isEmpty())
            unit = value->unit;
        series.fields.append({rule, standardUnit(unit)});
    }
    m_series += series;
    return m_seriesIndexes[key] = qint32(m_series.size() - 1);
}

/// Chooses between the two instants of a clock time on the day on which daylight saving time ends.
void ProfileReader::resolveRepeatedHours()
{
    for (auto entries : std::as_const(m_repeatedHours)) {
        // Returns the sign of the step from the hour to the nearest other row of the series, or 0.
        const auto stepTo = [&](qsizetype index, qsizetype step) {
            const RowEntry inside = m_entries.at(index);
            for (index += step; index >= 0 && index < m_entries.size(); index += step) {
                const auto distance = m_entries.at(index).clockTime() - inside.clockTime();
                if (m_entries.at(index).series == inside.series && distance.count() != 0)
                    return distance.count() > 0 ? 1 : -1;
            }
            return 0;
        };
        const int before = stepTo(entries.first().first, -1);
        const int after = stepTo(entries.last().first, 1);
        if (after < before)
            std::ranges::reverse(entries);
        const auto turn = std::ranges::adjacent_find(entries, [this](const auto &a, const auto &b) {
            return m_entries.at(b.first).instant <= m_entries.at(a.first).instant;
        });
        // Without a step back, the rows may be from either hour, unless the table covers both.
        const bool stepsBack = turn != entries.end();
        const bool coversBothHours = before != 0 && after != 0;
        const bool isKnown = coversBothHours || (stepsBack && (before != 0 || after != 0));
        for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
            RowEntry &resolved = m_entries[entry->first];
            if (!isKnown) {
                reject(resolved.row, SkipReason::AmbiguousTime, m_times.front().invalidColumn());
            } else if (entry > turn) {
                resolved.instant = entry->second.instant;
                resolved.utcOffset = resolved.writtenOffset = qint16(entry->second.utcOffset.count());
            }
        }
    }
}

/// Rejects `70.250` among values such as `70,1`, and a `1,250.00` that has spread into the note.
void ProfileReader::rejectMisplacedSeparators()
{
    static const QRegularExpression splitNumber(uR"(\A-?\d{1,3},(\d{3}(\.\d+)?|\d\d)\z)"_s);
    const QChar point = m_profile.format.decimalPoint.value_or(u'.');
    const QChar groupSeparator = point == u'.' ? u',' : u'.';
    // A decimal point that is read as a group separator multiplies the number by 1,000.
    constexpr qint64 maxPlausibleRatio = 500;
    const QList<ColumnRole> roles = m_profile.roles(m_table.header.size());
    struct Evidence
    {
        bool hasFractions = false;
        qint64 largest = 0; ///< of the numbers with a decimal point
        QList<std::pair<qint32, qint64>> grouped;
        QList<qint32> split;
    };
    QList<Evidence> columns(roles.size());
    for (qsizetype i = 0; i < m_entries.size(); ++i) {
        const qint32 index = m_entries.at(i).row;
        if (i > 0 && m_entries.at(i - 1).row == index)
            continue;
        const CsvRow row = m_table.row(index);
        for (int column = 0; column < std::min(roles.size(), row.cells.size()); ++column) {
            if (roles[column] != ColumnRole::Value)
                continue;
            const QStringView cell = row.cell(column);
            const auto size = [&] {
                return std::abs(parseQuantity(cell, point).value_or(NumberCell()).value.thousandths());
            };
            Evidence &evidence = columns[column];
            evidence.hasFractions |= cell.contains(point);
            if (cell.contains(point))
                evidence.largest = std::max(evidence.largest, size());
            else if (cell.contains(groupSeparator))
                evidence.grouped.emplaceBack(index, size());
            else if (m_table.separator == u',' && isNoteRole(roles.value(column + 1)) && hasDigit(cell) &&
                     u"%1,%2"_s.arg(cell, row.cell(column + 1)).contains(splitNumber))
                evidence.split += index;
        }
    }
    for (const ColumnRule &rule : m_profile.columns) {
        const Evidence &evidence = columns.at(rule.column);
        if (evidence.hasFractions) {
            for (const qint32 row : evidence.split)
                reject(row, SkipReason::Malformed, -1);
        }
        for (const auto &[row, size] : evidence.grouped) {
            const bool isTooLarge = evidence.largest > 0 && size > maxPlausibleRatio * evidence.largest;
            if (isTooLarge && rule.kind != TrackerKind::Amount)
                reject(row, SkipReason::InvalidValue, rule.column);
        }
    }
}

/// Asks if the invalid \p cell is a number with the other decimal separator.
void ProfileReader::askAboutDecimalPoint(QStringView cell, qint64 line)
{
    if (m_parser.parseWithOtherPoint(cell))
        m_report->ask({ImportQuestion::Topic::DecimalPoint,
                       tr("The number “%1” in line %2 has another decimal separator than most of the file.")
                           .arg(cell, QString::number(line)),
                       {{tr("Read Both Separators"), {.mixesDecimalPoints = true}},
                        {tr("Skip These Rows"), {.mixesDecimalPoints = false}}},
                       m_index});
}

/// Takes the signs of the first value from the balance, or verifies the amounts against it.
void ProfileReader::applyBalance(bool skipsMismatches)
{
    const ColumnRule *rule = m_profile.find(ColumnRole::Balance);
    if (!rule)
        return;
    // Each currency and account has its own balance. Skipped rows have changed it too.
    QMap<QString, std::pair<QList<BalanceRow>, QList<RowEntry *>>> accounts;
    auto entry = m_entries.begin();
    for (qint32 index = 0; index < m_table.rowCount(); ++index) {
        const CsvRow row = m_table.row(index);
        entry = std::find_if(entry, m_entries.end(),
                             [index](const RowEntry &other) { return other.row >= index; });
        const bool isEntry = entry != m_entries.end() && entry->row == index && entry->layout == 0;
        const auto amount = isEntry ? valuesOf(*entry, row).first() : std::nullopt;
        const auto balance =
            parseQuantity(row.cell(rule->column), m_profile.format.decimalPoint.value_or(u'.'));
        if (!amount && !balance)
            continue;
        auto &[rows, entries] = accounts[textOf(row, ColumnRole::Unit) + textOf(row, ColumnRole::Account)];
        BalanceRow &added = rows.emplaceBack();
        if (amount)
            added.amount = amount->number;
        if (balance)
            added.balance = balance->value;
        entries += amount ? &*entry : nullptr;
    }
    const bool isNewestFirst = m_entries.size() > 1 && m_entries.first().instant > m_entries.last().instant;
    for (const auto &[rows, entries] : std::as_const(accounts)) {
        if (m_profile.signs == ImportProfile::Signs::Balance) {
            const QList<int> signs = signsFromBalance(rows, isNewestFirst);
            for (qsizetype i = 0; i < rows.size(); ++i) {
                if (entries[i] && signs.value(i) == 0)
                    reject(entries[i]->row, SkipReason::UnknownDirection, -1);
                else if (entries[i])
                    entries[i]->isNegated = (signs[i] < 0) != (rows[i].amount < Decimal());
            }
            continue;
        }
        const QList<qsizetype> mismatches = findBalanceMismatches(rows, isNewestFirst);
        if (mismatches.isEmpty())
            continue;
        if (skipsMismatches) {
            for (const qsizetype i : mismatches)
                reject(entries[i]->row, SkipReason::BalanceMismatch, -1);
            continue;
        }
        askAboutBalance(rows, entries, isNewestFirst);
    }
}

/// Offers each unselected column that explains some mismatches in \p rows as a fee. \p entries has the entry
/// of each row with an amount.
void ProfileReader::askAboutBalance(const QList<BalanceRow> &rows, const QList<RowEntry *> &entries,
                                    bool isNewestFirst)
{
    const QList<qsizetype> mismatches = findBalanceMismatches(rows, isNewestFirst);
    const CsvRow row = m_table.row(entries[mismatches.first()]->row);
    ImportQuestion question{
        ImportQuestion::Topic::Balance,
        tr("The amount in line %1 does not match the change of the balance: “%2”. Either the amount "
           "is wrong, or the file omits rows. Rows affected: %L3.")
            .arg(QString::number(row.line), row.excerpt(m_table.separator))
            .arg(mismatches.size()),
        {},
        m_index};
    const auto indexOf = [this](const ColumnRule &rule) { return ColumnIndex{m_index, rule.column}; };
    const ColumnRule &amount = *std::ranges::find_if(m_profile.columns, isValueRole, &ColumnRule::role);
    const bool isSigned = amount.role == ColumnRole::Value && !m_profile.find(ColumnRole::Direction);
    const QChar point = m_profile.format.decimalPoint.value_or(u'.');
    for (const ColumnRule &rule : m_profile.columns) {
        if (!isSigned || rule.role != ColumnRole::Ignored || !parseQuantity(row.cell(rule.column), point))
            continue;
        QList<BalanceRow> charged = rows;
        for (qsizetype i = 0; i < rows.size(); ++i) {
            const auto fee = entries[i] ? parseQuantity(m_table.row(entries[i]->row).cell(rule.column), point)
                                        : std::nullopt;
            const std::optional<Decimal> &gross = rows[i].amount;
            if (!fee || !gross)
                continue;
            if (const auto net =
                    Decimal::fromThousandths(gross->thousandths() - std::abs(fee->value.thousandths())))
                charged[i].amount = *net;
        }
        if (findBalanceMismatches(charged, isNewestFirst).size() < mismatches.size())
            question.answers.append(
                {tr("Subtract “%1”").arg(m_table.titleOf(rule.column)),
                 roleChange({{indexOf(amount), ColumnRole::Credit}, {indexOf(rule), ColumnRole::Debit}})});
    }
    question.answers.append({tr("Skip These Rows"), {.overruledChecks = ImportOptions::Balance}});
    question.answers.append(
        {tr("Ignore the Balance"),
         roleChange({{indexOf(*m_profile.find(ColumnRole::Balance)), ColumnRole::Ignored}})});
    m_report->ask(question);
}

/// Gives each entry the end of the duration that the rule for the time names. The ids keep the written time.
void ProfileReader::moveToEnds()
{
    const ColumnRule *time = m_profile.find(ColumnRole::Time);
    if (!time || time->field.isEmpty())
        return;
    for (RowEntry &entry : m_entries) {
        const QList<SeriesField> &fields = m_series.at(entry.series).fields;
        const CellValues values = valuesOf(entry, m_table.row(entry.row));
        for (qsizetype i = 0; i < values.size() && entry.hasTimeOfDay; ++i) {
            if (!values[i] || m_profile.columns[fields[i].rule].field != time->field)
                continue;
            m_startTimes.insert(entry.row, entry.identityTime());
            entry.instant += lengthWithinDay(*values[i], fields[i].unit);
        }
    }
}

void ProfileReader::summarize()
{
    for (const RowEntry &entry : std::as_const(m_entries)) {
        const CsvRow row = m_table.row(entry.row);
        const CellValues values = valuesOf(entry, row);
        SourceSeries &series = m_series[entry.series];
        const QDate day = entry.recordedAt().date();
        series.latestIdentityTime = std::max(series.latestIdentityTime, entry.identityTime());
        if (series.entryCount++ == 0)
            series.days.from = day;
        series.days = {std::min(series.days.from, day), std::max(series.days.to, day)};
        for (qsizetype i = 0; i < values.size(); ++i) {
            if (!values[i])
                continue;
            series.fields[i].add({entry.instant, values[i]->number.thousandths()});
            series.fields[i].isDuration |= values[i]->isDuration;
            if (values[i]->isRounded && !m_roundedLines.endsWith(row.line))
                m_roundedLines += row.line;
        }
    }
}

void ProfileReader::findSharedIds()
{
    if (!m_profile.find(ColumnRole::Id))
        return;
    QHash<QString, size_t> contents; // A hash of the first row, by its account and id.
    for (const RowEntry &entry : std::as_const(m_entries)) {
        const CsvRow row = m_table.row(entry.row);
        const QString id = textOf(row, ColumnRole::Id);
        const QString key = textOf(row, ColumnRole::Account) + u'\t' + id;
        const size_t content = qHash(row.text);
        // SWIFT and SEPA define these words for a missing reference.
        if (!id.isEmpty() &&
            (id == u"NONREF" || id == u"NOTPROVIDED" || contents.value(key, content) != content))
            m_sharedIds += id;
        contents.insert(key, content);
    }
}

QString ProfileReader::sourceIdOf(const CsvRow &row) const
{
    const QString id = textOf(row, ColumnRole::Id);
    return m_sharedIds.contains(id) ? QString() : id;
}

/// Finds the layouts and the times that the entries would have without the user's corrections.
void ProfileReader::prepareIdentity()
{
    const bool hasOneSeries = m_identityProfile.series().size() == 1;
    const QList<EntryLayout> &layouts = m_identityParser.layouts();
    for (const EntryLayout &own : m_parser.layouts()) {
        const auto found = std::ranges::find_if(layouts, [&](const EntryLayout &other) {
            const bool sharesColumn =
                columnsOf(m_profile, own).intersects(columnsOf(m_identityProfile, other));
            return other.group == own.group && (hasOneSeries || sharesColumn);
        });
        m_identityLayouts += found == layouts.end() ? nullptr : &*found;
    }

    TimeReader times(m_identityProfile, {});
    if (times.dateColumn() < 0 || times.hasSameColumns(TimeReader(m_profile, {})))
        return;
    for (qint32 row = 0; row < m_table.rowCount(); ++row) {
        if (const auto time = times.read(m_table.row(row)))
            m_identityTimes.insert(row, entryAt(*time, row).identityTime());
    }
}

RowKey ProfileReader::selectedKeyOf(const RowEntry &entry, const RowContent &content) const
{
    const Instant time = m_startTimes.value(entry.row, entry.identityTime());
    RowKey key{m_profile.columns, layoutOf(entry), time, content.values, content.texts};
    if (Fields texts; std::ranges::any_of(m_profile.columns, &ColumnRule::isOmittedNote) &&
                      !m_parser.readTexts(content.row, key.layout, texts, RowParser::OmittedNotes::Read))
        key.texts = texts;
    return key;
}

RowKey ProfileReader::keyOf(const RowEntry &entry, const RowContent &content) const
{
    const EntryLayout *layout = m_identityLayouts.at(entry.layout);
    if (!layout)
        return selectedKeyOf(entry, content);
    const Instant time = m_startTimes.value(entry.row, entry.identityTime());
    RowKey key{m_identityProfile.columns, *layout, m_identityTimes.value(entry.row, time), {}, {}};
    if (m_identityParser.readValues(content.row, *layout, key.values) || !hasAnyValue(key.values) ||
        m_identityParser.readTexts(content.row, *layout, key.texts))
        return selectedKeyOf(entry, content);
    if (auto &first = key.values[0]; first && entry.isNegated)
        first->number = *Decimal::fromThousandths(-first->number.thousandths());
    return key;
}

CellValues ProfileReader::valuesOf(const RowEntry &entry, const CsvRow &row) const
{
    CellValues values;
    m_parser.readValues(row, layoutOf(entry), values);
    if (entry.isNegated)
        values[0]->number = *Decimal::fromThousandths(-values[0]->number.thousandths());
    return values;
}

RowContent ProfileReader::contentOf(const RowEntry &entry) const
{
    RowContent content{m_table.row(entry.row), {}};
    content.values = valuesOf(entry, content.row);
    m_parser.readTexts(content.row, layoutOf(entry), content.texts);
    return content;
}

QString ProfileReader::textOf(const CsvRow &row, ColumnRole role) const
{
    QString text = role == ColumnRole::Account ? m_table.account : QString();
    for (const ColumnRule &rule : m_profile.columns) {
        if (rule.role == role)
            text += m_parser.cell(row, &rule);
    }
    return text;
}

/// Reports \p row. The excerpt is the cell in \p column, or the whole row.
void ProfileReader::skip(const CsvRow &row, SkipReason reason, int column)
{
    const QString excerpt = column < 0 ? row.excerpt(m_table.separator) : row.cell(column).toString();
    SkippedRow skipped{row.line, reason, excerpt, m_table.header.value(column)};
    if (m_report->source && m_report->source->hasSeveralParts)
        skipped.table = m_table.name;
    m_report->skip(std::move(skipped));
}

/// Reports a row that has entries already.
void ProfileReader::reject(qint32 row, SkipReason reason, int column)
{
    if (!m_rejectedRows.contains(row))
        skip(m_table.row(row), reason, column);
    m_rejectedRows += row;
}

} // namespace daybook
