#pragma once

#include <DaybookSync/Credential>

#include <QWidget>

class QLabel;
class QLineEdit;

namespace daybook {

/// The step of AddPhoneDialog that explains how to install the certificate authority of a home server.
class AuthorityPage final : public QWidget
{
    Q_OBJECT

public:
    explicit AuthorityPage(QWidget *parent = nullptr);

    /// Shows the link and the fingerprint of the authority in \p pairing.
    void setPairing(const Pairing &pairing);

private:
    QLabel *m_qrCode;
    QLineEdit *m_linkEdit;
    QLabel *m_fingerprint;
};

} // namespace daybook
