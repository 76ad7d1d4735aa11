#pragma once

#include <DaybookSync/Clock>
#include <DaybookSync/Decimal>

#include <array>

namespace daybook {

inline constexpr std::array<QChar, 2> allDecimalPoints = {u'.', u','};

/// A number from an imported file.
struct NumberCell
{
    Decimal value;
    QStringView unit = {};         ///< can point into the parsed text; may be a word that isUnit() rejects
    qsizetype fractionDigits = 0;  ///< as written
    bool isRounded = false;        ///< the text has more than three significant fraction digits
    bool isMarkedAsCredit = false; ///< the text starts with a plus sign or ends in `CR`
};

/// Parses a number with the given \p decimalPoint, and rounds it half away from zero to three fraction
/// digits.
///
/// Accepts group separators, an exponent, halves, thirds and quarters such as `1 1/2`, a unit after the
/// number, and a currency on either side. A score such as `7/10` has the unit `/10`. The number is negative
/// if it has a leading or trailing minus sign, is in parentheses, or ends in `DR`.
std::optional<NumberCell> parseQuantity(QStringView text, QChar decimalPoint);

/// Returns true if \p text is a number with either decimal point, and has a known unit or none.
bool isNumberText(QStringView text);

/// Parses a duration such as `7:30`, `7:30:15.5`, `7h 30min` or `45 min`. Two numbers with a colon are hours
/// and minutes.
std::optional<Milliseconds> parseDuration(QStringView text);

/// Splits a cell such as `124/81 mmHg` at its slashes. Returns an empty list unless the cell consists of two
/// or three numbers.
QList<QStringView> splitNumbers(QStringView text);

} // namespace daybook
