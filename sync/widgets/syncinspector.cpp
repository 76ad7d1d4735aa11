#include "sync/widgets/syncinspector.h"

#include "sync/databaseinternals.h"
#include "sync/internal/filesystem.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "sync/internal/widgets/refreshscheduler.h"
#include "sync/internal/widgets/savefiledialog.h"
#include "sync/internal/widgets/themedicon.h"
#include "sync/internal/widgets/widgetutils.h"
#include "sync/storage/recordreader.h"
#include "sync/widgets/faultsview.h"
#include "sync/widgets/queueview.h"
#include "sync/widgets/trafficview.h"

#include <QAction>
#include <QBoxLayout>
#include <QDir>
#include <QMessageBox>
#include <QPointer>
#include <QPushButton>
#include <QSaveFile>
#include <QScopedValueRollback>
#include <QScrollArea>
#include <QSplitter>
#include <QTabBar>
#include <QTabWidget>
#include <QToolButton>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

constexpr int shownFinishedOperations = 50;
/// With this factor, refreshing uses a fifth of one core.
constexpr RefreshScheduler::Policy inspectorPolicy{.cooldownFactor = 4, .minCooldown = Milliseconds(100)};

struct QueuePage
{
    QList<Operation> operations;
    bool hasMore = false;
    QueueSummary summary;
};

Result<QueuePage> readQueuePage(const DatabaseHandle &database, const QueueRequest &request)
{
    TRY_ASSIGN(const auto snapshot, RecordReader::open(database));
    QueuePage page;
    TRY_ASSIGN(page.summary, snapshot->queueSummary());
    TRY_ASSIGN(page.operations, snapshot->unfinishedOperations(request.limit, request.state));
    page.hasMore = page.operations.size() == request.limit;
    if (request.state)
        return page;
    if (!page.hasMore) {
        TRY_ASSIGN(const auto finished, snapshot->finishedOperations(shownFinishedOperations));
        page.operations += finished;
    }
    if (!request.record)
        return page;
    TRY_ASSIGN(const auto related, snapshot->operations(*request.record));
    for (const Operation &operation : related) {
        if (std::ranges::count(page.operations, operation.sequence, &Operation::sequence) == 0)
            page.operations.append(operation);
    }
    return page;
}

Result<void> writeTrafficFile(const QString &path, const QByteArray &har)
{
    QSaveFile file(path);
    if (file.open(QIODevice::WriteOnly) && restrictToOwner(file) && file.write(har) == har.size() &&
        file.commit())
        return {};
    return Error{ErrorKind::InvalidArgument,
                 SyncInspector::tr("Cannot write the traffic to %1 (%2). Choose another location.")
                     .arg(path, file.errorString()),
                 u"FILE_ERROR"_s};
}

} // namespace

class SyncInspector::Private
{
public:
    Private(SyncInspector &inspector, Database *inspected) : q(inspector), database(inspected) {}

    void setupUi();
    QAction *createAction(const QString &name, QLatin1StringView icon, const QString &text,
                          const QString &toolTip, const QKeySequence &key);
    void setQueueTabbed(bool isTabbed);
    void linkSelections();
    void selectRecords(const QList<RecordId> &ids);

    void connectDatabase();
    void updateControls();
    void load();
    void reset();
    void confirmDiscard(const RecordId &id);
    void removeFault(const Fault &removed);
    void exportTraffic(const QString &path, HarContent content);
    void reportIfFailed(Task task, const Result<void> &result);

    SyncInspector &q;
    QPointer<Database> database;
    Hooks hooks;
    QueueView *queue = new QueueView(systemClock());
    TrafficView *traffic = new TrafficView;
    FaultsView *faults = new FaultsView;
    InlineMessage *message = new InlineMessage(InlineMessage::CloseMode::CloseButton);
    QTabWidget *tabs = new QTabWidget;
    QSplitter *splitter = new QSplitter;
    QWidget *queuePane = new QWidget;
    QWidget *toolBar = new QWidget;
    QAction *pauseAction = nullptr;
    QAction *stepAction = nullptr;
    QAction *queueAction = nullptr;
    QPointer<QMessageBox> discardPrompt;
    bool isSelectingRecords = false; ///< recordsSelected() is being emitted
    RefreshScheduler scheduler{inspectorPolicy};
    JobQueue exports;
};

void SyncInspector::Private::setupUi()
{
    tabs->setObjectName(u"inspectorTabs"_s);
    tabs->setDocumentMode(true);
    tabs->tabBar()->setAccessibleName(tr("Sync Inspector"));
    queueAction = q.addAction(tr("Queue"), &q, [this] {
        tabs->setCurrentIndex(tabs->indexOf(queue));
        queue->setFocus(Qt::ShortcutFocusReason);
    });
    q.addTab(traffic, tr("Traffic"));
    q.addTab(faults, tr("Faults"));

    auto *row = new QHBoxLayout(toolBar);
    row->setContentsMargins(0, 0, 0, 0);
    pauseAction = createAction(u"pauseSyncAction"_s, "pause"_L1, tr("Pause"),
                               tr("Send requests only when you click Step"), Qt::Key_F7);
    pauseAction->setCheckable(true);
    stepAction =
        createAction(u"stepSyncAction"_s, "step"_L1, tr("Step"), tr("Send the next request now"), Qt::Key_F8);
    row->addStretch();

    auto *queueColumn = new QVBoxLayout(queuePane);
    queueColumn->setContentsMargins(0, 0, 0, 0);
    queueColumn->setSpacing(4);
    queueColumn->addWidget(toolBar);
    queueColumn->addWidget(queue);
    splitter->setChildrenCollapsible(false);
    splitter->setHandleWidth(10);
    splitter->addWidget(queuePane);
    splitter->addWidget(tabs);
    splitter->setSizes({10'800, 9'200});
    splitter->setContentsMargins(6, 0, 6, 6);
    // The minimum is that of the tabbed arrangement, which resizeEvent() chooses for a small widget.
    // The limit in pixels keeps a window with a docked inspector within a small screen if the font is tall.
    splitter->setMinimumSize(q.fontMetrics().averageCharWidth() * 60,
                             std::min(q.fontMetrics().height() * 11, 160));
    auto *column = new QVBoxLayout(&q);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(message);
    column->addWidget(splitter, 1);
}

/// Creates an action and its button in the tool bar.
QAction *SyncInspector::Private::createAction(const QString &name, QLatin1StringView icon,
                                              const QString &text, const QString &toolTip,
                                              const QKeySequence &key)
{
    auto *action = new QAction(themedIcon(icon), text, &q);
    action->setObjectName(name);
    action->setShortcut(key);
    action->setToolTip(u"%1 (%2)"_s.arg(toolTip, key.toString(QKeySequence::NativeText)));
    q.addToolBarAction(action);
    return action;
}

/// Shows the queue as the last tab, or in a pane of its own.
void SyncInspector::Private::setQueueTabbed(bool isTabbed)
{
    if (isTabbed == (tabs->indexOf(queue) >= 0))
        return;
    const QList<QToolButton *> buttons = toolBar->findChildren<QToolButton *>();
    for (QToolButton *button : buttons)
        button->setToolButtonStyle(isTabbed ? Qt::ToolButtonIconOnly : Qt::ToolButtonTextBesideIcon);
    tabs->setCornerWidget(isTabbed ? toolBar : nullptr);
    if (isTabbed) {
        tabs->addTab(queue, tr("Queue"));
    } else {
        tabs->removeTab(tabs->indexOf(queue));
        queuePane->layout()->addWidget(toolBar);
        queuePane->layout()->addWidget(queue);
        queue->show();
    }
    toolBar->show();
    queuePane->setHidden(isTabbed);
}

void SyncInspector::Private::linkSelections()
{
    connect(queue, &QueueView::operationSelected, &q, [this](const Operation &operation) {
        traffic->highlight({operation.id.uuid()});
        selectRecords({operation.recordId});
    });
    connect(traffic, &TrafficView::requestSelected, &q, [this](const RequestPurpose &purpose) {
        QSet<QUuid> ids;
        for (qsizetype i = 0; i < purpose.records.size(); ++i) {
            if (i < purpose.operations.size())
                ids.insert(purpose.operations[i].uuid());
            else // A pull has records, but no operations.
                ids.insert(purpose.records[i].uuid());
        }
        queue->highlight(ids, ids.isEmpty() ? std::nullopt : std::optional(purpose.records.first()));
        selectRecords(purpose.records);
    });
}

void SyncInspector::Private::selectRecords(const QList<RecordId> &ids)
{
    const QScopedValueRollback selecting(isSelectingRecords, true);
    faults->setSelectedRecord(ids.size() == 1 ? std::optional(ids.first()) : std::nullopt);
    Q_EMIT q.recordsSelected(ids);
}

void SyncInspector::Private::connectDatabase()
{
    connect(&scheduler, &RefreshScheduler::due, &q, [this] { load(); });
    connect(queue, &QueueView::requestChanged, &scheduler, &RefreshScheduler::schedule);
    connect(database, &Database::recordsChanged, &scheduler, &RefreshScheduler::schedule);
    connect(database, &Database::reloaded, &scheduler, &RefreshScheduler::schedule);
    connect(database, &Database::statusChanged, &scheduler, &RefreshScheduler::schedule);
    connect(&database->internals(), &DatabaseInternals::faultHit, &scheduler, &RefreshScheduler::schedule);
    connect(&database->internals(), &DatabaseInternals::trafficChanged, &scheduler,
            &RefreshScheduler::schedule);
    connect(database, &Database::accountAboutToChange, &scheduler, [this] { reset(); });
    connect(database, &Database::accountChanged, &scheduler, [this] { updateControls(); });
    connect(&database->internals(), &DatabaseInternals::inspectionChanged, &scheduler,
            [this] { updateControls(); });
    connect(database, &QObject::destroyed, &scheduler, [this] {
        reset();
        updateControls();
    });

    // With the database as their context, these connections end when it is destroyed.
    connect(pauseAction, &QAction::triggered, &database->internals(), &DatabaseInternals::setSingleStepping);
    connect(stepAction, &QAction::triggered, &database->internals(), &DatabaseInternals::step);
    connect(queue, &QueueView::retryRequested, database,
            [this](const RecordId &id) { reportIfFailed(Task::ChangeRecord, database->retry(id)); });
    connect(queue, &QueueView::discardRequested, database,
            [this](const RecordId &id) { confirmDiscard(id); });
    connect(traffic, &TrafficView::clearRequested, &database->internals(), &DatabaseInternals::clearTraffic);
    connect(traffic, &TrafficView::exportRequested, database,
            [this](const QString &path, HarContent content) { exportTraffic(path, content); });
    connect(faults, &FaultsView::addRequested, database, [this](const Fault &fault) {
        database->internals().setFaults(QList{fault} +
                                        database->internals().faults()); // The first fault has priority.
    });
    connect(faults, &FaultsView::removeRequested, database,
            [this](const Fault &fault) { removeFault(fault); });
}

void SyncInspector::Private::updateControls()
{
    using enum ServiceStatus::Connection;
    const bool hasServer = database && !database->internals().account().isLocalOnly();
    const bool isPaused = hasServer && database->internals().isSingleStepping();
    const auto connection = hasServer ? database->internals().status().connection : Unknown;
    faults->setFaults(hasServer ? database->internals().faults() : QList<Fault>());
    faults->setEnabled(hasServer);
    faults->setToolTip(hasServer ? QString() : tr("Sign in to simulate network faults."));
    pauseAction->setEnabled(hasServer);
    pauseAction->setChecked(isPaused);
    stepAction->setEnabled(isPaused && connection != WorkingOffline && connection != SignInNeeded);
}

void SyncInspector::Private::load()
{
    if (!database || !database->isOpen() || !q.isVisible())
        return;
    updateControls();
    traffic->setExchanges(database->internals().traffic());
    queue->setServiceError(database->syncError());
    scheduler.run([handle = database->handle(),
                   request = queue->request()](const Progress &) { return readQueuePage(handle, request); },
                  [this](const Result<QueuePage> &page) {
                      if (!page) {
                          reportIfFailed(Task::ReadQueue, page.error());
                          return;
                      }
                      queue->setSummary(page->summary);
                      queue->setOperations(page->operations, page->hasMore);
                  });
}

/// Removes all data of the current account, and abandons the jobs that could deliver more.
void SyncInspector::Private::reset()
{
    scheduler.cancel();
    exports.abandonAll();
    closeFileDialogs(q);
    if (discardPrompt)
        discardPrompt->close();
    message->clear();
    q.setSelectedRecord({});
    queue->reset();
    queue->setSummary({});
    traffic->reset();
}

void SyncInspector::Private::confirmDiscard(const RecordId &id)
{
    if (hooks.confirmDiscard) {
        hooks.confirmDiscard(id);
        return;
    }
    discardPrompt =
        new QMessageBox(QMessageBox::Warning, tr("Sync Inspector"),
                        tr("Discard all unsynced changes of this record?"), QMessageBox::Cancel, &q);
    discardPrompt->setAttribute(Qt::WA_DeleteOnClose);
    discardPrompt->setDefaultButton(QMessageBox::Cancel);
    connect(
        discardPrompt->addButton(tr("&Discard"), QMessageBox::AcceptRole), &QPushButton::clicked, database,
        [this, id] { reportIfFailed(Task::ChangeRecord, database->internals().store().discardChange(id)); });
    discardPrompt->open();
}

void SyncInspector::Private::removeFault(const Fault &removed)
{
    QList<Fault> active = database->internals().faults();
    const auto match = std::ranges::find_if(active, [&removed](Fault fault) {
        if (fault.remainingHits > 0 && fault.remainingHits < removed.remainingHits)
            fault.remainingHits = removed.remainingHits;
        return fault == removed;
    });
    if (match != active.end())
        active.removeAt(match - active.begin());
    database->internals().setFaults(active);
}

void SyncInspector::Private::exportTraffic(const QString &path, HarContent content)
{
    exports.run([path, content, exchanges = database->internals().traffic()](
                    const Progress &) { return writeTrafficFile(path, toHar(exchanges, content)); },
                [this, path](const Result<void> &written, bool) {
                    const QString text =
                        tr("The traffic was exported to %1.").arg(QDir::toNativeSeparators(path));
                    if (!written)
                        reportIfFailed(Task::ExportTraffic, written);
                    else if (hooks.showSuccess)
                        hooks.showSuccess(text);
                    else
                        message->showSuccess(text);
                });
}

void SyncInspector::Private::reportIfFailed(Task task, const Result<void> &result)
{
    if (result)
        return;
    if (hooks.showError)
        hooks.showError(task, result.error());
    else
        message->showError(result.error().detail);
}

SyncInspector::SyncInspector(Database *database, QWidget *parent)
    : QWidget(parent),
      d(std::make_unique<Private>(*this, database))
{
    d->setupUi();
    d->linkSelections();
    d->updateControls();
    if (database)
        d->connectDatabase();
}

SyncInspector::~SyncInspector()
{
    delete d->splitter; // The views must not emit signals after d is destroyed.
}

void SyncInspector::setHooks(const Hooks &hooks)
{
    d->hooks = hooks;
    d->queue->setDescriber(hooks.describeRecord);
}

void SyncInspector::addTab(QWidget *page, const QString &title)
{
    const auto keyOfTab = [](int tab) {
        return QKeySequence(Qt::ALT | static_cast<Qt::Key>(Qt::Key_1 + tab));
    };
    const int index = d->tabs->addTab(createScrollArea(page), title);
    d->tabs->setTabToolTip(index,
                           u"%1 (%2)"_s.arg(title, keyOfTab(index).toString(QKeySequence::NativeText)));
    addAction(title, keyOfTab(index), this, [this, index] {
        showTab(index);
        d->tabs->tabBar()->setFocus(Qt::ShortcutFocusReason);
    });
    d->queueAction->setShortcut(keyOfTab(index + 1));
}

void SyncInspector::showTab(int index) { d->tabs->setCurrentIndex(index); }

void SyncInspector::addToolBarAction(QAction *action)
{
    addAction(action);
    auto *button = new QToolButton;
    button->setDefaultAction(action);
    button->setAutoRaise(true);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    d->toolBar->layout()->addWidget(button);
}

void SyncInspector::setSelectedRecord(const std::optional<RecordId> &id)
{
    if (d->isSelectingRecords)
        return;
    const QSet<QUuid> ids = id ? QSet{id->uuid()} : QSet<QUuid>();
    d->queue->highlight(ids, id);
    d->traffic->highlight(ids);
    d->faults->setSelectedRecord(id);
}

void SyncInspector::refresh() { d->scheduler.schedule(); }

void SyncInspector::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    d->updateControls();
    refresh();
}

void SyncInspector::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    // The queue gets a pane of its own if the panes fit side by side or one above the other.
    constexpr int minSideBySideCharacters = 160;
    constexpr int minStackedLines = 27;
    const bool isWide = width() >= fontMetrics().averageCharWidth() * minSideBySideCharacters;
    const bool isTall = height() >= fontMetrics().height() * minStackedLines;
    d->splitter->setOrientation(isWide ? Qt::Horizontal : Qt::Vertical);
    d->setQueueTabbed(!isWide && !isTall);
}

} // namespace daybook
