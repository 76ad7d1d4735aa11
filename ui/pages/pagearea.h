#pragma once

#include "models/statistics/statistics.h"
#include "models/tracker/trackerlist.h"
#include "ui/presentation/viewstate.h"
#include "ui/sidebar/destination.h"

#include <QWidget>

class QStackedWidget;

namespace daybook {

class EntryLookup;
class EntryPage;
class OverviewPage;
class Sidebar;
class SidebarDrawer;
struct MainWindowActions;

/// Shows the sidebar and the current page, and remembers the last page of each account.
class PageArea final : public QWidget
{
    Q_OBJECT

public:
    /// Places \p banners above the pages and takes ownership of it. \p clock and \p actions must outlive the
    /// widget.
    PageArea(const Clock &clock, const MainWindowActions &actions, QWidget *banners,
             QWidget *parent = nullptr);

    const Destination &currentPage() const { return m_destination; }
    /// Returns the key of the tracker whose page is open.
    std::optional<QString> currentTrackerKey() const;
    void showPage(const Destination &destination);
    /// Opens \p destination and focuses its first input.
    void activatePage(const Destination &destination);

    /// Removes the trackers of the previous account. The next setViewState() opens the last page of its
    /// account.
    void reset();
    void setViewState(const ViewState &viewState);
    /// Opens the Overview if the current tracker is no longer listed, unless the user is typing an entry for
    /// it.
    void setTrackers(const TrackerList &trackers);
    const TrackerList &trackers() const { return m_trackers; }
    void setSummaries(const TrackerSummaries &summaries);
    void setLookup(const EntryLookup *lookup);
    /// Returns true if a form on any page has unsaved input.
    bool hasUnsavedChanges() const;

    Sidebar &sidebar() { return *m_sidebar; }
    EntryPage &entryPage() { return *m_entryPage; }
    OverviewPage *overviewPage() { return m_overviewPage; } ///< Null until the page is first shown.

    /// Adds the last pages and the layout to \p state. Trackers are stored by id, not by name.
    void saveState(QVariantMap &state) const;
    void restoreState(const QVariantMap &state);

    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void currentPageChanged(const daybook::Destination &destination);
    void sidebarCollapsedChanged(bool collapsed);
    /// Forwards OverviewPage::addEntryRequested().
    void quickAddRequested(const daybook::EntryFields &fields);
    void templateChosen(const QString &id);

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void openPage(const Destination &destination);
    void restoreLastPage();
    void updateStack();
    void createOverviewPage();
    void focusFirstInput();

    const Clock &m_clock;
    const MainWindowActions &m_actions;
    Sidebar *m_sidebar;
    SidebarDrawer *m_drawer;
    QStackedWidget *m_stack;
    EntryPage *m_entryPage;
    OverviewPage *m_overviewPage = nullptr;

    Destination m_destination;
    TrackerList m_trackers;
    TrackerSummaries m_summaries;
    ViewState m_viewState;
    const EntryLookup *m_lookup = nullptr;
    QString m_lastPageKey; ///< the key of the current account in m_lastPages; empty after reset()
    QVariantMap m_lastPages;
};

} // namespace daybook
