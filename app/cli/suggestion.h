#pragma once

#include <QStringList>

namespace daybook {

/// Returns a question such as ` Did you mean 'list'?` with the \p names that the mistyped or incomplete text
/// \p typed most probably means. Ignores case and accents. The question starts with a space, and is empty if
/// no name is near.
QString suggestion(const QString &typed, const QStringList &names);

} // namespace daybook
