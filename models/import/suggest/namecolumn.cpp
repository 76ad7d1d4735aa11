#include "models/import/suggest/namecolumn.h"

#include "models/import/suggest/subjectrules.h"
#include "models/subjects/subject.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

QString nameHeadersOf(const Tracker &tracker) { return traitsOf(tracker).importRules.nameHeaders; }

/// Returns a tracker with ImportRules::nameHeaders that a cell of \p column names.
std::optional<Tracker> trackerNamedIn(const ColumnSummary &column, const TrackerList &trackers)
{
    for (auto text = column.texts.keyBegin(); text != column.texts.keyEnd(); ++text) {
        if (auto tracker = findDestination(trackers, *text); tracker && !nameHeadersOf(*tracker).isEmpty())
            return tracker;
    }
    return {};
}

void separateByName(TableMapping &mapping, ColumnRule &names, const MappedTracker &destination)
{
    names.role = ColumnRole::Tracker;
    names.isOmittedNote = false;
    names.words.clear();
    for (ColumnRule &rule : mapping.profile.columns) {
        if (isValueRole(rule.role))
            rule.series = trackerPlaceholder;
    }
    mapping.trackers.insert(trackerPlaceholder, destination);
    mapping.hasTrackerPerName = true;
}

ImportQuestion nameQuestion(const Table &table, ColumnIndex index, const ColumnSummary &column)
{
    return {ImportQuestion::Topic::Role,
            TableMapper::tr("The column “%1” has texts such as “%2”. Does each need its own tracker?")
                .arg(table.titleOf(index.column), column.texts.keys().mid(0, 3).join(", "_L1)),
            {{TableMapper::tr("Use Separate Trackers"), roleChange({{index, ColumnRole::Tracker}})},
             {TableMapper::tr("Keep as Notes"), roleChange({{index, ColumnRole::Note}})}}};
}

/// Asks about a column with several names, if only the headers suggest the subject.
std::optional<ImportQuestion> askAboutSuspectedNames(const TableMapping &mapping, const Table &table,
                                                     int index, const QList<ColumnSummary> &columns)
{
    for (const QList<ImportRules> suspected = suspectedRules(mapping, table);
         const ImportRules &rules : suspected) {
        const QRegularExpression header(rules.nameHeaders, QRegularExpression::CaseInsensitiveOption);
        for (const ColumnRule &rule : mapping.profile.columns) {
            const ColumnSummary &column = columns.at(rule.column);
            if ((rule.role == ColumnRole::Note || rule.isOmittedNote) && !rules.nameHeaders.isEmpty() &&
                column.name.name.contains(header) && column.texts.size() > 1 &&
                !mapping.choices.value(rule.column).role)
                return nameQuestion(table, {index, rule.column}, column);
        }
    }
    return {};
}

} // namespace

std::optional<ImportQuestion> applyNameColumn(TableMapping &mapping, const Table &table, int index,
                                              const QList<ColumnSummary> &columns,
                                              const TrackerList &trackers, const ImportOptions &options)
{
    ImportProfile &profile = mapping.profile;
    if (profile.series().size() != 1)
        return {};
    const MappedTracker destination = mapping.trackers.value(profile.series().constFirst());
    const QString headers = nameHeadersOf(destination.tracker);

    const bool isSuggested = mapping.origin == TableMapping::Origin::Suggested;
    const auto chosen = std::ranges::find(profile.columns, ColumnRole::Tracker, &ColumnRule::role);
    if (chosen != profile.columns.end()) {
        // A table such as Daybook's own layout names trackers of any subject.
        const bool namesAnyTracker =
            std::ranges::count(profile.identity, QString(trackerPlaceholder), &ColumnRule::series) > 0;
        const bool wasSeparated = profile.series().constFirst() == trackerPlaceholder;
        // A script can refer to a suggested series, such as "Dose (Alphazol)".
        const QString prefix = profile.series().constFirst().section(u'{', 0, 0);
        const bool mapsSeries = prefix.endsWith(u'(') && !options.trackers.keys().filter(prefix).isEmpty();
        const bool hasSeveralNames = mapping.choices.value(chosen->column).role ||
                                     (isSuggested && columns.at(chosen->column).texts.size() > 1);
        if (namesAnyTracker || mapsSeries || !(hasSeveralNames || wasSeparated))
            return {};
        if (!headers.isEmpty())
            separateByName(mapping, *chosen, destination);
        else if (const auto known = trackerNamedIn(columns.at(chosen->column), trackers);
                 known && wasSeparated)
            separateByName(mapping, *chosen, {*known});
        return {};
    }
    if (mapping.origin == TableMapping::Origin::Given)
        return {};
    if (headers.isEmpty())
        return isSuggested ? askAboutSuspectedNames(mapping, table, index, columns) : std::nullopt;

    const QRegularExpression nameHeader(headers + "|name"_L1, QRegularExpression::CaseInsensitiveOption);
    std::optional<ImportQuestion> question;
    for (ColumnRule &rule : profile.columns) {
        const ColumnSummary column = columns.value(rule.column);
        if ((rule.role != ColumnRole::Note && !rule.isOmittedNote) || column.filled == 0 ||
            column.maxLength > maximumTrackerNameCodePoints || column.isNamed({Term::Note}))
            continue;
        const std::optional<Tracker> named = trackerNamedIn(column, trackers);
        const bool hasNames = column.name.name.contains(nameHeader) || named;
        const bool isChosen = mapping.choices.value(rule.column).role.has_value();
        const bool hasSeveral = column.texts.size() > 1;
        if (isSuggested && hasNames && hasSeveral && !isChosen) {
            separateByName(mapping, rule, destination);
            return {};
        }
        // The words of the rule are the names that the user has left in the notes of this tracker.
        const bool isKnown =
            column.allTextsMatch([&rule](const QString &text) { return rule.words.contains(text); });
        const bool namesOther =
            hasNames && !isKnown &&
            (hasSeveral || !rule.words.isEmpty() || (named && named->id != destination.tracker.id));
        const bool repeatsTexts = isSuggested && hasSeveral && column.filled == column.rowCount &&
                                  column.texts.size() < column.filled;
        for (auto text = column.texts.keyBegin();
             text != column.texts.keyEnd() && hasNames && (isSuggested || isChosen); ++text)
            rule.words.insert(*text, std::nullopt);
        if (question || isChosen || !(namesOther || repeatsTexts))
            continue;
        question = nameQuestion(table, {index, rule.column}, column);
    }
    return question;
}

void separateByChosenColumn(TableMapping &mapping)
{
    if (!mapping.profile.find(ColumnRole::Tracker))
        return;
    for (ColumnRule &rule : mapping.profile.columns) {
        if (!isValueRole(rule.role) || rule.series.contains(trackerPlaceholder))
            continue;
        const QString chosen = mapping.trackers.value(rule.series).tracker.name;
        const QString name = chosen.isEmpty() ? rule.series : chosen;
        rule.series =
            name.isEmpty() ? QString(trackerPlaceholder) : u"%1 (%2)"_s.arg(name, trackerPlaceholder);
        rule.trackerId = {};
    }
}

} // namespace daybook
