#pragma once

#include <QLabel>

class QAbstractItemView;

namespace daybook {

/// What a view says in its middle while it has no rows. **Owner:** the view, which has its model already.
class PlaceholderLabel final : public QLabel
{
    Q_OBJECT

public:
    PlaceholderLabel(const QString &text, QAbstractItemView *view);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};

} // namespace daybook
