#include "sync/core/inspection/fault.h"

#include <QRegularExpression>
#include <QStringList>
#include <QTextStream>

#include <algorithm>
#include <limits>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 maxLatencyMilliseconds = 600'000;
constexpr qint64 maxRetryAfterSeconds = 86'400;
constexpr qint64 maxFaultHits = 1'000'000;
constexpr qint64 maxFaultSeed = std::numeric_limits<qint64>::max();

/// Indexed by Fault::Kind. A name is followed by the placeholder of its parameter, if it has one.
constexpr std::array faultKindNames = {"lose-request", "lose-reply",  "cut-reply", "endless-reply",
                                       "latency=MS",   "status=CODE", "html",      "mix",
                                       "duplicate",    "late",        "offline"};
/// Indexed by Fault::Target.
constexpr std::array faultTargetNames = {"push", "batch", "pull", "receipts", "refresh", "all"};

/// Returns \p choices in the form "a, b or c".
template<typename Choices>
QString listChoices(const Choices &choices)
{
    QStringList texts;
    for (const auto choice : choices)
        QTextStream(&texts.emplaceBack()) << choice;
    const QString last = texts.takeLast();
    return u"%1 or %2"_s.arg(texts.join(", "_L1), last);
}

/// Returns true if \p fault affects only requests that contain operations. This includes `duplicate` and
/// `late`: a copy of a pull has no effect, and a copy of a token refresh would end the session.
bool requiresOperations(const Fault &fault)
{
    return fault.kind == Fault::Kind::Duplicate || fault.kind == Fault::Kind::Late ||
           fault.corruptsIfMatch() || !fault.record.isEmpty();
}

Error invalidFaultError(const QString &detail) { return {ErrorKind::InvalidArgument, detail}; }

Result<qint64> parseFaultNumber(QStringView name, QStringView text, qint64 min, qint64 max)
{
    bool isNumber = false;
    const qint64 value = text.toLongLong(&isNumber);
    if (!isNumber || value < min || value > max)
        return invalidFaultError(u"%1 must be a number from %2 to %3, not \"%4\""_s.arg(name.toString())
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
    fault.status = option.value.toInt();
    if (std::ranges::find(Fault::statuses, fault.status) == Fault::statuses.end())
        return invalidFaultError(
            u"status \"%1\" cannot be simulated; use %2"_s.arg(option.value, listChoices(Fault::statuses)));
    return {};
}

Result<Fault> parseFaultKind(QStringView text)
{
    const FaultOption kind = splitFaultOption(text);
    for (size_t index = 0; index < faultKindNames.size(); ++index) {
        const QString syntax = QLatin1StringView(faultKindNames.at(index));
        const FaultOption candidate = splitFaultOption(syntax);
        const bool hasParameter = !candidate.value.isNull();
        const QStringView name = hasParameter ? kind.name : text;
        if (name != candidate.name)
            continue;
        Fault fault{static_cast<Fault::Kind>(index)};
        if (hasParameter)
            TRY(applyFaultParameter(fault, kind));
        return fault;
    }
    return invalidFaultError(u"unknown fault \"%1\"; use %2"_s.arg(text, listChoices(faultKindNames)));
}

Result<void> applyFaultTarget(Fault &fault, QStringView text)
{
    const auto *name = std::ranges::find_if(
        faultTargetNames, [text](const char *candidate) { return text == QLatin1StringView(candidate); });
    if (name == faultTargetNames.end())
        return invalidFaultError(u"unknown target \"%1\"; use %2"_s.arg(text, listChoices(faultTargetNames)));
    fault.target = static_cast<Fault::Target>(name - faultTargetNames.begin());
    return {};
}

Result<void> applyFaultRecord(Fault &fault, QStringView text)
{
    static const QRegularExpression idPart(QStringLiteral(R"(\A[0-9a-f-]{4,36}\z)"));
    fault.record = text.toString().toLower();
    if (!idPart.match(fault.record).hasMatch())
        return invalidFaultError(
            u"record must be an id, or at least 4 characters from its start or end, not \"%1\""_s.arg(text));
    return {};
}

Result<void> checkFaultTarget(const Fault &fault)
{
    using enum Fault::Target;
    const Fault::Target target = fault.effectiveTarget();
    if (!requiresOperations(fault) ||
        (target != Pull && target != Refresh && !(target == Receipts && fault.corruptsIfMatch())))
        return {};
    const QLatin1StringView receiptsOption(fault.corruptsIfMatch() ? "" : ", on=receipts");
    return invalidFaultError(u"\"%1\" can affect no request; use on=push, on=batch%2 or on=all"_s.arg(
        fault.toText(), receiptsOption));
}

Result<void> applyFaultOption(Fault &fault, QStringView text)
{
    const FaultOption option = splitFaultOption(text);
    const auto readNumber = [&option](qint64 min, qint64 max, auto assign) -> Result<void> {
        TRY_ASSIGN(const auto value, parseFaultNumber(option.name, option.value, min, max));
        assign(value);
        return {};
    };
    if (option.name == "on"_L1)
        return applyFaultTarget(fault, option.value);
    if (option.name == "record"_L1)
        return applyFaultRecord(fault, option.value);
    if (option.name == "times"_L1)
        return readNumber(1, maxFaultHits,
                          [&](qint64 times) { fault.remainingHits = static_cast<int>(times); });
    if (option.name == "percent"_L1)
        return readNumber(1, 100, [&](qint64 percent) { fault.percent = static_cast<int>(percent); });
    if (option.name == "seed"_L1)
        return readNumber(0, maxFaultSeed, [&](qint64 seed) { fault.seed = static_cast<quint64>(seed); });
    if (option.name == "retry-after"_L1 && fault.kind == Fault::Kind::Status && !fault.corruptsIfMatch())
        return readNumber(0, maxRetryAfterSeconds,
                          [&](qint64 seconds) { fault.retryAfter = std::chrono::seconds(seconds); });
    return invalidFaultError(u"invalid option \"%1\"; use on=TARGET, record=ID, times=N, percent=P, seed=N "
                             "or, with a status other than 412, retry-after=S"_s.arg(text.toString()));
}

} // namespace

Result<Fault> Fault::fromText(const QString &text)
{
    QList<QStringView> parts = QStringView(text).split(QLatin1Char(','));
    for (QStringView &part : parts)
        part = part.trimmed();
    TRY_ASSIGN(Fault fault, parseFaultKind(parts.first()));
    QList<QStringView> seen;
    for (qsizetype i = 1; i < parts.size(); ++i) {
        const QStringView name = splitFaultOption(parts[i]).name;
        if (seen.contains(name))
            return invalidFaultError(u"duplicate option \"%1\""_s.arg(parts[i].toString()));
        TRY(applyFaultOption(fault, parts[i]));
        seen.append(name);
    }
    TRY(checkFaultTarget(fault));
    return fault;
}

QString Fault::toText() const
{
    QString text = QString::fromLatin1(faultKindNames.at(static_cast<size_t>(kind))).section(u'=', 0, 0);
    if (kind == Kind::Latency)
        text += u"=%1"_s.arg(latency.count());
    if (kind == Kind::Status)
        text += u"=%1"_s.arg(status);
    if (retryAfter)
        text += u",retry-after=%1"_s.arg(retryAfter->count());
    if (target)
        text += u",on=%1"_s.arg(QLatin1StringView(faultTargetNames.at(static_cast<size_t>(*target))));
    if (!record.isEmpty())
        text += u",record=%1"_s.arg(record);
    if (remainingHits >= 0)
        text += u",times=%1"_s.arg(remainingHits);
    if (percent < 100)
        text += u",percent=%1"_s.arg(percent);
    if (seed != Fault().seed)
        text += u",seed=%1"_s.arg(seed);
    return text;
}

Fault::Target Fault::effectiveTarget() const
{
    return target.value_or(kind == Kind::Offline ? Target::All : Target::Push);
}

bool Fault::appliesTo(const RequestPurpose &purpose) const
{
    if (requiresOperations(*this) &&
        std::ranges::none_of(purpose.records, [this](const RecordId &id) { return appliesTo(id); }))
        return false;
    using Request = RequestPurpose::Kind;
    switch (effectiveTarget()) {
    case Target::Push: return purpose.kind == Request::Push || purpose.kind == Request::Batch;
    case Target::Batch: return purpose.kind == Request::Batch;
    case Target::Pull: return purpose.kind == Request::Pull;
    case Target::Receipts: return purpose.kind == Request::Receipt;
    case Target::Refresh: return purpose.kind == Request::Refresh;
    case Target::All: break;
    }
    return true;
}

bool Fault::appliesTo(const RecordId &id) const
{
    const QString text = id.toString();
    return text.startsWith(record) || text.endsWith(record);
}

} // namespace daybook
