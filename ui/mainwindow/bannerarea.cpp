#include "ui/mainwindow/bannerarea.h"

#include "ui/widgets/controls.h"

#include "ui/actions/mainwindowactions.h"
#include "ui/backup/backupbanners.h"
#include "ui/inspector/faultbanner.h"
#include "ui/widgets/banner.h"

#include <QAction>
#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

BannerArea::BannerArea(const AccountState &state, const MainWindowActions &actions, QWidget *parent)
    : QWidget(parent),
      m_profileLabel(createWrappingLabel()),
      m_problemLabel(createWrappingLabel()),
      m_faultBanner(new FaultBanner),
      m_invalidRecordsBanner(new Banner),
      m_invalidRecordsLabel(createWrappingLabel()),
      m_state(state)
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    m_profileBanner = addBanner("profile", "second-device", m_profileLabel, new QWidget);
    m_profileBanner->setMinimumHeight(fontMetrics().height() * 2);
    m_signInBanner = addActionBanner("signInAgain", "sign-in",
                                     tr("Your session has ended. Changes are saved on this device and will "
                                        "be synced after you sign in."),
                                     tr("Sign In…"), actions.signIn);
    m_keychainBanner = addActionBanner(
        "keychain", "session",
        tr("Your session cannot be read from the keychain. Unlock the keychain "
           "and try again, or sign in from the Account menu. Changes are saved on this device."),
        tr("Try Again"), actions.syncNow);
    m_accountDisabledBanner =
        addActionBanner("accountDisabled", "session",
                        tr("The server administrator has disabled your account. Changes are kept on this "
                           "device and will be sent after the account is enabled."),
                        tr("Check Again"), actions.syncNow);
    m_quotaBanner = addActionBanner("quota", "needs-attention",
                                    tr("Your storage on the server is full. Changes are kept on this device "
                                       "and will be sent when there is space. Delete entries that you no "
                                       "longer need, or ask the server administrator for more space."),
                                    tr("Check Again"), actions.syncNow);
    m_certificateBanner = addActionBanner(
        "certificate", "session", tr("Syncing has stopped because the server’s certificate is not trusted."),
        tr("Review Certificate…"), actions.certificate);
    m_problemBanner = addBanner(
        "problem", "needs-attention", m_problemLabel,
        createButtonRow(
            {{"problemButton", tr("Review Changes"),
              [action = actions.pageAction(Destination::Page::NotSynced)] { action->trigger(); }}}));
    column->addWidget(m_faultBanner);
    auto *detailsButton = new QPushButton(tr("Show Details"));
    m_invalidRecordsBanner->setContents("needs-attention"_L1, m_invalidRecordsLabel, detailsButton);
    column->addWidget(m_invalidRecordsBanner);
    m_backupBanners = new BackupBanners(actions.settings, this);
    QLabel *offer = createWrappingLabel(
        tr("Reminders appear only while Daybook is running. It can start at login, and keep "
           "running after you close the window."));
    m_reminderOffer = addBanner("reminderOffer", "waiting", offer,
                                createButtonRow({{"acceptReminderOfferButton", tr("Keep Running"),
                                                  [this] { Q_EMIT reminderOfferAnswered(true); }},
                                                 {"declineReminderOfferButton", tr("No, Thanks"),
                                                  [this] { Q_EMIT reminderOfferAnswered(false); }}}));

    connect(m_faultBanner, &FaultBanner::resetRequested, this, &BannerArea::inspectorResetRequested);
    connect(detailsButton, &QPushButton::clicked, this, &BannerArea::diagnosticsRequested);
    connect(&state, &AccountState::statusChanged, this, &BannerArea::updateStatus);
}

Banner *BannerArea::addBanner(const char *name, const char *icon, QLabel *label, QWidget *button)
{
    auto *banner = new Banner;
    banner->setObjectName(QLatin1StringView(name) + u"Banner"_s);
    banner->setContents(QLatin1StringView(icon), label, button);
    layout()->addWidget(banner);
    return banner;
}

Banner *BannerArea::addActionBanner(const char *name, const char *icon, const QString &text,
                                    const QString &buttonText, QAction *action)
{
    QLabel *label = createWrappingLabel(text);
    auto *button = new QPushButton(buttonText);
    button->setObjectName(QLatin1StringView(name) + u"Button"_s);
    connect(button, &QPushButton::clicked, action, &QAction::trigger);
    return addBanner(name, icon, label, button);
}

void BannerArea::updateStatus(const ViewState &viewState)
{
    m_signInBanner->setVisible(viewState.service.connection == ServiceStatus::Connection::SignInNeeded &&
                               !viewState.service.isKeychainLocked);
    m_keychainBanner->setVisible(viewState.service.isKeychainLocked);
    m_accountDisabledBanner->setVisible(viewState.service.isAccountDisabled);
    m_quotaBanner->setVisible(viewState.queue.isOverQuota);
    m_certificateBanner->setVisible(viewState.service.untrustedCertificate.has_value());
    m_faultBanner->setViewState(viewState);
    m_invalidRecordsLabel->setText(
        tr("%Ln entry(s) on the server cannot be read. Update Daybook, or correct them on another device.",
           nullptr, static_cast<int>(viewState.invalidRecordCount)));
    m_invalidRecordsBanner->setVisible(viewState.invalidRecordCount > 0);
    updateProblemBanner();
}

void BannerArea::setCurrentPage(const Destination &destination)
{
    m_destination = destination;
    updateProblemBanner();
}

void BannerArea::setReminderOfferVisible(bool visible) { m_reminderOffer->setVisible(visible); }

void BannerArea::setProfileNotice(const QString &text)
{
    m_profileLabel->setText(text);
    m_profileBanner->show();
}

bool BannerArea::event(QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize) {
        const int margin = layout()->isEmpty() ? 0 : pageMargin(*this);
        layout()->setContentsMargins(margin, margin / 2, margin, 0);
    }
    return QWidget::event(event);
}

void BannerArea::updateProblemBanner()
{
    const auto errors = static_cast<int>(m_state.status().entryCounts.needAttention);
    const auto conflicts = static_cast<int>(m_state.status().entryCounts.conflicts);
    QStringList sentences;
    if (errors > 0)
        sentences << tr("%Ln change(s) could not be synced.", nullptr, errors);
    if (conflicts > 0)
        sentences << tr("%Ln change(s) conflict with another device.", nullptr, conflicts);
    m_problemLabel->setText(sentences.join(u' '));
    m_problemBanner->setHidden(sentences.isEmpty() || m_destination.page == Destination::Page::NotSynced);
}

} // namespace daybook
