#pragma once

#include "app/profile/accountselector.h"
#include "models/entry/entry.h"
#include "models/entry/entrysource.h"
#include "models/io/importtypes.h"
#include "sync/client/network/faultinjection.h"

#include <QStringList>

namespace daybook {

/// How the program ends. Part of what scripts rely on: documented in `--help`, never renumbered.
enum class ExitCode {
    Success = 0,
    Failed = 1,         ///< it could not be done; standard error says why
    Usage = 2,          ///< the command line makes no sense
    StillWaiting = 3,   ///< sync: something is not on the server yet
    NeedsAttention = 4, ///< sync: something was refused or is in conflict; import: rows cannot be read
    SignInNeeded = 5,   ///< no session, or it ended
    Damaged = 6,        ///< the store is damaged, or breaks an invariant
};

/// The command line, read and checked.
struct Arguments
{
    QString command;
    QStringList operands; ///< value or entry id
    QString dataFolder;   ///< empty for the user's own
    bool json = false;

    AccountSelector account;
    QString displayName;
    bool keepSessionInFile = false;
    QByteArray trustedFingerprint; ///< of the server's certificate, where the system does not trust it

    bool syncFirst = false;
    QString exportPath;       ///< empty for nowhere
    bool discard = false;     ///< what is unsynced, once it is written there
    bool isConfirmed = false; ///< that it is to go without having been written anywhere

    QString keep; ///< of `resolve`: mine, theirs or both

    std::optional<Decimal> value;
    std::optional<OffsetDateTime> recordedAt;
    std::optional<QString> category;
    std::optional<QString> note;

    ImportRequest import;

    EntryFilter filter;
    int limit = 50;
    QList<Fault> faults;
    Milliseconds timeout = std::chrono::seconds(60);
};

/// Reads the command line. `--help` and `--version` are answered here and end the process with 0.
Result<Arguments> readArguments(const QStringList &cliCommandLine);

} // namespace daybook
