#pragma once

#include "ui/presentation/viewstate.h"

#include <QDialog>

#include <memory>

class QPushButton;

namespace daybook {

namespace Ui {
class SignOutDialog;
}

/// Asks whether to keep the account's data when the user signs out, and how to handle unsynced changes.
///
/// The choices are available immediately, without waiting for the network. The dialog shows the progress of a
/// running sync.
class SignOutDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit SignOutDialog(const ViewState &state, QWidget *parent = nullptr);
    ~SignOutDialog() override;

    void setViewState(const ViewState &state);
    void showError(const QString &text);

public Q_SLOTS:
    void reject() override;

Q_SIGNALS:
    void signOutRequested(); ///< Requests a sign-out that keeps the unsynced changes on this device.
    /// Requests a sign-out that exports the unsynced changes to \p exportPath, and then discards them.
    void discardRequested(const QString &exportPath);
    /// Requests a sign-out that removes all data of \p account. The dialog has already closed.
    void removeDataRequested(const daybook::Account &account);

protected:
    void showEvent(QShowEvent *event) override;

private:
    enum class Phase { Choosing, Discarding, SignedOut };

    void setPhase(Phase phase);
    void updateControls();
    void updateHints();
    QString syncStatusText() const;
    void submit();
    void chooseExportFile();
    QString countsText() const;

    std::unique_ptr<Ui::SignOutDialog> ui;
    QPushButton *m_signOutButton = nullptr;
    ViewState m_viewState;
    Phase m_phase = Phase::Choosing;
    qint64 m_syncTotal = 0; ///< The highest number of pending changes during this sync; the progress maximum.
};

} // namespace daybook
