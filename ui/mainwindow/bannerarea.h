#pragma once

#include "ui/actions/destination.h"
#include "ui/presentation/accountstate.h"

#include <QWidget>

class QAction;
class QLabel;

namespace daybook {

class BackupBanners;
class Banner;
class FaultBanner;
struct MainWindowActions;

/// Shows the conditions that need the user's action above the current page, each with a button.
/// Takes no space while it is empty.
class BannerArea final : public QWidget
{
    Q_OBJECT

public:
    /// The buttons trigger \p actions, which must outlive the widget.
    BannerArea(const AccountState &state, const MainWindowActions &actions, QWidget *parent = nullptr);

    /// Hides the banner about errors and conflicts while \p destination is Not Synced.
    void setCurrentPage(const Destination &destination);
    /// Offers to keep Daybook running and to start it at login; see reminderOfferAnswered().
    void setReminderOfferVisible(bool visible);
    /// Shows \p text, which explains that the window belongs to a temporary profile.
    void setProfileNotice(const QString &text);
    BackupBanners &backupBanners() { return *m_backupBanners; }

Q_SIGNALS:
    void inspectorResetRequested(); ///< See FaultBanner::resetRequested().
    void diagnosticsRequested();
    void reminderOfferAnswered(bool isAccepted);

protected:
    bool event(QEvent *event) override;

private:
    void updateStatus(const ViewState &viewState);
    Banner *addBanner(const char *name, const char *icon, QLabel *label, QWidget *button);
    Banner *addActionBanner(const char *name, const char *icon, const QString &text,
                            const QString &buttonText, QAction *action);

    void updateProblemBanner();

    Banner *m_profileBanner = nullptr;
    Banner *m_signInBanner = nullptr;
    Banner *m_keychainBanner = nullptr;
    Banner *m_accountDisabledBanner = nullptr;
    Banner *m_quotaBanner = nullptr;
    Banner *m_certificateBanner = nullptr;
    Banner *m_problemBanner = nullptr;
    QLabel *m_profileLabel;
    QLabel *m_problemLabel;
    FaultBanner *m_faultBanner;
    Banner *m_invalidRecordsBanner;
    QLabel *m_invalidRecordsLabel;
    BackupBanners *m_backupBanners = nullptr;
    Banner *m_reminderOffer = nullptr;
    const AccountState &m_state;
    Destination m_destination;
};

} // namespace daybook
