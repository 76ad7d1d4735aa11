#pragma once

#include "ui/actions/destination.h"
#include "ui/presentation/accountstate.h"

#include <QWidget>

class QAction;
class QLabel;
class QPushButton;

namespace daybook {

class BackupBanners;
class Banner;
class FaultBanner;

class InvalidRecordsBanner;
struct MainWindowActions;

/// Shows the conditions that need the user's action above the current page, each with a button.
/// Takes no space while it is empty.
class BannerArea final : public QWidget
{
    Q_OBJECT

public:
    /// The buttons trigger \p actions, which must outlive the widget.
    BannerArea(const AccountState &state, const MainWindowActions &actions, QWidget *parent = nullptr);

    /// Hides the banner about errors and conflicts while \p destination is one of their pages.
    void setCurrentPage(const Destination &destination);
    /// Shows a reminder whose button opens the tracker \p trackerId, or hides it if \p text is empty.
    void setReminder(const QString &text, const RecordId &trackerId);
    /// Shows \p text, which explains that the window belongs to a temporary profile.
    void setProfileNotice(const QString &text);
    BackupBanners &backupBanners() { return *m_backupBanners; }

Q_SIGNALS:
    void inspectorResetRequested(); ///< See FaultBanner::resetRequested().
    void diagnosticsRequested();
    void reminderDismissed();
    void trackerRequested(const daybook::RecordId &id);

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
    QPushButton *m_problemButton;
    FaultBanner *m_faultBanner;
    InvalidRecordsBanner *m_invalidRecordsBanner;
    BackupBanners *m_backupBanners = nullptr;
    Banner *m_reminderBanner = nullptr;
    QLabel *m_reminderLabel;
    RecordId m_reminderTrackerId;
    RecordCounts m_counts;
    bool m_isProblemPageOpen = false;
};

} // namespace daybook
