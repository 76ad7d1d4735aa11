#include "sync/internal/widgets/placeholderlabel.h"

#include <QAbstractItemView>
#include <QEvent>

namespace daybook {

PlaceholderLabel::PlaceholderLabel(const QString &text, QAbstractItemView *view)
    : QLabel(text, view->viewport())
{
    setAlignment(Qt::AlignCenter);
    setWordWrap(true);
    setTextFormat(Qt::PlainText);
    setForegroundRole(QPalette::PlaceholderText);
    setAttribute(Qt::WA_TransparentForMouseEvents);
    view->viewport()->installEventFilter(this);
    const QAbstractItemModel *model = view->model();
    const auto updateVisibility = [this, model] { setVisible(model->rowCount() == 0); };
    connect(model, &QAbstractItemModel::rowsInserted, this, updateVisibility);
    connect(model, &QAbstractItemModel::rowsRemoved, this, updateVisibility);
    connect(model, &QAbstractItemModel::modelReset, this, updateVisibility);
    connect(model, &QAbstractItemModel::layoutChanged, this, updateVisibility);
    updateVisibility();
}

/// Follows the viewport's size. A layout would miss the resize that the header causes when the view is first
/// shown.
bool PlaceholderLabel::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::Show)
        setGeometry(parentWidget()->rect());
    return QLabel::eventFilter(watched, event);
}

} // namespace daybook
