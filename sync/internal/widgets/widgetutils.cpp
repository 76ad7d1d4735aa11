#include "sync/internal/widgets/widgetutils.h"

#include "sync/internal/widgets/elidedlabel.h"
#include "sync/internal/widgets/themedicon.h"

#include <QLabel>
#include <QMessageBox>
#include <QPushButton>
#include <QScrollArea>

namespace daybook {

using namespace Qt::StringLiterals;

QLabel *createWrappingLabel()
{
    auto *label = new QLabel;
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    return label;
}

QLabel *createElidedLabel(const QString &name, QPalette::ColorRole role)
{
    auto *label = new ElidedLabel;
    label->setObjectName(name);
    label->setTextFormat(Qt::PlainText);
    label->setForegroundRole(role);
    return label;
}

QPushButton *createIconButton(QLatin1StringView icon, const QString &text, const QString &toolTip)
{
    auto *button = new QPushButton(themedIcon(icon), text);
    button->setToolTip(toolTip);
    button->setAutoDefault(false);
    return button;
}

QScrollArea *createScrollArea(QWidget *contents)
{
    auto *area = new QScrollArea;
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setWidgetResizable(true);
    area->setWidget(contents);
    return area;
}

int pageMargin(const QWidget &page)
{
    constexpr int narrowWidthInLineHeights = 50;
    const bool isNarrow = page.width() < narrowWidthInLineHeights * page.fontMetrics().height();
    return isNarrow ? 12 : 24;
}

QString plainToolTip(const QString &text)
{
    if (!text.contains(u'<') && !text.contains(u'&'))
        return text;
    return u"<p style='white-space: pre-wrap'>%1</p>"_s.arg(text.toHtmlEscaped());
}

void disableRichText(QMessageBox &box)
{
    for (QLabel *label : box.findChildren<QLabel *>())
        label->setTextFormat(Qt::PlainText);
}

void assignMissingMnemonics(const QWidget &window)
{
    const QList<QLabel *> labels = window.findChildren<QLabel *>();
    QString usedTexts;
    for (const QAbstractButton *button : window.findChildren<QAbstractButton *>())
        usedTexts += button->text();
    for (const QLabel *label : labels) {
        if (label->buddy())
            usedTexts += label->text();
    }
    const auto isFree = [&usedTexts](QChar c) {
        return c.unicode() < 128 && c.isLetter() && !usedTexts.contains(u"&"_s + c, Qt::CaseInsensitive);
    };
    const QString alphabet = u"ABCDEFGHIJKLMNOPQRSTUVWXYZ"_s;
    for (QLabel *label : labels) {
        QString text = label->text();
        if (!label->buddy() || text.contains(u'&'))
            continue;
        if (const auto letter = std::find_if(text.cbegin(), text.cend(), isFree); letter != text.cend()) {
            text.insert(letter - text.cbegin(), u'&');
        } else if (const auto other = std::ranges::find_if(alphabet, isFree); other != alphabet.end()) {
            const qsizetype beforeColon = text.endsWith(u':') ? text.size() - 1 : text.size();
            text.insert(beforeColon, u"(&%1)"_s.arg(*other));
        }
        label->setText(text);
        usedTexts += text;
    }
}

} // namespace daybook
