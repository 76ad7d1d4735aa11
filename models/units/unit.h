#pragma once

#include "models/entry/quantity.h"
#include "models/units/rational.h"

#include <QStringList>

namespace daybook {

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
/// Returns the ids of the units of \p dimension.
QStringList unitsOf(Dimension dimension);
/// Returns the id under which the unit \p spelling is stored, such as `lb` for `lbs`. The id of a currency is
/// its code in ISO 4217. An unknown unit is its own id, and so is a symbol with currencyCandidates().
QString canonicalUnit(const QString &spelling);
/// Returns the text that is displayed for \p unit, such as `€` for `EUR`. A symbol that several currencies
/// share is used only for the currency of \p locale.
QString unitSymbol(const QString &unit, const QLocale &locale = {});
/// Returns the codes of the currencies that share \p symbol, such as `$`, or an empty list if it is not
/// ambiguous. The currency of \p locale comes first.
QStringList currencyCandidates(const QString &symbol, const QLocale &locale = {});
/// Returns true if a user can mean \p unit by \p spelling, such as `USD` by `$`.
bool isSpellingOf(const QString &spelling, const QString &unit);

/// Returns no value if the units are incompatible. The empty unit is compatible only with itself. The factors
/// are exact; see NIST Special Publication 811.
std::optional<UnitConversion> conversionBetween(const QString &from, const QString &to);

/// Returns true for a currency symbol or a code of ISO 4217.
bool isCurrency(QStringView text);
/// Returns the usual fraction digits of the ISO 4217 code \p currency.
int currencyDecimals(const QString &currency);

} // namespace daybook
