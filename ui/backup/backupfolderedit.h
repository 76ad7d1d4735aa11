#pragma once

#include <DaybookSync/Snapshot>

#include <QWidget>

class QLabel;
class QPushButton;

namespace daybook {

/// Shows the state of the automatic backup, and lets the user choose its folder or turn it off.
class BackupFolderEdit final : public QWidget
{
    Q_OBJECT

public:
    explicit BackupFolderEdit(QWidget *parent = nullptr);

    /// Displays \p status.
    void setStatus(const AutomaticBackupStatus &status);
    /// Returns the user's choice, if there is one. An empty folder turns the backup off.
    std::optional<QString> selectedFolder() const { return m_selectedFolder; }

private:
    void chooseFolder();
    void selectFolder(const QString &folder);

    std::optional<QString> m_selectedFolder;
    QString m_folder; ///< the displayed folder
    QLabel *m_folderLabel;
    QLabel *m_note;
    QPushButton *m_offButton;
};

/// Returns a sentence with the time of the last successful backup.
QString lastBackupText(const AutomaticBackupStatus &status);

} // namespace daybook
