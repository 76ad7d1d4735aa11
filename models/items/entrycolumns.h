#pragma once

#include "models/items/entrytablemodel.h"

namespace daybook {

/// What stands over the column.
QString columnTitle(EntryTableModel::Column column);
Qt::Alignment columnAlignment(EntryTableModel::Column column);
/// What its cell says in one line. The words of a badge are the view's.
QString columnText(EntryTableModel::Column column, const Entry &entry, QDate today);
/// The same with nothing left out: the date with its year, the time with its date, the note with its lines.
QString fullColumnText(EntryTableModel::Column column, const Entry &entry, QDate today);

} // namespace daybook
