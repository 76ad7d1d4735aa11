#include "ui/presentation/errortext.h"

#include "models/tracker/tracker.h"
#include "sync/internal/problemtext.h"

#include <DaybookSync/Operation>
#include <DaybookSync/RestoreReport>
#include <DaybookSync/Result>

#include <QCoreApplication>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The translation context of errorText().
struct ErrorText
{
    Q_DECLARE_TR_FUNCTIONS(ErrorText)
};

QString errorDetailSuffix(const Error &error)
{
    return error.detail.isEmpty() ? QString() : u" (%1)"_s.arg(error.detail);
}

/// Describes a rejected request that is not an operation, such as a sign-in.
QString rejectionText(const QString &code)
{
    if (code.isEmpty())
        return ErrorText::tr("The server rejected the request.");
    if (code == "VALIDATION_FAILED"_L1)
        return ErrorText::tr("The server rejected the username, display name or password.");
    const ProblemText problem = problemText(code);
    const QString text = ErrorText::tr("The server rejected the request: %1.").arg(problem.reason);
    return problem.advice.isEmpty() ? text : text + QLatin1Char(' ') + problem.advice;
}

QString invalidArgumentText(const Error &error)
{
    if (error.code == backupcode::unwritable)
        return ErrorText::tr("The backup cannot be saved there. Check the permissions and the free space, or "
                             "choose another location.");
    if (error.code == backupcode::unreadable)
        return ErrorText::tr("The file cannot be read. Check its permissions, or choose another file.");
    if (error.code == backupcode::invalid)
        return ErrorText::tr("The file is damaged or is not a Daybook backup. Choose another file.");
    if (error.code == backupcode::tooNew)
        return ErrorText::tr(
            "The backup was created by a newer version of Daybook. Install the latest version.");
    if (error.code == backupcode::otherAccount)
        return ErrorText::tr("The backup belongs to another account. Sign in to that account, or copy its "
                             "entries to the current account.");
    if (error.code == backupcode::noRecords)
        return ErrorText::tr("The backup contains no entries of the current account. Sign in to the account "
                             "that it belongs to, or choose another backup.");
    return ErrorText::tr("The action failed: %1.").arg(error.detail);
}

/// Returns the text for an error with a code from the namespace storecode. The text fits any activity.
std::optional<QString> storageErrorText(const Error &error)
{
    if (error.code == storecode::ioError)
        return ErrorText::tr(
            "The disk reported an input/output error. Check the disk and its connection, then try again.");
    if (error.code == storecode::tooOld)
        return ErrorText::tr("The data is from an earlier major version of Daybook, and was not modified. "
                             "Convert it, or open it with that version.");
    if (error.code == storecode::openedOnFullDisk)
        return ErrorText::tr(
            "Changes cannot be saved because the disk was full when Daybook started. You can export or back "
            "up your entries to another disk. Free up space, then restart Daybook.");
    return std::nullopt;
}

} // namespace

QString errorText(const Error &error)
{
    if (const auto text = storageErrorText(error))
        return *text;
    switch (error.kind) {
    case ErrorKind::InvalidValue:
        return ErrorText::tr(
            "Enter a number with at most 12 digits before and 3 digits after the decimal separator.");
    case ErrorKind::InvalidTime: return ErrorText::tr("This time does not exist in your time zone.");
    case ErrorKind::InvalidText:
        return ErrorText::tr("A field contains too much text. Shorten it and try again.");
    case ErrorKind::InvalidArgument:
        // These details consist of translated sentences.
        if (error.code == "FILE_ERROR"_L1 || error.code == incompatibleTrackers)
            return error.detail;
        return invalidArgumentText(error);
    case ErrorKind::NotFound: return ErrorText::tr("The entry no longer exists.");
    case ErrorKind::Canceled: return ErrorText::tr("The task was canceled.");
    case ErrorKind::Stale:
        if (error.code == "SOME_CHANGED_SINCE"_L1)
            return ErrorText::tr("The action was undone, except for entries that have changed since.");
        if (!error.code.isEmpty()) // The undo would overwrite a later change.
            return ErrorText::tr("This action cannot be undone because the entry has changed since.");
        return ErrorText::tr("The entry has changed or is being synced. Try again in a moment.");
    case ErrorKind::StoreUnavailable:
        return ErrorText::tr("The database cannot be opened. No changes were saved.");
    case ErrorKind::StoreReadOnly:
        return ErrorText::tr(
            "The database is read-only. No changes were saved. Check the permissions of the data folder.");
    case ErrorKind::StoreBusy: return ErrorText::tr("Another application is using the database. Try again.");
    case ErrorKind::DiskFull:
        return ErrorText::tr("The disk is full. No changes were saved. Free up space and try again.");
    case ErrorKind::StoreCorrupt: return ErrorText::tr("The database is damaged. No changes were saved.");
    case ErrorKind::StoreTooNew:
        return ErrorText::tr(
            "The database was created by a newer version of Daybook. Install the latest version.");
    case ErrorKind::Network:
        if (error.code == clientcode::certificateUntrusted || error.code == clientcode::certificateChanged)
            return ErrorText::tr("The request was not sent: %1.").arg(problemText(error.code).reason);
        if (error.code == clientcode::proxyFailed)
            return ErrorText::tr("The request was not sent: %1.").arg(problemText(error.code).reason) + u' ' +
                   problemText(error.code).advice;
        if (error.code == clientcode::unexpectedReply)
            return ErrorText::tr("The response did not come from a Daybook server. Check the address and "
                                 "whether this network requires a sign-in.");
        return ErrorText::tr(
            "The server did not respond. Check the address and your connection, then try again.");
    case ErrorKind::Rejected: return rejectionText(error.code);
    case ErrorKind::Credentials:
        if (error.code == "KEYCHAIN_LOCKED"_L1)
            return ErrorText::tr(
                "Your session cannot be read from the keychain. Unlock the keychain and try again.");
        if (error.code == "UNAUTHENTICATED"_L1)
            return ErrorText::tr("Your session has expired. Sign in again.");
        if (error.code.isEmpty())
            return ErrorText::tr("The session cannot be saved or loaded on this device.");
        return ErrorText::tr("The username or password is incorrect.");
    case ErrorKind::Internal: break;
    }
    return ErrorText::tr("An internal error occurred. No changes were made.") + errorDetailSuffix(error);
}

QString readErrorText(const Error &error)
{
    if (const auto text = storageErrorText(error))
        return *text;
    switch (error.kind) {
    case ErrorKind::StoreBusy:
    case ErrorKind::StoreTooNew: return errorText(error);
    case ErrorKind::StoreCorrupt:
        return ErrorText::tr("Some entries cannot be shown because the database is damaged.");
    default:
        return ErrorText::tr("Some entries cannot be shown because the database cannot be read. Check that "
                             "the data folder exists and is readable.");
    }
}

QString diagnosticsErrorText(const Error &error)
{
    if (const auto text = storageErrorText(error))
        return *text;
    switch (error.kind) {
    case ErrorKind::InvalidArgument: // The report file could not be written.
    case ErrorKind::StoreBusy:
    case ErrorKind::StoreTooNew: return errorText(error);
    case ErrorKind::StoreCorrupt:
        return ErrorText::tr("Diagnostics are unavailable because the database is damaged.");
    default:
        return ErrorText::tr("Diagnostics are unavailable because the database cannot be read. Check that "
                             "the data folder exists and is readable.");
    }
}

QString syncErrorText(const Error &error)
{
    if (const auto text = storageErrorText(error))
        return *text;
    switch (error.kind) {
    case ErrorKind::DiskFull:
        return ErrorText::tr("Syncing stopped because the disk is full. Your saved entries are safe. Free up "
                             "space to resume syncing.");
    case ErrorKind::StoreReadOnly:
        return ErrorText::tr("Syncing stopped because the database is read-only. Your saved entries are "
                             "safe. Check the permissions of the data folder.");
    case ErrorKind::StoreBusy:
        return ErrorText::tr("Syncing is paused because another application is using the database. It will "
                             "resume automatically.");
    case ErrorKind::StoreUnavailable:
        return ErrorText::tr("Syncing stopped because the database cannot be opened. Check that the data "
                             "folder exists and is writable.");
    case ErrorKind::StoreCorrupt: return ErrorText::tr("Syncing stopped because the database is damaged.");
    case ErrorKind::StoreTooNew:
        return ErrorText::tr("Syncing stopped because the database was created by a newer version of "
                             "Daybook. Install the latest version.");
    case ErrorKind::Credentials:
        return ErrorText::tr("Syncing stopped because the session cannot be saved or loaded on this device. "
                             "Your entries are safe. Sign in again.");
    default:
        return ErrorText::tr("Syncing stopped because of an internal error. Your saved entries are safe. "
                             "Restart Daybook to resume syncing.") +
               errorDetailSuffix(error);
    }
}

} // namespace daybook
