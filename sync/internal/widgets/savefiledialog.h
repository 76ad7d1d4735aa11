#pragma once

#include <QString>

#include <functional>

class QFileDialog;
class QWidget;

namespace daybook {

/// Returns the user's documents folder, or the home folder if the documents folder does not exist.
QString defaultFileDialogFolder();

/// Opens a file dialog that suggests \p name, and calls \p onSelected with the chosen path.
///
/// Each of \p filters has a single suffix, as in `CSV files (*.csv)`. The selected filter's suffix is
/// appended to a name that has none. Overwriting an existing file requires confirmation.
/// \returns the dialog, which deletes itself.
QFileDialog *openSaveFileDialog(QWidget *parent, const QString &title, const QStringList &filters,
                                const QString &name,
                                const std::function<void(const QString &path)> &onSelected);

/// Hides the file dialogs of \p window and rejects their overwrite prompts. Their callbacks are not called.
void closeFileDialogs(const QWidget &window);

} // namespace daybook
