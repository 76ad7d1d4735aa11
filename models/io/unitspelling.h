#pragma once

#include <QString>

// The notations of units in imported files.

namespace daybook {

/// Returns true for a currency, a common unit, or a quotient of two units.
bool isUnit(QStringView text);
/// Returns true if \p a and \p b are spellings of the same unit, such as `lb` and `lbs`, or `€` and `EUR`.
bool isSameUnit(const QString &a, const QString &b);
/// Returns the symbol under which Daybook converts \p unit, such as `L` for `litres`, or else \p unit.
QString standardUnit(const QString &unit);

} // namespace daybook
