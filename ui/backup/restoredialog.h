#pragma once

#include <DaybookSync/RestoreReport>
#include <DaybookSync/Result>
#include <DaybookSync/Snapshot>

#include <QDialog>

class QCheckBox;
class QLabel;
class QListWidget;
class QProgressBar;
class QTreeView;

namespace daybook {

class InlineMessage;
class RestoreModel;
class TrackerList;

/// Lets the user choose a snapshot or a backup file, previews its effect, and restores it.
///
/// The owner answers each restoreRequested() with setResult().
class RestoreDialog final : public QDialog
{
    Q_OBJECT

public:
    /// \p snapshots is ordered newest first.
    explicit RestoreDialog(const QList<Snapshot> &snapshots, QWidget *parent = nullptr);

    /// Sets the trackers that name the listed records.
    void setTrackers(const TrackerList &trackers);
    /// Adds the backup file at \p path to the list and selects it.
    void selectFile(const QString &path);
    /// Shows the progress of the current request. \p fraction is between 0 and 1.
    void setProgress(double fraction);
    void setResult(const Result<RestoreReport> &result);
    /// Stops a running restore. Otherwise closes the dialog.
    void reject() override;

Q_SIGNALS:
    /// Requests a preview or a restore. A running preview is outdated and must not be answered.
    void restoreRequested(const daybook::RestoreRequest &request);
    void stopRequested();

private:
    enum class State { Idle, Previewing, Ready, Restoring };

    void setupUi();
    void chooseFile();
    void sendRequest(State state);
    void setState(State state);

    State m_state = State::Idle;
    bool m_hasAdditions = false;
    QListWidget *m_sources;
    QPushButton *m_chooseButton;
    QLabel *m_summary;
    RestoreModel *m_differences;
    QTreeView *m_differenceView;
    QCheckBox *m_selectAll;
    InlineMessage *m_message;
    QCheckBox *m_allowOtherAccount;
    QProgressBar *m_progress;
    QPushButton *m_restoreButton;
    QPushButton *m_closeButton;
};

} // namespace daybook
