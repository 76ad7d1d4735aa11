#pragma once

#include <QString>

#include <functional>

class QWidget;

namespace daybook {

/// Where people look for files first; not everybody has a folder for documents.
QString defaultFileDialogFolder();

/// Asks for a file to write, in defaultFileDialogFolder() at first. The suffix of the chosen one of \p
/// filters
/// (`Table (*.csv)`) is added where it is missing, and what has that name then is replaced only if the person
/// agrees.
void openSaveFileDialog(QWidget *parent, const QString &title, const QStringList &filters,
                        const QString &name, const std::function<void(const QString &path)> &onSelected);

/// Takes choosers of files away that belong to \p window, with what they ask.
void closeFileDialogs(const QWidget &window);

} // namespace daybook
