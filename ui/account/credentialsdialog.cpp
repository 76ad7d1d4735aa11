#include "ui/account/credentialsdialog.h"

#include "sync/internal/texts/timetext.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/treerows.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/dialogsize.h"

#include <DaybookSync/Revocation>

#include <QDialogButtonBox>
#include <QGridLayout>
#include <QHeaderView>
#include <QLabel>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>
#include <QShortcut>
#include <QTreeWidget>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int credentialRole = Qt::UserRole + 1; // updateChildItems() uses Qt::UserRole.

/// Returns the name on one line, because the server accepts any device name.
QString credentialName(const QString &storedName)
{
    const QString name = storedName.simplified();
    return name.isEmpty() ? CredentialsDialog::tr("Unnamed device") : name;
}

QString quotedNames(const QList<Credential> &credentials)
{
    QStringList names;
    for (const Credential &credential : credentials)
        names << u"“%1”"_s.arg(credentialName(credential.name));
    return names.join(", "_L1);
}

std::optional<Credential> selectedCredential(const QTreeWidget &list)
{
    const QList<QTreeWidgetItem *> items = list.selectedItems();
    if (items.isEmpty())
        return std::nullopt;
    return items.first()->data(0, credentialRole).value<Credential>();
}

} // namespace

CredentialsDialog::CredentialsDialog(const Clock &clock, QWidget *parent)
    : QDialog(parent),
      m_clock(clock),
      m_signOutButton(new QPushButton(tr("&Sign Out…"))),
      m_newTokenButton(new QPushButton(tr("&New Token…"))),
      m_revokeButton(new QPushButton(tr("Re&voke…"))),
      m_refreshButton(new QPushButton(tr("&Refresh"))),
      m_progressBar(new QProgressBar),
      m_message(new InlineMessage)
{
    setWindowTitle(tr("Devices and API Tokens"));
    m_signOutButton->setObjectName(u"signOutButton"_s);
    m_newTokenButton->setObjectName(u"newTokenButton"_s);
    m_revokeButton->setObjectName(u"revokeButton"_s);
    m_refreshButton->setObjectName(u"refreshButton"_s);
    m_deviceList =
        createList("deviceList", {tr("Name"), tr("Signed In"), tr("Last Active")}, m_signOutButton);
    m_deviceList->setAccessibleName(tr("Devices"));
    m_tokenList =
        createList("tokenList", {tr("Name"), tr("Access"), tr("Created By"), tr("Created"), tr("Last Used")},
                   m_revokeButton);
    m_tokenList->setAccessibleName(tr("API tokens"));
    m_tokenList->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    m_tokenList->header()->setSectionResizeMode(2, QHeaderView::Stretch);
    QLabel *tokenHint =
        createHintLabel(tr("With an API token, a sensor or a script can add or read entries without your "
                           "password."));
    m_progressBar->setRange(0, 0);
    m_progressBar->setTextVisible(false);
    m_progressBar->setAccessibleName(tr("Waiting for the server"));
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);

    auto *grid = new QGridLayout(this);
    grid->addWidget(createBuddyLabel(tr("&Devices:"), m_deviceList), 0, 0);
    grid->addWidget(m_deviceList, 1, 0);
    grid->addWidget(m_signOutButton, 1, 1, Qt::AlignTop);
    grid->setRowMinimumHeight(2, fontMetrics().height() / 2);
    grid->addWidget(createBuddyLabel(tr("API &tokens:"), m_tokenList), 3, 0);
    grid->addWidget(m_tokenList, 4, 0);
    auto *tokenButtons = new QVBoxLayout;
    grid->addLayout(tokenButtons, 4, 1);
    tokenButtons->addWidget(m_newTokenButton);
    tokenButtons->addWidget(m_revokeButton);
    tokenButtons->addStretch();
    grid->addWidget(tokenHint, 5, 0, 1, 2);
    grid->addWidget(m_message, 6, 0, 1, 2);
    auto *bottomRow = new QHBoxLayout;
    grid->addLayout(bottomRow, 7, 0, 1, 2);
    bottomRow->addWidget(m_refreshButton);
    bottomRow->addWidget(m_progressBar);
    bottomRow->addWidget(buttons, 1);
    grid->setRowStretch(1, 1);
    grid->setRowStretch(4, 1);

    connect(m_refreshButton, &QPushButton::clicked, this, [this] {
        m_message->clear();
        Q_EMIT refreshRequested();
    });
    connect(m_newTokenButton, &QPushButton::clicked, this, [this] {
        m_message->clear();
        Q_EMIT newTokenRequested();
    });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    buttons->button(QDialogButtonBox::Close)->setDefault(true);
    setBusy(false);
    resizeInCharacters(*this, 125, 26);
}

QTreeWidget *CredentialsDialog::createList(const char *name, const QStringList &headers,
                                           QPushButton *revokeButton)
{
    auto *list = new QTreeWidget;
    list->setObjectName(QLatin1StringView(name));
    list->setHeaderLabels(headers);
    list->setRootIsDecorated(false);
    list->setAllColumnsShowFocus(true);
    list->header()->setSectionsMovable(false);
    list->header()->setStretchLastSection(false);
    const QString timeWithDate = timeText(m_clock.now() - std::chrono::years(1), m_clock.now());
    list->header()->setDefaultSectionSize(fontMetrics().horizontalAdvance(timeWithDate) +
                                          fontMetrics().averageCharWidth() * 4);
    list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    connect(list, &QTreeWidget::itemSelectionChanged, this, &CredentialsDialog::updateButtons);
    connect(revokeButton, &QPushButton::clicked, this, [this, list] {
        if (const auto credential = selectedCredential(*list))
            confirmRevocation(*credential);
    });
    auto *shortcut = new QShortcut(QKeySequence::Delete, list, nullptr, nullptr, Qt::WidgetShortcut);
    connect(shortcut, &QShortcut::activated, revokeButton, &QPushButton::click);
    return list;
}

void CredentialsDialog::showBusy() { setBusy(true); }

void CredentialsDialog::setCredentials(const QList<Credential> &devices, const QList<Credential> &tokens)
{
    fillList(m_deviceList, devices);
    fillList(m_tokenList, tokens);
    m_credentials = devices + tokens;
    m_isLoaded = true;
    setBusy(false);
}

void CredentialsDialog::showError(const QString &text)
{
    setBusy(false);
    m_message->showError(text);
}

void CredentialsDialog::showRevoked(const Credential &credential)
{
    QString text = tr("The device “%1” was signed out.");
    if (credential.isApiToken())
        text = tr("The API token “%1” was revoked.");
    m_message->showSuccess(text.arg(credentialName(credential.name)));
}

/// Updates the rows of \p list. Keeps the selection if its credential is still listed.
void CredentialsDialog::fillList(QTreeWidget *list, const QList<Credential> &credentials)
{
    const auto selected = selectedCredential(*list);
    const Instant now = m_clock.now();
    QStringList ids;
    for (const Credential &credential : credentials)
        ids << credential.id;
    updateChildItems(list->invisibleRootItem(), ids);
    list->selectionModel()->clear(); // Removing the selected row selects its neighbor.
    for (int row = 0; row < credentials.size(); ++row) {
        const Credential &credential = credentials[row];
        const QString name = credentialName(credential.name);
        QStringList texts{credential.isCurrent ? tr("%1 (this device)").arg(name) : name};
        if (credential.scope == AccessScope::Phone)
            texts.first() = tr("%1 (phone, added on %2)").arg(name, credentialName(credential.deviceName));
        if (credential.isApiToken()) {
            const bool isAddOnly = credential.scope == AccessScope::AddOnly;
            const bool hasDevice = !credential.deviceId.isEmpty();
            texts += isAddOnly ? tr("Add-only") : tr("Read-only");
            texts += hasDevice ? credentialName(credential.deviceName) : tr("Unknown device");
        }
        texts += timeText(credential.createdAt, now);
        texts += credential.lastUsedAt ? timeText(*credential.lastUsedAt, now) : tr("Never");
        QTreeWidgetItem *item = list->topLevelItem(row);
        for (int column = 0; column < texts.size(); ++column)
            item->setText(column, texts[column]);
        item->setData(0, credentialRole, QVariant::fromValue(credential));
        item->setToolTip(0, plainToolTip(texts.first()));
        if (credential.isCurrent) { // Unlike a suffix, a device name cannot imitate the font.
            QFont font = list->font();
            font.setBold(true);
            item->setFont(0, font);
        }
        if (selected && selected->id == credential.id)
            list->setCurrentItem(item);
    }
}

void CredentialsDialog::confirmRevocation(const Credential &credential)
{
    const bool isDevice = !credential.isApiToken();
    const QString question = isDevice ? tr("Sign out the device “%1”?") : tr("Revoke the API token “%1”?");
    const QString title = isDevice ? tr("Sign Out Device") : tr("Revoke Token");
    const QString acceptText = isDevice ? tr("&Sign Out") : tr("Re&voke");
    auto *box = new QMessageBox(QMessageBox::Question, title, question.arg(credentialName(credential.name)),
                                QMessageBox::Cancel, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    if (credential.scope == AccessScope::Phone)
        box->setInformativeText(
            tr("The phone stops sending until you add it again. Its entries are not erased."));
    else if (isDevice)
        box->setInformativeText(
            tr("The device stops syncing until you sign in on it again. Its entries are not erased."));
    else
        box->setInformativeText(
            tr("Sensors and scripts that use this token will stop working. This cannot be undone."));
    if (const QString notice = revocationNotice(affectedBySignOut(m_credentials, credential.id).revoked);
        !notice.isEmpty())
        box->setInformativeText(box->informativeText() + "\n\n"_L1 + notice);
    disableRichText(*box);
    connect(box->addButton(acceptText, QMessageBox::AcceptRole), &QPushButton::clicked, this,
            [this, credential] {
                m_message->clear();
                Q_EMIT revokeRequested(credential);
            });
    box->setDefaultButton(QMessageBox::Cancel);
    box->open();
}

void CredentialsDialog::setBusy(bool busy)
{
    // Otherwise, disabling the focused button would move the focus to Close.
    if (const QWidget *focused = focusWidget(); busy && qobject_cast<const QPushButton *>(focused)) {
        const bool isTokenButton = focused == m_newTokenButton || focused == m_revokeButton;
        QTreeWidget *list = isTokenButton ? m_tokenList : m_deviceList;
        list->setFocus();
    }
    m_isBusy = busy;
    m_progressBar->setVisible(busy);
    updateButtons();
}

void CredentialsDialog::updateButtons()
{
    const auto device = selectedCredential(*m_deviceList);
    m_signOutButton->setEnabled(!m_isBusy && device && !device->isCurrent);
    if (device && device->isCurrent)
        m_signOutButton->setToolTip(tr("To sign out this device, choose Account > Sign Out."));
    else
        m_signOutButton->setToolTip({});
    m_newTokenButton->setEnabled(!m_isBusy && m_isLoaded);
    m_revokeButton->setEnabled(!m_isBusy && selectedCredential(*m_tokenList));
    m_refreshButton->setEnabled(!m_isBusy);
}

QString revocationNotice(const QList<Credential> &revoked)
{
    QList<Credential> phones;
    QList<Credential> tokens;
    for (const Credential &credential : revoked)
        (credential.isApiToken() ? tokens : phones).append(credential);
    QStringList paragraphs;
    if (!phones.isEmpty())
        paragraphs += CredentialsDialog::tr("%n phone(s) will be signed out: %1. A phone keeps its unsent "
                                            "entries, and sends them after you add it again.",
                                            nullptr, static_cast<int>(phones.size()))
                          .arg(quotedNames(phones));
    if (!tokens.isEmpty())
        paragraphs += CredentialsDialog::tr("%n read-only API token(s) will be revoked: %1.", nullptr,
                                            static_cast<int>(tokens.size()))
                          .arg(quotedNames(tokens));
    return paragraphs.join("\n\n"_L1);
}

QMessageBox *openTokenRevocationOffer(const QList<Credential> &tokens, const std::function<void()> &revoke,
                                      QWidget *parent)
{
    const QString question =
        CredentialsDialog::tr("A signed-out device may know %n API token(s): %1. Revoke them too?", nullptr,
                              static_cast<int>(tokens.size()));
    auto *box = new QMessageBox(QMessageBox::Question, CredentialsDialog::tr("Revoke Tokens"),
                                question.arg(quotedNames(tokens)), QMessageBox::NoButton, parent);
    box->setObjectName(u"tokenRevocationOffer"_s);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setInformativeText(CredentialsDialog::tr(
        "A sensor with a revoked token loses its readings until you give it a new token. You can also revoke "
        "tokens individually in Account > Devices and API Tokens."));
    disableRichText(*box);
    // The box opens when a response arrives, so it has no mnemonics that a stray key could trigger.
    QObject::connect(box->addButton(CredentialsDialog::tr("Revoke"), QMessageBox::AcceptRole),
                     &QPushButton::clicked, box, revoke);
    box->setDefaultButton(box->addButton(CredentialsDialog::tr("Keep"), QMessageBox::RejectRole));
    box->open();
    return box;
}

} // namespace daybook
