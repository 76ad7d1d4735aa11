#pragma once

#include "models/entry/entry.h"

#include <QLocale>

// The format in which Daybook exports and copies entries.

namespace daybook {

/// The column of a Daybook export that holds the time. It identifies such an export.
constexpr QLatin1StringView exportTimeColumnName("recordedAt");
/// The column of a Daybook export that holds the RecordId.
constexpr QLatin1StringView entryIdColumnName("clientEntryId");
/// The column of a Daybook export that shows the name of the tracker. An import prefers the key in
/// `category`.
constexpr QLatin1StringView trackerColumnName("tracker");
/// The column of a Daybook export that holds the unit of the column `value`.
constexpr QLatin1StringView unitColumnName("unit");
/// The column of a Daybook export that holds the definition of the tracker, in the first row of each tracker.
constexpr QLatin1StringView definitionColumnName("definition");
/// In the layout for spreadsheets, follows the name of a field in the column for the last reading of a
/// replaced meter.
constexpr QLatin1StringView replacedMeterSuffix(", replaced meter");
/// Followed by a key, names the column of a Daybook export that holds a member of EntryFields::values.
constexpr QLatin1StringView valueColumnPrefix("values.");

/// Formats \p value for a cell. Escapes text that a spreadsheet would run as a formula.
QString toCsvCell(const FieldValue &value, const QLocale &locale = QLocale::c());
/// Joins \p cells into one line that ends in CR LF, and quotes the cells that need it (RFC 4180).
QString toCsvRow(const QStringList &cells, QLatin1Char separator = QLatin1Char(','));

/// Prepends an apostrophe if a spreadsheet would run \p text as a formula (CWE-1236).
QString escapeFormula(const QString &text);
/// Reverses escapeFormula().
QString unescapeFormula(const QString &text);

} // namespace daybook
