#pragma once

#include <QCoreApplication>
#include <algorithm>
#include <limits>

namespace daybook {

/// Provides the translation context of this folder.
struct FigureText
{
    Q_DECLARE_TR_FUNCTIONS(FigureText)
};

/// Returns the dash that is shown for an unknown value.
inline QString unknownFigure() { return QStringLiteral("\u2013"); }

/// Returns \p count as an argument for `%n`.
inline int pluralCount(qint64 count) { return int(std::min<qint64>(count, std::numeric_limits<int>::max())); }

} // namespace daybook
