#pragma once

#include <QString>

// The notations of units in imported files.

namespace daybook {

/// Returns true for a currency, a common unit, or a quotient of two units.
bool isUnit(QStringView text);
/// Returns true if \p a and \p b are spellings of the same unit, such as `lb` and `lbs`, or `€` and `EUR`.
bool isSameUnit(const QString &a, const QString &b);
/// Returns true if a number that a file has \p written in one notation can be stored with \p unit. `$` can
/// mean `CAD`, but `USD` never becomes `$`, which would lose the currency.
bool meansUnit(const QString &written, const QString &unit);
/// Returns the best score for a \p unit such as `/10`, and 0 for any other unit.
int scoreMaximum(QStringView unit);
/// Returns the id under which Daybook converts \p unit, such as `L` for `litres`, or else \p unit.
QString standardUnit(const QString &unit);

} // namespace daybook
