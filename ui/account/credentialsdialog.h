#pragma once

#include <DaybookSync/Credential>

#include <QDialog>

#include <functional>

class QMessageBox;
class QProgressBar;
class QPushButton;
class QTreeWidget;

namespace daybook {

class InlineMessage;

/// Lists the signed-in devices and the API tokens of an account, and lets the user revoke them.
///
/// The owner calls showBusy() when it starts a request, and setCredentials() or showError() with the result.
class CredentialsDialog final : public QDialog
{
    Q_OBJECT

public:
    /// \p clock must outlive the dialog.
    explicit CredentialsDialog(const Clock &clock, QWidget *parent = nullptr);

    /// Shows a progress bar and disables the commands. Close stays enabled.
    void showBusy();
    void setCredentials(const QList<Credential> &devices, const QList<Credential> &tokens);
    void showError(const QString &text);
    /// Confirms that \p credential was revoked. Does not change the lists or the busy state.
    void showRevoked(const Credential &credential);

Q_SIGNALS:
    void refreshRequested();
    void newTokenRequested();
    void revokeRequested(const daybook::Credential &credential); ///< Already confirmed by the user.

private:
    QTreeWidget *createList(const char *name, const QStringList &headers, QPushButton *revokeButton);
    void fillList(QTreeWidget *list, const QList<Credential> &credentials);
    void confirmRevocation(const Credential &credential);
    void setBusy(bool busy);
    void updateButtons();

    const Clock &m_clock;
    QPushButton *m_signOutButton;
    QPushButton *m_newTokenButton;
    QPushButton *m_revokeButton;
    QPushButton *m_refreshButton;
    QProgressBar *m_progressBar;
    InlineMessage *m_message;
    QTreeWidget *m_deviceList = nullptr;
    QTreeWidget *m_tokenList = nullptr;
    QList<Credential> m_credentials; ///< the rows of both lists
    bool m_isBusy = false;
    bool m_isLoaded = false; ///< The lists have been loaded at least once.
};

/// Returns the paragraphs that announce the revocation of the phones and read-only tokens in \p revoked, or
/// an empty string if there are none.
QString revocationNotice(const QList<Credential> &revoked);

/// Opens a message box that offers to revoke \p tokens, which are still valid after a sign-out or a password
/// change. Calls \p revoke if the user agrees. The box deletes itself when it closes.
QMessageBox *openTokenRevocationOffer(const QList<Credential> &tokens, const std::function<void()> &revoke,
                                      QWidget *parent);

} // namespace daybook
