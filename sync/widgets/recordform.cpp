#include "sync/widgets/recordform.h"

#include "sync/widgets/widgetbinding.h"

#include <QMetaProperty>
#include <QWidget>

namespace daybook {

RecordForm::RecordForm(RecordEditor *editor) : QObject(editor) {}

bool RecordForm::bind(QWidget *widget, const QString &field)
{
    if (!widget->metaObject()->userProperty().hasNotifySignal()) {
        qWarning("RecordForm: %s has no USER property with a NOTIFY signal",
                 widget->metaObject()->className());
        return false;
    }
    auto *binding = new WidgetBinding(static_cast<RecordEditor &>(*parent()), field, *widget);
    connect(this, &QObject::destroyed, binding, [binding] { delete binding; });
    return true;
}

} // namespace daybook
