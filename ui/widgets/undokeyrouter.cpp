#include "ui/widgets/undokeyrouter.h"

#include <QApplication>
#include <QKeyEvent>
#include <QLineEdit>

namespace daybook {

UndoKeyRouter::UndoKeyRouter(QList<QKeySequence> keys, QWidget *window)
    : QObject(window),
      m_keys(std::move(keys))
{
    // Forms and cards create their inputs on demand, so watch each line edit when it receives the focus.
    connect(qApp, &QApplication::focusChanged, this, [this, window](QWidget *, QWidget *focused) {
        auto *edit = qobject_cast<QLineEdit *>(focused);
        if (!edit || edit->window() != window)
            return;
        edit->installEventFilter(this);
        connect(edit, &QLineEdit::textEdited, this, &UndoKeyRouter::routeToText, Qt::UniqueConnection);
    });
}

bool UndoKeyRouter::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride ||
        !m_keys.contains(QKeySequence(static_cast<QKeyEvent *>(event)->keyCombination())))
        return false;
    const auto *edit = static_cast<QLineEdit *>(watched);
    // Accepting the event suppresses the window's shortcut.
    event->setAccepted(!m_isRoutedToWindow || edit->isUndoAvailable() || edit->isRedoAvailable());
    return true;
}

} // namespace daybook
