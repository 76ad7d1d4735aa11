#include "app/server/accounttables.h"

#include "sync/internal/text.h"

#include <QDateTime>
#include <QLocale>

namespace daybook::server {

using namespace Qt::StringLiterals;

namespace {

QString timeText(std::optional<Instant> time)
{
    return time ? toUtcDateTime(*time).toString(Qt::ISODate) : u"-"_s;
}

QString sizeText(qint64 bytes)
{
    if (bytes < 1000)
        return u"%1B"_s.arg(bytes);
    return QLocale::c().formattedDataSize(bytes, 1, QLocale::DataSizeSIFormat).remove(u' ');
}

QString quotaText(std::optional<qint64> bytes)
{
    if (!bytes)
        return u"default"_s;
    return *bytes > 0 ? sizeText(*bytes) : u"none"_s;
}

QString cellText(const QString &text) { return text.isEmpty() ? u"-"_s : text; }

/// The names of a CredentialKind.
struct KindNames
{
    QString cell; ///< in the column KIND
    QString noun; ///< in a sentence
};

KindNames namesOf(CredentialKind kind)
{
    switch (kind) {
    case CredentialKind::Device: return {u"device"_s, u"device"_s};
    case CredentialKind::Phone: return {u"phone"_s, u"phone"_s};
    case CredentialKind::ReadOnlyToken: return {u"read"_s, u"read-only token"_s};
    case CredentialKind::AddOnlyToken: return {u"add"_s, u"add-only token"_s};
    case CredentialKind::PairingLink: return {u"pairing"_s, u"pairing link"_s};
    case CredentialKind::ResetLink: return {u"reset"_s, u"reset link"_s};
    case CredentialKind::Invitation: return {u"invitation"_s, u"invitation"_s};
    }
    return {};
}

/// Returns the kind of \p credential, followed by its name or, without one, its ID.
QString describeCredential(const StoredCredential &credential)
{
    const QString noun = namesOf(credential.kind).noun;
    if (credential.name.isEmpty())
        return noun + u' ' + credential.id;
    return u"%1 '%2'"_s.arg(noun, escapeControlCharacters(toSingleLine(credential.name)));
}

/// Aligns the cells of \p rows in columns. Escapes control characters, because users choose the names.
QStringList alignColumns(QList<QStringList> rows)
{
    QList<qsizetype> widths(rows.first().size());
    for (QStringList &row : rows) {
        for (qsizetype column = 0; column < row.size(); ++column) {
            row[column] = escapeControlCharacters(toSingleLine(row[column]));
            widths[column] = std::max(widths[column], row[column].size());
        }
    }
    QStringList lines;
    for (QStringList &row : rows) {
        for (qsizetype column = 0; column < row.size(); ++column)
            row[column] = row[column].leftJustified(widths[column]);
        lines.append(row.join("  "_L1).trimmed());
    }
    return lines;
}

} // namespace

QStringList accountTable(const QList<AccountSummary> &accounts)
{
    QList<QStringList> rows = {{u"USERNAME"_s, u"STATUS"_s, u"DEVICES"_s, u"TOKENS"_s, u"CREATED"_s,
                                u"LAST-USED"_s, u"USAGE"_s, u"QUOTA"_s, u"NAME"_s}};
    for (const AccountSummary &summary : accounts) {
        const QList<Credential> &credentials = summary.credentials;
        const auto devices = std::ranges::count(credentials, false, &Credential::isApiToken);
        const QString state = summary.isDisabled ? u"disabled"_s : u"enabled"_s;
        const QString size = summary.storedBytes ? sizeText(*summary.storedBytes) : u"-"_s;
        rows.append({summary.account.username, state, QString::number(devices),
                     QString::number(credentials.size() - devices), timeText(summary.createdAt),
                     timeText(credentials.value(0).lastUsedAt), size, quotaText(summary.quotaBytes),
                     summary.account.displayName});
    }
    return alignColumns(rows);
}

QStringList credentialTable(const QList<StoredCredential> &credentials)
{
    QList<QStringList> rows = {{u"ID"_s, u"USERNAME"_s, u"KIND"_s, u"CREATED"_s, u"CREATED-BY"_s,
                                u"LAST-USED"_s, u"EXPIRES"_s, u"NAME"_s}};
    for (const StoredCredential &credential : credentials)
        rows.append({credential.id, cellText(credential.username), namesOf(credential.kind).cell,
                     timeText(credential.createdAt), cellText(credential.deviceId),
                     timeText(credential.lastUsedAt), timeText(credential.expiresAt), credential.name});
    return alignColumns(rows);
}

QStringList revocationLines(const RevocationReport &report)
{
    QStringList lines;
    for (const StoredCredential &credential : report.revoked) {
        lines += u"Revoked the %1."_s.arg(describeCredential(credential));
        if (credential.kind == CredentialKind::Phone)
            lines.last() += " It keeps its unsent entries, and can be added again."_L1;
    }
    for (const StoredCredential &credential : report.exposed)
        lines += u"The %1 is still valid. To revoke it, use \"session revoke %2\"."_s.arg(
            describeCredential(credential), credential.id);
    return lines;
}

QStringList restoreLines(const RestoreReport &report)
{
    QStringList lines;
    if (!report.replacedPath.isEmpty())
        lines += u"The replaced database is now %1."_s.arg(report.replacedPath);
    lines += report.laterChanges.value_or(QStringList(
        u"The previous database is gone or unreadable. Sensor readings that no device has downloaded may be "
        "lost, and old passwords may be valid again. Repeat any later password changes, and check "
        "\"account list\" for accounts that should be disabled or removed."_s));
    if (report.erasedAccountCount > 0)
        lines += u"Accounts that were deleted after the backup, and stay deleted: %1"_s.arg(
            report.erasedAccountCount);
    lines +=
        u"All devices and phones were signed out, and keep their unsent changes. All read-only tokens and "
        "unused links were revoked."_s;
    if (!report.access.addOnlyTokens.isEmpty())
        lines << u"These add-only tokens are still valid. To revoke one, use \"session revoke ID\"."_s
              << credentialTable(report.access.addOnlyTokens);
    if (!report.access.webhooks.isEmpty())
        lines << u"The webhooks are paused, and keep their events. Use \"webhook resume NUMBER\" or "
                 "\"webhook remove NUMBER\" for each."_s
              << report.access.webhooks;
    return lines;
}

} // namespace daybook::server
