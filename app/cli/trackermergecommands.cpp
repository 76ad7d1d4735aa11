#include "app/cli/commands.h"
#include "app/cli/entrytext.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "app/cli/trackerformat.h"
#include "models/store/bulkeditor.h"
#include "models/store/importedcopies.h"
#include "sync/internal/text.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

struct MergeArguments
{
    QString name;
    QString targetName;
    QStringList fieldAssignments;
    std::optional<bool> removesDuplicates;
    MergeAnswers answers;
};

/// Prints the questions that \p answers leaves open, and fails if there are any.
Result<void> checkMergeAnswers(Console &console, const TrackerMapping &mapping, const MergeAnswers &answers)
{
    const TrackerMerge merge = TrackerMerge::of(mapping, answers, QLocale::c());
    if (merge.openQuestions.isEmpty())
        return {};
    QJsonArray questions;
    QString text;
    for (const MergeQuestion &question : merge.openQuestions) {
        questions.append(QJsonObject{{u"key"_s, question.key},
                                     {u"subject"_s, question.subject},
                                     {u"target"_s, question.targetText},
                                     {u"source"_s, question.sourceText},
                                     {u"allowsBoth"_s, question.allowsBoth}});
        const QString key = toSingleLine(question.key);
        text += u"%1\n  --keep %2=target  %3\n  --keep %2=source  %4\n"_s.arg(
            toSingleLine(question.subject), key, toSingleLine(question.targetText),
            toSingleLine(question.sourceText));
        if (question.allowsBoth)
            text += u"  --keep %1=both\n"_s.arg(key);
    }
    console.printResult({{u"questions"_s, questions}}, text);
    return Error{
        ErrorKind::InvalidArgument,
        u"The settings of the trackers differ. Nothing was merged. Add one --keep option for each listed setting."_s,
        u"MERGE_QUESTION"_s};
}

Result<ExitCode> runTrackerMerge(const CommandContext &context, const MergeArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Tracker source, findTracker(trackers, arguments.name));
    TRY_ASSIGN(const Tracker target, findTracker(trackers, arguments.targetName));
    TRY_ASSIGN(const qint64 count, countEntries(*store, source));
    TRY_ASSIGN(const TrackerMapping mapping,
               confirmMapping(TrackerMapping::propose(source, target), arguments.fieldAssignments));
    TRY(checkMergeAnswers(context.console, mapping, arguments.answers));
    QList<RecordId> duplicates;
    if (arguments.removesDuplicates.value_or(true)) {
        TRY_ASSIGN(duplicates, findDuplicates(*store, mapping));
    }
    if (!duplicates.isEmpty() && !arguments.removesDuplicates) {
        constexpr qsizetype maxExamples = 20;
        TRY_ASSIGN(const auto examples, readEntries(*store, duplicates.mid(0, maxExamples)));
        QList<EntryRow> rows;
        for (const Entry &entry : examples)
            rows.append({shortId(entry.id), entry.fields});
        context.console.printDiagnostic(entryTable(rows, trackers, u"ID"_s, {}, true));
        return Error{
            ErrorKind::InvalidArgument,
            u"Both trackers have %1 with the same content. Nothing was merged. Add --duplicates "
            u"remove "
            u"to keep one copy of each, or add --duplicates keep."_s.arg(formatEntryCount(duplicates.size())),
            u"MERGE_QUESTION"_s};
    }
    const auto merged = BulkEditor(*store).mergeTracker(mapping, arguments.answers, duplicates);
    context.notifyDataChanged(); // A failed merge may have moved some entries.
    TRY(merged);
    for (const QString &warning : removedFieldWarnings(mapping))
        context.console.printWarning(warning);
    TRY(warnAboutUnlikelyEntries(context, *store, target.id));
    TRY_ASSIGN(const qint64 remaining, countEntries(*store, source));
    if (remaining > 0)
        context.console.printWarning(
            u"%1 did not fit the fields of the target. Sync, and then merge again."_s.arg(
                formatEntryCount(remaining)));
    QString fields;
    for (const TrackerField &from : source.visibleFields()) {
        const TrackerField *to = target.field(mapping.keys.value(from.key));
        const QString targetTitle = to ? to->title() : u"a new field"_s;
        fields += toSingleLine(u"  %1 -> %2"_s.arg(from.title(), targetTitle)) + u'\n';
    }
    if (const QStringList added = TrackerMerge::of(mapping).addedFormulas; !added.isEmpty())
        fields += toSingleLine(u"Added calculated fields: %1"_s.arg(added.join(", "_L1))) + u'\n';
    if (!duplicates.isEmpty())
        fields += u"Removed duplicates: %1\n"_s.arg(duplicates.size());
    return context.console.printResult(
        {{u"moved"_s, count - remaining}, {u"duplicates"_s, duplicates.size()}},
        u"Moved %1 from %2 to %3.\n"_s.arg(formatEntryCount(count - remaining), toSingleLine(source.title()),
                                           toSingleLine(target.title())) +
            fields);
}

struct CombineArguments
{
    QString name;
    QString field;
    QString targetField;
};

Result<ExitCode> runCombineFields(const CommandContext &context, const CombineArguments &arguments)
{
    const auto combine = [&arguments](EntryStore &store, const Tracker &tracker) -> Result<void> {
        TRY_ASSIGN(const QString fromKey, findFieldKey(tracker, arguments.field));
        TRY_ASSIGN(const QString toKey, findFieldKey(tracker, arguments.targetField));
        return BulkEditor(store).combineFields(tracker, fromKey, toKey);
    };
    return changeTracker(context, arguments.name, combine);
}

} // namespace

void addTrackerMergeCommand(Command parent)
{
    const Command command =
        parent.addCommand("merge", "Move all entries and settings to another tracker", {"Wieght Weight"},
                          "Fields are matched by name, and units are converted. Later entries for TRACKER\n"
                          "go to TARGET-TRACKER. If both trackers have the same name, give their ids.");
    MergeArguments &arguments = command.setHandler(runTrackerMerge, CommandKind::ChangesEntries);
    addTrackerArgument(command, arguments.name);
    command.addArgument("TARGET-TRACKER", "The tracker that remains", arguments.targetName);
    addMapOption(command, arguments.fieldAssignments);
    command.addHandledOption("--keep", "KEY=SIDE", "Keep a setting of the target, the source or both",
                             [&arguments](const QString &text) -> Result<void> {
                                 const Choices<MergeAnswer> sides{{"target", MergeAnswer::Target},
                                                                  {"source", MergeAnswer::Source},
                                                                  {"both", MergeAnswer::Both}};
                                 TRY_ASSIGN(arguments.answers[text.section(u'=', 0, -2)],
                                            parseChoice(sides, text.section(u'=', -1)));
                                 return {};
                             });
    command.addChoiceOption("--duplicates", "ACTION", "For entries that both have",
                            arguments.removesDuplicates, Choices<bool>{{"remove", true}, {"keep", false}});
}

void addCombineFieldsCommand(Command parent)
{
    const Command command = parent.addCommand("combine-fields", "Move the values of a field to another field",
                                              {"Body \"Fat (2)\" Fat"});
    CombineArguments &arguments = command.setHandler(runCombineFields, CommandKind::ChangesEntries);
    addTrackerArgument(command, arguments.name);
    command.addArgument("FIELD", "The field to remove", arguments.field, parseText);
    command.addArgument("TARGET", "The field that remains", arguments.targetField, parseText);
}

} // namespace daybook
