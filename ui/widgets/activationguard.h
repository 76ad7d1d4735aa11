#pragma once

#include <QObject>
#include <QPointF>

class QInputEvent;
class QWidget;

namespace daybook {

/// Makes a double click or a repeated key press run a command once, in all windows of the application.
///
/// After a button, a menu item or the Enter key has run a command, the guard discards the same input for the
/// double-click interval, and while the key is held down. This also protects any control that the command has
/// moved under the pointer or given the focus. Any other input ends the interval.
///
/// Tool buttons, checkable buttons and line breaks in text are exempt.
class ActivationGuard final : public QObject
{
    Q_OBJECT

public:
    explicit ActivationGuard(QObject *parent = nullptr);

    /// Exempts \p widget and its children. Use this for navigation, which users repeat quickly on purpose.
    static void exempt(QWidget &widget);
    /// Returns true if exempt() applies to \p widget.
    static bool isExempt(const QWidget &widget);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    bool filterWindowEvent(QEvent &event);
    bool filterPress(const QInputEvent &event, QKeyCombination key, QPointF position, bool isAutoRepeat);
    bool runsCommand(const QObject &receiver, const QEvent &event) const;

    // The last press that was delivered.
    QKeyCombination m_key; ///< Qt::Key_unknown for a mouse button
    QPointF m_position;
    quint64 m_timestamp = 0;
    bool m_hasRunCommand = false;

    bool m_isDiscardingClick = false;
};

} // namespace daybook
