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

QStringList sessionTable(const QList<AccountSummary> &accounts)
{
    QList<QStringList> rows = {{u"ID"_s, u"USERNAME"_s, u"SCOPE"_s, u"CREATED"_s, u"LAST-USED"_s, u"NAME"_s}};
    for (const AccountSummary &summary : accounts)
        for (const Credential &credential : summary.credentials)
            rows.append({credential.id, summary.account.username, accessScopeName(credential.scope),
                         timeText(credential.createdAt), timeText(credential.lastUsedAt), credential.name});
    return alignColumns(rows);
}

QStringList affectedTokenLines(const QList<Credential> &tokens)
{
    QStringList lines;
    for (const Credential &token : tokens) {
        const QString name = escapeControlCharacters(toSingleLine(token.name));
        if (token.scope == AccessScope::ReadOnly)
            lines.append(u"Revoked the read-only token '%1'."_s.arg(name));
        else
            lines.append(
                u"The add-only token '%1' is still valid. To revoke it, use \"session revoke %2\"."_s.arg(
                    name, token.id));
    }
    return lines;
}

} // namespace daybook::server
