#include "app/cli/localcommands.h"

#include "app/cli/authcommands.h"
#include "app/cli/diagnosticcommands.h"
#include "app/cli/filecommands.h"
#include "app/cli/output.h"
#include "app/platform/singleinstance.h"
#include "app/profile/accountregistry.h"
#include "app/profile/profilepaths.h"
#include "models/store/entrystore.h"
#include "sync/client/auth/credentialstore.h"
#include "sync/core/text.h"
#include "sync/sql/connection.h"
#include "sync/store/accountrepository.h"

#include <QEventLoop>
#include <QJsonArray>

namespace daybook {

namespace {

/// What the commands share: the store of the current account.
struct Context
{
    const Arguments &arguments;
    const ProfilePaths &folder;
    EntryStore &store;
    Clock &clock;
};

Result<ClientEntryId> entryOperand(const Arguments &arguments)
{
    if (const auto id = ClientEntryId::fromString(arguments.operands.first()))
        return *id;
    return Error{
        ErrorKind::InvalidArgument,
        QStringLiteral("'%1' is not an entry id, such as list prints").arg(arguments.operands.first())};
}

ExitCode tell(const Context &context, const ClientEntryId &id, const Result<void> &done)
{
    if (!done)
        return fail(done.error());
    notifyInstance(context.folder, InstanceMessage::DataChanged);
    const auto entry = context.store.entry(id);
    if (!context.arguments.json)
        print(id.toString() + QLatin1Char('\n'));
    else if (entry)
        print(toJson(*entry));
    else
        print(
            QJsonObject{{QStringLiteral("clientEntryId"), id.toString()}, {QStringLiteral("deleted"), true}});
    return ExitCode::Success;
}

ExitCode add(const Context &context)
{
    EntryFields fields;
    fields.value = *context.arguments.value;
    fields.recordedAt = context.arguments.recordedAt.value_or(withLocalOffset(context.clock.now()));
    fields.category = context.arguments.category.value_or(QString());
    fields.note = context.arguments.note.value_or(QString());
    const auto id = context.store.addEntry(fields);
    if (!id)
        return fail(id.error());
    return tell(context, *id, {});
}

ExitCode edit(const Context &context)
{
    const auto id = entryOperand(context.arguments);
    if (!id)
        return fail(id.error());
    const auto entry = context.store.entry(*id);
    if (!entry)
        return fail(entry.error());
    EntryEdit change{*id, entry->fields, {}, entry->fields};
    if (entry->server)
        change.baseVersion = entry->server->version;
    change.fields.value = context.arguments.value.value_or(change.fields.value);
    change.fields.recordedAt = context.arguments.recordedAt.value_or(change.fields.recordedAt);
    change.fields.category = context.arguments.category.value_or(change.fields.category);
    change.fields.note = context.arguments.note.value_or(change.fields.note);
    return tell(context, *id, context.store.editEntry(change));
}

ExitCode remove(const Context &context)
{
    const auto id = entryOperand(context.arguments);
    return id ? tell(context, *id, context.store.deleteEntries({*id})) : fail(id.error());
}

/// `discard` and `resend`, and `retry` of what is not due anyway: what a person decides about a change that
/// did not get through.
ExitCode decide(const Context &context, Result<void> (EntryStore::*decision)(const ClientEntryId &))
{
    const auto id = entryOperand(context.arguments);
    return id ? tell(context, *id, (context.store.*decision)(*id)) : fail(id.error());
}

ExitCode retry(const Context &context)
{
    const auto id = entryOperand(context.arguments);
    const auto entry = id ? context.store.entry(*id) : Result<Entry>(id.error());
    const bool isDue = entry && entry->sync.state == SyncState::Pending;
    return isDue ? tell(context, *id, {}) : decide(context, &EntryStore::retryChange);
}

ExitCode resolve(const Context &context)
{
    const auto id = entryOperand(context.arguments);
    if (!id)
        return fail(id.error());
    const auto details = context.store.details(*id);
    if (!details)
        return fail(details.error());
    const auto conflict = findConflict(*details);
    if (!conflict)
        return fail({ErrorKind::Stale, QStringLiteral("the entry is not in conflict")});
    ConflictResolution decision{*id, conflict->serverVersion, conflict->remote, {}};
    if (context.arguments.keep == QLatin1String("mine"))
        decision.fields = conflict->local;
    else if (context.arguments.keep == QLatin1String("both"))
        decision.duplicate = conflict->local;
    return tell(context, *id, context.store.resolveConflict(decision));
}

ExitCode list(const Context &context)
{
    const auto entries = context.store.entriesAfter(context.arguments.filter, {}, context.arguments.limit);
    if (!entries)
        return fail(entries.error());
    QJsonArray array;
    for (const Entry &entry : *entries) {
        if (context.arguments.json)
            array.append(toJson(entry));
        else
            print(toLine(entry));
    }
    if (context.arguments.json)
        print(QJsonObject{{QStringLiteral("entries"), array}});
    return ExitCode::Success;
}

ExitCode show(const Context &context)
{
    const auto id = entryOperand(context.arguments);
    if (!id)
        return fail(id.error());
    const auto entry = context.store.entry(*id);
    const auto operations = context.store.operations(*id);
    if (!operations)
        return fail(operations.error());
    if (!entry && operations->isEmpty()) // a deleted entry lives on in its operations for a while
        return fail(entry.error());
    QString text = entry ? toLine(*entry) : QStringLiteral("deleted  %1\n").arg(id->toString());
    QJsonArray array;
    for (const Operation &operation : *operations) {
        const auto attempts = context.store.attempts(operation.id);
        if (!attempts)
            return fail(attempts.error());
        text += toText(operation, *attempts);
        array.append(toJson(operation, *attempts));
    }
    if (!context.arguments.json) {
        print(text);
        return ExitCode::Success;
    }
    QJsonObject object{{QStringLiteral("clientEntryId"), id->toString()}, {QStringLiteral("deleted"), true}};
    if (entry)
        object = toJson(*entry);
    object[QStringLiteral("operations")] = array;
    print(object);
    return ExitCode::Success;
}

ExitCode adopt(const Context &context)
{
    const auto adopted = adoptLocalEntries(context.folder, context.store.account().id, [] { return true; });
    if (!adopted)
        return fail(adopted.error());
    notifyInstance(context.folder, InstanceMessage::DataChanged);
    if (context.arguments.json)
        print(QJsonObject{{QStringLiteral("adopted"), *adopted}});
    else
        print(*adopted == 1 ? QStringLiteral("1 entry moved into the account\n")
                            : QStringLiteral("%1 entries moved into the account\n").arg(*adopted));
    return ExitCode::Success;
}

QString inWords(const Account &account)
{
    if (account.isLocalOnly())
        return QStringLiteral("on this computer only");
    return QStringLiteral("%1 at %2%3")
        .arg(toSingleLine(account.username), account.serverOrigin,
             account.signedIn
                 ? QString()
                 : QStringLiteral(" (no stored session; use sign-in to sync from the command line)"));
}

QString inWords(const UnsyncedAccountSummary &work)
{
    return (work.unsyncedCount == 1 ? QStringLiteral("%1 entry of %2 at %3 waits here%4\n")
                                    : QStringLiteral("%1 entries of %2 at %3 wait here%4\n"))
               .arg(work.unsyncedCount)
               .arg(toSingleLine(work.account.username), work.account.serverOrigin,
                    work.isReplaced ? QStringLiteral(", but that account is no more")
                                    : QStringLiteral(" until they sign in again")) +
           QStringLiteral("  into a file, without signing in: %1\n").arg(toSingleLine(work.exportCommand));
}

QJsonObject toJson(const Account &account)
{
    return {{QStringLiteral("username"), account.username},
            {QStringLiteral("server"), account.serverOrigin},
            {QStringLiteral("accountId"), account.serverAccountId},
            {QStringLiteral("signedIn"), account.signedIn}};
}

QJsonArray toJson(const QList<UnsyncedAccountSummary> &kept)
{
    QJsonArray list;
    for (const UnsyncedAccountSummary &work : kept)
        list.append(QJsonObject{{QStringLiteral("username"), work.account.username},
                                {QStringLiteral("server"), work.account.serverOrigin},
                                {QStringLiteral("accountId"), work.account.serverAccountId},
                                {QStringLiteral("replaced"), work.isReplaced},
                                {QStringLiteral("entries"), work.unsyncedCount}});
    return list;
}

/// Returns true if the tokens of \p account can be loaded. Sends no request: the sync worker removes the
/// tokens when the server rejects the refresh token.
bool hasStoredSession(const Account &account, const ProfilePaths &folder)
{
    CredentialStore credentials(placeOf(account, folder));
    QEventLoop loop;
    bool hasTokens = false;
    credentials.load([&](const Result<std::optional<TokenPair>> &tokens) {
        hasTokens = tokens && tokens->has_value();
        loop.quit();
    });
    loop.exec();
    return hasTokens;
}

ExitCode status(const Context &context)
{
    const auto summary = context.store.queueSummary();
    if (!summary)
        return fail(summary.error());
    Account account = context.store.account();
    account.signedIn = account.signedIn && hasStoredSession(account, context.folder);
    const auto left = profileSummary(context.folder);
    if (!left)
        return fail(left.error());
    if (context.arguments.json) {
        print(QJsonObject{{QStringLiteral("kept"), toJson(left->unsyncedAccounts)},
                          {QStringLiteral("localEntries"), left->localEntryCount},
                          {QStringLiteral("account"), toJson(account)},
                          {QStringLiteral("queue"), toJson(*summary)}});
        return ExitCode::Success;
    }
    const auto time = [](const std::optional<Instant> &at) { return OffsetDateTime{*at, {}}.toRfc3339(); };
    QString text = QStringLiteral("account: %1\n").arg(inWords(account));
    text += QStringLiteral("waiting: %1 (%2 to send, %3 under way, %4 to retry)\n")
                .arg(summary->queued())
                .arg(summary->pending)
                .arg(summary->sending)
                .arg(summary->retryWaiting);
    text += QStringLiteral("needs attention: %1, conflicts: %2\n")
                .arg(summary->needAttention())
                .arg(summary->conflict);
    if (summary->oldestQueuedAt)
        text += QStringLiteral("oldest waiting since: %1\n").arg(time(summary->oldestQueuedAt));
    if (summary->nextAttemptAt)
        text += QStringLiteral("next try: %1\n").arg(time(summary->nextAttemptAt));
    if (summary->blockedUntil)
        text += QStringLiteral("the server asks to wait until: %1\n").arg(time(summary->blockedUntil));
    if (summary->lastAcknowledgedAt)
        text += QStringLiteral("last confirmation: %1\n").arg(time(summary->lastAcknowledgedAt));
    for (const UnsyncedAccountSummary &work : left->unsyncedAccounts)
        text += inWords(work);
    if (!account.isLocalOnly())
        text += adviceAbout(left->localEntryCount);
    print(text);
    return ExitCode::Success;
}

} // namespace

ExitCode runLocalCommand(const Arguments &arguments, const ProfilePaths &folder, Clock &clock, Random &random)
{
    if (arguments.command == QLatin1String("rescue"))
        return runRescue(arguments, folder.databasePath(), clock, random);
    if (isFileCommand(arguments.command))
        return runFileCommand(arguments, folder);
    const auto connection = Connection::open(folder.databasePath());
    if (!connection)
        return fail(connection.error());
    if (isDiagnosticCommand(arguments.command))
        return runDiagnosticCommand(arguments, **connection, clock);
    const auto account = AccountRepository(**connection).current();
    if (!account)
        return fail(account.error());
    const auto store = EntryStore::open(folder.databasePath(), account->id, clock, random);
    if (!store)
        return fail(store.error());
    const Context context{arguments, folder, **store, clock};
    if (arguments.command == QLatin1String("add"))
        return add(context);
    if (arguments.command == QLatin1String("edit"))
        return edit(context);
    if (arguments.command == QLatin1String("delete"))
        return remove(context);
    if (arguments.command == QLatin1String("undelete"))
        return decide(context, &EntryStore::undoDeletion);
    if (arguments.command == QLatin1String("list"))
        return list(context);
    if (arguments.command == QLatin1String("show"))
        return show(context);
    if (arguments.command == QLatin1String("retry"))
        return retry(context);
    if (arguments.command == QLatin1String("discard"))
        return decide(context, &EntryStore::discardChange);
    if (arguments.command == QLatin1String("resend"))
        return decide(context, &EntryStore::sendAsNew);
    if (arguments.command == QLatin1String("resolve"))
        return resolve(context);
    if (arguments.command == QLatin1String("adopt"))
        return adopt(context);
    return status(context);
}

} // namespace daybook
