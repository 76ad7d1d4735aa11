#pragma once

#include <DaybookSync/Reports>

#include <QObject>

class QAction;
class QLabel;

namespace daybook {

class Banner;

/// Manages the banners that offer to restore lost records and that warn about the automatic backup.
class BackupBanners final : public QObject
{
    Q_OBJECT

public:
    /// Appends the hidden banners to the layout of \p area, which becomes the parent.
    BackupBanners(QAction *settingsAction, QWidget *area);

    /// Offers \p count records, the newest of them from a snapshot of \p snapshotTime. Hides the offer if
    /// \p count is 0.
    void setLostRecords(qint64 count, Instant snapshotTime = {});
    /// Shows a warning if \p status is failing or undecided, and hides it otherwise.
    void setBackupStatus(const AutomaticBackupStatus &status);

Q_SIGNALS:
    void restoreRequested();
    void restoreDeclined();
    void retryRequested();
    void backupDeclined();

private:
    Banner *m_lostBanner;
    QLabel *m_lostLabel;
    Banner *m_failureBanner;
    QLabel *m_failureLabel;
    Banner *m_offBanner;
    QLabel *m_offLabel;
};

} // namespace daybook
