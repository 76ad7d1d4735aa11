#pragma once

#include "ui/presentation/viewstate.h"

#include <QDialog>
#include <QHash>
#include <QTimer>

class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QRadioButton;
class QVBoxLayout;

namespace daybook {

class InlineMessage;

/// Asks what becomes of unsynced work when somebody signs out, with exact numbers. It never waits for the
/// network: meanwhile every choice can be made. Where all gets synced while it is open, there is nothing left
/// to ask.
class SignOutDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit SignOutDialog(const ViewState &state, QWidget *parent = nullptr);

    void setViewState(const ViewState &state);
    void showError(const QString &text);

public Q_SLOTS:
    void reject() override;

Q_SIGNALS:
    void syncRequested();
    void signOutRequested(); ///< sign out, and leave here what is unsynced
    /// Give up what is unsynced, once it is written to this file (nowhere where that is empty), and sign out.
    void discardRequested(const QString &exportPath);

protected:
    void showEvent(QShowEvent *event) override;

private:
    enum class Phase { InitialSync, Choosing, Syncing, Discarding, SignedOut };

    void setupUi();
    QRadioButton *addChoice(QVBoxLayout *column, const QString &text);
    void setPhase(Phase phase);
    void updateControls();
    void setHint(QRadioButton *choice, const QString &hint);
    void updateHints();
    void submit();
    void chooseExportFile();
    QString countsText() const;

    ViewState m_viewState;
    Phase m_phase = Phase::InitialSync;
    qint64 m_syncTotal = 0; ///< how much waited when syncing began
    QTimer m_initialSyncTimer;

    QLabel *m_counts;
    QLabel *m_activity;
    QProgressBar *m_progress;
    QRadioButton *m_keep;
    QRadioButton *m_sync;
    QRadioButton *m_export;
    QRadioButton *m_discard;
    QLabel *m_confirmationLabel;
    QHash<QRadioButton *, QLabel *> m_hints; ///< what each choice means for what is unsynced by now
    QLineEdit *m_confirmation;
    InlineMessage *m_error;
    QPushButton *m_submit;
};

} // namespace daybook
