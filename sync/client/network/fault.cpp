#include "sync/client/network/fault.h"

#include "sync/client/network/faultreply.h"

#include <QList>

#include <array>
#include <limits>

namespace daybook {

namespace {

constexpr qint64 longestLatencyMilliseconds = 600'000;
constexpr qint64 longestRetryAfterSeconds = 86'400;
constexpr qint64 mostTimes = 1'000'000;
constexpr qint64 highestSeed = std::numeric_limits<qint64>::max();

struct KindName
{
    Fault::Kind kind;
    QLatin1StringView name;
};

/// In the order of the kinds.
constexpr std::array kindNames = {
    KindName{Fault::Kind::LoseRequest, QLatin1StringView("lose-request")},
    KindName{Fault::Kind::LoseReply, QLatin1StringView("lose-reply")},
    KindName{Fault::Kind::CutReply, QLatin1StringView("cut-reply")},
    KindName{Fault::Kind::EndlessReply, QLatin1StringView("endless-reply")},
    KindName{Fault::Kind::Latency, QLatin1StringView("latency")},
    KindName{Fault::Kind::Status, QLatin1StringView("status")},
    KindName{Fault::Kind::Html, QLatin1StringView("html")},
    KindName{Fault::Kind::Mix, QLatin1StringView("mix")},
};

Error invalid(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

Result<qint64> number(QStringView name, QStringView text, qint64 from, qint64 to)
{
    bool isNumber = false;
    const qint64 value = text.toLongLong(&isNumber);
    if (!isNumber || value < from || value > to)
        return invalid(QStringLiteral("fault: %1 must be a number from %2 to %3, not \"%4\"")
                           .arg(name.toString())
                           .arg(from)
                           .arg(to)
                           .arg(text.toString()));
    return value;
}

struct Setting
{
    QStringView name;
    QStringView value; ///< null where there is no `=`
};

Setting setting(QStringView text)
{
    const qsizetype equals = text.indexOf(QLatin1Char('='));
    return equals < 0 ? Setting{text, {}} : Setting{text.left(equals), text.mid(equals + 1)};
}

Result<void> addParameter(Fault &fault, const Setting &from)
{
    if (fault.kind == Fault::Kind::Latency) {
        const auto latency = number(from.name, from.value, 1, longestLatencyMilliseconds);
        if (!latency)
            return latency.error();
        fault.latency = Milliseconds(*latency);
        return {};
    }
    const auto status = number(from.name, from.value, 400, 599);
    if (!status)
        return status.error();
    fault.status = static_cast<int>(*status);
    if (!fault.spoilsIfMatch() && !canRefuseWith(fault.status))
        return invalid(QStringLiteral("fault: no refusal with status %1 can be made up").arg(fault.status));
    return {};
}

Result<Fault> kindFromText(QStringView text)
{
    const Setting kind = setting(text);
    for (const KindName &known : kindNames) {
        const bool hasParameter = known.kind == Fault::Kind::Latency || known.kind == Fault::Kind::Status;
        if ((hasParameter ? kind.name : text) != known.name)
            continue;
        Fault fault;
        fault.kind = known.kind;
        const auto added = hasParameter ? addParameter(fault, kind) : Result<void>();
        return added ? Result<Fault>(fault) : Result<Fault>(added.error());
    }
    return invalid(QStringLiteral("fault: \"%1\" is none of lose-request, lose-reply, cut-reply, "
                                  "endless-reply, latency=MS, status=CODE, html, mix")
                       .arg(text.toString()));
}

Result<void> addOption(Fault &fault, QStringView text)
{
    const Setting option = setting(text);
    const auto read = [&option](qint64 from, qint64 to, auto take) -> Result<void> {
        const auto value = number(option.name, option.value, from, to);
        if (!value)
            return value.error();
        take(*value);
        return {};
    };
    if (option.name == QLatin1StringView("times"))
        return read(1, mostTimes, [&](qint64 times) { fault.times = static_cast<int>(times); });
    if (option.name == QLatin1StringView("percent"))
        return read(1, 100, [&](qint64 percent) { fault.percent = static_cast<int>(percent); });
    if (option.name == QLatin1StringView("seed"))
        return read(0, highestSeed, [&](qint64 seed) { fault.seed = static_cast<quint64>(seed); });
    if (option.name == QLatin1StringView("retry-after") && fault.kind == Fault::Kind::Status &&
        !fault.spoilsIfMatch())
        return read(0, longestRetryAfterSeconds,
                    [&](qint64 wait) { fault.retryAfter = std::chrono::seconds(wait); });
    return invalid(QStringLiteral("fault: \"%1\" is unknown or does not belong here; times=N, percent=P and "
                                  "seed=N fit all faults, retry-after=S fits status, but not 412")
                       .arg(text.toString()));
}

} // namespace

Result<Fault> Fault::fromText(const QString &text)
{
    const QList<QStringView> parts = QStringView(text).split(QLatin1Char(','));
    Result<Fault> fault = kindFromText(parts.first());
    QList<QStringView> given;
    for (qsizetype i = 1; fault && i < parts.size(); ++i) {
        const QStringView name = setting(parts[i]).name;
        if (given.contains(name))
            return invalid(QStringLiteral("fault: \"%1\" is given twice").arg(parts[i].toString()));
        if (const auto added = addOption(*fault, parts[i]); !added)
            return added.error();
        given.append(name);
    }
    return fault;
}

QString Fault::toText() const
{
    QString text = kindNames.at(static_cast<size_t>(kind)).name;
    if (kind == Kind::Latency)
        text += QStringLiteral("=%1").arg(latency.count());
    if (kind == Kind::Status)
        text += QStringLiteral("=%1").arg(status);
    if (retryAfter)
        text += QStringLiteral(",retry-after=%1").arg(retryAfter->count());
    if (times >= 0)
        text += QStringLiteral(",times=%1").arg(times);
    if (percent < 100)
        text += QStringLiteral(",percent=%1").arg(percent);
    if (seed != Fault().seed)
        text += QStringLiteral(",seed=%1").arg(seed);
    return text;
}

} // namespace daybook
