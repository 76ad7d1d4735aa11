#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/sampledata.h"
#include "models/store/importwriter.h"
#include "sync/core/text.h"

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

Error invalidDefinition(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

/// Returns the field of \p tracker that is called \p name, or null. A visible field takes precedence.
TrackerField *findField(Tracker &tracker, const QString &name)
{
    TrackerField *match = nullptr;
    for (TrackerField &field : tracker.fields) {
        if (foldCategory(field.name) == foldCategory(name) && (!match || match->isHidden))
            match = &field;
    }
    return match;
}

Result<TrackerField *> findVisibleField(Tracker &tracker, const QString &name)
{
    if (TrackerField *field = findField(tracker, name); field && !field->isHidden)
        return field;
    QStringList names;
    for (const TrackerField &field : tracker.visibleFields())
        names += field.name;
    return invalidDefinition(
        u"The tracker has no field '%1'. Use one of these: %2."_s.arg(name, names.join(", "_L1)));
}

Result<void> applyFieldOptions(Tracker &tracker, const TrackerOptions &options)
{
    for (const auto &[name, newName] : options.renamedFields) {
        TRY_ASSIGN(TrackerField *const field, findVisibleField(tracker, name));
        if (const TrackerField *other = findField(tracker, newName);
            other && other != field && !other->isHidden)
            return invalidDefinition(
                u"The tracker already has a field '%1'. Choose another name."_s.arg(newName));
        field->name = newName;
    }
    for (const QString &name : options.removedFields) {
        TRY_ASSIGN(TrackerField *const field, findVisibleField(tracker, name));
        if (field->key == tracker.fields.first().key)
            return invalidDefinition(u"The first field cannot be removed. Use --rename-field instead."_s);
        field->isHidden = true;
    }
    for (const TrackerOptions::Field &option : options.fields) {
        if (!findField(tracker, option.name))
            tracker.addField({.key = {}, .name = option.name});
        TrackerField *field = findField(tracker, option.name);
        field->isHidden = false;
        field->unit = option.unit.value_or(field->unit);
        if (option.format) {
            field->decimals = option.format->decimals;
            field->isDuration = option.format->isDuration;
        }
    }
    return {};
}

/// Parses \p text as a value of \p field. Empty text yields no value.
Result<std::optional<Decimal>> parseOptionalValue(const TrackerField &field, const QString &text)
{
    if (text.isEmpty())
        return std::optional<Decimal>();
    TRY_ASSIGN(const Decimal value, parseValueArgument(field, text));
    return std::optional(value);
}

/// Returns \p tracker with the members that \p options sets. EntryStore::saveTracker() validates the result.
Result<Tracker> withTrackerOptions(Tracker tracker, const TrackerOptions &options)
{
    TRY(applyFieldOptions(tracker, options));
    for (const TrackerOptions::Target &target : options.targets) {
        TRY_ASSIGN(
            TrackerField *const field,
            findVisibleField(tracker, target.field.isEmpty() ? tracker.fields.first().name : target.field));
        TRY_ASSIGN(field->minimum, parseOptionalValue(*field, target.minimum));
        TRY_ASSIGN(field->maximum, parseOptionalValue(*field, target.maximum));
    }
    if (options.defaultValue) {
        TRY_ASSIGN(tracker.defaultValue, parseOptionalValue(tracker.fields.first(), *options.defaultValue));
    }
    tracker.kind = options.kind.value_or(tracker.kind);
    tracker.targetPeriod = options.targetPeriod.value_or(tracker.targetPeriod);
    tracker.color = options.color.value_or(tracker.color);
    tracker.reminder = options.reminder.value_or(tracker.reminder);
    return tracker;
}

/// Notifies the desktop application of a change, and prints the tracker \p key as it is stored now.
Result<ExitCode> reportTracker(const CommandContext &context, const EntryStore &store, const QString &key)
{
    context.notifyDataChanged();
    TRY_ASSIGN(const TrackerList trackers, store.trackers());
    const Tracker tracker = trackers.forCategory(key);
    context.console.printResult(toJson(tracker), toText(tracker));
    return ExitCode::Success;
}

/// Saves the result of \p change for the tracker that the command line names.
Result<ExitCode> changeTracker(const CommandContext &context,
                               const std::function<Result<Tracker>(Tracker)> &change)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Tracker tracker, findTracker(trackers, *context.arguments.tracker));
    TRY_ASSIGN(const Tracker changed, change(tracker));
    TRY(store->saveTracker(changed));
    return reportTracker(context, *store, tracker.key);
}

Result<ExitCode> setArchived(const CommandContext &context, bool isArchived)
{
    return changeTracker(context, [isArchived](Tracker tracker) {
        tracker.isArchived = isArchived;
        return tracker;
    });
}

Result<qint64> countEntries(const EntryStore &store, const Tracker &tracker)
{
    TRY_ASSIGN(const auto ids, store.entryIds({.category = tracker.key}));
    return ids.size();
}

/// Adds \p entries in one transaction, so that an interrupted command adds none of them.
Result<void> addAtomically(const CommandContext &context, AccountId account,
                           const QList<EntryFields> &entries)
{
    QList<ImportedEntry> batch;
    for (const EntryFields &fields : entries)
        batch.append({fields});
    TRY_ASSIGN(const auto writer, ImportWriter::open(context.paths.database(account), false));
    TRY(writer->add(batch));
    return writer->flush();
}

ExitCode reportSampleData(Console &console, qint64 trackerCount, qint64 entryCount)
{
    console.printResult(
        {{u"trackers"_s, trackerCount}, {u"entries"_s, entryCount}},
        trackerCount == 0
            ? u"The sample data was added before. Nothing was changed.\n"_s
            : u"Added %1 sample trackers and %2.\n"_s.arg(trackerCount).arg(formatEntryCount(entryCount)));
    return ExitCode::Success;
}

} // namespace

Result<ExitCode> runTrackerAdd(const CommandContext &context)
{
    const TrackerOptions &options = context.arguments.trackerOptions;
    const QString name = context.arguments.tracker->trimmed();
    if (name.isEmpty())
        return invalidDefinition(u"The name is required. Run 'daybook-cli tracker add --help' for usage."_s);
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    if (const auto existing = trackers.findByName(name))
        return Error{ErrorKind::InvalidArgument,
                     u"The tracker '%1' already exists. Run 'daybook-cli tracker edit' to change it."_s.arg(
                         existing->name),
                     duplicateTrackerName};
    Tracker definition = options.templateDefinition.value_or(Tracker::forCategory(name));
    definition.name = name;
    if (!options.templateDefinition && !options.fields.isEmpty())
        definition.fields.clear();
    TRY_ASSIGN(definition, withTrackerOptions(definition, options));
    const Tracker tracker = trackers.prepareNew(definition);
    TRY(store->saveTracker(tracker));
    return reportTracker(context, *store, tracker.key);
}

Result<ExitCode> runTrackerList(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    QJsonArray array;
    QString text;
    for (const Tracker &tracker : trackers.listed()) {
        array.append(toJson(tracker));
        text += toText(tracker);
    }
    context.console.printResult({{u"trackers"_s, array}}, text);
    return ExitCode::Success;
}

Result<ExitCode> runTrackerEdit(const CommandContext &context)
{
    return changeTracker(context, [&context](Tracker tracker) {
        return withTrackerOptions(std::move(tracker), context.arguments.trackerOptions);
    });
}

Result<ExitCode> runTrackerRename(const CommandContext &context)
{
    return changeTracker(context, [&context](Tracker tracker) {
        tracker.name = context.arguments.otherTracker.trimmed();
        return tracker;
    });
}

Result<ExitCode> runTrackerArchive(const CommandContext &context) { return setArchived(context, true); }

Result<ExitCode> runTrackerUnarchive(const CommandContext &context) { return setArchived(context, false); }

Result<ExitCode> runTrackerMerge(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Tracker source, findTracker(trackers, *context.arguments.tracker));
    TRY_ASSIGN(const Tracker target, findTracker(trackers, context.arguments.otherTracker));
    TRY_ASSIGN(const qint64 count, countEntries(*store, source));
    const auto merged = store->mergeTracker(source, target);
    context.notifyDataChanged(); // A failed merge may have moved some entries.
    TRY(merged);
    context.console.printResult({{u"moved"_s, count}},
                                u"Moved %1 from %2 to %3.\n"_s.arg(formatEntryCount(count),
                                                                   toSingleLine(source.title()),
                                                                   toSingleLine(target.title())));
    return ExitCode::Success;
}

Result<ExitCode> runTrackerDelete(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const Tracker tracker, findTracker(trackers, *context.arguments.tracker));
    TRY_ASSIGN(const qint64 count, countEntries(*store, tracker));
    if (count > 0 && !context.arguments.skipConfirmation)
        return Error{
            ErrorKind::InvalidArgument,
            u"Deleting '%1' also deletes %2. Add --yes to confirm, or archive the tracker instead."_s.arg(
                tracker.title(), formatEntryCount(count))};
    const auto deleted = store->deleteTracker(tracker);
    context.notifyDataChanged(); // A failed deletion may have deleted some entries.
    TRY(deleted);
    context.console.printResult(
        {{u"deleted"_s, count}},
        u"Deleted %1 and %2.\n"_s.arg(toSingleLine(tracker.title()), formatEntryCount(count)));
    return ExitCode::Success;
}

Result<ExitCode> runSettings(const CommandContext &context)
{
    const Arguments &arguments = context.arguments;
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const AccountSettings stored, store->settings());
    const AccountSettings settings{arguments.weekStart.value_or(stored.weekStart),
                                   arguments.dayStartHour.value_or(stored.dayStartHour),
                                   arguments.timeZone.value_or(stored.timeZone)};
    if (settings != stored) {
        TRY(store->saveSettings(settings));
        context.notifyDataChanged();
    }
    context.console.printResult(toJson(settings), toText(settings));
    return ExitCode::Success;
}

Result<ExitCode> runSampleData(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const bool hasPulled, store->hasPulled());
    if (!store->account().isLocalOnly() && !hasPulled)
        return Error{ErrorKind::Rejected,
                     u"The account may have data on the server. Run 'daybook-cli sync' first."_s};

    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    const SampleData sample = createSampleData(context.clock.now());
    QList<RecordChange> definitions;
    qsizetype usedCount = 0;
    for (const Tracker &definition : sample.trackers) {
        const Tracker stored = trackers.forCategory(definition.key);
        // The record remains after the user has renamed, merged or deleted the tracker.
        if (stored.record)
            return reportSampleData(context.console, 0, 0);
        usedCount += stored.latestEntryAt ? 1 : 0;
        definitions += trackers.prepareNew(definition).toChange();
    }
    if (trackers.listed().size() > usedCount)
        return Error{ErrorKind::Rejected, u"Sample data can only be added to an empty account. Use --data "
                                          "with a new folder to try it."_s};
    // The definitions are written last. If only the entries exist, an earlier run was interrupted.
    if (usedCount == 0)
        TRY(addAtomically(context, store->account().id, sample.entries));
    TRY(store->apply(MutationKind::Import, definitions));
    context.notifyDataChanged();
    return reportSampleData(context.console, definitions.size(), usedCount == 0 ? sample.entries.size() : 0);
}

} // namespace daybook
