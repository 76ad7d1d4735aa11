#pragma once

#include "sync/core/result.h"
#include "sync/server/service.h"

#include <QProcessEnvironment>
#include <QStringList>

namespace daybook::server {

/// What the operator asks for, put together from the command line, the environment and the configuration
/// file.
struct ServerOptions
{
    enum class Command {
        Serve,
        AddAccount,
        ChangePassword,
        RemoveAccount,
        AddWebhook,
        ListWebhooks,
        RemoveWebhook,
        Purge,
        Check,
        BeginEpoch,
        ShowHelp,
        ShowVersion
    };

    Command command = Command::ShowHelp;
    ServiceOptions service;
    QString listenHost = QStringLiteral("127.0.0.1"); ///< an IP address
    quint16 listenPort = 8640;
    QString tlsCertificate; ///< PEM files; both or none
    QString tlsKey;
    bool allowPlainHttp = false;
    QString trustedProxy;                         ///< IP address; empty: none
    QString logLevel = QStringLiteral("warning"); ///< as installJsonLogger() takes it
    QString username;                             ///< of `account`, and of `webhook add` if given
    QString displayName;                          ///< of `account add`
    bool isConfirmed = false;                     ///< of `account remove`: not asked for any more
    QString webhook; ///< of `webhook add`: the URL; of `webhook remove`: the number
};

/// Reads \p arguments (program name first), `DAYBOOK_SERVER_*` of \p environment and the file that `--config`
/// names; the first of the three that says something wins. Every error is a mistake in what was written.
Result<ServerOptions> parseServerOptions(const QStringList &arguments,
                                         const QProcessEnvironment &environment);

QString serverHelp();

} // namespace daybook::server
