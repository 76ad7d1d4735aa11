#pragma once

#include "ui/mainwindow/mainwindowactions.h"
#include "ui/presentation/viewstate.h"

#include <QDialog>
#include <QPointer>

#include <functional>

namespace daybook {

class Banner;
class Clock;
class DiagnosticsDialog;
class EntryBrowser;
class EntryCommands;
class FactsBar;
class FaultMark;
class FileDialogs;
class MainWindow;
class MessageLine;
class NetworkLab;
class Notices;
class QuickEntry;
class TrayIcon;
class WindowDialogs;

/// What the main window is made of, laid out and connected: what the parts ask for leaves by the signals of
/// the window.
struct WindowParts
{
    /// Which form an answer belongs to. Requests are answered before the next one can be made.
    enum class Asked { Nothing, Add, Edit, Decide };

    WindowParts(MainWindow *w, const Clock &c);

    void adaptToWidth();
    bool quit();                  ///< see leave()
    void withdrawLeaveQuestion(); ///< once nothing is left to be asked
    void tellLab();

    MainWindow *window;
    const Clock &clock;
    WindowActions actions;
    WindowDialogs *dialogs;
    FileDialogs *files;
    QuickEntry *quickEntry;
    Banner *signInBanner;
    FaultMark *faultMark;
    MessageLine *message;
    EntryBrowser *browser;
    EntryCommands *commands;
    FactsBar *facts;
    TrayIcon *tray;
    Notices *notices;
    NetworkLab *lab = nullptr;
    DiagnosticsDialog *diagnostics = nullptr;
    QPointer<QDialog> leaveQuestion;
    std::function<bool()> isLeftOtherwise; ///< than it says
    std::function<QString()> leftThen;     ///< what it asks about, as it is by now
    WindowFacts known;
    QString syncFailure; ///< the message line says so until syncing goes on
    Asked asked = Asked::Nothing;
    bool isSessionEnding = false; ///< on the desktop
    bool isWhyChosen = false;     ///< the person showed or hid the panel; else its width decides

private:
    Banner *createSignInBanner() const;
    MessageLine *makeMessage();
    void forgetMessage();
    void layOut();
    void connectActions();
    void connectViewActions();
    void connectWidgets();
    void connectDesktop();
    void connectCommands();
    void connectDialogs();
    /// Does \p then, with which all that is under way for this account ends or is about to. Asks first where
    /// that leaves something half done, and says so by false.
    bool leave(const QString &question, const QString &yes, const std::function<void()> &then,
               bool losesTyped = true);
    QString leftHalfDone(bool losesTyped = true) const; ///< in words; empty where nothing is
    void signIn(const Account &account);
    void signOut();
};

} // namespace daybook
