#include "models/import/suggest/destinationplanner.h"

#include "models/entry/fieldtext.h"
#include "models/export/formats/csvformat.h"
#include "models/import/parsers/unitspelling.h"
#include "models/import/parsers/vocabulary.h"
#include "models/import/suggest/fieldkinds.h"
#include "models/import/suggest/fieldunits.h"
#include "models/subjects/subject.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/textsearch.h"

#include <DaybookSync/FieldsJson>

#include <QCryptographicHash>
#include <QtEndian>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

quint64 seedOf(const QByteArray &content)
{
    return qFromBigEndian<quint64>(QCryptographicHash::hash(content, QCryptographicHash::Sha256).constData());
}

/// Devices that add the same field must choose the same key.
void addField(Tracker &tracker, TrackerField field)
{
    if (field.aggregation == tracker.aggregationOf(TrackerField{.key = {}, .type = field.type}))
        field.aggregation.reset();
    SeededRandom random(seedOf((tracker.id.toString() + field.name + field.unit).toUtf8()));
    const bool keepsKey =
        !tracker.isInUse() && !field.key.isEmpty() && field.key == standardFieldKey(field.name);
    if (keepsKey && !tracker.field(field.key))
        tracker.fields += field;
    else
        tracker.addField(field, random);
}

} // namespace

DestinationPlanner::DestinationPlanner(const ImportContext &context, const ImportOptions &options,
                                       ImportReport &report)
    : m_context(context),
      m_trackers(context.trackers),
      m_options(options),
      m_report(report)
{
}

SeriesDestination DestinationPlanner::plan(const SourceSeries &series, const TableMapping &mapping, int index)
{
    const ImportProfile &profile = mapping.profile;
    const SourceFields fields = describe(series, mapping, index);
    const SourceField &primary = fields.first();
    SeriesDestination destination{series.name.isEmpty() ? primary.rule->field : series.name};
    destination.fields.resize(series.fields.size());
    // Amounts in different currencies need different trackers.
    const MappedTracker mapped = mapping.trackers.value(primary.rule->series);
    const QString &unit = primary.values->unit;
    if (const TrackerField *field = mapped.tracker.field(primary.rule->key);
        field && isCurrency(field->unit) && isCurrency(unit))
        m_firstUnits.insert(destination.name, field->unit);
    const QString firstUnit =
        *m_firstUnits.insert(destination.name, m_firstUnits.value(destination.name, unit));
    if (!conversionBetween(unit, firstUnit) && !isSameUnit(unit, firstUnit))
        destination.name = fitTrackerName(destination.name, u" (%1)"_s.arg(unit));

    Tracker tracker = mapping.hasTrackerPerName ? trackerForName(series, fields, mapped.tracker, destination)
                                                : chooseTracker(series, fields, mapped, destination.name);
    // If the name is no part of a row's id, only its own tracker distinguishes equal rows.
    if (std::ranges::count(profile.identity, ColumnRole::Tracker, &ColumnRule::role) > 0)
        destination.idScopes.clear();
    destination.isGuessed = mapped.isGuessed && tracker.id == mapped.tracker.id;
    if (!isDefined(tracker) && !mapping.hasTrackerPerName) {
        tracker = define(fields, tracker, series.latestIdentityTime);
        // An export for spreadsheets does not say which tracker is a journal.
        if (series.hasLongNotes && tracker.declaredSubject.isEmpty() && unit.isEmpty())
            tracker.declaredSubject = u"journal"_s;
    }
    if (!assign(fields, tracker, destination)) {
        QMap<ColumnIndex, ColumnRole> others;
        for (const SourceField &source : fields.sliced(1))
            others.insert(source.column, ColumnRole::Ignored);
        if (fields.size() > maximumTrackerFields)
            m_report.ask({ImportQuestion::Topic::ValueColumn,
                          tr("“%1” has more than %2 values.").arg(destination.name).arg(maximumTrackerFields),
                          {{tr("Import Only “%1”").arg(primary.definition.name), roleChange(others)}}});
        const QString other = trackerNamed(tracker.name, fields).name;
        m_report.ask({ImportQuestion::Topic::Tracker,
                      tr("The fields or units of “%1” do not match the tracker “%2”.")
                          .arg(destination.name, tracker.title()),
                      {{tr("Import Into “%1”").arg(other), trackerChange(destination.name, other)}}});
        destination.trackerId = tracker.id;
    }
    for (const SourceField &source : fields) {
        if (!this->tracker(destination.trackerId).field(destination.fields[source.index].key))
            continue;
        checkUnit(source, destination, mapping.origin == TableMapping::Origin::Confirmed);
        if (!series.isNamedByFile) // An answer would apply to all series of the column.
            askForKind(source, destination);
        if (!profile.importsNotes) // Daybook's own layout names the tracker of each row.
            checkKind(source, destination);
    }

    // The last reading of a replaced meter has no field of its own.
    for (qsizetype i = 0; i < series.fields.size(); ++i) {
        const QString &name = profile.columns[series.fields[i].rule].field;
        if (series.fields[i].count == 0 || !destination.fields[i].key.isEmpty())
            continue;
        const auto meter = std::ranges::find_if(fields, [&name](const SourceField &field) {
            return field.definition.name + replacedMeterSuffix == name;
        });
        SeriesDestination::Target &target = destination.fields[i] =
            destination.fields[(meter == fields.end() ? fields.first() : *meter).index];
        target.isReplacedReading = true;
    }

    return destination;
}

Tracker DestinationPlanner::tracker(const RecordId &id) const
{
    return m_planned.value(id, m_trackers.forId(id));
}

DestinationPlanner::SourceFields DestinationPlanner::describe(const SourceSeries &series,
                                                              const TableMapping &mapping, int index)
{
    const ImportProfile &profile = mapping.profile;
    const auto hasValues = [&](const QString &name) {
        return std::ranges::any_of(series.fields, [&](const SeriesField &other) {
            return other.count > 0 && profile.columns[other.rule].field == name;
        });
    };
    const ColumnRule &firstRule = *std::ranges::find_if(profile.columns, isValueRole, &ColumnRule::role);
    SourceFields fields;
    for (qsizetype i = 0; i < series.fields.size(); ++i) {
        const SeriesField &values = series.fields[i];
        const ColumnRule &rule = profile.columns[values.rule];
        // A file without the first value must not give the tracker another primary field.
        if ((values.count == 0 && (i > 0 || series.isNamedByFile)) ||
            (!fields.isEmpty() && rule.field.endsWith(replacedMeterSuffix)))
            continue;
        TrackerField definition =
            fieldFor(rule, values.isDuration ? QString() : values.unit, values.isDuration);
        // The suffix of makeFieldUnique() is needed only if both fields have values.
        if (const QString suffix = u" (%1)"_s.arg(rule.unit.value_or(QString()));
            rule.field.endsWith(suffix) && !hasValues(rule.field.chopped(suffix.size())))
            definition.name = fitTrackerName(rule.field.chopped(suffix.size()));
        if (hasValues(rule.field + replacedMeterSuffix))
            definition.aggregation = TrackerKind::Meter;
        else if (!rule.kind)
            definition.aggregation =
                suggestKind(isGenericFieldName(rule.field) ? series.name : rule.field, values);
        const bool isBooked = &rule == &firstRule && profile.spendingSign != 0;
        const bool isMoney = definition.aggregation == TrackerKind::Amount &&
                             (isBooked || isCurrency(values.unit) || Phrase(rule.field).has(Term::Money));
        if (isBooked && isMoney)
            definition.spendingSign = profile.spendingSign * (profile.invertsSigns == true ? -1 : 1);
        fields.append({i,
                       definition,
                       &values,
                       &rule,
                       {index, rule.column},
                       mapping.choices.value(rule.column),
                       isMoney});
    }
    if (fields.isEmpty()) { // The entries have only notes.
        const ColumnRule &rule = profile.columns[series.fields.first().rule];
        const TrackerField definition{
            .key = {}, .name = fieldTitle(u"values"_s), .aggregation = TrackerKind::Measurement};
        fields.append({0, definition, series.fields.data(), &rule, {index, rule.column}, {}});
    }
    return fields;
}

/// Returns the destination of the series with the unique \p name. It has no id if it must be created.
Tracker DestinationPlanner::chooseTracker(const SourceSeries &series, const SourceFields &fields,
                                          const MappedTracker &mapped, const QString &name)
{
    const QString chosen = fitTrackerName(m_options.trackers.value(name).trimmed());
    if (!chosen.isEmpty() && foldCase(chosen) != foldCase(mapped.tracker.name))
        return resolve(chosen);
    if (mapped.isChosen && chosen.isEmpty() && series.isNamedByFile) {
        m_soleName = m_soleName.isEmpty() ? series.name : m_soleName;
        const auto ownTracker = [](const QString &other) {
            return ImportAnswer{tr("Give “%1” Its Own Tracker").arg(other), trackerChange(other, other)};
        };
        if (m_soleName != series.name)
            m_report.ask({ImportQuestion::Topic::Tracker,
                          tr("“%1” and “%2” are different series, which cannot share one tracker.")
                              .arg(m_soleName, series.name),
                          {ownTracker(name), ownTracker(m_soleName)}});
    }
    if (mapped.isChosen) {
        const Tracker existing =
            mapped.tracker.id.isNull() ? resolve(mapped.tracker.name) : tracker(mapped.tracker.id);
        return isDefined(existing) || !mapped.tracker.id.isNull() ? existing : mapped.tracker;
    }
    if (!mapped.tracker.id.isNull() && fits(fields, tracker(mapped.tracker.id)))
        return tracker(mapped.tracker.id);
    if (series.name.isEmpty() && fields.size() == 1 && fields.first().definition.unit.isEmpty()) {
        const Tracker general =
            tracker(m_trackers.followMerges({.trackerId = defaultTracker().id}).trackerId);
        if (isDefined(general) && fits(fields, general))
            return general;
    }
    return trackerNamed(series.name.isEmpty() ? name : series.name, fields);
}

/// Returns the defined or new tracker for a series of applyNameColumn(), and sets the scopes of \p
/// destination.
///
/// The rows have the ids that they would have in \p mapped, where Daybook 3.0 imports all of them. Another
/// import can have been mapped to any tracker of that subject.
Tracker DestinationPlanner::trackerForName(const SourceSeries &series, const SourceFields &fields,
                                           const Tracker &mapped, SeriesDestination &destination)
{
    const Subject &subject = subjectOf(mapped);
    const QString name = series.name.isEmpty() ? mapped.name : destination.name;
    Tracker own = resolve(fitTrackerName(m_options.trackers.value(destination.name, name).trimmed()));
    if (!isDefined(own)) {
        Tracker created = mapped.id.isNull() ? mapped : subject.templates(QLocale()).constFirst().tracker;
        // A scope must belong to a tracker, so the first name gets the id of the chosen template.
        const bool takesTemplateId = mapped.id.isNull() && m_scopeId.isNull();
        created.name = takesTemplateId ? mapped.name : own.name;
        const QString ownName = own.name;
        own = define(fields, created, series.latestIdentityTime);
        own.name = ownName;
    }
    if (m_scopeId.isNull())
        m_scopeId = mapped.id.isNull() ? own.id : mapped.id;
    destination.idScopes.emplaceBack(m_scopeId);
    for (const Tracker &other : m_trackers.all()) {
        if (other.id != m_scopeId && &subjectOf(other) == &subject)
            destination.idScopes.emplaceBack(other.id);
    }
    return own;
}

/// Returns the tracker that has the title or the id \p name, or else a tracker without an id.
Tracker DestinationPlanner::resolve(const QString &name) const
{
    if (const auto planned = m_plannedIds.constFind(foldCase(name)); planned != m_plannedIds.cend())
        return tracker(*planned);
    const auto found = findDestination(m_trackers, name);
    return found ? tracker(found->id) : Tracker{.name = name};
}

/// Returns true if \p candidate can receive entries. A placeholder cannot, because its record may still
/// arrive.
bool DestinationPlanner::isDefined(const Tracker &candidate) const
{
    if (m_planned.contains(candidate.id))
        return true;
    return candidate.stored.record ? candidate.isInUse() : candidate.id == defaultTracker().id;
}

/// Returns true if \p candidate has a field for the first of \p fields, and can take all of them.
bool DestinationPlanner::fits(const SourceFields &fields, const Tracker &candidate) const
{
    const QList<qsizetype> positions = matchFields(fields, candidate);
    for (qsizetype i = 0; i < fields.size(); ++i) {
        if (positions[i] < 0)
            continue;
        const TrackerField &field = candidate.fields[positions[i]];
        if (!unitIn(fields[i].definition, field) &&
            (m_planned.contains(candidate.id) || !canGetUnit(candidate, field)))
            return false;
    }
    return positions.first() >= 0 &&
           candidate.visibleFields().size() + positions.count(-1) <= maximumTrackerFields;
}

/// Returns the tracker with \p name, or with a suffix if that one does not suit \p fields. It may be new.
Tracker DestinationPlanner::trackerNamed(const QString &name, const SourceFields &fields) const
{
    const QString &unit = fields.first().definition.unit;
    QStringList suffixes(1);
    if (!unit.isEmpty())
        suffixes += u" (%1)"_s.arg(unit);
    for (int number = 2;;) {
        const QString suffix = suffixes.isEmpty() ? u" (%1)"_s.arg(number++) : suffixes.takeFirst();
        const QString candidate = fitTrackerName(name, suffix);
        const Tracker current = resolve(candidate);
        if (!isDefined(current))
            return {.name = candidate};
        if (fits(fields, current))
            return current;
    }
}

/// Returns for each of \p fields its position in \p tracker, or -1 if it must be added.
QList<qsizetype> DestinationPlanner::matchFields(const SourceFields &fields, const Tracker &tracker)
{
    QList<qsizetype> positions(fields.size(), -1);
    const auto match = [&](const auto &isSame) {
        for (qsizetype i = 0; i < fields.size(); ++i) {
            for (qsizetype position = 0; position < tracker.fields.size() && positions[i] < 0; ++position) {
                if (!positions.contains(position) && !tracker.fields[position].isHidden &&
                    isSame(fields[i].definition, tracker.fields[position]))
                    positions[i] = position;
            }
        }
    };
    match([](const TrackerField &a, const TrackerField &b) { return a.key == b.key; });
    match([](const TrackerField &a, const TrackerField &b) { return foldCase(a.name) == foldCase(b.name); });
    // A column named Value describes no field, so a table of such values names only trackers.
    const QString &name = fields.first().definition.name;
    const bool isUnnamed =
        Phrase(name).has(Term::Value) || name == fieldTitle(u"values"_s) || fields.first().values->count == 0;
    if (positions.first() < 0 && !positions.contains(0) && isUnnamed && !tracker.fields.first().isHidden)
        positions.first() = 0;
    return positions;
}

/// Completes the template or the name \p tracker to a new tracker. Its id starts with \p time, which must
/// come from the file, so that all devices derive the same id.
Tracker DestinationPlanner::define(const SourceFields &fields, Tracker tracker, Instant time)
{
    if (tracker.fields.isEmpty() || !tracker.id.isNull()) {
        TrackerField primary = newField(fields.first());
        tracker = {.name = tracker.name, .kind = *primary.aggregation};
        primary.aggregation.reset();
        if (tracker.kind == TrackerKind::Meter || (tracker.kind == TrackerKind::Amount && primary.decimals))
            tracker.targetPeriod = PeriodUnit::Month;
        if (!primary.key.isEmpty() && !primary.key.contains(randomKeySeparator) &&
            Phrase(primary.key).isKnown())
            tracker.fields += primary;
        else
            tracker.addField(primary);
        if (Phrase(primary.name).has(Term::Value))
            tracker.fields.first().key = defaultTracker().fields.first().key;
    }
    // A chosen currency can differ between two devices, which must not get two trackers with the same rows.
    Tracker stated = tracker;
    if (fields.first().isMoney && fields.first().definition.unit.isEmpty())
        stated.fields.first().unit.clear();
    SeededRandom random(
        seedOf(m_context.fingerprint + tracker.name.toUtf8() + encodeFields(encodeTracker(stated))));
    while (tracker.id.isNull() || m_trackers.forId(tracker.id).stored.record)
        tracker = newTracker(tracker, time, random);
    return tracker;
}

/// A duration is displayed in hours, even if the file counts seconds. Money gets a currency.
TrackerField DestinationPlanner::newField(const SourceField &source)
{
    TrackerField field = source.definition;
    field.unit = field.isDuration() ? QString() : canonicalUnit(field.unit);
    if (source.isMoney && field.unit.isEmpty() && !source.choice.unit)
        field.unit = chosenCurrency();
    return field;
}

QString DestinationPlanner::chosenCurrency()
{
    if (m_options.currency)
        return *m_options.currency;
    ImportQuestion question{ImportQuestion::Topic::Currency,
                            tr("The file names no currency. Which one do its amounts have?")};
    QStringList codes{m_context.currency, u"USD"_s, u"EUR"_s, u"GBP"_s};
    codes.removeAll(QString());
    codes.removeDuplicates();
    for (const QString &code : std::as_const(codes))
        question.answers.append({code, {.currency = code}});
    question.answers.append({tr("No Currency"), {.currency = QString()}});
    m_report.ask(question);
    return {};
}

/// Lets \p field of a tracker without entries follow the unit of \p source, and the kind that the user has
/// chosen.
void DestinationPlanner::adapt(Tracker &tracker, TrackerField &field, const SourceField &source)
{
    if (m_planned.contains(tracker.id) || tracker.stored.latestEntryAt)
        return;
    if (source.choice.kind && source.choice.kind != tracker.aggregationOf(field)) {
        field.aggregation = source.choice.kind;
        if (const QString name = ColumnName::parse(source.rule->headers.first()).name; !name.isEmpty())
            field.name = fitTrackerName(name);
    }
    if (canGetUnit(tracker, field) && !source.definition.isDuration())
        field.unit = canonicalUnit(source.definition.unit);
}

/// Plans to add the missing \p fields to \p tracker. Returns false if it does not suit them.
bool DestinationPlanner::assign(const SourceFields &fields, Tracker tracker, SeriesDestination &destination)
{
    const Tracker stored = m_trackers.forId(tracker.id);
    const bool isNewTracker = !stored.isInUse() && stored.id != defaultTracker().id;
    QList<qsizetype> positions = matchFields(fields, tracker);
    for (qsizetype i = 0; i < fields.size(); ++i) {
        if (positions[i] >= 0) {
            adapt(tracker, tracker.fields[positions[i]], fields[i]);
        } else if (fields[i].values->count > 0) {
            positions[i] = tracker.fields.size();
            addField(tracker, newField(fields[i]));
        }
    }
    if (isNewTracker || !stored.stored.latestEntryAt)
        completeCurrencies(tracker, isNewTracker);
    for (qsizetype i = 0; i < fields.size(); ++i) {
        if (positions[i] < 0)
            continue;
        const TrackerField &field = tracker.fields.at(positions[i]);
        const auto unit = unitIn(fields[i].definition, field);
        if (!unit) {
            askForUnit(fields[i], tracker, field, destination.name);
            return false;
        }
        destination.fields[fields[i].index] = {field.key, *unit, 1, isNewTracker || !stored.field(field.key)};
    }
    if (tracker.visibleFields().size() > maximumTrackerFields)
        return false;
    destination.trackerId = tracker.id;
    m_planned.insert(tracker.id, tracker);
    m_plannedIds.insert(foldCase(tracker.title()), tracker.id);
    return true;
}

/// Gives the fields for spending and income of a template one currency.
void DestinationPlanner::completeCurrencies(Tracker &tracker, bool isNew)
{
    const TrackerField *spending = tracker.spendingField();
    if (!spending || m_planned.contains(tracker.id) || declaredTraitsOf(tracker).isGeneric)
        return;
    const QString currency = spending->unit.isEmpty() && isNew ? chosenCurrency() : spending->unit;
    for (TrackerField &field : tracker.fields) {
        if (field.spendingSign != 0 && field.unit.isEmpty() && !field.hasTarget())
            field.unit = currency;
        if (field.spendingSign != 0 && isNew)
            field.decimals = currencyDecimals(field.unit);
    }
}

// --- Checks ----------------------------------------------------------------------------------------------

/// Asks if \p field lacks a currency, or if the unit of \p source has several meanings that it can convert.
void DestinationPlanner::askForUnit(const SourceField &source, const Tracker &tracker,
                                    const TrackerField &field, const QString &series)
{
    const QString &unit = source.definition.unit;
    if (field.displayUnit().isEmpty() && isCurrency(unit)) {
        const QString other = fitTrackerName(tracker.name, u" (%1)"_s.arg(unit));
        m_report.ask({ImportQuestion::Topic::Unit,
                      tr("The file has amounts in %1, but the tracker “%2” has no currency. If its entries "
                         "are in %1 too, edit the tracker, give “%3” that unit, and import the file again.")
                          .arg(unit, tracker.title(), field.name),
                      {{tr("Import Into “%1”").arg(other), trackerChange(series, other)}}});
    }
    ImportQuestion question{ImportQuestion::Topic::Unit, tr("Which unit does “%1” stand for?").arg(unit)};
    for (const QStringList candidates = unitCandidates(unit, field); const QString &candidate : candidates)
        question.answers.append({candidate, columnChange(source.column, {.unit = candidate})});
    if (question.answers.size() > 1)
        m_report.ask(question);
}

/// Asks if a field would get an ambiguous currency, or if the unit of the values is unclear or would be lost.
void DestinationPlanner::checkUnit(const SourceField &source, const SeriesDestination &destination,
                                   bool isConfirmed)
{
    const Tracker planned = tracker(destination.trackerId);
    const SeriesDestination::Target &target = destination.fields[source.index];
    const TrackerField &field = *planned.field(target.key);
    const QString unit = source.definition.displayUnit();
    const auto fileHas = [&source](const QString &text, const QString &other) {
        return ImportAnswer{text, columnChange(source.column, {.unit = other})};
    };

    const Tracker stored = m_trackers.forId(planned.id);
    const bool isNewUnit = target.isNew || stored.field(target.key)->unit != field.unit;
    if (const QStringList codes = currencyCandidates(field.unit);
        isNewUnit && !codes.isEmpty() && !source.choice.unit) {
        ImportQuestion question{ImportQuestion::Topic::Unit,
                                tr("Which currency does “%1” stand for?").arg(unit)};
        for (const QString &code : codes)
            question.answers += fileHas(code, code);
        if (codes.size() == 1) // The symbol is also the abbreviation of another unit.
            question.answers += fileHas(tr("Keep “%1”").arg(unit), unit);
        m_report.ask(question);
    }

    constexpr qint64 hoursOfDay = 24'000; // in thousandths
    if (field.isDuration() && unit.isEmpty() && field.displayUnit() == u"h" &&
        source.values->maximum > hoursOfDay &&
        source.values->positiveSum > double(hoursOfDay * source.values->count))
        m_report.ask({ImportQuestion::Topic::Unit,
                      tr("The numbers in the column “%1” are too large for hours. Choose their unit, or "
                         "another column.")
                          .arg(source.rule->headers.first()),
                      {fileHas(tr("Minutes"), u"min"_s), fileHas(tr("Seconds"), u"s"_s),
                       fileHas(tr("Hours"), u"h"_s)}});

    const bool isAllowed =
        (m_options.overruledChecks & ImportOptions::NoUnit) != 0 || isConfirmed || target.isNew;
    if (unit.isEmpty() || !target.unit.isEmpty() || scoreMaximum(unit) > 0 || isAllowed)
        return;
    const QString other = fitTrackerName(planned.name, u" (%1)"_s.arg(unit));
    m_report.ask({ImportQuestion::Topic::Unit,
                  tr("The file has values in %1, but the field “%2” of the tracker “%3” has no unit.")
                      .arg(unit, field.name, planned.title()),
                  {{tr("Import Into “%1”").arg(other), trackerChange(destination.name, other)},
                   {tr("Import Without Unit"), {.overruledChecks = ImportOptions::NoUnit}}}});
}

/// Asks for the kind of a new field whose values could be the readings of a meter.
void DestinationPlanner::askForKind(const SourceField &source, const SeriesDestination &destination)
{
    const ColumnRule &rule = *source.rule;
    if (!destination.fields[source.index].isNew ||
        !declaredTraitsOf(tracker(destination.trackerId)).isGeneric || rule.kind ||
        source.definition.type != FieldType::Number || rule.part > 0 ||
        (source.index > 0 && !source.values->canBeMeter()) || !isKindUnclear(rule.field, *source.values))
        return;
    const ImportTable &table = m_report.tables.at(source.column.table);
    m_report.ask(
        {ImportQuestion::Topic::Kind,
         tr("The numbers in the column “%1” (%2) could be the readings of a meter. Choose their kind.")
             .arg(table.titleOf(rule.column), table.examplesOf(rule.column)),
         {{tr("Meter Readings"), columnChange(source.column, {.kind = TrackerKind::Meter})},
          {tr("Amounts That Add Up"), columnChange(source.column, {.kind = TrackerKind::Amount})},
          {tr("Measurements"), columnChange(source.column, {.kind = TrackerKind::Measurement})}},
         source.column.table});
}

/// Asks if consumption would become meter readings, or if meter readings would be added up.
void DestinationPlanner::checkKind(const SourceField &source, const SeriesDestination &destination)
{
    const Tracker planned = tracker(destination.trackerId);
    const TrackerField &field = *planned.field(destination.fields[source.index].key);
    const TrackerKind kind = planned.aggregationOf(field);
    const QString header = source.rule->headers.first();
    const bool isOwnDefinition =
        destination.fields[source.index].isNew && declaredTraitsOf(planned).isGeneric;
    if (isOwnDefinition || source.rule->kind == kind || source.values->count == 0 ||
        (kind != TrackerKind::Meter && kind != TrackerKind::Amount))
        return;
    // A few large amounts can rise by chance, so they need more evidence than readings for a meter.
    const bool isMeter = source.rule->kind ? source.rule->kind == TrackerKind::Meter
                                           : areReadings(*source.values, header) &&
                                                 (kind == TrackerKind::Meter || source.values->rises > 2);
    if (isMeter == (kind == TrackerKind::Meter))
        return;
    ImportQuestion question{ImportQuestion::Topic::Kind, {}};
    const auto chooseKind = [&source](const QString &text, TrackerKind chosen) {
        return ImportAnswer{text, columnChange(source.column, {.kind = chosen})};
    };
    const bool canChange = !planned.stored.latestEntryAt;
    if (kind == TrackerKind::Meter) {
        question.text =
            tr("“%1” in “%2” has meter readings, but the column “%3” seems to have the amounts used.")
                .arg(field.name, planned.title(), header);
        if (canChange)
            question.answers += chooseKind(tr("Change the Field to Amounts"), TrackerKind::Amount);
    } else {
        question.text =
            tr("“%1” in “%2” adds up its values, but the column “%3” seems to have meter readings.")
                .arg(field.name, planned.title(), header);
    }
    question.answers += newTrackerAnswer(m_trackers, destination.name, planned);
    if (!source.rule->kind)
        question.answers += chooseKind(
            kind == TrackerKind::Meter ? tr("They Are Meter Readings") : tr("They Are Amounts"), kind);
    m_report.ask(question);
}

} // namespace daybook
