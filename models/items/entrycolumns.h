#pragma once

#include "models/items/entrytablemodel.h"

namespace daybook {

QString columnTitle(EntryTableModel::Column column);
Qt::Alignment columnAlignment(EntryTableModel::Column column);
/// Returns the single-line text of a cell. The badge column is empty, because the view provides its text.
QString columnText(EntryTableModel::Column column, const Entry &entry, QDate today);
/// Returns the unabridged text of a cell: the date with its year, the time with its date, the note with its
/// line breaks.
QString fullColumnText(EntryTableModel::Column column, const Entry &entry, QDate today);

} // namespace daybook
