#include "ui/diagnostics/databaseerrordialog.h"

#include "sync/internal/filesystem.h"
#include "sync/internal/widgets/widgetutils.h"
#include "ui/presentation/errortext.h"

#include <DaybookSync/Result>

#include <QDateTime>
#include <QDesktopServices>
#include <QDir>
#include <QLocale>
#include <QPushButton>
#include <QUrl>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

struct DatabaseErrorText
{
    QString summary;
    QString advice;
};

DatabaseErrorText databaseErrorText(const Error &error, const QString &folder)
{
    if (error.code == databaseMissingCode)
        return {DatabaseErrorDialog::tr("The database is missing."),
                DatabaseErrorDialog::tr(
                    "Daybook can create a new database and restore your entries from an automatic snapshot. "
                    "If you have an account, sign in again afterward.\n\nIf you have moved the database, "
                    "quit and put it back in this folder:\n%1")
                    .arg(folder)};
    switch (error.kind) {
    case ErrorKind::StoreCorrupt:
        return {
            DatabaseErrorDialog::tr("The database is damaged."),
            DatabaseErrorDialog::tr(
                "Daybook can recover all readable entries, including unsynced changes, into a new database. "
                "The damaged file is kept. Synced entries are downloaded again automatically.") +
                u"\n\n"_s +
                DatabaseErrorDialog::tr(
                    "Entries that are still missing are restored from the automatic snapshots and backups.")};
    case ErrorKind::StoreTooNew:
        return {DatabaseErrorDialog::tr("The database was created by a newer version of Daybook."),
                DatabaseErrorDialog::tr(
                    "Install the latest version to continue. The database was not modified.")};
    case ErrorKind::StoreReadOnly:
        return {DatabaseErrorDialog::tr("The data folder is read-only."),
                DatabaseErrorDialog::tr(
                    "Your entries are safe. Make this folder and its files writable, then try again:\n%1")
                    .arg(folder)};
    case ErrorKind::StoreBusy:
        return {DatabaseErrorDialog::tr("Another application is using the database."),
                DatabaseErrorDialog::tr("Your entries are safe. Close the other application or wait for it "
                                        "to finish, then try again.")};
    case ErrorKind::DiskFull:
        return {DatabaseErrorDialog::tr("The disk is full."),
                DatabaseErrorDialog::tr("Your entries are safe. Free up space on the disk that contains this "
                                        "folder, then try again:\n%1")
                    .arg(folder)};
    default: break;
    }
    const QString summary = DatabaseErrorDialog::tr("The database cannot be opened.");
    if (error.code == "FILE_ERROR"_L1)
        return {summary, error.detail};
    if (error.code == storecode::otherComputer)
        return {summary, error.detail + u'.'};
    return {summary, DatabaseErrorDialog::tr(
                         "Check that this folder exists and is readable and writable, then try again:\n%1")
                         .arg(folder)};
}

} // namespace

DatabaseErrorDialog::DatabaseErrorDialog(const Error &error, const QString &folder, QWidget *parent)
    : QMessageBox(parent),
      m_fix(error.kind == ErrorKind::StoreCorrupt ? Action::Recover : Action::Retry)
{
    const DatabaseErrorText explanation = databaseErrorText(error, QDir::toNativeSeparators(folder));
    setIcon(QMessageBox::Warning);
    setText(explanation.summary);
    const bool hasOwnAdvice = error.code == storecode::ioError || error.code == storecode::tooOld;
    setInformativeText(hasOwnAdvice ? errorText(error) : explanation.advice);
    disableRichText(*this);
    QPushButton *fixButton = nullptr;
    if (error.kind != ErrorKind::StoreTooNew) {
        fixButton = addButton(m_fix == Action::Recover ? tr("Recover Entries") : tr("Try Again"),
                              QMessageBox::AcceptRole);
        QPushButton *open = addButton(tr("Open Folder"), QMessageBox::ActionRole);
        disconnect(open, &QPushButton::clicked, nullptr, nullptr); // Keep the dialog open.
        connect(open, &QPushButton::clicked, this,
                [folder] { QDesktopServices::openUrl(QUrl::fromLocalFile(folder)); });
    }
    // Over the main window, the dialog may open while the user is typing. It therefore has no mnemonics, and
    // its default button postpones the decision.
    QPushButton *closeButton = addButton(parent ? tr("Not Now") : tr("Quit"), QMessageBox::RejectRole);
    setEscapeButton(closeButton);
    setDefaultButton(fixButton && !parent ? fixButton : closeButton);
}

DatabaseErrorDialog::Action DatabaseErrorDialog::selectedAction() const
{
    return buttonRole(clickedButton()) == AcceptRole ? m_fix : Action::None;
}

QString restoredEntriesText(qint64 entryCount, Instant copyTime)
{
    //: The format of a day without a year, such as January 2. See QDate::toString().
    const QString format = DatabaseErrorDialog::tr("MMMM d");
    const QString day = QLocale().toString(toUtcDateTime(copyTime).toLocalTime().date(), format);
    if (entryCount == 0)
        return DatabaseErrorDialog::tr("Restored trackers and settings from %1.").arg(day);
    return DatabaseErrorDialog::tr("Restored %Ln entry(s) from %1.", nullptr, static_cast<int>(entryCount))
        .arg(day);
}

QString recoveryReportText(const RecoveryReport &report, const QString &restoredText)
{
    QStringList lines;
    if (!restoredText.isEmpty())
        lines += restoredText;
    if (report.recordCount > 0 || report.unsyncedCount > 0)
        lines +=
            DatabaseErrorDialog::tr(
                "%Ln record(s) recovered (%1 not synced yet). Records are entries, trackers and settings.",
                nullptr, static_cast<int>(report.recordCount))
                .arg(QLocale().toString(report.unsyncedCount));
    if (lines.isEmpty())
        lines +=
            DatabaseErrorDialog::tr("No entries could be recovered. To use a backup, choose File > Restore.");
    else if (!restoredText.isEmpty())
        lines += DatabaseErrorDialog::tr("Later entries and changes may be missing.");
    else if (!report.lostCount)
        lines += DatabaseErrorDialog::tr("Some entries may be lost. Their number could not be determined.");
    else if (report.lostCount > 0)
        lines += DatabaseErrorDialog::tr("%Ln record(s) could not be recovered.", nullptr,
                                         static_cast<int>(*report.lostCount));
    lines += DatabaseErrorDialog::tr(
        "If you have an account, you may have to sign in again to get its entries back.");
    if (!report.damagedFilePath.isEmpty())
        lines += DatabaseErrorDialog::tr("The damaged database was saved as:\n%1")
                     .arg(QDir::toNativeSeparators(report.damagedFilePath));
    return lines.join(u"\n\n"_s);
}

} // namespace daybook
