#include "app/cli/accountformat.h"

#include "app/cli/formatting.h"
#include "sync/internal/text.h"

namespace daybook {

using namespace Qt::StringLiterals;

QJsonObject toJson(const Credential &credential)
{
    QJsonObject object{{u"id"_s, credential.id},
                       {u"name"_s, credential.name},
                       {u"createdAt"_s, formatInstant(credential.createdAt)},
                       {u"lastUsedAt"_s, timeOrNull(credential.lastUsedAt)}};
    if (!credential.isApiToken())
        object[u"current"_s] = credential.isCurrent;
    if (credential.scope == AccessScope::Device)
        return object;
    const bool hasDevice = !credential.deviceId.isEmpty();
    object[u"scope"_s] = accessScopeName(credential.scope);
    object[u"deviceId"_s] = nonEmptyOrNull(credential.deviceId);
    object[u"deviceName"_s] = hasDevice ? QJsonValue(credential.deviceName) : QJsonValue();
    return object;
}

QString toLine(const Credential &credential)
{
    const auto toSeconds = [](Instant instant) {
        return formatInstant(std::chrono::floor<std::chrono::seconds>(instant));
    };
    QStringList parts = {credential.id};
    if (credential.isApiToken())
        parts += accessScopeName(credential.scope).leftJustified(4);
    const QString lastUse = credential.lastUsedAt ? toSeconds(*credential.lastUsedAt) : u"never"_s;
    parts << "created: "_L1 + toSeconds(credential.createdAt) << "last used: "_L1 + lastUse.leftJustified(20);
    parts += credential.name.isEmpty() ? u"(unnamed)"_s : credential.name;
    if (credential.isCurrent)
        parts += u"[this device]"_s;
    if (credential.scope == AccessScope::Phone)
        parts += u"[phone]"_s;
    if (!credential.deviceId.isEmpty()) {
        const QString device = credential.deviceName.isEmpty() ? credential.deviceId : credential.deviceName;
        parts += u"[created by %1]"_s.arg(device);
    }
    return toSingleLine(parts.join("  "_L1)) + u'\n';
}

QString toText(const SignedOutAccount &summary)
{
    const QString state = summary.isReplaced ? u"the account no longer exists"_s : u"signed out"_s;
    QString text =
        u"on this computer: %1 of %2 at %3 (%4), %5 unsynced\n  export without signing in: %6\n"_s.arg(
            formatEntryCount(summary.entryCount), toSingleLine(summary.account.username),
            summary.account.serverOrigin, state, QString::number(summary.unsyncedCount),
            toSingleLine(summary.exportCommand));
    if (!summary.transferCommand.isEmpty())
        text += u"  upload to the current account, if it replaces that account: %1\n"_s.arg(
            toSingleLine(summary.transferCommand));
    return text;
}

QString removalHint(const QString &command)
{
    return u"  remove from this computer, and lose any entries that the server does not have: %1\n"_s.arg(
        toSingleLine(command));
}

QString adoptionHint(qint64 localEntryCount, qint64 localRecordCount, bool hasReplacedEntries)
{
    if (hasReplacedEntries)
        return u"This computer has data of an earlier account with the same username, which may have "
               u"belonged to another user.\n"
               "Run 'daybook-cli adopt' to move any local entries into this account. It asks whether to include that data.\n"_s;
    if (localRecordCount == 0)
        return {};
    if (localEntryCount == 0)
        return u"Local trackers or settings are not in this account. Run 'daybook-cli adopt' to move them.\n"_s;
    if (localEntryCount == 1)
        return u"1 local entry is not in this account. Run 'daybook-cli adopt' to move it.\n"_s;
    return u"%1 local entries are not in this account. Run 'daybook-cli adopt' to move them.\n"_s.arg(
        localEntryCount);
}

} // namespace daybook
