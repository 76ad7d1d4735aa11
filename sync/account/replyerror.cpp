#include "sync/account/replyerror.h"

#include "sync/internal/errordetail.h"
#include "sync/network/responseclassifier.h"

#include <QHash>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

AccountError::Field fieldAtPointer(const QString &pointer)
{
    using enum AccountError::Field;
    static const QHash<QString, AccountError::Field> fields = {
        {u"/username"_s, Username},    {u"/displayName"_s, DisplayName},         {u"/password"_s, Password},
        {u"/newPassword"_s, Password}, {u"/currentPassword"_s, CurrentPassword}, {u"/name"_s, TokenName},
    };
    return fields.value(pointer, None);
}

} // namespace

AccountError errorFromReply(const QString &origin, const TransportReply &reply)
{
    using Reason = AccountError::Reason;
    using Kind = ClassifiedResponse::Kind;
    const ClassifiedResponse response = classifyFailure(reply, SystemClock().now());
    const std::optional<Problem> problem = decodeServerProblem(reply);
    const auto hasCode = [&problem](ProblemCode code) { return problem && problem->code == code; };

    AccountError error({ErrorKind::Rejected, response.outcome.errorDetail, response.outcome.errorCode});
    error.retryAfter = response.retryAfter;
    error.untrustedCertificate = reply.untrustedCertificate;
    if (problem)
        error.serverReason = problem->errors.isEmpty() ? problem->detail : problem->errors.first().detail;

    if (response.kind == Kind::SessionExpired || response.kind == Kind::AccountMismatch) {
        error.kind = ErrorKind::Credentials;
        error.reason =
            hasCode(ProblemCode::InvalidCredentials) ? Reason::WrongPassword : Reason::SessionEnded;
    } else if (hasCode(ProblemCode::AccountDisabled)) {
        error.reason = Reason::AccountDisabled;
    } else if (error.code == clientcode::incompatibleServer) {
        error.serverReason = error.detail;
    } else if (reply.status == 429) { // The limit may be that of a proxy.
        error.reason = Reason::RateLimited;
        error.code = problemInfo(ProblemCode::RateLimited).name;
    } else if (response.kind != Kind::Rejected) {
        error.kind = ErrorKind::Network;
        error.reason = Reason::NoConnection;
        error.detail = errorDetail(QT_TRANSLATE_NOOP("Error", "no valid response from %1: %2"))
                           .arg(origin, error.detail);
    } else if (hasCode(ProblemCode::UsernameTaken)) {
        error.field = AccountError::Field::Username;
    } else if (problem && !problem->errors.isEmpty()) {
        error.field = fieldAtPointer(problem->errors.first().pointer);
    }
    if (error.field != AccountError::Field::None)
        error.reason = Reason::InvalidField;
    return error;
}

} // namespace daybook
