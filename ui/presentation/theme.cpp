#include "ui/presentation/theme.h"

#include "ui/presentation/themedicon.h"

#include <QApplication>
#include <QProxyStyle>
#include <QStyleOptionButton>

namespace daybook {

namespace {

/// The colors that differ between the light and dark palettes.
struct ThemeColors
{
    QColor window;
    QColor base;
    QColor alternateBase;
    QColor button;
    QColor text;
    QColor placeholder;
    QColor disabledText;
    QColor highlight;
    QColor link;
    QColor visitedLink;
    QColor line; ///< Frames and separators.
    bool isDark;
};

QPalette createPalette(const ThemeColors &colors)
{
    QPalette palette(colors.button, colors.window);
    for (const auto role :
         {QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::ToolTipText})
        palette.setColor(role, colors.text);
    for (const auto role :
         {QPalette::WindowText, QPalette::Text, QPalette::ButtonText, QPalette::HighlightedText})
        palette.setColor(QPalette::Disabled, role, colors.disabledText);
    palette.setColor(QPalette::Base, colors.base);
    palette.setColor(QPalette::AlternateBase, colors.alternateBase);
    palette.setColor(QPalette::ToolTipBase, colors.button);
    palette.setColor(QPalette::PlaceholderText, colors.placeholder);
    palette.setColor(QPalette::Disabled, QPalette::PlaceholderText, colors.disabledText);
    palette.setColor(QPalette::BrightText, Qt::white);
    palette.setColor(QPalette::Highlight, colors.highlight);
    palette.setColor(QPalette::Disabled, QPalette::Highlight, colors.line);
    palette.setColor(QPalette::Active, QPalette::HighlightedText, Qt::white);
    palette.setColor(QPalette::Inactive, QPalette::HighlightedText, Qt::white);
    palette.setColor(QPalette::Link, colors.link);
    palette.setColor(QPalette::LinkVisited, colors.visitedLink);
    palette.setColor(QPalette::Light, colors.isDark ? colors.button.lighter(125) : QColor(Qt::white));
    palette.setColor(QPalette::Midlight, colors.isDark ? colors.button.lighter(112) : colors.button);
    palette.setColor(QPalette::Mid, colors.line);
    palette.setColor(QPalette::Dark, colors.line.darker(colors.isDark ? 150 : 130));
    palette.setColor(QPalette::Shadow, colors.isDark ? QColor(Qt::black) : colors.line.darker(200));
    return palette;
}

bool isDark(const QPalette &palette)
{
    return palette.color(QPalette::Window).lightness() < palette.color(QPalette::WindowText).lightness();
}

/// Fusion with Daybook's icons, no icons on dialog buttons, higher-contrast outlines for input controls, and
/// header margins that match the table cells.
class DaybookStyle final : public QProxyStyle
{
public:
    explicit DaybookStyle(const QString &desktopStyleName)
        : QProxyStyle(QStringLiteral("fusion")),
          m_desktopStyleName(desktopStyleName)
    {
    }

    /// Returns the name of the style that this style replaced.
    QString desktopStyleName() const { return m_desktopStyleName; }

    int styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                  QStyleHintReturn *data) const override
    {
        return hint == SH_DialogButtonBox_ButtonsHaveIcons
                   ? 0
                   : QProxyStyle::styleHint(hint, option, widget, data);
    }

    QIcon standardIcon(StandardPixmap icon, const QStyleOption *option, const QWidget *widget) const override
    {
        switch (icon) {
        case SP_MessageBoxQuestion: return themedIcon(QLatin1StringView("question"), Severity::Information);
        case SP_MessageBoxWarning: return themedIcon(QLatin1StringView("needs-attention"), Severity::Warning);
        // Fusion's versions of these icons load all image plugins at startup and are invisible on dark
        // palettes.
        case SP_LineEditClearButton: return themedIcon(QLatin1StringView("close"), Severity::Muted);
        case SP_ToolBarHorizontalExtensionButton: return themedIcon(QLatin1StringView("more"));
        default: return QProxyStyle::standardIcon(icon, option, widget);
        }
    }

    void drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                       const QWidget *widget) const override
    {
        const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option);
        const auto *frame = qstyleoption_cast<const QStyleOptionFrame *>(option);
        if (button && (element == PE_IndicatorCheckBox || element == PE_IndicatorRadioButton))
            drawOutlined(element, *button, button->palette.placeholderText().color().lighter(150), painter,
                         widget);
        else if (frame && element == PE_FrameLineEdit && isDark(frame->palette))
            drawOutlined(element, *frame, frame->palette.placeholderText().color(), painter, widget);
        else
            QProxyStyle::drawPrimitive(element, option, painter, widget);
    }

    int pixelMetric(PixelMetric metric, const QStyleOption *option, const QWidget *widget) const override
    {
        return metric == PM_HeaderMargin ? 5 : QProxyStyle::pixelMetric(metric, option, widget);
    }

private:
    /// Draws \p element with an outline based on \p color. Fusion derives outlines from the window color,
    /// which makes them invisible on dark palettes.
    template<typename Option>
    void drawOutlined(PrimitiveElement element, Option option, const QColor &color, QPainter *painter,
                      const QWidget *widget) const
    {
        option.palette.setColor(QPalette::Window, color);
        QProxyStyle::drawPrimitive(element, &option, painter, widget);
    }

    QString m_desktopStyleName;
};

} // namespace

QPalette lightPalette()
{
    return createPalette({.window = 0xf2f4f4,
                          .base = 0xffffff,
                          .alternateBase = 0xf5f8f8,
                          .button = 0xeef1f1,
                          .text = 0x1b2425,
                          .placeholder = 0x616d6e,
                          .disabledText = 0x7f898a,
                          .highlight = 0x1f6f6b,
                          .link = 0x1c62b0,
                          .visitedLink = 0x7b3fa0,
                          .line = 0xc3cbcb,
                          .isDark = false});
}

QPalette darkPalette()
{
    return createPalette({.window = 0x23292a,
                          .base = 0x191e1f,
                          .alternateBase = 0x1e2425,
                          .button = 0x2e3637,
                          .text = 0xe4e9e9,
                          .placeholder = 0x98a4a4,
                          .disabledText = 0x7a8485,
                          .highlight = 0x267771,
                          .link = 0x7ab8ff,
                          .visitedLink = 0xd6a5ff,
                          .line = 0x475253,
                          .isDark = true});
}

void applyTheme(Theme theme)
{
    const auto *daybookStyle = dynamic_cast<const DaybookStyle *>(QApplication::style());
    if (theme == Theme::System) {
        if (daybookStyle)
            QApplication::setStyle(daybookStyle->desktopStyleName());
        QApplication::setPalette(QPalette()); // A palette without explicit colors follows the desktop.
        return;
    }
    // Native styles may ignore a custom palette.
    if (!daybookStyle)
        QApplication::setStyle(new DaybookStyle(QApplication::style()->name()));
    QApplication::setPalette(theme == Theme::Dark ? darkPalette() : lightPalette());
}

} // namespace daybook
