#pragma once

#include <QPalette>
#include <QString>

class QLabel;
class QMessageBox;
class QPushButton;
class QScrollArea;

namespace daybook {

/// Creates a word-wrapped plain-text label.
QLabel *createWrappingLabel();
/// Creates a plain-text ElidedLabel with the object name \p name and the text color \p role.
QLabel *createElidedLabel(const QString &name, QPalette::ColorRole role = QPalette::WindowText);
/// Creates a push button with the icon named \p icon. The button never becomes a dialog's default button.
QPushButton *createIconButton(QLatin1StringView icon, const QString &text, const QString &toolTip);
/// Creates a frameless scroll area that owns and resizes \p contents, and is not a tab stop.
QScrollArea *createScrollArea(QWidget *contents);

/// Returns the horizontal margin for \p page, which is smaller if the page is narrow.
int pageMargin(const QWidget &page);

/// Returns a tooltip that displays \p text literally. Qt interprets tooltips that look like HTML, so use this
/// function for all text from records, files or the server.
QString plainToolTip(const QString &text);
/// Makes \p box display its texts literally. Call it after setInformativeText(): in Qt 6.4,
/// QMessageBox::setTextFormat() does not apply to the informative text.
void disableRichText(QMessageBox &box);

/// Adds a mnemonic to each label in \p window that has a buddy but no mnemonic. Use it for labels that are
/// generated at runtime. The mnemonic differs from those of the other labels and buttons.
void assignMissingMnemonics(const QWidget &window);

} // namespace daybook
