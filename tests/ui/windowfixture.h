#pragma once

#include "models/items/entrytablemodel.h"
#include "models/tracker/trackerrecord.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "tests/support/fakeclock.h"
#include "tests/support/listentrysource.h"
#include "tests/support/syntheticentrysource.h"
#include "tests/support/testing.h"
#include "tests/support/testtrackers.h"
#include "tests/ui/widgetlookup.h"
#include "ui/entries/entryactions.h"
#include "ui/entries/entrybrowser.h"
#include "ui/entries/entrytableview.h"
#include "ui/mainwindow/mainwindow.h"
#include "ui/pages/entrypage.h"
#include "ui/pages/pagearea.h"

#include <QAbstractButton>
#include <QAction>
#include <QDialogButtonBox>
#include <QLineEdit>
#include <QMessageBox>

namespace daybook {

/// A shown and active MainWindow that shows All Entries of a given entry source. Responds to
/// detailsRequested() synchronously.
class WindowFixture
{
public:
    /// Sets a fixed time zone and locale and registers metatypes. Call this from initTestCase().
    static void initEnvironment()
    {
        qputenv("TZ", "UTC");
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    }

    explicit WindowFixture(std::unique_ptr<RecordSource> entries, QSize size = {1000, 640})
        : source(std::move(entries)),
          model(*source, clock),
          window(clock),
          entryActions(window.windowActions(), window.browser(), nullptr)
    {
        QObject::connect(&window.browser(), &EntryBrowser::detailsRequested, &window,
                         [this](const std::optional<RecordId> &id) {
                             detailsEntryId = id;
                             sendDetails();
                         });
        QObject::connect(&entryActions, &EntryActions::failed, &window.message(), &InlineMessage::showError);
        window.setEntryModel(&model);
        window.state().setStatus(signedInState());
        window.pages().activatePage({Destination::Page::AllEntries});
        window.resize(size);
        window.show();
        activate();
    }

    ~WindowFixture() { window.setEntryModel(nullptr); }

    /// Activates the window, which does not happen automatically without a window manager.
    void activate()
    {
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window));
    }

    static ViewState signedInState()
    {
        ViewState viewState;
        viewState.account.serverOrigin = QStringLiteral("http://127.0.0.1:8640");
        viewState.account.username = QStringLiteral("demo");
        viewState.account.signedIn = true;
        viewState.service.connection = ServiceStatus::Connection::Online;
        return viewState;
    }

    /// Returns a state that shows as many banners and status labels as possible, for layout tests.
    ViewState crowdedState() const
    {
        using namespace std::chrono_literals;
        ViewState viewState = signedInState();
        viewState.service.isBusy = true;
        viewState.faults = {{Fault::Kind::LoseReply}, {Fault::Kind::Latency, 1000ms}};
        viewState.queue.pending = viewState.queue.conflict = 99;
        viewState.queue.oldestQueuedAt = clock.now() - 5min;
        viewState.entryCounts = {9999, 999, 99};
        viewState.failureGroups = {{QStringLiteral("VALIDATION_FAILED"), 99},
                                   {QStringLiteral("FORBIDDEN"), 900}};
        viewState.service.nextAttemptAt = clock.now() + 30s;
        viewState.service.lastSyncedAt = clock.now();
        viewState.undo = {MutationKind::Delete, MutationKind::Delete};
        return viewState;
    }

    /// Returns details with one operation whose state matches the sync state of \p entry.
    static RecordDetails detailsOf(const Entry &entry)
    {
        RecordDetails details{
            {entryCollection(), entry.id, entry.fields, entry.deleted, entry.server, entry.sync}, {}};
        if (!isUnsynced(entry.sync.state))
            return details;
        Operation operation;
        operation.id = OperationId(entry.id.uuid());
        operation.sequence = 1;
        operation.recordId = entry.id;
        operation.createdAt = entry.fields.recordedAt.time().value_or(OffsetDateTime()).instant;
        operation.lastErrorCode = entry.sync.errorCode;
        switch (entry.sync.state) {
        case SyncState::NeedsAttention:
            operation.state = entry.sync.errorCode.isEmpty() ? OperationState::Quarantined
                                                             : OperationState::PermanentFailed;
            break;
        case SyncState::Conflict: operation.state = OperationState::Conflict; break;
        case SyncState::RetryWaiting: operation.state = OperationState::RetryWaiting; break;
        case SyncState::Sending: operation.state = OperationState::Sending; break;
        default: break;
        }
        details.operations.append({operation, {}});
        return details;
    }

    void sendDetails()
    {
        const auto entries =
            detailsEntryId ? readEntries(*source, {*detailsEntryId}) : Result<QList<Entry>>(QList<Entry>());
        window.browser().setDetails(entries->isEmpty() ? std::nullopt
                                                       : std::optional(detailsOf(entries->first())));
    }

    /// Stores \p entry in \p list and notifies the model and the window, as the application would.
    template<typename Source>
    void putEntry(Source &list, const Entry &entry)
    {
        list.put(entry);
        model.recordsChanged({entry.id});
        if (detailsEntryId == entry.id)
            sendDetails();
    }

    /// Lists testtrackers::simple() for each of \p names. Each tracker has an entry at \p latestEntryAt.
    void setTrackers(const QStringList &names, Instant latestEntryAt = SyntheticEntrySource::newest())
    {
        QList<Record> records;
        QList<EntryFields> entries;
        for (const QString &name : names) {
            const Tracker tracker = testtrackers::simple(qUtf8Printable(name));
            records += encodeTrackerRecords(tracker);
            entries.append({tracker.id, OffsetDateTime{latestEntryAt, {}}});
        }
        window.state().setTrackers(TrackerList(records, entries));
    }

    void waitUntilLoaded() const { WAIT_VERIFY(!model.isLoading()); }

    /// Lists only the tracker of SyntheticEntrySource and opens its page, which has the form.
    void showTracker()
    {
        setTrackers({SyntheticEntrySource::tracker().name});
        window.pages().activatePage(Destination::forTracker(SyntheticEntrySource::tracker().id));
        waitUntilLoaded();
    }

    /// Focuses the table and selects only \p row, regardless of the keyboard modifiers.
    void select(int row)
    {
        table().setFocus();
        table().selectionModel()->setCurrentIndex(table().model()->index(row, EntryTableModel::Time),
                                                  QItemSelectionModel::ClearAndSelect |
                                                      QItemSelectionModel::Rows);
    }

    /// Clicks the button with the QDialogButtonBox::ButtonRole \p role and waits until the message box is
    /// closed.
    void clickMessageBoxButton(int role)
    {
        QVERIFY(messageBox());
        auto *box = messageBox()->findChild<QDialogButtonBox *>();
        for (QAbstractButton *button : box->buttons()) {
            if (box->buttonRole(button) == role) {
                button->click();
                break;
            }
        }
        WAIT_VERIFY(!messageBox());
        activate();
    }

    EntryTableView &table() const { return *window.findChild<EntryTableView *>(); }
    QLineEdit &valueEdit() const { return *window.findChild<QLineEdit *>(QStringLiteral("quickEntryValue")); }
    InlineMessage &message() const { return *childNamed<InlineMessage>(window, "windowMessage"); }
    QMessageBox *messageBox() const { return window.findChild<QMessageBox *>(); }
    /// Returns the action with this object name, for example "signOutAction".
    QAction &action(const char *name) const { return *childNamed<QAction>(window, name); }

    FakeClock clock;
    std::unique_ptr<RecordSource> source;
    EntryTableModel model;
    std::optional<RecordId> detailsEntryId;
    MainWindow window;
    EntryActions entryActions;
};

} // namespace daybook
