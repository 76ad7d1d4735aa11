#include "ui/backup/backupfolderedit.h"

#include "models/calendar/datetimeformat.h"
#include "sync/internal/widgets/savefiledialog.h"
#include "sync/internal/widgets/widgetutils.h"

#include <QFileDialog>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>

namespace daybook {

using namespace Qt::StringLiterals;

BackupFolderEdit::BackupFolderEdit(QWidget *parent)
    : QWidget(parent),
      m_folderLabel(createElidedLabel(u"backupFolderLabel"_s)),
      m_note(createElidedLabel(u"backupNoteLabel"_s, QPalette::PlaceholderText)),
      m_offButton(new QPushButton(tr("Turn Off")))
{
    auto *chooseButton = new QPushButton(tr("Choose &Folder…"));
    chooseButton->setObjectName(u"chooseBackupFolderButton"_s);
    chooseButton->setAutoDefault(false);
    m_offButton->setObjectName(u"turnOffBackupButton"_s);
    m_offButton->setAutoDefault(false);
    m_folderLabel->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->addWidget(m_folderLabel, 0, 0);
    grid->addWidget(chooseButton, 0, 1);
    grid->addWidget(m_offButton, 0, 2);
    grid->addWidget(m_note, 1, 0, 1, 3);
    grid->setColumnStretch(0, 1);
    setFocusProxy(chooseButton);
    connect(chooseButton, &QPushButton::clicked, this, &BackupFolderEdit::chooseFolder);
    connect(m_offButton, &QPushButton::clicked, this, [this] { selectFolder({}); });
    setStatus({});
}

void BackupFolderEdit::setStatus(const AutomaticBackupStatus &status)
{
    m_folder = status.folder;
    const bool isOn = !m_folder.isEmpty();
    m_folderLabel->setText(isOn ? QDir::toNativeSeparators(m_folder) : tr("Off"));
    m_folderLabel->setToolTip(plainToolTip(m_folderLabel->text()));
    if (isOn)
        m_note->setText(lastBackupText(status));
    else
        m_note->setText(tr("Backs up your entries to a USB drive or a cloud folder."));
    m_offButton->setEnabled(isOn);
    focusProxy()->setAccessibleDescription(m_folderLabel->text() + u'\n' + m_note->text());
}

void BackupFolderEdit::chooseFolder()
{
    const QString initialFolder = m_folder.isEmpty() ? defaultFileDialogFolder() : m_folder;
    auto *dialog = new QFileDialog(this, tr("Choose Backup Folder"), initialFolder);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    connect(dialog, &QFileDialog::fileSelected, this, &BackupFolderEdit::selectFolder);
    dialog->open();
}

void BackupFolderEdit::selectFolder(const QString &folder)
{
    m_selectedFolder = folder;
    setStatus({folder, std::nullopt});
}

QString lastBackupText(const AutomaticBackupStatus &status)
{
    if (!status.lastSuccessAt)
        return BackupFolderEdit::tr("No backup has been saved yet.");
    const QLocale locale;
    return BackupFolderEdit::tr("The last backup is from %1.")
        .arg(locale.toString(toUtcDateTime(*status.lastSuccessAt).toLocalTime(), dateTimeFormat(locale)));
}

} // namespace daybook
