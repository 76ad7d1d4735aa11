#pragma once

#include "sync/internal/widgets/inlinemessage.h"

#include <functional>

namespace daybook {

/// Shows a message over the bottom of its parent, so that the page does not move.
class Toast : public InlineMessage
{
    Q_OBJECT

public:
    explicit Toast(QWidget *parent);

    /// Shows the confirmation \p text with a button \p buttonText that calls \p handler.
    void showWithButton(const QString &text, const QString &buttonText, const std::function<void()> &handler);

Q_SIGNALS:
    /// Emitted with the distance in pixels from the top of the toast to the bottom of its parent, or with 0
    /// when the toast is hidden.
    void coveredHeightChanged(int height);

protected:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void place();

    std::function<void()> m_handler;
};

} // namespace daybook
