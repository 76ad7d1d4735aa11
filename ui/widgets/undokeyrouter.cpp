#include "ui/widgets/undokeyrouter.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPlainTextEdit>

namespace daybook {

UndoKeyRouter::UndoKeyRouter(QList<QKeySequence> keys, QWidget *window)
    : QObject(window),
      m_keys(std::move(keys))
{
    // Forms and cards create their inputs on demand, so watch each widget when it receives the focus.
    connect(qApp, &QApplication::focusChanged, this, [this, window](QWidget *, QWidget *focused) {
        if (!focused || focused->window() != window || qobject_cast<QAbstractItemView *>(focused))
            return;
        focused->installEventFilter(this);
        if (const auto *edit = qobject_cast<QLineEdit *>(focused))
            connect(edit, &QLineEdit::textEdited, this, &UndoKeyRouter::routeToText, Qt::UniqueConnection);
    });
}

void UndoKeyRouter::routeToText()
{
    m_isRoutedToWindow = false;
    m_lastEdited = qobject_cast<QLineEdit *>(sender());
}

bool UndoKeyRouter::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride ||
        !m_keys.contains(QKeySequence(static_cast<QKeyEvent *>(event)->keyCombination())))
        return false;
    // Accepting the event suppresses the window's shortcut.
    if (const auto *edit = qobject_cast<QLineEdit *>(watched)) {
        event->setAccepted(!m_isRoutedToWindow || edit->isUndoAvailable() || edit->isRedoAvailable());
        return true;
    }
    if (const auto *area = qobject_cast<QPlainTextEdit *>(watched)) {
        const QTextDocument *text = area->document();
        event->setAccepted(!m_isRoutedToWindow || text->isUndoAvailable() || text->isRedoAvailable());
        return true;
    }
    const bool hasDraft = m_lastEdited && m_lastEdited->isVisible() && !m_lastEdited->text().isEmpty();
    if (m_isRoutedToWindow || !hasDraft)
        return false;
    event->accept();
    return true;
}

} // namespace daybook
