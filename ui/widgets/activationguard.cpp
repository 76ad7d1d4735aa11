#include "ui/widgets/activationguard.h"

#include <QApplication>
#include <QKeyEvent>
#include <QMenu>
#include <QPlainTextEdit>
#include <QToolButton>

namespace daybook {

namespace {

constexpr auto *activationExemptProperty = "isExemptFromActivationGuard";

} // namespace

ActivationGuard::ActivationGuard(QObject *parent) : QObject(parent) { qApp->installEventFilter(this); }

void ActivationGuard::exempt(QWidget &widget) { widget.setProperty(activationExemptProperty, true); }

bool ActivationGuard::isExempt(const QWidget &widget)
{
    return widget.property(activationExemptProperty).toBool() ||
           (!widget.isWindow() && isExempt(*widget.parentWidget()));
}

// Each input event first reaches a QWindow, which then forwards it to a widget.
bool ActivationGuard::eventFilter(QObject *watched, QEvent *event)
{
    if (watched->isWindowType())
        return filterWindowEvent(*event);
    m_hasRunCommand = m_hasRunCommand || runsCommand(*watched, *event);
    return false;
}

bool ActivationGuard::filterWindowEvent(QEvent &event)
{
    switch (event.type()) {
    case QEvent::ShortcutOverride:
    case QEvent::KeyPress: {
        const auto &key = static_cast<QKeyEvent &>(event);
        if (key.key() >= Qt::Key_Shift && key.key() <= Qt::Key_Alt) // The modifier keys.
            return false;
        const bool isEnter = key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter;
        const QKeyCombination combination = isEnter ? QKeyCombination(Qt::Key_Return) : key.keyCombination();
        if (!filterPress(key, combination, {}, key.isAutoRepeat()))
            return false;
        event.accept(); // Suppresses the shortcut.
        return true;
    }
    case QEvent::MouseButtonPress: {
        const auto &mouse = static_cast<QMouseEvent &>(event);
        m_isDiscardingClick = filterPress(mouse, Qt::Key_unknown, mouse.globalPosition(), false);
        return m_isDiscardingClick;
    }
    case QEvent::MouseButtonDblClick:
    case QEvent::MouseButtonRelease: return m_isDiscardingClick;
    default: return false;
    }
}

/// Returns true if the press repeats a command. Otherwise, records it as the last press.
bool ActivationGuard::filterPress(const QInputEvent &event, QKeyCombination key, QPointF position,
                                  bool isAutoRepeat)
{
    // Unlike a clock, the timestamps do not include the time that the command has taken.
    const bool isQuick =
        event.timestamp() - m_timestamp < static_cast<quint64>(QApplication::doubleClickInterval());
    const bool isSame =
        key == m_key && (position - m_position).manhattanLength() <= QApplication::startDragDistance();
    if (m_hasRunCommand && isSame && (isQuick || isAutoRepeat))
        return true;
    m_key = key;
    m_position = position;
    m_timestamp = event.timestamp();
    m_hasRunCommand = false;
    return false;
}

bool ActivationGuard::runsCommand(const QObject &receiver, const QEvent &event) const
{
    const bool isClick =
        event.type() == QEvent::MouseButtonPress || event.type() == QEvent::MouseButtonDblClick;
    const bool isShortcut = event.type() == QEvent::Shortcut;
    if (!isClick && !isShortcut && event.type() != QEvent::KeyPress)
        return false;
    const bool isEnter = m_key.key() == Qt::Key_Return;
    const auto *widget = qobject_cast<const QWidget *>(&receiver);
    if (widget && isExempt(*widget))
        return false;
    if (const auto *menu = qobject_cast<const QMenu *>(widget))
        return menu->activeAction() && !menu->activeAction()->menu() &&
               (isEnter || (isClick && menu->geometry().contains(m_position.toPoint())));
    if (isEnter) // In a popup list, Enter only chooses an item.
        return !QApplication::activePopupWidget() && !qobject_cast<const QPlainTextEdit *>(widget);
    const auto *button = qobject_cast<const QAbstractButton *>(widget);
    return button && !button->isCheckable() && !qobject_cast<const QToolButton *>(button) &&
           (isClick || isShortcut || m_key.key() == Qt::Key_Space);
}

} // namespace daybook
