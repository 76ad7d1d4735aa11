#include "ui/account/authoritypage.h"

#include "ui/account/qrcode.h"
#include "ui/widgets/controls.h"

#include <QFontDatabase>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>

namespace daybook {

using namespace Qt::StringLiterals;

AuthorityPage::AuthorityPage(QWidget *parent)
    : QWidget(parent),
      m_qrCode(new QLabel),
      m_linkEdit(new QLineEdit),
      m_fingerprint(createWrappingLabel())
{
    m_qrCode->setAccessibleName(tr("QR code with the link to the certificate"));
    m_linkEdit->setObjectName(u"authorityLinkEdit"_s);
    m_linkEdit->setReadOnly(true);
    m_fingerprint->setObjectName(u"authorityFingerprint"_s);
    m_fingerprint->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    setFocusProxy(m_linkEdit);

    auto *row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->addWidget(m_qrCode);
    auto *form = new QFormLayout;
    row->addLayout(form, 1);
    form->setFormAlignment(Qt::AlignVCenter);
    form->addRow(createWrappingLabel(
        tr("First install this server’s certificate on the phone. It is valid only for this server, and for "
           "no other website. Skip this step if the phone already has it.")));
    form->addRow(createWrappingLabel(
        tr("1. Open the link on the phone. Continue past the browser’s warning, and download the file.")));
    form->addRow(tr("Lin&k:"), m_linkEdit);
    form->addRow(createWrappingLabel(
        tr("2. On Android, search the settings for “CA certificate”, and select the file. On iOS, install "
           "the profile in the settings, and turn it on in General › About › Certificate Trust Settings.")));
    form->addRow(createWrappingLabel(tr("3. Open the details of the certificate. If its SHA-256 fingerprint "
                                        "is not the following one, remove the certificate.")));
    form->addRow(m_fingerprint);
}

void AuthorityPage::setPairing(const Pairing &pairing)
{
    m_qrCode->setPixmap(qrCodePixmap(pairing.authorityLink(), devicePixelRatioF()));
    m_linkEdit->setText(pairing.authorityLink());
    m_linkEdit->setCursorPosition(0);
    m_fingerprint->setText(QString::fromLatin1(pairing.authorityFingerprint.toHex(' ').toUpper()));
}

} // namespace daybook
