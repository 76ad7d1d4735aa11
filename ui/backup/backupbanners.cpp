#include "ui/backup/backupbanners.h"

#include "sync/internal/widgets/accessibility.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/backup/backupfolderedit.h"
#include "ui/widgets/banner.h"

#include <QAction>
#include <QDir>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Fills \p banner with \p label and an empty row for buttons, and returns that row.
QLayout *setupBackupBanner(Banner &banner, QLabel *label)
{
    auto *buttons = new QWidget;
    auto *row = new QHBoxLayout(buttons);
    row->setContentsMargins(0, 0, 0, 0);
    banner.setContents("needs-attention"_L1, label, buttons);
    return row;
}

QPushButton *addBackupButton(QLayout *row, const QString &name, const QString &text)
{
    auto *button = new QPushButton(text);
    button->setObjectName(name);
    row->addWidget(button);
    return button;
}

void setBackupBannerVisible(Banner &banner, const QLabel &label, bool isVisible)
{
    if (isVisible && banner.isHidden())
        announce(banner.parentWidget(), label.text());
    banner.setVisible(isVisible);
}

} // namespace

BackupBanners::BackupBanners(QAction *settingsAction, QWidget *area)
    : QObject(area),
      m_failureBanner(new Banner),
      m_failureLabel(createWrappingLabel()),
      m_offBanner(new Banner),
      m_offLabel(createWrappingLabel())
{
    QLayout *row = setupBackupBanner(*m_failureBanner, m_failureLabel);
    connect(addBackupButton(row, u"retryBackupButton"_s, tr("Try Again")), &QPushButton::clicked, this,
            &BackupBanners::retryRequested);
    connect(addBackupButton(row, u"backupSettingsButton"_s, tr("Settings…")), &QPushButton::clicked,
            settingsAction, &QAction::trigger);
    m_offLabel->setText(tr("The automatic backup is off for this account. You can turn it on in Settings."));
    row = setupBackupBanner(*m_offBanner, m_offLabel);
    connect(addBackupButton(row, u"setUpBackupButton"_s, tr("Settings…")), &QPushButton::clicked,
            settingsAction, &QAction::trigger);
    connect(addBackupButton(row, u"declineBackupButton"_s, tr("Dismiss")), &QPushButton::clicked, this,
            &BackupBanners::backupDeclined);

    for (Banner *banner : {m_failureBanner, m_offBanner})
        area->layout()->addWidget(banner);
}

void BackupBanners::setBackupStatus(const AutomaticBackupStatus &status)
{
    m_failureLabel->setText(tr("The automatic backup to %1 is failing. Check that the drive is connected, is "
                               "writable and has free space, or choose the folder again.")
                                .arg(QDir::toNativeSeparators(status.folder)) +
                            u' ' + lastBackupText(status));
    setBackupBannerVisible(*m_failureBanner, *m_failureLabel, status.isFailing);
    setBackupBannerVisible(*m_offBanner, *m_offLabel, status.isUndecided);
}

} // namespace daybook
