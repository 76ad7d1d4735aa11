#pragma once

#include "tests/support/testing.h"
#include "tests/ui/widgetlookup.h"

#include <QApplication>
#include <QDialog>
#include <QMainWindow>
#include <QMenuBar>

#include <algorithm>

namespace daybook {

/// Operates a window and its dialogs with key events only. Each key goes to the widget that has the focus.
class KeyboardDriver
{
public:
    explicit KeyboardDriver(QMainWindow &window) : m_window(window) {}

    /// Activates the topmost dialog or the window, as a window manager would, and returns its focus widget.
    QWidget *focusWidget() const
    {
        QCoreApplication::processEvents();
        if (QWidget *popup = QApplication::activePopupWidget())
            return popup;
        QWidget *top = &m_window;
        for (QDialog *dialog : m_window.findChildren<QDialog *>())
            top = dialog->isVisible() ? dialog : top;
        if (QApplication::activeWindow() != top) {
            top->activateWindow();
            QCoreApplication::processEvents();
        }
        return top->focusWidget() ? top->focusWidget() : top;
    }

    void press(QKeyCombination key) const
    {
        QTest::keyClick(focusWidget(), key.key(), key.keyboardModifiers());
    }

    /// Types \p text. A line break presses Enter, and a tab presses Tab.
    void type(const QString &text) const
    {
        for (const QChar c : text) {
            if (c == u'\n' || c == u'\t')
                press(c == u'\n' ? Qt::Key_Return : Qt::Key_Tab);
            else if (c.unicode() > 127)
                QTest::sendKeyEvent(QTest::Click, focusWidget(), Qt::Key_unknown, QString(c), {});
            else
                QTest::keyClick(focusWidget(), c.toLatin1());
        }
    }

    /// Presses Tab until the focus is in the next widget with the object name \p name.
    void tabTo(const char *name) const
    {
        for (int i = 0; i < 60; ++i) {
            press(Qt::Key_Tab);
            if (focusWidget()->objectName() == QLatin1StringView(name))
                return;
        }
        QFAIL(qPrintable(QStringLiteral("Tab does not reach ") + QLatin1StringView(name)));
    }

    /// Triggers the action \p name with its shortcut, or through its menu if it has none.
    void trigger(const char *name) const
    {
        QAction *action = childNamed<QAction>(m_window, name);
        QVERIFY2(action->isEnabled(), name);
        if (action->shortcut().isEmpty() || action->shortcutContext() != Qt::WindowShortcut)
            chooseFromMenuBar(action);
        else
            press(action->shortcut()[0]);
    }

    /// Opens the menus that lead to \p action and chooses it. The action can be that of a submenu, or be
    /// in a context menu.
    void chooseFromMenuBar(QAction *action) const
    {
        if (m_window.menuBar()->actions().contains(action))
            return press(QKeySequence::mnemonic(action->text())[0]);
        for (QObject *owner : action->associatedObjects()) {
            auto *widget = qobject_cast<QWidget *>(owner);
            if (const auto *menu = qobject_cast<QMenu *>(owner))
                chooseFromMenuBar(menu->menuAction());
            else if (widget && widget->contextMenuPolicy() == Qt::ActionsContextMenu)
                openContextMenu(*widget);
            else
                continue;
            return chooseFromMenu([action](const QAction *item) { return item == action; });
        }
        QFAIL("The action is in no menu");
    }

    /// Chooses the first item of the open menu that satisfies \p isWanted.
    void chooseFromMenu(const std::function<bool(const QAction *)> &isWanted) const
    {
        const auto *menu = qobject_cast<QMenu *>(focusWidget());
        QVERIFY(menu);
        for (qsizetype i = 0; i <= menu->actions().size(); ++i) {
            if (menu->activeAction() && isWanted(menu->activeAction()))
                return press(Qt::Key_Return);
            press(Qt::Key_Down);
        }
        QFAIL("The menu has no such item");
    }

private:
    /// Opens the menu that Qt would show for \p widget, but without a nested event loop.
    static void openContextMenu(QWidget &widget)
    {
        auto *menu = new QMenu(&widget);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        menu->addActions(widget.actions());
        menu->popup(widget.mapToGlobal(QPoint()));
    }

    QMainWindow &m_window;
};

} // namespace daybook
