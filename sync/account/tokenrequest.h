#pragma once

#include <DaybookSync/Global>

#include <QMetaType>
#include <QString>

#include <memory>

namespace daybook {

/// Asks the application for an access token; see Database::tokenRequested().
///
/// Keep a copy until the application's sign-in has a result, and then call one of the three functions, in any
/// thread. Only the first call counts. A request without a response within a minute counts as failed.
class DAYBOOKSYNC_EXPORT TokenRequest
{
    Q_GADGET
    Q_PROPERTY(QString accountId READ accountId CONSTANT)
    Q_PROPERTY(QString rejectedToken READ rejectedToken CONSTANT)

public:
    TokenRequest() = default; ///< Creates a request that ignores its response.

    QString accountId() const { return m_accountId; } ///< the argument of Database::signInAs()
    /// Returns the token that the server has rejected, or an empty string if a cached token is acceptable.
    QString rejectedToken() const { return m_rejectedToken; }

    /// Provides the bearer \p token. It is kept in memory until the server rejects it.
    Q_INVOKABLE void provide(const QString &token) const;
    /// Reports a temporary failure, such as a missing network. \p reason becomes Database::syncError(), and
    /// the library asks again after a backoff.
    Q_INVOKABLE void fail(const QString &reason) const;
    /// Reports that the user must sign in again. Database::needsSignIn() is true until Database::signInAs().
    Q_INVOKABLE void requireSignIn() const;

private:
    friend class OwnTokens;
    struct Response;

    QString m_accountId;
    QString m_rejectedToken;
    std::shared_ptr<Response> m_response;
};

} // namespace daybook
