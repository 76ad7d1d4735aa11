#include "tests/sync/server/api/openapidocument.h"

#include "sync/protocol/problem.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QMap>
#include <QRegularExpression>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView methods("get put post delete");

QString typeOf(const QJsonValue &value)
{
    switch (value.type()) {
    case QJsonValue::Null: return u"null"_s;
    case QJsonValue::Bool: return u"boolean"_s;
    case QJsonValue::Double:
        return value.toDouble() == double(value.toInteger()) ? u"integer"_s : u"number"_s;
    case QJsonValue::String: return u"string"_s;
    case QJsonValue::Array: return u"array"_s;
    case QJsonValue::Object: return u"object"_s;
    case QJsonValue::Undefined: break;
    }
    return u"undefined"_s;
}

bool isOfType(const QJsonValue &types, const QJsonValue &value)
{
    const QString type = typeOf(value);
    const QJsonArray allowed = types.isArray() ? types.toArray() : QJsonArray{types};
    return allowed.contains(type) || (type == "integer"_L1 && allowed.contains(u"number"_s));
}

} // namespace

ApiDescription::ApiDescription(const QByteArray &json) : m_document(QJsonDocument::fromJson(json).object()) {}

QStringList ApiDescription::operations() const
{
    QStringList names;
    const QJsonObject paths = m_document["paths"_L1].toObject();
    for (const QString &path : paths.keys())
        for (const QString &method : paths[path].toObject().keys())
            if (methods.contains(method))
                names.append(method.toUpper() + u' ' + path);
    return names;
}

QStringList ApiDescription::replies() const
{
    QStringList all;
    for (const QString &name : operations()) {
        const QJsonObject responses = operation(name)["responses"_L1].toObject();
        for (const QString &status : responses.keys()) {
            const QStringList codes = codesIn(responses[status].toObject()["description"_L1].toString());
            for (const QString &code : codes)
                all.append(name + u' ' + status + u' ' + code);
            if (codes.isEmpty() && status != "default"_L1)
                all.append(name + u' ' + status);
        }
    }
    return all;
}

QStringList ApiDescription::codesAnywhere() const
{
    return codesIn(m_document["components"_L1]["responses"_L1]["Anywhere"_L1]["description"_L1].toString());
}

QJsonObject ApiDescription::schema(const QString &name) const
{
    return m_document["components"_L1]["schemas"_L1][name].toObject();
}

QString ApiDescription::fault(const QString &name, const ServerReply &reply) const
{
    const QString status = QString::number(reply.status);
    const QString code =
        QJsonDocument::fromJson(reply.body).object()["code"_L1].toString(); // only problems have one
    const QString full = (name + u' ' + status + u' ' + code).trimmed();
    if (!replies().contains(full) && !codesAnywhere().contains(code))
        return full + u" is not described"_s;
    const QJsonObject responses = operation(name)["responses"_L1].toObject();
    const QJsonObject response =
        resolved(responses[responses.contains(status) ? status : u"default"_s].toObject());
    const QJsonObject contents = response["content"_L1].toObject();
    const QString type = QString::fromLatin1(reply.contentType.split(';').first());
    if (contents.keys() != (type.isEmpty() ? QStringList() : QStringList(type)))
        return full + u": the content type is "_s + type;
    if (!type.endsWith("json"_L1))
        return {};
    const QString wrong =
        fault(contents[type]["schema"_L1].toObject(), QJsonDocument::fromJson(reply.body).object());
    return wrong.isEmpty() ? wrong : full + u": "_s + wrong;
}

QString ApiDescription::faultOfWebhook(const QString &name,
                                       const QList<std::pair<QByteArray, QByteArray>> &headers,
                                       const QByteArray &body) const
{
    const QJsonValue request = m_document["webhooks"_L1][name]["post"_L1];
    QMap<QString, QRegularExpression> described{
        {u"Content-Type"_s, QRegularExpression(u"^application/json$"_s)}};
    for (const QJsonValue &parameter : request["parameters"_L1].toArray())
        described.insert(parameter["name"_L1].toString(),
                         QRegularExpression(parameter["schema"_L1]["pattern"_L1].toString()));
    if (headers.size() != described.size())
        return u"it has other headers"_s;
    for (const auto &[header, value] : headers)
        if (!described.value(QString::fromLatin1(header), QRegularExpression(u"$^"_s))
                 .match(QString::fromLatin1(value))
                 .hasMatch())
            return QString::fromLatin1(header + ": " + value);
    return fault(request["requestBody"_L1]["content"_L1]["application/json"_L1]["schema"_L1].toObject(),
                 QJsonDocument::fromJson(body).object());
}

QString ApiDescription::fault(const QJsonObject &reference, const QJsonValue &value) const
{
    const QJsonObject schema = resolved(reference);
    if (schema.contains("type"_L1) && !isOfType(schema["type"_L1], value))
        return u"is of type "_s + typeOf(value);
    if (schema.contains("enum"_L1) && !schema["enum"_L1].toArray().contains(value))
        return u"is none of the known ones"_s;
    if (schema.contains("const"_L1) && schema["const"_L1] != value)
        return u"is not the only one there is"_s;
    if (value.isObject() && schema.contains("properties"_L1))
        return faultOfObject(schema, value.toObject());
    for (const QJsonValue &item : value.toArray())
        if (const QString wrong = fault(schema["items"_L1].toObject(), item); !wrong.isEmpty())
            return u"item "_s + wrong;
    return {};
}

QString ApiDescription::faultOfObject(const QJsonObject &schema, const QJsonObject &value) const
{
    for (const QJsonValue &name : schema["required"_L1].toArray())
        if (!value.contains(name.toString()))
            return name.toString() + u" is missing"_s;
    const QJsonObject properties = schema["properties"_L1].toObject();
    for (const QString &name : value.keys()) {
        if (!properties.contains(name))
            return name + u" is not described"_s;
        if (const QString wrong = fault(properties[name].toObject(), value[name]); !wrong.isEmpty())
            return name + u' ' + wrong;
    }
    return {};
}

QStringList ApiDescription::brokenReferences() const { return brokenReferences(m_document); }

QStringList ApiDescription::brokenReferences(const QJsonValue &value) const
{
    QStringList broken;
    const QJsonObject object = value.toObject();
    if (object.contains("$ref"_L1) && resolved(object).isEmpty())
        broken.append(object["$ref"_L1].toString());
    for (const QJsonValue &member : object)
        broken += brokenReferences(member);
    for (const QJsonValue &item : value.toArray())
        broken += brokenReferences(item);
    return broken;
}

QJsonObject ApiDescription::resolved(const QJsonObject &object) const
{
    if (!object.contains("$ref"_L1))
        return object;
    QJsonValue target = m_document;
    for (const QString &step : object["$ref"_L1].toString().split(u'/').mid(1))
        target = target[step];
    return target.toObject();
}

QJsonObject ApiDescription::operation(const QString &name) const
{
    const QString method = name.section(u' ', 0, 0).toLower();
    return m_document["paths"_L1][name.section(u' ', 1)][method].toObject();
}

QStringList codesIn(const QString &text)
{
    static const QRegularExpression capitals(u"[A-Z]+(_[A-Z]+)*"_s);
    QStringList codes;
    for (auto match = capitals.globalMatch(text); match.hasNext();)
        if (const QString word = match.next().captured(); problemCodeFromName(word))
            codes.append(word);
    return codes;
}

} // namespace daybook
