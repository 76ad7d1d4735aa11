#include "ui/presentation/theme.h"

#include "models/subjects/subject.h"
#include "models/tracker/tracker.h"
#include "sync/internal/filesystem.h"
#include "sync/internal/widgets/themedicon.h"
#include "ui/presentation/flatstyle.h"

#include <QApplication>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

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
};

bool isDark(const QPalette &palette)
{
    return palette.color(QPalette::Window).lightness() < palette.color(QPalette::WindowText).lightness();
}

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
    palette.setColor(QPalette::Mid, colors.line);
    if (isDark(palette)) {
        palette.setColor(QPalette::Light, colors.button.lighter(125));
        palette.setColor(QPalette::Midlight, colors.button.lighter(112));
        palette.setColor(QPalette::Dark, colors.line.darker(150));
        palette.setColor(QPalette::Shadow, Qt::black);
    } else {
        palette.setColor(QPalette::Light, Qt::white);
        palette.setColor(QPalette::Midlight, colors.button);
        palette.setColor(QPalette::Dark, colors.line.darker(130));
        palette.setColor(QPalette::Shadow, colors.line.darker(200));
    }
    return palette;
}

} // namespace

QPalette lightPalette()
{
    return createPalette({.window = 0xf2f4f4,
                          .base = 0xffffff,
                          .alternateBase = 0xf5f8f8,
                          .button = 0xffffff,
                          .text = 0x1b2425,
                          .placeholder = 0x616d6e,
                          .disabledText = 0x7f898a,
                          .highlight = 0x1f6f6b,
                          .link = 0x1c62b0,
                          .visitedLink = 0x7b3fa0,
                          .line = 0xc3cbcb});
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
                          .line = 0x475253});
}

QColor accentColor(const QPalette &palette)
{
    const QColor highlight = palette.color(QPalette::Active, QPalette::Highlight);
    return isDark(palette) ? highlight.lighter(165) : highlight;
}

QColor separatorColor(const QPalette &palette)
{
    QColor color = palette.color(QPalette::Active, QPalette::WindowText);
    color.setAlphaF(0.14F);
    return color;
}

void applyTheme(Theme theme)
{
    const auto *flatStyle = dynamic_cast<const FlatStyle *>(QApplication::style());
    const QString desktopStyle = flatStyle ? flatStyle->desktopStyleName() : QApplication::style()->name();
    // Qt uses Fusion if the desktop has no style. Native styles may ignore a custom palette.
    const bool usesFlatStyle = theme != Theme::System || desktopStyle == "fusion"_L1;
    if (usesFlatStyle && !flatStyle)
        QApplication::setStyle(new FlatStyle(desktopStyle));
    else if (!usesFlatStyle && flatStyle)
        QApplication::setStyle(desktopStyle);

    if (theme != Theme::System) {
        QApplication::setPalette(theme == Theme::Dark ? darkPalette() : lightPalette());
        return;
    }
    QApplication::setPalette(QPalette()); // A palette without explicit colors follows the desktop.
    const QPalette desktop = QApplication::palette();
    const QPalette fallback = QApplication::style()->standardPalette();
    const bool matchesFallback =
        desktop.window() == fallback.window() && desktop.highlight() == fallback.highlight();
    // On Windows, users choose these colors only in a contrast theme, which has a single background color.
    const bool hasDefaultColors = isWindows ? desktop.window() != desktop.base() : matchesFallback;
    if (usesFlatStyle && hasDefaultColors)
        QApplication::setPalette(isDark(desktop) ? darkPalette() : lightPalette());
}

QColor trackerColor(const QString &name, const QPalette &palette)
{
    const QColor color(name);
    if (!color.isValid())
        return accentColor(palette);
    const bool isOnLightBackground = palette.color(QPalette::Base).lightness() >= 128;
    if (isOnLightBackground)
        return color;
    return QColor::fromHslF(color.hslHueF(), std::min(color.hslSaturationF(), 0.65F),
                            std::max(color.lightnessF(), 0.62F));
}

QIcon applicationIcon() { return themedIcon("daybook"_L1); }

QIcon trackerIcon(const Tracker &tracker, const QPalette &palette)
{
    return coloredIcon(u"subject-"_s + traitsOf(tracker).name, trackerColor(tracker.color, palette));
}

} // namespace daybook
