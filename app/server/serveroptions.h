#pragma once

#include "app/server/api/service.h"
#include "app/server/dailysnapshots.h"
#include "app/server/daybookendpoints.h"
#include "app/server/http/httpserver.h"
#include "models/entry/entry.h"

#include <DaybookSync/Result>

#include <QProcessEnvironment>
#include <QStringList>

namespace daybook::server {

/// Returns the default settings of the service, which serves entries, readings and phones.
inline ServiceOptions defaultServiceOptions()
{
    ServiceOptions options;
    options.schema = {{entryCollection()}};
    addDaybookEndpoints(options);
    return options;
}

/// The command and settings for one run of daybook-server.
struct ServerOptions
{
    enum class Command {
        Serve,
        Invite,
        PrintLink,
        AddAccount,
        ChangePassword,
        RemoveAccount,
        ListAccounts,
        SetQuota,
        DisableAccount,
        EnableAccount,
        ListSessions,
        RevokeSessions,
        AddWebhook,
        ListWebhooks,
        ResumeWebhook,
        RemoveWebhook,
        Purge,
        Check,
        Copy,
        BackUp,
        Restore,
        Distribute,
        BeginEpoch,
        ShowHelp,
        ShowVersion
    };

    Command command = Command::ShowHelp;
    ServiceOptions service = defaultServiceOptions();
    SnapshotOptions snapshots;
    HttpOptions http = {.port = 8640};
    std::optional<HttpOptions> adminHttp; ///< the listener for metrics and health checks, if any
    bool allowPlainHttp = false;
    bool isHome = false; ///< `http` then names the file with the lasting key and certificate
    QString logLevel = QStringLiteral("warning"); ///< see installJsonLogger()

    // Arguments of individual commands.
    QString username;
    QString displayName;
    std::chrono::seconds invitationLifetime = std::chrono::days(7);
    bool isConfirmed = false;         ///< `--yes`
    std::optional<qint64> quotaBytes; ///< see AccountService::setQuota()
    QString sessionId;
    bool isAllSelected = false; ///< `--all`
    QString webhook;            ///< the URL to add or the number to resume or remove
    QString backupPath;         ///< the file to write or restore
    QString copyTarget;         ///< SQLite file path or `postgresql://` URL
    QString helpText;           ///< for ShowHelp
};

/// Parses \p arguments, which start with the program name.
///
/// A setting that is not on the command line comes from its `DAYBOOK_SERVER_*` variable in \p environment,
/// or else from the configuration file. Fails with InvalidArgument and a message for the user.
Result<ServerOptions> parseServerOptions(const QStringList &arguments,
                                         const QProcessEnvironment &environment);

} // namespace daybook::server
