#include "models/import/suggest/tablemapper.h"

#include "models/import/identity/baseprofile.h"
#include "models/import/parsers/unitspelling.h"
#include "models/import/suggest/columnreview.h"
#include "models/import/suggest/fieldmapper.h"
#include "models/import/suggest/namecolumn.h"
#include "models/import/suggest/notation.h"
#include "models/import/suggest/profilebinding.h"
#include "models/import/suggest/profileeditor.h"
#include "models/import/suggest/subjectrules.h"
#include "models/subjects/subject.h"
#include "sync/internal/text.h"
#include "sync/internal/textsearch.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Returns the tracker into which \p id was merged. After opposite merges, that is the tracker itself.
Tracker successorOf(const TrackerList &trackers, const RecordId &id)
{
    return trackers.forId(trackers.followMerges({.trackerId = id}).trackerId);
}

ColumnRule firstRuleOf(const ImportProfile &profile, const QString &series)
{
    return *std::ranges::find_if(profile.columns, [&series](const ColumnRule &rule) {
        return isValueRole(rule.role) && rule.series == series;
    });
}

/// Returns the parts of \p rules from which the id of a row is derived.
QList<ColumnRule> identifyingParts(QList<ColumnRule> rules)
{
    rules.removeIf([](const ColumnRule &rule) { return rule.role == ColumnRole::Ignored; });
    for (ColumnRule &rule : rules) {
        rule.trackerId = {};
        rule.key = rule.format = QString();
        rule.kind.reset();
        rule.unit = rule.durationUnit.isEmpty() ? std::nullopt : rule.unit;
    }
    return rules;
}

/// Returns the rules that determine the signs of the amounts.
QList<std::pair<int, ColumnRole>> signedColumns(const ImportProfile &profile)
{
    const auto first = std::ranges::find_if(profile.columns, isValueRole, &ColumnRule::role);
    QList<std::pair<int, ColumnRole>> columns;
    for (const ColumnRule &rule : profile.columns) {
        if ((first != profile.columns.end() && &rule == &*first) || rule.role == ColumnRole::Direction ||
            rule.role == ColumnRole::Balance)
            columns.emplaceBack(rule.column, rule.role);
    }
    return columns;
}

/// Returns the template \p id without its currency, which the file can state.
Tracker templateFor(const QString &id)
{
    Tracker tracker = templateTracker(id).value_or(Tracker());
    for (TrackerField &field : tracker.fields) {
        if (field.spendingSign != 0)
            field.unit.clear();
    }
    return tracker;
}

} // namespace

std::optional<Tracker> findDestination(const TrackerList &trackers, const QString &name)
{
    if (const auto titled = trackers.findByTitle(name))
        return successorOf(trackers, titled->id);
    if (const QList<Tracker> candidates = trackers.candidatesFor(name); candidates.size() == 1)
        return successorOf(trackers, candidates.first().id);
    const Tracker general = trackers.forId(defaultTracker().id);
    return foldCase(name) == foldCase(general.name) ? std::optional(general) : std::nullopt;
}

ImportAnswer newTrackerAnswer(const TrackerList &trackers, const QString &series, const Tracker &tracker)
{
    QString name;
    for (int number = 2; name.isEmpty() || trackers.findByTitle(name); ++number)
        name = fitTrackerName(tracker.name, u" %1"_s.arg(number));
    return {TableMapper::tr("Import Into New Tracker “%1”").arg(name), trackerChange(series, name)};
}

TableMapper::TableMapper(const ImportSource &source, int index, const ImportOptions &options,
                         const ImportContext &context)
    : m_source(source),
      m_table(source.tables[index]),
      m_index(index),
      m_options(options),
      m_context(context)
{
}

std::optional<TableMapping> TableMapper::map(ImportTable &described)
{
    m_columns = summarizeColumns(m_table);
    m_result.variant = variant();
    collectChoices();
    if (!m_context.givenProfiles.isEmpty()) {
        m_result.origin = Origin::Given;
        if (!bindBest(m_context.givenProfiles))
            return {};
    } else if (m_context.appliesConfirmedProfiles && bindConfirmed()) {
        m_result.origin = Origin::Confirmed;
    } else if (bindBest(m_context.shippedProfiles)) {
        m_result.origin = Origin::Shipped;
    } else if (m_table.isOptional && !namesTable(m_options.tables, m_index, m_table.name)) {
        return {};
    } else {
        const BaseProfile base = baseProfile(m_table, m_columns, m_source.hasSeveralParts);
        m_profile = base.profile;
        m_doubts = base.doubts;
    }
    const ImportProfile original = m_profile;
    if (m_result.origin == Origin::Confirmed) {
        reviewSavedUnits();
        reviewSavedSigns();
    }

    arrangeSeries();
    if (m_profile.identity.isEmpty())
        m_profile.identity = identifyingParts(m_profile.columns);
    for (ColumnRule &rule : m_profile.identity)
        rule.priceOf.clear(); // Only the cells identify a row.
    const ColumnReview review(m_table, m_index, described, m_columns, m_result.choices);
    if (m_result.origin == Origin::Suggested)
        review.revise(m_profile);
    for (const QStringList names = m_profile.series(); const QString &series : names)
        chooseTracker(series);
    applyCorrections();
    updatePlaceholder();
    if (m_result.origin == Origin::Suggested) {
        dateByDuration(m_result, m_table, m_columns);
        adoptSignOfSpending(m_result, m_columns);
    }

    described.roles = m_profile.roles(m_columns.size());
    for (const ColumnSummary &column : std::as_const(m_columns))
        described.numberCounts += column.hasValues() || column.hasTicks() ? int(column.numbersPerCell) : 0;
    askAboutColumns(described, review);
    ask(applyNameColumn(m_result, m_table, m_index, m_columns, m_context.trackers, m_options));
    if (!original.find(ColumnRole::Tracker))
        separateByChosenColumn(m_result);
    ask(askAboutZeros(m_result, m_table, m_index));
    described.roles = m_profile.roles(m_columns.size());
    if (m_profile.identity == identifyingParts(m_profile.columns))
        m_profile.identity.clear();
    if (m_result.isUsable)
        completeForFile();
    if (m_result.isUsable && m_result.origin == Origin::Suggested)
        ask(review.offsetQuestion(m_profile));
    addNotices(described);

    const auto changes = [](const auto &before, const auto &after) { return before && before != after; };
    m_result.isChanged = m_result.origin == Origin::Suggested || m_profile.columns != original.columns ||
                         m_profile.spendingSign != original.spendingSign ||
                         m_profile.invertsSigns != original.invertsSigns ||
                         m_profile.mixesDecimalPoints != original.mixesDecimalPoints ||
                         m_profile.format.timeZone != original.format.timeZone ||
                         m_profile.format.zones != original.format.zones ||
                         changes(original.format.dateOrder, m_profile.format.dateOrder) ||
                         changes(original.format.decimalPoint, m_profile.format.decimalPoint);
    if (m_result.origin != Origin::Given)
        skipUnmeasuredValues(m_result);
    return m_result;
}

/// Tables with the same header share the choices for their columns, such as the sheets for several months.
void TableMapper::collectChoices()
{
    const QList<Table> &tables = m_source.tables;
    const int twin = m_table.hasHeader()
                         ? int(std::ranges::find(tables, m_table.header, &Table::header) - tables.begin())
                         : m_index;
    for (const auto &[index, choice] : m_options.columns.asKeyValueRange()) {
        if (index.table == m_index)
            m_result.choices[index.column] = choice;
        else if (index.table == twin)
            m_result.choices[index.column] = {.role = choice.role,
                                              .unit = choice.unit,
                                              .kind = choice.kind,
                                              .words = choice.words,
                                              .isOpposite = choice.isOpposite};
    }
    m_fieldChoices = m_options.fields;
    m_fieldChoices.removeIf([&](const FieldChoice &choice) {
        return !choice.columns.isEmpty() && choice.columns.first().table != m_index &&
               choice.columns.first().table != twin;
    });
}

bool TableMapper::hasTwin() const
{
    return m_source.hasSeveralParts &&
           std::ranges::count(m_source.tables, m_table.header, &Table::header) > 1;
}

/// Tables that are named after periods, such as the sheets for several months, are one variant.
QString TableMapper::variant() const
{
    const QString name = m_table.name.section(u'/', -1);
    const bool isPeriod =
        std::ranges::any_of(name, [](QChar c) { return c.isDigit(); }) || isDateText(name + " 2000"_L1);
    return fitTrackerName(removeUnstorableCharacters(hasTwin() && !isPeriod ? name : m_table.account));
}

// --- The profile -----------------------------------------------------------------------------------------

/// Uses the most specific of \p profiles that suits the table. Returns false if there is none.
bool TableMapper::bindBest(const QList<ImportProfile> &profiles)
{
    const auto rank = [](const ImportProfile &profile) {
        return std::pair(profile.match.size(), profile.columns.size());
    };
    for (const ImportProfile &profile : profiles) {
        if (const auto bound = bindProfile(profile, m_table); bound && rank(*bound) > rank(m_profile))
            m_profile = *bound;
    }
    applyStatedUnits(m_profile);
    return !m_profile.columns.isEmpty();
}

/// Uses the profile that the user has confirmed for this header and destination. Asks if there are several.
bool TableMapper::bindConfirmed()
{
    QMap<RecordId, ImportProfile> profiles; // The newest for each destination of the first value.
    for (const ConfirmedProfile &confirmed : m_context.confirmedProfiles) {
        if (confirmed.signature != m_table.signature() || confirmed.variant != m_result.variant)
            continue;
        const auto profile = withDestinations(confirmed);
        if (!profile)
            continue;
        const RecordId id = std::ranges::find_if(profile->columns, isValueRole, &ColumnRule::role)->trackerId;
        if (!profiles.contains(id))
            profiles.insert(id, *profile);
    }
    if (profiles.size() > 1)
        profiles.remove({});
    if (profiles.isEmpty())
        return false;
    m_profile = profiles.value(m_options.preferredTrackerId, profiles.first());
    if (profiles.size() > 1 && !profiles.contains(m_options.preferredTrackerId)) {
        ImportQuestion question{ImportQuestion::Topic::Tracker,
                                tr("Several trackers have received files with these columns.")};
        for (const auto &[id, profile] : profiles.asKeyValueRange()) {
            const Tracker tracker = m_context.trackers.forId(id);
            const QString name = m_context.trackers.uniqueNameOf(tracker);
            if (profile.series().size() == 1)
                question.answers.append({tracker.title(), {.tracker = name}});
            else
                question.answers.append(
                    {tracker.title(), trackerChange(profile.series().constFirst(), name)});
        }
        ask(question);
    }
    return true;
}

/// Binds \p confirmed, and follows the merges of its trackers. Returns no value if a tracker no longer
/// exists, cannot convert the units of this file, or is not the one that the user has chosen.
std::optional<ImportProfile> TableMapper::withDestinations(const ConfirmedProfile &confirmed) const
{
    const TrackerList &trackers = m_context.trackers;
    auto profile = bindProfile(confirmed.profile, m_table);
    if (!profile)
        return {};
    applyStatedUnits(*profile);
    for (ColumnRule &rule : profile->columns) {
        if (!isValueRole(rule.role))
            continue;
        // The rules of a profile from Daybook 2.0 do not name their tracker.
        if (rule.trackerId.isNull() && confirmed.trackerIds.size() == 1 && !rule.series.contains(u'{') &&
            profile->series().size() == 1)
            rule.trackerId = confirmed.trackerIds.first();
        const Tracker tracker = successorOf(trackers, rule.trackerId);
        for (Tracker merged = trackers.forId(rule.trackerId); merged.isMerged() && merged.id != tracker.id;
             merged = trackers.forId(merged.mergedInto))
            rule.key = merged.mergedFields.value(rule.key, rule.key);
        rule.trackerId = tracker.id;

        const QString name = chosenNameOf(rule);
        const RecordId chosenId = findDestination(trackers, name).value_or(Tracker()).id;
        const bool isChosen =
            rule.trackerId.isNull() ? confirmed.trackerIds.contains(chosenId) : chosenId == tracker.id;
        if ((!name.isEmpty() && !isChosen) || (!rule.trackerId.isNull() && !tracker.isInUse()) ||
            (!rule.trackerId.isNull() &&
             !FieldMapper(m_columns, *profile, rule.series, tracker).acceptsUnits()))
            return {};
        if (const TrackerField *field = tracker.field(rule.key); field && field->isHidden)
            rule.role = ColumnRole::Ignored;
    }
    return profile->series().isEmpty() ? std::nullopt : profile;
}

/// Returns the name of the tracker that the user has chosen for the values of \p rule, or an empty string.
QString TableMapper::chosenNameOf(const ColumnRule &rule) const
{
    QString name = m_result.choices.value(rule.column).tracker;
    if (name.isEmpty())
        name = m_options.trackers.value(rule.series.isEmpty() ? rule.field : rule.series, m_options.tracker);
    if (name.isEmpty() && !m_options.templateId.isEmpty())
        name = templateFor(m_options.templateId).name;
    return fitTrackerName(name.trimmed());
}

/// Returns the tracker or the template that the user has chosen for the whole file, or else defaultTracker().
/// A new tracker without a template has no fields.
Tracker TableMapper::chosenTracker() const
{
    Tracker created = templateFor(m_options.templateId);
    created.name = chosenNameOf({});
    return findDestination(m_context.trackers, created.name).value_or(created);
}

/// Returns the name for a duration in the chosen destination.
QString TableMapper::durationName() const
{
    const Tracker tracker = chosenTracker();
    const auto field = std::ranges::find_if(tracker.fields, &TrackerField::isDuration);
    return field == tracker.fields.end() ? tr("Duration") : field->name;
}

/// A unit in the cells or above the header is no guess, so it replaces that of a rule.
void TableMapper::applyStatedUnits(ImportProfile &profile) const
{
    for (bool isFirst = true; ColumnRule & rule : profile.columns) {
        if (!isValueRole(rule.role) || rule.isPlaceholder)
            continue;
        const ColumnSummary &column = m_columns[rule.column];
        const QString unit =
            std::exchange(isFirst, false) && column.unit.isEmpty() ? m_table.unit : column.unit;
        const bool isInHeader = !column.name.unit.isEmpty();
        if (!unit.isEmpty() && rule.durationUnit.isEmpty() &&
            (!rule.unit || (!isInHeader && !meansUnit(unit, *rule.unit))))
            rule.unit = unit;
    }
}

/// Asks about a unit that only the saved profile states, if the user has corrected it in all stored values.
void TableMapper::reviewSavedUnits()
{
    for (ColumnRule &rule : m_profile.columns) {
        const QString saved = rule.unit.value_or(QString());
        const Tracker tracker = m_context.trackers.forId(rule.trackerId);
        const TrackerField *field = tracker.field(rule.key);
        // Durations and stones are always stored in a smaller unit.
        if (!isValueRole(rule.role) || !field || field->isDuration() || saved.isEmpty() ||
            saved == stonesAndPounds || m_result.choices.value(rule.column).unit || !m_table.unit.isEmpty() ||
            !m_columns[rule.column].unit.isEmpty() || !m_context.storedUnits)
            continue;
        QStringList units = m_context.storedUnits(tracker.id, rule.key);
        units.removeAll(QString());
        if (units.isEmpty() ||
            std::ranges::any_of(units, [&saved](const QString &unit) { return meansUnit(saved, unit); }))
            continue;
        ImportQuestion question{ImportQuestion::Topic::Unit,
                                tr("The column “%1” was last imported in %2, but no entry has that unit now.")
                                    .arg(m_table.titleOf(rule.column), saved)};
        for (const QString &unit : {units.first(), saved})
            question.answers.append(
                {tr("The File Has %1").arg(unit), columnChange({m_index, rule.column}, {.unit = unit})});
        ask(question);
    }
}

/// Two banks can use one header with opposite signs, so a convention holds only while most amounts follow it,
/// or the descriptions confirm it. A savings account has mostly credits.
void TableMapper::reviewSavedSigns()
{
    const QList<std::pair<int, ColumnRole>> columns = signedColumns(m_profile);
    if (columns.size() != 1 || columns.first().second != ColumnRole::Value || !m_profile.name.isEmpty() ||
        m_profile.signs != ImportProfile::Signs::Written)
        return;
    constexpr qint64 minConclusiveRows = 3;
    const ColumnSummary &amount = m_columns[columns.first().first];
    const int majority = amount.negatives * 2 > amount.numbers ? -1 : 1;
    const auto isConfirmed = [&] {
        const auto rule = std::ranges::find(m_profile.columns, ColumnRole::Value, &ColumnRule::role);
        return m_context.hasKnownSigns && m_context.hasKnownSigns(m_table, m_profile, *rule);
    };
    if (majority * m_profile.spendingSign < 0 && amount.numbers >= minConclusiveRows && !isConfirmed()) {
        m_profile.spendingSign = 0;
        m_profile.invertsSigns.reset();
        m_result.hasDoubtfulSigns = true;
    }
}

// --- The destinations ------------------------------------------------------------------------------------

/// Joins the series that go to one tracker, and separates the columns that go to a tracker of their own.
void TableMapper::arrangeSeries()
{
    const bool isNew = m_result.origin == Origin::Suggested || m_result.origin == Origin::Shipped;
    const bool hasOneTracker = !m_options.tracker.isEmpty() || !m_options.templateId.isEmpty();
    const QString firstSeries = m_profile.series().value(0);
    QList<int> separated;
    for (ColumnRule &rule : m_profile.columns) {
        if (!isValueRole(rule.role))
            continue;
        // Sheets for two people or accounts must not share a tracker.
        if (isNew && hasTwin() && m_result.variant != m_table.account && !m_table.isOptional &&
            !rule.series.contains(u'{'))
            rule.series = u"%1 (%2)"_s.arg(rule.series, tablePlaceholder);
        else if (m_result.origin == Origin::Suggested && m_table.isOptional)
            rule.series = tablePlaceholder;
        else if (hasOneTracker && m_result.origin != Origin::Confirmed &&
                 !m_options.trackers.contains(rule.series))
            rule.series = firstSeries;
        else if (m_result.origin == Origin::Suggested && !rule.series.contains(u'{') && rule.part == 0 &&
                 foldCase(rule.field) != foldCase(rule.series) && rule.key.isEmpty() &&
                 m_context.trackers.findByTitle(rule.field))
            separated += rule.column;
    }
    ProfileEditor editor(m_table, m_columns, m_profile);
    for (const int column : std::as_const(separated))
        editor.separate(column);
    for (const auto &[column, choice] : std::as_const(m_result.choices).asKeyValueRange()) {
        if (!choice.tracker.isEmpty())
            m_chosenNames.insert(editor.separate(column), fitTrackerName(choice.tracker.trimmed()));
    }
}

void TableMapper::chooseTracker(const QString &series)
{
    const ColumnRule first = firstRuleOf(m_profile, series);
    const QString name = m_chosenNames.value(series, chosenNameOf(first));
    const bool isConfirmed = m_result.origin == Origin::Confirmed && !first.trackerId.isNull();
    std::optional<MappedTracker> mapped;
    if (!name.isEmpty()) {
        const bool usesTemplate = name == chosenNameOf({});
        Tracker created = usesTemplate ? templateFor(m_options.templateId) : Tracker();
        created.name = name;
        mapped = MappedTracker{.tracker = findDestination(m_context.trackers, name).value_or(created),
                               .isChosen = true};
    } else if (isConfirmed) {
        mapped = MappedTracker{m_context.trackers.forId(first.trackerId)};
    } else if (m_result.origin != Origin::Given && !series.contains(u'{')) {
        mapped = guessTracker(series);
    }
    if (!mapped)
        return;
    m_result.trackers.insert(series, *mapped);
    m_profile.importsNotes |= traitsOf(mapped->tracker).isMainlyNote;
    const bool isApplied = m_result.origin == Origin::Given ||
                           (m_result.origin == Origin::Confirmed && (isConfirmed || mapped->isChosen));
    if (mapped->tracker.fields.isEmpty() || isApplied)
        return;
    // The base profile takes no ticks for values in a table with money, such as a log of fill-ups.
    for (int column = 0;
         column < m_columns.size() && !traitsOf(mapped->tracker).importRules.checkHeaders.key.isEmpty();
         ++column) {
        if (m_result.origin == Origin::Suggested && m_columns[column].hasTicks() &&
            !m_result.choices.value(column).role)
            ProfileEditor(m_table, m_columns, m_profile).setRole(column, ColumnRole::Value);
    }
    m_openFieldKeys[series] = FieldMapper(m_columns, m_profile, series, mapped->tracker).suggest();
    if (declaredTraitsOf(mapped->tracker).importRules.isDatedByEnd)
        m_isDatedByWaking |= dateByWaking(m_profile, m_table, m_columns);
}

/// Adds a ColumnRule::isPlaceholder if a journal gets only notes, and removes it if the table has a value.
void TableMapper::updatePlaceholder()
{
    QList<ColumnRule> &rules = m_profile.columns;
    if (std::ranges::any_of(
            rules, [](const ColumnRule &rule) { return isValueRole(rule.role) && !rule.isPlaceholder; }))
        rules.removeIf([](const ColumnRule &rule) { return rule.isPlaceholder; });
    const ColumnRule *note = m_profile.find(ColumnRole::Note);
    if (!note || !m_profile.series().isEmpty() || m_profile.spendingSign != 0)
        return;
    const bool isChosen = !chosenNameOf({}).isEmpty();
    const Tracker tracker =
        isChosen ? chosenTracker() : m_context.trackers.forId(m_options.preferredTrackerId);
    if (!traitsOf(tracker).isMainlyNote)
        return;
    // In the series of a deselected column, the user is still asked whether that column fills a field.
    const auto deselected = std::ranges::find_if(std::as_const(rules), &ColumnRule::describesValue);
    const ColumnRule placeholder{.headers = note->headers,
                                 .column = note->column,
                                 .role = ColumnRole::Value,
                                 .field = m_table.titleOf(note->column),
                                 .series = deselected == rules.cend() ? tracker.name : deselected->series,
                                 .unit = QString(),
                                 .isPlaceholder = true};
    rules += placeholder;
    m_profile.importsNotes = true;
    m_result.trackers.insert(placeholder.series, MappedTracker{.tracker = tracker, .isChosen = isChosen});
}

/// Returns the open tracker, the tracker with the name of \p series, or a tracker for its first value.
std::optional<MappedTracker> TableMapper::guessTracker(const QString &series)
{
    const ColumnRule first = firstRuleOf(m_profile, series);
    const bool isMoney = first.kind == TrackerKind::Amount &&
                         (m_columns[first.column].isMoney() || m_profile.spendingSign != 0);
    QList<Tracker> similar;
    std::optional<MappedTracker> named;
    for (const QList<Tracker> listed = m_context.trackers.listed(); const Tracker &tracker : listed) {
        const TrackerField *field =
            tracker.field(FieldMapper(m_columns, m_profile, series, tracker).keyOfFirstValue());
        const auto isTaken = [&tracker](const MappedTracker &other) {
            return other.tracker.id == tracker.id;
        };
        if (!field || tracker.isRemoved() || std::ranges::any_of(m_result.trackers, isTaken))
            continue;
        if (tracker.id == m_options.preferredTrackerId &&
            (m_profile.spendingSign == 0 || traitsOf(tracker).hasPayments))
            return MappedTracker{tracker};
        const QString name = foldCase(tracker.name);
        if (name == foldCase(series) || name == foldCase(u"%1 (%2)"_s.arg(series, field->unit)))
            named = MappedTracker{tracker};
        const bool hasSameValue =
            isMoney ? traitsOf(tracker).hasPayments
                    : !isGenericFieldName(first.field) &&
                          (foldCase(field->name) == foldCase(first.field) || field->key == first.key);
        // A name such as "Weight (Sample)" restricts the tracker to certain entries.
        if (hasSameValue && tracker.isActive() && field->key == tracker.fields.first().key &&
            !name.endsWith(u')'))
            similar += tracker;
    }
    if (named || similar.isEmpty())
        return named;
    if (similar.size() > 1) {
        constexpr qsizetype maxAnswers = 6;
        ImportQuestion question{ImportQuestion::Topic::Tracker, tr("Several trackers fit “%1”.").arg(series)};
        for (const Tracker &tracker : similar.mid(0, maxAnswers))
            question.answers.append(
                {tracker.title(), trackerChange(series, m_context.trackers.uniqueNameOf(tracker))});
        question.answers += newTrackerAnswer(m_context.trackers, series, {.name = series});
        ask(question);
    }
    return MappedTracker{.tracker = similar.first(), .isGuessed = true};
}

// --- The user's corrections ------------------------------------------------------------------------------

void TableMapper::applyCorrections()
{
    const auto signedBefore = signedColumns(m_profile);
    ProfileEditor editor(m_table, m_columns, m_profile);
    for (const auto &[column, choice] : std::as_const(m_result.choices).asKeyValueRange()) {
        if (choice.role)
            editor.setRole(column, *choice.role);
    }
    for (const FieldChoice &choice : std::as_const(m_fieldChoices))
        applyFieldChoice(choice);
    for (const QStringList names = m_profile.series(); const QString &series : names) {
        if (!m_result.trackers.contains(series) && signedBefore.isEmpty() && !chosenNameOf({}).isEmpty())
            chooseTracker(series);
    }
    mapChosenSides();
    applyWordsOfRatings();
    for (const auto &[column, choice] : std::as_const(m_result.choices).asKeyValueRange())
        editor.describe(column, choice);
    if (signedColumns(m_profile) != signedBefore)
        suggestSigns(m_table, m_columns, m_profile);

    m_profile.transfers += m_options.transfers;
    m_profile.transfers.removeDuplicates();
    if (m_options.invertsSigns)
        applyChosenSigns(*m_options.invertsSigns);
}

/// The choice shows the sign of spending in the file. A tracker without a convention follows most amounts.
void TableMapper::applyChosenSigns(bool invertsSigns)
{
    m_profile.invertsSigns = invertsSigns;
    const auto first = std::ranges::find_if(m_profile.columns, isValueRole, &ColumnRule::role);
    if (first == m_profile.columns.end())
        return;
    const Tracker tracker = m_result.trackers.value(first->series).tracker;
    const TrackerField *field = tracker.field(first->key);
    const ColumnSummary &amount = m_columns[first->column];
    if (field && field->spendingSign != 0)
        m_profile.spendingSign = invertsSigns ? -field->spendingSign : field->spendingSign;
    else if (m_profile.spendingSign == 0 && amount.isMoney())
        m_profile.spendingSign = amount.negatives * 2 > amount.numbers ? -1 : 1;
}

/// A name refers to a field of a destination. Any other name is that of a new field.
void TableMapper::applyFieldChoice(const FieldChoice &choice)
{
    const int column = choice.columns.isEmpty() ? -1 : choice.columns.first().column;
    const auto own = std::ranges::find_if(m_profile.columns, [column](const ColumnRule &rule) {
        return rule.describesValue() && rule.column == column;
    });
    const auto first = std::ranges::find_if(m_profile.columns, &ColumnRule::describesValue);
    QString series = first == m_profile.columns.end() ? choice.field : first->series;
    series = own == m_profile.columns.end() ? series : own->series;
    for (const ColumnRule &rule : std::as_const(m_profile.columns))
        series = isValueRole(rule.role) && rule.field == choice.field && !m_result.trackers.contains(series)
                     ? rule.series
                     : series;

    const auto apply = [&](const QString &name, const TrackerField &field, bool addsColumns) {
        ProfileEditor editor(m_table, m_columns, m_profile);
        if (choice.isSpan && choice.columns.size() == 2)
            editor.setSpan(name, field, choice.columns.first(), choice.columns.last().column);
        else
            editor.setField(name, field, choice.columns, addsColumns);
    };
    for (const QStringList names = QStringList(series) + m_result.trackers.keys();
         const QString &name : names) {
        const Tracker tracker = m_result.trackers.value(name).tracker;
        for (const QList<TrackerField> fields = tracker.visibleFields(); const TrackerField &field : fields) {
            if (foldCase(field.name) != foldCase(choice.field) && field.key != choice.field)
                continue;
            apply(name, field, tracker.aggregationOf(field) != TrackerKind::Measurement);
            m_openFieldKeys[name].removeAll(field.key);
            return;
        }
    }
    if (series.isEmpty()) { // The values are no longer bare numbers for defaultTracker().
        for (ColumnRule &rule : m_profile.columns)
            rule.series = rule.describesValue() && rule.series.isEmpty() ? choice.field : rule.series;
        if (m_result.trackers.contains(series))
            m_result.trackers.insert(choice.field, m_result.trackers.take(series));
        series = choice.field;
    }
    apply(series, {{}, choice.field}, column >= 0 && m_columns[column].isMoney());
}

/// Columns that the user has declared as outgoing and incoming money fill the field for spending.
void TableMapper::mapChosenSides()
{
    for (ColumnRule &rule : m_profile.columns) {
        if (!m_result.choices.value(rule.column).role || !isValueRole(rule.role) ||
            rule.role == ColumnRole::Value)
            continue;
        const Tracker tracker = m_result.trackers.value(rule.series).tracker;
        if (tracker.spendingField())
            rule.key = tracker.spendingField()->key;
        else if (!m_result.trackers.contains(rule.series) && m_result.origin == Origin::Suggested &&
                 !rule.series.contains(u'{'))
            rule.series = rule.field;
    }
}

/// A column of words uses the words and the scale of its rating.
void TableMapper::applyWordsOfRatings()
{
    for (ColumnRule &rule : m_profile.columns) {
        const Tracker tracker = m_result.trackers.value(rule.series).tracker;
        const TrackerField *field = tracker.field(rule.key);
        if (!isValueRole(rule.role) || !rule.hasWords || !rule.format.isEmpty() || !field ||
            field->type == FieldType::Number)
            continue;
        rule.format = field->format();
        const auto &texts = m_columns[rule.column].texts;
        for (auto text = texts.keyBegin(); text != texts.keyEnd(); ++text) {
            const auto word = std::ranges::find(field->ratingWords, foldCase(*text),
                                                [](const QString &own) { return foldCase(own); });
            if (word != field->ratingWords.end())
                rule.words[*text] = *Decimal::fromThousandths((word - field->ratingWords.begin() + 1) * 1000);
        }
    }
}

// --- Questions and notices -------------------------------------------------------------------------------

QList<int> TableMapper::correctedColumns() const
{
    QList<int> corrected;
    for (const auto &[column, choice] : m_result.choices.asKeyValueRange()) {
        if (choice.role)
            corrected += column;
    }
    for (const FieldChoice &choice : m_fieldChoices) {
        for (const ColumnIndex &index : choice.columns)
            corrected += index.column;
    }
    return corrected;
}

void TableMapper::askAboutColumns(const ImportTable &described, const ColumnReview &review)
{
    const auto hasRole = [this](ColumnRole role) {
        return std::ranges::count(m_profile.columns, role, &ColumnRule::role) > 0;
    };
    if (!hasRole(ColumnRole::Time) && !(hasRole(ColumnRole::Year) && hasRole(ColumnRole::Month))) {
        m_result.isUsable = false;
        return ask(review.missingDateQuestion());
    }
    m_result.isUsable = !m_profile.series().isEmpty();

    const QList<int> corrected = correctedColumns();
    m_result.isCorrected = !corrected.isEmpty();
    if (m_result.origin == Origin::Suggested) {
        const ColumnRule *time = m_profile.find(ColumnRole::Time);
        if (time && time->group.isEmpty() && !corrected.contains(time->column) && !m_isDatedByWaking)
            ask(review.rivalDateQuestion(m_profile, *time));
        const bool isJournal = std::ranges::any_of(m_result.trackers, [](const MappedTracker &mapped) {
            return traitsOf(mapped.tracker).isMainlyNote;
        });
        ask(isJournal ? review.rivalNoteQuestion(m_profile)
                      : review.question(m_profile, m_doubts, corrected));
        ask(askAboutCurrencyName(m_result, m_index, m_columns));
    }
    for (int column = 0; column < m_columns.size(); ++column) {
        if (m_result.origin == Origin::Suggested || corrected.contains(column) ||
            m_result.choices.value(column).isOpposite.has_value())
            ask(interpretTicks(m_result, described, {m_index, column}, m_columns[column]));
    }
    for (const auto &[series, keys] : std::as_const(m_openFieldKeys).asKeyValueRange()) {
        const Tracker tracker = m_result.trackers.value(series).tracker;
        for (const QString &key : keys) {
            auto question = FieldMapper(m_columns, m_profile, series, tracker)
                                .question(key, described, m_index, corrected);
            if (question && !m_profile.series().contains(series) && !series.contains(u'{') &&
                !series.isEmpty())
                question->answers += newTrackerAnswer(m_context.trackers, series, tracker);
            ask(question);
        }
    }
    if (!m_result.isUsable) {
        ImportQuestion question{ImportQuestion::Topic::ValueColumn, tr("No column with values was found."),
                                spanAnswers(durationName(), m_columns, described, m_index)};
        const bool canUseTemplate = chosenNameOf({}).isEmpty() || chosenTracker().fields.isEmpty();
        if (hasRole(ColumnRole::Note) && m_profile.spendingSign == 0 && canUseTemplate)
            question.answers.append({tr("Import as Journal"), {.templateId = u"journal"_s}});
        ask(question);
    }

    const bool isComplete = m_result.origin == Origin::Given ||
                            (m_result.origin == Origin::Confirmed && m_profile.name.isEmpty());
    for (int column = 0; column < m_columns.size() && isComplete; ++column) {
        if (described.numberCounts[column] == 0 ||
            (m_columns[column].isUnused() && !m_columns[column].hasTicks()) ||
            std::ranges::count(m_profile.columns, column, &ColumnRule::column) > 0)
            continue;
        ImportQuestion question{
            ImportQuestion::Topic::Role,
            tr("The profile does not describe the numbers in the column “%1”.").arg(m_table.titleOf(column))};
        for (const ColumnRole role :
             {ColumnRole::Value, ColumnRole::Debit, ColumnRole::Credit, ColumnRole::Ignored}) {
            const bool isSide = role == ColumnRole::Debit || role == ColumnRole::Credit;
            if (!isSide || (m_profile.spendingSign != 0 && !hasRole(role)))
                question.answers.append({columnRoleTitle(role), roleChange({{{m_index, column}, role}})});
        }
        ask(question);
    }
}

/// Adds the notation of this file, and the filters for its totals.
void TableMapper::completeForFile()
{
    CsvFormat chosen = m_options.format;
    if (m_result.origin == Origin::Given) {
        chosen.dateOrder = chosen.dateOrder ? chosen.dateOrder : m_profile.format.dateOrder;
        chosen.decimalPoint = chosen.decimalPoint ? chosen.decimalPoint : m_profile.format.decimalPoint;
    }
    m_profile.year = m_options.year;
    if (m_options.mixesDecimalPoints)
        m_profile.mixesDecimalPoints = m_options.mixesDecimalPoints;
    ask(detectNotation(m_table, m_columns, chosen, m_context.today, m_profile));
    m_result.ownFilters = m_profile.filters;
    // A profile that an earlier version has saved lacks the newer filters of its application.
    for (const ImportProfile &shipped : m_context.shippedProfiles) {
        if (m_result.origin == Origin::Confirmed && shipped.name == m_profile.name)
            m_profile.filters += shipped.filters;
    }
    m_profile.filters += findOtherRows(m_table, m_columns, m_profile);
    if (m_result.origin == Origin::Suggested)
        suggestInheritedDates(m_table, m_columns, m_profile);
}

void TableMapper::addNotices(const ImportTable &described)
{
    QStringList ignored;
    for (int i = 0; i < m_columns.size(); ++i) {
        if ((described.roles[i] == ColumnRole::Ignored || described.roles[i] == ColumnRole::Balance) &&
            m_columns[i].filled > 0)
            ignored += u"“%1”"_s.arg(described.titleOf(i));
    }
    constexpr qsizetype maxListedColumns = 20;
    if (ignored.size() > maxListedColumns)
        ignored = ignored.first(maxListedColumns) << u"…"_s;
    if (!ignored.isEmpty())
        m_result.notices += tr("These columns are not imported: %1.").arg(ignored.join(", "_L1));
    for (const auto &[column, choice] : std::as_const(m_result.choices).asKeyValueRange()) {
        if ((choice.unit || choice.kind || choice.scale) && !isValueRole(described.roles.value(column)))
            m_result.notices +=
                tr("The settings for the column “%1” have no effect, because it fills no field.")
                    .arg(described.titleOf(column));
    }
    const ColumnRule *time = m_profile.find(ColumnRole::Time);
    for (const ColumnRule &rule : std::as_const(m_profile.columns)) {
        if (isValueRole(rule.role) && time && !time->field.isEmpty() && rule.field == time->field)
            m_result.notices +=
                tr("The column “%1” is the start of “%2”, and each entry gets the time of its end.")
                    .arg(described.titleOf(time->column), rule.field);
        if (isValueRole(rule.role) && rule.until >= 0)
            m_result.notices +=
                tr("“%1” is the time from the column “%2” to the column “%3”.")
                    .arg(rule.field, described.titleOf(rule.column), described.titleOf(rule.until));
        if (isValueRole(rule.role) && !rule.priceOf.isEmpty())
            m_result.notices += tr("“%1” is the product of the columns “%2” and “%3”.")
                                    .arg(rule.field, described.titleOf(rule.column), rule.priceOf);
    }
    if (m_profile.inheritsDate)
        m_result.notices += tr("A row without a date gets the date of the row above.");
}

void TableMapper::ask(const std::optional<ImportQuestion> &question)
{
    if (question && !m_result.question)
        m_result.question.emplace(*question).table = m_index;
}

} // namespace daybook
