#include "ui/presentation/errortext.h"

#include "sync/record/attempt.h"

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
    QT_TRANSLATE_NOOP("ProblemText", "Correct the entry, or discard this change.");
constexpr const char *retryAdvice =
    QT_TRANSLATE_NOOP("ProblemText", "Retry now; if that does not help, send it as new.");
constexpr const char *updateAdvice =
    QT_TRANSLATE_NOOP("ProblemText", "Install the latest version of Daybook.");
constexpr const char *resolveAdvice = QT_TRANSLATE_NOOP("ProblemText", "Decide what stays.");
constexpr const char *certificateAdvice = QT_TRANSLATE_NOOP(
    "ProblemText", "Nothing is sent before you trust it: see Server certificate in the menu Account.");
constexpr const char *networkAdvice =
    QT_TRANSLATE_NOOP("ProblemText", "Check the network and the server address; Daybook keeps trying.");

constexpr std::array problemTextRows = {
    ProblemTextRow{"IDEMPOTENCY_KEY_MISSING", QT_TRANSLATE_NOOP("ProblemText", "the request had no key"),
                   retryAdvice},
    ProblemTextRow{"IDEMPOTENCY_KEY_INVALID",
                   QT_TRANSLATE_NOOP("ProblemText", "the request had no valid key"), retryAdvice},
    ProblemTextRow{"ACCOUNT_HEADER_MISSING", QT_TRANSLATE_NOOP("ProblemText", "the request named no account"),
                   retryAdvice},
    ProblemTextRow{"MALFORMED_REQUEST", QT_TRANSLATE_NOOP("ProblemText", "the request was not understood"),
                   retryAdvice},
    ProblemTextRow{"MALFORMED_JSON", QT_TRANSLATE_NOOP("ProblemText", "the entry was not understood"),
                   retryAdvice},
    ProblemTextRow{"INVALID_CURSOR",
                   QT_TRANSLATE_NOOP("ProblemText", "the place in the list of changes is not valid"),
                   noAdvice},
    ProblemTextRow{"UNAUTHENTICATED", QT_TRANSLATE_NOOP("ProblemText", "the session is not valid"), noAdvice},
    ProblemTextRow{"TOKEN_EXPIRED", QT_TRANSLATE_NOOP("ProblemText", "the session has ended"), noAdvice},
    ProblemTextRow{"INVALID_CREDENTIALS",
                   QT_TRANSLATE_NOOP("ProblemText", "the user name or the password is wrong"),
                   QT_TRANSLATE_NOOP("ProblemText", "Check both and try again.")},
    ProblemTextRow{
        "FORBIDDEN", QT_TRANSLATE_NOOP("ProblemText", "this account is not allowed to do that"),
        QT_TRANSLATE_NOOP("ProblemText", "Ask whoever runs the server, then retry; or discard this change.")},
    ProblemTextRow{"ACCOUNT_MISMATCH",
                   QT_TRANSLATE_NOOP("ProblemText", "the session belongs to another account"),
                   QT_TRANSLATE_NOOP("ProblemText", "Sign in to the account the entries belong to.")},
    ProblemTextRow{"REGISTRATION_CLOSED", QT_TRANSLATE_NOOP("ProblemText", "it does not take new accounts"),
                   QT_TRANSLATE_NOOP("ProblemText", "Ask whoever runs the server for an account.")},
    ProblemTextRow{"ENTRY_NOT_FOUND", QT_TRANSLATE_NOOP("ProblemText", "the server does not have this entry"),
                   resolveAdvice},
    ProblemTextRow{"OPERATION_UNKNOWN",
                   QT_TRANSLATE_NOOP("ProblemText", "the server has never seen this change"), noAdvice},
    ProblemTextRow{"NOT_FOUND", QT_TRANSLATE_NOOP("ProblemText", "there is no such address on the server"),
                   QT_TRANSLATE_NOOP("ProblemText", "Check the server address.")},
    ProblemTextRow{"METHOD_NOT_ALLOWED", QT_TRANSLATE_NOOP("ProblemText", "the server cannot do that"),
                   updateAdvice},
    ProblemTextRow{"REQUEST_TIMEOUT", QT_TRANSLATE_NOOP("ProblemText", "the request took too long to arrive"),
                   noAdvice},
    ProblemTextRow{"IDEMPOTENCY_KEY_REUSED_WITH_DIFFERENT_PAYLOAD",
                   QT_TRANSLATE_NOOP("ProblemText", "another change was sent under the same key"),
                   QT_TRANSLATE_NOOP("ProblemText", "Send it as new.")},
    ProblemTextRow{"USERNAME_TAKEN", QT_TRANSLATE_NOOP("ProblemText", "this user name is taken"),
                   QT_TRANSLATE_NOOP("ProblemText", "Choose another one, or sign in with your password.")},
    ProblemTextRow{"OPERATION_IN_PROGRESS",
                   QT_TRANSLATE_NOOP("ProblemText", "the server is still working on this change"), noAdvice},
    ProblemTextRow{"CLIENT_ENTRY_ID_TAKEN",
                   QT_TRANSLATE_NOOP("ProblemText", "the server has this entry with other values"),
                   resolveAdvice},
    ProblemTextRow{"ENTRY_DELETED", QT_TRANSLATE_NOOP("ProblemText", "the entry was deleted elsewhere"),
                   resolveAdvice},
    ProblemTextRow{"CURSOR_EXPIRED", QT_TRANSLATE_NOOP("ProblemText", "everything has to be compared anew"),
                   noAdvice},
    ProblemTextRow{"OPERATION_RESULT_EXPIRED",
                   QT_TRANSLATE_NOOP("ProblemText", "the server did this long ago"), noAdvice},
    ProblemTextRow{"VERSION_CONFLICT",
                   QT_TRANSLATE_NOOP("ProblemText", "the entry was changed elsewhere meanwhile"),
                   resolveAdvice},
    ProblemTextRow{"PAYLOAD_TOO_LARGE", QT_TRANSLATE_NOOP("ProblemText", "the entry is too large"),
                   QT_TRANSLATE_NOOP("ProblemText", "Shorten the note, or discard this change.")},
    ProblemTextRow{"URI_TOO_LONG", QT_TRANSLATE_NOOP("ProblemText", "the address of the request is too long"),
                   updateAdvice},
    ProblemTextRow{"UNSUPPORTED_MEDIA_TYPE",
                   QT_TRANSLATE_NOOP("ProblemText", "the server does not know this format"), updateAdvice},
    ProblemTextRow{"HEADERS_TOO_LARGE",
                   QT_TRANSLATE_NOOP("ProblemText", "the head of the request is too large"), updateAdvice},
    ProblemTextRow{"VALIDATION_FAILED", QT_TRANSLATE_NOOP("ProblemText", "a value is not acceptable"),
                   correctAdvice},
    ProblemTextRow{"SCHEMA_VERSION_UNSUPPORTED",
                   QT_TRANSLATE_NOOP("ProblemText", "the server and this program are too far apart in age"),
                   updateAdvice},
    ProblemTextRow{"DEPENDENCY_FAILED",
                   QT_TRANSLATE_NOOP("ProblemText", "an earlier change of the entry failed"), noAdvice},
    ProblemTextRow{"PRECONDITION_REQUIRED",
                   QT_TRANSLATE_NOOP("ProblemText", "the request did not say what it changes"), retryAdvice},
    ProblemTextRow{"RATE_LIMITED", QT_TRANSLATE_NOOP("ProblemText", "the server asks to slow down"),
                   noAdvice},
    ProblemTextRow{"INTERNAL_ERROR", QT_TRANSLATE_NOOP("ProblemText", "the server has a fault"), noAdvice},
    ProblemTextRow{"STORAGE_UNAVAILABLE",
                   QT_TRANSLATE_NOOP("ProblemText", "the server cannot save at the moment"), noAdvice},
    ProblemTextRow{
        "LOST_BY_SERVER",
        QT_TRANSLATE_NOOP("ProblemText", "the server had it, but lost it when it was restored from a backup"),
        QT_TRANSLATE_NOOP("ProblemText", "Retry now sends it again; Discard takes what the server has.")},
    ProblemTextRow{"NO_REPLY", QT_TRANSLATE_NOOP("ProblemText", "no answer came"), noAdvice},
    ProblemTextRow{
        "UNEXPECTED_REPLY",
        QT_TRANSLATE_NOOP("ProblemText",
                          "the response may have come from a proxy, a firewall or a network sign-in page"),
        QT_TRANSLATE_NOOP("ProblemText",
                          "If this network asks you to sign in, do so in a browser; Daybook keeps trying.")},
    ProblemTextRow{"NOT_REACHABLE", QT_TRANSLATE_NOOP("ProblemText", "the server cannot be reached"),
                   networkAdvice},
    ProblemTextRow{"CERTIFICATE_UNTRUSTED",
                   QT_TRANSLATE_NOOP("ProblemText", "this system does not trust the server's certificate"),
                   certificateAdvice},
    ProblemTextRow{
        "CERTIFICATE_CHANGED",
        QT_TRANSLATE_NOOP("ProblemText", "the server shows another certificate than the one you trusted"),
        certificateAdvice},
    ProblemTextRow{"STORE_FAILED", QT_TRANSLATE_NOOP("ProblemText", "the data file cannot be read"),
                   QT_TRANSLATE_NOOP("ProblemText", "Check that its folder is there and can be written to.")},
    ProblemTextRow{"ABORTED",
                   QT_TRANSLATE_NOOP("ProblemText", "the attempt was interrupted on this computer"),
                   noAdvice},
};

/// The translation context of errorText().
struct ErrorText
{
    Q_DECLARE_TR_FUNCTIONS(ErrorText)
};

/// The only requests of which a refusal is an error are those that sign up and in.
QString rejectionText(const QString &code)
{
    if (code.isEmpty())
        return ErrorText::tr("The server refused it.");
    if (code == QLatin1StringView("VALIDATION_FAILED"))
        return ErrorText::tr("The server does not accept this user name, display name or password.");
    const ProblemText problem = problemText(code);
    const QString text = ErrorText::tr("The server refused it: %1.").arg(problem.reason);
    return problem.advice.isEmpty() ? text : text + QLatin1Char(' ') + problem.advice;
}

QString translateProblem(const char *text)
{
    return *text ? QCoreApplication::translate("ProblemText", text) : QString();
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
    switch (error.kind) {
    case ErrorKind::InvalidValue:
        return ErrorText::tr("This is not a number that can be kept: at most 12 digits before and 3 "
                             "behind the decimal separator.");
    case ErrorKind::InvalidTime: return ErrorText::tr("There is no such time here.");
    case ErrorKind::InvalidText: return ErrorText::tr("The category or the note is too long.");
    case ErrorKind::InvalidArgument: return ErrorText::tr("That is not possible: %1.").arg(error.detail);
    case ErrorKind::NotFound: return ErrorText::tr("The entry is no longer there; it was deleted meanwhile.");
    case ErrorKind::Stale:
        if (error.code == QLatin1StringView("IN_CONFLICT"))
            return ErrorText::tr("That cannot be taken back while the entry is in conflict. Decide about the "
                                 "conflict first.");
        if (error.code == QLatin1StringView("SOME_CHANGED_SINCE"))
            return ErrorText::tr("Taken back, except for entries that were changed again since: they stay as "
                                 "they are.");
        if (!error.code.isEmpty()) // of an undo that would write over others
            return ErrorText::tr("That cannot be taken back any more: the entry was changed again since, and "
                                 "stays as it is.");
        return ErrorText::tr("Not possible at this moment: the entry has changed, or is on its way to the "
                             "server. Try again soon.");
    case ErrorKind::StoreUnavailable:
        return ErrorText::tr("The data file cannot be opened. Nothing was saved.");
    case ErrorKind::StoreReadOnly:
        return ErrorText::tr(
            "The data file cannot be written to. Check the permissions of its folder; nothing was saved.");
    case ErrorKind::StoreBusy: return ErrorText::tr("Another program is using the data file. Try again.");
    case ErrorKind::DiskFull:
        return ErrorText::tr("The disk is full; nothing was saved. Make room and try again.");
    case ErrorKind::StoreCorrupt:
        return ErrorText::tr("The data file is damaged. It is left as it is; nothing was saved.");
    case ErrorKind::StoreTooNew:
        return ErrorText::tr("The data file was written by a newer Daybook. Install the latest version.");
    case ErrorKind::Network:
        if (error.code == clientcode::certificateUntrusted || error.code == clientcode::certificateChanged)
            return ErrorText::tr("Nothing was sent: %1.").arg(problemText(error.code).reason);
        if (error.code == clientcode::unexpectedReply)
            return ErrorText::tr("What answers there is no Daybook server. Check the address, and whether "
                                 "this network asks you to sign in first.");
        return ErrorText::tr("The server does not answer. Check its address and the network, and try again.");
    case ErrorKind::Rejected: return rejectionText(error.code);
    case ErrorKind::Credentials:
        return error.code.isEmpty() ? ErrorText::tr("The session cannot be kept or read on this computer.")
                                    : ErrorText::tr("The user name or the password is wrong.");
    case ErrorKind::Internal: break;
    }
    return ErrorText::tr("Daybook made a mistake; nothing was changed.") +
           (error.detail.isEmpty() ? QString() : QStringLiteral(" (%1)").arg(error.detail));
}

QString readErrorText(const Error &error)
{
    switch (error.kind) {
    case ErrorKind::StoreBusy:
    case ErrorKind::StoreTooNew: return errorText(error);
    case ErrorKind::StoreCorrupt:
        return ErrorText::tr("Not all entries can be shown: the data file is damaged. It is left as it is.");
    default:
        return ErrorText::tr("Not all entries can be shown: the data file cannot be read. Check that its "
                             "folder is there and can be read.");
    }
}

QString serviceErrorText(const Error &error)
{
    switch (error.kind) {
    case ErrorKind::DiskFull:
        return ErrorText::tr("Syncing has stopped: the disk is full. What is saved stays safe here; make "
                             "room, and syncing goes on by itself.");
    case ErrorKind::StoreReadOnly:
        return ErrorText::tr("Syncing has stopped: the data file cannot be written to. What is saved stays "
                             "safe here; check the permissions of its folder.");
    case ErrorKind::StoreBusy:
        return ErrorText::tr("Syncing waits: another program is using the data file. It goes on by itself.");
    case ErrorKind::StoreUnavailable:
        return ErrorText::tr("Syncing has stopped: the data file cannot be opened. Check that its folder is "
                             "there and can be written to.");
    case ErrorKind::StoreCorrupt:
        return ErrorText::tr("Syncing has stopped: the data file is damaged. It is left as it is.");
    case ErrorKind::StoreTooNew:
        return ErrorText::tr("Syncing has stopped: the data file was written by a newer Daybook. Install the "
                             "latest version.");
    case ErrorKind::Credentials:
        return ErrorText::tr("Syncing has stopped: the session cannot be kept or read on this computer. "
                             "Entries stay safe here; sign in again.");
    default:
        return ErrorText::tr("Syncing has stopped, since Daybook made a mistake. What is saved stays safe "
                             "here; restart Daybook to go on.") +
               (error.detail.isEmpty() ? QString() : QStringLiteral(" (%1)").arg(error.detail));
    }
}

} // namespace daybook
