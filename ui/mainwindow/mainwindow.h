#pragma once

#include "sync/core/clock.h"
#include "sync/record/conflict.h"
#include "ui/chart/axisticks.h"
#include "ui/mainwindow/notificationpolicy.h"
#include "ui/presentation/theme.h"
#include "ui/presentation/translations.h"
#include "ui/presentation/viewstate.h"

#include <QMainWindow>
#include <QStringList>
#include <QVariantMap>

#include <memory>

namespace daybook {

class DiagnosticsDialog;
class EntryTableModel;
class ImportExportController;
class NetworkLabDialog;
struct WindowParts;

/// The window of one account at a time: quick entry on top, the entries with what became of them, the status
/// bar. It shows what it is given and asks for everything else by signals; whoever answers calls the slots
/// below.
class MainWindow final : public QMainWindow
{
    Q_OBJECT

public:
    /// \p clock must outlive the window.
    explicit MainWindow(const Clock &clock, QWidget *parent = nullptr);
    ~MainWindow() override;

    /// Shows another account's entries at once; filter, selection and open editors of the former one are
    /// dropped. Null for none. The model must outlive the window or be replaced first.
    void setEntryModel(EntryTableModel *model);
    void setViewState(const ViewState &viewState);
    void setCategories(const QStringList &categories);
    /// The answer to detailsRequested, and again whenever something about that entry changed; empty where it
    /// is gone.
    void setDetails(const std::optional<EntryDetails> &details);
    /// Marks it as the chosen one in the menu; colours nothing.
    void setTheme(Theme theme);
    /// Whether the chart is shown, and how far back it goes.
    void setChart(bool visible, TrendSpan span);
    /// The answer to trendRequested, and again whenever it changed.
    void setTrend(const TrendRange &range, const Trend &trend);
    /// Marks it as the chosen one in the menu; translates nothing.
    void setLanguage(Language language);
    /// Whether somebody is about to sign out: ViewState::unanswered is wanted then.
    bool isSigningOut() const;
    /// What waits here for accounts to sign in: the answer to unsyncedAccountsRequested.
    void setUnsyncedAccounts(const QList<UnsyncedAccountSummary> &accounts);
    /// Who signed in last, too.
    void setLastAccount(const Account &account);
    /// After a sign-in: what becomes of entries that belong to no account.
    void askAboutLocalEntries(qint64 count);
    /// After a sign-in: what waits for another account of that name, which the server has no more.
    void showOrphanedAccountWarning(const UnsyncedAccountSummary &summary);
    /// How the person arranged the window, to be given back at the next start.
    QVariantMap saveUiState() const;
    void restoreUiState(const QVariantMap &state);
    NetworkLabDialog &networkLab();
    DiagnosticsDialog &diagnostics();
    ImportExportController &importExport();

public Q_SLOTS:
    void showAndActivate(); ///< from wherever it is: behind others, minimised, in the tray
    void quit();            ///< at once, whatever closing the window does
    /// The answer to addEntryRequested: the form is cleared and ready for the next entry.
    void entryAdded(const daybook::ClientEntryId &id);
    /// The answer to editEntryRequested: the editor closes.
    void entryEdited(const daybook::ClientEntryId &id);
    /// The answer to resolveRequested: the dialog closes.
    void conflictResolved(const daybook::ClientEntryId &id);
    /// What was asked for could not be done; what was typed stays. Shown in the form, not in a modal box.
    void requestFailed(const daybook::Error &error);
    /// The background service cannot work on; nothing the person asked for has failed. See
    /// serviceErrorText().
    void syncFailed(const daybook::Error &error);
    /// Sign-in could not be done; shown in the open sign-in dialog, typed text stays.
    void signInFailed(const daybook::Error &error);
    /// Why the sign-in failed: asks whether it is to be trusted.
    void askAboutCertificate(const daybook::ServerCertificate &certificate);
    void signedIn();
    /// Told where it was asked for, with what can be chosen instead.
    void signOutFailed(const daybook::Error &error);
    /// Warns that the tokens of a signed-out account may remain on this computer.
    void showTokenRemovalWarning();
    /// Warns that the session of a signed-out account may remain valid on the server.
    void showRevocationWarning();

Q_SIGNALS:
    void addEntryRequested(const daybook::EntryFields &fields);
    void editEntryRequested(const daybook::EntryEdit &edit);
    void resolveRequested(const daybook::ConflictResolution &resolution);
    void deleteEntriesRequested(const QList<daybook::ClientEntryId> &ids);
    void retryRequested(const daybook::ClientEntryId &id);   ///< once more as it is, and now
    void discardRequested(const daybook::ClientEntryId &id); ///< give up the change, as the person confirmed
    void undoDeletionRequested(const daybook::ClientEntryId &id);
    void sendAsNewRequested(const daybook::ClientEntryId &id); ///< what is shown, under a new id
    void retryCauseRequested(const QString &errorCode);        ///< all entries refused for this cause
    void detailsRequested(const std::optional<daybook::ClientEntryId> &id); ///< of the selected entry
    void trendRequested(const std::optional<daybook::TrendRange> &range);   ///< empty: nobody looks any more
    void chartSettingsChanged(bool visible, daybook::TrendSpan span);       ///< see setChart()
    void undoRequested();
    void redoRequested();
    void faultsRequested(const QStringList &faults); ///< replaces all, as the network lab names them
    void themeSelected(daybook::Theme theme);
    void languageSelected(daybook::Language language); ///< for the next start, as the person was told
    void uiStateChanged();                             ///< arrangement() is worth to be kept
    void closed();                                     ///< for good
    void notificationChanged(daybook::Notification notification, const QString &text); ///< see Notices
    void trustRequested(const daybook::ServerCertificate &certificate);
    void syncNowRequested();
    void workOfflineRequested(bool offline);
    void signInRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         bool keepSessionInFile);
    void signUpRequested(const QString &serverOrigin, const QString &username, const QString &password,
                         const QString &displayName, bool keepSessionInFile);
    void signInCancelled();           ///< the dialog was closed; whatever was asked for in it is given up
    void viewStateRequested();        ///< as they are right now: by setViewState(), before this returns
    void unsyncedAccountsRequested(); ///< the person is about to sign in
    void signOutRequested();          ///< already confirmed by the person where unsynced work is left
    /// Write what is unsynced to this file (nowhere where that is empty), give it up and sign out.
    void discardUnsyncedRequested(const QString &exportPath);
    void moveLocalEntriesRequested();
    void keepLocalEntriesRequested(); ///< do not ask about these again

protected:
    void closeEvent(QCloseEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    std::unique_ptr<WindowParts> m_parts;
};

} // namespace daybook
