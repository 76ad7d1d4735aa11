#pragma once

#include "app/desktop/application.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/widgetlookup.h"
#include "ui/account/signindialog.h"
#include "ui/account/signoutdialog.h"
#include "ui/editor/entryeditdialog.h"
#include "ui/editor/entryform.h"
#include "ui/entries/entrytableview.h"
#include "ui/pages/pagearea.h"

#include <QAction>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QUrl>

#include <algorithm>

namespace daybook {

/// Operates the main window of an Application through its actions and widgets.
///
/// A function fails the current test if a control that it needs is unavailable. Only the functions that are
/// documented to wait process events.
class WindowDriver
{
public:
    explicit WindowDriver(Application &application) : m_application(application) {}

    QAction &action(const char *name) const { return *childNamed<QAction>(window(), name); }

    /// Returns the visible dialog of type \p T, or null. Ignores closed dialogs that are not yet deleted.
    template<typename T>
    T *dialog(const char *name = nullptr) const
    {
        for (T *candidate : window().findChildren<T *>()) {
            if (candidate->isVisible() && (!name || candidate->objectName() == QLatin1StringView(name)))
                return candidate;
        }
        return nullptr;
    }

    /// Returns the id of the tracker with the title \p name.
    RecordId trackerId(const QString &name) const
    {
        return m_application.session()->store().trackers()->findByTitle(name).value().id;
    }

    /// Returns true if a visible label has exactly this \p text.
    bool showsText(const QString &text) const
    {
        const QList<QLabel *> labels = window().findChildren<QLabel *>();
        return std::any_of(labels.begin(), labels.end(), [&text](const QLabel *label) {
            return label->isVisible() && label->text() == text;
        });
    }

    void trigger(const char *name) const
    {
        QVERIFY2(action(name).isEnabled(), name);
        action(name).trigger();
    }

    static void click(const QWidget &parent, const char *name)
    {
        auto *button = childNamed<QAbstractButton>(parent, name);
        QVERIFY2(button->isEnabled(), name);
        button->click();
    }

    /// Clicks the button that has \p role in the visible message box.
    void clickMessageBoxButton(QMessageBox::ButtonRole role) const
    {
        const auto *box = dialog<QMessageBox>();
        QVERIFY(box);
        for (QAbstractButton *button : box->buttons()) {
            if (box->buttonRole(button) == role)
                return button->click();
        }
        QFAIL("The message box has no button with this role");
    }

    void showAllEntries() const { window().pages().activatePage({Destination::Page::AllEntries}); }

    /// Opens the page of the tracker \p name, or of the default tracker if \p name is empty. Creates a
    /// missing tracker, without an undo step.
    void showTracker(const QString &name = {}) const
    {
        if (name.isEmpty())
            return window().pages().activatePage(Destination::forTracker(defaultTracker().id));
        const EntryStore &store = session().store();
        if (!store.trackers()->findByTitle(name)) {
            const Tracker tracker = newTracker(testtrackers::simple(qUtf8Printable(name)));
            QVERIFY(EntryStore::open(store.handle()).value()->saveTracker(tracker));
        }
        window().state().setTrackers(*store.trackers());
        window().pages().activatePage(Destination::forTracker(trackerId(name)));
    }

    /// Saves an entry with the form of showTracker(). Then opens All Entries, unless the page of the tracker
    /// was already open.
    void addEntry(const QString &value, const QString &trackerName = {}, const QString &note = {}) const
    {
        const Destination previous = window().pages().currentPage();
        showTracker(trackerName);
        childNamed<QLineEdit>(window(), "quickEntryValue")->setText(value);
        childNamed<QLineEdit>(window(), "quickEntryNote")->setText(note);
        bool isRequested = false;
        const QObject context;
        QObject::connect(window().findChild<EntryForm *>(), &EntryForm::saveRequested, &context,
                         [&isRequested] { isRequested = true; });
        click(window(), "quickEntrySaveButton");
        if (!isRequested) // Confirms a value that the form considers implausible.
            click(window(), "quickEntrySaveButton");
        if (window().pages().currentPage() != previous)
            showAllEntries();
    }

    /// Waits until the table shows the stored state of the entry, then selects its row. Leaves Today.
    void selectEntry(const RecordId &id) const
    {
        if (window().pages().currentPage() == Destination())
            showAllEntries();
        int row = -1;
        WAIT_VERIFY((row = upToDateRow(id)) >= 0);
        table().selectRowInPlace(row);
    }

    void selectEntries(const QList<RecordId> &ids) const
    {
        selectEntry(ids.first());
        for (const RecordId &id : ids) {
            int row = -1;
            WAIT_VERIFY((row = upToDateRow(id)) >= 0);
            table().selectionModel()->select(table().model()->index(row, 0),
                                             QItemSelectionModel::Select | QItemSelectionModel::Rows);
        }
    }

    /// Waits for the entry, then changes it in the editor. The editor stays open if saving fails.
    void editEntry(const RecordId &id, const QString &value, const QString &note) const
    {
        WAIT_VERIFY(!window().findChild<EntryEditDialog *>());
        selectEntry(id);
        trigger("editAction");
        const auto *editor = dialog<EntryEditDialog>();
        QVERIFY(editor);
        auto *valueEdit = childNamed<QLineEdit>(*editor, "editorValue");
        valueEdit->selectAll();
        valueEdit->insert(value);
        auto *noteEdit = childNamed<QPlainTextEdit>(*editor, "noteEdit");
        noteEdit->selectAll();
        noteEdit->insertPlainText(note);
        editor->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Save)->click();
    }

    void deleteSelectedEntries() const
    {
        const bool needsConfirmation = table().selectedCount() > 1;
        trigger("removeAction");
        if (needsConfirmation)
            clickMessageBoxButton(QMessageBox::AcceptRole);
    }

    /// Toggles offline mode and waits until the sync service reports the new mode.
    void setWorkingOffline(bool offline) const
    {
        WAIT_COMPARE(action("workOfflineAction").isChecked(), !offline);
        trigger("workOfflineAction");
        WAIT_COMPARE(session().viewState().service.connection == ServiceStatus::Connection::WorkingOffline,
                     offline);
    }

    /// Opens the sign-in dialog, fills it in and submits it. Switches accounts if a user is signed in.
    void submitSignIn(const QUrl &server, const QString &username, const QString &password) const
    {
        triggerAndConfirm(session().account().isLocalOnly() ? "signInAction" : "switchAccountAction");
        const auto *form = dialog<SignInDialog>();
        QVERIFY(form);
        childNamed<QLineEdit>(*form, "serverEdit")->setText(server.toString());
        childNamed<QLineEdit>(*form, "usernameEdit")->setText(username);
        childNamed<QLineEdit>(*form, "passwordEdit")->setText(password);
        childNamed<QAbstractButton>(*form, "keepInFileCheckBox")->setChecked(true);
        click(*form, "signInButton");
    }

    /// Calls submitSignIn() and waits until the account is open.
    void signIn(const QUrl &server, const QString &username, const QString &password) const
    {
        submitSignIn(server, username, password);
        WAIT_VERIFY(!window().findChild<SignInDialog *>());
        QCOMPARE(session().account().username, username);
    }

    /// Waits until the account is downloaded, so that a move of local entries starts at once.
    void waitForDownload() const { WAIT_VERIFY(session().store().hasPulled().value()); }

    /// Signs out and keeps unsynced changes on this device.
    void signOut() const
    {
        if (const SignOutDialog *form = beginSignOut())
            click(*form, "signOutButton");
        QVERIFY(session().account().isLocalOnly());
    }

    /// Starts a sign-out that exports the unsynced changes to \p path.
    void exportAndSignOut(const QString &path) const
    {
        const SignOutDialog *form = beginSignOut();
        QVERIFY(form);
        click(*form, "exportRadioButton");
        click(*form, "signOutButton");
        auto *chooser = dialog<QFileDialog>();
        QVERIFY(chooser);
        Q_EMIT chooser->fileSelected(path); // The file dialog may be native and have no widgets.
        chooser->close();
    }

    /// Starts moving the entries that have no account into the current account.
    void moveLocalEntries() const
    {
        trigger("moveLocalEntriesAction");
        clickMessageBoxButton(QMessageBox::AcceptRole);
    }

private:
    MainWindow &window() const { return m_application.window(); }
    AccountSession &session() const { return *m_application.session(); }
    EntryTableView &table() const { return *window().findChild<EntryTableView *>(); }

    /// Dismisses an open message box, triggers the action and accepts the confirmations that follow.
    void triggerAndConfirm(const char *name) const
    {
        if (dialog<QMessageBox>())
            clickMessageBoxButton(QMessageBox::RejectRole);
        trigger(name);
        while (dialog<QMessageBox>() && !QTest::currentTestFailed())
            clickMessageBoxButton(QMessageBox::AcceptRole);
    }

    /// Returns the sign-out dialog, or null if signing out did not need it.
    SignOutDialog *beginSignOut() const
    {
        if (!dialog<SignOutDialog>())
            triggerAndConfirm("signOutAction");
        return dialog<SignOutDialog>();
    }

    /// Returns the row of the entry, or -1 if the row is missing or lags behind the store.
    int upToDateRow(const RecordId &id) const
    {
        const auto stored = session().store().entry(id);
        const QAbstractItemModel &model = *table().model();
        for (int row = 0; stored && row < model.rowCount(); ++row) {
            const auto shown = model.index(row, 0).data(EntryTableModel::EntryRole).value<Entry>();
            if (shown.id == id && shown.fields == stored->fields && shown.server == stored->server)
                return row;
        }
        return -1;
    }

    Application &m_application;
};

} // namespace daybook
