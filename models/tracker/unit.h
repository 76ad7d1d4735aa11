#pragma once

#include "models/tracker/rational.h"

#include <QStringList>

namespace daybook {

/// A number as the user has typed it, with its unit.
struct Quantity
{
    Quantity(Decimal value = {}, QString symbol = {}) : number(value), unit(std::move(symbol)) {}

    Decimal number;
    QString unit; ///< empty if the number is in the stored unit of its field

    /// Returns the number followed by the unit, if any, such as `176.4 lb`. Independent of the locale.
    QString toString() const;
    /// Parses the result of toString().
    static std::optional<Quantity> fromString(const QString &text);

    bool operator==(const Quantity &) const = default;
};

/// Converts a number with `number * factor + offset`.
struct UnitConversion
{
    Rational factor{1};
    Rational offset = {};

    Rational operator()(const Rational &number) const { return number * factor + offset; }
    bool isIdentity() const { return factor == Rational(1) && offset.sign() == 0; }
};

/// The kinds of quantity that Daybook converts. Currencies are never converted.
enum class Dimension { Mass, Length, Volume, Temperature, Energy, Glucose, Time };

/// The unit that is displayed as stones and pounds, such as `12 st 8`. Its numbers are stones.
inline constexpr QLatin1StringView stonesAndPounds("st lb");

/// Returns no value if Daybook cannot convert \p unit. Accepts common spellings, such as `lbs` and `m3`.
std::optional<Dimension> dimensionOf(const QString &unit);
/// Returns the usual symbols of the units of \p dimension.
QStringList unitsOf(Dimension dimension);
/// Returns the usual symbol for \p unit, or \p unit itself if it is unknown.
QString unitSymbol(const QString &unit);

/// Returns no value if the units are incompatible. The conversion is the identity if they are spellings of
/// one unit, or if one of them is empty. The factors are exact; see NIST Special Publication 811.
std::optional<UnitConversion> conversionBetween(const QString &from, const QString &to);

/// Returns true for a currency symbol or one of the common ISO 4217 codes.
bool isCurrency(QStringView text);

} // namespace daybook
