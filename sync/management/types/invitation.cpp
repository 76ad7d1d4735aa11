#include "sync/management/types/invitation.h"

#include "sync/core/account/serveraddress.h"

#include <QRegularExpression>

namespace daybook {

using namespace Qt::StringLiterals;

QString Invitation::link() const
{
    if (!isPasswordReset())
        return u"%1/#invite=%2"_s.arg(server, code);
    return u"%1/#reset=%2:%3"_s.arg(server, QString::fromLatin1(QUrl::toPercentEncoding(username)), code);
}

std::optional<Invitation> Invitation::fromLink(const QString &text)
{
    static const QRegularExpression pattern(
        uR"((?s)\A.*(https?://[^\s#]+)#(?:invite=|reset=([^\s:]+):)([0-9a-f]{32}))"_s);
    const QRegularExpressionMatch match = pattern.match(text);
    const QString address = canonicalServerAddress(match.captured(1));
    if (address.isEmpty())
        return std::nullopt;
    return Invitation{address, match.captured(3), QUrl::fromPercentEncoding(match.captured(2).toUtf8())};
}

} // namespace daybook
