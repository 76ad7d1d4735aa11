#pragma once

#include "models/import/types/importtypes.h"
#include "models/subjects/subject.h"
#include "models/tracker/trackerlist.h"

#include <QDateTime>
#include <QDialog>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;

namespace daybook {

class CsvMappingView;
class FieldMappingView;
class ImportResultView;
class InlineMessage;

/// The import wizard. Shows the column for each field of the destination, lets the user correct and
/// confirm them, and shows the progress and the result of the import.
///
/// The dialog is modeless, so the main window remains usable during the import.
class ImportDialog final : public QDialog
{
    Q_OBJECT

public:
    ImportDialog(const QString &path, const TrackerList &trackers, QWidget *parent = nullptr);

    /// Uses \p text as the data to import. The path passed to the constructor must be empty.
    void setText(const QString &text);
    /// Presets the destination, if the tracker \p id fits the file.
    void setPreferredTracker(const RecordId &id) { m_options.preferredTrackerId = id; }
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
    ImportRequest previewRequest() const;
    void setupDestinations();
    void chooseDestination(const QString &text);
    void applyChange(const ImportOptions &change);
    void withdrawAnswers(const ImportOptions &change);
    bool reopenQuestions(const ImportReport &report);
    void resetPairs();
    void startImport();
    void setState(State state);
    void showDestination();
    QString destinationText() const;
    QString summaryText() const;
    void showMessage();
    void showQuestion(const ImportQuestion &question);

    QString m_path;
    QByteArray m_text;
    /// The file's size and modification time at the last preview.
    std::pair<qint64, QDateTime> m_fileStamp;
    State m_state = State::Scanning;
    ImportOptions m_options;
    ImportReport m_report;
    TrackerList m_trackers;
    QComboBox *m_destinations;          ///< the data of a template is its id
    QLineEdit *m_destination = nullptr; ///< belongs to m_destinations
    QLabel *m_destinationHint;
    FieldMappingView *m_fields;
    CsvMappingView *m_mapping;
    ImportResultView *m_result;
    QCheckBox *m_skipDuplicates;
    QCheckBox *m_restoreDeleted;
    QCheckBox *m_useSavedProfile;
    QLabel *m_summary;
    QProgressBar *m_progress;
    InlineMessage *m_message;
    QPushButton *m_copyButton;
    QPushButton *m_importButton;
    QPushButton *m_closeButton;
};

} // namespace daybook
