#include "models/import/suggest/fieldmapper.h"

#include "models/import/parsers/unitspelling.h"
#include "models/import/suggest/fieldunits.h"
#include "models/import/suggest/subjectrules.h"
#include "models/subjects/subject.h"
#include "sync/internal/textsearch.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

bool isMoney(const TrackerField &field) { return field.spendingSign != 0 || isCurrency(field.unit); }

/// Returns the standard key of \p field, such as `weight`, or an empty string.
QString meaningOf(const TrackerField &field)
{
    const QString key = standardFieldKey(field.key);
    return key.isEmpty() ? standardFieldKey(field.name) : key;
}

} // namespace

QList<ImportAnswer> spanAnswers(const QString &field, const QList<ColumnSummary> &columns,
                                const ImportTable &table, int index)
{
    QList<ImportAnswer> answers;
    for (int start = 0, end = 1; end < columns.size(); ++start, ++end) {
        const auto areMostly = [&](qint64 ColumnSummary::*count) {
            return columns[start].isMostly(columns[start].*count) &&
                   columns[end].isMostly(columns[end].*count);
        };
        if (areMostly(&ColumnSummary::timedDates) || areMostly(&ColumnSummary::timesOfDay))
            answers.append(
                {FieldMapper::tr("Time From “%1” to “%2”").arg(table.titleOf(start), table.titleOf(end)),
                 {.fields = {{field, {{index, start}, {index, end}}, true}}}});
    }
    return answers;
}

FieldMapper::FieldMapper(const QList<ColumnSummary> &columns, ImportProfile &profile, QString series,
                         Tracker tracker)
    : m_columns(columns),
      m_profile(profile),
      m_series(std::move(series)),
      m_tracker(std::move(tracker)),
      m_fields(m_tracker.visibleFields())
{
}

QList<FieldMapper::Source> FieldMapper::sources(bool areSelected) const
{
    const QString currency = m_tracker.spendingField() ? m_tracker.spendingField()->unit : QString();
    QList<Source> found;
    for (const ColumnRule &rule : std::as_const(m_profile.columns)) {
        const auto isSame = [&rule](const Source &other) { return other.rule.field == rule.field; };
        if (!rule.describesValue() || isValueRole(rule.role) != areSelected || rule.series != m_series ||
            std::ranges::any_of(found, isSame))
            continue;
        QString unit = rule.unit.value_or(QString());
        for (const ColumnRule &other : std::as_const(m_profile.columns)) {
            const auto &texts = m_columns[other.column].texts;
            if (other.role == ColumnRole::Unit && (other.field.isEmpty() || other.field == rule.field) &&
                !texts.isEmpty())
                unit = texts.contains(currency) ? currency
                                                : std::max_element(texts.cbegin(), texts.cend()).key();
        }
        if (!currency.isEmpty() && !isUnit(unit)) // askAboutCurrencyName() asks for its meaning.
            unit.clear();
        found.append(
            {rule, fieldFor(rule, standardUnit(unit), !rule.durationUnit.isEmpty() && unit.isEmpty())});
    }
    return found;
}

bool FieldMapper::acceptsUnit(const Source &source, const TrackerField &field) const
{
    return canGetUnit(m_tracker, field) || unitIn(source.definition, field) ||
           unitCandidates(source.definition.unit, field).size() > 1;
}

/// Returns false if the unit, the cells or the name of \p source rule out \p field.
bool FieldMapper::fits(const Source &source, const TrackerField &field) const
{
    const ColumnSummary &column = m_columns[source.rule.column];
    const QString unit = source.definition.displayUnit();
    const QString meaning = meaningOf(source.definition);
    // DestinationPlanner explains how a field of money gets its missing currency.
    const bool lacksCurrency = isMoney(field) && field.unit.isEmpty() && isCurrency(unit);
    if ((!acceptsUnit(source, field) && !lacksCurrency) ||
        (!meaning.isEmpty() && !meaningOf(field).isEmpty() && meaning != meaningOf(field)))
        return false;
    switch (field.type) {
    case FieldType::CheckMark:
        return unit.isEmpty() && (column.largestPlainNumber <= 1000 || !source.rule.words.isEmpty());
    case FieldType::Rating:
        return scoreMaximum(unit) > 0 || (unit.isEmpty() && !column.isMostly(column.negatives));
    case FieldType::Duration:
    case FieldType::Number: break;
    }
    if (source.definition.type == FieldType::CheckMark)
        return traitsOf(m_tracker).hasCheckedDays;
    // The amounts of a statement are neither measurements nor quantities in another unit.
    const bool isBooked = m_profile.spendingSign != 0 && source.rule.kind == TrackerKind::Amount;
    if (!isMoney(field) && isBooked)
        return m_tracker.aggregationOf(field) == TrackerKind::Amount && field.displayUnit().isEmpty();
    if (!isMoney(field))
        return !isCurrency(unit);
    if (source.rule.kind)
        return source.rule.kind == TrackerKind::Amount && (unit.isEmpty() || isCurrency(unit));
    return column.canBeMoney();
}

/// A price per liter is not the cost, an average is not a reading, and 23:10 is rarely a duration. The user
/// can still choose them.
bool FieldMapper::canSuggest(const Source &source, const TrackerField &field) const
{
    const ColumnSummary &column = m_columns[source.rule.column];
    return fits(source, field) && !field.isIncome && !column.isNamed({Term::Price, Term::Statistic}) &&
           column.eveningTimes == 0;
}

bool FieldMapper::hasName(const Source &source, const TrackerField &field) const
{
    const QString name = foldCase(source.definition.name);
    return name == foldCase(field.name) || name == field.key ||
           (isPrimary(field) && name == foldCase(m_tracker.name));
}

bool FieldMapper::hasMeaning(const Source &source, const TrackerField &field) const
{
    const ColumnSummary &column = m_columns[source.rule.column];
    const std::optional<TrackerKind> &kind = source.rule.kind;
    const bool isSame = !meaningOf(field).isEmpty() && meaningOf(source.definition) == meaningOf(field);
    const bool isPayment =
        isMoney(field) && kind == TrackerKind::Amount && (column.isMoney() || m_profile.spendingSign != 0);
    const bool isReading = m_tracker.aggregationOf(field) == TrackerKind::Meter &&
                           (kind ? kind == TrackerKind::Meter : column.isNamed({Term::Meter}));
    const bool isCheck = isOppositeCheck(m_tracker, field, source.rule.headers.value(0)).has_value();
    return source.rule.key == field.key ||
           (canSuggest(source, field) && (isSame || isPayment || isReading || isCheck));
}

bool FieldMapper::hasUnit(const Source &source, const TrackerField &field) const
{
    const bool hasUnits = !source.definition.displayUnit().isEmpty() && !field.displayUnit().isEmpty();
    const bool isCheckMark = field.type == FieldType::CheckMark && source.definition.type == field.type;
    const bool isOnlyValue =
        isGenericFieldName(source.rule.field) && sources(true).size() == 1 &&
        (m_tracker.aggregationOf(field) == TrackerKind::Amount || !m_columns[source.rule.column].isMoney());
    return canSuggest(source, field) && (hasUnits || (isPrimary(field) && (isCheckMark || isOnlyValue)));
}

/// Returns the keys of the fields by ColumnRule::field. Unless their names are equal, a field gets a source
/// only if neither has a rival with the same evidence.
QHash<QString, QString> FieldMapper::match() const
{
    QHash<QString, QString> keys;
    QList<Source> free = sources(true);
    QList<TrackerField> open = m_fields;
    for (const auto evidence : {&FieldMapper::hasName, &FieldMapper::hasMeaning, &FieldMapper::hasUnit}) {
        const auto has = std::bind_front(evidence, this);
        for (const QList<TrackerField> fields = open; const TrackerField &field : fields) {
            const auto source = std::ranges::find_if(std::as_const(free),
                                                     [&](const Source &other) { return has(other, field); });
            if (source == free.cend())
                continue;
            // A unit is too little evidence for the primary field while a column without a unit may be it.
            const bool needsProof = evidence == &FieldMapper::hasUnit && isPrimary(field);
            const auto isRival = [&](const Source &other) {
                return needsProof ? fits(other, field) : has(other, field);
            };
            const auto alsoClaims = [&](const TrackerField &other) { return has(*source, other); };
            open.removeOne(field);
            if (evidence == &FieldMapper::hasName || (std::ranges::count_if(free, isRival) <= 1 &&
                                                      std::ranges::count_if(fields, alsoClaims) == 1)) {
                keys.insert(source->rule.field, field.key);
                free.erase(source);
            }
        }
    }
    return keys;
}

QString FieldMapper::keyOfFirstValue() const
{
    const QList<Source> all = sources(true);
    if (all.isEmpty())
        return {};
    const TrackerField *field = m_tracker.field(match().value(all.first().rule.field));
    return field && acceptsUnit(all.first(), *field) ? field->key : QString();
}

bool FieldMapper::acceptsUnits() const
{
    return std::ranges::all_of(sources(true), [this](const Source &source) {
        const TrackerField *field = m_tracker.field(source.rule.key);
        return !field || acceptsUnit(source, *field);
    });
}

QStringList FieldMapper::suggest()
{
    const QHash<QString, QString> keys = match();
    for (ColumnRule &rule : m_profile.columns) {
        if (!isValueRole(rule.role) || rule.series != m_series)
            continue;
        rule.key = keys.value(rule.field);
        if (rule.key.isEmpty())
            rule.role = ColumnRole::Ignored;
    }
    QStringList open;
    for (const TrackerField &field : m_fields) {
        const bool isNeeded =
            isPrimary(field) || field.key == traitsOf(m_tracker).importRules.checkHeaders.key;
        const bool isOptional = !isNeeded && (field.isIncome || field.type == FieldType::CheckMark);
        if (keys.key(field.key).isNull() && !isOptional)
            open += field.key;
    }
    return open;
}

std::optional<ImportQuestion> FieldMapper::question(const QString &key, const ImportTable &table, int index,
                                                    const QList<int> &excludedColumns) const
{
    const TrackerField &field = *m_tracker.field(key);
    const QList<Source> selected = sources(true);
    if (std::ranges::any_of(selected, [&key](const Source &source) { return source.rule.key == key; }))
        return {};
    ImportQuestion question{
        ImportQuestion::Topic::Field,
        tr("Which column has the values for “%1” in “%2”?").arg(field.name, m_tracker.title())};
    const auto from = [&field](const QList<ColumnIndex> &columns) {
        return ImportOptions{.fields = {{field.name, columns}}};
    };
    QList<ColumnIndex> likely;
    QStringList likelyNumbers;
    QList<Source> deselected = sources(false);
    std::ranges::stable_sort(deselected, std::greater(), [&](const Source &source) {
        return std::pair(hasMeaning(source, field), hasUnit(source, field));
    });
    for (const Source &source : std::as_const(deselected)) {
        const int column = source.rule.column;
        if (excludedColumns.contains(column) || !fits(source, field))
            continue;
        const ColumnIndex number{index, column, source.rule.part};
        question.answers.append(
            {tr("%1: %2").arg(table.titleOf(column), table.examplesOf(column, source.rule.part)),
             from({number})});
        if (hasMeaning(source, field)) {
            likely += number;
            likelyNumbers += number.toString();
        }
    }
    if (field.isDuration() && isPrimary(field))
        question.answers += spanAnswers(field.name, m_columns, table, index);
    if (question.answers.isEmpty() && !selected.isEmpty())
        return {};
    if (question.answers.isEmpty())
        question.text =
            tr("No column has values that suit “%1” in “%2”.").arg(field.title(), m_tracker.title());
    // Two columns of money are more often one payment in two currencies than two payments.
    if (likely.size() > 1 && m_tracker.aggregationOf(field) == TrackerKind::Measurement)
        question.answers.prepend({tr("Columns %1").arg(likelyNumbers.join(", "_L1)), from(likely)});
    if (!selected.isEmpty())
        question.answers.append({tr("None"), from({})});
    return question;
}

} // namespace daybook
