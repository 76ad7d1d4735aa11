#pragma once

#include <QPalette>
#include <QString>

class QEvent;
class QLabel;
class QLineEdit;
class QMessageBox;
class QPushButton;

namespace daybook {

/// Creates a word-wrapped plain-text label.
QLabel *createWrappingLabel();
/// Creates a plain-text ElidedLabel with the object name \p name and the text color \p role.
QLabel *createElidedLabel(const QString &name, QPalette::ColorRole role = QPalette::WindowText);
/// Creates a push button with the icon named \p icon. The button never becomes a dialog's default button.
QPushButton *createIconButton(QLatin1StringView icon, const QString &text, const QString &toolTip);

/// Returns the horizontal margin for \p page, which is smaller if the page is narrow.
int pageMargin(const QWidget &page);

/// Returns a tooltip that displays \p text literally. Qt interprets tooltips that look like HTML, so use this
/// function for all text from entries, files or the server.
QString plainToolTip(const QString &text);
/// Makes \p box display its texts literally. Call it after setInformativeText(): in Qt 6.4,
/// QMessageBox::setTextFormat() does not apply to the informative text.
void disableRichText(QMessageBox &box);

/// Leaves Undo and Redo to the window's shortcuts if \p lineEdit has nothing to undo or redo. Returns true if
/// \p event is such a shortcut override; the line edit must then not receive it.
bool releaseUndoShortcut(const QLineEdit &lineEdit, QEvent &event);

/// Adds a mnemonic to each label in \p window that has a buddy but no mnemonic. Use it for labels that are
/// generated at runtime. The mnemonic differs from those of the other labels and buttons.
void assignMissingMnemonics(const QWidget &window);

} // namespace daybook
