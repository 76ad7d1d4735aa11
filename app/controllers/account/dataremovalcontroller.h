#pragma once

#include "app/profile/profilepaths.h"
#include "sync/internal/widgets/jobqueue.h"

#include <DaybookSync/Account>

#include <QObject>
#include <QPointer>

class QWidget;

namespace daybook {

class RemoveDataDialog;
class Database;

/// Removes the data of an account from this computer, and shows the steps in a RemoveDataDialog.
///
/// The comparison with the server and the removal run in the background. Lives on the GUI thread.
class DataRemovalController final : public QObject
{
    Q_OBJECT

public:
    /// \p database and \p window must outlive the controller.
    DataRemovalController(ProfilePaths paths, Database &database, QWidget &window, QObject *parent = nullptr);
    /// Cancels the comparison, but waits until a scheduled removal is complete.
    ~DataRemovalController() override;

    /// Signs out \p account if necessary, and removes its data. Asks for confirmation first, unless
    /// \p account was signed in when the user chose it, has no journal draft, and a comparison shows that the
    /// server has all data.
    void remove(const Account &account);
    /// Completes the removals that an earlier process left unfinished. Shows the dialog only on failure,
    /// or if damaged files remain.
    void resume();

Q_SIGNALS:
    void removalEnded(); ///< Also emitted after a failure, because the account may already be gone.

private:
    /// Whether the user has confirmed the loss of the changes that the server lacks.
    enum class Loss { Unconfirmed, Confirmed };

    void openDialog(const QString &username);
    void compare(const Account &account);
    void scheduleRemoval(const Account &account, Loss loss);
    void finishRemoval();
    void showResult(const Result<QStringList> &damagedFiles);
    void deleteFiles(const QStringList &damagedFiles);

    ProfilePaths m_paths;
    Database &m_database;
    QWidget &m_window;
    QPointer<RemoveDataDialog> m_dialog;
    JobFuture m_comparison;
    JobQueue m_queue;
};

} // namespace daybook
