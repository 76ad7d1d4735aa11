#pragma once

#include "app/server/common/request.h"

#include <QJsonObject>
#include <QStringList>

namespace daybook::server {

/// Validates requests and responses against openapi.json.
class OpenApiDocument
{
public:
    explicit OpenApiDocument(const QByteArray &json);

    /// Returns the documented operations, such as `GET /livez`.
    QStringList operations() const;
    /// Returns the documented responses, such as `POST /v1/accounts 409 USERNAME_TAKEN`, except
    /// commonCodes().
    QStringList responses() const;
    /// Returns the problem codes that any operation can return.
    QStringList commonCodes() const;

    /// Returns the definition of the operation \p name, such as `GET /livez`.
    QJsonObject operation(const QString &name) const;
    /// Returns the target of the `$ref` in \p object, or \p object if it is not a reference.
    QJsonObject resolved(const QJsonObject &object) const;
    QJsonObject schema(const QString &name) const;
    /// Returns how \p response to \p operation violates the document, or an empty string.
    QString validateResponse(const QString &operation, const ServerResponse &response) const;
    /// Returns how a webhook request violates the document, or an empty string.
    QString validateWebhook(const QString &name, const QList<std::pair<QByteArray, QByteArray>> &headers,
                            const QByteArray &body) const;
    /// Returns how \p value violates \p schema, or an empty string. Undocumented members are violations.
    QString validateValue(const QJsonObject &schema, const QJsonValue &value) const;
    /// Returns the `$ref` targets that do not exist.
    QStringList brokenReferences() const;

private:
    QString validateObject(const QJsonObject &schema, const QJsonObject &value) const;
    QStringList brokenReferences(const QJsonValue &value) const;

    QJsonObject m_document;
};

/// Returns the problem codes mentioned in \p text.
QStringList problemCodesIn(const QString &text);

} // namespace daybook::server
