#pragma once

#include "models/entry/signedoutaccount.h"

#include <DaybookSync/Credential>

#include <QJsonObject>

// Formats accounts and their credentials. Scripts depend on the JSON keys. Each text ends with a line feed.

namespace daybook {

QJsonObject toJson(const Credential &credential);
QString toLine(const Credential &credential);

/// Describes the entries of a signed-out account, and the commands that give access to them.
QString toText(const SignedOutAccount &summary);
/// Returns a line that offers the \p command from removalCommandLine() and names its consequence.
QString removalHint(const QString &command);
/// Returns a line that suggests the `adopt` command, or an empty string if there are no local records.
QString adoptionHint(qint64 localEntryCount, qint64 localRecordCount, bool hasReplacedEntries);

} // namespace daybook
