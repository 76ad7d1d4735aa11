#pragma once

#include <QLabel>
#include <QList>
#include <QString>
#include <QWidget>

namespace daybook {

/// Returns the descendant of \p parent that has the type \p T and the object name \p name.
///
/// Never returns null: aborts the test with a message if there is no such object.
template<typename T>
T *childNamed(const QObject &parent, const char *name)
{
    T *child = parent.findChild<T *>(QString::fromLatin1(name));
    if (!child)
        qFatal("%s has no %s named \"%s\"", parent.metaObject()->className(), T::staticMetaObject.className(),
               name);
    return child;
}

/// Returns the descendants of \p parent that have the type \p T and are visible when \p parent is shown.
///
/// If \p name is given, returns only the widgets with that object name.
template<typename T>
QList<T *> visibleChildren(const QWidget &parent, const char *name = nullptr)
{
    QList<T *> children =
        name ? parent.findChildren<T *>(QString::fromLatin1(name)) : parent.findChildren<T *>();
    children.removeIf([&parent](const T *child) { return !child->isVisibleTo(&parent); });
    return children;
}

/// Returns the text of the label \p name in \p parent, or an empty string if the label is hidden.
inline QString visibleText(const QWidget &parent, const char *name)
{
    const auto *label = childNamed<QLabel>(parent, name);
    return label->isVisibleTo(&parent) ? label->text() : QString();
}

} // namespace daybook
