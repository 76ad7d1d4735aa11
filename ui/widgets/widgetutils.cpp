#include "ui/widgets/widgetutils.h"

#include "ui/presentation/themedicon.h"

#include <QLabel>
#include <QMessageBox>
#include <QPushButton>

namespace daybook {

QLabel *createWrappingLabel()
{
    auto *label = new QLabel;
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    return label;
}

QPushButton *createIconButton(QLatin1StringView icon, const QString &text, const QString &toolTip)
{
    auto *button = new QPushButton(themedIcon(icon), text);
    button->setToolTip(toolTip);
    button->setAutoDefault(false);
    return button;
}

QString plainToolTip(const QString &text)
{
    if (!text.contains(u'<') && !text.contains(u'&'))
        return text;
    return QStringLiteral("<p style='white-space: pre-wrap'>%1</p>").arg(text.toHtmlEscaped());
}

void disableRichText(QMessageBox &box)
{
    for (QLabel *label : box.findChildren<QLabel *>())
        label->setTextFormat(Qt::PlainText);
}

} // namespace daybook
