#pragma once

#include <DaybookSync/Global>
#include <DaybookSync/Result>

#include <QString>

#include <optional>

namespace daybook {

/// The content of a link with which a computer joins a server. With a code from the server's operator, it
/// creates an account or resets a password. Without a code, it is not secret.
struct DAYBOOKSYNC_EXPORT Invitation
{
    QString server;        ///< see canonicalServerAddress()
    QString code = {};     ///< 32 lowercase hexadecimal digits, or empty; works once; never log it
    QString username = {}; ///< empty if the user chooses it
    QByteArray key = {}; ///< see ServerCertificate::fingerprint; empty if an authority vouches for the server

    bool isPasswordReset() const { return !code.isEmpty() && !username.isEmpty(); }
    /// Returns `SERVER/#invite=CODE`, `SERVER/#reset=USERNAME:CODE` or `SERVER/#user=USERNAME`, followed by
    /// `&key=HEX` if there is a key, or else `SERVER/#key=HEX`. Browsers do not send the fragment.
    QString link() const;
    /// Parses the last link() in \p text. Ignores the surrounding text, such as the content of a field into
    /// which the link was pasted. Returns no value if the link is incomplete, or has a key without HTTPS.
    static std::optional<Invitation> fromLink(const QString &text);
    /// Works like fromLink(), but also accepts the address of a server. Fails with InvalidArgument.
    static Result<Invitation> fromLinkOrAddress(const QString &text);
};

} // namespace daybook
