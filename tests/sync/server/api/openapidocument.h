#pragma once

#include "sync/server/common/request.h"

#include <QJsonObject>
#include <QStringList>

namespace daybook::server {

/// openapi.json, to be held against what the server does.
class OpenApiDocument
{
public:
    explicit OpenApiDocument(const QByteArray &json);

    /// `GET /livez`, and so on.
    QStringList operations() const;
    /// `POST /v1/accounts 409 USERNAME_TAKEN`, and so on; those that any request may get are left out.
    QStringList responses() const;
    /// The codes that any request may get.
    QStringList commonCodes() const;

    QJsonObject schema(const QString &name) const;
    /// What of \p reply, which came to \p operation, is not as described; empty where all is.
    QString validateResponse(const QString &operation, const ServerResponse &response) const;
    /// The same of a request that the server sends.
    QString validateWebhook(const QString &name, const QList<std::pair<QByteArray, QByteArray>> &headers,
                            const QByteArray &body) const;
    /// What of \p value is not as \p schema says; a member that it does not name is a fault too.
    QString validateValue(const QJsonObject &schema, const QJsonValue &value) const;
    /// The references that lead nowhere.
    QStringList brokenReferences() const;

private:
    QJsonObject resolved(const QJsonObject &object) const;
    QJsonObject operation(const QString &name) const;
    QString validateObject(const QJsonObject &schema, const QJsonObject &value) const;
    QStringList brokenReferences(const QJsonValue &value) const;

    QJsonObject m_document;
};

/// The problem codes that a description names.
QStringList problemCodesIn(const QString &text);

} // namespace daybook::server
