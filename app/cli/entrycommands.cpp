#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/cli/sharedoptions.h"
#include "models/calendar/timeresolver.h"
#include "models/entry/fieldtext.h"
#include "models/import/parsers/datetimeparser.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "models/tracker/valuetext.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int defaultListLimit = 50;
constexpr int listPageSize = 1000;
constexpr auto keepBothHint =
    "Keeping both versions is not possible here. Use --keep with mine or theirs."_L1;

constexpr const char *timeHelp =
    R"(TIME is a date without a time (2026-05-01), a local time ("2026-05-01 09:00"), or
an RFC 3339 time with an offset (2026-05-01T09:00:00+09:00).)";

constexpr const char *valueHelp =
    R"(VALUE is a number with up to 3 decimals, or a duration such as 7:30. Separate the
values of several fields with slashes or spaces, as in 120/80/64. A number is in
the unit of its field, unless it names another unit, as in 176.4lb. If the field
has had another unit, a script must name the unit. Money can be a calculation,
as in 84/2, and /1200 is income.
)";

/// The arguments of `add` and `edit`.
struct EntryArguments
{
    QString entryId;
    std::optional<QString> tracker; ///< a name for resolveTracker()
    QString values;                 ///< see assignValues()
    QString oldMeterReadings;       ///< has the same form as `values`
    QStringList units;              ///< see withInputUnits()
    bool isConfirmed = false;
    std::optional<EntryTime> recordedAt;
    QStringList fieldAssignments; ///< see confirmMapping()
    std::optional<QString> note;
    QMap<QString, FieldValue> additionalFields; ///< by field name; an absent value clears the field
};

/// Returns \p text, which has the values of consecutive fields. Checks only their syntax, because the tracker
/// is not known yet.
Result<QString> parseValueList(const QString &text)
{
    const QStringList values = splitValues(text, {});
    for (const QString &value : values) {
        const FieldType type = value.contains(u':') ? FieldType::Duration : FieldType::Number;
        if (value != "-"_L1 && isBareNumber(value) && (!value.isEmpty() || values.size() == 1))
            TRY(parseValueArgument({.key = {}, .type = type}, value));
    }
    return text;
}

Result<EntryTime> parseTime(const QString &text)
{
    if (const auto time = EntryTime::fromString(text))
        return time;
    // ParsedDateTime also accepts ambiguous forms such as 03/04/05, so restrict it to ISO 8601.
    static const QRegularExpression isoPattern(
        uR"(^\d{4}-\d\d-\d\d([ T]\d\d:\d\d(:\d\d)?(Z|[+-]\d\d:\d\d)?)?$)"_s);
    std::optional<ParsedDateTime> parsed;
    if (isoPattern.match(text).hasMatch())
        parsed = ParsedDateTime::parse(QString(text).replace(u' ', u'T'));
    if (!parsed)
        return expectedError(u"2026-05-01, '2026-05-01 09:00' or an RFC 3339 time"_s, text);
    const QDate date = parsed->date(DateOrder::YearFirst);

    const QTime time =
        QTime::fromMSecsSinceStartOfDay(int(parsed->timeOfDay.value_or(Milliseconds()).count()));
    if (date.isValid() && time.isValid()) {
        const Instant clockTime = clockTimeOf(date, Milliseconds(time.msecsSinceStartOfDay()));
        QList<OffsetDateTime> times;
        if (parsed->utcOffset)
            times.append(OffsetDateTime{clockTime - *parsed->utcOffset, *parsed->utcOffset});
        else
            times = TimeResolver().resolve(clockTime);
        // The conversion checks the range of years.
        if (!times.isEmpty() && OffsetDateTime::fromRfc3339(times.first().toRfc3339().toStdString()))
            return EntryTime(times.first());
    }
    return Error{ErrorKind::InvalidArgument,
                 u"'%1' does not exist in the calendar or the local time zone"_s.arg(text)};
}

Option addEntryId(Command command, QString &entryId)
{
    return command.addOption("ENTRY-ID", "", "An id, or 4 or more characters of its end or start", entryId);
}

/// Makes \p command pass its only argument, the id of an entry, to \p handler.
void setEntryHandler(Command command, Result<ExitCode> (*handler)(const CommandContext &, const QString &),
                     CommandKind kind = CommandKind::Ordinary)
{
    addEntryId(command, command.setHandler(handler, kind)).required();
}

void addFieldOptions(Command command, EntryArguments &arguments)
{
    command.addOption("--at", "TIME", "The time of the entry", arguments.recordedAt, parseTime);
    addTrackerOption(command, "The name or the id of the tracker", arguments.tracker);
    command.addOption("--note", "TEXT", "The note, up to 2000 characters", arguments.note);
    for (const Field &field : additionalEntryFields()) {
        const bool isText = field.type == Field::Text;
        const QString limit = isText ? u"%1 characters"_s.arg(field.maximumCodePoints) : u"3 decimals"_s;
        command.addHandledOption("--" + field.name.toStdString(), isText ? "TEXT" : "VALUE",
                                 u"The %1, up to %2"_s.arg(field.name, limit).toStdString(),
                                 [&arguments, field](const QString &text) -> Result<void> {
                                     TRY_ASSIGN(arguments.additionalFields[field.name],
                                                parseFieldValue(field, text));
                                     return {};
                                 });
    }
    command.addOption("--old-meter", "VALUE", "The last reading of a replaced meter",
                      arguments.oldMeterReadings, parseValueList);
    addUnitOption(command, arguments.units);
    command.addFlag("--confirm", "Confirm that an unlikely value is correct", arguments.isConfirmed);
}

QJsonObject deletedEntryJson(const RecordId &id)
{
    return {{u"clientEntryId"_s, id.toString()}, {u"deleted"_s, true}};
}

/// Fails if \p id belongs to a tracker or a setting.
Result<void> checkIsEntry(const EntryStore &store, const RecordId &id)
{
    if (const auto record = store.record(id); record && record->collection.name != entryCollection().name)
        return Error{ErrorKind::InvalidArgument,
                     u"The id belongs to a tracker or a setting. Use 'daybook-cli tracker' or 'daybook-cli "
                     "settings' to change it."_s};
    return {};
}

/// Notifies the desktop application of a change to record \p id, and prints the record.
Result<ExitCode> reportChange(const CommandContext &context, const EntryStore &store, const RecordId &id)
{
    context.notifyDataChanged();
    const auto record = store.record(id);
    // The change is saved, so a failure here must not fail the command.
    const auto trackers = store.trackers();
    QJsonObject json = deletedEntryJson(id);
    if (record)
        json = toJson(*record, trackers ? *trackers : TrackerList());
    context.console.printResult(json, id.toString() + u'\n');
    return ExitCode::Success;
}

/// Applies \p mutate to the entry, tracker or setting with the full or abbreviated \p entryId.
Result<ExitCode> mutateRecord(const CommandContext &context, const QString &entryId,
                              const std::function<Result<void>(EntryStore &, const RecordId &)> &mutate)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const auto id, resolveEntryId(*store, entryId));
    TRY(mutate(*store, id));
    return reportChange(context, *store, id);
}

/// Returns \p entry, which belongs to \p tracker, with the values that the command line sets.
Result<EntryFields> withFieldOptions(const Tracker &tracker, EntryFields entry,
                                     const EntryArguments &arguments)
{
    TRY_ASSIGN(const Tracker input, withInputUnits(tracker, arguments.units));
    TRY(assignValues(input, arguments.values, entry.values));
    TRY(assignValues(input, arguments.oldMeterReadings, entry.replacedReadings));
    for (const TrackerField &field : tracker.visibleFields()) {
        const bool isReplaced = !arguments.oldMeterReadings.isEmpty() && entry.replacedReading(field.key);
        if (isReplaced && tracker.aggregationOf(field) != TrackerKind::Meter)
            return Error{
                ErrorKind::InvalidArgument,
                u"'%1' is not a meter. Omit --old-meter, or choose another tracker."_s.arg(field.name)};
    }
    entry.isConfirmed = entry.isConfirmed || arguments.isConfirmed;
    entry.recordedAt = arguments.recordedAt.value_or(entry.recordedAt);
    entry.note = arguments.note.value_or(entry.note);
    Fields result = entry;
    for (const auto &[name, value] : arguments.additionalFields.asKeyValueRange())
        result.set(name, value);
    return EntryFields::from(result);
}

/// Calls checkEntry() with the stored entries around \p draft. \p original is empty for a new entry.
Result<CheckedEntry> checkDraft(const EntryStore &store, const Tracker &tracker, const EntryFields &draft,
                                const EntryArguments &arguments, const std::optional<Entry> &original = {})
{
    const RecordId excludedId = original ? original->id : RecordId();
    const auto originalFields = original ? std::optional(original->fields) : std::nullopt;
    TRY_ASSIGN(const auto adjacent, store.adjacentEntries(tracker, draft.recordedAt, excludedId));
    TRY_ASSIGN(const CheckedEntry checked, checkEntry(draft, tracker, adjacent, originalFields));
    return arguments.isConfirmed ? checked.confirmed() : checked;
}

/// Prints the question about the saved \p entry as a warning, because a script cannot answer it.
void warnAboutQuestion(Console &console, const CheckedEntry &entry, const RecordId &id)
{
    const auto &question = entry.question();
    if (!question)
        return;
    QString advice = u"Run 'daybook-cli edit %1' to correct it, or add --confirm to keep it."_s;
    if (question->reason == UnusualValue::Reason::SamePayment)
        advice = u"If it is the same payment, run 'daybook-cli delete %1'."_s;
    else if (question->reason == UnusualValue::Reason::BelowPreviousReading && !question->isOldMeter)
        advice += " For a replaced meter, add its last reading with --old-meter."_L1;
    console.printWarning(question->question(QLocale::c()) + " The entry is saved. "_L1 +
                         advice.arg(id.toString()));
}

/// Returns the trackers and settings that `list` shows in addition to the entries that match \p filter.
Result<QList<Record>> matchingOtherRecords(const EntryStore &store, const EntryFilter &filter)
{
    const bool selectsSyncState = filter.sync != EntryFilter::Sync::All || filter.errorCode;
    if (!selectsSyncState || !filter.search.isEmpty() || filter.from.isValid() || filter.to.isValid())
        return QList<Record>();
    TRY_ASSIGN(auto records, otherRecords(store));
    const EntryFilter syncFilter{.sync = filter.sync, .errorCode = filter.errorCode};
    records.removeIf([&](const Record &record) {
        return !syncFilter.matches({record.id, {}, record.deleted, record.server, record.sync}) ||
               (filter.trackerId && record.id != *filter.trackerId &&
                record.fields.value(u"tracker"_s) != FieldValue(filter.trackerId->toString()));
    });
    return records;
}

/// Returns the collection of \p revision, whose record may no longer exist.
const Collection &collectionOf(const Revision &revision)
{
    if (revision.fields.contains(u"date"_s))
        return entryCollection();
    if (revision.fields.contains(u"tracker"_s))
        return revision.fields.contains(u"kind"_s) ? trackerSettingCollection() : recurrenceCollection();
    if (revision.fields.contains(u"profile"_s))
        return profileCollection();
    return revision.fields.contains(u"fields"_s) ? trackerCollection() : settingCollection();
}

/// Warns if a user has signed out. Without an earlier sign-in, the user does not expect entries to sync.
void warnIfSignedOut(const CommandContext &context, const Account &account)
{
    if (!account.isLocalOnly())
        return;
    if (const auto accounts = context.accounts.serverAccounts(); accounts && !accounts->isEmpty())
        context.console.printWarning(u"You are signed out, so this entry is saved on this computer only. "
                                     "To sync it, run 'daybook-cli sign-in' and then 'daybook-cli adopt'."_s);
}

Result<ExitCode> retryAllRejected(const CommandContext &context, const std::optional<QString> &cause)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const auto groups, store->failureGroups());
    qint64 total = 0;
    for (const FailureGroup &group : groups) {
        if (cause && *cause != group.errorCode)
            continue;
        TRY_ASSIGN(const qint64 count, store->retryRejectedChanges(group.errorCode));
        total += count;
    }
    context.notifyDataChanged();
    context.console.printResult({{u"retried"_s, total}},
                                u"Queued %1 for the next sync.\n"_s.arg(formatChangeCount(total)));
    return ExitCode::Success;
}

Result<ExitCode> discardAllRejected(const CommandContext &context, const QString &cause)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const qint64 count, store->discardRejectedChanges(cause));
    context.notifyDataChanged();
    context.console.printResult({{u"discarded"_s, count}},
                                u"Discarded %1.\n"_s.arg(formatChangeCount(count)));
    return ExitCode::Success;
}

Result<ExitCode> resolveAllConflicts(const CommandContext &context, KeptVersion kept)
{
    TRY_ASSIGN(const auto store, context.openStore());
    const auto resolved = store->resolveAllConflicts(kept);
    context.notifyDataChanged(); // Earlier batches are saved even after an error.
    TRY(resolved);
    TRY_ASSIGN(const RecordCounts counts, store->recordCounts());
    QString text = u"resolved: %1, remaining: %2\n"_s.arg(*resolved).arg(counts.conflicts);
    if (counts.conflicts > 0 && kept == KeptVersion::Both)
        text += QString(keepBothHint) + u'\n';
    context.console.printResult({{u"resolved"_s, *resolved}, {u"remaining"_s, counts.conflicts}}, text);
    return counts.conflicts > 0 ? ExitCode::NeedsAttention : ExitCode::Success;
}

Result<ExitCode> runAdd(const CommandContext &context, const EntryArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    const QString name = arguments.tracker.value_or(QString()).trimmed();
    TRY_ASSIGN(const auto existing, resolveTracker(trackers, name));
    if (!existing)
        return unknownTrackerError(trackers, name);
    const Tracker &tracker = *existing;
    const QStringList texts = splitValues(arguments.values, tracker.visibleFields());
    const bool hasValues = !texts.join(QString()).isEmpty();
    if (!hasValues && !tracker.defaultValue && arguments.note.value_or(QString()).isEmpty())
        return Error{ErrorKind::InvalidArgument,
                     u"VALUE is required. Run 'daybook-cli add --help' for usage."_s};
    EntryFields entry{tracker.id, withLocalOffset(context.clock.now())};
    const bool isNoteAlone = !hasValues && arguments.note && tracker.subject() == Subject::Medication;
    if (texts.first().isEmpty() && !isNoteAlone)
        entry.setValue(tracker.fields.first().key, tracker.defaultValue);
    TRY_ASSIGN(entry, withFieldOptions(tracker, entry, arguments));
    entry = trackers.followMerges(entry);
    TRY_ASSIGN(const CheckedEntry checked,
               checkDraft(*store, trackers.forId(entry.trackerId), entry, arguments));
    TRY_ASSIGN(const auto id, store->addEntry(checked));
    warnAboutQuestion(context.console, checked, id);
    warnIfSignedOut(context, store->account());
    return reportChange(context, *store, id);
}

void addAddCommand(Command parent)
{
    const Command command =
        parent.addCommand("add", "Add an entry",
                          {"72.4 --tracker Weight", "120/80/64 --tracker \"Blood Pressure\"",
                           "-12.5 --note Lunch --at \"2026-05-01 12:30\""},
                          valueHelp + std::string(timeHelp) + " The default is now.");
    EntryArguments &arguments = command.setHandler(runAdd, CommandKind::ChangesEntries);
    command.addOption("VALUE", "", "Required unless there is a note or a default value", arguments.values,
                      parseValueList);
    addFieldOptions(command, arguments);
}

Result<ExitCode> runEdit(const CommandContext &context, const EntryArguments &arguments)
{
    const auto edit = [&](EntryStore &store, const RecordId &id) -> Result<void> {
        TRY(checkIsEntry(store, id));
        TRY_ASSIGN(const Entry entry, store.entry(id));
        TRY_ASSIGN(const TrackerList trackers, store.trackers());
        const Tracker source = trackers.forId(entry.fields.trackerId);
        TRY_ASSIGN(Tracker tracker,
                   arguments.tracker ? findTracker(trackers, *arguments.tracker) : Result(source));
        EntryFields moved = entry.fields;
        const bool isMove = tracker.id != source.id;
        if (isMove) {
            TRY_ASSIGN(const TrackerMapping mapping,
                       confirmMapping(TrackerMapping::propose(source, tracker), arguments.fieldAssignments));
            const TrackerMapping complete = mapping.completed();
            TRY_ASSIGN(moved, complete.apply(moved));
            tracker = complete.target;
        }
        TRY_ASSIGN(const EntryFields edited, withFieldOptions(tracker, moved, arguments));
        TRY_ASSIGN(const CheckedEntry checked, checkDraft(store, tracker, edited, arguments, entry));
        TRY(store.editEntry(entry, checked, isMove ? std::optional(tracker) : std::nullopt));
        warnAboutQuestion(context.console, checked, id);
        return {};
    };
    return mutateRecord(context, arguments.entryId, edit);
}

void addEditCommand(Command parent)
{
    const Command command = parent.addCommand(
        "edit", "Change an entry", {"3f2a --value 72.1 --note \"After a run\"", "3f2a --value //66"},
        std::string(valueHelp) + "An omitted value is kept, and - removes a value.\n" + timeHelp);
    EntryArguments &arguments = command.setHandler(runEdit, CommandKind::ChangesEntries);
    addEntryId(command, arguments.entryId).required();
    command.addOption("--value", "VALUE", "The values", arguments.values, parseValueList);
    addMapOption(command, arguments.fieldAssignments);
    addFieldOptions(command, arguments);
}

Result<ExitCode> runDelete(const CommandContext &context, const QString &entryId)
{
    return mutateRecord(context, entryId, [](EntryStore &store, const RecordId &id) -> Result<void> {
        TRY(checkIsEntry(store, id));
        return store.remove({id});
    });
}

Result<ExitCode> runDeleted(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const auto records, store->deletedRecords(entryCollection().name));
    QJsonArray entries;
    QString text;
    for (const DeletedRecord &record : records) {
        QJsonObject entry = toJson(entryCollection(), record.revision);
        entry[u"clientEntryId"_s] = record.id.toString();
        entries.append(entry);
        text += record.id.toString() + "  "_L1 + toLine(entryCollection(), record.revision, trackers);
    }
    context.console.printResult({{u"entries"_s, entries}}, text);
    return ExitCode::Success;
}

Result<ExitCode> runUndelete(const CommandContext &context, const QString &entryId)
{
    return mutateRecord(context, entryId,
                        [](EntryStore &store, const RecordId &id) { return store.restoreEntries({id}); });
}

Result<ExitCode> runResend(const CommandContext &context, const QString &entryId)
{
    return mutateRecord(context, entryId, &EntryStore::sendAsNew);
}

/// The arguments of `discard`, `retry` and `resolve`.
struct ResolutionArguments
{
    QString entryId;
    bool all = false;
    std::optional<QString> cause;
    KeptVersion keptVersion = KeptVersion::Remote;
};

Result<ExitCode> runDiscard(const CommandContext &context, const ResolutionArguments &arguments)
{
    if (arguments.all)
        return discardAllRejected(context, *arguments.cause);
    if (arguments.entryId.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"Specify an ENTRY-ID, or --all and --cause."_s};
    return mutateRecord(context, arguments.entryId, &EntryStore::discardChange);
}

void addDiscardCommand(Command parent)
{
    const Command command = parent.addCommand("discard", "Discard the unsynced changes of an entry",
                                              {"3f2a", "--all --cause LOST_BY_SERVER"});
    ResolutionArguments &arguments = command.setHandler(runDiscard);
    const Option entryId = addEntryId(command, arguments.entryId);
    const Option all = command.addFlag("--all", "Discard all rejected changes with one cause", arguments.all)
                           .excludes(entryId);
    all.needs(
        command.addOption("--cause", "CODE", "The error code", arguments.cause, parseNonEmpty).needs(all));
}

Result<ExitCode> runRetry(const CommandContext &context, const ResolutionArguments &arguments)
{
    if (arguments.all)
        return retryAllRejected(context, arguments.cause);
    if (arguments.entryId.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"Specify an ENTRY-ID or --all."_s};
    return mutateRecord(context, arguments.entryId, [](EntryStore &store, const RecordId &id) {
        const auto record = store.record(id);
        const bool isAlreadyPending = record && record->sync.state == SyncState::Pending;
        return isAlreadyPending ? Result<void>() : store.retryChange(id);
    });
}

void addRetryCommand(Command parent)
{
    const Command command =
        parent.addCommand("retry", "Queue a rejected change again", {"3f2a", "--all --cause FORBIDDEN"});
    ResolutionArguments &arguments = command.setHandler(runRetry);
    const Option entryId = addEntryId(command, arguments.entryId);
    const Option all =
        command.addFlag("--all", "Retry all rejected changes", arguments.all).excludes(entryId);
    command.addOption("--cause", "CODE", "Only changes with this error code", arguments.cause).needs(all);
}

Result<ExitCode> runResolve(const CommandContext &context, const ResolutionArguments &arguments)
{
    if (arguments.all)
        return resolveAllConflicts(context, arguments.keptVersion);
    if (arguments.entryId.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"Specify an ENTRY-ID or --all."_s};
    const KeptVersion kept = arguments.keptVersion;
    const auto resolve = [kept](EntryStore &store, const RecordId &id) -> Result<void> {
        TRY_ASSIGN(const RecordDetails details, store.details(id));
        const auto conflict = findConflict(details);
        if (!conflict)
            return Error{ErrorKind::Stale, u"The entry is not in conflict."_s};
        const auto resolution = makeResolution(*conflict, kept);
        if (!resolution)
            return Error{ErrorKind::InvalidArgument, keepBothHint};
        return store.resolveConflict(*resolution);
    };
    return mutateRecord(context, arguments.entryId, resolve);
}

void addResolveCommand(Command parent)
{
    const Command command = parent.addCommand(
        "resolve", "Resolve one conflict or all conflicts", {"3f2a --keep theirs", "--all --keep mine"},
        "'mine' is the local version and 'theirs' is the server version. 'both' keeps\n"
        "them as separate entries. Run 'daybook-cli show' to compare them.");
    ResolutionArguments &arguments = command.setHandler(runResolve);
    const Option entryId = addEntryId(command, arguments.entryId);
    command.addFlag("--all", "Resolve all conflicts", arguments.all).excludes(entryId);
    command
        .addChoiceOption("--keep", "VERSION", "The version to keep", arguments.keptVersion,
                         Choices<KeptVersion>{{"mine", KeptVersion::Local},
                                              {"theirs", KeptVersion::Remote},
                                              {"both", KeptVersion::Both}})
        .required();
}

QStringList sortFieldNames()
{
    QStringList names{u"time"_s, u"value"_s, u"tracker"_s, u"note"_s};
    for (const Field &field : additionalEntryFields())
        names += field.name;
    return names << EntryOrder::syncStateField;
}

Result<EntryOrder> parseOrder(const QString &text)
{
    if (!sortFieldNames().contains(text))
        return expectedError(u"one of "_s + sortFieldNames().join(", "_L1), text);
    return text == "time"_L1 ? EntryOrder() : EntryOrder{text, Qt::AscendingOrder};
}

struct ListArguments
{
    std::optional<QString> tracker; ///< a name for resolveTracker()
    EntryFilter filter;
    EntryOrder order;
    bool reverse = false;
    std::optional<int> limit;
    bool all = false;
};

Result<ExitCode> runList(const CommandContext &context, const ListArguments &arguments)
{
    Console &console = context.console;
    TRY_ASSIGN(const auto store, context.openStore());
    const int requestedLimit = arguments.all ? Query::noLimit : arguments.limit.value_or(defaultListLimit);
    const int limit = std::min(requestedLimit, Query::noLimit - 1); // Leaves room for the extra id.
    TRY(checkDateRange(arguments.filter));
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const AccountSettings settings, store->settings());
    EntryFilter filter = arguments.filter;
    filter.dayStartHour = settings.dayStartHour;
    if (arguments.tracker) {
        TRY_ASSIGN(const auto tracker, resolveTracker(trackers, *arguments.tracker));
        if (!tracker)
            return unknownTrackerError(trackers, *arguments.tracker);
        filter.trackerId = tracker->id;
    }
    EntryOrder order = arguments.order;
    filter.trackers = trackers;
    if (!order.isByTime())
        order.trackers = trackers;
    if (arguments.reverse)
        order.direction = order.direction == Qt::AscendingOrder ? Qt::DescendingOrder : Qt::AscendingOrder;
    // The extra id shows whether the list continues.
    TRY_ASSIGN(auto ids, store->entryIds(filter, order, limit + 1));
    const bool hasMore = ids.size() > limit;
    if (hasMore)
        ids.removeLast();
    TRY_ASSIGN(const auto otherMatches, matchingOtherRecords(*store, filter));
    QJsonArray others;
    for (const Record &record : otherMatches) {
        others.append(toJson(record, trackers));
        if (!console.isJson())
            console.print(toLine(record, trackers));
    }
    QJsonArray entries;
    for (qsizetype first = 0; first < ids.size(); first += listPageSize) {
        TRY_ASSIGN(const auto page, readEntries(*store, ids.mid(first, listPageSize)));
        QString text;
        for (const Entry &entry : page) {
            const Record record = entry.toRecord();
            if (console.isJson())
                entries.append(toJson(record, trackers));
            else
                text += toLine(record, trackers);
        }
        console.print(text);
    }
    console.printResult({{u"entries"_s, entries}, {u"otherRecords"_s, others}, {u"hasMore"_s, hasMore}}, {});
    if (hasMore && !arguments.limit && !console.isJson()) {
        const QLatin1StringView position = order == EntryOrder() ? "newest"_L1 : "first"_L1;
        console.printDiagnostic(
            u"Showing the %1 %2 entries. Use --all or --limit to see more.\n"_s.arg(position).arg(
                defaultListLimit));
    }
    return ExitCode::Success;
}

void addListCommand(Command parent)
{
    const Command command =
        parent.addCommand("list", "List entries, newest first",
                          {"--tracker Weight --limit 10", "--show unsynced", "--all --json",
                           "--from 2026-05-01 --to 2026-05-31 --sort value --reverse"},
                          "DATE has the form 2026-05-01 and refers to the UTC offset of each entry.\n"
                          "Sorting by any field other than time lists the lowest value first.");
    ListArguments &arguments = command.setHandler(runList);
    using enum EntryFilter::Sync;
    EntryFilter &filter = arguments.filter;
    command.addChoiceOption(
        "--show", "FILTER", "Sync state", filter.sync,
        Choices<EntryFilter::Sync>{
            {"all", All}, {"unsynced", NotSynced}, {"attention", NeedsAttention}, {"conflicts", Conflicts}});
    command.addOption("--cause", "CODE", "Only entries with this error code", filter.errorCode);
    addTrackerOption(command, "Only entries of this tracker", arguments.tracker);
    command.addOption("--search", "WORDS", "Only entries whose text contains every word", filter.search);
    addRangeOptions(command, filter);
    command.addOption("--sort", "FIELD", "Sort by " + sortFieldNames().join(", "_L1).toStdString(),
                      arguments.order, parseOrder);
    command.addFlag("--reverse", "Reverse the sort order", arguments.reverse);
    const Option limit = command.addOption("--limit", "N", "List at most N entries (default: 50)",
                                           arguments.limit, parsePositive);
    command.addFlag("--all", "List all matching entries", arguments.all).excludes(limit);
}

Result<ExitCode> runShow(const CommandContext &context, const QString &entryId)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const auto id, resolveEntryId(*store, entryId));
    const auto details = store->details(id);
    TRY_ASSIGN(const auto operations, store->operations(id));
    // The operations of a deleted entry remain until they are purged.
    if (!details && (details.error().kind != ErrorKind::NotFound || operations.isEmpty()))
        return details.error();

    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    QJsonObject json = details ? toJson(details->record, trackers) : deletedEntryJson(id);
    QString text = details ? toLine(details->record, trackers) : u"deleted  %1\n"_s.arg(id.toString());
    if (details && details->record.collection.name == entryCollection().name) {
        const EntryFields entry = EntryFields::from(details->record.fields);
        if (const Tracker tracker = trackers.forId(entry.trackerId); tracker.stored.record)
            text += toText(tracker, entry);
    }
    if (const auto conflict = details ? findConflict(*details) : std::nullopt) {
        json[u"conflict"_s] = toJson(*conflict);
        text += toText(*conflict, trackers);
    }
    if (details &&
        details->record.sync == SyncStatus{SyncState::NeedsAttention, clientcode::lostByServer, {}})
        text +=
            u"  The server has this deleted entry again. The restore may have been meant to bring it back.\n"
            "  'retry' deletes the entry again, and 'discard' keeps it.\n"_s;
    QJsonArray operationArray;
    for (const Operation &operation : operations) {
        TRY_ASSIGN(const auto attempts, store->attempts(operation));
        operationArray.append(toJson(operation, attempts));
        text += toText(operation, attempts);
    }
    json[u"operations"_s] = operationArray;
    context.console.printResult(json, text);
    return ExitCode::Success;
}

Result<ExitCode> runHistory(const CommandContext &context, const QString &entryId)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const auto id, resolveEntryId(*store, entryId));
    TRY_ASSIGN(const auto revisions, store->revisions(id));
    QString text;
    if (revisions.isEmpty()) {
        TRY(store->record(id));
        text = u"The entry has no earlier revisions.\n"_s;
    }
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    QJsonArray revisionArray;
    for (const Revision &revision : revisions) {
        revisionArray.append(toJson(collectionOf(revision), revision));
        text += toLine(collectionOf(revision), revision, trackers);
    }
    context.console.printResult({{u"clientEntryId"_s, id.toString()}, {u"revisions"_s, revisionArray}}, text);
    return ExitCode::Success;
}

} // namespace

void addEntryCommands(Command parent)
{
    addAddCommand(parent);
    addEditCommand(parent);
    setEntryHandler(parent.addCommand("delete", "Delete an entry", {"3f2a"}), runDelete,
                    CommandKind::ChangesEntries);
    parent.addCommand("deleted", "List recently deleted entries", {"--json"}).setHandler(runDeleted);
    setEntryHandler(parent.addCommand("undelete", "Restore a recently deleted entry", {"3f2a"}), runUndelete);
    addListCommand(parent);
    setEntryHandler(parent.addCommand("show", "Show an entry, its conflict and its sync attempts", {"3f2a"}),
                    runShow);
    setEntryHandler(parent.addCommand("history", "List the earlier revisions of an entry", {"3f2a"}),
                    runHistory);
}

void addResolutionCommands(Command parent)
{
    addRetryCommand(parent);
    setEntryHandler(
        parent.addCommand("resend", "Queue the local state of an entry as a new change", {"3f2a"},
                          "In a conflict, this chooses the local version and overwrites the server version."),
        runResend);
    addDiscardCommand(parent);
    addResolveCommand(parent);
}

} // namespace daybook
