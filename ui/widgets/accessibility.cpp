#include "ui/widgets/accessibility.h"

#include <QAccessibleWidget>
#include <QWidget>

namespace daybook {

namespace {

constexpr QLatin1StringView voiceName("voice");

QAccessibleInterface *notification(const QString &, QObject *object)
{
    return object->objectName() == voiceName
               ? new QAccessibleWidget(static_cast<QWidget *>(object), QAccessible::Notification)
               : nullptr;
}

} // namespace

/// Qt 6.4 has no event for it, but screen readers say the name of a notification when it is shown: that is a
/// widget of no size here.
void announce(const QWidget *from, const QString &text)
{
    QAccessible::installFactory(notification);
    auto *voice = from->window()->findChild<QWidget *>(voiceName, Qt::FindDirectChildrenOnly);
    if (!voice) {
        voice = new QWidget(from->window());
        voice->setObjectName(voiceName);
        voice->resize(0, 0);
    }
    voice->hide();
    voice->setAccessibleName(text);
    voice->show();
}

} // namespace daybook
