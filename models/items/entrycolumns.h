#pragma once

#include "models/entry/entry.h"

#include <QDate>

namespace daybook {

// These functions describe the columns of EntryTableModel.

int entryColumnCount();
/// Returns the EntryOrder::field that sorts by \p column.
QString columnField(int column);
QString columnTitle(int column);
Qt::Alignment columnAlignment(int column);
/// Returns the single-line text of a cell. The badge column is empty, because the view provides its text.
QString columnText(int column, const Entry &entry, QDate today);
/// Returns the unabridged text of a cell: the date with its year, the time with its date, and text with its
/// line breaks.
QString fullColumnText(int column, const Entry &entry, QDate today);

} // namespace daybook
