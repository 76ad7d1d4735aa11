#include "ui/networklab/faulttext.h"

#include <QCoreApplication>
#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <optional>

namespace daybook {

namespace {

/// The translation context of this file.
struct FaultText
{
    Q_DECLARE_TR_FUNCTIONS(FaultText)
};

struct FaultKindInfo
{
    QLatin1StringView kind;
    QLatin1StringView iconName;
    const char *text;
    const char *parameterText = nullptr; ///< Null if the kind takes no parameter.
};

constexpr std::array faultKindInfos = {
    FaultKindInfo{faultKinds[0], QLatin1StringView("fault-lose-request"),
                  QT_TRANSLATE_NOOP("FaultText", "Request lost")},
    FaultKindInfo{faultKinds[1], QLatin1StringView("fault-lose-reply"),
                  QT_TRANSLATE_NOOP("FaultText", "Response lost after processing")},
    FaultKindInfo{faultKinds[2], QLatin1StringView("fault-cut-reply"),
                  QT_TRANSLATE_NOOP("FaultText", "Response truncated")},
    FaultKindInfo{faultKinds[3], QLatin1StringView("fault-endless-reply"),
                  QT_TRANSLATE_NOOP("FaultText", "Response never ends")},
    FaultKindInfo{faultKinds[4], QLatin1StringView("fault-latency"),
                  QT_TRANSLATE_NOOP("FaultText", "Slow network"),
                  QT_TRANSLATE_NOOP("FaultText", "Response delayed by %1 ms")},
    FaultKindInfo{faultKinds[5], QLatin1StringView("fault-status"),
                  QT_TRANSLATE_NOOP("FaultText", "Error response"),
                  QT_TRANSLATE_NOOP("FaultText", "HTTP %1")},
    FaultKindInfo{faultKinds[6], QLatin1StringView("fault-html"),
                  QT_TRANSLATE_NOOP("FaultText", "Captive portal page")},
    FaultKindInfo{faultKinds[7], QLatin1StringView("fault-mix"),
                  QT_TRANSLATE_NOOP("FaultText", "Random fault")},
};
static_assert(faultKindInfos.size() == faultKinds.size());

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
static_assert(faultStatusInfos.size() == faultStatusCodes.size());

struct ParsedFault
{
    const FaultKindInfo *kind = nullptr;
    std::optional<qulonglong> parameter;
    std::optional<qulonglong> retryAfter;
    std::optional<qulonglong> times;
    std::optional<qulonglong> percent;
    std::optional<qulonglong> seed;
};

std::optional<qulonglong> parseFaultNumber(QStringView text)
{
    bool isNumber = false;
    const qulonglong value = text.toULongLong(&isNumber);
    return isNumber ? std::optional(value) : std::nullopt;
}

const FaultKindInfo *findFaultKind(QStringView kind)
{
    const auto *row = std::find_if(faultKindInfos.begin(), faultKindInfos.end(),
                                   [&](const FaultKindInfo &r) { return r.kind == kind; });
    return row == faultKindInfos.end() ? nullptr : row;
}

bool parseFaultOption(ParsedFault &parsed, QStringView name, QStringView value)
{
    std::optional<qulonglong> *option = nullptr;
    if (name == QLatin1StringView("retry-after"))
        option = &parsed.retryAfter;
    else if (name == QLatin1StringView("times"))
        option = &parsed.times;
    else if (name == QLatin1StringView("percent"))
        option = &parsed.percent;
    else if (name == QLatin1StringView("seed"))
        option = &parsed.seed;
    else
        return false;
    *option = parseFaultNumber(value);
    return option->has_value();
}

std::optional<ParsedFault> parseFault(const QString &fault)
{
    const QList<QStringView> tokens = QStringView(fault).split(QLatin1Char(','));
    const QStringView kind = tokens.first();
    const qsizetype equals = kind.indexOf(QLatin1Char('='));
    ParsedFault parsed;
    parsed.kind = findFaultKind(equals < 0 ? kind : kind.left(equals));
    if (equals >= 0)
        parsed.parameter = parseFaultNumber(kind.mid(equals + 1));
    if (!parsed.kind || parsed.parameter.has_value() != (parsed.kind->parameterText != nullptr))
        return std::nullopt;
    for (qsizetype i = 1; i < tokens.size(); ++i) {
        const qsizetype separator = tokens[i].indexOf(QLatin1Char('='));
        if (separator < 0 ||
            !parseFaultOption(parsed, tokens[i].left(separator), tokens[i].mid(separator + 1)))
            return std::nullopt;
    }
    return parsed;
}

QString formatFaultNumber(qulonglong number) { return QLocale().toString(number); }

QString describeFaultEffect(const ParsedFault &parsed)
{
    if (!parsed.parameter)
        return FaultText::tr(parsed.kind->text);
    const int status = static_cast<int>(*parsed.parameter);
    const bool isStatus = parsed.kind->kind == QLatin1StringView("status");
    QString text = FaultText::tr(parsed.kind->parameterText)
                       .arg(!isStatus                            ? formatFaultNumber(*parsed.parameter)
                            : status == 409 && parsed.retryAfter ? FaultText::tr("409: operation in progress")
                                                                 : faultStatusText(status));
    if (parsed.retryAfter)
        text = FaultText::tr("%1, retry after %2 s").arg(text, formatFaultNumber(*parsed.retryAfter));
    return text;
}

} // namespace

QString faultEffectText(const QString &fault)
{
    const std::optional<ParsedFault> parsed = parseFault(fault);
    return parsed ? describeFaultEffect(*parsed) : fault;
}

QString faultDescription(const QString &fault)
{
    const std::optional<ParsedFault> parsed = parseFault(fault);
    if (!parsed)
        return fault;
    QStringList phrases{describeFaultEffect(*parsed)};
    if (parsed->percent)
        phrases += FaultText::tr("%1% of requests").arg(formatFaultNumber(*parsed->percent));
    if (parsed->times)
        phrases += FaultText::tr("%Ln more time(s)", nullptr, static_cast<int>(*parsed->times));
    if (!parsed->percent && !parsed->times)
        phrases += FaultText::tr("every request");
    if (parsed->seed)
        phrases += FaultText::tr("seed %1").arg(*parsed->seed);
    return phrases.join(FaultText::tr(", "));
}

QString faultKindText(QLatin1StringView kind)
{
    const FaultKindInfo *row = findFaultKind(QString(kind));
    return row ? FaultText::tr(row->text) : QString(kind);
}

QString faultStatusText(int status)
{
    const auto *row = std::find_if(faultStatusInfos.begin(), faultStatusInfos.end(),
                                   [&](const FaultStatusInfo &r) { return r.status == status; });
    return row == faultStatusInfos.end() ? QString::number(status)
                                         : FaultText::tr("%1: %2").arg(status).arg(FaultText::tr(row->text));
}

QLatin1StringView faultIconName(const QString &fault)
{
    const QStringView kind = QStringView(fault).split(QLatin1Char(',')).first();
    const FaultKindInfo *row = findFaultKind(kind.split(QLatin1Char('=')).first());
    return row ? row->iconName : QLatin1StringView("faults");
}

} // namespace daybook
