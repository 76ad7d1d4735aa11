#include "ui/details/syncdetailspanel.h"

#include "models/items/attemptmodel.h"
#include "models/items/datetimeformat.h"
#include "ui/details/attemptproxymodel.h"
#include "ui/details/attemptreport.h"
#include "ui/details/availableactions.h"
#include "ui/details/historyview.h"
#include "ui/presentation/entrytext.h"
#include "ui/presentation/themedicon.h"
#include "ui/widgets/flowlayout.h"
#include "ui/widgets/iconlabel.h"
#include "ui/widgets/widgetutils.h"
#include "ui/widgets/wrappingtreeview.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabBar>
#include <QTimer>
#include <QToolTip>

namespace daybook {

using namespace std::chrono_literals;

namespace {

void setText(QLabel *label, const QString &text)
{
    label->setText(text);
    label->setHidden(text.isEmpty());
}

/// As much of a note as leaves room for the rest; the editor shows all of it.
QString beginningOf(const QString &note)
{
    constexpr int lines = 6;
    constexpr int characters = 300;
    const QString start = note.section(QLatin1Char('\n'), 0, lines - 1).left(characters);
    return start.size() == note.size() ? note : withoutUnstorable(start).trimmed() + QStringLiteral("…");
}

} // namespace

struct WhyPanel::Private
{
    Private(WhyPanel *p, const Clock &c);

    void layOut();
    void connectButtons();
    void show(const EntryDetails &now);
    void refresh();
    void offer(const EntryChoices &choices);

    WhyPanel *panel;
    const Clock &clock;
    std::optional<EntryDetails> details;
    SendingHold hold;

    AttemptModel attempts;
    AttemptWords words;
    QLabel *empty = wrappingLabel();
    QWidget *page = new QWidget;
    QLabel *headline = wrappingLabel();
    QLabel *time = wrappingLabel();
    QLabel *note = wrappingLabel();
    IconLabel *icon = new IconLabel;
    QLabel *sentence = wrappingLabel();
    QLabel *whatToDo = wrappingLabel();
    QPushButton *undoDeletion =
        glyphButton(QLatin1StringView("undo"), tr("Undo Deletion"), tr("Restore the deleted entry"));
    QPushButton *retry =
        glyphButton(QLatin1StringView("sync-now"), tr("Retry now"), tr("Send it now, whatever it waits for"));
    QPushButton *edit =
        glyphButton(QLatin1StringView("edit"), tr("Edit and resend…"),
                    tr("Correct the entry; what you save is sent in the place of this change"));
    QPushButton *decide =
        glyphButton(QLatin1StringView("conflict"), tr("Decide…"), tr("See both sides and choose what stays"));
    QPushButton *sendAsNew = glyphButton(QLatin1StringView("send-as-new"), tr("Send as new"),
                                         tr("Send what is shown once more, as a new operation"));
    QPushButton *discard = glyphButton(QLatin1StringView("discard"), tr("Discard this change…"),
                                       tr("Give up what the server does not have; asks first"));
    QPushButton *copy =
        glyphButton(QLatin1StringView("copy"), tr("Copy details"),
                    tr("Copy ids, times and codes for somebody who helps; none of what you wrote"));
    AttemptView *view = new AttemptView;
    QLabel *noOperations = wrappingLabel();
    PastView *past;
    QTabBar *tabs = new QTabBar;
    QStackedWidget *lists = new QStackedWidget;
    QTimer *ticks;
};

WhyPanel::Private::Private(WhyPanel *p, const Clock &c)
    : panel(p),
      clock(c),
      words(c, nullptr),
      past(new PastView(c)),
      ticks(new QTimer(p))
{
    empty->setObjectName(QStringLiteral("selectionHintLabel"));
    headline->setObjectName(QStringLiteral("headlineLabel"));
    time->setObjectName(QStringLiteral("timeLabel"));
    note->setObjectName(QStringLiteral("noteLabel"));
    sentence->setObjectName(QStringLiteral("syncStateLabel"));
    whatToDo->setObjectName(QStringLiteral("adviceLabel"));
    noOperations->setObjectName(QStringLiteral("noOperationsLabel"));
    retry->setObjectName(QStringLiteral("retryButton"));
    edit->setObjectName(QStringLiteral("editButton"));
    decide->setObjectName(QStringLiteral("resolveButton"));
    sendAsNew->setObjectName(QStringLiteral("sendAsNewButton"));
    discard->setObjectName(QStringLiteral("discardButton"));
    copy->setObjectName(QStringLiteral("copyDetailsButton"));
    view->setObjectName(QStringLiteral("attemptView"));
    words.setSourceModel(&attempts);
    view->setModel(&words);
    ticks->setInterval(1s);
    layOut();
    connectButtons();
}

void WhyPanel::Private::layOut()
{
    QFont bold = headline->font();
    bold.setBold(true);
    headline->setFont(bold);
    time->setForegroundRole(QPalette::PlaceholderText);
    noOperations->setForegroundRole(QPalette::PlaceholderText);
    noOperations->setText(tr("No operation of it is on record here."));
    empty->setForegroundRole(QPalette::PlaceholderText);
    empty->setAlignment(Qt::AlignCenter);
    empty->setMargin(panel->fontMetrics().height());

    auto *state = new QGridLayout;
    state->setColumnStretch(1, 1);
    state->addWidget(icon, 0, 0, Qt::AlignTop);
    state->addWidget(sentence, 0, 1);
    state->addWidget(whatToDo, 1, 1);
    undoDeletion->setObjectName(QStringLiteral("undoDeletionButton"));
    auto *buttons = new FlowLayout;
    for (QPushButton *each : {decide, undoDeletion, retry, edit, sendAsNew, discard, copy})
        buttons->addWidget(each);
    auto *column = new QVBoxLayout(page);
    // In line with the table on one side and the edge of the window on the other.
    column->setContentsMargins(column->contentsMargins().left(), 0, 0, 0);
    column->addWidget(headline);
    column->addWidget(time);
    column->addLayout(state);
    column->addLayout(buttons);
    column->addWidget(note); // may be long, and is in the list as well
    column->addWidget(tabs);
    column->addWidget(lists, 1);
    lists->setMinimumHeight(panel->fontMetrics().height() * 8);
    auto *operations = new QWidget;
    auto *operationsColumn = new QVBoxLayout(operations);
    operationsColumn->setContentsMargins(0, 0, 0, 0);
    operationsColumn->addWidget(noOperations);
    operationsColumn->addWidget(view, 1);
    operationsColumn->addStretch(0);
    lists->addWidget(operations);
    lists->addWidget(past);
    for (QWidget *list : {operations, static_cast<QWidget *>(past)}) // take what is left, and scroll
        list->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    tabs->setAccessibleName(tr("What is listed"));
    tabs->setExpanding(false);
    tabs->setElideMode(Qt::ElideRight);
    tabs->setUsesScrollButtons(false);
    tabs->addTab(tr("Operations"));
    tabs->addTab(tr("Earlier values"));
    connect(tabs, &QTabBar::currentChanged, lists, &QStackedWidget::setCurrentIndex);
    // Not stacked, since then the empty one would be as high as the other and have to be scrolled.
    auto *pages = new QVBoxLayout(panel);
    pages->setContentsMargins(0, 0, 0, 0);
    pages->addWidget(empty);
    pages->addWidget(page);
    page->hide(); // else all of it is laid out before an entry is selected
}

void WhyPanel::Private::connectButtons()
{
    const auto asks = [this](QPushButton *pressed, void (WhyPanel::*request)(const ClientEntryId &)) {
        connect(pressed, &QPushButton::clicked, panel, [this, request] {
            if (details)
                Q_EMIT(panel->*request)(details->entry.id);
        });
    };
    asks(undoDeletion, &WhyPanel::undoDeletionRequested);
    asks(retry, &WhyPanel::retryRequested);
    asks(edit, &WhyPanel::editRequested);
    asks(decide, &WhyPanel::decisionRequested);
    asks(sendAsNew, &WhyPanel::sendAsNewRequested);
    asks(discard, &WhyPanel::discardRequested);
    connect(copy, &QPushButton::clicked, panel, [this] {
        QGuiApplication::clipboard()->setText(panel->detailsText());
        QToolTip::showText(copy->mapToGlobal(copy->rect().bottomLeft()), tr("Copied"), copy);
    });
    connect(past, &PastView::putBackRequested, panel, [this](const EntryFields &fields) {
        const Entry &entry = details->entry;
        const auto version = entry.server ? std::optional(entry.server->version) : std::nullopt;
        Q_EMIT panel->putBackRequested({entry.id, entry.fields, version, fields});
    });
    connect(ticks, &QTimer::timeout, panel, [this] { refresh(); });
}

void WhyPanel::Private::show(const EntryDetails &now)
{
    const EntryFields &fields = now.entry.fields;
    setText(headline, headlineText(fields, panel->locale()));
    const QString recorded = recordedText(fields.recordedAt, panel->locale());
    setText(time, now.entry.deleted ? tr("%1, deleted here").arg(recorded) : recorded);
    setText(note, fields.note.isEmpty() ? QString() : tr("Note: %1").arg(beginningOf(fields.note)));
    view->keepPlace();
    attempts.setOperations(now.operations);
    view->restorePlace();
    view->setHidden(now.operations.isEmpty());
    noOperations->setVisible(now.operations.isEmpty() && now.entry.sync.state != SyncState::LocalOnly);
    past->setPast(now.past, fields);
    tabs->setVisible(!now.past.isEmpty());
    if (now.past.isEmpty())
        tabs->setCurrentIndex(0);
}

/// What depends on the time; it goes on by itself only while that can be seen.
void WhyPanel::Private::refresh()
{
    if (!details) {
        ticks->stop();
        return;
    }
    const Instant now = clock.now();
    const SyncStatus &status = details->entry.sync;
    const BadgeText text = badgeText(status, now, hold);
    icon->setIcon(badgeIcon(status.state));
    setText(sentence, text.what);
    setText(whatToDo, text.whatToDo);
    offer(choicesFor(*details, hold));
    if (!panel->isVisible() || !(nextTryAt(status, hold) > now))
        ticks->stop();
    else if (!ticks->isActive())
        ticks->start();
}

void WhyPanel::Private::offer(const EntryChoices &choices)
{
    // Nobody's key press is to hit another button because the one below it went away.
    const auto set = [this](QPushButton *each, bool possible) {
        if (!possible && each->hasFocus())
            copy->setFocus();
        each->setVisible(possible);
    };
    set(undoDeletion, choices.undoDeletion);
    set(retry, choices.retry);
    set(decide, choices.decide);
    set(edit, choices.resend && choices.change);
    set(sendAsNew, choices.resend);
    set(discard, choices.discard);
    past->setMayPutBack(!choices.decide && choices.change);
}

WhyPanel::WhyPanel(const Clock &clock, QWidget *parent)
    : QWidget(parent),
      d(std::make_unique<Private>(this, clock))
{
    setAccessibleName(tr("Why?"));
    setSelectedCount(0);
}

WhyPanel::~WhyPanel() = default;

void WhyPanel::setDetails(const std::optional<EntryDetails> &details)
{
    d->details = details;
    if (details)
        d->show(*details);
    else
        d->attempts.setOperations({});
    d->empty->setVisible(!details);
    d->page->setVisible(details.has_value());
    d->refresh();
}

void WhyPanel::setSelectedCount(int count)
{
    d->empty->setText(count > 1
                          ? tr("%1 entries are selected.\nSelect one to see why it is, or is not, synced.")
                                .arg(locale().toString(count))
                          : tr("Select an entry to see why it is, or is not, synced."));
}

void WhyPanel::setHold(const SendingHold &hold)
{
    d->hold = hold;
    d->refresh();
}

QString WhyPanel::detailsText() const
{
    return d->details ? attemptReport(*d->details, d->clock.now()) : QString();
}

void WhyPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    d->refresh();
}

void WhyPanel::hideEvent(QHideEvent *event)
{
    QWidget::hideEvent(event);
    d->ticks->stop();
}

} // namespace daybook
