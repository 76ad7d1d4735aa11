#include "ui/conflict/wrappingradiobutton.h"

#include <QStyleOptionButton>
#include <QStylePainter>
#include <QTextLayout>
#include <QtMath>

namespace daybook {

namespace {

/// The opacity (0 to 255) of the highlight color behind a checked button.
constexpr int checkedTintAlpha = 28;

} // namespace

WrappingRadioButton::WrappingRadioButton(QWidget *parent) : QRadioButton(parent)
{
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred, QSizePolicy::RadioButton);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

void WrappingRadioButton::setPlainText(const QString &text, const QString &name)
{
    setAccessibleName(name);
    if (text == m_plainText)
        return;
    m_plainText = text;
    updateGeometry();
    update();
}

/// Returns the offset of the text: the padding, the indicator and the style's label spacing.
int WrappingRadioButton::indent() const
{
    return padding() + style()->pixelMetric(QStyle::PM_ExclusiveIndicatorWidth, nullptr, this) +
           style()->pixelMetric(QStyle::PM_RadioButtonLabelSpacing, nullptr, this);
}

QSize WrappingRadioButton::sizeHint() const
{
    const int width = fontMetrics().averageCharWidth() * 24;
    return {width, heightForWidth(width)};
}

QSize WrappingRadioButton::minimumSizeHint() const
{
    return {indent() + fontMetrics().averageCharWidth() * 8, fontMetrics().height() + 2 * padding()};
}

int WrappingRadioButton::heightForWidth(int width) const
{
    return std::max(layoutText(width - indent() - padding(), nullptr, {}), fontMetrics().height()) +
           2 * padding();
}

/// Wraps the text to \p width and returns its height. Also draws the text if \p painter is not null.
int WrappingRadioButton::layoutText(int width, QPainter *painter, QPoint position) const
{
    QTextOption option(QStyle::visualAlignment(layoutDirection(), Qt::AlignLeft));
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    QTextLayout layout(QString(m_plainText).replace(QLatin1Char('\n'), QChar::LineSeparator), font());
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
        layout.draw(painter, position);
    return qCeil(height);
}

void WrappingRadioButton::paintEvent(QPaintEvent *)
{
    QStylePainter painter(this);
    QStyleOptionButton option;
    initStyleOption(&option);
    paintCard(painter);
    const auto visualRect = [this](const QRect &part) {
        return QStyle::visualRect(layoutDirection(), rect(), part);
    };
    const int width = style()->pixelMetric(QStyle::PM_ExclusiveIndicatorWidth, nullptr, this);
    const int height = style()->pixelMetric(QStyle::PM_ExclusiveIndicatorHeight, nullptr, this);
    option.rect = visualRect({padding(), padding() + (fontMetrics().height() - height) / 2, width, height});
    painter.drawPrimitive(QStyle::PE_IndicatorRadioButton, option);
    const QRect text = visualRect(rect().adjusted(indent(), padding(), -padding(), -padding()));
    painter.setPen(palette().color(isEnabled() ? QPalette::Active : QPalette::Disabled, QPalette::Text));
    layoutText(text.width(), &painter, text.topLeft());
}

/// Paints the background, with a highlighted frame if the button is checked or has the focus.
void WrappingRadioButton::paintCard(QPainter &painter) const
{
    const QPalette::ColorGroup group = isEnabled() ? QPalette::Active : QPalette::Disabled;
    const QColor highlight = palette().color(group, QPalette::Highlight);
    QColor tint = highlight;
    tint.setAlpha(isChecked() ? checkedTintAlpha : 0);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    const bool isHighlighted = isChecked() || hasFocus();
    const QColor frameColor = isHighlighted ? highlight : palette().color(QPalette::Mid);
    painter.setPen(QPen(frameColor, hasFocus() ? 2 : 1));
    const QRectF card = QRectF(rect()).adjusted(1, 1, -1, -1);
    painter.setBrush(palette().color(QPalette::Button));
    painter.drawRoundedRect(card, 3, 3);
    painter.setBrush(tint);
    painter.drawRoundedRect(card, 3, 3);
    painter.restore();
}

} // namespace daybook
