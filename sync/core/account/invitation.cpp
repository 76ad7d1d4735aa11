#include "sync/core/account/invitation.h"

#include "sync/core/account/serveraddress.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace daybook {

using namespace Qt::StringLiterals;

QString Invitation::link() const
{
    const QString encodedName = QString::fromLatin1(QUrl::toPercentEncoding(username));
    QStringList parts;
    if (isPasswordReset())
        parts += u"reset=%1:%2"_s.arg(encodedName, code);
    else if (!code.isEmpty())
        parts += "invite="_L1 + code;
    else if (!username.isEmpty())
        parts += "user="_L1 + encodedName;
    if (!key.isEmpty())
        parts += "key="_L1 + QString::fromLatin1(key.toHex());
    return server + "/#"_L1 + parts.join(u'&');
}

std::optional<Invitation> Invitation::fromLink(const QString &text)
{
    // The possessive quantifiers and the lookahead reject a link that ends within its key.
    static const QRegularExpression pattern(uR"((?sx) \A.* (?<server>https?://[^\s\#]+) \#
            (?: invite=(?<code>[0-9a-f]{32})
              | reset=(?<name>[^\s:]+):(?<resetCode>[0-9a-f]{32})
              | user=(?<user>[\w%.~-]++)
              | (?=key=[0-9a-f]{64}) )
            (?: &?key=(?<key>[0-9a-f]{64}) )?+ (?!&))"_s);
    const QRegularExpressionMatch match = pattern.match(text);
    const QString encodedName = match.captured(u"name") + match.captured(u"user");
    const Invitation invitation{.server = canonicalServerAddress(match.captured(u"server")),
                                .code = match.captured(u"code") + match.captured(u"resetCode"),
                                .username = QUrl::fromPercentEncoding(encodedName.toUtf8()),
                                .key = QByteArray::fromHex(match.captured(u"key").toLatin1())};
    if (invitation.server.isEmpty() ||
        (!invitation.key.isEmpty() && !invitation.server.startsWith("https:"_L1)))
        return std::nullopt;
    return invitation;
}

Result<Invitation> Invitation::fromLinkOrAddress(const QString &text)
{
    if (const auto invitation = fromLink(text))
        return *invitation;
    if (const QString address = canonicalServerAddress(text); !address.isEmpty())
        return Invitation{address};
    if (text.contains(u'#'))
        return Error{ErrorKind::InvalidArgument,
                     QCoreApplication::translate("Error", "the link is incomplete; copy all of it")};
    return Error{
        ErrorKind::InvalidArgument,
        QCoreApplication::translate("Error", "the server must be a URL such as https://example.org")};
}

} // namespace daybook
