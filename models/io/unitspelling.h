#pragma once

#include <QString>

// The notations of units in imported files.

namespace daybook {

/// Returns true for a currency, a common unit, or a quotient of two units.
bool isUnit(QStringView text);
/// Returns true if \p a and \p b are spellings of the same unit, such as `lb` and `lbs`, or `€` and `EUR`.
bool isSameUnit(const QString &a, const QString &b);
/// Returns true if \p written is a spelling of \p trackerUnit. One tracker must not mix yen and yuan, so its
/// `¥` means yuan if the default locale is China's, and yen otherwise.
bool isSpellingOf(const QString &written, const QString &trackerUnit);
/// Returns the best score for a \p unit such as `/10`, and 0 for any other unit.
int scoreMaximum(QStringView unit);
/// Returns the symbol under which Daybook converts \p unit, such as `L` for `litres`, or else \p unit.
QString standardUnit(const QString &unit);

} // namespace daybook
