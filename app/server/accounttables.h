#pragma once

#include "app/server/auth/accountservice.h"
#include "app/server/backup.h"

#include <QStringList>

namespace daybook::server {

/// Returns the lines that `account list` prints: a heading and one line per account. Times are in UTC.
QStringList accountTable(const QList<AccountSummary> &accounts);
/// Returns the lines that `session list` prints: a heading and one line per credential.
QStringList credentialTable(const QList<StoredCredential> &credentials);
/// Returns one line for each credential in \p report.
QStringList revocationLines(const RevocationReport &report);
/// Returns the lines that `restore` and `restored` print after their first line.
QStringList restoreLines(const RestoreReport &report);

} // namespace daybook::server
