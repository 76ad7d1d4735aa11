#pragma once

#include "app/cli/arguments.h"
#include "sync/client/auth/credentialstore.h"

#include <QObject>

#include <memory>

namespace daybook {

struct Account;
class Clock;
class ProfilePaths;
class Random;

/// One command that talks to a server: sign-up, sign-in, sign-out or sync. Runs in the event loop of the
/// program and ends with finished(), once.
class NetworkCommand : public QObject
{
    Q_OBJECT

public:
    static bool handles(const QString &command);
    /// What is referred to must outlive the command.
    static std::unique_ptr<NetworkCommand> create(const Arguments &arguments, const ProfilePaths &folder,
                                                  Clock &clock, Random &random);

    virtual void start() = 0;

Q_SIGNALS:
    void finished(daybook::ExitCode code);
};

/// Where the session of \p account is kept.
CredentialScope placeOf(const Account &account, const ProfilePaths &folder, bool fileAllowed = false);
Error notSignedIn();
/// What whoever is signed in can do about entries that belong to no account.
QString adviceAbout(qint64 localEntries);

} // namespace daybook
