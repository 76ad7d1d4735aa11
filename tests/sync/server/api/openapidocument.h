#pragma once

#include "sync/server/common/request.h"

#include <QJsonObject>
#include <QStringList>

namespace daybook {

/// openapi.json, to be held against what the server does.
class ApiDescription
{
public:
    explicit ApiDescription(const QByteArray &json);

    /// `GET /livez`, and so on.
    QStringList operations() const;
    /// `POST /v1/accounts 409 USERNAME_TAKEN`, and so on; those that any request may get are left out.
    QStringList replies() const;
    /// The codes that any request may get.
    QStringList codesAnywhere() const;

    QJsonObject schema(const QString &name) const;
    /// What of \p reply, which came to \p operation, is not as described; empty where all is.
    QString fault(const QString &operation, const ServerReply &reply) const;
    /// The same of a request that the server sends.
    QString faultOfWebhook(const QString &name, const QList<std::pair<QByteArray, QByteArray>> &headers,
                           const QByteArray &body) const;
    /// What of \p value is not as \p schema says; a member that it does not name is a fault too.
    QString fault(const QJsonObject &schema, const QJsonValue &value) const;
    /// The references that lead nowhere.
    QStringList brokenReferences() const;

private:
    QJsonObject resolved(const QJsonObject &object) const;
    QJsonObject operation(const QString &name) const;
    QString faultOfObject(const QJsonObject &schema, const QJsonObject &value) const;
    QStringList brokenReferences(const QJsonValue &value) const;

    QJsonObject m_document;
};

/// The problem codes that a description names.
QStringList codesIn(const QString &text);

} // namespace daybook
