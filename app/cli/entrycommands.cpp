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

/// Returns the id that \p text spells out, or the only id in \p store that starts or ends with \p text.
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

    TRY_ASSIGN(const auto ids, store.idsMatching(digits, 2));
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

/// Notifies the desktop application of a change to entry \p id, and prints the entry.
ExitCode reportChange(const CommandContext &context, const EntryStore &store, const RecordId &id)
{
    context.notifyDataChanged();
    const auto entry = store.record(id);
    context.console.printResult(entry ? toJson(*entry) : deletedEntryJson(id), id.toString() + u'\n');
    return ExitCode::Success;
}

/// Applies \p mutate to the entry that the command line names.
Result<ExitCode> mutateEntry(const CommandContext &context,
                             const std::function<Result<void>(EntryStore &, const RecordId &)> &mutate)
{
    TRY_ASSIGN(const auto store, context.openStore());
    TRY_ASSIGN(const auto id, resolveEntryId(*store, context.arguments.entryId));
    TRY(mutate(*store, id));
    return reportChange(context, *store, id);
}

/// Returns \p fields with the values that the command line sets.
Fields withFieldOptions(EntryFields fields, const Arguments &arguments)
{
    fields.value = arguments.value.value_or(fields.value);
    fields.recordedAt = arguments.recordedAt.value_or(fields.recordedAt);
    fields.category = arguments.category.value_or(fields.category);
    fields.note = arguments.note.value_or(fields.note);
    Fields result = fields;
    for (const auto &[name, value] : arguments.additionalFields.asKeyValueRange())
        result.set(name, value);
    return result;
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

} // namespace

Result<ExitCode> runAdd(const CommandContext &context)
{
    TRY_ASSIGN(const auto store, context.openStore());
    EntryFields defaults;
    defaults.recordedAt = withLocalOffset(context.clock.now());
    TRY_ASSIGN(const auto id,
               store->create(entryCollection().name, withFieldOptions(defaults, context.arguments)));
    warnIfSignedOut(context, store->account());
    return reportChange(context, *store, id);
}

Result<ExitCode> runEdit(const CommandContext &context)
{
    return mutateEntry(context, [&context](EntryStore &store, const RecordId &id) -> Result<void> {
        TRY_ASSIGN(const Entry entry, store.entry(id));
        const auto baseVersion = entry.server ? std::optional(entry.server->version) : std::nullopt;
        return store.update(
            {id, entry.fields, baseVersion, withFieldOptions(entry.fields, context.arguments)});
    });
}

Result<ExitCode> runDelete(const CommandContext &context)
{
    return mutateEntry(context, [](EntryStore &store, const RecordId &id) { return store.remove({id}); });
}

Result<ExitCode> runUndelete(const CommandContext &context)
{
    return mutateEntry(context, &EntryStore::undoDeletion);
}

Result<ExitCode> runResend(const CommandContext &context)
{
    return mutateEntry(context, &EntryStore::sendAsNew);
}

Result<ExitCode> runDiscard(const CommandContext &context)
{
    if (context.arguments.all)
        return discardAllRejected(context);
    if (context.arguments.entryId.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"Specify an ENTRY-ID, or --all and --cause."_s};
    return mutateEntry(context, &EntryStore::discardChange);
}

Result<ExitCode> runRetry(const CommandContext &context)
{
    if (context.arguments.all)
        return retryAllRejected(context);
    if (context.arguments.entryId.isEmpty())
        return Error{ErrorKind::InvalidArgument, u"Specify an ENTRY-ID or --all."_s};
    return mutateEntry(context, [](EntryStore &store, const RecordId &id) {
        const auto entry = store.entry(id);
        const bool isAlreadyPending = entry && entry->sync.state == SyncState::Pending;
        return isAlreadyPending ? Result<void>() : store.retryChange(id);
    });
}

Result<ExitCode> runResolve(const CommandContext &context)
{
    const KeptVersion kept = context.arguments.keptVersion;
    return mutateEntry(context, [kept](EntryStore &store, const RecordId &id) -> Result<void> {
        TRY_ASSIGN(const RecordDetails details, store.details(id));
        const auto conflict = findConflict(details);
        if (!conflict)
            return Error{ErrorKind::Stale, u"The entry is not in conflict."_s};
        return store.resolveConflict({id, conflict->serverVersion,
                                      kept == KeptVersion::Local ? conflict->local : conflict->remote,
                                      kept == KeptVersion::Both ? conflict->local : std::nullopt});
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
    if (arguments.filter.to.isValid() && arguments.filter.from > arguments.filter.to)
        return Error{ErrorKind::InvalidArgument,
                     u"The --from date is after the --to date. Swap the dates."_s};
    EntryOrder order = arguments.order;
    if (arguments.reverse)
        order.direction = order.direction == Qt::AscendingOrder ? Qt::DescendingOrder : Qt::AscendingOrder;
    // The extra id shows whether the list continues.
    TRY_ASSIGN(auto ids, store->entryIds(arguments.filter, order, limit + 1));
    const bool hasMore = ids.size() > limit;
    if (hasMore)
        ids.removeLast();
    QJsonArray entries;
    for (qsizetype first = 0; first < ids.size(); first += listPageSize) {
        TRY_ASSIGN(const auto page, store->entriesById(ids.mid(first, listPageSize)));
        QString text;
        for (const Entry &entry : page) {
            const Record record{entryCollection(), entry.id,     entry.fields,
                                entry.deleted,     entry.server, entry.sync};
            if (console.isJson())
                entries.append(toJson(record));
            else
                text += toLine(record);
        }
        console.print(text);
    }
    console.printResult({{u"entries"_s, entries}, {u"hasMore"_s, hasMore}}, {});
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

    QJsonObject json = details ? toJson(details->record) : deletedEntryJson(id);
    QString text = details ? toLine(details->record) : u"deleted  %1\n"_s.arg(id.toString());
    if (const auto conflict = details ? findConflict(*details) : std::nullopt) {
        json[u"conflict"_s] = toJson(*conflict);
        text += toText(*conflict);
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
        TRY(store->entry(id));
        text = u"The entry has no earlier revisions.\n"_s;
    }
    QJsonArray revisionArray;
    for (const Revision &revision : revisions) {
        revisionArray.append(toJson(entryCollection(), revision));
        text += toLine(entryCollection(), revision);
    }
    context.console.printResult({{u"clientEntryId"_s, id.toString()}, {u"revisions"_s, revisionArray}}, text);
    return ExitCode::Success;
}

} // namespace daybook
