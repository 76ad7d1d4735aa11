#pragma once

#include "app/profile/profilepaths.h"
#include "app/workthread.h"
#include "models/io/importtypes.h"

#include <QObject>

#include <atomic>

namespace daybook {

/// Files with entries on their way in and out, without holding the window up. What is asked for takes over
/// from what runs. **Thread:** the window's. **Ends:** the destructor waits for a piece at most; what was
/// added by then stays.
class ImportExportJob final : public QObject
{
    Q_OBJECT

public:
    explicit ImportExportJob(ProfilePaths paths, QObject *parent = nullptr);
    ~ImportExportJob() override;

    /// See importfile.h; imported() follows, of what is only looked through not once something else was asked
    /// for.
    void importFile(AccountId account, const ImportRequest &request);
    /// Of all entries of the account; exported() or exportFailed() follows. Somebody agreed to replace the
    /// file.
    void exportFile(AccountId account, const QString &path);
    void stop();

Q_SIGNALS:
    void importProgressed(qint64 added, double done); ///< \p done from 0 to 1
    void entriesAdded();                              ///< some; now and then, and at the end
    void imported(const daybook::ImportReport &report, daybook::AccountId account);
    void exportProgressed(qint64 count);
    void exported(qint64 count, const QString &path);
    void exportFailed(const daybook::Error &error); ///< Stale where it was stopped

private:
    ProfilePaths m_paths;
    std::atomic<int> m_wanted = 0; ///< number of what was asked for last
    WorkThread m_thread{QStringLiteral("files")};
};

} // namespace daybook
