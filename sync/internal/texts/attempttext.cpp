#include "sync/internal/texts/attempttext.h"

#include "sync/internal/problemtext.h"
#include "sync/internal/texts/timetext.h"
#include "sync/internal/widgets/themedicon.h"

#include <QCoreApplication>

#include <array>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

struct OperationTypeRow
{
    OperationType type;
    QLatin1StringView icon;
    const char *text;
};

constexpr std::array operationTypeRows = {
    OperationTypeRow{OperationType::Create, "add"_L1, QT_TRANSLATE_NOOP("AttemptText", "Created")},
    OperationTypeRow{OperationType::Update, "edit"_L1, QT_TRANSLATE_NOOP("AttemptText", "Edited")},
    OperationTypeRow{OperationType::Delete, "delete"_L1, QT_TRANSLATE_NOOP("AttemptText", "Deleted")},
};

struct OperationStateRow
{
    OperationState state;
    const char *text;
};

constexpr std::array operationStateRows = {
    OperationStateRow{OperationState::Pending, QT_TRANSLATE_NOOP("AttemptText", "Pending")},
    OperationStateRow{OperationState::Sending, QT_TRANSLATE_NOOP("AttemptText", "Sending")},
    OperationStateRow{OperationState::RetryWaiting, QT_TRANSLATE_NOOP("AttemptText", "Waiting to retry")},
    OperationStateRow{OperationState::PermanentFailed, QT_TRANSLATE_NOOP("AttemptText", "Rejected")},
    OperationStateRow{OperationState::Conflict, QT_TRANSLATE_NOOP("AttemptText", "In conflict")},
    OperationStateRow{OperationState::Quarantined,
                      QT_TRANSLATE_NOOP("AttemptText", "Requires a newer version of %1")},
    OperationStateRow{OperationState::Done, QT_TRANSLATE_NOOP("AttemptText", "Synced")},
    OperationStateRow{OperationState::Superseded, QT_TRANSLATE_NOOP("AttemptText", "Superseded")},
    OperationStateRow{OperationState::Discarded, QT_TRANSLATE_NOOP("AttemptText", "Discarded")},
};

struct AttemptTriggerRow
{
    AttemptTrigger trigger;
    const char *text;
};

constexpr std::array attemptTriggerRows = {
    AttemptTriggerRow{AttemptTrigger::NewOperation, QT_TRANSLATE_NOOP("AttemptText", "After saving")},
    AttemptTriggerRow{AttemptTrigger::Scheduled, QT_TRANSLATE_NOOP("AttemptText", "Automatic sync")},
    AttemptTriggerRow{AttemptTrigger::Manual, QT_TRANSLATE_NOOP("AttemptText", "Manual sync")},
    AttemptTriggerRow{AttemptTrigger::SignIn, QT_TRANSLATE_NOOP("AttemptText", "After sign-in")},
    AttemptTriggerRow{AttemptTrigger::Reconnected, QT_TRANSLATE_NOOP("AttemptText", "After reconnecting")},
    AttemptTriggerRow{AttemptTrigger::LeaseRecovered,
                      QT_TRANSLATE_NOOP("AttemptText", "After an interrupted attempt")},
    AttemptTriggerRow{AttemptTrigger::Start, QT_TRANSLATE_NOOP("AttemptText", "At startup")},
    AttemptTriggerRow{AttemptTrigger::ExternalChange,
                      QT_TRANSLATE_NOOP("AttemptText", "Requested by another process")},
};

struct AttemptResultRow
{
    AttemptResult result;
    QLatin1StringView icon;
    Severity severity;
    bool showsCause; ///< Whether to append the text of the error code.
    const char *text;
};

constexpr std::array attemptResultRows = {
    AttemptResultRow{AttemptResult::Acknowledged, "synced"_L1, Severity::Information, false,
                     QT_TRANSLATE_NOOP("AttemptText", "Succeeded")},
    AttemptResultRow{AttemptResult::NotReachable, "unreachable"_L1, Severity::Warning, true,
                     QT_TRANSLATE_NOOP("AttemptText", "Not sent")},
    AttemptResultRow{
        AttemptResult::Unknown, "awaiting-reply"_L1, Severity::Warning, false,
        QT_TRANSLATE_NOOP("AttemptText", "No complete response; the server may have received the change")},
    AttemptResultRow{
        AttemptResult::Unexpected, "unexpected-reply"_L1, Severity::Warning, false,
        QT_TRANSLATE_NOOP("AttemptText", "Invalid response; the server may have received the change")},
    AttemptResultRow{AttemptResult::Deferred, "retry-waiting"_L1, Severity::Warning, true,
                     QT_TRANSLATE_NOOP("AttemptText", "Deferred")},
    AttemptResultRow{AttemptResult::ServerError, "server-error"_L1, Severity::Warning, true,
                     QT_TRANSLATE_NOOP("AttemptText", "Failed")},
    AttemptResultRow{AttemptResult::AuthenticationFailed, "session"_L1, Severity::Warning, true,
                     QT_TRANSLATE_NOOP("AttemptText", "Authentication failed")},
    AttemptResultRow{AttemptResult::Rejected, "needs-attention"_L1, Severity::Error, true,
                     QT_TRANSLATE_NOOP("AttemptText", "Rejected by the server")},
    AttemptResultRow{AttemptResult::Conflict, "conflict"_L1, Severity::Conflict, true,
                     QT_TRANSLATE_NOOP("AttemptText", "Conflict")},
    AttemptResultRow{
        AttemptResult::Aborted, "interrupted"_L1, Severity::Warning, false,
        QT_TRANSLATE_NOOP("AttemptText",
                          "Interrupted on this device; the server may have received the change")},
    AttemptResultRow{
        AttemptResult::LeaseExpired, "lease-expired"_L1, Severity::Warning, false,
        QT_TRANSLATE_NOOP("AttemptText",
                          "Did not finish on this device; the server may have received the change")},
    AttemptResultRow{AttemptResult::NotExecuted, "discard"_L1, Severity::Information, false,
                     QT_TRANSLATE_NOOP("AttemptText", "Not applied by the server")},
};

/// Provides the translation context.
struct AttemptText
{
    Q_DECLARE_TR_FUNCTIONS(AttemptText)
};

const OperationTypeRow &operationTypeRow(OperationType type)
{
    const OperationTypeRow &row = operationTypeRows[static_cast<size_t>(type) - 1];
    Q_ASSERT(row.type == type);
    return row;
}

const AttemptResultRow &attemptResultRow(AttemptResult result)
{
    const AttemptResultRow &row = attemptResultRows[static_cast<size_t>(result)];
    Q_ASSERT(row.result == result);
    return row;
}

} // namespace

QString operationTypeText(OperationType type) { return AttemptText::tr(operationTypeRow(type).text); }

QString operationStateText(OperationState state)
{
    const OperationStateRow &row = operationStateRows[static_cast<size_t>(state)];
    Q_ASSERT(row.state == state);
    return withApplicationName(AttemptText::tr(row.text));
}

QString attemptTriggerText(AttemptTrigger trigger)
{
    const AttemptTriggerRow &row = attemptTriggerRows[static_cast<size_t>(trigger)];
    Q_ASSERT(row.trigger == trigger);
    return AttemptText::tr(row.text);
}

QString attemptResultText(const Attempt &attempt)
{
    if (!attempt.result)
        return AttemptText::tr("In progress…");
    const AttemptResultRow &row = attemptResultRow(*attempt.result);
    const bool isErrorStatus = attempt.httpStatus >= 400;
    QString text = AttemptText::tr(row.text);
    if (*attempt.result == AttemptResult::Acknowledged && isErrorStatus)
        text = AttemptText::tr("Succeeded; no change was necessary");
    else if (row.showsCause && !attempt.errorCode.isEmpty())
        text = AttemptText::tr("%1: %2").arg(text, problemText(attempt.errorCode).reason);
    if (attempt.replayed)
        text = AttemptText::tr("%1 (replayed response)").arg(text);
    if (attempt.httpStatus > 0)
        text = AttemptText::tr("%1 (HTTP %2)").arg(text).arg(attempt.httpStatus);
    return text;
}

QString shortIdText(const QUuid &id) { return id.toString(QUuid::WithoutBraces).right(8); }

QIcon operationTypeIcon(OperationType type) { return themedIcon(operationTypeRow(type).icon); }

QIcon attemptResultIcon(const Attempt &attempt)
{
    if (!attempt.result)
        return themedIcon("sending"_L1, Severity::Information);
    const AttemptResultRow &row = attemptResultRow(*attempt.result);
    const bool isReplayed = attempt.replayed && *attempt.result == AttemptResult::Acknowledged;
    return themedIcon(isReplayed ? "replayed"_L1 : row.icon, row.severity);
}

QString operationSummary(const Operation &operation, Instant now)
{
    QString state = operationStateText(operation.state);
    if (operation.cancelRequested && isUnfinished(operation.state))
        state = AttemptText::tr("Discarding; checking the server first");
    else if (operation.cancelRequested && operation.state == OperationState::Done)
        state = AttemptText::tr("Synced before it could be discarded");
    else if (operation.state == OperationState::Superseded && !operation.supersededBy)
        state = AttemptText::tr("No longer needed");
    else if (operation.state == OperationState::PermanentFailed &&
             operation.lastErrorCode == clientcode::lostByServer)
        state = AttemptText::tr("Lost by the server");
    return AttemptText::tr("%1 %2 · %3")
        .arg(operationTypeText(operation.type), preciseTimeText(operation.createdAt, now), state);
}

QString attemptSummary(const Attempt &attempt, Instant now)
{
    QStringList parts{QString::number(attempt.number), preciseTimeText(attempt.startedAt, now),
                      attemptTriggerText(attempt.trigger)};
    if (attempt.finishedAt)
        parts << preciseDurationText(*attempt.finishedAt - attempt.startedAt);
    return parts.join(u" · "_s);
}

} // namespace daybook
