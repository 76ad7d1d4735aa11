#include "models/import/suggest/namecolumn.h"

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
    for (ColumnRule &rule : mapping.profile.columns) {
        if (isValueRole(rule.role))
            rule.series = trackerPlaceholder;
    }
    mapping.trackers.insert(trackerPlaceholder, destination);
    mapping.hasTrackerPerName = true;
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
        const bool hasSeveralNames = isSuggested && columns.at(chosen->column).texts.size() > 1;
        if (namesAnyTracker || mapsSeries || !(hasSeveralNames || wasSeparated))
            return {};
        if (!headers.isEmpty())
            separateByName(mapping, *chosen, destination);
        else if (const auto known = trackerNamedIn(columns.at(chosen->column), trackers);
                 known && wasSeparated)
            separateByName(mapping, *chosen, {*known});
        return {};
    }
    if (headers.isEmpty() || !isSuggested)
        return {};

    const QRegularExpression nameHeader(headers, QRegularExpression::CaseInsensitiveOption);
    std::optional<ImportQuestion> question;
    for (ColumnRule &rule : profile.columns) {
        const ColumnSummary column = columns.value(rule.column);
        if ((rule.role != ColumnRole::Note && !rule.isOmittedNote) ||
            mapping.choices.value(rule.column).role || column.texts.size() < 2 ||
            column.maxLength > maximumTrackerNameCodePoints || column.isNamed({Term::Note}))
            continue;
        if (column.name.name.contains(nameHeader) || trackerNamedIn(column, trackers)) {
            separateByName(mapping, rule, destination);
            return {};
        }
        if (question || column.filled < column.rowCount || column.texts.size() == column.filled)
            continue;
        const ColumnIndex choice{index, rule.column};
        question = {ImportQuestion::Topic::Role,
                    TableMapper::tr(
                        "The column “%1” has texts such as “%2” and “%3”. Does each need its own tracker?")
                        .arg(table.titleOf(rule.column), column.texts.firstKey(), column.texts.lastKey()),
                    {{TableMapper::tr("Use Separate Trackers"), roleChange({{choice, ColumnRole::Tracker}})},
                     {TableMapper::tr("Keep as Notes"), roleChange({{choice, ColumnRole::Note}})}}};
    }
    return question;
}

} // namespace daybook
