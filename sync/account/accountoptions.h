#pragma once

#include <QString>

#include <functional>

class QNetworkRequest;

namespace daybook {

/// Specifies how a Database obtains and keeps tokens, and how it connects to servers.
struct AccountOptions
{
    /// Selects the location of the session tokens if the system keychain is unavailable.
    enum class TokenFallback {
        Memory,      ///< the user must sign in again after a restart
        PrivateFile, ///< an unencrypted file that only the user can read
        None,        ///< the sign-in fails
    };

    TokenFallback tokenFallback = TokenFallback::Memory;
    /// Names the keychain service, and the folder of the token files in the user's configuration folder. The
    /// default is QCoreApplication::applicationName(). Changing the name signs the users out.
    QString applicationName = {};
    /// Separates the sessions of several databases. The default is the absolute path of the database, so a
    /// copy of the file has no session. Changing the scope signs the users out.
    QString sessionScope = {};
    /// The file of the keys and certificate authorities that the user trusts. The default is next to the
    /// database.
    QString certificatesPath = {};
    /// Called before each request, for example to add a header for a proxy or to set a QSslConfiguration. The
    /// library's own URL, headers and attributes take precedence. Runs in several threads at the same time.
    std::function<void(QNetworkRequest &)> prepareRequest = {};
    /// Selects the application's own sign-in instead of passwords: it calls Database::signInAs(), and
    /// responds to Database::tokenRequested(). The library then stores no tokens.
    bool usesOwnTokens = false;
};

} // namespace daybook
