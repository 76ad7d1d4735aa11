#pragma once

#include "models/entry/entry.h"

#include <QLocale>

// The format in which Daybook exports and copies entries.

namespace daybook {

/// The column or JSON member of an export that holds the id of the entry.
constexpr QLatin1StringView entryIdColumnName("clientEntryId");
/// The column or JSON member that holds the id of the tracker. It identifies an export.
constexpr QLatin1StringView trackerIdColumnName("trackerId");
/// The column or JSON member of an export that holds the records of trackers, their settings and their rules.
constexpr QLatin1StringView definitionsColumnName("definitions");
/// In the layout for spreadsheets, follows the name of a field in the column for the last reading of a
/// replaced meter.
constexpr QLatin1StringView replacedMeterSuffix(", replaced meter");
/// Followed by a key, names the column of an export that holds the numbers of EntryFields::values.
constexpr QLatin1StringView valuesColumnPrefix("values.");
constexpr QLatin1StringView replacedReadingsColumnPrefix("replacedReadings."); ///< see valuesColumnPrefix
/// Follows the name of a column of numbers in the name of the column with their units.
constexpr QLatin1StringView unitColumnSuffix(".unit");

/// Returns the fields of entryCollection() that have a column in an export only if an entry uses them.
const QList<Field> &optionalColumnFields();

/// Formats \p value for a cell. Escapes text that a spreadsheet would run as a formula.
QString toCsvCell(const FieldValue &value, const QLocale &locale = QLocale::c());
/// Joins \p cells into one line that ends in CR LF, and quotes the cells that need it (RFC 4180).
QString toCsvRow(const QStringList &cells, QLatin1Char separator = QLatin1Char(','));

/// Prepends an apostrophe if a spreadsheet would run \p text as a formula (CWE-1236).
QString escapeFormula(const QString &text);
/// Reverses escapeFormula().
QString unescapeFormula(const QString &text);

} // namespace daybook
