#pragma once

#include "models/entry/entry.h"

#include <QLocale>

namespace daybook {

/// Returns the display text of \p value, or a dash if it is absent.
QString fieldText(const FieldValue &value, const QLocale &locale);
/// Returns the value and category, for example "72.4 Weight (kg)".
QString headlineText(const EntryFields &fields, const QLocale &locale);
/// Returns a line such as "Label: fasting" for each field of \p collection that has a value in \p fields.
/// Omits the time and the fields of the headline.
QStringList detailLines(const Collection &collection, const Fields &fields, const QLocale &locale);
/// Returns the headline, the time and the detailLines() on separate lines.
QString entryText(const Collection &collection, const Fields &fields, const QLocale &locale);
/// Returns \p entries as tab-separated rows with a header row, for spreadsheets and for pasting into Daybook.
QString clipboardText(const QList<Entry> &entries, const QLocale &locale);

} // namespace daybook
