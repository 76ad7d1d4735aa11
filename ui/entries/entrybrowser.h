#pragma once

#include "models/entry/entrysource.h"
#include "sync/core/clock.h"
#include "sync/record/conflict.h"
#include "sync/record/recorddetails.h"
#include "ui/details/availableactions.h"
#include "ui/presentation/viewstate.h"

#include <QPointer>
#include <QVariantMap>
#include <QWidget>

class QScrollArea;
class QSplitter;

namespace daybook {

class FailureSummary;
class SyncBadgeProxyModel;
class EntryTableView;
class EntryTableModel;
class FilterBar;
class TrendPanel;
class SyncDetailsPanel;

/// The entries of an account to look through: which ones, the list of them, and why the selected one is or is
/// not synced.
class EntryBrowser final : public QWidget
{
    Q_OBJECT

public:
    /// \p clock must outlive the widget.
    explicit EntryBrowser(const Clock &clock, QWidget *parent = nullptr);

    /// Another account's entries; nothing of the former one stays. Null for none.
    void setEntryModel(EntryTableModel *model);
    void setViewState(const ViewState &viewState);
    void setDetails(const std::optional<EntryDetails> &details);
    void setDetailsVisible(bool visible);
    /// How the person shared the room out between list, chart and Why? panel.
    QVariantMap splitterState() const;
    void restoreSplitterState(const QVariantMap &state);
    /// Those in use, the one of the newest entry first.
    void setCategories(const QStringList &categories);

    /// Whoever saves an entry sees it: the list goes to it where it is out of sight. False where the filter
    /// hides it.
    bool revealAddedEntry(const ClientEntryId &id);

    FilterBar &filterBar() { return *m_filterBar; }
    EntryTableView &table() { return *m_table; }
    SyncDetailsPanel &detailsPanel() { return *m_detailsPanel; }
    TrendPanel &trendPanel() { return *m_trendPanel; }
    /// The selected entry, where exactly one is.
    std::optional<Entry> selectedEntry() const;
    /// To be acted upon. Nothing where others came in unheard between them, since it is not known then which
    /// were meant.
    QList<Entry> selectedEntries();
    /// Nothing where the selected entry is not in conflict.
    std::optional<EntryConflict> conflict() const;
    /// What can be done about it; empty as long as its details are not known.
    std::optional<AvailableActions> availableActions() const;

Q_SIGNALS:
    void selectionChangedOrUpdated();
    void detailsRequested(const std::optional<daybook::ClientEntryId> &id); ///< of the selected entry
    void readFailed(const daybook::Error &error); ///< entries may be missing until the next change
    void retryCauseRequested(const QString &errorCode);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void applyFilter();
    void updateFailureSummary();
    void handleSelectionChange();
    void revealEntry(const EntryKey &key);
    void saveSelection(int firstRow, int lastRow);
    void findSavedSelection();
    void handleSeekResult(const std::optional<int> &row);
    void updateTrendCategory();
    void updatePlaceholderText();
    void setupSplitters();
    void initSplitterSizes();

    SyncBadgeProxyModel *m_proxyModel;
    FilterBar *m_filterBar;
    FailureSummary *m_failureSummary;
    EntryTableView *m_table;
    SyncDetailsPanel *m_detailsPanel;
    TrendPanel *m_trendPanel;
    QScrollArea *m_detailsScrollArea; ///< a low window shows the panel piece by piece
    QSplitter *m_detailsSplitter;
    QSplitter *m_chartSplitter; ///< list and chart
    QStringList m_categories;
    std::optional<EntryKey> m_chartSelection; ///< in the chart, and to be selected in the list
    bool m_isSeekingAddedEntry = false;
    std::optional<ClientEntryId> m_savedSelection; ///< was selected in rows that went
    std::optional<int> m_savedSelectionTop;        ///< where it stood on the screen
    bool m_hasAccount = false;                     ///< there is an account
    qint64 m_localEntryCount = 0;                  ///< that belong to no account, while somebody is signed in
    bool m_hasPulled = true;
    bool m_hasFailures = false;
    bool m_hasSplitterSizes = false;
    QPointer<EntryTableModel> m_model;
    std::optional<ClientEntryId> m_detailsEntryId; ///< the entry details were asked for
    std::optional<EntryDetails> m_details;
    SyncBlocker m_blocker;
};

} // namespace daybook
