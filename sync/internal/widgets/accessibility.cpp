#include "sync/internal/widgets/accessibility.h"

#include <QAccessibleWidget>
#include <QWidget>

namespace daybook {

namespace {

constexpr QLatin1StringView announcerObjectName("announcer");

QAccessibleInterface *createAnnouncerInterface(const QString &, QObject *object)
{
    if (object->objectName() != announcerObjectName)
        return nullptr;
    return new QAccessibleWidget(static_cast<QWidget *>(object), QAccessible::Notification);
}

} // namespace

// Qt 6.4 has no announcement event. Screen readers speak the name of a notification when it is shown, so show
// a zero-sized widget with that role.
void announce(const QWidget *widget, const QString &text)
{
    QAccessible::installFactory(createAnnouncerInterface);
    auto *announcer = widget->window()->findChild<QWidget *>(announcerObjectName, Qt::FindDirectChildrenOnly);
    if (!announcer) {
        announcer = new QWidget(widget->window());
        announcer->setObjectName(announcerObjectName);
        announcer->resize(0, 0);
    }
    announcer->hide();
    announcer->setAccessibleName(text);
    announcer->show();
}

} // namespace daybook
