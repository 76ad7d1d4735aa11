#pragma once

#include <QIcon>

namespace daybook {

/// The semantic color of an icon. Each color is legible on light and dark palettes.
enum class Severity {
    Normal,      ///< The color of normal text.
    Muted,       ///< No action is needed.
    Information, ///< Work is in progress.
    Warning,     ///< Work is delayed.
    Error,       ///< The user must act.
    Conflict,    ///< The user must choose between versions.
};

/// Returns the color of \p severity for a light or dark \p palette.
QColor severityColor(Severity severity, const QPalette &palette);

/// Returns the icon `:/daybook/icons/NAME.svg`. Its color follows the application palette. The icons in
/// `sync/widgets/icons` are always available.
QIcon themedIcon(QLatin1StringView name, Severity severity = Severity::Normal);

/// Returns the same icon as themedIcon(), but in \p color unless it is disabled or selected.
QIcon coloredIcon(const QString &name, const QColor &color);

} // namespace daybook
