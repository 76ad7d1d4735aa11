#pragma once

#include <QObject>
#include <QRect>

class QDialog;
class QLayout;

namespace daybook {

/// Keeps all dialogs of the application within their screen for as long as this object exists.
///
/// If the contents of a dialog do not fit, the fitter moves them into a scroll area above the button box. A
/// dialog that changes its layout while it is visible must therefore use contentsLayout(). The fitter also
/// scrolls to a widget that receives the keyboard focus or typed text, and to an InlineMessage that appears.
class ScreenFitter final : public QObject
{
    Q_OBJECT

public:
    explicit ScreenFitter(QObject *parent = nullptr);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};

/// Returns the part of the screen that \p window can occupy without hiding its title bar.
QRect availableClientArea(const QWidget &window);
/// Moves and shrinks \p window to fit availableClientArea(), unless it is maximized.
void fitToScreen(QWidget &window);
/// Returns the original layout of \p dialog, which a ScreenFitter may have moved into a scroll area.
QLayout *contentsLayout(const QDialog &dialog);

} // namespace daybook
