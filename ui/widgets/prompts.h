#pragma once

#include <functional>

class QMessageBox;
class QString;
class QWidget;

namespace daybook {

/// Opens \p box with plain text, and deletes it when it is closed. \p box must have a parent.
///
/// A window and its dialogs show at most one prompt, so the previous prompt is dismissed.
void openPrompt(QMessageBox *box);
/// Opens a prompt with the buttons \p acceptText and Cancel, and returns it. Calls \p onAccepted if the user
/// accepts.
QMessageBox *openConfirmation(QWidget *window, const QString &question, const QString &details,
                              const QString &acceptText, const std::function<void()> &onAccepted);
/// Closes the prompt of \p window without choosing a button.
void dismissPrompt(const QWidget &window);

} // namespace daybook
