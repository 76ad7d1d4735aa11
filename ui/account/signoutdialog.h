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

class MessageLine;

/// Asks what becomes of unsynced work when somebody signs out, with exact numbers. It never waits for the
/// network: meanwhile every choice can be made. Where all gets synced while it is open, there is nothing left
/// to ask.
class SignOutDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit SignOutDialog(const WindowFacts &facts, QWidget *parent = nullptr);

    void setFacts(const WindowFacts &facts);
    void showError(const QString &text);

public Q_SLOTS:
    void reject() override;

Q_SIGNALS:
    void syncRequested();
    void keepRequested(); ///< sign out, and leave here what is unsynced
    /// Give up what is unsynced, once it is written to this file (nowhere where that is empty), and sign out.
    void removeRequested(const QString &exportPath);

protected:
    void showEvent(QShowEvent *event) override;

private:
    enum class Phase { LastTry, Choosing, Syncing, Removing, Left };

    void layOut();
    QRadioButton *addChoice(QVBoxLayout *column, const QString &text);
    void enter(Phase phase);
    void adapt();
    void explain(QRadioButton *choice, const QString &hint);
    void explainChoices();
    void submit();
    void askForPath();
    QString countsText() const;

    WindowFacts m_facts;
    Phase m_phase = Phase::LastTry;
    qint64 m_toSync = 0; ///< how much waited when syncing began
    QTimer m_lastTry;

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
    MessageLine *m_error;
    QPushButton *m_submit;
};

} // namespace daybook
