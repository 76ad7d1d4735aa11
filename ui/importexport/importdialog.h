#pragma once

#include "models/io/importtypes.h"
#include "models/tracker/trackerlist.h"

#include <QDateTime>
#include <QDialog>

class QCheckBox;
class QLabel;
class QProgressBar;
class QPushButton;

namespace daybook {

class CsvMappingView;
class ImportResultView;
class InlineMessage;

/// The import wizard. Previews a file, lets the user adjust how it is read, and shows the progress and the
/// result of the import.
///
/// The dialog is modeless, so the main window remains usable during the import.
class ImportDialog final : public QDialog
{
    Q_OBJECT

public:
    ImportDialog(const QString &path, const TrackerList &trackers, QWidget *parent = nullptr);

    /// Uses \p text as the data to import. The path passed to the constructor must be empty.
    void setText(const QString &text);
    /// Shows the result of importRequested().
    void setReport(const ImportReport &report);
    void setProgress(qint64 added, double fraction);
    /// Requests a dry run with the current options. The result arrives through setReport().
    void requestPreview();
    bool isImporting() const { return m_state == State::Importing; }
    bool isFinished() const { return m_state == State::Finished; }

public Q_SLOTS:
    void reject() override;

Q_SIGNALS:
    void importRequested(const daybook::ImportRequest &request);
    void stopRequested(); ///< Entries that were already added are kept.

private:
    enum class State { Scanning, Ready, Importing, Finished };

    void setupUi();
    ImportRequest makeRequest(bool writeEntries) const;
    void startImport();
    void setState(State state);
    QString summaryText() const;
    void showMessage();

    QString m_path;
    QByteArray m_text;
    /// The file's size and modification time at the last preview.
    std::pair<qint64, QDateTime> m_fileStamp;
    State m_state = State::Scanning;
    ImportReport m_report;
    CsvMappingView *m_mapping;
    ImportResultView *m_result;
    QCheckBox *m_skipDuplicates;
    QCheckBox *m_restoreDeleted;
    QCheckBox *m_useSavedOptions;
    QLabel *m_summary;
    QProgressBar *m_progress;
    InlineMessage *m_message;
    QPushButton *m_copyButton;
    QPushButton *m_importButton;
    QPushButton *m_closeButton;
};

} // namespace daybook
