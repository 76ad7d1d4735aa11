#include "ui/presentation/errortext.h"

#include "sync/core/storecode.h"
#include "sync/record/attempt.h"
#include "sync/record/backuptypes.h"

#include <QCoreApplication>

#include <array>

namespace daybook {

namespace {

struct ProblemTextRow
{
    const char *code;
    const char *reason;
    const char *advice;
};

constexpr const char *noAdvice = "";
constexpr const char *correctAdvice =
    QT_TRANSLATE_NOOP("ProblemText", "Correct the entry or discard the change.");
constexpr const char *retryAdvice =
    QT_TRANSLATE_NOOP("ProblemText", "Retry the change. If it fails again, send it as new.");
constexpr const char *updateAdvice =
    QT_TRANSLATE_NOOP("ProblemText", "Install the latest version of Daybook.");
constexpr const char *resolveAdvice = QT_TRANSLATE_NOOP("ProblemText", "Resolve the conflict.");
constexpr const char *certificateAdvice =
    QT_TRANSLATE_NOOP("ProblemText", "To resume syncing, review the server certificate in the Account menu.");
constexpr const char *networkAdvice = QT_TRANSLATE_NOOP(
    "ProblemText", "Check your connection and the server address. Daybook retries automatically.");

constexpr std::array problemTextRows = {
    ProblemTextRow{"IDEMPOTENCY_KEY_MISSING",
                   QT_TRANSLATE_NOOP("ProblemText", "the request had no idempotency key"), retryAdvice},
    ProblemTextRow{"IDEMPOTENCY_KEY_INVALID",
                   QT_TRANSLATE_NOOP("ProblemText", "the idempotency key is invalid"), retryAdvice},
    ProblemTextRow{"ACCOUNT_HEADER_MISSING",
                   QT_TRANSLATE_NOOP("ProblemText", "the request did not specify an account"), retryAdvice},
    ProblemTextRow{"MALFORMED_REQUEST", QT_TRANSLATE_NOOP("ProblemText", "the request is malformed"),
                   retryAdvice},
    ProblemTextRow{"MALFORMED_JSON", QT_TRANSLATE_NOOP("ProblemText", "the entry data is malformed"),
                   retryAdvice},
    ProblemTextRow{"INVALID_CURSOR", QT_TRANSLATE_NOOP("ProblemText", "the sync cursor is invalid"),
                   noAdvice},
    ProblemTextRow{"INVALID_COLLECTION",
                   QT_TRANSLATE_NOOP("ProblemText", "the server does not accept this kind of data"),
                   updateAdvice},
    ProblemTextRow{"TOO_MANY_COLLECTIONS",
                   QT_TRANSLATE_NOOP("ProblemText", "the account has too many kinds of data"),
                   QT_TRANSLATE_NOOP("ProblemText",
                                     "Contact the server administrator and retry, or discard the change.")},
    ProblemTextRow{"UNAUTHENTICATED", QT_TRANSLATE_NOOP("ProblemText", "the session is invalid"), noAdvice},
    ProblemTextRow{"TOKEN_EXPIRED", QT_TRANSLATE_NOOP("ProblemText", "the session has expired"), noAdvice},
    ProblemTextRow{"INVALID_CREDENTIALS",
                   QT_TRANSLATE_NOOP("ProblemText", "the username or password is incorrect"),
                   QT_TRANSLATE_NOOP("ProblemText", "Check both and try again.")},
    ProblemTextRow{"FORBIDDEN", QT_TRANSLATE_NOOP("ProblemText", "this account does not have permission"),
                   QT_TRANSLATE_NOOP("ProblemText",
                                     "Contact the server administrator and retry, or discard the change.")},
    ProblemTextRow{"ACCOUNT_MISMATCH",
                   QT_TRANSLATE_NOOP("ProblemText", "the session belongs to another account"),
                   QT_TRANSLATE_NOOP("ProblemText", "Sign in to the account that owns these entries.")},
    ProblemTextRow{
        "ACCOUNT_DISABLED",
        QT_TRANSLATE_NOOP("ProblemText", "the server administrator has disabled the account"),
        QT_TRANSLATE_NOOP("ProblemText",
                          "Changes are kept on this device and will be sent after the account is enabled.")},
    ProblemTextRow{"REGISTRATION_CLOSED", QT_TRANSLATE_NOOP("ProblemText", "registration is closed"),
                   QT_TRANSLATE_NOOP("ProblemText", "Ask the server administrator for an account.")},
    ProblemTextRow{"ENTRY_NOT_FOUND",
                   QT_TRANSLATE_NOOP("ProblemText", "the entry does not exist on the server"), resolveAdvice},
    ProblemTextRow{"OPERATION_UNKNOWN",
                   QT_TRANSLATE_NOOP("ProblemText", "the server has not received this change"), noAdvice},
    ProblemTextRow{"NOT_FOUND", QT_TRANSLATE_NOOP("ProblemText", "the address was not found on the server"),
                   QT_TRANSLATE_NOOP("ProblemText", "Check the server address.")},
    ProblemTextRow{"METHOD_NOT_ALLOWED",
                   QT_TRANSLATE_NOOP("ProblemText", "the server does not support this request"),
                   updateAdvice},
    ProblemTextRow{"REQUEST_TIMEOUT", QT_TRANSLATE_NOOP("ProblemText", "the request timed out"), noAdvice},
    ProblemTextRow{"IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD",
                   QT_TRANSLATE_NOOP("ProblemText", "another change used the same idempotency key"),
                   QT_TRANSLATE_NOOP("ProblemText", "Send the change as new.")},
    ProblemTextRow{"USERNAME_TAKEN", QT_TRANSLATE_NOOP("ProblemText", "this username is already taken"),
                   QT_TRANSLATE_NOOP("ProblemText", "Choose another username, or sign in.")},
    ProblemTextRow{"OPERATION_IN_PROGRESS",
                   QT_TRANSLATE_NOOP("ProblemText", "the server is still processing this change"), noAdvice},
    ProblemTextRow{"CLIENT_ENTRY_ID_TAKEN",
                   QT_TRANSLATE_NOOP("ProblemText", "the server has a different version of this entry"),
                   resolveAdvice},
    ProblemTextRow{"ENTRY_DELETED",
                   QT_TRANSLATE_NOOP("ProblemText", "the entry was deleted on another device"),
                   resolveAdvice},
    ProblemTextRow{"CURSOR_EXPIRED", QT_TRANSLATE_NOOP("ProblemText", "a full sync is required"), noAdvice},
    ProblemTextRow{"OPERATION_RESULT_EXPIRED",
                   QT_TRANSLATE_NOOP("ProblemText", "the server has already applied this change"), noAdvice},
    ProblemTextRow{"VERSION_CONFLICT",
                   QT_TRANSLATE_NOOP("ProblemText", "another device made a different change"), resolveAdvice},
    ProblemTextRow{"PAYLOAD_TOO_LARGE", QT_TRANSLATE_NOOP("ProblemText", "the entry is too large"),
                   QT_TRANSLATE_NOOP("ProblemText", "Shorten the note or discard the change.")},
    ProblemTextRow{"URI_TOO_LONG", QT_TRANSLATE_NOOP("ProblemText", "the request URL is too long"),
                   updateAdvice},
    ProblemTextRow{"UNSUPPORTED_MEDIA_TYPE",
                   QT_TRANSLATE_NOOP("ProblemText", "the server does not support this format"), updateAdvice},
    ProblemTextRow{"HEADERS_TOO_LARGE", QT_TRANSLATE_NOOP("ProblemText", "the request headers are too large"),
                   updateAdvice},
    ProblemTextRow{"VALIDATION_FAILED", QT_TRANSLATE_NOOP("ProblemText", "a value is invalid"),
                   correctAdvice},
    ProblemTextRow{
        "SCHEMA_VERSION_UNSUPPORTED",
        QT_TRANSLATE_NOOP("ProblemText", "this version of Daybook is not compatible with the server"),
        updateAdvice},
    ProblemTextRow{"DEPENDENCY_FAILED",
                   QT_TRANSLATE_NOOP("ProblemText", "an earlier change to this entry failed"), noAdvice},
    ProblemTextRow{"PRECONDITION_REQUIRED",
                   QT_TRANSLATE_NOOP("ProblemText", "the request did not specify the entry version"),
                   retryAdvice},
    ProblemTextRow{"RATE_LIMITED",
                   QT_TRANSLATE_NOOP("ProblemText", "the server is receiving too many requests"), noAdvice},
    ProblemTextRow{"INTERNAL_ERROR", QT_TRANSLATE_NOOP("ProblemText", "an internal server error occurred"),
                   noAdvice},
    ProblemTextRow{"STORAGE_UNAVAILABLE",
                   QT_TRANSLATE_NOOP("ProblemText", "the server's storage is temporarily unavailable"),
                   noAdvice},
    ProblemTextRow{"HISTORY_DIVERGED",
                   QT_TRANSLATE_NOOP("ProblemText", "the server was restored from a backup"),
                   QT_TRANSLATE_NOOP("ProblemText", "Daybook repairs the differences automatically.")},
    ProblemTextRow{"LOST_BY_SERVER", QT_TRANSLATE_NOOP("ProblemText", "the server lost this change"),
                   noAdvice},
    ProblemTextRow{
        "SERVER_TOO_OLD",
        QT_TRANSLATE_NOOP("ProblemText", "the server must be updated before this change can be sent"),
        QT_TRANSLATE_NOOP("ProblemText", "Contact the server administrator, or edit or discard the change.")},
    ProblemTextRow{"NO_REPLY", QT_TRANSLATE_NOOP("ProblemText", "the server did not respond"), noAdvice},
    ProblemTextRow{
        "UNEXPECTED_REPLY",
        QT_TRANSLATE_NOOP("ProblemText",
                          "the response may have come from a proxy, a firewall or a network sign-in page"),
        QT_TRANSLATE_NOOP(
            "ProblemText",
            "If this network requires a sign-in, complete it in a browser. Daybook retries automatically.")},
    ProblemTextRow{"NOT_REACHABLE", QT_TRANSLATE_NOOP("ProblemText", "the server cannot be reached"),
                   networkAdvice},
    ProblemTextRow{"PROXY_FAILED",
                   QT_TRANSLATE_NOOP("ProblemText", "the server cannot be reached through the proxy"),
                   QT_TRANSLATE_NOOP("ProblemText", "Check the proxy settings of your system and the "
                                                    "environment variables https_proxy and all_proxy.")},
    ProblemTextRow{"CERTIFICATE_UNTRUSTED",
                   QT_TRANSLATE_NOOP("ProblemText", "the server certificate is not trusted"),
                   certificateAdvice},
    ProblemTextRow{"CERTIFICATE_CHANGED",
                   QT_TRANSLATE_NOOP("ProblemText", "the server certificate has changed"), certificateAdvice},
    ProblemTextRow{"STORE_FAILED", QT_TRANSLATE_NOOP("ProblemText", "the database cannot be read"),
                   QT_TRANSLATE_NOOP("ProblemText", "Check that the data folder exists and is writable.")},
    ProblemTextRow{"ABORTED", QT_TRANSLATE_NOOP("ProblemText", "the attempt was interrupted on this device"),
                   noAdvice},
};

/// The translation context of errorText().
struct ErrorText
{
    Q_DECLARE_TR_FUNCTIONS(ErrorText)
};

/// Describes a rejected request that is not an operation, such as a sign-in.
QString rejectionText(const QString &code)
{
    if (code.isEmpty())
        return ErrorText::tr("The server rejected the request.");
    if (code == QLatin1StringView("VALIDATION_FAILED"))
        return ErrorText::tr("The server rejected the username, display name or password.");
    const ProblemText problem = problemText(code);
    const QString text = ErrorText::tr("The server rejected the request: %1.").arg(problem.reason);
    return problem.advice.isEmpty() ? text : text + QLatin1Char(' ') + problem.advice;
}

QString translateProblem(const char *text)
{
    return *text ? QCoreApplication::translate("ProblemText", text) : QString();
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
        return ErrorText::tr(
            "The data is from a version of Daybook before 1.0, and was not modified. To upgrade "
            "it, open it with Daybook 1.0 first.");
    if (error.code == storecode::openedOnFullDisk)
        return ErrorText::tr(
            "Changes cannot be saved because the disk was full when Daybook started. You can export or back "
            "up your entries to another disk. Free up space, then restart Daybook.");
    return std::nullopt;
}

} // namespace

ProblemText problemText(const QString &code)
{
    for (const ProblemTextRow &row : problemTextRows) {
        if (code == QLatin1StringView(row.code))
            return {translateProblem(row.reason), translateProblem(row.advice)};
    }
    return {code, translateProblem(correctAdvice)};
}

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
        if (error.code == QLatin1StringView("FILE_ERROR")) // The detail consists of translated sentences.
            return error.detail;
        return invalidArgumentText(error);
    case ErrorKind::NotFound: return ErrorText::tr("The entry no longer exists.");
    case ErrorKind::Canceled: return ErrorText::tr("The task was canceled.");
    case ErrorKind::Stale:
        if (error.code == QLatin1StringView("SOME_CHANGED_SINCE"))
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
        if (error.code == QLatin1StringView("KEYCHAIN_LOCKED"))
            return ErrorText::tr(
                "Your session cannot be read from the keychain. Unlock the keychain and try again.");
        if (error.code == QLatin1StringView("UNAUTHENTICATED"))
            return ErrorText::tr("Your session has expired. Sign in again.");
        return error.code.isEmpty() ? ErrorText::tr("The session cannot be saved or loaded on this device.")
                                    : ErrorText::tr("The username or password is incorrect.");
    case ErrorKind::Internal: break;
    }
    return ErrorText::tr("An internal error occurred. No changes were made.") +
           (error.detail.isEmpty() ? QString() : QStringLiteral(" (%1)").arg(error.detail));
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
               (error.detail.isEmpty() ? QString() : QStringLiteral(" (%1)").arg(error.detail));
    }
}

} // namespace daybook
