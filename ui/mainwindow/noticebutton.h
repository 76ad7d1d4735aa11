#pragma once

#include <QToolButton>

namespace daybook {

class AccountState;
class PageArea;

/// Names the reminders that the current page does not list, and the rows and banners that wait in its
/// SteadyArea. The button is hidden if there are none. It belongs in the menu bar, where it moves nothing.
class NoticeButton final : public QToolButton
{
    Q_OBJECT

public:
    /// A click opens Today in \p pages. Both arguments must stay valid while the button is used.
    NoticeButton(const AccountState &state, PageArea &pages, QWidget *parent = nullptr);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void updateText();

    const AccountState &m_state;
    PageArea &m_pages;
};

} // namespace daybook
