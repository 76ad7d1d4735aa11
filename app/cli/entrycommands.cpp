#include "app/cli/commands.h"
#include "app/cli/entrytext.h"
#include "app/cli/formatting.h"
#include "app/cli/paymentoptions.h"
#include "app/cli/queueformat.h"
#include "app/cli/recordformat.h"
#include "app/cli/sharedoptions.h"
#include "app/cli/trackerformat.h"
#include "models/entry/fieldtext.h"
#include "models/subjects/sleep/clockchange.h"
#include "models/subjects/subject.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"
#include "models/tracker/valuetext.h"

#include <QJsonArray>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr auto keepBothHint =
    "Keeping both versions is not possible here. Use --keep with mine or theirs."_L1;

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
    QStringList valueWords;         ///< see assignValues()
    QString oldMeterReadings;       ///< see assignValues()
    QStringList units;              ///< see withInputUnits()
    bool isConfirmed = false;
    std::optional<TimeArgument> recordedAt;
    QStringList fieldAssignments; ///< see confirmMapping()
    std::optional<QString> note;
    QMap<QString, FieldValue> additionalFields; ///< by field name; an absent value clears the field
    PaymentArguments payment;
};

Option addEntryId(Command command, QString &entryId)
{
    return command.addOption("ID", "", "An id from 'list', or its last 4 or more characters", entryId);
}

/// Makes \p command pass its only argument, the id of an entry, to \p handler.
void setEntryHandler(Command command, Result<ExitCode> (*handler)(const CommandContext &, const QString &),
                     CommandKind kind = CommandKind::Ordinary)
{
    addEntryId(command, command.setHandler(handler, kind)).required();
}

void addFieldOptions(Command command, EntryArguments &arguments)
{
    command
        .addOption("--at", "TIME", "The day and time of the entry", arguments.recordedAt, TimeArgument::parse)
        .offers({u"today"_s, u"yesterday"_s});
    addNoteOptions(command, arguments.note);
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
                      arguments.oldMeterReadings, parseNonEmpty);
    arguments.payment.addOptionsTo(command);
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

/// Notifies the desktop application of a change to record \p id, and confirms it with \p sentence, in which
/// %1 is the description of the record and %2 is its shortId(). \p previous is the record before the change,
/// which is described if the change has removed it.
ExitCode reportChange(const CommandContext &context, const EntryStore &store, const RecordId &id,
                      const QString &sentence, const std::optional<Record> &previous = {})
{
    context.notifyDataChanged();
    // The change is saved, so a failure here must not fail the command.
    const auto stored = store.trackers();
    const TrackerList trackers = stored ? *stored : TrackerList();
    const auto record = store.record(id);
    const std::optional<Record> described = record ? *record : previous;
    return context.console.printResult(
        record ? toJson(*record, trackers) : deletedEntryJson(id),
        sentence.arg(described ? describeRecord(*described, trackers) : u"the entry"_s, shortId(id)) + u'\n');
}

/// Applies \p mutate to the entry, tracker or setting with the full or abbreviated \p entryId. See
/// reportChange() for \p sentence.
Result<ExitCode> mutateRecord(const CommandContext &context, const QString &entryId, const QString &sentence,
                              const std::function<Result<void>(EntryStore &, const RecordId &)> &mutate)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const auto id, resolveEntryId(*store, entryId));
    const auto previous = store->record(id);
    TRY(mutate(*store, id));
    return reportChange(context, *store, id, sentence, previous ? std::optional(*previous) : std::nullopt);
}

/// Returns \p entry, which belongs to \p tracker, with the values that the command line sets. \p previousTime
/// is set for an edit.
Result<EntryFields> withFieldOptions(const Tracker &tracker, EntryFields entry,
                                     const EntryArguments &arguments, const Present &present,
                                     const std::optional<EntryTime> &previousTime = {})
{
    TRY_ASSIGN(const Tracker input, withInputUnits(tracker, arguments.units));
    TRY_ASSIGN(entry, arguments.payment.apply(input, entry, arguments.valueWords,
                                              arguments.additionalFields.contains(u"label"_s)));
    TRY(assignValues(input, arguments.oldMeterReadings, entry.replacedReadings));
    for (const TrackerField &field : tracker.visibleFields()) {
        const bool isReplaced = !arguments.oldMeterReadings.isEmpty() && entry.replacedReading(field.key);
        if (isReplaced && tracker.aggregationOf(field) != TrackerKind::Meter)
            return Error{
                ErrorKind::InvalidArgument,
                u"'%1' is not a meter. Omit --old-meter, or choose another tracker."_s.arg(field.name)};
    }
    entry.isConfirmed = entry.isConfirmed || arguments.isConfirmed;
    if (arguments.recordedAt) {
        TRY_ASSIGN(entry.recordedAt, arguments.recordedAt->resolve(present, previousTime));
    }
    applyClockChange(tracker, tracker.visibleFields(), arguments.valueWords.join(u' '), QLocale::c(), entry);
    entry.note = arguments.note.value_or(entry.note);
    Fields result = entry;
    for (const auto &[name, value] : arguments.additionalFields.asKeyValueRange())
        result.set(name, value);
    return EntryFields::from(result);
}

bool mayBeReplacedMeter(const UnusualValue &value)
{
    return value.reason == UnusualValue::Reason::BelowPreviousReading && !value.isOldMeter;
}

/// Calls checkEntry() with the stored entries around \p draft, and asks its question on a terminal. Fails
/// with Canceled if the user declines. \p original is empty for a new entry.
Result<CheckedEntry> checkDraft(Console &console, const EntryStore &store, const Tracker &tracker,
                                const EntryFields &draft, const EntryArguments &arguments,
                                const std::optional<Entry> &original = {})
{
    const RecordId excludedId = original ? original->id : RecordId();
    const auto originalFields = original ? std::optional(original->fields) : std::nullopt;
    TRY_ASSIGN(const auto adjacent, store.adjacentEntries(tracker, draft.recordedAt, excludedId));
    TRY_ASSIGN(const CheckedEntry checked, checkEntry(draft, tracker, adjacent, originalFields));
    if (arguments.isConfirmed)
        return checked.confirmed();
    const auto &question = checked.question();
    if (!question || !console.canAsk())
        return checked;
    if (!console.confirm(question->question(QLocale::c())))
        return Error{ErrorKind::Canceled,
                     u"Nothing was saved. Correct the entry, or add --confirm to keep it as it is."_s};
    if (!mayBeReplacedMeter(*question))
        return checked.confirmed();

    const TrackerField &field = question->field;
    const QString answer = console.ask(u"Last reading of the old meter [%1]:"_s.arg(
        formatQuantity(field, question->adjacentValue, QLocale::c())));
    EntryFields replaced = draft;
    TRY_ASSIGN(replaced.replacedReadings[field.key],
               answer.isEmpty() ? Result(question->adjacentValue) : parseValueArgument(field, answer));
    return checkDraft(console, store, tracker, replaced, arguments, original);
}

/// Prints the question about the saved \p entry as a warning, because a script cannot answer it.
void warnAboutQuestion(Console &console, const CheckedEntry &entry, const RecordId &id)
{
    const auto &question = entry.question();
    if (!question)
        return;
    QString advice =
        u"To correct it, run 'daybook-cli edit %1 VALUE'. To keep it, run 'daybook-cli edit %1 --confirm'."_s;
    if (question->reason == UnusualValue::Reason::SamePayment)
        advice = u"If it is the same payment, run 'daybook-cli delete %1'."_s;
    else if (question->reason == UnusualValue::Reason::SameFillUp)
        advice = u"If it is, run 'daybook-cli edit %1 --confirm'. If not, run 'daybook-cli delete %1'."_s;
    else if (question->reason == UnusualValue::Reason::SamePortion)
        advice =
            u"If you did not, run 'daybook-cli delete %1'. If you did, run 'daybook-cli edit %1 --confirm'."_s;
    else if (question->isAboutDate())
        advice = u"To correct it, run 'daybook-cli edit %1 --at DATE'."_s;
    else if (mayBeReplacedMeter(*question))
        advice += " For a replaced meter, add its last reading with --old-meter."_L1;
    console.printWarning(question->question(QLocale::c()) + " The entry is saved. "_L1 +
                         advice.arg(shortId(id)));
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
    return context.console.printResult({{u"retried"_s, total}},
                                       u"Queued %1 for the next sync.\n"_s.arg(formatChangeCount(total)));
}

Result<ExitCode> discardAllRejected(const CommandContext &context, const QString &cause)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const qint64 count, store->discardRejectedChanges(cause));
    context.notifyDataChanged();
    return context.console.printResult({{u"discarded"_s, count}},
                                       u"Discarded %1.\n"_s.arg(formatChangeCount(count)));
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

/// Fails if the name of the tracker and the first of several values can also be the name of another tracker
/// that lacks its quotes, as in `add Car 2 50000`.
Result<void> checkQuoting(const TrackerList &trackers, const QString &name, const QStringList &valueWords)
{
    QString longer = name;
    for (const QString &word : valueWords.mid(0, valueWords.size() - 1)) {
        longer += u' ' + word;
        if (!trackers.named(longer).isEmpty())
            return Error{
                ErrorKind::InvalidArgument,
                u"This can mean the tracker '%1' or '%2'. Put the name '%2' in quotes, or else put all values in one pair of quotes."_s
                    .arg(name, longer),
                u"AMBIGUOUS_TRACKER"_s};
    }
    return {};
}

/// Asks whether a note gets the default value of \p tracker. A script gets that value, unless it is a dose
/// or would end a streak.
bool wantsDefaultValue(Console &console, const Tracker &tracker, const Quantity &value)
{
    const EntryStyle style = entryStyleOf(tracker);
    if (!console.canAsk()) {
        if (!traitsOf(tracker).hasPortions && !style.recordsLapses)
            return true;
        console.printWarning(
            u"The note has no VALUE, so it does not count in '%1'. "
            "To count it, give the entry a value with 'daybook-cli edit'."_s.arg(tracker.title()));
        return false;
    }
    return console.confirm(
        style.terminalNoteQuestion.arg(formatQuantity(tracker.fields.first(), value, QLocale::c())));
}

Result<ExitCode> runAdd(const CommandContext &context, const EntryArguments &arguments)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    const QString name = arguments.tracker.value_or(QString()).trimmed();
    TRY_ASSIGN(const Tracker tracker, resolveTracker(trackers, name));
    TRY(checkQuoting(trackers, name, arguments.valueWords));
    const QStringList texts = splitValues(arguments.valueWords.join(u' '), tracker.visibleFields());
    const bool hasValues = !texts.join(QString()).isEmpty();
    if (!hasValues && !tracker.defaultValue && arguments.note.value_or(QString()).isEmpty())
        return Error{
            ErrorKind::InvalidArgument,
            u"'%1' needs a VALUE after its name, or a --note. Run 'daybook-cli add --help' for usage."_s.arg(
                tracker.title())};
    TRY_ASSIGN(const Present present, context.present(*store));
    EntryFields entry{tracker.id, present.now};
    const bool mayBeNoteAlone =
        !hasValues && tracker.defaultValue && !arguments.note.value_or(QString()).isEmpty();
    if (arguments.recordedAt) {
        TRY_ASSIGN(entry.recordedAt, arguments.recordedAt->resolve(present));
    }
    const auto usual = defaultValueOn(tracker, present.calendar.dayOf(entry.recordedAt));
    if (mayBeNoteAlone ? wantsDefaultValue(context.console, tracker, *usual) : texts.first().isEmpty())
        entry.setValue(tracker.fields.first().key, usual);
    TRY_ASSIGN(entry, withFieldOptions(tracker, entry, arguments, present));
    entry = trackers.followMerges(entry);
    TRY_ASSIGN(const CheckedEntry checked,
               checkDraft(context.console, *store, trackers.forId(entry.trackerId), entry, arguments));
    TRY_ASSIGN(const auto id, store->addEntry(checked));
    std::ignore = store->storeImpliedSettings(trackers); // The next command tries again.
    warnAboutQuestion(context.console, checked, id);
    warnIfSignedOut(context, store->account());
    const QString effect = store->confirmation(trackers.forId(entry.trackerId), id, QLocale::c());
    return reportChange(context, *store, id, (u"Recorded %1 (id %2). "_s + effect).trimmed());
}

void addAddCommand(Command parent)
{
    const Command command =
        parent.addCommand("add", "Add an entry",
                          {"Weight 72.4", "\"Blood Pressure\" 120/80 64 --at 07:30",
                           "Expenses 12.50 --label Food --note Lunch --at yesterday", "Walk",
                           "Expenses 83.60 --split Food=61.10 --split Home", "Expenses 500 --as transfer"},
                          valueHelp + std::string(TimeArgument::help) + "\nThe default is now.");
    EntryArguments &arguments = command.setHandler(runAdd, CommandKind::ChangesEntries);
    command.addArgument("TRACKER", "The name of the tracker", arguments.tracker);
    command.addRemainingWords("VALUE", "Required unless there is a note or a default value",
                              arguments.valueWords);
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
            for (const QString &warning : removedFieldWarnings(mapping))
                context.console.printWarning(warning);
        }
        TRY_ASSIGN(const Present present, context.present(store));
        TRY_ASSIGN(const EntryFields edited,
                   withFieldOptions(tracker, moved, arguments, present, moved.recordedAt));
        TRY_ASSIGN(const CheckedEntry checked,
                   checkDraft(context.console, store, tracker, edited, arguments, entry));
        TRY(store.editEntry(entry, checked, isMove ? std::optional(tracker) : std::nullopt));
        warnAboutQuestion(context.console, checked, id);
        return {};
    };
    return mutateRecord(context, arguments.entryId, u"The entry %2 is now %1."_s, edit);
}

void addEditCommand(Command parent)
{
    const Command command = parent.addCommand(
        "edit", "Change an entry",
        {"3f2a9c1 72.1 --note \"After a run\"", "3f2a9c1 //66", "3f2a9c1 --at yesterday"},
        std::string(valueHelp) +
            "An amount stays spending, income or a transfer, and 1200/ is money sent. An\n"
            "omitted value is kept, and - removes a value.\n" +
            TimeArgument::help + "\nAn omitted day or time is kept, and \"yesterday -\" removes the time.");
    EntryArguments &arguments = command.setHandler(runEdit, CommandKind::ChangesEntries);
    addEntryId(command, arguments.entryId).required();
    command.addRemainingWords("VALUE", "The new values", arguments.valueWords);
    addTrackerOption(command, "Move the entry to this tracker", arguments.tracker);
    addMapOption(command, arguments.fieldAssignments);
    addFieldOptions(command, arguments);
}

Result<ExitCode> runDelete(const CommandContext &context, const QString &entryId)
{
    const QString sentence = u"Deleted %1.\nTo restore it, run 'daybook-cli undelete %2'."_s;
    return mutateRecord(context, entryId, sentence,
                        [](EntryStore &store, const RecordId &id) -> Result<void> {
                            TRY(checkIsEntry(store, id));
                            return store.remove({id});
                        });
}

Result<ExitCode> runUndelete(const CommandContext &context, const QString &entryId)
{
    return mutateRecord(context, entryId, u"Restored %1 (id %2)."_s,
                        [](EntryStore &store, const RecordId &id) { return store.restoreEntries({id}); });
}

Result<ExitCode> runResend(const CommandContext &context, const QString &entryId)
{
    return mutateRecord(context, entryId, u"Queued %1 (id %2) as a new change for the next sync."_s,
                        &EntryStore::sendAsNew);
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
        return Error{ErrorKind::InvalidArgument, u"Specify an ID, or --all and --cause."_s};
    return mutateRecord(context, arguments.entryId, u"Discarded the unsynced changes of %1 (id %2)."_s,
                        &EntryStore::discardChange);
}

void addDiscardCommand(Command parent)
{
    const Command command = parent.addCommand("discard", "Discard the unsynced changes of an entry",
                                              {"3f2a9c1", "--all --cause LOST_BY_SERVER"});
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
        return Error{ErrorKind::InvalidArgument, u"Specify an ID or --all."_s};
    return mutateRecord(context, arguments.entryId, u"Queued %1 (id %2) for the next sync."_s,
                        [](EntryStore &store, const RecordId &id) {
                            const auto record = store.record(id);
                            const bool isAlreadyPending = record && record->sync.state == SyncState::Pending;
                            return isAlreadyPending ? Result<void>() : store.retryChange(id);
                        });
}

void addRetryCommand(Command parent)
{
    const Command command =
        parent.addCommand("retry", "Queue a rejected change again", {"3f2a9c1", "--all --cause FORBIDDEN"});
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
        return Error{ErrorKind::InvalidArgument, u"Specify an ID or --all."_s};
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
    return mutateRecord(context, arguments.entryId, u"Resolved the conflict of %1 (id %2)."_s, resolve);
}

void addResolveCommand(Command parent)
{
    const Command command = parent.addCommand(
        "resolve", "Resolve one conflict or all conflicts", {"3f2a9c1 --keep theirs", "--all --keep mine"},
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
    QString text =
        details ? recordDetailsText(details->record, trackers) : u"Id: %1 [deleted]\n"_s.arg(id.toString());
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
    return context.console.printResult(json, text);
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
    QList<EntryRow> rows;
    for (const Revision &revision : revisions) {
        const Collection &collection = collectionOf(revision);
        revisionArray.append(toJson(collection, revision));
        if (collection.name == entryCollection().name)
            rows.append({withLocalOffset(revision.replacedAt).wallClock().toString(u"yyyy-MM-dd HH:mm"),
                         EntryFields::from(revision.fields), revisionReasonName(revision.reason)});
        else
            text += toLine(collection, revision, trackers);
    }
    const bool isOneTracker = std::ranges::all_of(
        rows, [&rows](const EntryRow &row) { return row.entry.trackerId == rows.first().entry.trackerId; });
    text += entryTable(rows, trackers, u"REPLACED"_s, u"REASON"_s, isOneTracker);
    return context.console.printResult({{u"clientEntryId"_s, id.toString()}, {u"revisions"_s, revisionArray}},
                                       text);
}

} // namespace

void addEntryCommands(Command parent)
{
    addAddCommand(parent);
    addEditCommand(parent);
    setEntryHandler(parent.addCommand("delete", "Delete an entry", {"3f2a9c1"}), runDelete,
                    CommandKind::ChangesEntries);
    setEntryHandler(parent.addCommand("undelete", "Restore a recently deleted entry", {"3f2a9c1"}),
                    runUndelete);
}

void addInspectionCommands(Command parent)
{
    setEntryHandler(
        parent.addCommand("show", "Show an entry, its conflict and its sync attempts", {"3f2a9c1"}), runShow);
    setEntryHandler(parent.addCommand("history", "List the earlier revisions of an entry", {"3f2a9c1"}),
                    runHistory);
}

void addResolutionCommands(Command parent)
{
    addRetryCommand(parent);
    setEntryHandler(
        parent.addCommand("resend", "Queue the local state of an entry as a new change", {"3f2a9c1"},
                          "In a conflict, this chooses the local version and overwrites the server version."),
        runResend);
    addDiscardCommand(parent);
    addResolveCommand(parent);
}

} // namespace daybook
