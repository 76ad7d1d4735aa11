#pragma once

#include "app/profile/conversion.h"
#include "sync/internal/widgets/jobqueue.h"
#include "ui/widgets/dialogpointer.h"

class QMessageBox;

namespace daybook {

class BackupBanners;
class DownloadWaiter;
class ProgressDialog;
class ResultMessage;

/// Offers to convert the data of Daybook 2.0 for the open account, and then to erase the old files.
///
/// All work runs in the background. Lives on the GUI thread.
class ConversionController final : public QObject
{
    Q_OBJECT

public:
    /// Calls updateOffer(). The objects passed by reference must outlive the controller. \p window is the
    /// parent of the dialogs.
    ConversionController(ProfilePaths paths, DownloadWaiter &download, BackupBanners &banners,
                         ResultMessage &message, QWidget &window, QObject *parent = nullptr);

    /// Reads the old files of the data folder, and shows or hides the banner.
    void updateOffer();
    /// Asks whether to convert the backup or database at \p path.
    void convertFile(const QString &path);

Q_SIGNALS:
    /// Emitted after a conversion, which has written only some records unless \p isComplete is true.
    void converted(bool isComplete);

private:
    void showOffer(const Result<QList<Conversion>> &found);
    void acceptOffer();
    void declineOffer();
    void confirmConversions(const QList<Conversion> &conversions);
    void convert(const QList<Conversion> &conversions);
    void confirmErasure(bool losesData);
    void erase();

    ProfilePaths m_paths;
    DownloadWaiter &m_download;
    BackupBanners &m_banners;
    ResultMessage &m_message;
    QWidget &m_window;
    QList<Conversion> m_offered; ///< empty if the banner offers the erasure
    DialogPointer<QMessageBox> m_prompt;
    DialogPointer<ProgressDialog> m_progressDialog;
    JobQueue m_jobs;
};

} // namespace daybook
