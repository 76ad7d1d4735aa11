#include "ui/account/addphonedialog.h"

#include "models/tracker/trackerlist.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/account/authoritypage.h"
#include "ui/account/qrcode.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/dialogsize.h"

#include <DaybookSync/ServerAddress>

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFontDatabase>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QStackedWidget>

namespace daybook {

using namespace Qt::StringLiterals;

AddPhoneDialog::AddPhoneDialog(QList<Tracker> trackers, QWidget *parent)
    : QDialog(parent),
      m_trackers(std::move(trackers)),
      m_pages(new QStackedWidget),
      m_nameEdit(new QLineEdit(tr("Phone"))),
      m_allTrackersBox(new QCheckBox(tr("&All trackers, including future ones"))),
      m_trackerList(new QListWidget),
      m_canReadBox(new QCheckBox(tr("Show &figures and recent entries on the phone"))),
      m_authorityPage(new AuthorityPage),
      m_qrCode(new QLabel),
      m_instructions(createWrappingLabel()),
      m_linkEdit(new QLineEdit),
      m_codeEdit(new QLineEdit),
      m_message(new InlineMessage)
{
    setWindowTitle(tr("Add Phone"));
    m_trackers.removeIf(std::not_fn(isAvailableOnPhone));
    m_pages->addWidget(createChoicePage());
    m_pages->addWidget(createCodePage());
    m_pages->addWidget(m_authorityPage);
    m_message->setObjectName(u"message"_s);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Close);
    m_submitButton = buttons->button(QDialogButtonBox::Ok);
    m_submitButton->setText(tr("Ne&xt"));
    m_submitButton->setObjectName(u"showCodeButton"_s);
    buttons->setFocusProxy(nullptr); // Otherwise, Tab skips Close while the other button is hidden.

    auto *layout = new QVBoxLayout(this);
    layout->addWidget(m_pages, 1);

    layout->addWidget(m_message);
    layout->addWidget(buttons);

    m_expiryTimer.setSingleShot(true);
    connect(&m_expiryTimer, &QTimer::timeout, this,
            [this] { showError(tr("The code has expired. Choose Next to get a new one.")); });
    connect(buttons, &QDialogButtonBox::accepted, this, &AddPhoneDialog::submit);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    m_submitButton->setDefault(true);
    m_nameEdit->setFocus();
    m_nameEdit->selectAll();
    resizeInCharacters(*this, 105, 28);
}

QWidget *AddPhoneDialog::createChoicePage()
{
    QLabel *introduction = createWrappingLabel(tr("A phone adds entries in its browser, also offline."));
    m_nameEdit->setObjectName(u"nameEdit"_s);
    m_allTrackersBox->setObjectName(u"allTrackersCheckBox"_s);
    m_allTrackersBox->setChecked(true);
    m_trackerList->setAccessibleName(tr("Trackers"));
    for (const Tracker &tracker : std::as_const(m_trackers)) {
        auto *item = new QListWidgetItem(tracker.title(), m_trackerList);
        item->setCheckState(Qt::Checked);
    }
    connect(m_allTrackersBox, &QCheckBox::clicked, this, [this](bool isChecked) {
        for (int row = 0; row < m_trackerList->count(); ++row)
            m_trackerList->item(row)->setCheckState(isChecked ? Qt::Checked : Qt::Unchecked);
    });
    connect(m_trackerList, &QListWidget::itemChanged, this, [this](const QListWidgetItem *item) {
        if (item->checkState() == Qt::Unchecked)
            m_allTrackersBox->setChecked(false);
    });

    auto *page = new QWidget;
    auto *form = new QFormLayout(page);
    form->setContentsMargins({});
    form->addRow(introduction);
    form->addRow(tr("&Name:"), m_nameEdit);
    form->addRow(m_allTrackersBox);
    form->addRow(m_trackerList);
    m_canReadBox->setObjectName(u"canReadCheckBox"_s);
    form->addRow(m_canReadBox);
    form->addRow(
        createHintLabel(tr("The phone can then read the cards of Today, the due items and the last 30 days "
                           "of these trackers, from all devices. It can never read notes.")));
    return page;
}

QWidget *AddPhoneDialog::createCodePage()
{
    m_qrCode->setAccessibleName(tr("QR code with the link"));
    m_linkEdit->setObjectName(u"linkEdit"_s);
    m_linkEdit->setReadOnly(true);
    m_codeEdit->setObjectName(u"codeEdit"_s);
    m_codeEdit->setReadOnly(true);
    QFont codeFont = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    codeFont.setPointSizeF(fontInfo().pointSizeF() * 1.6);
    m_codeEdit->setFont(codeFont);

    auto *page = new QWidget;
    auto *row = new QHBoxLayout(page);
    row->setContentsMargins({});
    row->addWidget(m_qrCode);
    auto *form = new QFormLayout;
    row->addLayout(form, 1);
    form->setFormAlignment(Qt::AlignVCenter);
    form->addRow(m_instructions);
    form->addRow(tr("&Link:"), m_linkEdit);
    form->addRow(tr("Co&de:"), m_codeEdit);
    return page;
}

void AddPhoneDialog::showPairing(const Pairing &pairing, bool isKeyPinned)
{
    const bool hasAuthority = !pairing.authorityFingerprint.isEmpty();
    // The installation can take longer than a code is valid, so the next step requests a new code.
    if (hasAuthority && !m_hasShownAuthority) {
        m_hasShownAuthority = true;
        m_authorityPage->setPairing(pairing);
        m_pages->setCurrentWidget(m_authorityPage);
        m_authorityPage->setFocus();
        m_submitButton->setEnabled(true);
        growToFit(*this);
        return;
    }
    const QString nextStep =
        tr("Start the server with --home, or set its public-url. See “Phones” in the server guide.");
    if (const QUrl page(pairing.pageAddress); hasLoopbackHost(page))
        m_message->showError(tr("The server’s address works only on this computer. %1").arg(nextStep));
    else if (requiresPlainHttpConsent(page))
        m_message->showError(tr("The server does not use HTTPS, so the page cannot start offline, and "
                                "entries are sent unencrypted. %1")
                                 .arg(nextStep));
    else if (isKeyPinned && !hasAuthority)
        m_message->showError(tr("A phone does not trust the server’s own certificate, so its browser warns, "
                                "and the page cannot start offline. %1")
                                 .arg(nextStep));

    m_qrCode->setPixmap(qrCodePixmap(pairing.link(), devicePixelRatioF()));
    const int minutes = static_cast<int>(pairing.expiresIn.count() / 60);
    if (m_qrCode->pixmap().isNull())
        m_instructions->setText(
            tr("Open the link on the phone. If you add the page to the home screen, "
               "open it from there and type the code. The code works once, within %n minute(s).",
               nullptr, minutes));
    else
        m_instructions->setText(
            tr("Scan the QR code with the phone’s camera. If you add the page to the home screen, "
               "open it from there and type the code. The code works once, within %n minute(s).",
               nullptr, minutes));
    m_linkEdit->setText(pairing.link());
    m_linkEdit->setCursorPosition(0);
    m_codeEdit->setText(pairing.code);
    m_pages->setCurrentIndex(1);
    m_linkEdit->setFocus();
    m_submitButton->hide();
    m_expiryTimer.start(pairing.expiresIn);
    growToFit(*this);
}

void AddPhoneDialog::showError(const QString &text)
{
    m_pages->setCurrentIndex(0);
    m_submitButton->setEnabled(true);
    m_submitButton->show();
    m_nameEdit->setFocus();
    m_message->showError(text);
    growToFit(*this);
}

void AddPhoneDialog::submit()
{
    QList<Tracker> chosen;
    for (int row = 0; row < m_trackerList->count(); ++row) {
        if (m_trackerList->item(row)->checkState() == Qt::Checked)
            chosen += m_trackers.at(row);
    }
    const QStringList grants =
        phoneGrants(chosen, m_allTrackersBox->isChecked(),
                    m_canReadBox->isChecked() ? PhoneReading::Figures : PhoneReading::None);
    if (m_nameEdit->text().trimmed().isEmpty())
        return showError(tr("Enter a name that identifies the phone."));
    if (chosen.isEmpty() && !m_allTrackersBox->isChecked())
        return showError(tr("Choose at least one tracker."));
    m_message->clear();
    m_submitButton->setEnabled(false);
    Q_EMIT pairingRequested(m_nameEdit->text().trimmed(), grants);
}

} // namespace daybook
