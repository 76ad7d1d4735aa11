#include "ui/details/syncdetailspanel.h"

#include "models/items/attemptmodel.h"
#include "sync/internal/text.h"
#include "sync/internal/widgets/flowlayout.h"
#include "sync/internal/widgets/iconlabel.h"
#include "ui/actions/availableactions.h"
#include "ui/details/attemptproxymodel.h"
#include "ui/details/attemptreport.h"
#include "ui/details/historyview.h"
#include "ui/presentation/entrytext.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/wrappingtreeview.h"

#include <DaybookSync/SyncBadge>

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabBar>
#include <QTimer>
#include <QToolTip>

namespace daybook {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

void setTextOrHide(QLabel *label, const QString &text)
{
    label->setText(text);
    label->setHidden(text.isEmpty());
}

/// Shortens \p text so that it does not push the lists out of the panel.
QString truncatedText(const QString &text)
{
    constexpr int maxLines = 6;
    constexpr int maxCharacters = 300;
    const QString start = text.section(QLatin1Char('\n'), 0, maxLines - 1).left(maxCharacters);
    return start.size() == text.size() ? text : removeUnstorableCharacters(start).trimmed() + u"…"_s;
}

} // namespace

struct SyncDetailsPanel::Private
{
    Private(SyncDetailsPanel *detailsPanel, const Clock &appClock);

    void setupUi();
    void connectButtons();
    void showDetails(const RecordDetails &newDetails);
    void refresh();
    void updateButtons(const AvailableActions &available);

    SyncDetailsPanel *q;
    const Clock &clock;
    std::optional<RecordDetails> details;
    TrackerList trackers;
    SyncBlocker blocker;

    AttemptModel attemptModel;
    AttemptProxyModel proxyModel;
    QLabel *placeholderLabel = createHintLabel();
    QWidget *page = new QWidget;
    QLabel *headlineLabel = createWrappingLabel();
    QLabel *timeLabel = createHintLabel();
    QLabel *fieldsLabel = createWrappingLabel();
    IconLabel *stateIcon = new IconLabel;
    QLabel *stateLabel = createWrappingLabel();
    QLabel *adviceLabel = createWrappingLabel();
    QPushButton *undoDeletionButton =
        createIconButton("undo"_L1, tr("Undo Deletion"), tr("Restore the deleted entry"));
    QPushButton *retryButton =
        createIconButton("sync-now"_L1, tr("Retry Now"), tr("Send the change immediately"));
    QPushButton *editButton =
        createIconButton("edit"_L1, tr("Edit and Resend…"),
                         tr("Correct the entry and send it in place of the rejected change"));
    QPushButton *resolveButton = createIconButton("conflict"_L1, tr("Resolve Conflict…"),
                                                  tr("Compare both versions and choose which to keep"));
    QPushButton *sendAsNewButton =
        createIconButton("send-as-new"_L1, tr("Send as New"), tr("Send the change again as a new operation"));
    QPushButton *discardButton =
        createIconButton("discard"_L1, tr("Discard Change…"), tr("Discard the unsynced change"));
    QPushButton *copyButton =
        createIconButton("copy"_L1, tr("Copy Details"),
                         tr("Copy IDs, times and error codes, without the contents of the entry"));
    WrappingTreeView *attemptView = new WrappingTreeView;
    QLabel *noOperationsLabel = createHintLabel(tr("No sync history on this device"));
    HistoryView *historyView;
    QTabBar *tabBar = new QTabBar;
    QStackedWidget *stack = new QStackedWidget;
    QTimer *countdownTimer;
};

SyncDetailsPanel::Private::Private(SyncDetailsPanel *detailsPanel, const Clock &appClock)
    : q(detailsPanel),
      clock(appClock),
      proxyModel(appClock, nullptr),
      historyView(new HistoryView(appClock)),
      countdownTimer(new QTimer(detailsPanel))
{
    placeholderLabel->setObjectName(u"selectionHintLabel"_s);
    headlineLabel->setObjectName(u"headlineLabel"_s);
    timeLabel->setObjectName(u"timeLabel"_s);
    fieldsLabel->setObjectName(u"fieldsLabel"_s);
    stateLabel->setObjectName(u"syncStateLabel"_s);
    adviceLabel->setObjectName(u"adviceLabel"_s);
    noOperationsLabel->setObjectName(u"noOperationsLabel"_s);
    retryButton->setObjectName(u"retryButton"_s);
    editButton->setObjectName(u"editButton"_s);
    resolveButton->setObjectName(u"resolveButton"_s);
    sendAsNewButton->setObjectName(u"sendAsNewButton"_s);
    discardButton->setObjectName(u"discardButton"_s);
    copyButton->setObjectName(u"copyDetailsButton"_s);
    attemptView->setObjectName(u"attemptView"_s);
    proxyModel.setSourceModel(&attemptModel);
    attemptView->setAccessibleName(tr("Operations and attempts"));
    attemptView->setModel(&proxyModel);
    countdownTimer->setInterval(1s);
    setupUi();
    connectButtons();
}

void SyncDetailsPanel::Private::setupUi()
{
    QFont boldFont = headlineLabel->font();
    boldFont.setBold(true);
    headlineLabel->setFont(boldFont);
    placeholderLabel->setAlignment(Qt::AlignCenter);
    placeholderLabel->setMargin(q->fontMetrics().height());

    auto *stateLayout = new QGridLayout;
    stateLayout->setColumnStretch(1, 1);
    stateLayout->addWidget(stateIcon, 0, 0, Qt::AlignTop);
    stateLayout->addWidget(stateLabel, 0, 1);
    stateLayout->addWidget(adviceLabel, 1, 1);
    undoDeletionButton->setObjectName(u"undoDeletionButton"_s);
    auto *buttonLayout = new FlowLayout;
    for (QPushButton *button : {resolveButton, undoDeletionButton, retryButton, editButton, sendAsNewButton,
                                discardButton, copyButton})
        buttonLayout->addWidget(button);
    auto *pageLayout = new QVBoxLayout(page);
    // Align the contents with the table and with the right edge of the window.
    pageLayout->setContentsMargins(pageLayout->contentsMargins().left(), 0, 0, 0);
    pageLayout->addWidget(headlineLabel);
    pageLayout->addWidget(timeLabel);
    pageLayout->addLayout(stateLayout);
    pageLayout->addLayout(buttonLayout);
    pageLayout->addWidget(fieldsLabel); // Below the buttons, because the note may be long.
    pageLayout->addWidget(tabBar);
    pageLayout->addWidget(stack, 1);
    stack->setMinimumHeight(q->fontMetrics().height() * 8);
    auto *operationsPage = new QWidget;
    auto *operationsLayout = new QVBoxLayout(operationsPage);
    operationsLayout->setContentsMargins(0, 0, 0, 0);
    operationsLayout->addWidget(noOperationsLabel);
    operationsLayout->addWidget(attemptView, 1);
    operationsLayout->addStretch(0);
    stack->addWidget(operationsPage);
    stack->addWidget(historyView);
    // Ignore the size hints of the lists, so that they fill the remaining height.
    for (QWidget *widget : {operationsPage, static_cast<QWidget *>(historyView)})
        widget->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    tabBar->setAccessibleName(tr("Entry history"));
    tabBar->setExpanding(false);
    tabBar->setElideMode(Qt::ElideRight);
    tabBar->setUsesScrollButtons(false);
    tabBar->addTab(tr("Operations"));
    tabBar->addTab(tr("Earlier Versions"));
    connect(tabBar, &QTabBar::currentChanged, stack, &QStackedWidget::setCurrentIndex);
    // A QStackedLayout would make the placeholder as tall as the details page and add a scroll bar.
    auto *mainLayout = new QVBoxLayout(q);
    mainLayout->setContentsMargins(0, 0, 0, 0);
    mainLayout->addWidget(placeholderLabel);
    mainLayout->addWidget(page);
    page->hide(); // Avoids laying out the page before an entry is selected.
}

void SyncDetailsPanel::Private::connectButtons()
{
    const auto connectButton = [this](QPushButton *button,
                                      void (SyncDetailsPanel::*signal)(const RecordId &)) {
        connect(button, &QPushButton::clicked, q, [this, signal] {
            if (details)
                Q_EMIT(q->*signal)(details->record.id);
        });
    };
    connectButton(undoDeletionButton, &SyncDetailsPanel::undoDeletionRequested);
    connectButton(retryButton, &SyncDetailsPanel::retryRequested);
    connectButton(editButton, &SyncDetailsPanel::editRequested);
    connectButton(resolveButton, &SyncDetailsPanel::resolveRequested);
    connectButton(sendAsNewButton, &SyncDetailsPanel::sendAsNewRequested);
    connectButton(discardButton, &SyncDetailsPanel::discardRequested);
    connect(copyButton, &QPushButton::clicked, q, [this] {
        QGuiApplication::clipboard()->setText(q->detailsText());
        QToolTip::showText(copyButton->mapToGlobal(copyButton->rect().bottomLeft()), tr("Copied"),
                           copyButton);
    });
    connect(historyView, &HistoryView::restoreRequested, q, [this](const Revision &revision) {
        Q_EMIT q->restoreRequested(Record(details->record),
                                   revision); // The receiver can replace the details.
    });
    connect(countdownTimer, &QTimer::timeout, q, [this] { refresh(); });
}

void SyncDetailsPanel::Private::showDetails(const RecordDetails &newDetails)
{
    const Record &record = newDetails.record;
    setTextOrHide(headlineLabel, headlineText(record.collection, record.fields, trackers, q->locale()));
    const QString recorded = recordedAtText(record.collection, record.fields, q->locale());
    setTextOrHide(timeLabel, record.deleted ? tr("%1 (deleted on this device)").arg(recorded) : recorded);
    Fields shortened = record.fields;
    for (const auto &[name, value] : record.fields) {
        if (const auto *text = std::get_if<QString>(&value))
            shortened.set(name, truncatedText(*text));
    }
    setTextOrHide(fieldsLabel, detailLines(record.collection, shortened, trackers, q->locale()).join(u'\n'));
    attemptView->saveScrollPosition();
    attemptModel.setOperations(newDetails.operations);
    attemptView->restoreScrollPosition();
    attemptView->setHidden(newDetails.operations.isEmpty());
    noOperationsLabel->setVisible(newDetails.operations.isEmpty() &&
                                  record.sync.state != SyncState::LocalOnly);
    historyView->setRevisions(newDetails.revisions, record, trackers);
    tabBar->setVisible(!newDetails.revisions.isEmpty());
    if (newDetails.revisions.isEmpty())
        tabBar->setCurrentIndex(0);
}

/// Updates the time-dependent parts. The countdown timer runs only while the panel is visible.
void SyncDetailsPanel::Private::refresh()
{
    if (!details) {
        countdownTimer->stop();
        return;
    }
    const Instant now = clock.now();
    const SyncStatus &status = details->record.sync;
    const BadgeText text = badgeText(status, now, blocker);
    stateIcon->setIcon(badgeIcon(status.state));
    setTextOrHide(stateLabel, text.description);
    setTextOrHide(adviceLabel, text.advice);
    updateButtons(availableActionsFor(*details, blocker));
    if (!q->isVisible() || !(nextAttemptTime(status, blocker) > now))
        countdownTimer->stop();
    else if (!countdownTimer->isActive())
        countdownTimer->start();
}

void SyncDetailsPanel::Private::updateButtons(const AvailableActions &available)
{
    // If the focused button is hidden, focus a harmless button so that a key press cannot trigger another
    // action.
    const auto setAvailable = [this](QPushButton *button, bool isAvailable) {
        if (!isAvailable && button->hasFocus())
            copyButton->setFocus();
        button->setVisible(isAvailable);
    };
    retryButton->setText(available.isLostDeletion ? tr("Delete Again") : tr("Retry Now"));
    discardButton->setText(available.isLostDeletion ? tr("Keep Entry") : tr("Discard Change…"));
    setAvailable(undoDeletionButton, available.canUndoDeletion);
    setAvailable(retryButton, available.canRetry);
    setAvailable(resolveButton, available.canResolve);
    setAvailable(editButton,
                 available.canResend && available.canEdit && holdsEntries(details->record.collection));
    setAvailable(sendAsNewButton, available.canResend);
    setAvailable(discardButton, available.canDiscard);
    historyView->setRestoreEnabled(!available.canResolve && available.canEdit);
}

SyncDetailsPanel::SyncDetailsPanel(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      d(std::make_unique<Private>(this, clock))
{
    setAccessibleName(tr("Sync Details"));
    setSelectedCount(0);
}

SyncDetailsPanel::~SyncDetailsPanel() = default;

void SyncDetailsPanel::setDetails(const std::optional<RecordDetails> &details)
{
    d->details = details;
    if (details)
        d->showDetails(*details);
    else
        d->attemptModel.setOperations({});
    d->placeholderLabel->setVisible(!details);
    d->page->setVisible(details.has_value());
    d->refresh();
}

const std::optional<RecordDetails> &SyncDetailsPanel::details() const { return d->details; }

void SyncDetailsPanel::setTrackers(const TrackerList &trackers)
{
    if (std::exchange(d->trackers, trackers) != trackers && d->details)
        d->showDetails(*d->details);
}

void SyncDetailsPanel::setSelectedCount(int count)
{
    if (count > 1)
        d->placeholderLabel->setText(
            tr("%Ln entry(s) selected.\nSelect a single entry to see its sync details.", nullptr, count));
    else
        d->placeholderLabel->setText(tr("Select an entry to see its sync details."));
}

void SyncDetailsPanel::setBlocker(const SyncBlocker &blocker)
{
    d->blocker = blocker;
    d->refresh();
}

QString SyncDetailsPanel::detailsText() const
{
    return d->details ? attemptReport(*d->details, d->clock.now()) : QString();
}

void SyncDetailsPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    d->refresh();
}

void SyncDetailsPanel::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    d->countdownTimer->stop();
}

} // namespace daybook
