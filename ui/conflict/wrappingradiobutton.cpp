#include "ui/conflict/wrappingradiobutton.h"

#include <QStyleOptionButton>
#include <QStylePainter>
#include <QTextLayout>
#include <QtMath>

namespace daybook {

namespace {

/// How much of the palette's highlight shows through where a choice is made.
constexpr int chosenTint = 28;

} // namespace

TextChoice::TextChoice(QWidget *parent) : QRadioButton(parent)
{
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Minimum, QSizePolicy::RadioButton);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

void TextChoice::setWords(const QString &words, const QString &name)
{
    setAccessibleName(name);
    if (words == m_words)
        return;
    m_words = words;
    updateGeometry();
    update();
}

/// What stands before the text: room, the circle, and what the style has between the two.
int TextChoice::indent() const
{
    return room() + style()->pixelMetric(QStyle::PM_ExclusiveIndicatorWidth, nullptr, this) +
           style()->pixelMetric(QStyle::PM_RadioButtonLabelSpacing, nullptr, this);
}

QSize TextChoice::sizeHint() const
{
    const int width = fontMetrics().averageCharWidth() * 24;
    return {width, heightForWidth(width)};
}

QSize TextChoice::minimumSizeHint() const
{
    return {indent() + fontMetrics().averageCharWidth() * 8, fontMetrics().height() + 2 * room()};
}

int TextChoice::heightForWidth(int width) const
{
    return std::max(layOut(width - indent() - room(), nullptr, {}), fontMetrics().height()) + 2 * room();
}

/// Paints where there is a painter; gives the height. Words that are too long for a line are broken.
int TextChoice::layOut(int width, QPainter *painter, QPoint at) const
{
    QTextOption option(QStyle::visualAlignment(layoutDirection(), Qt::AlignLeft));
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    QTextLayout layout(QString(m_words).replace(QLatin1Char('\n'), QChar::LineSeparator), font());
    layout.setTextOption(option);
    qreal height = 0;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        line.setPosition({0, height});
        height += line.height();
    }
    layout.endLayout();
    if (painter != nullptr)
        layout.draw(painter, at);
    return qCeil(height);
}

void TextChoice::paintEvent(QPaintEvent *)
{
    QStylePainter painter(this);
    QStyleOptionButton option;
    initStyleOption(&option);
    paintCard(painter);
    const auto place = [this](const QRect &part) {
        return QStyle::visualRect(layoutDirection(), rect(), part);
    };
    const int width = style()->pixelMetric(QStyle::PM_ExclusiveIndicatorWidth, nullptr, this);
    const int height = style()->pixelMetric(QStyle::PM_ExclusiveIndicatorHeight, nullptr, this);
    option.rect = place({room(), room() + (fontMetrics().height() - height) / 2, width, height});
    painter.drawPrimitive(QStyle::PE_IndicatorRadioButton, option);
    const QRect text = place(rect().adjusted(indent(), room(), -room(), -room()));
    painter.setPen(palette().color(isEnabled() ? QPalette::Active : QPalette::Disabled, QPalette::Text));
    layOut(text.width(), &painter, text.topLeft());
}

/// The choice stands on it, framed where it is made or has the keys.
void TextChoice::paintCard(QPainter &painter) const
{
    const QPalette::ColorGroup group = isEnabled() ? QPalette::Active : QPalette::Disabled;
    const QColor highlight = palette().color(group, QPalette::Highlight);
    QColor tint = highlight;
    tint.setAlpha(isChecked() ? chosenTint : 0);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(
        QPen(isChecked() || hasFocus() ? highlight : palette().color(QPalette::Mid), hasFocus() ? 2 : 1));
    const QRectF card = QRectF(rect()).adjusted(1, 1, -1, -1);
    painter.setBrush(palette().color(QPalette::Button));
    painter.drawRoundedRect(card, 3, 3);
    painter.setBrush(tint);
    painter.drawRoundedRect(card, 3, 3);
    painter.restore();
}

} // namespace daybook
