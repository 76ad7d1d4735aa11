#pragma once

#include "models/entry/entry.h"
#include "sync/record/merge.h"

#include <QLocale>

namespace daybook {

/// Returns the translated name of \p field.
QString fieldName(EntryField field);
/// Returns the display text of \p field, or a dash if the field is empty.
QString fieldText(const EntryFields &fields, EntryField field, const QLocale &locale);
/// Returns the value and category, for example "72.4 Weight (kg)".
QString headlineText(const EntryFields &fields, const QLocale &locale);
/// Returns the headline, time and note on separate lines.
QString entryText(const EntryFields &fields, const QLocale &locale);
/// Returns \p entries as tab-separated rows with a header row, for spreadsheets and for pasting into Daybook.
QString clipboardText(const QList<Entry> &entries, const QLocale &locale);

} // namespace daybook
