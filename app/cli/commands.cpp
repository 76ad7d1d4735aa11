#include "app/cli/commands.h"

#include "app/cli/entrytext.h"
#include "app/cli/sharedoptions.h"
#include "app/cli/suggestion.h"
#include "app/platform/terminal.h"
#include "app/profile/accountregistry.h"
#include "app/profile/singleinstance.h"
#include "models/store/entryqueries.h"
#include "models/subjects/subject.h"
#include "sync/internal/textsearch.h"

#include <DaybookSync/Attempt>

#include <QRegularExpression>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

QLatin1StringView accountFieldName(AccountError::Field field)
{
    switch (field) {
    case AccountError::Field::Username: return "username"_L1;
    case AccountError::Field::DisplayName: return "display name"_L1;
    case AccountError::Field::Password: return "password"_L1;
    case AccountError::Field::CurrentPassword: return "current password"_L1;
    case AccountError::Field::TokenName: return "token name"_L1;
    case AccountError::Field::None: break;
    }
    return "request"_L1;
}

/// Returns the NotFound error for \p name, with the most helpful next step.
Error unknownTrackerError(const TrackerList &trackers, const QString &name)
{
    QStringList names;
    for (const Tracker &tracker : trackers.listed())
        names += tracker.title();
    QString advice = suggestion(name, names);
    if (advice.contains(u'\'' + name + u' ', Qt::CaseInsensitive))
        advice += " Put a name with spaces in quotes."_L1;
    if (advice.isEmpty() && !names.isEmpty())
        advice = u" Run 'daybook-cli tracker list' to see the names."_s;

    const QString templateId = name.toLower().replace(u' ', u'-');
    if (!name.isEmpty() && isBareNumber(name))
        advice += " The tracker comes before the value, as in 'daybook-cli add Weight 72.4'."_L1;
    else if (templateTracker(templateId))
        advice += u" To create the tracker, run 'daybook-cli tracker add --template %1'."_s.arg(templateId);
    else
        advice += " To create the tracker, run 'daybook-cli tracker add'."_L1;
    return {ErrorKind::NotFound, u"No tracker is named '%1'.%2"_s.arg(name, advice), u"UNKNOWN_TRACKER"_s};
}

/// Describes the record \p id, which can be deleted, so that a user can tell it from others.
QString describeCandidate(const EntryStore &store, const RecordId &id)
{
    const auto trackers = store.trackers();
    const auto record = store.record(id);
    return trackers && record ? describeRecord(*record, *trackers) : u"a deleted entry"_s;
}

} // namespace

Result<std::unique_ptr<EntryStore>> CommandContext::openStore() const
{
    TRY_ASSIGN(const Account account, accounts.current());
    return openStore(account.id);
}

Result<std::unique_ptr<EntryStore>> CommandContext::openStore(AccountId account) const
{
    TRY_ASSIGN(auto store, EntryStore::open(paths.database(account)));
    store->setUndoEnabled(false); // The history would end with the process.
    store->setProgress(
        {[showPercent = console.percentProgress(u"Saving"_s).onReport](const Progress::Value &value) {
            if (value.count > 0) // Most changes have only one batch.
                showPercent(value);
        }});
    return store;
}

Result<Account> CommandContext::signedInAccount() const
{
    TRY_ASSIGN(const Account account, accounts.current());
    if (account.isLocalOnly())
        return notSignedInError();
    return account;
}

Result<Present> CommandContext::present(const EntryStore &store, const Tracker &tracker) const
{
    TRY_ASSIGN(const AccountSettings settings, store.settings());
    return Present{Calendar(settings).withMonthStart(tracker.monthStartDay), withLocalOffset(clock.now())};
}

void CommandContext::notifyDataChanged() const { notifyInstance(paths, InstanceMessage::DataChanged); }

QString CommandContext::missingDataAdvice() const
{
    const auto account = signedInAccount();
    const auto profile = profileSummary(paths);
    if (!account || !profile)
        return {};
    if (profile->localRecordCount > 0)
        return u"Your local trackers are not in this account yet. Run 'daybook-cli adopt' first."_s;
    const auto store = openStore(account->id);
    if (const auto hasPulled = store ? (*store)->hasPulled() : Result(true); hasPulled && !*hasPulled)
        return u"This computer has not downloaded the account yet. Run 'daybook-cli sync' first."_s;
    return {};
}

QString conflictAdvice()
{
    return u"Two devices have changed the same entry. Run 'daybook-cli list --show conflicts', and then 'daybook-cli resolve'."_s;
}

Error incompleteRemovalError(Error cause)
{
    cause.detail = u"Some data of the removed account may still be readable: %1. The next "
                   "command continues the removal."_s.arg(cause.detail);
    return cause;
}

QString damagedFilesWarning(const QStringList &files)
{
    return u"Damaged files may still contain data of the removed account: %1. They cannot be edited. If you "
           "delete them, other accounts lose any entries that only these files have."_s.arg(
               files.join(", "_L1));
}

Result<QString> readConfirmedPassword(const QString &prompt)
{
    TRY_ASSIGN(const QString password, readPassword(prompt));
    if (!isTerminal(stdin))
        return password;
    TRY_ASSIGN(const QString confirmation, readPassword(u"Repeat the password: "_s));
    if (confirmation != password)
        return Error{ErrorKind::InvalidArgument, u"The passwords do not match. Run the command again."_s};
    return password;
}

Result<void> checkIsUnambiguous(const TrackerList &trackers, const QString &name)
{
    const QList<Tracker> candidates = trackers.candidatesFor(name);
    if (candidates.size() <= 1)
        return {};
    QStringList ids;
    for (const Tracker &tracker : candidates)
        ids += u"%1 for %2"_s.arg(tracker.id.toString(), tracker.title());
    return Error{
        ErrorKind::InvalidArgument,
        u"Several trackers are named '%1'. Use one of these ids instead of the name: %2. To combine the "
        "trackers, run 'daybook-cli tracker merge %3 %4'."_s.arg(candidates.first().name, ids.join("; "_L1),
                                                                 candidates.last().id.toString(),
                                                                 candidates.first().id.toString()),
        u"AMBIGUOUS_TRACKER"_s};
}

Result<Tracker> resolveTracker(const TrackerList &trackers, const QString &name)
{
    TRY(checkIsUnambiguous(trackers, name));
    if (const QList<Tracker> candidates = trackers.candidatesFor(name); !candidates.isEmpty())
        return candidates.first();
    const Tracker general = trackers.forId(defaultTracker().id);
    if (foldCase(general.title()) == foldCase(name))
        return general;
    return unknownTrackerError(trackers, name);
}

Result<Tracker> findTracker(const TrackerList &trackers, const QString &name)
{
    TRY_ASSIGN(const Tracker tracker, resolveTracker(trackers, name));
    // A merged tracker is listed again if it has late settings, which another merge moves.
    if (tracker.isMerged() ? isListed(tracker) : tracker.isInUse())
        return tracker;
    if (tracker.isMerged())
        return Error{ErrorKind::NotFound, u"'%1' was merged into '%2'. Use that name."_s.arg(
                                              name, trackers.forId(tracker.mergedInto).name)};
    return unknownTrackerError(trackers, name);
}

Result<QString> findFieldKey(const Tracker &tracker, const QString &name)
{
    QList<TrackerField> fields = tracker.visibleFields();
    for (const CalculatedField &field : tracker.shownCalculatedFields())
        fields += field.toField();
    QStringList names;
    for (const TrackerField &field : std::as_const(fields)) {
        names += tracker.uniqueNameOf(field);
        if (foldCase(names.last()) == foldCase(name) || field.key == name)
            return field.key;
    }
    return Error{ErrorKind::InvalidArgument,
                 u"The tracker '%1' has no field '%2'. Its fields are '%3'."_s.arg(tracker.title(), name,
                                                                                   names.join("', '"_L1))};
}

Result<QList<Record>> otherRecords(const EntryStore &store)
{
    TRY_ASSIGN(const auto trackers, trackerRecords(store));
    TRY_ASSIGN(const auto settings, store.records(settingCollection().name));
    TRY_ASSIGN(const auto profiles, store.records(profileCollection().name));
    return trackers + settings + profiles;
}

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

    TRY_ASSIGN(auto ids, store.knownIds(entryCollection().name));
    TRY_ASSIGN(const auto records, otherRecords(store));
    for (const Record &record : records)
        ids += record.id;
    ids.removeIf([&digits](const RecordId &id) { return !isAbbreviationOf(digits, id); });
    if (ids.isEmpty())
        return Error{ErrorKind::NotFound,
                     u"No entry has the id '%1'. Run 'daybook-cli list' to see the ids."_s.arg(text)};
    if (ids.size() == 1)
        return ids.first();
    constexpr int maxCandidates = 10;
    QStringList candidates;
    for (const RecordId &id : ids.mid(0, maxCandidates))
        candidates += u"%1 for %2"_s.arg(id.toString(), describeCandidate(store, id));
    return Error{
        ErrorKind::InvalidArgument,
        u"'%1' matches several entries. Use a complete id: %2."_s.arg(text, candidates.join("; "_L1)),
        u"AMBIGUOUS_ID"_s};
}

Result<TrackerMapping> confirmMapping(TrackerMapping mapping, const QStringList &assignments)
{
    for (const QString &assignment : assignments) {
        TRY_ASSIGN(const QString from, findFieldKey(mapping.source, assignment.section(u'=', 0, 0)));
        mapping.keys.remove(from);
        if (const QString to = assignment.section(u'=', 1); !to.isEmpty()) {
            TRY_ASSIGN(mapping.keys[from], findFieldKey(mapping.target, to));
        }
    }
    if (const auto checked = mapping.check(); !checked) {
        QString detail = checked.error().detail;
        if (mapping.isPossible())
            detail += " Use 'daybook-cli tracker edit' with --spending."_L1;
        return Error{ErrorKind::InvalidArgument, detail, incompatibleTrackers};
    }
    if (!mapping.isAmbiguous || !assignments.isEmpty())
        return mapping;
    QStringList options;
    for (const TrackerField &from : mapping.source.visibleFields()) {
        const TrackerField *to = mapping.target.field(mapping.keys.value(from.key));
        const QString targetName = to ? mapping.target.uniqueNameOf(*to) : QString();
        options += u"--map '%1=%2'"_s.arg(mapping.source.uniqueNameOf(from), targetName);
    }
    return Error{
        ErrorKind::InvalidArgument,
        u"The fields of the trackers differ. Confirm or change where each value goes: %1. An empty name adds the field to '%2'."_s
            .arg(options.join(u' '), mapping.target.title()),
        incompatibleTrackers};
}

Error notSignedInError()
{
    return {ErrorKind::Credentials, u"No account is signed in. Run 'daybook-cli sign-in' first."_s};
}

Error sessionEndedError()
{
    return {ErrorKind::Credentials, u"The session has ended. Run 'daybook-cli sign-in' to sign in again."_s};
}

Error accountDisabledError()
{
    return {ErrorKind::Rejected,
            u"The account is disabled. Ask the server administrator to enable it. Entries and unsynced "
            "changes stay on this computer."_s,
            u"ACCOUNT_DISABLED"_s};
}

QString certificateAdvice(const ServerCertificate &certificate)
{
    const QString problem = certificate.hasChanged ? u"The key of %1 differs from the one you trusted."_s
                                                   : u"The certificate of %1 is not trusted."_s;
    return problem.arg(certificate.server) +
           u" Sign in with a new link from the server. If the server has an authority of its own, such as "
           u"Caddy's, sign in with "
           "--trust-authority and its root certificate. Or, if the administrator confirms this fingerprint, sign in with --trust %1"_s
               .arg(QLatin1StringView(certificate.fingerprint.toHex(':').toUpper()));
}

Error withConnectionAdvice(Error error)
{
    if (error.code == clientcode::notReachable)
        error.detail +=
            u". Check that the server is running and the network is connected. If its address has "
            "changed, sign in with a new link. Unsent changes stay queued."_s;
    return error;
}

Error toCommandError(const AccountError &error)
{
    const auto withDetail = [&error](const QString &detail) { return Error{error.kind, detail, error.code}; };
    switch (error.reason) {
    case AccountError::Reason::WrongPassword:
        return withDetail(u"The username or password is incorrect. An account exists only on the server on "
                          "which it was created, so also check --server. If you have forgotten the password, "
                          "ask the server administrator to reset it."_s);
    case AccountError::Reason::InvalidField:
        return withDetail(
            u"The server rejected the %1: %2"_s.arg(accountFieldName(error.field), error.serverReason));
    case AccountError::Reason::RateLimited:
        if (!error.retryAfter)
            return withDetail(u"There were too many attempts. Try again later."_s);
        return withDetail(u"There were too many attempts. Try again in %1 s."_s.arg(
            std::chrono::ceil<std::chrono::seconds>(*error.retryAfter).count()));
    case AccountError::Reason::SessionEnded: return sessionEndedError();
    case AccountError::Reason::AccountDisabled: return accountDisabledError();
    case AccountError::Reason::NoKeychain:
        return withDetail(u"No keychain is available to store the session. Unlock the keychain, or add "
                          "--keep-session-in-file to store the session in a file that only you can read."_s);
    case AccountError::Reason::NoConnection:
    case AccountError::Reason::Other: break;
    }
    if (error.code == keyMismatchCode)
        return withDetail(
            u"The server at this address does not have the key in the link, so the password was not sent. "
            "Get a new link from the server or from a signed-in computer."_s);
    return withConnectionAdvice(withDetail(error.detail));
}

} // namespace daybook
