#pragma once

#include "app/cli/console.h"
#include "app/cli/trackeroptions.h"
#include "app/profile/accountselector.h"
#include "models/entry/entrysource.h"
#include "models/io/importtypes.h"
#include "sync/core/credential.h"
#include "sync/inspection/fault.h"
#include "sync/record/conflict.h"
#include "sync/record/operation.h"

#include <QStringList>

namespace daybook {

struct CommandContext;

/// Runs one command. The caller prints a returned error and derives the exit status from it.
using CommandHandler = Result<ExitCode> (*)(const CommandContext &);

/// The validated command line. Each command reads only the members that its options set.
struct Arguments
{
    CommandHandler handler = nullptr; ///< null if the help or the version was requested
    QString dataFolder;               ///< empty for the default folder
    QString entryId;                  ///< a complete id, a prefix or a suffix
    QString path;                     ///< the file to import or export; "-" is standard input or output
    std::optional<QString> tracker;   ///< a name for TrackerList::resolve()
    bool all = false;

    // Options for: add, edit
    QStringList values;           ///< by field position; empty text keeps a value, and "-" removes it
    QStringList oldMeterReadings; ///< has the same form as `values`
    bool allowsLowerReading = false;
    std::optional<OffsetDateTime> recordedAt;
    bool isDateOnly = false; ///< `recordedAt` was given without a time, and is midnight
    std::optional<QString> note;
    QMap<QString, FieldValue> additionalFields; ///< by field name; an absent value clears the field

    // Options for: tracker
    TrackerOptions trackerOptions;
    QString otherTracker; ///< the new name, or the target of a merge

    // Options for: stats
    std::optional<PeriodUnit> bucketUnit;

    // Options for: settings
    std::optional<std::optional<Qt::DayOfWeek>> weekStart; ///< an empty inner value selects the system's day
    std::optional<int> dayStartHour;
    std::optional<QByteArray> timeZone;

    // Options for: list, retry, discard, resolve
    EntryFilter filter;
    EntryOrder order;
    bool reverse = false;
    std::optional<int> limit;
    KeptVersion keptVersion = KeptVersion::Remote;

    // Options for: sync
    QList<Fault> faults;
    int timeoutSeconds = 60;

    // Options for: queue, watch
    std::optional<OperationState> operationState;
    bool listsFinished = false;
    std::optional<int> watchSeconds;

    // Options for: sign-up, sign-in, sign-out, set-server, adopt, export
    AccountSelector account;
    QString displayName;
    QByteArray trustedFingerprint; ///< SHA-256 of the server certificate
    bool keepSessionInFile = false;
    bool allowPlainHttp = false;
    bool syncFirst = false;
    bool discard = false;
    bool removeData = false;
    bool forceRemoval = false;
    bool skipConfirmation = false;

    // Options for: device, token
    QString credential; ///< the id of a device, or the name or id of an API token
    AccessScope tokenScope = AccessScope::AddOnly;

    // Options for: verify
    bool remote = false;
    bool repair = false;

    // Options for: export
    QStringList exportedTrackers;     ///< names for findTracker()
    std::optional<QString> paperSize; ///< `a4` or `letter`
    bool omitsNotes = false;

    // Options for: import
    ImportRequest importRequest; ///< lacks the members that other commands share, such as `path`
    bool dryRun = false;
    bool addDuplicates = false;

    // Options for: restore, snapshots
    bool allowOtherAccount = false;
    bool updateSnapshots = false;
    bool restoreLost = false;
};

/// Parses a value of \p field. Fails with InvalidArgument.
///
/// Ignores the locale and rejects commas, so that a script has the same effect on every system.
Result<Decimal> parseValueArgument(const TrackerField &field, const QString &text);

/// Parses \p words, which exclude the program name. Fails with InvalidArgument.
///
/// Prints the help or the version if requested. If `--json` is present, switches \p console to JSON even if
/// parsing fails.
Result<Arguments> parseArguments(const QStringList &words, Console &console);

} // namespace daybook
