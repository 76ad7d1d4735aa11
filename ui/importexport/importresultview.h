#pragma once

#include "models/io/importtypes.h"
#include "models/tracker/trackerlist.h"

#include <QTabWidget>

class QComboBox;
class QTreeWidget;

namespace daybook {

class SuggestionEdit;

/// Shows the entries, the trackers and the skipped rows of an import, and lets the user choose the trackers.
class ImportResultView final : public QTabWidget
{
    Q_OBJECT

public:
    explicit ImportResultView(const TrackerList &trackers, QWidget *parent = nullptr);

    void setReport(const ImportReport &report);
    /// Enables or disables the choice of trackers.
    void setEditable(bool isEditable);
    /// Returns \p options together with the trackers and kinds that the user has chosen.
    ImportOptions withChoices(ImportOptions options) const;
    void clearChoices();
    /// Returns the notices and the skipped rows as tab-separated lines.
    const QString &skippedText() const { return m_skippedText; }

Q_SIGNALS:
    void choicesChanged();

private:
    /// The controls in one row of the list of trackers.
    struct SeriesControls
    {
        QString series;
        SuggestionEdit *tracker;
        QComboBox *kind;
        bool isNewTracker = false;
    };

    QTreeWidget *addList(const QString &title, const QString &name, const QStringList &columns);
    void showEntries(const ImportReport &report);
    void showSeries(const QList<ImportSeries> &series);
    void addSeriesRow(const QString &series);
    void showSkipped(const ImportReport &report);
    static QString reasonText(const SkippedRow &row);

    TrackerList m_trackers;
    QMap<QString, QString> m_chosenTrackers;
    QMap<QString, TrackerKind> m_chosenKinds;
    QString m_skippedText;
    QTreeWidget *m_entryList;
    QTreeWidget *m_seriesList;
    QTreeWidget *m_skippedList;
    QList<SeriesControls> m_controls;
};

} // namespace daybook
