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

class AttentionView;
class BadgeModel;
class EntryTable;
class EntryTableModel;
class FilterBar;
class TrendPanel;
class WhyPanel;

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
    void setFacts(const WindowFacts &facts);
    void setDetails(const std::optional<EntryDetails> &details);
    void setWhyVisible(bool visible);
    /// How the person shared the room out between list, chart and Why? panel.
    QVariantMap shares() const;
    void setShares(const QVariantMap &shares);
    /// Those in use, the one of the newest entry first.
    void setCategories(const QStringList &categories);

    /// Whoever saves an entry sees it: the list goes to it where it is out of sight. False where the filter
    /// hides it.
    bool showAdded(const ClientEntryId &id);

    FilterBar &filters() { return *m_filters; }
    EntryTable &table() { return *m_table; }
    WhyPanel &why() { return *m_why; }
    TrendPanel &trend() { return *m_trend; }
    /// The selected entry, where exactly one is.
    std::optional<Entry> selectedEntry() const;
    /// To be acted upon. Nothing where others came in unheard between them, since it is not known then which
    /// were meant.
    QList<Entry> selectedEntries();
    /// Nothing where the selected entry is not in conflict.
    std::optional<EntryConflict> conflict() const;
    /// What can be done about it; empty as long as its details are not known.
    std::optional<EntryChoices> choices() const;

Q_SIGNALS:
    void selectionChangedOrUpdated();
    void detailsRequested(const std::optional<daybook::ClientEntryId> &id); ///< of the selected entry
    void readFailed(const daybook::Error &error); ///< entries may be missing until the next change
    void retryCauseRequested(const QString &errorCode);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void applyFilter();
    void showAttention();
    void followSelection();
    void showEntry(const EntryKey &key);
    void keepSelected(int firstRow, int lastRow);
    void seekKept();
    void selectFound(const std::optional<int> &row);
    void chooseTrend();
    void describeEmptiness();
    void placeWhyPanel();
    void shareWidth();

    BadgeModel *m_badges;
    FilterBar *m_filters;
    AttentionView *m_attention;
    EntryTable *m_table;
    WhyPanel *m_why;
    TrendPanel *m_trend;
    QScrollArea *m_whyArea; ///< a low window shows the panel piece by piece
    QSplitter *m_splitter;
    QSplitter *m_entries; ///< list and chart
    QStringList m_categories;
    std::optional<EntryKey> m_chosen; ///< in the chart, and to be selected in the list
    bool m_isAddedSought = false;
    std::optional<ClientEntryId> m_kept; ///< was selected in rows that went
    std::optional<int> m_keptTop;        ///< where it stood on the screen
    bool m_isSynced = false;             ///< there is an account
    qint64 m_localEntries = 0;           ///< that belong to no account, while somebody is signed in
    bool m_hasReadServer = true;
    bool m_hasCauses = false;
    bool m_isWidthShared = false;
    QPointer<EntryTableModel> m_model;
    std::optional<ClientEntryId> m_explained; ///< the entry details were asked for
    std::optional<EntryDetails> m_details;
    SendingHold m_hold;
};

} // namespace daybook
