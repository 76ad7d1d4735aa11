#pragma once

#include <QIcon>

namespace daybook {

/// What a glyph's colour says beside its shape; each is legible on light and on dark palettes.
enum class Severity {
    Normal,      ///< as the text around it
    Muted,       ///< nothing to see here
    Information, ///< under way
    Warning,     ///< later than hoped for
    Error,       ///< the person has to act
    Conflict,    ///< the person has to choose
};

QColor severityColor(Severity severity, const QPalette &palette);

/// One of `resources/icons` in the colours of the palette that is current when it is painted.
QIcon themedIcon(QLatin1StringView name, Severity severity = Severity::Normal);

/// The program's own icon.
QIcon applicationIcon();

} // namespace daybook
