#pragma once

#include <DaybookSync/Result>

#include <QDialog>

class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;

namespace daybook {

class InlineMessage;

/// Shows the steps of removing an account's data from this device, and asks for confirmation if the server
/// may lack some of that data.
///
/// The dialog starts by showing that the data is being compared with the server. The caller reports each
/// further step. The dialog cannot be closed between showRemoving() and the result.
class RemoveDataDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit RemoveDataDialog(const QString &username, QWidget *parent = nullptr);

    /// Adds a note that the removal also deletes the draft of a journal entry.
    void addJournalDraftNote();
    /// Shows that the comparison has read \p count entries from the server.
    void setComparedCount(qint64 count);

    // These functions show a warning and require the user to type the username.
    void warnAboutUnconfirmedEntries(qint64 count);
    void warnAboutFailedComparison(const Error &error);
    void warnAboutOfflineMode();
    void warnAboutSignedOutAccount();
    void warnAboutJournalDraft();

    void showRemoving();
    void showRemoved();
    /// Shows that the removal has kept the damaged \p files, and asks whether to delete them. \p problem
    /// describes a failed attempt to do so.
    void offerToDeleteDamagedFiles(const QStringList &files, const QString &problem = {});
    /// Shows that \p error prevented the removal from starting.
    void showNotRemoved(const Error &error);
    /// Shows that \p error interrupted the removal, and offers to retry.
    void showIncomplete(const Error &error);

public Q_SLOTS:
    void reject() override;

Q_SIGNALS:
    void removalConfirmed();
    void retryRequested();
    void deletionConfirmed(const QStringList &damagedFiles);

private:
    enum class Phase { Comparing, Confirming, Removing, Incomplete, OfferingDeletion, Finished };

    void askForConfirmation(const QString &warning, const QString &advice);
    void setPhase(Phase phase, const QString &text, const QString &warning = {});

    QString m_username;
    QStringList m_damagedFiles;
    Phase m_phase = Phase::Comparing;
    InlineMessage *m_warning;
    QLabel *m_textLabel;
    QProgressBar *m_progressBar;
    QLabel *m_confirmationLabel;
    QLineEdit *m_confirmationEdit;
    QPushButton *m_removeButton = nullptr;
    QPushButton *m_retryButton = nullptr;
    QPushButton *m_deleteButton = nullptr;
    QPushButton *m_cancelButton = nullptr;
    QPushButton *m_closeButton = nullptr;
};

} // namespace daybook
