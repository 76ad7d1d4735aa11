#include "sync/network/errorreason.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Longer plain text is likely a stack trace.
constexpr qsizetype maxPlainReasonBytes = 500;

/// Web frameworks also nest the explanation in an object, or list one for each invalid field.
QString reasonInJson(const QJsonValue &value)
{
    if (value.isArray()) {
        QStringList reasons;
        for (const QJsonArray elements = value.toArray(); const auto &element : elements)
            reasons.append(reasonInJson(element));
        reasons.removeAll(QString());
        return reasons.join(u"; "_s);
    }
    if (!value.isObject())
        return value.toString();
    for (const auto name : {"detail"_L1, "message"_L1, "msg"_L1, "error"_L1, "errors"_L1, "title"_L1})
        if (QString reason = reasonInJson(value[name]); !reason.isEmpty())
            return reason;
    return {};
}

QString reasonInBody(const QByteArray &body)
{
    if (body.startsWith('{') || body.startsWith('[') || body.startsWith('"')) {
        // QJsonDocument cannot parse a string at the top level.
        return reasonInJson(QJsonDocument::fromJson('[' + body + ']').array());
    }
    return body.size() <= maxPlainReasonBytes && body.isValidUtf8() ? QString::fromUtf8(body) : QString();
}

} // namespace

QString errorReason(const QByteArray &body)
{
    static const QRegularExpression markupOrControl(uR"(<[A-Za-z/!?]|\p{Cc})"_s);
    const QString reason = reasonInBody(body.trimmed()).simplified();
    return reason.contains(markupOrControl) ? QString() : reason;
}

} // namespace daybook
