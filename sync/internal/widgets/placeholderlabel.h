#pragma once

#include <QLabel>

class QAbstractItemView;

namespace daybook {

/// A centered text that is visible while an item view has no rows.
class PlaceholderLabel final : public QLabel
{
    Q_OBJECT

public:
    /// Creates the label as a child of \p view's viewport. The view must already have its model.
    PlaceholderLabel(const QString &text, QAbstractItemView *view);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};

} // namespace daybook
