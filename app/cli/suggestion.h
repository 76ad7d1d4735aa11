#pragma once

#include <QStringList>

namespace daybook {

/// Returns the \p names that the mistyped or incomplete text \p typed most probably means. Ignores case and
/// accents. The result is empty if no name is near.
QStringList similarNames(const QString &typed, const QStringList &names);

/// Returns a question such as ` Did you mean 'list'?` for the similarNames(), or empty text if there are
/// none. The question starts with a space.
QString suggestion(const QString &typed, const QStringList &names);

} // namespace daybook
