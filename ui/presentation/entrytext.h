#pragma once

#include "models/entry/entry.h"
#include "sync/record/merge.h"

#include <QLocale>

namespace daybook {

/// The field's name, as in the forms.
QString fieldName(EntryField field);
/// What stands in the field, as the list shows it; a dash where it is empty.
QString fieldText(const EntryFields &fields, EntryField field, const QLocale &locale);
/// `72.4 Weight (kg)`
QString headlineText(const EntryFields &fields, const QLocale &locale);
/// The whole entry: headline, time and note, a line each.
QString entryText(const EntryFields &fields, const QLocale &locale);
/// As a spreadsheet takes them, and an import reads them back: columns with their names, between tabs.
QString clipboardText(const QList<Entry> &entries, const QLocale &locale);

} // namespace daybook
