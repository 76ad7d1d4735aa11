#pragma once

#include <DaybookSync/Global>

#include <QString>

#include <optional>

namespace daybook {

/// A single-use code from the server's operator, which creates an account or resets a password.
struct DAYBOOKSYNC_MANAGEMENT_EXPORT Invitation
{
    QString server;        ///< see canonicalServerAddress()
    QString code;          ///< 32 lowercase hexadecimal digits; never log it
    QString username = {}; ///< set only for a password reset

    bool isPasswordReset() const { return !username.isEmpty(); }
    /// Returns `SERVER/#invite=CODE` or `SERVER/#reset=USERNAME:CODE`. Browsers do not send the fragment.
    QString link() const;
    /// Parses the last link() in \p text. Ignores the surrounding text, such as the content of a field into
    /// which the link was pasted.
    static std::optional<Invitation> fromLink(const QString &text);
};

} // namespace daybook
