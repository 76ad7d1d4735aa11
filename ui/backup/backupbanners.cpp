#include "ui/backup/backupbanners.h"

#include "sync/internal/widgets/accessibility.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/backup/backupfolderedit.h"
#include "ui/widgets/banner.h"

#include <QAction>
#include <QDir>
#include <QLabel>
#include <QLayout>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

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
    const auto openSettings = [settingsAction] { settingsAction->trigger(); };
    m_failureBanner->setContents(
        "needs-attention"_L1, m_failureLabel,
        createButtonRow({{"retryBackupButton", tr("Try Again"), [this] { Q_EMIT retryRequested(); }},
                         {"backupSettingsButton", tr("Settings…"), openSettings}}));
    m_offLabel->setText(tr("The automatic backup is off for this account. You can turn it on in Settings."));
    m_offBanner->setContents(
        "needs-attention"_L1, m_offLabel,
        createButtonRow({{"setUpBackupButton", tr("Settings…"), openSettings},
                         {"declineBackupButton", tr("Dismiss"), [this] { Q_EMIT backupDeclined(); }}}));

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
