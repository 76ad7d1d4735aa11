#include "ui/pages/pagearea.h"

#include "models/subjects/medication/dosesetup.h"
#include "models/subjects/subject.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/actions/mainwindowactions.h"
#include "ui/editor/entryform.h"
#include "ui/editor/entrylookup.h"
#include "ui/entries/entrybrowser.h"
#include "ui/pages/entrypage.h"
#include "ui/pages/setuppanel.h"
#include "ui/pages/sidebardrawer.h"
#include "ui/sidebar/sidebar.h"
#include "ui/today/todaypage.h"
#include "ui/today/trackercard.h"
#include "ui/today/welcomepage.h"
#include "ui/widgets/steadyarea.h"

#include <QAction>
#include <QApplication>
#include <QScrollArea>
#include <QShowEvent>
#include <QStackedWidget>
#include <QVBoxLayout>

#include <array>

namespace daybook {

namespace {

// These texts are stored in the settings file.
constexpr QLatin1StringView lastPageKeyPrefix("last-page-");
/// Indexed by Destination::Page. The page of a tracker is stored as the tracker's id.
constexpr std::array storedPageNames = {"today", "all-entries", "not-synced"};

} // namespace

PageArea::PageArea(const Clock &clock, const AccountState &state, const MainWindowActions &actions,
                   QWidget *banners, QWidget *parent)
    : QWidget(parent),
      m_clock(clock),
      m_state(state),
      m_actions(actions),
      m_sidebar(new Sidebar(clock, state)),
      m_drawer(new SidebarDrawer(m_sidebar, this)),
      m_steadyArea(new SteadyArea),
      m_stack(new QStackedWidget),
      m_entryPage(new EntryPage(clock, state, actions))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_entryPage->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // It adapts to any width.
    m_stack->addWidget(createScrollArea(m_entryPage));
    m_entryPage->setBackgroundRole(QPalette::Base);
    auto *frame = new QVBoxLayout(this);
    frame->setContentsMargins(0, 0, 0, 0);
    frame->addWidget(m_steadyArea);
    auto *column = new QVBoxLayout(m_steadyArea);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(banners);
    column->addWidget(m_stack, 1);
    m_drawer->raise();
    openPage({});

    connect(&state, &AccountState::aboutToReset, this, [this] { m_lastPageKey.clear(); });
    connect(&state, &AccountState::statusChanged, this, &PageArea::followStatus);
    connect(&state, &AccountState::trackersChanged, this, &PageArea::followTrackers);
    connect(m_sidebar, &Sidebar::destinationChanged, this, &PageArea::showPage);
    connect(m_sidebar, &Sidebar::destinationActivated, this, &PageArea::activatePage);
    connect(m_drawer, &SidebarDrawer::collapsedChanged, this, &PageArea::sidebarCollapsedChanged);
    connect(m_drawer, &SidebarDrawer::dismissed, this, &PageArea::focusFirstInput);
    connect(actions.sidebar, &QAction::triggered, m_drawer, &SidebarDrawer::toggle);
    for (size_t page = 0; page < actions.pages.size(); ++page)
        connect(actions.pages[page], &QAction::triggered, this,
                [this, page] { activatePage({static_cast<Destination::Page>(page)}); });
    connect(actions.newEntry, &QAction::triggered, this, [this] {
        if (const auto id = currentTrackerId())
            return startEntry(*id);
        activatePage({});
        if (m_todayPage)
            m_todayPage->focusFirstSafeCard();
    });
    connect(qApp, &QApplication::focusChanged, m_stack,
            [this](const QWidget *previous, const QWidget *focused) { guardFocus(previous, focused); });
    connect(actions.find, &QAction::triggered, this, [this] {
        if (m_destination.page == Destination::Page::Today)
            showPage({Destination::Page::AllEntries});
        m_entryPage->focusSearch();
    });
    connectDueItems(m_entryPage->dueItems());
    connect(m_entryPage, &EntryPage::trackerBadgeClicked, this, [this](const Record &record) {
        showPage({Destination::Page::NotSynced});
        m_entryPage->browser().openRecord(record.id);
    });
}

std::optional<RecordId> PageArea::currentTrackerId() const
{
    if (m_destination.page != Destination::Page::Tracker)
        return {};
    return m_destination.trackerId;
}

void PageArea::showPage(const Destination &destination)
{
    if (destination != m_destination)
        openPage(destination);
    else
        m_steadyArea->release();
    if (m_lastPageKey.isEmpty())
        return;
    if (const auto id = currentTrackerId())
        m_lastPages[m_lastPageKey] = id->toString();
    else
        m_lastPages[m_lastPageKey] =
            QString::fromLatin1(storedPageNames[static_cast<size_t>(m_destination.page)]);
}

void PageArea::activatePage(const Destination &destination)
{
    showPage(destination);
    focusFirstInput();
}

void PageArea::startEntry(const RecordId &trackerId)
{
    activatePage(Destination::forTracker(trackerId));
    m_entryPage->form().setFocus(Qt::ShortcutFocusReason);
}

void PageArea::reset()
{
    openPage(m_destination.page == Destination::Page::AllEntries ? m_destination : Destination());
    if (m_todayPage)
        m_todayPage->reset();
}

void PageArea::followStatus(const ViewState &status)
{
    const QString key = lastPageKeyPrefix + QString::number(status.account.id.key());
    if (std::exchange(m_lastPageKey, key) != key)
        restoreLastPage();
    if (status.account.isLocalOnly() && m_destination.page == Destination::Page::NotSynced)
        showPage({});
}

/// Opens Today if the current tracker is no longer listed, unless the user is typing an entry for it.
void PageArea::followTrackers(const TrackerList &trackers)
{
    const auto id = currentTrackerId();
    const QList<Tracker> listed = trackers.listed();
    if (!id || std::ranges::find(listed, *id, &Tracker::id) != listed.end())
        return;
    const EntryForm &form = m_entryPage->form();
    if ((!form.hasUnsavedChanges() && !form.hasJournalText()) ||
        !form.isAncestorOf(QApplication::focusWidget()))
        activatePage({});
}

QStringList PageArea::labels(const RecordId &trackerId) const
{
    return m_lookup ? m_lookup->labels(trackerId) : QStringList();
}

void PageArea::setLookup(const EntryLookup *lookup)
{
    m_lookup = lookup;
    m_entryPage->form().setLookup(lookup);
    if (m_todayPage)
        m_todayPage->setLookup(lookup);
}

void PageArea::setCoveredHeight(int height)
{
    m_coveredHeight = height;
    if (m_todayPage)
        m_todayPage->setCoveredHeight(height);
}

int PageArea::unsavedInputCount() const
{
    return int{m_entryPage->form().hasUnsavedChanges()} +
           int{m_todayPage && m_todayPage->hasUnsavedChanges()};
}

void PageArea::saveState(QVariantMap &state) const
{
    state.insert(m_lastPages);
    m_entryPage->saveState(state);
}

void PageArea::restoreState(const QVariantMap &state)
{
    for (auto it = state.begin(); it != state.end(); ++it) {
        if (it.key().startsWith(lastPageKeyPrefix))
            m_lastPages.insert(it.key(), it.value());
    }
    m_entryPage->restoreState(state);
    restoreLastPage();
}

/// Returns a size that is independent of the layout, because the pages hide sections and then scroll as they
/// shrink.
QSize PageArea::minimumSizeHint() const
{
    return {std::min(fontMetrics().averageCharWidth() * 84, 640), std::min(fontMetrics().height() * 4, 56)};
}

void PageArea::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    updateStack();
    if (!event->spontaneous())
        focusFirstInput();
}

void PageArea::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    const int minPageWidth = fontMetrics().averageCharWidth() * 90;
    const bool isNarrow = width() < m_sidebar->sizeHint().width() + minPageWidth;
    m_drawer->setCollapsed(isNarrow);
    layout()->setContentsMargins(isNarrow ? 0 : m_drawer->width(), 0, 0, 0);
}

void PageArea::openPage(const Destination &destination)
{
    m_destination = destination;
    m_sidebar->setDestination(destination);
    m_actions.syncDetails->setEnabled(destination.page != Destination::Page::Today);
    m_entryPage->setDestination(destination);
    updateStack();
    // The focused input must not pass to another tracker.
    if (m_stack->isAncestorOf(window()->focusWidget()) &&
        (destination.page == Destination::Page::Today || currentTrackerId()))
        focusFirstInput();
    Q_EMIT currentPageChanged(m_destination);
    m_steadyArea->release();
}

void PageArea::restoreLastPage()
{
    const QString stored = m_lastPages.value(m_lastPageKey).toString();
    for (size_t page = 0; page < storedPageNames.size(); ++page) {
        if (stored == QLatin1StringView(storedPageNames[page]))
            showPage({static_cast<Destination::Page>(page)});
    }
    for (const Tracker &tracker : m_state.trackers().listed()) {
        if (stored == tracker.id.toString())
            showPage(Destination::forTracker(tracker.id));
    }
}

void PageArea::updateStack()
{
    const bool isToday = m_destination.page == Destination::Page::Today;
    if (isToday && !m_todayPage && isVisible())
        createTodayPage();
    if (isToday && m_todayPage)
        m_stack->setCurrentWidget(m_todayPage);
    else
        m_stack->setCurrentIndex(0);
}

void PageArea::createTodayPage()
{
    m_todayPage = new TodayPage(m_clock, m_state);
    m_todayPage->setLookup(m_lookup);
    m_todayPage->setCoveredHeight(m_coveredHeight);
    m_stack->addWidget(m_todayPage);
    auto *dueItems = new DueItemList(m_clock, m_state);
    m_todayPage->addTopWidget(dueItems);
    dueItems->setDestination({Destination::Page::Today});
    connectDueItems(*dueItems);
    connect(m_todayPage, &TodayPage::dayCheckRequested, this, &PageArea::dayCheckRequested);
    connect(m_todayPage, &TodayPage::addEntryRequested, this, &PageArea::quickAddRequested);
    const WelcomePage *welcome = &m_todayPage->welcomePage();
    connect(welcome, &WelcomePage::sampleDataRequested, this, &PageArea::sampleDataRequested);
    connect(welcome, &WelcomePage::templateChosen, this, &PageArea::templateChosen);
    connect(welcome, &WelcomePage::importRequested, m_actions.importEntries, &QAction::trigger);
    connect(welcome, &WelcomePage::signInRequested, m_actions.signIn, &QAction::trigger);
    connect(m_todayPage, &TodayPage::trackerRequested, this,
            [this](const RecordId &id) { activatePage(Destination::forTracker(id)); });
    connect(m_todayPage, &TodayPage::entryFormRequested, this,
            [this](const RecordId &id, const QString &values, const QString &label) {
                startEntry(id);
                m_entryPage->form().submit(values, label);
            });
}

void PageArea::connectDueItems(const DueItemList &list)
{
    connect(&list, &DueItemList::commandChosen, this, &PageArea::dueCommandChosen);
    connect(&list, &DueItemList::reminderDone, this, &PageArea::finishReminder);
    connect(&list, &DueItemList::reminderPostponed, this, &PageArea::reminderPostponed);
    connect(&list, &DueItemList::reminderSkipped, this, &PageArea::reminderSkipped);
    connect(&list, &DueItemList::doseCommandChosen, this, &PageArea::doseCommandChosen);
    connect(&list, &DueItemList::refillRequested, this, [this](const RecordId &id) {
        activatePage(Destination::forTracker(id));
        m_entryPage->setupPanel().focusQuestion(doseitem::stock);
    });
    connect(&list, &DueItemList::emptied, this, &PageArea::focusFirstInput);
}

/// Records the entry for \p reminder if it needs no input, and otherwise focuses that input.
void PageArea::finishReminder(const DueReminder &reminder)
{
    const Tracker tracker = m_state.trackers().forId(reminder.trackerId);
    const EntryStyle::Done action = entryStyleOf(tracker).done;
    if (action == EntryStyle::Done::Skip)
        Q_EMIT reminderSkipped(reminder);
    else if (action == EntryStyle::Done::CheckDay)
        Q_EMIT dayCheckRequested(tracker.id, reminder.time.day, true);
    else if (action == EntryStyle::Done::AddDefault)
        Q_EMIT doseCommandChosen(
            {DoseCommand::Take, tracker.id, DoseTime{reminder.time.day, reminder.time.time}});
    else if (m_destination.page != Destination::Page::Today || !m_todayPage->focusCard(tracker.id))
        startEntry(tracker.id);
}

void PageArea::focusFirstInput()
{
    m_drawer->closeOverlay();
    if (m_destination.page != Destination::Page::Today)
        m_entryPage->focusFirstInput();
    else if (m_todayPage)
        m_todayPage->focusFirstInput();
}

/// When the focused widget disappears, Qt focuses the next one. Corrects this if Enter could then record an
/// entry. A move within a form or a card is not corrected, because the user has chosen that input.
void PageArea::guardFocus(const QWidget *previous, const QWidget *focused)
{
    if (!focused || !previous || previous->isVisible() || previous->window() != window())
        return;
    for (const QWidget *part = focused; m_stack->isAncestorOf(part) && !part->isAncestorOf(previous);
         part = part->parentWidget()) {
        const auto *card = qobject_cast<const TrackerCard *>(part);
        if ((card && !card->isSafeToFocus()) || qobject_cast<const DueItemList *>(part) ||
            (part == &m_entryPage->form() && isRecordedByOneKey(currentTracker())))
            return focusFirstInput();
    }
}

} // namespace daybook
