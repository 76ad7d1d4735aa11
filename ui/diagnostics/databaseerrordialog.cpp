#include "ui/diagnostics/databaseerrordialog.h"

#include "ui/widgets/widgetutils.h"

#include <QDesktopServices>
#include <QDir>
#include <QLocale>
#include <QPushButton>
#include <QUrl>

namespace daybook {

namespace {

struct DatabaseErrorText
{
    QString summary;
    QString advice;
};

DatabaseErrorText databaseErrorText(ErrorKind kind, const QString &folder)
{
    switch (kind) {
    case ErrorKind::StoreCorrupt:
        return {DatabaseErrorDialog::tr("The data file is damaged."),
                DatabaseErrorDialog::tr(
                    "Daybook can rescue your entries: all that can still be read goes into a new "
                    "file, above all what is not synced yet. The damaged file is kept. What the "
                    "server has comes back by itself.")};
    case ErrorKind::StoreTooNew:
        return {
            DatabaseErrorDialog::tr("The data file was written by a newer Daybook."),
            DatabaseErrorDialog::tr("Install the latest version to go on. The data file was left as it is.")};
    case ErrorKind::StoreReadOnly:
        return {DatabaseErrorDialog::tr("Daybook may not write to its data folder."),
                DatabaseErrorDialog::tr(
                    "Your entries are safe. Allow yourself to write to this folder and to the "
                    "files in it, then try again:\n%1")
                    .arg(folder)};
    case ErrorKind::StoreBusy:
        return {DatabaseErrorDialog::tr("Another program is using the data file."),
                DatabaseErrorDialog::tr(
                    "Your entries are safe. Close the other program, or wait until it is done, "
                    "then try again.")};
    case ErrorKind::DiskFull:
        return {
            DatabaseErrorDialog::tr("The disk is full."),
            DatabaseErrorDialog::tr("Your entries are safe. Make room on the disk with this folder, then try "
                                    "again:\n%1")
                .arg(folder)};
    default:
        return {DatabaseErrorDialog::tr("The data file cannot be opened."),
                DatabaseErrorDialog::tr(
                    "Check that this folder is there and that you may read it and write to it, "
                    "then try again:\n%1")
                    .arg(folder)};
    }
}

} // namespace

DatabaseErrorDialog::DatabaseErrorDialog(const Error &error, const QString &folder, QWidget *parent)
    : QMessageBox(parent)
{
    const DatabaseErrorText explanation = databaseErrorText(error.kind, QDir::toNativeSeparators(folder));
    setIcon(QMessageBox::Warning);
    setText(explanation.summary);
    setInformativeText(explanation.advice);
    disableRichText(*this);
    if (error.kind == ErrorKind::StoreCorrupt)
        m_recoverButton = addButton(tr("Rescue entries"), QMessageBox::AcceptRole);
    else if (error.kind != ErrorKind::StoreTooNew)
        m_retryButton = addButton(tr("Try again"), QMessageBox::AcceptRole);
    if (error.kind != ErrorKind::StoreTooNew) {
        QPushButton *open = addButton(tr("Open folder"), QMessageBox::ActionRole);
        disconnect(open, &QPushButton::clicked, nullptr, nullptr); // it closes nothing
        connect(open, &QPushButton::clicked, this,
                [folder] { QDesktopServices::openUrl(QUrl::fromLocalFile(folder)); });
    }
    // Over the window there may be something to copy first, and somebody may be typing: no letter decides,
    // and Enter only puts it off.
    QPushButton *closeButton = addButton(parent ? tr("Not now") : tr("Quit"), QMessageBox::RejectRole);
    setEscapeButton(closeButton);
    setDefaultButton(parent            ? closeButton
                     : m_recoverButton ? m_recoverButton
                     : m_retryButton   ? m_retryButton
                                       : closeButton);
}

DatabaseErrorDialog::Action DatabaseErrorDialog::selectedAction() const
{
    const QAbstractButton *clicked = clickedButton();
    return !clicked                     ? Action::None
           : clicked == m_recoverButton ? Action::Recover
           : clicked == m_retryButton   ? Action::Retry
                                        : Action::None;
}

QString recoveryReportText(const RecoveryReport &report)
{
    const QLocale locale;
    QStringList lines;
    if (report.entryCount == 0 && report.unsyncedCount == 0)
        lines += DatabaseErrorDialog::tr("Nothing could be read in the damaged file.");
    else
        lines += DatabaseErrorDialog::tr("Entries rescued: %1, of these not yet synced: %2.")
                     .arg(locale.toString(report.entryCount), locale.toString(report.unsyncedCount));
    if (!report.lostCount && report.entryCount > 0)
        lines += DatabaseErrorDialog::tr("Some entries may be lost: nobody can tell how many there were.");
    else if (report.lostCount > 0)
        lines += DatabaseErrorDialog::tr("Entries that could not be read: %1.")
                     .arg(locale.toString(*report.lostCount));
    lines += DatabaseErrorDialog::tr("What the server has comes back by itself while you are signed in.");
    lines += DatabaseErrorDialog::tr("The damaged file is kept:\n%1")
                 .arg(QDir::toNativeSeparators(report.damagedFilePath));
    return lines.join(QStringLiteral("\n\n"));
}

} // namespace daybook
