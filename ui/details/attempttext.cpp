#include "ui/details/attempttext.h"

#include "ui/presentation/errortext.h"
#include "ui/presentation/themedicon.h"
#include "ui/presentation/timetext.h"

#include <QCoreApplication>

#include <array>

namespace daybook {

namespace {

struct IntentRow
{
    OperationType type;
    QLatin1StringView icon;
    const char *words;
};

constexpr std::array intentRows = {
    IntentRow{OperationType::CreateEntry, QLatin1StringView("add"),
              QT_TRANSLATE_NOOP("AttemptText", "Created")},
    IntentRow{OperationType::UpdateEntry, QLatin1StringView("edit"),
              QT_TRANSLATE_NOOP("AttemptText", "Edited")},
    IntentRow{OperationType::DeleteEntry, QLatin1StringView("delete"),
              QT_TRANSLATE_NOOP("AttemptText", "Deleted")},
};

struct StateRow
{
    OperationState state;
    const char *words;
};

constexpr std::array stateRows = {
    StateRow{OperationState::Pending, QT_TRANSLATE_NOOP("AttemptText", "waiting to be sent")},
    StateRow{OperationState::Sending, QT_TRANSLATE_NOOP("AttemptText", "being sent")},
    StateRow{OperationState::RetryWaiting, QT_TRANSLATE_NOOP("AttemptText", "waiting for its next try")},
    StateRow{OperationState::PermanentFailed, QT_TRANSLATE_NOOP("AttemptText", "refused")},
    StateRow{OperationState::Conflict, QT_TRANSLATE_NOOP("AttemptText", "in conflict")},
    StateRow{OperationState::Quarantined, QT_TRANSLATE_NOOP("AttemptText", "kept for a newer Daybook")},
    StateRow{OperationState::Done, QT_TRANSLATE_NOOP("AttemptText", "done")},
    StateRow{OperationState::Superseded, QT_TRANSLATE_NOOP("AttemptText", "a later one took its place")},
    StateRow{OperationState::Discarded, QT_TRANSLATE_NOOP("AttemptText", "discarded")},
};

struct TriggerRow
{
    AttemptTrigger trigger;
    const char *words;
};

constexpr std::array triggerRows = {
    TriggerRow{AttemptTrigger::NewOperation, QT_TRANSLATE_NOOP("AttemptText", "as soon as it was saved")},
    TriggerRow{AttemptTrigger::Scheduled, QT_TRANSLATE_NOOP("AttemptText", "by itself, after a wait")},
    TriggerRow{AttemptTrigger::Manual, QT_TRANSLATE_NOOP("AttemptText", "you asked for it")},
    TriggerRow{AttemptTrigger::SignIn, QT_TRANSLATE_NOOP("AttemptText", "after signing in")},
    TriggerRow{AttemptTrigger::Reconnected, QT_TRANSLATE_NOOP("AttemptText", "back online")},
    TriggerRow{AttemptTrigger::LeaseRecovered,
               QT_TRANSLATE_NOOP("AttemptText", "after a try that broke off")},
    TriggerRow{AttemptTrigger::Start, QT_TRANSLATE_NOOP("AttemptText", "Daybook was started")},
    TriggerRow{AttemptTrigger::Nudge, QT_TRANSLATE_NOOP("AttemptText", "another program asked for it")},
};

struct ResultRow
{
    AttemptResult result;
    QLatin1StringView icon;
    Tone tone;
    bool hasCause; ///< the code says more than the words
    const char *words;
};

constexpr std::array resultRows = {
    ResultRow{AttemptResult::Confirmed, QLatin1StringView("synced"), Tone::Information, false,
              QT_TRANSLATE_NOOP("AttemptText", "Confirmed")},
    ResultRow{AttemptResult::NotReachable, QLatin1StringView("unreachable"), Tone::Caution, true,
              QT_TRANSLATE_NOOP("AttemptText", "Not sent")},
    ResultRow{AttemptResult::Unknown, QLatin1StringView("awaiting-reply"), Tone::Caution, false,
              QT_TRANSLATE_NOOP("AttemptText", "No complete answer came; the server may have it")},
    ResultRow{AttemptResult::Unexpected, QLatin1StringView("unexpected-reply"), Tone::Caution, false,
              QT_TRANSLATE_NOOP("AttemptText", "No valid answer came; the server may have it")},
    ResultRow{AttemptResult::NotNow, QLatin1StringView("retry-waiting"), Tone::Caution, true,
              QT_TRANSLATE_NOOP("AttemptText", "Put off")},
    ResultRow{AttemptResult::ServerError, QLatin1StringView("server-error"), Tone::Caution, true,
              QT_TRANSLATE_NOOP("AttemptText", "Failed")},
    ResultRow{AttemptResult::SessionRefused, QLatin1StringView("session"), Tone::Caution, true,
              QT_TRANSLATE_NOOP("AttemptText", "Not let in")},
    ResultRow{AttemptResult::Refused, QLatin1StringView("needs-attention"), Tone::Alarm, true,
              QT_TRANSLATE_NOOP("AttemptText", "Refused")},
    ResultRow{AttemptResult::Conflict, QLatin1StringView("conflict"), Tone::Decision, true,
              QT_TRANSLATE_NOOP("AttemptText", "Conflict")},
    ResultRow{AttemptResult::Aborted, QLatin1StringView("interrupted"), Tone::Caution, false,
              QT_TRANSLATE_NOOP("AttemptText", "Interrupted on this computer; the server may have it")},
    ResultRow{AttemptResult::LeaseExpired, QLatin1StringView("lease-expired"), Tone::Caution, false,
              QT_TRANSLATE_NOOP("AttemptText", "Broke off on this computer; the server may have it")},
    ResultRow{AttemptResult::Absent, QLatin1StringView("discard"), Tone::Information, false,
              QT_TRANSLATE_NOOP("AttemptText", "The server was asked, and has not done it")},
};

/// The translation context of this file.
struct AttemptText
{
    Q_DECLARE_TR_FUNCTIONS(AttemptText)
};

const IntentRow &rowOf(OperationType type)
{
    const IntentRow &row = intentRows[static_cast<size_t>(type) - 1];
    Q_ASSERT(row.type == type);
    return row;
}

const ResultRow &rowOf(AttemptResult result)
{
    const ResultRow &row = resultRows[static_cast<size_t>(result)];
    Q_ASSERT(row.result == result);
    return row;
}

} // namespace

QString intentWords(OperationType type) { return AttemptText::tr(rowOf(type).words); }

QString stateWords(OperationState state)
{
    const StateRow &row = stateRows[static_cast<size_t>(state)];
    Q_ASSERT(row.state == state);
    return AttemptText::tr(row.words);
}

QString triggerWords(AttemptTrigger trigger)
{
    const TriggerRow &row = triggerRows[static_cast<size_t>(trigger)];
    Q_ASSERT(row.trigger == trigger);
    return AttemptText::tr(row.words);
}

QString resultWords(const Attempt &attempt)
{
    if (!attempt.result)
        return AttemptText::tr("Under way…");
    const ResultRow &row = rowOf(*attempt.result);
    const bool isRefusal = attempt.httpStatus >= 400;
    QString words = AttemptText::tr(row.words);
    if (*attempt.result == AttemptResult::Confirmed && isRefusal)
        words = AttemptText::tr("Confirmed: there was nothing left to do");
    else if (row.hasCause && !attempt.errorCode.isEmpty())
        words = AttemptText::tr("%1: %2").arg(words, problemText(attempt.errorCode).what);
    if (attempt.replayed)
        words = AttemptText::tr("%1; the server replayed its stored answer").arg(words);
    return attempt.httpStatus > 0 ? AttemptText::tr("%1 (HTTP %2)").arg(words).arg(attempt.httpStatus)
                                  : words;
}

QIcon intentIcon(OperationType type) { return glyph(rowOf(type).icon); }

QIcon resultIcon(const Attempt &attempt)
{
    if (!attempt.result)
        return glyph(QLatin1StringView("sending"), Tone::Information);
    const ResultRow &row = rowOf(*attempt.result);
    const bool isRepeated = attempt.replayed && *attempt.result == AttemptResult::Confirmed;
    return glyph(isRepeated ? QLatin1StringView("replayed") : row.icon, row.tone);
}

QString operationLine(const Operation &operation, Instant now)
{
    QString state = stateWords(operation.state);
    if (operation.discardWanted && isUnfinished(operation.state))
        state = AttemptText::tr("given up, the server will be asked");
    else if (operation.discardWanted && operation.state == OperationState::Done)
        state = AttemptText::tr("given up, but the server had done it");
    else if (operation.state == OperationState::Superseded && !operation.supersededBy)
        state = AttemptText::tr("not needed any more");
    return AttemptText::tr("%1 %2 · %3")
        .arg(intentWords(operation.type), preciseMomentText(operation.createdAt, now), state);
}

QString attemptLine(const Attempt &attempt, Instant now)
{
    QStringList facts{QString::number(attempt.number), preciseMomentText(attempt.startedAt, now),
                      triggerWords(attempt.trigger)};
    if (attempt.finishedAt)
        facts << shortDurationText(*attempt.finishedAt - attempt.startedAt);
    return facts.join(QStringLiteral(" · "));
}

} // namespace daybook
