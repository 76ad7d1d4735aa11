#pragma once

#include "ui/actions/destination.h"
#include "ui/pages/periodselector.h"
#include "ui/presentation/accountstate.h"

#include <QWidget>

class QComboBox;
class QHBoxLayout;
class QLabel;
class QPushButton;
class QSplitter;
class QToolButton;

namespace daybook {

class DueItemList;
class EntryBrowser;
class EntryForm;
class FigureTiles;
class LabelFilterBox;
class MonthlySpendingView;
class OmissionNotice;
class SettingButtons;
class SetupPanel;
class TrackerChart;
class TrackerNotice;
struct MainWindowActions;

/// Shows the entries of one tracker with its form, its figures and its chart, or All Entries or Not Synced.
///
/// If the page is too low for both, it shows either the chart or the table.
class EntryPage final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock, \p state and \p actions must outlive the page.
    EntryPage(const Clock &clock, const AccountState &state, const MainWindowActions &actions,
              QWidget *parent = nullptr);

    /// Shows \p destination and clears the search and the selection. A tracker opens on the current period,
    /// or on the period of its latest entry if that is earlier. The other pages open on all days.
    void setDestination(const Destination &destination);
    /// Ignores \p statistics unless they belong to the current tracker and period.
    void setStatistics(const TrackerStatistics &statistics);
    /// Clears the form, and shows the row of the entry \p id that the form has saved.
    /// \returns false if the search hides the entry.
    bool finishAdding(const RecordId &id);
    /// Focuses the form, or the table if the page has no form. Focuses the title if isRecordedByOneKey().
    void focusFirstInput();
    void focusSearch();

    const Period &period() const;
    /// Selects a period that contains \p entries, ignoring the entries of other trackers.
    /// \returns false if no entry belongs to this page.
    bool showPeriodOf(const QList<EntryFields> &entries);
    /// Works like showPeriodOf(), and also clears the search and the label filter.
    void revealEntries(const QList<EntryFields> &entries);
    TrackerNotice &notice() { return *m_notice; }
    OmissionNotice &omissionNotice() { return *m_omissionNotice; }
    DueItemList &dueItems() { return *m_dueItems; }
    EntryForm &form() { return *m_form; }
    SetupPanel &setupPanel() { return *m_setup; }
    TrackerChart &chart() { return *m_chart; }
    std::optional<QString> labelFilter() const; ///< empty for all labels
    EntryBrowser &browser() { return *m_browser; }

    /// Adds the chosen period lengths, and the visibility and the size of the chart to \p state.
    void saveState(QVariantMap &state) const;
    void restoreState(const QVariantMap &state);

    /// Returns the minimum height instead of the preferred height, so that a scroll area shrinks the table
    /// before it scrolls.
    int heightForWidth(int width) const override;

Q_SIGNALS:
    /// Requests setStatistics(), now and after each change. \p request is empty if no tracker page is open.
    void statisticsRequested(const std::optional<daybook::StatisticsRequest> &request);
    /// Emitted when the user clicks the sync badge of the tracker, whose state is \p record.
    void trackerBadgeClicked(const daybook::Record &record);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void updateTrackers(const TrackerList &trackers);
    void setupUi();
    void connectActions();
    QString title() const;
    bool isSyncPage() const;
    QString lengthKey() const;
    PeriodSelector::Length preferredLength() const;
    void showInitialPeriod();
    std::optional<Record> unsyncedTrackerRecord() const;
    void updateFieldBox();
    bool canFilterByLabel() const;
    void setLabelFilter(const std::optional<QString> &label);
    void applyCalendar();
    void applyPeriod();
    void requestStatistics();
    void updateHeader();
    void updateSections();
    void setChartShown(bool shown);

    const Clock &m_clock;
    const AccountState &m_state;
    const MainWindowActions &m_actions;
    QLabel *m_title;
    QToolButton *m_badgeButton;
    QToolButton *m_settingsButton;
    QToolButton *m_moreButton;
    QHBoxLayout *m_header;
    PeriodSelector *m_periodSelector;
    QPushButton *m_chartButton;
    QPushButton *m_reportButton;
    QComboBox *m_fieldBox;      ///< selects the field of the figures if the fields differ in kind
    LabelFilterBox *m_labelBox; ///< filters the whole page
    QPushButton *m_allLabelsButton;
    SettingButtons *m_settingButtons;
    QWidget *m_filters; ///< holds these buttons and both boxes, in the header or in a row of its own
    TrackerNotice *m_notice;
    OmissionNotice *m_omissionNotice;
    DueItemList *m_dueItems;
    EntryForm *m_form;
    SetupPanel *m_setup;
    FigureTiles *m_tiles;
    QLabel *m_advanceLabel;
    QSplitter *m_splitter;
    TrackerChart *m_chart;
    EntryBrowser *m_browser;
    MonthlySpendingView *m_months; ///< replaces the splitter on request

    Destination m_destination;
    std::optional<Tracker> m_tracker;
    QVariantMap m_chosenLengths;          ///< the names of PeriodSelector::Length, by lengthKey()
    bool m_prefersChart = true;           ///< applies if there is room for the chart and the table
    bool m_isChartReplacingTable = false; ///< applies otherwise
    bool m_hasRoomForBoth = true;
};

} // namespace daybook
