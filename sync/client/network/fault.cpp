#include "sync/client/network/fault.h"

#include "sync/client/network/faultreply.h"

#include <QList>

#include <array>
#include <limits>

namespace daybook {

namespace {

constexpr qint64 maxLatencyMilliseconds = 600'000;
constexpr qint64 maxRetryAfterSeconds = 86'400;
constexpr qint64 maxFaultHits = 1'000'000;
constexpr qint64 maxFaultSeed = std::numeric_limits<qint64>::max();

struct FaultKindName
{
    Fault::Kind kind;
    QLatin1StringView name;
};

/// Indexed by Fault::Kind.
constexpr std::array faultKindNames = {
    FaultKindName{Fault::Kind::LoseRequest, QLatin1StringView("lose-request")},
    FaultKindName{Fault::Kind::LoseReply, QLatin1StringView("lose-reply")},
    FaultKindName{Fault::Kind::CutReply, QLatin1StringView("cut-reply")},
    FaultKindName{Fault::Kind::EndlessReply, QLatin1StringView("endless-reply")},
    FaultKindName{Fault::Kind::Latency, QLatin1StringView("latency")},
    FaultKindName{Fault::Kind::Status, QLatin1StringView("status")},
    FaultKindName{Fault::Kind::Html, QLatin1StringView("html")},
    FaultKindName{Fault::Kind::Mix, QLatin1StringView("mix")},
};

Error invalidFaultError(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

Result<qint64> parseFaultNumber(QStringView name, QStringView text, qint64 min, qint64 max)
{
    bool isNumber = false;
    const qint64 value = text.toLongLong(&isNumber);
    if (!isNumber || value < min || value > max)
        return invalidFaultError(QStringLiteral("%1 must be a number from %2 to %3, not \"%4\"")
                                     .arg(name.toString())
                                     .arg(min)
                                     .arg(max)
                                     .arg(text.toString()));
    return value;
}

struct FaultOption
{
    QStringView name;
    QStringView value; ///< null if there is no `=`
};

FaultOption splitFaultOption(QStringView text)
{
    const qsizetype equals = text.indexOf(QLatin1Char('='));
    return equals < 0 ? FaultOption{text, {}} : FaultOption{text.left(equals), text.mid(equals + 1)};
}

Result<void> applyFaultParameter(Fault &fault, const FaultOption &option)
{
    if (fault.kind == Fault::Kind::Latency) {
        TRY_ASSIGN(const auto latency,
                   parseFaultNumber(option.name, option.value, 1, maxLatencyMilliseconds));
        fault.latency = Milliseconds(latency);
        return {};
    }
    TRY_ASSIGN(const auto status, parseFaultNumber(option.name, option.value, 400, 599));
    fault.status = static_cast<int>(status);
    if (!fault.corruptsIfMatch() && !canInjectStatus(fault.status))
        return invalidFaultError(QStringLiteral("status %1 cannot be simulated").arg(fault.status));
    return {};
}

Result<Fault> parseFaultKind(QStringView text)
{
    const FaultOption kind = splitFaultOption(text);
    for (const FaultKindName &candidate : faultKindNames) {
        const bool hasParameter =
            candidate.kind == Fault::Kind::Latency || candidate.kind == Fault::Kind::Status;
        if ((hasParameter ? kind.name : text) != candidate.name)
            continue;
        Fault fault;
        fault.kind = candidate.kind;
        if (hasParameter)
            TRY(applyFaultParameter(fault, kind));
        return fault;
    }
    return invalidFaultError(QStringLiteral("unknown fault \"%1\"; use lose-request, lose-reply, "
                                            "cut-reply, endless-reply, latency=MS, status=CODE, html or mix")
                                 .arg(text.toString()));
}

Result<void> applyFaultOption(Fault &fault, QStringView text)
{
    const FaultOption option = splitFaultOption(text);
    const auto readNumber = [&option](qint64 min, qint64 max, auto assign) -> Result<void> {
        TRY_ASSIGN(const auto value, parseFaultNumber(option.name, option.value, min, max));
        assign(value);
        return {};
    };
    if (option.name == QLatin1StringView("times"))
        return readNumber(1, maxFaultHits,
                          [&](qint64 times) { fault.remainingHits = static_cast<int>(times); });
    if (option.name == QLatin1StringView("percent"))
        return readNumber(1, 100, [&](qint64 percent) { fault.percent = static_cast<int>(percent); });
    if (option.name == QLatin1StringView("seed"))
        return readNumber(0, maxFaultSeed, [&](qint64 seed) { fault.seed = static_cast<quint64>(seed); });
    if (option.name == QLatin1StringView("retry-after") && fault.kind == Fault::Kind::Status &&
        !fault.corruptsIfMatch())
        return readNumber(0, maxRetryAfterSeconds,
                          [&](qint64 seconds) { fault.retryAfter = std::chrono::seconds(seconds); });
    return invalidFaultError(QStringLiteral("invalid option \"%1\"; use times=N, percent=P, seed=N "
                                            "or, with a status other than 412, retry-after=S")
                                 .arg(text.toString()));
}

} // namespace

Result<Fault> Fault::fromText(const QString &text)
{
    const QList<QStringView> parts = QStringView(text).split(QLatin1Char(','));
    TRY_ASSIGN(Fault fault, parseFaultKind(parts.first()));
    QList<QStringView> seen;
    for (qsizetype i = 1; i < parts.size(); ++i) {
        const QStringView name = splitFaultOption(parts[i]).name;
        if (seen.contains(name))
            return invalidFaultError(QStringLiteral("duplicate option \"%1\"").arg(parts[i].toString()));
        TRY(applyFaultOption(fault, parts[i]));
        seen.append(name);
    }
    return fault;
}

QString Fault::toText() const
{
    QString text = faultKindNames.at(static_cast<size_t>(kind)).name;
    if (kind == Kind::Latency)
        text += QStringLiteral("=%1").arg(latency.count());
    if (kind == Kind::Status)
        text += QStringLiteral("=%1").arg(status);
    if (retryAfter)
        text += QStringLiteral(",retry-after=%1").arg(retryAfter->count());
    if (remainingHits >= 0)
        text += QStringLiteral(",times=%1").arg(remainingHits);
    if (percent < 100)
        text += QStringLiteral(",percent=%1").arg(percent);
    if (seed != Fault().seed)
        text += QStringLiteral(",seed=%1").arg(seed);
    return text;
}

} // namespace daybook
