#include "models/export/formats/paymentcolumns.h"

#include <QLocale>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace daybook {

std::optional<QString> transferColumnUnit(const QString &title)
{
    if (title == transferColumnName)
        return QString();
    if (!title.startsWith(transferColumnName + " ("_L1) || !title.endsWith(u')'))
        return {};
    return title.sliced(transferColumnName.size() + 2).chopped(1);
}

QString partsCell(const PaymentParts &parts)
{
    QStringList texts;
    for (const auto &[label, amount] : parts.asKeyValueRange())
        texts += label + u'=' + amount.toString();
    return texts.join(u" | "_s);
}

std::optional<PaymentParts> parsePartsCell(const QString &text)
{
    static const QRegularExpression part(uR"(\G(.{1,64}?)=(-?[\d.]+)(?: \| |\z))"_s);
    PaymentParts parts;
    qsizetype end = 0;
    for (const QRegularExpressionMatch &match : part.globalMatch(text)) {
        const auto amount = Decimal::fromUserText(match.captured(2), QLocale::c());
        if (!amount)
            return {};
        parts.insert(match.captured(1), *amount);
        end = match.capturedEnd();
    }
    return end == text.size() ? std::optional(parts) : std::nullopt;
}

} // namespace daybook
