#pragma once

#include <QLabel>

class QAbstractItemView;

namespace daybook {

/// What a view says in its middle while it has no rows. **Owner:** the view, which has its model already.
class EmptyText final : public QLabel
{
    Q_OBJECT

public:
    EmptyText(const QString &text, QAbstractItemView *view);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
};

} // namespace daybook
