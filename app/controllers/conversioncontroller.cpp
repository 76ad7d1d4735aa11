#include "app/controllers/conversioncontroller.h"

#include "app/controllers/downloadwaiter.h"
#include "ui/backup/backupbanners.h"
#include "ui/mainwindow/resultmessage.h"
#include "ui/presentation/errortext.h"
#include "ui/widgets/progressdialog.h"
#include "ui/widgets/prompts.h"

#include <DaybookSync/RestoreReport>

#include <QMessageBox>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// The data of a signed-out account is offered only if the user has chosen its file.
QList<Conversion> offeredConversions(QList<Conversion> conversions)
{
    conversions.removeIf([](const Conversion &conversion) {
        if (conversion.status == Conversion::Status::NeedsConsent)
            return conversion.path.isEmpty() && !conversion.source.isSignedIn;
        return conversion.status != Conversion::Status::Ready;
    });
    return conversions;
}

QString conversionText(const Conversion &conversion)
{
    const QString &owner = conversion.source.username;
    const QString count = QLocale().toString(conversion.source.entryCount);
    if (owner.isEmpty())
        return ConversionController::tr("The entries without an account (%1) stay on this device.")
            .arg(count);
    if (conversion.destination.isLocalOnly())
        return ConversionController::tr("The entries of %1 (%2) will belong to no account. If you still use "
                                        "a server, cancel and sign in first.")
            .arg(owner, count);
    return ConversionController::tr("The entries of %1 (%2) are added to the account %3 at %4.")
        .arg(owner, count, conversion.destination.username, conversion.destination.serverOrigin);
}

} // namespace

ConversionController::ConversionController(ProfilePaths paths, DownloadWaiter &download,
                                           BackupBanners &banners, ResultMessage &message, QWidget &window,
                                           QObject *parent)
    : QObject(parent),
      m_paths(std::move(paths)),
      m_download(download),
      m_banners(banners),
      m_message(message),
      m_window(window)
{
    connect(&m_banners, &BackupBanners::conversionOfferAccepted, this, &ConversionController::acceptOffer);
    connect(&m_banners, &BackupBanners::conversionOfferDeclined, this, &ConversionController::declineOffer);
    updateOffer();
}

void ConversionController::updateOffer()
{
    m_banners.setConversionOffer({});
    if (!version2Files(m_paths).isEmpty())
        m_jobs.run([paths = m_paths](const Progress &) { return findConversions(paths); },
                   [this](const Result<QList<Conversion>> &found, bool isCanceled) {
                       if (!isCanceled)
                           showOffer(found);
                   });
}

void ConversionController::showOffer(const Result<QList<Conversion>> &found)
{
    const ErasureOffer erasure = erasureOffer(m_paths);
    m_offered.clear();
    if (found && erasure != ErasureOffer::Now)
        m_offered = offeredConversions(*found);
    if (erasure == ErasureOffer::Declined && m_offered.isEmpty())
        return;
    if (erasure == ErasureOffer::Now)
        m_banners.setConversionOffer(
            tr("The files of Daybook 2.0 may still contain data of the removed account."),
            tr("Erase Old Files…"));
    else if (!m_offered.isEmpty())
        m_banners.setConversionOffer(tr("This device has data from Daybook 2.0 that is not converted yet."),
                                     tr("Convert…"));
    else if (!found)
        m_banners.setConversionOffer(errorText(found.error()));
    else if (std::ranges::count(*found, Conversion::Status::Finished, &Conversion::status) > 0)
        m_banners.setConversionOffer(tr("The files of Daybook 2.0 are still on this device. You can erase "
                                        "them after you have checked your entries."),
                                     tr("Erase Old Files…"));
}

void ConversionController::acceptOffer()
{
    if (m_offered.isEmpty())
        m_jobs.run([paths = m_paths](const Progress &) { return Result<bool>(hasUnconvertedData(paths)); },
                   [this](const Result<bool> &losesData, bool) { confirmErasure(!losesData || *losesData); });
    else
        m_download.runAfterDownload([this, conversions = m_offered] { confirmConversions(conversions); });
}

void ConversionController::declineOffer()
{
    m_banners.setConversionOffer({});
    if (!m_offered.isEmpty()) // The next start offers the conversion again.
        return;
    if (const auto stored = setErasureOffer(m_paths, ErasureOffer::Declined); !stored)
        m_message.showError(stored.error());
}

void ConversionController::convertFile(const QString &path)
{
    m_jobs.run([paths = m_paths, path](const Progress &) { return findConversions(paths, path); },
               [this](const Result<QList<Conversion>> &found, bool) {
                   if (!found)
                       m_message.showError(found.error());
                   else if (const auto conversions = offeredConversions(*found); conversions.isEmpty())
                       m_message.showError({ErrorKind::InvalidArgument, {}, backupcode::noRecords});
                   else
                       confirmConversions(conversions);
               });
}

void ConversionController::confirmConversions(const QList<Conversion> &conversions)
{
    QStringList lines;
    for (const Conversion &conversion : conversions)
        lines += conversionText(conversion);
    lines += tr("Trackers and settings are converted too. The old files are not changed.");
    m_prompt.reset(openConfirmation(&m_window, tr("Convert the data from Daybook 2.0?"),
                                    lines.join("\n\n"_L1), tr("C&onvert"),
                                    [this, conversions] { convert(conversions); }));
}

void ConversionController::convert(const QList<Conversion> &conversions)
{
    m_banners.setConversionOffer({});
    auto *dialog =
        new ProgressDialog(tr("Convert Data"), tr("Converting the data from Daybook 2.0…"), &m_window);
    m_progressDialog.reset(dialog);
    dialog->setWindowModality(Qt::WindowModal);
    connect(dialog, &QProgressDialog::canceled, &m_jobs, &JobQueue::cancelAll);
    m_jobs.run([paths = m_paths, conversions](
                   const Progress &progress) { return runConversions(paths, conversions, progress); },
               [this, isLocalOnly = conversions.first().destination.isLocalOnly()](
                   const Result<CarryReport> &report, bool) {
                   m_progressDialog.reset();
                   if (!report)
                       m_message.showWarning(errorText(report.error()) + u' ' +
                                             tr("Convert again to add the remaining entries."));
                   else if (report->conflicting > 0 && isLocalOnly)
                       m_message.showWarning(tr("The data was converted. The other version of each "
                                                "conflicting entry is under Earlier Versions."));
                   else
                       m_message.showSuccess(tr("The data was converted."));
                   updateOffer();
                   Q_EMIT converted(report.has_value());
               },
               [this](const Progress::Value &progress) {
                   if (m_progressDialog)
                       m_progressDialog->setFraction(progress.fraction);
               });
}

void ConversionController::confirmErasure(bool losesData)
{
    QString details =
        tr("This deletes the old database and its snapshots for all accounts, including earlier versions of "
           "entries. Backups are kept.");
    if (losesData)
        details += "\n\n"_L1 + tr("The files have data that is not converted, for example of another "
                                  "account. It will be lost permanently.");
    m_prompt.reset(openConfirmation(&m_window, tr("Erase the files of Daybook 2.0?"), details, tr("&Erase"),
                                    [this] { erase(); }));
}

void ConversionController::erase()
{
    m_jobs.run([paths = m_paths](const Progress &) { return eraseVersion2Files(paths); },
               [this](const Result<void> &result, bool) {
                   if (result)
                       m_message.showSuccess(tr("The files of Daybook 2.0 were erased."));
                   else
                       m_message.showError(result.error());
                   updateOffer();
               });
}

} // namespace daybook
