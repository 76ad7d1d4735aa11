#pragma once

#include <QCoreApplication>

namespace daybook {

/// Returns the folder of the running executable, which also contains the programs that it starts.
///
/// The tests are next to the programs with test hooks. The benchmark is next to the product's programs.
inline QString programFolder() { return QCoreApplication::applicationDirPath(); }

/// Returns the path of `daybook-server` in programFolder().
inline QString serverProgram() { return programFolder() + QStringLiteral("/daybook-server"); }

} // namespace daybook
