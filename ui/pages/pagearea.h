#pragma once

#include "models/checks/checkedentry.h"
#include "ui/actions/destination.h"
#include "ui/presentation/accountstate.h"
#include "ui/recurring/dueitemlist.h"

#include <QWidget>

class QStackedWidget;

namespace daybook {

class EntryLookup;
class EntryPage;
class TodayPage;
class Sidebar;
class SidebarDrawer;
class SteadyArea;
struct MainWindowActions;

/// Shows the sidebar and the current page, and remembers the last page of each account.
class PageArea final : public QWidget
{
    Q_OBJECT

public:
    /// Places \p banners above the pages and takes ownership of it. The other arguments must outlive the
    /// widget.
    PageArea(const Clock &clock, const AccountState &state, const MainWindowActions &actions,
             QWidget *banners, QWidget *parent = nullptr);

    const Destination &currentPage() const { return m_destination; }
    /// Returns the id of the tracker whose page is open.
    std::optional<RecordId> currentTrackerId() const;
    Tracker currentTracker() const
    {
        return m_state.trackers().forId(currentTrackerId().value_or(RecordId()));
    }
    void showPage(const Destination &destination);
    /// Opens \p destination and focuses its first input, unless a stray key could record an entry there.
    void activatePage(const Destination &destination);
    /// Opens the page of \p trackerId and focuses its form.
    void startEntry(const RecordId &trackerId);

    /// Leaves the pages of the previous account. Call this after AccountState::reset(). The next status opens
    /// the last page of its account.
    void reset();
    /// Sets the source of labels and earlier values for the forms. \p lookup may be null and is not owned.
    void setLookup(const EntryLookup *lookup);
    QStringList labels(const RecordId &trackerId) const; ///< see EntryLookup::labels()
    /// Sets the height in pixels that a message covers at the bottom. See TodayPage::setCoveredHeight().
    void setCoveredHeight(int height);
    /// Returns the number of pages with unsaved input.
    int unsavedInputCount() const;

    Sidebar &sidebar() { return *m_sidebar; }
    SteadyArea &steadyArea() { return *m_steadyArea; } ///< contains the banners and the pages
    EntryPage &entryPage() { return *m_entryPage; }
    TodayPage *todayPage() { return m_todayPage; } ///< Null until the page is first shown.

    /// Adds the last pages and the layout to \p state. Trackers are stored by id, not by name.
    void saveState(QVariantMap &state) const;
    void restoreState(const QVariantMap &state);

    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void currentPageChanged(const daybook::Destination &destination);
    void sidebarCollapsedChanged(bool collapsed);
    /// Forwards TodayPage::addEntryRequested().
    void quickAddRequested(const daybook::CheckedEntry &entry);
    /// Forwards DueItemList::commandChosen() of all pages.
    void dueCommandChosen(daybook::DueItemList::Command command, const QList<daybook::DueItem> &items);
    void templateChosen(const QString &id);
    void sampleDataRequested();
    /// Requests to add the one-click entry of the tracker \p trackerId on \p day, or to remove it.
    void dayCheckRequested(const daybook::RecordId &trackerId, QDate day, bool isChecked);
    void doseCommandChosen(const daybook::DoseCommand &command);
    void reminderPostponed(const daybook::DueReminder &reminder);
    void reminderSkipped(const daybook::DueReminder &reminder);

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void followStatus(const ViewState &status);
    void followTrackers(const TrackerList &trackers);
    void openPage(const Destination &destination);
    void restoreLastPage();
    void updateStack();
    void createTodayPage();
    void connectDueItems(const DueItemList &list);
    void finishReminder(const DueReminder &reminder);
    void focusFirstInput();
    void guardFocus(const QWidget *previous, const QWidget *focused);

    const Clock &m_clock;
    const AccountState &m_state;
    const MainWindowActions &m_actions;
    Sidebar *m_sidebar;
    SidebarDrawer *m_drawer;
    SteadyArea *m_steadyArea;
    QStackedWidget *m_stack;
    EntryPage *m_entryPage;
    TodayPage *m_todayPage = nullptr;

    Destination m_destination;
    const EntryLookup *m_lookup = nullptr;
    int m_coveredHeight = 0;
    QString m_lastPageKey; ///< the key of the current account in m_lastPages; empty between accounts
    QVariantMap m_lastPages;
};

} // namespace daybook
