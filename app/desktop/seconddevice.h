#pragma once

#include "app/profile/profilepaths.h"

#include <DaybookSync/Result>

#include <QObject>

#include <memory>

namespace daybook {

class Application;
class Database;

/// Runs a second window on a temporary profile of the current account, with its own database and queue.
///
/// The window shares the session of the main window, so it needs no password. The profile is a subfolder of
/// the data folder. It is deleted with its unsynced changes only if the user closes this window and
/// confirms the loss. Lives on the GUI thread.
class SecondDevice final : public QObject
{
    Q_OBJECT

public:
    /// \p paths is the profile of the main window.
    explicit SecondDevice(ProfilePaths paths, QObject *parent = nullptr);
    ~SecondDevice() override;

    /// Opens the window for the account of \p database, or activates it if it is open. Reuses the profile if
    /// close() or a crash has left it behind.
    Result<void> open(const Database &database);
    /// Closes the window if it is open. Keeps the profile if it has unsynced changes.
    void close();

    Application *application() { return m_application.get(); } ///< Null while the window is closed.
    /// Returns the number of unsynced changes in the window, or 0 if it is closed.
    qint64 unsyncedCount() const;

Q_SIGNALS:
    void stateChanged(); ///< Emitted when unsyncedCount() may have changed.

private:
    Result<void> createApplication(const Database &database);
    void discard();

    ProfilePaths m_paths;
    std::unique_ptr<Application> m_application;
};

} // namespace daybook
