#include "sync/internal/texts/faulttext.h"

#include "sync/internal/widgets/themedicon.h"

#include <QCoreApplication>
#include <QStringList>

#include <algorithm>

namespace daybook {

namespace {

/// The translation context of this file.
struct FaultText
{
    Q_DECLARE_TR_FUNCTIONS(FaultText)
};

struct FaultKindInfo
{
    const char *iconName;
    const char *text;
};

/// Indexed by Fault::Kind.
constexpr std::array faultKindInfos = {
    FaultKindInfo{"fault-lose-request", QT_TRANSLATE_NOOP("FaultText", "Request lost")},
    FaultKindInfo{"fault-lose-reply", QT_TRANSLATE_NOOP("FaultText", "Response lost after processing")},
    FaultKindInfo{"fault-cut-reply", QT_TRANSLATE_NOOP("FaultText", "Response truncated")},
    FaultKindInfo{"fault-endless-reply", QT_TRANSLATE_NOOP("FaultText", "Response never ends")},
    FaultKindInfo{"fault-latency", QT_TRANSLATE_NOOP("FaultText", "Response delayed by %L1 ms")},
    FaultKindInfo{"fault-status", QT_TRANSLATE_NOOP("FaultText", "HTTP %1")},
    FaultKindInfo{"fault-html", QT_TRANSLATE_NOOP("FaultText", "Captive portal page")},
    FaultKindInfo{"fault-mix", QT_TRANSLATE_NOOP("FaultText", "Random fault")},
    FaultKindInfo{"copy", QT_TRANSLATE_NOOP("FaultText", "Request duplicated")},
    FaultKindInfo{"retry-waiting", QT_TRANSLATE_NOOP("FaultText", "Request arrives after its retry")},
    FaultKindInfo{"work-offline", QT_TRANSLATE_NOOP("FaultText", "Network offline")},
};

/// Indexed by Fault::Target.
constexpr std::array faultTargetTexts = {
    QT_TRANSLATE_NOOP("FaultText", "Pushes"),          QT_TRANSLATE_NOOP("FaultText", "Batches"),
    QT_TRANSLATE_NOOP("FaultText", "Pulls"),           QT_TRANSLATE_NOOP("FaultText", "Receipts"),
    QT_TRANSLATE_NOOP("FaultText", "Token refreshes"), QT_TRANSLATE_NOOP("FaultText", "All traffic"),
};

struct FaultStatusInfo
{
    int status;
    const char *text;
};

constexpr std::array faultStatusInfos = {
    FaultStatusInfo{401, QT_TRANSLATE_NOOP("FaultText", "session expired")},
    FaultStatusInfo{403, QT_TRANSLATE_NOOP("FaultText", "forbidden")},
    FaultStatusInfo{409, QT_TRANSLATE_NOOP("FaultText", "idempotency key reused")},
    FaultStatusInfo{412, QT_TRANSLATE_NOOP("FaultText", "version conflict")},
    FaultStatusInfo{413, QT_TRANSLATE_NOOP("FaultText", "request too large")},
    FaultStatusInfo{422, QT_TRANSLATE_NOOP("FaultText", "invalid value")},
    FaultStatusInfo{429, QT_TRANSLATE_NOOP("FaultText", "too many requests")},
    FaultStatusInfo{500, QT_TRANSLATE_NOOP("FaultText", "internal server error")},
    FaultStatusInfo{503, QT_TRANSLATE_NOOP("FaultText", "service unavailable")},
};

QString faultStatusText(const Fault &fault)
{
    if (fault.status == 409 && fault.retryAfter)
        return FaultText::tr("409: operation in progress");
    const auto *row = std::ranges::find(faultStatusInfos, fault.status, &FaultStatusInfo::status);
    if (row == faultStatusInfos.end())
        return QString::number(fault.status);
    return FaultText::tr("%1: %2").arg(fault.status).arg(FaultText::tr(row->text));
}

} // namespace

QString faultEffectText(const Fault &fault)
{
    QString text = FaultText::tr(faultKindInfos.at(static_cast<size_t>(fault.kind)).text);
    if (fault.kind == Fault::Kind::Latency)
        text = text.arg(fault.latency.count());
    if (fault.kind == Fault::Kind::Status)
        text = text.arg(faultStatusText(fault));
    if (fault.retryAfter)
        text = FaultText::tr("%1, retry after %2 s").arg(text).arg(fault.retryAfter->count());
    return text;
}

QString faultTargetText(Fault::Target target)
{
    return FaultText::tr(faultTargetTexts.at(static_cast<size_t>(target)));
}

QString faultDescription(const Fault &fault)
{
    QStringList phrases{faultTargetText(fault.effectiveTarget())};
    if (!fault.record.isEmpty())
        phrases += FaultText::tr("record %1").arg(fault.record);
    if (fault.percent < 100)
        phrases += FaultText::tr("%1% of requests").arg(fault.percent);
    if (fault.remainingHits > 0)
        phrases += FaultText::tr("%Ln more time(s)", nullptr, fault.remainingHits);
    return FaultText::tr("%1 (%2)").arg(faultEffectText(fault), phrases.join(FaultText::tr(", ")));
}

QIcon faultIcon(const Fault &fault)
{
    return themedIcon(QLatin1StringView(faultKindInfos.at(static_cast<size_t>(fault.kind)).iconName));
}

} // namespace daybook
