#pragma once

#include <QString>

namespace daybook {

/// The names of the protocol rules whose violation a client can detect. See resources/docs/core-protocol.md.
namespace rule {
inline constexpr QLatin1StringView protocolHeader{"protocol-header"};
inline constexpr QLatin1StringView accountIsolation{"account-isolation"};
inline constexpr QLatin1StringView recordResponse{"record-response"};
inline constexpr QLatin1StringView versions{"versions"};
inline constexpr QLatin1StringView errorFormat{"error-format"};
inline constexpr QLatin1StringView existingId{"existing-id"};
inline constexpr QLatin1StringView staleVersion{"stale-version"};
inline constexpr QLatin1StringView cancellation{"cancellation"};
inline constexpr QLatin1StringView feedPage{"feed-page"};
inline constexpr QLatin1StringView feedOrder{"feed-order"};
} // namespace rule

/// Describes how a response violates the protocol.
struct RuleViolation
{
    QLatin1StringView rule;
    QString reason; ///< an untranslated clause without user data, such as `the ETag is missing`

    /// Returns the error detail for a response with the HTTP status \p status.
    QString toText(int status) const
    {
        return QStringLiteral("HTTP %1 violates the rule \"%2\": %3")
            .arg(QString::number(status), rule, reason);
    }
};

} // namespace daybook
