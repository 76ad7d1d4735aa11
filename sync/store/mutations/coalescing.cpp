#include "sync/store/mutations/coalescing.h"

#include "sync/queue/payload.h"
#include "sync/testhooks/mutant.h"

#include <algorithm>

namespace daybook {

namespace {

using Replaces = IntentPlan::Replaces;

/// Nothing has to be sent.
IntentPlan silence(Replaces replaces) { return {replaces, std::nullopt, std::nullopt, std::nullopt}; }

/// A change of an entry that the server has.
IntentPlan changeOf(const Intent &intent, Replaces replaces, const std::optional<qint64> &baseVersion,
                    const std::optional<EntryFields> &base)
{
    return {replaces, intent.deletes() ? OperationType::DeleteEntry : OperationType::UpdateEntry, baseVersion,
            base};
}

/// What takes over from \p formers starts from where they did, so that what did not arrive did nothing. With
/// others' values that nobody saw the server shall not take it.
IntentPlan inPlaceOf(const QList<Operation> &formers, const Intent &intent, Replaces replaces)
{
    EntryFields base = *startOf(formers);
    for (const EntryField field : intent.unseen)
        takeField(base, field, intent.base);
    const bool isSeen = base == formers.first().base;
    return changeOf(intent, replaces, isSeen ? formers.first().baseVersion : noVersion, base);
}

/// An entry that the server does not have: there is only making it, or nothing.
IntentPlan making(const Intent &intent, Replaces replaces)
{
    if (intent.deletes())
        return silence(replaces);
    return {replaces, OperationType::CreateEntry, std::nullopt, std::nullopt};
}

/// The version an edit started from. An editor opened before the server's first confirmation knows none: if
/// the server has just what it showed, that is it; else no version fits, and the server's refusal leads to a
/// three-way merge. Who takes a deletion back started from its tombstone.
qint64 versionStartedFrom(const Intent &intent, const ServerState &server)
{
    const bool isSeen = server.deleted ? intent.takesBack : intent.base == server.fields;
    if (isSeen || isMutant(Mutant::BaseVersionFromPull))
        return server.version;
    // Where it knew this version, it showed a change of it.
    const qint64 known = intent.baseVersion.value_or(noVersion);
    return known < server.version ? known : noVersion;
}

bool isMetBy(const Intent &intent, const ServerState &server)
{
    return intent.deletes() ? server.deleted : !server.deleted && intent.fields == server.fields;
}

IntentPlan decide(const Intent &intent, const std::optional<ServerState> &server,
                  const Unfinished &unfinished)
{
    const Operation &head = unfinished.operations.first();
    if (!server && head.mayExistOnServer && intent.deletes())
        return changeOf(intent, Replaces::AllOperations, noVersion, intent.base);
    if (!server)
        return making(intent, Replaces::AllOperations);
    if (isMetBy(intent, *server))
        return silence(Replaces::AllOperations);
    if (decidesConflict(intent, unfinished))
        return changeOf(intent, Replaces::AllOperations, server->version, server->fields);
    if (head.base) // a conflict that nobody decided is merged or comes again
        return inPlaceOf(unfinished.operations, intent, Replaces::AllOperations);
    // It was to make what is there from elsewhere, and nobody here has seen that.
    return changeOf(intent, Replaces::AllOperations, noVersion, intent.base);
}

/// What would be shown if the last operation were not there; empty where that is nothing, or cannot be read.
std::optional<EntryFields> shownWithoutLast(const std::optional<ServerState> &server,
                                            const QList<Operation> &operations)
{
    if (operations.size() == 1)
        return isThere(server) ? std::optional(server->fields) : std::nullopt;
    const Operation &before = operations[operations.size() - 2];
    if (before.discardWanted)
        return shownWithout(before, server);
    if (before.type == OperationType::DeleteEntry || !isReadable(before))
        return std::nullopt;
    return *payloadFields(before);
}

} // namespace

std::optional<EntryFields> startOf(const QList<Operation> &operations)
{
    std::optional<EntryFields> start = operations.first().base;
    for (qsizetype i = 1; start && i < operations.size(); ++i) {
        const Operation &later = operations[i];
        const Operation &before = operations[i - 1];
        if (later.baseVersion != noVersion || !later.base || before.type == OperationType::DeleteEntry ||
            !isReadable(before))
            continue;
        // Else it starts from what was shown.
        for (const EntryField field : differences(*later.base, *payloadFields(before)))
            takeField(*start, field, *later.base);
    }
    return start;
}

bool isAsShown(const Entry &entry)
{
    return isThere(entry.server) ? !entry.deleted && entry.fields == entry.server->fields : entry.deleted;
}

bool neverLeft(const Operation &operation)
{
    return operation.state == OperationState::Pending && !operation.firstAttemptAt;
}

/// Each change there is one version.
std::optional<ServerState> tombstoneOf(const QList<Operation> &operations)
{
    const auto last = std::find_if(operations.rbegin(), operations.rend(),
                                   [](const Operation &each) { return each.state == OperationState::Done; });
    const bool isKnown = last != operations.rend() && last->type == OperationType::DeleteEntry &&
                         last->baseVersion && last->base;
    return isKnown ? std::optional(ServerState{{}, *last->baseVersion + 1, *last->base, true}) : std::nullopt;
}

std::optional<EntryFields> shownWithout(const Operation &givenUp, const std::optional<ServerState> &server,
                                        const std::optional<ServerState> &tombstone)
{
    const std::optional<EntryFields> theirs = isThere(server) ? std::optional(server->fields) : std::nullopt;
    if (givenUp.type == OperationType::DeleteEntry)
        return theirs || !server ? theirs : givenUp.base;
    const auto mine = payloadFields(givenUp);
    if (!theirs || !mine)
        return theirs;
    const bool isMaking = !givenUp.base || (tombstone && givenUp.baseVersion == tombstone->version);
    if (isMaking)
        return theirs == *mine ? std::nullopt : theirs;
    return mergeFields(*mine, *theirs, *givenUp.base).fields;
}

bool isDecidable(const Intent &intent, const Unfinished &unfinished)
{
    if (unfinished.operations.isEmpty())
        return false;
    const Operation &head = unfinished.operations.first();
    switch (head.state) {
    case OperationState::PermanentFailed: return !unfinished.mayHaveArrived;
    case OperationState::Conflict: return true;
    case OperationState::Pending:
    case OperationState::RetryWaiting:
        return intent.takesBack && !unfinished.mayHaveArrived && !neverLeft(head) && !head.mayExistOnServer;
    default: return false;
    }
}

bool decidesConflict(const Intent &intent, const Unfinished &unfinished)
{
    return unfinished.isContested() && (intent.decides || !unfinished.head()->base);
}

bool withdrawsLast(const Intent &intent, const std::optional<ServerState> &server,
                   const Unfinished &unfinished)
{
    const QList<Operation> &operations = unfinished.operations;
    if (intent.deletes() || operations.isEmpty())
        return false;
    const Operation &last = operations.last();
    return neverLeft(last) && last.base && shownWithoutLast(server, operations) == intent.fields;
}

IntentPlan planIntent(const Intent &intent, const std::optional<ServerState> &server,
                      const Unfinished &unfinished)
{
    const QList<Operation> &operations = unfinished.operations;
    if (operations.isEmpty()) {
        if (!server)
            return making(intent, Replaces::Nothing);
        return changeOf(intent, Replaces::Nothing, versionStartedFrom(intent, *server), intent.base);
    }
    const bool leavesHead = intent.takesBack || !(unfinished.isRefused() || unfinished.isContested());
    if (leavesHead && withdrawsLast(intent, server, unfinished))
        return silence(Replaces::LastOperation);
    if (isDecidable(intent, unfinished))
        return decide(intent, server, unfinished);
    const Operation &last = operations.last();
    // If the entry may exist on the server, the change needs the version from the response to the create.
    if (neverLeft(last) && !last.mayExistOnServer) {
        const bool isAlone = operations.size() == 1;
        const bool isUnknownThere = isAlone && !server;
        if (isAlone && intent.deletes() && server && server->deleted)
            return silence(Replaces::LastOperation);
        if (last.type == OperationType::CreateEntry || isUnknownThere)
            return making(intent, Replaces::LastOperation);
        if (last.base) // else it cannot be read, and is kept as it is
            return inPlaceOf({last}, intent, Replaces::LastOperation);
    }
    const auto version = intent.unseen.isEmpty() ? std::nullopt : std::optional(noVersion);
    return changeOf(intent, Replaces::Nothing, version, intent.base);
}

} // namespace daybook
