#pragma once

#include <QKeySequence>
#include <QLineEdit>
#include <QPointer>

namespace daybook {

/// Decides whether the Undo and Redo keys in a text input apply to its text or trigger the window's actions.
///
/// The keys apply to the text, even if it has no steps left, so that undoing text never continues into saved
/// data. The exception lasts from routeToWindow() until the user edits any line edit of the window. While
/// that text is unsaved, the keys do nothing on buttons and other controls. In lists, they always trigger the
/// actions.
class UndoKeyRouter final : public QObject
{
    Q_OBJECT

public:
    /// Routes \p keys for the line edits of \p window, which becomes the parent.
    UndoKeyRouter(QList<QKeySequence> keys, QWidget *window);

    /// Passes the keys to the window's actions, except in a text input that has an undo history. Call this
    /// after saving a change of the user.
    void routeToWindow() { m_isRoutedToWindow = true; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void routeToText();

    QList<QKeySequence> m_keys;
    QPointer<QLineEdit> m_lastEdited;
    bool m_isRoutedToWindow = false;
};

} // namespace daybook
