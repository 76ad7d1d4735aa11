#pragma once

#include "models/entry/entry.h"

// The columns for transfers and split payments in the layout for spreadsheets. Their titles are not
// translated.

namespace daybook {

/// Precedes the currency in parentheses. The column has the value of the transferKey.
constexpr QLatin1StringView transferColumnName("Sent to own account");
constexpr QLatin1StringView partsColumnName("Split into");

/// Returns the currency of the column \p title for transfers, or no value for any other column.
std::optional<QString> transferColumnUnit(const QString &title);

QString partsCell(const PaymentParts &parts);                    ///< such as `Food=61.1 | Home=22.5`
std::optional<PaymentParts> parsePartsCell(const QString &text); ///< reverses partsCell()

} // namespace daybook
