#include "ui/presentation/flatstyle.h"

#include "sync/internal/widgets/themedicon.h"
#include "ui/presentation/theme.h"

#include <QPainter>
#include <QStyleOption>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr qreal controlRadius = 5;
constexpr int inputPadding = 4;

/// Returns the text color with the given \p opacity, which is visible on any background of \p palette.
QColor translucentText(const QPalette &palette, float opacity)
{
    QColor color = palette.color(QPalette::WindowText);
    color.setAlphaF(opacity);
    return color;
}

void drawRoundedPanel(QPainter *painter, const QRectF &rect, const QBrush &fill, const QPen &outline)
{
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(outline);
    painter->setBrush(fill);
    const qreal inset = outline.widthF() / 2;
    painter->drawRoundedRect(rect.adjusted(inset, inset, -inset, -inset), controlRadius, controlRadius);
    painter->restore();
}

QPen controlOutline(const QStyleOption &option)
{
    if (option.state & QStyle::State_HasFocus)
        return {accentColor(option.palette), 2};
    const bool isHovered = option.state & QStyle::State_MouseOver;
    return translucentText(option.palette, isHovered ? 0.45F : 0.26F);
}

bool isAccentButton(const QStyleOption *option)
{
    const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option);
    return button && button->features & QStyleOptionButton::DefaultButton &&
           !(button->features & QStyleOptionButton::Flat) && button->state & QStyle::State_Enabled;
}

/// Returns \p icon in the colors for a background in the highlight color.
QIcon highlightedIcon(const QIcon &icon, const QSize &size, const QPainter &painter)
{
    if (icon.isNull())
        return icon;
    return QIcon(icon.pixmap(size, painter.device()->devicePixelRatio(), QIcon::Selected));
}

void drawButtonPanel(const QStyleOption &option, QPainter *painter)
{
    const bool isPressed = option.state & (QStyle::State_Sunken | QStyle::State_On);
    const bool hasFocus = option.state & QStyle::State_HasFocus;
    if (isAccentButton(&option)) {
        const QColor fill = option.palette.color(QPalette::Highlight);
        const bool isActive = isPressed || option.state & QStyle::State_MouseOver;
        drawRoundedPanel(painter, option.rect, isActive ? fill.darker(120) : fill, Qt::NoPen);
        if (hasFocus)
            drawRoundedPanel(painter, option.rect.adjusted(2, 2, -2, -2), Qt::NoBrush,
                             option.palette.color(QPalette::HighlightedText));
    } else if (option.state & QStyle::State_AutoRaise) {
        drawRoundedPanel(painter, option.rect, translucentText(option.palette, isPressed ? 0.16F : 0.08F),
                         Qt::NoPen);
    } else {
        drawRoundedPanel(painter, option.rect, option.palette.button(), Qt::NoPen);
        drawRoundedPanel(painter, option.rect, translucentText(option.palette, isPressed ? 0.14F : 0),
                         controlOutline(option));
    }
}

} // namespace

FlatStyle::FlatStyle(const QString &desktopStyleName)
    : QProxyStyle(u"fusion"_s),
      m_desktopStyleName(desktopStyleName)
{
}

int FlatStyle::styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                         QStyleHintReturn *data) const
{
    if (hint == SH_Table_GridLineColor) // Fusion's dark lines vanish in the dark theme.
        return static_cast<int>(qRgba(128, 128, 128, 80));
    if (hint == SH_DialogButtonBox_ButtonsHaveIcons)
        return 0;
    return QProxyStyle::styleHint(hint, option, widget, data);
}

int FlatStyle::pixelMetric(PixelMetric metric, const QStyleOption *option, const QWidget *widget) const
{
    switch (metric) {
    case PM_HeaderMargin: return 5;
    case PM_MenuBarVMargin: return 1; // Keeps the items off the line below the menu bar.
    default: return QProxyStyle::pixelMetric(metric, option, widget);
    }
}

QIcon FlatStyle::standardIcon(StandardPixmap icon, const QStyleOption *option, const QWidget *widget) const
{
    switch (icon) {
    case SP_MessageBoxQuestion: return themedIcon("question"_L1, Severity::Information);
    case SP_MessageBoxWarning: return themedIcon("needs-attention"_L1, Severity::Warning);
    // Fusion's versions of these icons load all image plugins at startup and are invisible on dark palettes.
    case SP_LineEditClearButton: return themedIcon("close"_L1, Severity::Muted);
    case SP_ToolBarHorizontalExtensionButton: return themedIcon("more"_L1);
    default: return QProxyStyle::standardIcon(icon, option, widget);
    }
}

QSize FlatStyle::sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &contentsSize,
                                  const QWidget *widget) const
{
    QSize size = QProxyStyle::sizeFromContents(type, option, contentsSize, widget);
    if (type == CT_PushButton || type == CT_LineEdit || type == CT_ComboBox || type == CT_SpinBox) {
        size.setHeight(std::max(size.height(), option->fontMetrics.height() + 11));
        size.rwidth() += 2 * inputPadding;
    } else if (type == CT_MenuBarItem) {
        size.rheight() += 4;
    }
    return size;
}

QRect FlatStyle::subElementRect(SubElement element, const QStyleOption *option, const QWidget *widget) const
{
    const QRect rect = QProxyStyle::subElementRect(element, option, widget);
    return element == SE_LineEditContents ? rect.adjusted(inputPadding, 0, -inputPadding / 2, 0) : rect;
}

QRect FlatStyle::subControlRect(ComplexControl control, const QStyleOptionComplex *option,
                                SubControl subControl, const QWidget *widget) const
{
    const QRect rect = QProxyStyle::subControlRect(control, option, subControl, widget);
    const auto *combo = qstyleoption_cast<const QStyleOptionComboBox *>(option);
    const bool isLabel = combo && !combo->editable && subControl == SC_ComboBoxEditField;
    return isLabel ? rect.adjusted(inputPadding, 0, 0, 0) : rect;
}

void FlatStyle::drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                              const QWidget *widget) const
{
    const auto *frame = qstyleoption_cast<const QStyleOptionFrame *>(option);
    const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option);
    if (element == PE_PanelButtonCommand) {
        drawButtonPanel(*option, painter);
    } else if (element == PE_PanelLineEdit && frame && frame->lineWidth > 0) {
        drawRoundedPanel(painter, option->rect, option->palette.base(), controlOutline(*option));
    } else if (element == PE_Frame && widget && widget->inherits("QPlainTextEdit")) {
        // Fusion's frame is invisible on dark palettes.
        painter->fillRect(option->rect, controlOutline(*option).color());
        // The viewport covers neither the scroll bar nor its own margins.
        painter->fillRect(option->rect.adjusted(1, 1, -1, -1), option->palette.base());
    } else if (element == PE_FrameFocusRect && widget && widget->inherits("QAbstractButton")) {
        if (widget->inherits("QPushButton") && !widget->property("flat").toBool())
            return; // The panel shows the focus.
        drawRoundedPanel(painter, option->rect, Qt::NoBrush, accentColor(option->palette));
    } else if (element == PE_PanelMenu) {
        painter->fillRect(option->rect, option->palette.base());
        painter->fillRect(option->rect, translucentText(option->palette, 0.3F));
        painter->fillRect(option->rect.adjusted(1, 1, -1, -1), option->palette.button());
    } else if (element == PE_PanelStatusBar) {
        painter->fillRect(0, 0, option->rect.width(), 1, separatorColor(option->palette));
    } else if (button && (element == PE_IndicatorCheckBox || element == PE_IndicatorRadioButton)) {
        // Fusion derives the outline from the window color, which makes it invisible on dark palettes.
        QStyleOptionButton outlined = *button;
        outlined.palette.setColor(QPalette::Window, button->palette.placeholderText().color().lighter(150));
        QProxyStyle::drawPrimitive(element, &outlined, painter, widget);
    } else {
        QProxyStyle::drawPrimitive(element, option, painter, widget);
    }
}

void FlatStyle::drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                            const QWidget *widget) const
{
    const QRect &rect = option->rect;
    const auto *header = qstyleoption_cast<const QStyleOptionHeader *>(option);
    const auto *item = qstyleoption_cast<const QStyleOptionMenuItem *>(option);
    if (element == CE_PushButtonLabel && isAccentButton(option)) {
        QStyleOptionButton label = *qstyleoption_cast<const QStyleOptionButton *>(option);
        label.palette.setBrush(QPalette::ButtonText, option->palette.highlightedText());
        label.icon = highlightedIcon(label.icon, label.iconSize, *painter);
        QProxyStyle::drawControl(element, &label, painter, widget);
    } else if (element == CE_HeaderSection || element == CE_HeaderEmptyArea) {
        painter->fillRect(rect, option->palette.base());
        painter->fillRect(rect.x(), rect.bottom(), rect.width(), 1, separatorColor(option->palette));
    } else if (element == CE_HeaderLabel && header) {
        QStyleOptionHeader label = *header;
        label.palette.setBrush(QPalette::ButtonText, option->palette.placeholderText());
        QProxyStyle::drawControl(element, &label, painter, widget);
    } else if (element == CE_MenuItem && item && item->state.testFlags(State_Selected | State_Enabled)) {
        QStyleOptionMenuItem selected = *item;
        const int extent = pixelMetric(PM_SmallIconSize, option, widget);
        selected.icon = highlightedIcon(item->icon, {extent, extent}, *painter);
        QProxyStyle::drawControl(element, &selected, painter, widget);
    } else if (element == CE_MenuBarItem && item) {
        painter->fillRect(rect, option->palette.window());
        if (option->state & State_Selected)
            drawRoundedPanel(painter, rect.adjusted(0, 1, 0, -1), separatorColor(option->palette), Qt::NoPen);
        drawItemText(painter, rect, Qt::AlignCenter | Qt::TextShowMnemonic, option->palette,
                     option->state & State_Enabled, item->text, QPalette::WindowText);
    } else if (element == CE_Splitter) {
        if (option->state & State_MouseOver)
            painter->fillRect(rect, separatorColor(option->palette));
    } else {
        QProxyStyle::drawControl(element, option, painter, widget);
    }
}

void FlatStyle::drawComplexControl(ComplexControl control, const QStyleOptionComplex *option,
                                   QPainter *painter, const QWidget *widget) const
{
    if (const auto *combo = qstyleoption_cast<const QStyleOptionComboBox *>(option)) {
        const QBrush fill = combo->editable ? option->palette.base() : option->palette.button();
        const QPen outline = combo->frame ? controlOutline(*option) : Qt::NoPen;
        drawRoundedPanel(painter, option->rect, fill, outline);
        drawArrow(PE_IndicatorArrowDown, control, SC_ComboBoxArrow, option, painter, widget);
    } else if (control == CC_SpinBox) {
        drawRoundedPanel(painter, option->rect, option->palette.base(), controlOutline(*option));
        drawArrow(PE_IndicatorArrowUp, control, SC_SpinBoxUp, option, painter, widget);
        drawArrow(PE_IndicatorArrowDown, control, SC_SpinBoxDown, option, painter, widget);
    } else if (control == CC_ScrollBar) {
        const bool isHorizontal = option->state & State_Horizontal;
        const bool isActive = option->state & (State_MouseOver | State_Sunken);
        const QRect slider = subControlRect(control, option, SC_ScrollBarSlider, widget);
        drawRoundedPanel(painter, slider.adjusted(3, 3, -3, -3),
                         translucentText(option->palette, isActive ? 0.5F : 0.28F), Qt::NoPen);
        if (!isActive)
            return;
        const PrimitiveElement backArrow = isHorizontal ? PE_IndicatorArrowLeft : PE_IndicatorArrowUp;
        const PrimitiveElement forwardArrow = isHorizontal ? PE_IndicatorArrowRight : PE_IndicatorArrowDown;
        drawArrow(backArrow, control, SC_ScrollBarSubLine, option, painter, widget);
        drawArrow(forwardArrow, control, SC_ScrollBarAddLine, option, painter, widget);
    } else {
        QProxyStyle::drawComplexControl(control, option, painter, widget);
    }
}

void FlatStyle::drawArrow(PrimitiveElement arrow, ComplexControl control, SubControl subControl,
                          const QStyleOptionComplex *option, QPainter *painter, const QWidget *widget) const
{
    QStyleOption arrowOption;
    arrowOption.palette = option->palette;
    arrowOption.state = option->state;
    arrowOption.rect = subControlRect(control, option, subControl, widget);
    drawPrimitive(arrow, &arrowOption, painter, widget);
}

} // namespace daybook
