#include "sync/internal/problemtext.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// In these texts, `%1` is the name of the application.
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
constexpr const char *updateAdvice = QT_TRANSLATE_NOOP("ProblemText", "Install the latest version of %1.");
constexpr const char *resolveAdvice = QT_TRANSLATE_NOOP("ProblemText", "Resolve the conflict.");
constexpr const char *certificateAdvice =
    QT_TRANSLATE_NOOP("ProblemText", "To resume syncing, review the server certificate.");
constexpr const char *networkAdvice = QT_TRANSLATE_NOOP(
    "ProblemText", "Check your connection and the server address. %1 retries automatically.");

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
    ProblemTextRow{"INVITATION_INVALID",
                   QT_TRANSLATE_NOOP("ProblemText", "the link is incorrect or was revoked"),
                   QT_TRANSLATE_NOOP("ProblemText", "Ask the server administrator for a new link.")},
    ProblemTextRow{"INVITATION_EXPIRED", QT_TRANSLATE_NOOP("ProblemText", "the link has expired"),
                   QT_TRANSLATE_NOOP("ProblemText", "Ask the server administrator for a new link.")},
    ProblemTextRow{"INVITATION_USED", QT_TRANSLATE_NOOP("ProblemText", "the link has already been used"),
                   QT_TRANSLATE_NOOP("ProblemText", "Ask the server administrator for a new link.")},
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
                   QT_TRANSLATE_NOOP("ProblemText", "Shorten the text or discard the change.")},
    ProblemTextRow{"EXCEEDS_SERVER_LIMIT",
                   QT_TRANSLATE_NOOP("ProblemText", "the server does not accept such a long entry"),
                   QT_TRANSLATE_NOOP("ProblemText", "The entry stays on this device, and is sent after the "
                                                    "server has been updated.")},
    ProblemTextRow{"URI_TOO_LONG", QT_TRANSLATE_NOOP("ProblemText", "the request URL is too long"),
                   updateAdvice},
    ProblemTextRow{"UNSUPPORTED_MEDIA_TYPE",
                   QT_TRANSLATE_NOOP("ProblemText", "the server does not support this format"), updateAdvice},
    ProblemTextRow{"HEADERS_TOO_LARGE", QT_TRANSLATE_NOOP("ProblemText", "the request headers are too large"),
                   updateAdvice},
    ProblemTextRow{"VALIDATION_FAILED", QT_TRANSLATE_NOOP("ProblemText", "a value is invalid"),
                   correctAdvice},
    ProblemTextRow{"SCHEMA_VERSION_UNSUPPORTED",
                   QT_TRANSLATE_NOOP("ProblemText", "this version of %1 is not compatible with the server"),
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
    ProblemTextRow{
        "QUOTA_EXCEEDED", QT_TRANSLATE_NOOP("ProblemText", "your storage on the server is full"),
        QT_TRANSLATE_NOOP(
            "ProblemText",
            "Delete entries that you no longer need, or ask the server administrator for more space.")},
    ProblemTextRow{"STORAGE_UNAVAILABLE",
                   QT_TRANSLATE_NOOP("ProblemText", "the server's storage is temporarily unavailable"),
                   noAdvice},
    ProblemTextRow{"HISTORY_DIVERGED",
                   QT_TRANSLATE_NOOP("ProblemText", "the server was restored from a backup"),
                   QT_TRANSLATE_NOOP("ProblemText", "%1 repairs the differences automatically.")},
    ProblemTextRow{"LOST_BY_SERVER", QT_TRANSLATE_NOOP("ProblemText", "the server lost this change"),
                   noAdvice},
    ProblemTextRow{
        "INCOMPATIBLE_SERVER",
        QT_TRANSLATE_NOOP("ProblemText", "this version of %1 is not compatible with the server"),
        QT_TRANSLATE_NOOP(
            "ProblemText",
            "Update %1 and the server to the same major version. Unsent changes stay on this device.")},
    ProblemTextRow{"NO_REPLY", QT_TRANSLATE_NOOP("ProblemText", "the server did not respond"), noAdvice},
    ProblemTextRow{
        "UNEXPECTED_REPLY",
        QT_TRANSLATE_NOOP("ProblemText",
                          "the response may have come from a proxy, a firewall or a network sign-in page"),
        QT_TRANSLATE_NOOP(
            "ProblemText",
            "If this network requires a sign-in, complete it in a browser. %1 retries automatically.")},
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
    ProblemTextRow{"NO_TOKEN", QT_TRANSLATE_NOOP("ProblemText", "no access token is available"), noAdvice},
    ProblemTextRow{"ABORTED", QT_TRANSLATE_NOOP("ProblemText", "the attempt was interrupted on this device"),
                   noAdvice},
};

QString translateProblem(const char *text)
{
    return *text ? withApplicationName(QCoreApplication::translate("ProblemText", text)) : QString();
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

QString syncFailureText(const QString &code, const QString &detail)
{
    const bool isKnown = std::ranges::any_of(
        problemTextRows, [&code](const ProblemTextRow &row) { return code == QLatin1StringView(row.code); });
    const ProblemText problem =
        isKnown
            ? problemText(code)
            : ProblemText{
                  QCoreApplication::translate("ProblemText", "the server reported the error %1").arg(code),
                  {}};
    QStringList parts{QCoreApplication::translate("ProblemText", "Syncing failed: %1.").arg(problem.reason)};
    if (!problem.advice.isEmpty())
        parts += problem.advice;
    // The detail of an incompatible server repeats the advice.
    if (!detail.isEmpty() && detail != code && code != "INCOMPATIBLE_SERVER"_L1)
        parts += u"(%1)"_s.arg(detail);
    return parts.join(u' ');
}

QString withApplicationName(QString text)
{
    // The core module does not link Qt GUI, which defines this property.
    const QCoreApplication *application = QCoreApplication::instance();
    const QString name = application ? application->property("applicationDisplayName").toString() : QString();
    return text.replace("%1"_L1, name.isEmpty() ? QCoreApplication::applicationName() : name);
}

} // namespace daybook
