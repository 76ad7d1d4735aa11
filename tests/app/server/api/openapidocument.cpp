#include "tests/app/server/api/openapidocument.h"

#include "sync/internal/protocol/problem.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QMap>
#include <QRegularExpression>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

constexpr QLatin1StringView httpMethods("get put post delete");

QString jsonTypeName(const QJsonValue &value)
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
    const QString type = jsonTypeName(value);
    const QJsonArray allowedTypes = types.isArray() ? types.toArray() : QJsonArray{types};
    return allowedTypes.contains(type) || (type == "integer"_L1 && allowedTypes.contains(u"number"_s));
}

} // namespace

OpenApiDocument::OpenApiDocument(const QByteArray &json) : m_document(QJsonDocument::fromJson(json).object())
{
}

QStringList OpenApiDocument::operations() const
{
    QStringList names;
    const QJsonObject paths = m_document["paths"_L1].toObject();
    for (const QString &path : paths.keys())
        for (const QString &method : paths[path].toObject().keys())
            if (httpMethods.contains(method))
                names.append(method.toUpper() + u' ' + path);
    return names;
}

QStringList OpenApiDocument::responses() const
{
    QStringList result;
    for (const QString &name : operations()) {
        const QJsonObject responses = operation(name)["responses"_L1].toObject();
        for (const QString &status : responses.keys()) {
            const QStringList codes =
                problemCodesIn(responses[status].toObject()["description"_L1].toString());
            for (const QString &code : codes)
                result.append(name + u' ' + status + u' ' + code);
            if (codes.isEmpty() && status != "default"_L1)
                result.append(name + u' ' + status);
        }
    }
    return result;
}

QStringList OpenApiDocument::commonCodes() const
{
    return problemCodesIn(
        m_document["components"_L1]["responses"_L1]["Anywhere"_L1]["description"_L1].toString());
}

QJsonObject OpenApiDocument::schema(const QString &name) const
{
    return m_document["components"_L1]["schemas"_L1][name].toObject();
}

QString OpenApiDocument::validateResponse(const QString &name, const ServerResponse &response) const
{
    const QString status = QString::number(response.status);
    const QString code =
        response.status < 400 ? QString() : QJsonDocument::fromJson(response.body)["code"_L1].toString();
    const QString label = (name + u' ' + status + u' ' + code).trimmed();
    if (!responses().contains(label) && !commonCodes().contains(code))
        return label + u" is not documented"_s;
    const QJsonObject responses = operation(name)["responses"_L1].toObject();
    const QJsonObject definition =
        resolved(responses[responses.contains(status) ? status : u"default"_s].toObject());
    const QJsonObject mediaTypes = definition["content"_L1].toObject();
    const QString type = QString::fromLatin1(response.contentType.split(';').first());
    if (type.isEmpty() ? !mediaTypes.isEmpty() : !mediaTypes.contains(type))
        return label + u": the content type is "_s + type;
    if (!type.endsWith("json"_L1))
        return {};
    const QString violation = validateValue(mediaTypes[type]["schema"_L1].toObject(),
                                            QJsonDocument::fromJson(response.body).object());
    return violation.isEmpty() ? violation : label + u": "_s + violation;
}

QString OpenApiDocument::validateWebhook(const QString &name,
                                         const QList<std::pair<QByteArray, QByteArray>> &headers,
                                         const QByteArray &body) const
{
    const QJsonValue request = m_document["webhooks"_L1][name]["post"_L1];
    QMap<QString, QRegularExpression> headerPatterns{
        {u"Content-Type"_s, QRegularExpression(u"^application/json$"_s)}};
    for (const QJsonValue &parameter : request["parameters"_L1].toArray())
        headerPatterns.insert(parameter["name"_L1].toString(),
                              QRegularExpression(parameter["schema"_L1]["pattern"_L1].toString()));
    if (headers.size() != headerPatterns.size())
        return u"the headers differ from the documented ones"_s;
    for (const auto &[header, value] : headers)
        if (!headerPatterns.value(QString::fromLatin1(header), QRegularExpression(u"$^"_s))
                 .match(QString::fromLatin1(value))
                 .hasMatch())
            return QString::fromLatin1(header + ": " + value);
    return validateValue(
        request["requestBody"_L1]["content"_L1]["application/json"_L1]["schema"_L1].toObject(),
        QJsonDocument::fromJson(body).object());
}

QString OpenApiDocument::validateValue(const QJsonObject &reference, const QJsonValue &value) const
{
    const QJsonObject schema = resolved(reference);
    if (schema.contains("type"_L1) && !isOfType(schema["type"_L1], value))
        return u"is of type "_s + jsonTypeName(value);
    if (schema.contains("enum"_L1) && !schema["enum"_L1].toArray().contains(value))
        return u"is not in the enum"_s;
    if (schema.contains("const"_L1) && schema["const"_L1] != value)
        return u"differs from the constant"_s;
    const QJsonArray alternatives = schema["anyOf"_L1].toArray();
    const auto matches = [&](const QJsonValue &alternative) {
        return validateValue(alternative.toObject(), value).isEmpty();
    };
    if (!alternatives.isEmpty() && std::none_of(alternatives.begin(), alternatives.end(), matches))
        return u"matches no alternative"_s;
    if (value.isObject() && schema.contains("properties"_L1))
        return validateObject(schema, value.toObject());
    for (const QJsonValue &item : value.toArray())
        if (const QString violation = validateValue(schema["items"_L1].toObject(), item);
            !violation.isEmpty())
            return u"item "_s + violation;
    return {};
}

QString OpenApiDocument::validateObject(const QJsonObject &schema, const QJsonObject &value) const
{
    for (const QJsonValue &name : schema["required"_L1].toArray())
        if (!value.contains(name.toString()))
            return name.toString() + u" is missing"_s;
    const QJsonObject properties = schema["properties"_L1].toObject();
    for (const QString &name : value.keys()) {
        if (!properties.contains(name))
            return name + u" is not documented"_s;
        if (const QString violation = validateValue(properties[name].toObject(), value[name]);
            !violation.isEmpty())
            return name + u' ' + violation;
    }
    return {};
}

QStringList OpenApiDocument::brokenReferences() const { return brokenReferences(m_document); }

QStringList OpenApiDocument::brokenReferences(const QJsonValue &value) const
{
    QStringList unresolvedReferences;
    const QJsonObject object = value.toObject();
    if (object.contains("$ref"_L1) && resolved(object).isEmpty())
        unresolvedReferences.append(object["$ref"_L1].toString());
    for (const QJsonValue &member : object)
        unresolvedReferences += brokenReferences(member);
    for (const QJsonValue &item : value.toArray())
        unresolvedReferences += brokenReferences(item);
    return unresolvedReferences;
}

QJsonObject OpenApiDocument::resolved(const QJsonObject &object) const
{
    if (!object.contains("$ref"_L1))
        return object;
    QJsonValue target = m_document;
    for (const QString &step : object["$ref"_L1].toString().split(u'/').mid(1))
        target = target[step];
    return target.toObject();
}

QJsonObject OpenApiDocument::operation(const QString &name) const
{
    const QString method = name.section(u' ', 0, 0).toLower();
    return m_document["paths"_L1][name.section(u' ', 1)][method].toObject();
}

QStringList problemCodesIn(const QString &text)
{
    static const QRegularExpression capitals(u"[A-Z]+(_[A-Z]+)*"_s);
    QStringList codes;
    for (auto match = capitals.globalMatch(text); match.hasNext();)
        if (const QString word = match.next().captured(); problemCodeFromName(word))
            codes.append(word);
    return codes;
}

} // namespace daybook::server
