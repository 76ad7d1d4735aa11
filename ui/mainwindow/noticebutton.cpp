#include "ui/mainwindow/noticebutton.h"

#include "sync/internal/widgets/themedicon.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/pages/pagearea.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/painting.h"
#include "ui/widgets/steadyarea.h"

namespace daybook {

using namespace Qt::StringLiterals;

NoticeButton::NoticeButton(const AccountState &state, PageArea &pages, QWidget *parent)
    : QToolButton(parent),
      m_state(state),
      m_pages(pages)
{
    setObjectName(u"noticeButton"_s);
    setAutoRaise(true);
    setFocusPolicy(Qt::NoFocus); // The menu has Today too.
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setIcon(themedIcon("waiting"_L1, Severity::Warning));
    setFont(scaledFont(font(), 1, QFont::Bold));
    setFixedHeight(fontMetrics().height() + 6); // A higher button would enlarge the menu bar.
    hide();

    connect(this, &QToolButton::clicked, &pages, [&pages] { pages.activatePage({}); });
    connect(&state, &AccountState::dueRemindersChanged, this, &NoticeButton::updateText);
    connect(&state, &AccountState::trackersChanged, this, &NoticeButton::updateText);
    connect(&pages.steadyArea(), &SteadyArea::noticesChanged, this, &NoticeButton::updateText);
}

void NoticeButton::updateText()
{
    const Destination &page = m_pages.currentPage();
    const bool listsAll = page.page == Destination::Page::Today;
    QStringList titles;
    for (const DueReminder &reminder : m_state.dueReminders()) {
        if (!listsAll && page != Destination::forTracker(reminder.trackerId) && !m_state.awaitsFirstSync())
            titles += m_state.trackers().forId(reminder.trackerId).title();
    }
    QStringList notices = m_pages.steadyArea().notices();
    if (!titles.isEmpty())
        notices.prepend(DueItemList::noticeText(titles));
    const QString fullText = notices.join(u" · "_s);
    if (fullText == accessibleName())
        return;
    constexpr int maxWidthInLines = 13; // The menus also fit into the narrowest window.
    hide();                             // QMenuBar measures a corner widget only when it appears.
    setText(fontMetrics()
                .elidedText(fullText, Qt::ElideRight, maxWidthInLines * fontMetrics().height())
                .replace(u'&', "&&"_L1));
    setAccessibleName(fullText);
    setToolTip(plainToolTip(notices.join(u'\n')));
    setHidden(notices.isEmpty());
}

void NoticeButton::paintEvent(QPaintEvent *event)
{
    paintBannerBackground(*this);
    QToolButton::paintEvent(event);
}

} // namespace daybook
