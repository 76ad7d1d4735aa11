#pragma once

#include "models/units/rational.h"

#include <QLocale>

namespace daybook {

/// Returns the height of a person in meters, for a \p text such as `175`, `1.75`, `175 cm`, `5'9"` or
/// `5 ft 9 in`. Returns no value if the text is no possible height.
///
/// A number without a unit is in meters if it is below 3, in inches if it is below 90 and \p locale measures
/// in them, and otherwise in centimeters. `5.9` is rejected, because it can mean 5'9" or 5'11".
std::optional<Rational> parseHeight(const QString &text, const QLocale &locale);

/// Returns true if a user should confirm the height \p meters, because few adults have it.
bool isUnlikelyHeight(const Rational &meters);

/// Formats \p meters as `175 cm`, or as `5'9"` if \p locale measures in inches.
QString formatHeight(const Rational &meters, const QLocale &locale);

} // namespace daybook
