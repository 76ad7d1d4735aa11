#pragma once

#include "models/import/types/importtypes.h"
#include "models/tracker/trackerlist.h"

#include <QTabWidget>

class QLabel;
class QTreeWidget;

namespace daybook {

class RowChoiceBar;

/// Shows the entries, the tables, the pairs, the transfers, the skipped rows and the notices of an import,
/// and lets the user decide on them.
class ImportResultView final : public QTabWidget
{
    Q_OBJECT

public:
    explicit ImportResultView(const TrackerList &trackers, QWidget *parent = nullptr);

    void setReport(const ImportReport &report);
    /// Enables or disables all decisions.
    void setEditable(bool isEditable);
    /// Returns the notices and the skipped rows as tab-separated lines.
    const QString &skippedText() const { return m_skippedText; }

Q_SIGNALS:
    void tablesChosen(const QStringList &numbers);        ///< see ImportOptions::tables; never empty
    void pairsRejected(const QList<qint64> &numbers);     ///< see ImportOptions::rejectedPairs
    void transfersRejected(const QList<qint64> &numbers); ///< see ImportOptions::rejectedTransfers
    void changeChosen(const ImportOptions &change);

private:
    QTreeWidget *addList(const QString &title, const QString &name, const QStringList &columns);
    void showEntries(const ImportReport &report);
    void showTables(const QList<ImportTable> &tables);
    void showSelectedRows();
    void showPairs(QTreeWidget *list, const QList<ImportPair> &pairs, const QString &title);
    QString partnerText(const QTreeWidget *list, const ImportPair &pair) const;
    void showSkipped(const ImportReport &report);
    static QString reasonText(const SkippedRow &row);

    TrackerList m_trackers;
    QList<EntryFields> m_shownEntries;
    QList<PreviewRow> m_shownRows;
    QHash<RecordId, Tracker> m_shownTrackers; ///< the trackers that the import plans for m_shownEntries
    QString m_skippedText;
    QTreeWidget *m_entryList;
    QTreeWidget *m_tableList;
    QTreeWidget *m_skippedList;
    QTreeWidget *m_pairList;
    QTreeWidget *m_transferList;
    QWidget *m_askedList = nullptr; ///< the list to which the last question referred
    QTreeWidget *m_noticeList;
    RowChoiceBar *m_choices;
    QLabel *m_entryPlaceholder;
    QLabel *m_skippedPlaceholder;
};

} // namespace daybook
