#pragma once

#include "app/server/auth/accountservice.h"

#include <QStringList>

namespace daybook::server {

/// Returns the lines that `account list` prints: a heading and one line per account. Times are in UTC.
QStringList accountTable(const QList<AccountSummary> &accounts);
/// Returns the lines that `session list` prints: a heading and one line per device or API token.
QStringList sessionTable(const QList<AccountSummary> &accounts);
/// Returns one line for each of the \p tokens that a sign-out or a password reset has affected.
QStringList affectedTokenLines(const QList<Credential> &tokens);

} // namespace daybook::server
