#pragma once

#include <DaybookSync/Snapshot>

#include <QObject>

class QAction;
class QLabel;

namespace daybook {

class Banner;

/// Manages the banners that warn about the automatic backup.
class BackupBanners final : public QObject
{
    Q_OBJECT

public:
    /// Appends the hidden banners to the layout of \p area, which becomes the parent.
    BackupBanners(QAction *settingsAction, QWidget *area);

    /// Shows a warning if \p status is failing or undecided, and hides it otherwise.
    void setBackupStatus(const AutomaticBackupStatus &status);

Q_SIGNALS:
    void retryRequested();
    void backupDeclined();

private:
    Banner *m_failureBanner;
    QLabel *m_failureLabel;
    Banner *m_offBanner;
    QLabel *m_offLabel;
};

} // namespace daybook
