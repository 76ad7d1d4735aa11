#pragma once

#include <DaybookSync/Snapshot>

#include <QObject>

class QAction;
class QLabel;
class QPushButton;

namespace daybook {

class Banner;

/// Manages the banners that offer to convert records, and that warn about the automatic backup.
class BackupBanners final : public QObject
{
    Q_OBJECT

public:
    /// Appends the hidden banners to the layout of \p area, which becomes the parent.
    BackupBanners(QAction *settingsAction, QWidget *area);

    /// Shows a warning if \p status is failing or undecided, and hides it otherwise.
    void setBackupStatus(const AutomaticBackupStatus &status);

    /// Shows \p text about the data of Daybook 2.0, with the button \p acceptText unless that is empty. Hides
    /// the banner if \p text is empty.
    void setConversionOffer(const QString &text, const QString &acceptText = {});

Q_SIGNALS:
    void retryRequested();
    void backupDeclined();
    void conversionOfferAccepted();
    void conversionOfferDeclined();

private:
    Banner *m_failureBanner;
    QLabel *m_failureLabel;
    Banner *m_offBanner;
    QLabel *m_offLabel;
    Banner *m_conversionBanner;
    QLabel *m_conversionLabel;
    QPushButton *m_conversionButton = nullptr;
};

} // namespace daybook
