#pragma once

#include "app/controllers/downloadwaiter.h"
#include "app/controllers/editrunner.h"
#include "app/profile/profilepaths.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/pages/pagearea.h"

namespace daybook {

class Preferences;

/// The objects that the controllers of one account share. A Workspace owns the context.
///
/// The context, and each object that a controller receives with it, must outlive that controller.
struct ControllerContext
{
    const ProfilePaths &paths;
    Preferences &preferences;
    Database &database;
    AccountSession &session;
    EntryStore &store; ///< the store of `session`
    EditRunner &edits;
    DownloadWaiter &download;
    MainWindow &window; ///< the parent of the dialogs; the members below are its most used parts
    const MainWindowActions &actions;
    AccountState &state;
    PageArea &pages;
    ResultMessage &message;
};

} // namespace daybook
