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

struct KindRow
{
    QLatin1StringView kind;
    QLatin1StringView glyph;
    const char *words;
    const char *withParameter = nullptr; ///< where the kind has one
};

constexpr std::array kindRows = {
    KindRow{faultKinds[0], QLatin1StringView("fault-lose-request"),
            QT_TRANSLATE_NOOP("FaultText", "Request lost before the server")},
    KindRow{faultKinds[1], QLatin1StringView("fault-lose-reply"),
            QT_TRANSLATE_NOOP("FaultText", "Reply lost after the server acted")},
    KindRow{faultKinds[2], QLatin1StringView("fault-cut-reply"),
            QT_TRANSLATE_NOOP("FaultText", "Reply cut off in the middle")},
    KindRow{faultKinds[3], QLatin1StringView("fault-endless-reply"),
            QT_TRANSLATE_NOOP("FaultText", "Reply that never ends")},
    KindRow{faultKinds[4], QLatin1StringView("fault-latency"), QT_TRANSLATE_NOOP("FaultText", "Slow network"),
            QT_TRANSLATE_NOOP("FaultText", "Reply %1 ms later")},
    KindRow{faultKinds[5], QLatin1StringView("fault-status"),
            QT_TRANSLATE_NOOP("FaultText", "Refusal by the server"),
            QT_TRANSLATE_NOOP("FaultText", "Refused with %1")},
    KindRow{faultKinds[6], QLatin1StringView("fault-html"),
            QT_TRANSLATE_NOOP("FaultText", "Login page instead of the server")},
    KindRow{faultKinds[7], QLatin1StringView("fault-mix"),
            QT_TRANSLATE_NOOP("FaultText", "Another fault each time")},
};
static_assert(kindRows.size() == faultKinds.size());

struct StatusRow
{
    int status;
    const char *words;
};

constexpr std::array statusRows = {
    StatusRow{401, QT_TRANSLATE_NOOP("FaultText", "the session has ended")},
    StatusRow{403, QT_TRANSLATE_NOOP("FaultText", "not allowed")},
    StatusRow{409, QT_TRANSLATE_NOOP("FaultText", "the key was used for another change")},
    StatusRow{412, QT_TRANSLATE_NOOP("FaultText", "changed elsewhere meanwhile")},
    StatusRow{413, QT_TRANSLATE_NOOP("FaultText", "too large")},
    StatusRow{422, QT_TRANSLATE_NOOP("FaultText", "a value is not acceptable")},
    StatusRow{429, QT_TRANSLATE_NOOP("FaultText", "too many requests")},
    StatusRow{500, QT_TRANSLATE_NOOP("FaultText", "internal error")},
    StatusRow{503, QT_TRANSLATE_NOOP("FaultText", "not available now")},
};
static_assert(statusRows.size() == refusalStatuses.size());

/// A fault taken apart.
struct Parts
{
    const KindRow *kind = nullptr;
    std::optional<qulonglong> parameter;
    std::optional<qulonglong> retryAfter;
    std::optional<qulonglong> times;
    std::optional<qulonglong> percent;
    std::optional<qulonglong> seed;
};

std::optional<qulonglong> number(QStringView text)
{
    bool isNumber = false;
    const qulonglong value = text.toULongLong(&isNumber);
    return isNumber ? std::optional(value) : std::nullopt;
}

const KindRow *rowOf(QStringView kind)
{
    const auto *row =
        std::find_if(kindRows.begin(), kindRows.end(), [&](const KindRow &r) { return r.kind == kind; });
    return row == kindRows.end() ? nullptr : row;
}

bool addOption(Parts &parts, QStringView name, QStringView value)
{
    std::optional<qulonglong> *option = nullptr;
    if (name == QLatin1StringView("retry-after"))
        option = &parts.retryAfter;
    else if (name == QLatin1StringView("times"))
        option = &parts.times;
    else if (name == QLatin1StringView("percent"))
        option = &parts.percent;
    else if (name == QLatin1StringView("seed"))
        option = &parts.seed;
    else
        return false;
    *option = number(value);
    return option->has_value();
}

std::optional<Parts> takenApart(const QString &fault)
{
    const QList<QStringView> texts = QStringView(fault).split(QLatin1Char(','));
    const QStringView kind = texts.first();
    const qsizetype equals = kind.indexOf(QLatin1Char('='));
    Parts parts;
    parts.kind = rowOf(equals < 0 ? kind : kind.left(equals));
    if (equals >= 0)
        parts.parameter = number(kind.mid(equals + 1));
    if (!parts.kind || parts.parameter.has_value() != (parts.kind->withParameter != nullptr))
        return std::nullopt;
    for (qsizetype i = 1; i < texts.size(); ++i) {
        const qsizetype sign = texts[i].indexOf(QLatin1Char('='));
        if (sign < 0 || !addOption(parts, texts[i].left(sign), texts[i].mid(sign + 1)))
            return std::nullopt;
    }
    return parts;
}

QString shown(qulonglong number) { return QLocale().toString(number); }

QString effect(const Parts &parts)
{
    if (!parts.parameter)
        return FaultText::tr(parts.kind->words);
    const int status = static_cast<int>(*parts.parameter);
    const bool isStatus = parts.kind->kind == QLatin1StringView("status");
    QString words = FaultText::tr(parts.kind->withParameter)
                        .arg(!isStatus                           ? shown(*parts.parameter)
                             : status == 409 && parts.retryAfter ? FaultText::tr("409: still at work on it")
                                                                 : statusWords(status));
    if (parts.retryAfter)
        words += FaultText::tr(", retry after %1 s").arg(shown(*parts.retryAfter));
    return words;
}

} // namespace

QString faultEffect(const QString &fault)
{
    const std::optional<Parts> parts = takenApart(fault);
    return parts ? effect(*parts) : fault;
}

QString faultWords(const QString &fault)
{
    const std::optional<Parts> parts = takenApart(fault);
    if (!parts)
        return fault;
    QStringList words{effect(*parts)};
    if (parts->percent)
        words += FaultText::tr("%1 % of requests").arg(shown(*parts->percent));
    if (parts->times)
        words += *parts->times == 1 ? FaultText::tr("1 more time")
                                    : FaultText::tr("%1 more times").arg(shown(*parts->times));
    if (!parts->percent && !parts->times)
        words += FaultText::tr("every request");
    if (parts->seed)
        words += FaultText::tr("seed %1").arg(*parts->seed);
    return words.join(FaultText::tr(", "));
}

QString faultKindWords(QLatin1StringView kind)
{
    const KindRow *row = rowOf(QString(kind));
    return row ? FaultText::tr(row->words) : QString(kind);
}

QString statusWords(int status)
{
    const auto *row = std::find_if(statusRows.begin(), statusRows.end(),
                                   [&](const StatusRow &r) { return r.status == status; });
    return row == statusRows.end() ? QString::number(status)
                                   : FaultText::tr("%1: %2").arg(status).arg(FaultText::tr(row->words));
}

QLatin1StringView faultGlyph(const QString &fault)
{
    const QStringView kind = QStringView(fault).split(QLatin1Char(',')).first();
    const KindRow *row = rowOf(kind.split(QLatin1Char('=')).first());
    return row ? row->glyph : QLatin1StringView("faults");
}

} // namespace daybook
