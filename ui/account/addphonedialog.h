#pragma once

#include "models/tracker/tracker.h"

#include <DaybookSync/Credential>

#include <QDialog>
#include <QTimer>

class QCheckBox;
class QLabel;
class QLineEdit;
class QListWidget;
class QPushButton;
class QStackedWidget;

namespace daybook {

class AuthorityPage;
class InlineMessage;

/// Asks which trackers a phone may use, and then shows its link as text and as a QR code. For a home server,
/// an AuthorityPage precedes the link.
///
/// The owner responds to pairingRequested() with showPairing() or showError(), and closes the dialog after
/// the phone has connected.
class AddPhoneDialog final : public QDialog
{
    Q_OBJECT

public:
    explicit AddPhoneDialog(QList<Tracker> trackers, QWidget *parent = nullptr);

    /// Shows \p pairing until it expires, and explains why a phone cannot use its address, if so. \p
    /// isKeyPinned is true if this computer trusts that address only because of a pinned key.
    void showPairing(const Pairing &pairing, bool isKeyPinned = false);
    /// Returns to the choice of trackers, and shows \p text.
    void showError(const QString &text);

Q_SIGNALS:
    void pairingRequested(const QString &name, const QStringList &grants);

private:
    QWidget *createChoicePage();
    QWidget *createCodePage();
    void submit();

    QList<Tracker> m_trackers;
    QStackedWidget *m_pages;
    QLineEdit *m_nameEdit;
    QCheckBox *m_allTrackersBox;
    QListWidget *m_trackerList;
    QCheckBox *m_canReadBox;
    AuthorityPage *m_authorityPage;
    bool m_hasShownAuthority = false;
    QLabel *m_qrCode;
    QLabel *m_instructions;
    QLineEdit *m_linkEdit;
    QLineEdit *m_codeEdit;
    InlineMessage *m_message;
    QPushButton *m_submitButton = nullptr;
    QTimer m_expiryTimer;
};

} // namespace daybook
