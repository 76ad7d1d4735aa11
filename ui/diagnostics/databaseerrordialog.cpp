#include "ui/diagnostics/databaseerrordialog.h"

#include "ui/widgets/widgetutils.h"

#include <QDesktopServices>
#include <QDir>
#include <QLocale>
#include <QPushButton>
#include <QUrl>

namespace daybook {

namespace {

struct Explanation
{
    QString what;
    QString whatToDo;
};

Explanation explanationOf(ErrorKind kind, const QString &folder)
{
    switch (kind) {
    case ErrorKind::StoreCorrupt:
        return {
            StoreProblem::tr("The data file is damaged."),
            StoreProblem::tr("Daybook can rescue your entries: all that can still be read goes into a new "
                             "file, above all what is not synced yet. The damaged file is kept. What the "
                             "server has comes back by itself.")};
    case ErrorKind::StoreTooNew:
        return {StoreProblem::tr("The data file was written by a newer Daybook."),
                StoreProblem::tr("Install the latest version to go on. The data file was left as it is.")};
    case ErrorKind::StoreReadOnly:
        return {StoreProblem::tr("Daybook may not write to its data folder."),
                StoreProblem::tr("Your entries are safe. Allow yourself to write to this folder and to the "
                                 "files in it, then try again:\n%1")
                    .arg(folder)};
    case ErrorKind::StoreBusy:
        return {StoreProblem::tr("Another program is using the data file."),
                StoreProblem::tr("Your entries are safe. Close the other program, or wait until it is done, "
                                 "then try again.")};
    case ErrorKind::DiskFull:
        return {StoreProblem::tr("The disk is full."),
                StoreProblem::tr("Your entries are safe. Make room on the disk with this folder, then try "
                                 "again:\n%1")
                    .arg(folder)};
    default:
        return {StoreProblem::tr("The data file cannot be opened."),
                StoreProblem::tr("Check that this folder is there and that you may read it and write to it, "
                                 "then try again:\n%1")
                    .arg(folder)};
    }
}

} // namespace

StoreProblem::StoreProblem(const Error &error, const QString &folder, QWidget *parent) : QMessageBox(parent)
{
    const Explanation explanation = explanationOf(error.kind, QDir::toNativeSeparators(folder));
    setIcon(QMessageBox::Warning);
    setText(explanation.what);
    setInformativeText(explanation.whatToDo);
    disableRichText(*this);
    if (error.kind == ErrorKind::StoreCorrupt)
        m_rescue = addButton(tr("Rescue entries"), QMessageBox::AcceptRole);
    else if (error.kind != ErrorKind::StoreTooNew)
        m_tryAgain = addButton(tr("Try again"), QMessageBox::AcceptRole);
    if (error.kind != ErrorKind::StoreTooNew) {
        QPushButton *open = addButton(tr("Open folder"), QMessageBox::ActionRole);
        disconnect(open, &QPushButton::clicked, nullptr, nullptr); // it closes nothing
        connect(open, &QPushButton::clicked, this,
                [folder] { QDesktopServices::openUrl(QUrl::fromLocalFile(folder)); });
    }
    // Over the window there may be something to copy first, and somebody may be typing: no letter decides,
    // and Enter only puts it off.
    QPushButton *leave = addButton(parent ? tr("Not now") : tr("Quit"), QMessageBox::RejectRole);
    setEscapeButton(leave);
    setDefaultButton(parent ? leave : m_rescue ? m_rescue : m_tryAgain ? m_tryAgain : leave);
}

StoreProblem::Remedy StoreProblem::remedy() const
{
    const QAbstractButton *clicked = clickedButton();
    return !clicked                ? Remedy::None
           : clicked == m_rescue   ? Remedy::Rescue
           : clicked == m_tryAgain ? Remedy::TryAgain
                                   : Remedy::None;
}

QString rescuedText(const Rescued &rescued)
{
    const QLocale locale;
    QStringList lines;
    if (rescued.entries == 0 && rescued.unsynced == 0)
        lines += StoreProblem::tr("Nothing could be read in the damaged file.");
    else
        lines += StoreProblem::tr("Entries rescued: %1, of these not yet synced: %2.")
                     .arg(locale.toString(rescued.entries), locale.toString(rescued.unsynced));
    if (!rescued.lost && rescued.entries > 0)
        lines += StoreProblem::tr("Some entries may be lost: nobody can tell how many there were.");
    else if (rescued.lost > 0)
        lines += StoreProblem::tr("Entries that could not be read: %1.").arg(locale.toString(*rescued.lost));
    lines += StoreProblem::tr("What the server has comes back by itself while you are signed in.");
    lines +=
        StoreProblem::tr("The damaged file is kept:\n%1").arg(QDir::toNativeSeparators(rescued.keptPath));
    return lines.join(QStringLiteral("\n\n"));
}

} // namespace daybook
