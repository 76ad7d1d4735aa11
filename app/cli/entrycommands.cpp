#include "app/cli/commands.h"
#include "app/cli/formatting.h"
#include "app/profile/accountregistry.h"

#include <QJsonArray>
#include <QRegularExpression>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int defaultListLimit = 50;
constexpr int listPageSize = 1000;
constexpr int meterPageSize = 64;
constexpr auto keepBothHint = "Only entries can be kept twice. Use --keep with mine or theirs."_L1;

/// Returns the records of all trackers and settings.
Result<QList<Record>> otherRecords(const EntryStore &store)
{
    TRY_ASSIGN(const auto trackers, store.records(trackerCollection().name));
    TRY_ASSIGN(const auto settings, store.records(settingCollection().name));
    return trackers + settings;
}

/// Returns the id that \p text spells out, or the only id in \p store that starts or ends with \p text. The
/// id can belong to a tracker or a setting.
Result<RecordId> resolveEntryId(const EntryStore &store, const QString &text)
{
    if (const auto id = RecordId::fromString(text))
        return *id;
    static const QRegularExpression abbreviationPattern(u"^[0-9a-fA-F]{4,32}$"_s);
    const QString digits = QString(text).remove(u'-');
    if (!abbreviationPattern.match(digits).hasMatch())
        return Error{
            ErrorKind::InvalidArgument,
            u"'%1' is not an entry id. Use at least the last 4 characters of an id from 'list'."_s.arg(text)};

    TRY_ASSIGN(auto ids, store.idsMatching(digits, 2));
    TRY_ASSIGN(const auto records, otherRecords(store));
    for (const Record &record : records) {
        const QString hex = record.id.uuid().toString(QUuid::Id128);
        if (hex.startsWith(digits.toLower()) || hex.endsWith(digits.toLower()))
            ids += record.id;
    }
    if (ids.isEmpty())
        return Error{ErrorKind::NotFound, u"No entry has an id that starts or ends with '%1'."_s.arg(text)};
    if (ids.size() > 1)
        return Error{
            ErrorKind::InvalidArgument,
            u"'%1' matches several entries, including %2 and %3. Use more characters from the end of the id."_s
                .arg(text, ids[0].toString(), ids[1].toString())};
    return ids.first();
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
    const auto trackers =
        store.trackers(); // The change is saved, so a failure here must not fail the command.
    context.console.printResult(record ? toJson(*record, trackers ? *trackers : TrackerList())
                                       : deletedEntryJson(id),
                                id.toString() + u'\n');
    return ExitCode::Success;
}

/// Applies \p mutate to the entry, tracker or setting that the command line names.
Result<ExitCode> mutateRecord(const CommandContext &context,
                              const std::function<Result<void>(EntryStore &, const RecordId &)> &mutate)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const auto id, resolveEntryId(*store, context.arguments.entryId));
    TRY(mutate(*store, id));
    return reportChange(context, *store, id);
}

/// Assigns \p texts to the visible fields by position. If \p isOldMeter is true, they are the last readings
/// of a replaced meter.
Result<void> assignValues(const Tracker &tracker, const QStringList &texts, bool isOldMeter,
                          EntryFields &entry)
{
    const QList<TrackerField> fields = tracker.visibleFields();
    if (texts.size() > fields.size())
        return Error{
            ErrorKind::InvalidArgument,
            u"%1 values were given, but the tracker takes at most %2. Check --tracker, or define the "
            "fields with 'daybook-cli tracker'."_s.arg(texts.size())
                .arg(fields.size())};
    for (qsizetype i = 0; i < texts.size(); ++i) {
        const QString key = isOldMeter ? fields[i].replacedMeterKey() : fields[i].key;
        if (texts[i] == "-"_L1 && (i > 0 || isOldMeter)) {
            tracker.setValue(entry, key, std::nullopt);
        } else if (!texts[i].isEmpty()) {
            TRY_ASSIGN(const Decimal value, parseValueArgument(fields[i], texts[i]));
            tracker.setValue(entry, key, value);
        }
    }
    return {};
}

/// Returns the first local time that belongs to the date of \p midnight if days start at \p dayStartHour.
OffsetDateTime startOfAccountDay(const OffsetDateTime &midnight, int dayStartHour)
{
    // A daylight saving transition can skip the hour.
    for (const int hour : {dayStartHour, dayStartHour + 1}) {
        const auto times = resolveLocalTime(midnight.wallClock().addSecs(qint64(hour) * 3600));
        if (!times.isEmpty())
            return times.first();
    }
    return midnight;
}

/// Returns \p entry, which belongs to \p tracker, with the values that the command line sets.
Result<Fields> withFieldOptions(const EntryStore &store, const Tracker &tracker, EntryFields entry,
                                const Arguments &arguments)
{
    if (!arguments.oldMeterReadings.isEmpty() && tracker.kind != TrackerKind::Meter)
        return Error{ErrorKind::InvalidArgument,
                     u"The tracker is not a meter. Omit --old-meter, or choose another tracker."_s};
    TRY(assignValues(tracker, arguments.values, false, entry));
    TRY(assignValues(tracker, arguments.oldMeterReadings, true, entry));
    entry.recordedAt = arguments.recordedAt.value_or(entry.recordedAt);
    if (arguments.isDateOnly) {
        TRY_ASSIGN(const AccountSettings settings, store.settings());
        entry.recordedAt = startOfAccountDay(entry.recordedAt, settings.dayStartHour);
    }
    entry.note = arguments.note.value_or(entry.note);
    Fields result = entry;
    for (const auto &[name, value] : arguments.additionalFields.asKeyValueRange())
        result.set(name, value);
    return result;
}

/// Returns the nearest entries of the meter \p tracker on one side of \p time, nearest first. They precede
/// \p time if \p direction is descending, and follow it otherwise. The entry \p id is omitted.
Result<QList<Entry>> adjacentReadings(const EntryStore &store, const Tracker &tracker,
                                      const OffsetDateTime &time, const RecordId &id, Qt::SortOrder direction)
{
    const bool isBefore = direction == Qt::DescendingOrder;
    // The filter compares dates, which depend on the UTC offset of each entry.
    EntryFilter filter{.category = tracker.key};
    (isBefore ? filter.to : filter.from) = entryDay(time, 0).addDays(isBefore ? 2 : -2);
    for (int limit = meterPageSize;; limit *= 2) {
        TRY_ASSIGN(auto readings, store.entries(filter, {.direction = direction}, limit));
        const bool isComplete = readings.size() < limit;
        readings.removeIf([&](const Entry &other) {
            return other.id == id || (other.fields.recordedAt.instant <= time.instant) != isBefore;
        });
        if (isComplete || !readings.isEmpty())
            return readings;
    }
}

/// Fails if \p tracker is a meter and a value of \p entry is below the previous reading or above the next
/// reading. Only the user knows whether the cause is a typing error, a replacement, or a meter that runs
/// backward. \p id is null for a new entry.
Result<void> checkMeterReading(const EntryStore &store, const Tracker &tracker, const EntryFields &entry,
                               const RecordId &id)
{
    if (tracker.kind != TrackerKind::Meter)
        return {};
    TRY_ASSIGN(const auto earlier,
               adjacentReadings(store, tracker, entry.recordedAt, id, Qt::DescendingOrder));
    TRY_ASSIGN(const auto later, adjacentReadings(store, tracker, entry.recordedAt, id, Qt::AscendingOrder));
    const auto rejection = [](const QString &problem) {
        return Error{ErrorKind::InvalidArgument, problem + " If the value is correct, add --allow-lower."_L1};
    };
    for (const TrackerField &field : tracker.visibleFields()) {
        const auto reading = [&](const EntryFields &fields) { return tracker.valueOf(fields, field.key); };
        // In a replacement, the old meter continues the series.
        const auto continuation = [&](const EntryFields &fields) {
            const auto oldMeter = tracker.valueOf(fields, field.replacedMeterKey());
            return oldMeter ? oldMeter : reading(fields);
        };
        const auto nearest = [](const QList<Entry> &entries, const auto &valueOf) -> std::optional<Decimal> {
            for (const Entry &other : entries) {
                if (const auto value = valueOf(other.fields))
                    return value;
            }
            return std::nullopt;
        };
        if (const auto value = continuation(entry), previous = nearest(earlier, reading);
            value && previous && *value < *previous) {
            const QString problem =
                entry.values.contains(field.replacedMeterKey())
                    ? u"The last reading of the old meter, %1, is below the previous reading, %2."_s
                    : u"%1 is below the previous reading, %2. If the meter was replaced, pass its last "
                      "reading with --old-meter."_s;
            return rejection(problem.arg(value->toString(), previous->toString()));
        }
        if (const auto value = reading(entry), next = nearest(later, continuation);
            value && next && *value > *next)
            return rejection(u"%1 is above the next reading, %2. Check the value and the time."_s.arg(
                value->toString(), next->toString()));
    }
    return {};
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
               (filter.category && record.id != Tracker::forCategory(*filter.category).id());
    });
    return records;
}

/// Returns the collection of \p revision, whose record may no longer exist.
const Collection &collectionOf(const Revision &revision)
{
    if (revision.fields.contains(EntryOrder::timeField))
        return entryCollection();
    return Tracker::from(revision.fields) ? trackerCollection() : settingCollection();
}

/// Warns if a user has signed out. A user who has never signed in does not expect entries to sync.
void warnIfSignedOut(const CommandContext &context, const Account &account)
{
    if (!account.isLocalOnly())
        return;
    if (const auto accounts = serverAccounts(context.paths); accounts && !accounts->isEmpty())
        context.console.printWarning(u"You are signed out, so this entry is saved on this computer only. "
                                     "To sync it, run 'daybook-cli sign-in' and then 'daybook-cli adopt'."_s);
}

Result<ExitCode> retryAllRejected(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const auto groups, store->failureGroups());
    qint64 total = 0;
    for (const FailureGroup &group : groups) {
        if (const auto &cause = context.arguments.filter.errorCode; cause && *cause != group.errorCode)
            continue;
        TRY_ASSIGN(const qint64 count, store->retryRejectedChanges(group.errorCode));
        total += count;
    }
    context.notifyDataChanged();
    context.console.printResult({{u"retried"_s, total}},
                                u"Queued %1 for the next sync.\n"_s.arg(formatChangeCount(total)));
    return ExitCode::Success;
}

Result<ExitCode> discardAllRejected(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const qint64 count, store->discardRejectedChanges(*context.arguments.filter.errorCode));
    context.notifyDataChanged();
    context.console.printResult({{u"discarded"_s, count}},
                                u"Discarded %1.\n"_s.arg(formatChangeCount(count)));
    return ExitCode::Success;
}

Result<ExitCode> resolveAllConflicts(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    const auto resolved = store->resolveAllConflicts(context.arguments.keptVersion);
    context.notifyDataChanged(); // Earlier batches are saved even after an error.
    TRY(resolved);
    TRY_ASSIGN(const RecordCounts counts, store->recordCounts());
    QString text = u"resolved: %1, remaining: %2\n"_s.arg(*resolved).arg(counts.conflicts);
    if (counts.conflicts > 0 && context.arguments.keptVersion == KeptVersion::Both)
        text += QString(keepBothHint) + u'\n';
    context.console.printResult({{u"resolved"_s, *resolved}, {u"remaining"_s, counts.conflicts}}, text);
    return counts.conflicts > 0 ? ExitCode::NeedsAttention : ExitCode::Success;
}

} // namespace

Result<ExitCode> runAdd(const CommandContext &context)
{
    const Arguments &arguments = context.arguments;
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    const Tracker tracker =
        arguments.tracker ? trackers.resolve(*arguments.tracker) : trackers.forCategory({});
    if (arguments.values.value(0).isEmpty() && !tracker.defaultValue)
        return Error{
            ErrorKind::InvalidArgument,
            arguments.values.isEmpty()
                ? u"VALUE is required. Run 'daybook-cli add --help' for usage."_s
                : u"The first value is required. Only later values can be omitted, as in 120//64."_s};
    const EntryFields defaults{
        tracker.defaultValue.value_or(Decimal()), withLocalOffset(context.clock.now()), tracker.key, {}};
    TRY_ASSIGN(const Fields fields, withFieldOptions(*store, tracker, defaults, arguments));
    if (!arguments.allowsLowerReading)
        TRY(checkMeterReading(*store, tracker, EntryFields::from(fields), {}));
    TRY_ASSIGN(const auto id, store->create(entryCollection().name, fields));
    warnIfSignedOut(context, store->account());
    return reportChange(context, *store, id);
}

Result<ExitCode> runEdit(const CommandContext &context)
{
    const Arguments &arguments = context.arguments;
    return mutateRecord(context, [&arguments](EntryStore &store, const RecordId &id) -> Result<void> {
        TRY(checkIsEntry(store, id));
        TRY_ASSIGN(const Entry entry, store.entry(id));
        TRY_ASSIGN(const TrackerList trackers, store.trackers());
        const Tracker source = trackers.forCategory(entry.fields.category);
        const Tracker tracker = arguments.tracker ? trackers.resolve(*arguments.tracker) : source;
        EntryFields moved = entry.fields;
        if (tracker.id() != source.id())
            tracker.adopt(moved, source);
        TRY_ASSIGN(const Fields fields, withFieldOptions(store, tracker, moved, arguments));
        // The user may have accepted a lower reading before, so a new note or label is not checked.
        const EntryFields edited = EntryFields::from(fields);
        const auto reading = [](const EntryFields &e) {
            return std::tie(e.value, e.values, e.recordedAt, e.category);
        };
        if (!arguments.allowsLowerReading && reading(edited) != reading(entry.fields))
            TRY(checkMeterReading(store, tracker, edited, id));
        const auto baseVersion = entry.server ? std::optional(entry.server->version) : std::nullopt;
        return store.update({id, entry.fields, baseVersion, fields});
    });
}

Result<ExitCode> runDelete(const CommandContext &context)
{
    return mutateRecord(context, [](EntryStore &store, const RecordId &id) -> Result<void> {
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

Result<ExitCode> runUndelete(const CommandContext &context)
{
    return mutateRecord(context, &EntryStore::undoDeletion);
}

Result<ExitCode> runResend(const CommandContext &context)
{
    return mutateRecord(context, &EntryStore::sendAsNew);
}

Result<ExitCode> runDiscard(const CommandContext &context)
{
    if (context.arguments.all)
        return discardAllRejected(context);
    if (context.arguments.entryId.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"Specify an ENTRY-ID, or --all and --cause."_s};
    return mutateRecord(context, &EntryStore::discardChange);
}

Result<ExitCode> runRetry(const CommandContext &context)
{
    if (context.arguments.all)
        return retryAllRejected(context);
    if (context.arguments.entryId.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"Specify an ENTRY-ID or --all."_s};
    return mutateRecord(context, [](EntryStore &store, const RecordId &id) {
        const auto record = store.record(id);
        const bool isAlreadyPending = record && record->sync.state == SyncState::Pending;
        return isAlreadyPending ? Result<void>() : store.retryChange(id);
    });
}

Result<ExitCode> runResolve(const CommandContext &context)
{
    if (context.arguments.all)
        return resolveAllConflicts(context);
    if (context.arguments.entryId.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"Specify an ENTRY-ID or --all."_s};
    const KeptVersion kept = context.arguments.keptVersion;
    return mutateRecord(context, [kept](EntryStore &store, const RecordId &id) -> Result<void> {
        TRY_ASSIGN(const RecordDetails details, store.details(id));
        const auto conflict = findConflict(details);
        if (!conflict)
            return Error{ErrorKind::Stale, u"The entry is not in conflict."_s};
        const auto resolution = makeResolution(*conflict, kept);
        if (!resolution)
            return Error{ErrorKind::InvalidArgument, keepBothHint};
        return store.resolveConflict(*resolution);
    });
}

Result<ExitCode> runList(const CommandContext &context)
{
    const Arguments &arguments = context.arguments;
    Console &console = context.console;
    TRY_ASSIGN(const auto store, context.openStore());
    const int limit =
        std::min(arguments.all ? EntrySource::noLimit : arguments.limit.value_or(defaultListLimit),
                 EntrySource::noLimit - 1);
    TRY(checkDateRange(arguments.filter));
    TRY_ASSIGN(const TrackerList trackers, store->trackers());
    TRY_ASSIGN(const AccountSettings settings, store->settings());
    EntryFilter filter = arguments.filter;
    filter.dayStartHour = settings.dayStartHour;
    if (arguments.tracker)
        filter.category = trackers.resolve(*arguments.tracker).key;
    EntryOrder order = arguments.order;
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
        TRY_ASSIGN(const auto page, store->entriesById(ids.mid(first, listPageSize)));
        QString text;
        for (const Entry &entry : page) {
            const Record record{entryCollection(), entry.id,     entry.fields,
                                entry.deleted,     entry.server, entry.sync};
            if (console.isJson())
                entries.append(toJson(record, trackers));
            else
                text += toLine(record, trackers);
        }
        console.print(text);
    }
    console.printResult({{u"entries"_s, entries}, {u"otherRecords"_s, others}, {u"hasMore"_s, hasMore}}, {});
    if (hasMore && !arguments.limit && !console.isJson())
        console.printDiagnostic(u"Showing the %1 %2 entries. Use --all or --limit to see more.\n"_s
                                    .arg(order == EntryOrder() ? "newest"_L1 : "first"_L1)
                                    .arg(defaultListLimit));
    return ExitCode::Success;
}

Result<ExitCode> runShow(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const auto id, resolveEntryId(*store, context.arguments.entryId));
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
        if (const Tracker tracker = trackers.forCategory(entry.category); tracker.record)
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

Result<ExitCode> runHistory(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const auto id, resolveEntryId(*store, context.arguments.entryId));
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

} // namespace daybook
