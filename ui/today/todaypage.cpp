#include "ui/today/todaypage.h"

#include "models/subjects/sleep/clockchange.h"
#include "ui/editor/entrylookup.h"
#include "ui/presentation/errortext.h"
#include "ui/today/tilelayout.h"
#include "ui/today/trackercard.h"
#include "ui/today/welcomepage.h"
#include "ui/widgets/controls.h"
#include "ui/widgets/painting.h"

#include <QBoxLayout>
#include <QLabel>
#include <QShowEvent>

#include <QTimer>
#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Creating all cards at once would stall the window for more than 50 ms.
constexpr int maxNewCardsPerUpdate = 3;
constexpr QMargins todayPageMargins(24, 18, 24, 18);

/// Returns the most recently used of the \p listed trackers that are not archived, in their original order.
QList<const Tracker *> recentTrackers(const QList<Tracker> &listed)
{
    QList<const Tracker *> recent;
    for (const Tracker &tracker : listed) {
        if (!tracker.isArchived())
            recent.append(&tracker);
    }
    // A tracker without entries was probably just created.
    std::ranges::stable_sort(recent, std::greater(), [](const Tracker *tracker) {
        return tracker->stored.latestEntryAt ? tracker->stored.latestEntryAt->sortKey()
                                             : std::numeric_limits<qint64>::max();
    });
    recent.resize(std::min<qsizetype>(recent.size(), TodayPage::maxCards));
    std::ranges::sort(recent);
    return recent;
}

} // namespace

TodayPage::TodayPage(const Clock &clock, const AccountState &state, QWidget *parent)
    : QScrollArea(parent),
      m_clock(clock),
      m_state(state),
      m_welcomePage(new WelcomePage),
      m_cardPage(new QWidget),
      m_cardLayout(new TileLayout(TileLayout::Columns::Fixed, fontInfo().pixelSize() * 22)),
      m_tabAnchor(new QWidget(m_cardPage)),
      m_title(new QLabel(tr("Today"))),
      m_dateLabel(new QLabel),
      m_moreLabel(createHintLabel())
{
    setObjectName(u"todayPage"_s);
    m_tabAnchor->setFocusPolicy(Qt::TabFocus);
    m_tabAnchor->hide();
    setFrameShape(NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setWidgetResizable(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);

    m_title->setFont(scaledFont(font(), 1.6, QFont::Bold));
    auto *cardColumn = new QVBoxLayout(m_cardPage);
    cardColumn->setContentsMargins(0, 0, 0, 0);
    cardColumn->setSpacing(14);
    m_dateLabel->setForegroundRole(QPalette::PlaceholderText);
    auto *titleRow = new QHBoxLayout;
    titleRow->addWidget(m_title);
    titleRow->addStretch();
    titleRow->addWidget(m_dateLabel);
    cardColumn->addLayout(titleRow);
    cardColumn->addLayout(m_cardLayout);
    cardColumn->addWidget(m_moreLabel);

    auto *contents = new QWidget;
    contents->setBackgroundRole(QPalette::Base);
    auto *column = new QVBoxLayout(contents);
    column->setContentsMargins(todayPageMargins);
    column->addWidget(m_welcomePage);
    column->addWidget(m_cardPage);
    column->addStretch(1);
    setWidget(contents);
    m_welcomePage->setViewState(state.status());
    updateCards(CardPositions::Reset);

    connect(&state, &AccountState::statusChanged, m_welcomePage, &WelcomePage::setViewState);
    connect(&state, &AccountState::trackersChanged, this, &TodayPage::updateVisibleCards);
    connect(&state, &AccountState::summariesChanged, this, &TodayPage::updateVisibleCards);
}

void TodayPage::setLookup(const EntryLookup *lookup)
{
    m_lookup = lookup;
    for (TrackerCard *card : std::as_const(m_cards))
        card->setLookup(lookup);
}

void TodayPage::updateVisibleCards()
{
    if (isVisible())
        updateCards(CardPositions::Keep);
}

void TodayPage::setCoveredHeight(int height)
{
    m_coveredHeight = height;
    updateMargins();
}

/// Takes the width of the scroll bar from the margin, so that the cards stay in place when it appears.
void TodayPage::updateMargins()
{
    const int barWidth = std::clamp(width() - viewport()->width(), 0, todayPageMargins.right());
    widget()->layout()->setContentsMargins(todayPageMargins + QMargins(0, 0, -barWidth, m_coveredHeight));
}

void TodayPage::resizeEvent(QResizeEvent *event)
{
    updateMargins();
    QScrollArea::resizeEvent(event);
}

void TodayPage::addTopWidget(QWidget *widget)
{
    static_cast<QBoxLayout *>(m_cardPage->layout())->insertWidget(1, widget);
    // The widget is now the last in the tab order, so move the cards behind it.
    setTabOrder(widget->findChild<QWidget *>(), m_tabAnchor);
    updateTabOrder();
}

void TodayPage::reset()
{
    qDeleteAll(std::exchange(m_cards, {}));
    updateCards(CardPositions::Reset);
}

void TodayPage::entryAdded()
{
    if (m_pendingCard)
        m_pendingCard->clear();
}

void TodayPage::showError(const QString &text)
{
    if (m_pendingCard)
        m_pendingCard->showError(text);
}

bool TodayPage::hasUnsavedChanges() const
{
    return std::ranges::any_of(m_cards, [](const TrackerCard *card) { return !card->text().isEmpty(); });
}

void TodayPage::focusFirstInput()
{
    ensureVisible(0, 0);
    if (!m_cards.isEmpty() && m_cards.first()->isSafeToFocus())
        m_cards.first()->focusInput();
    else if (!m_cardPage->isHidden())
        m_title->setFocus();
    else if (m_welcomePage->focusProxy()->isVisibleTo(this))
        m_welcomePage->setFocus();
}

void TodayPage::focusFirstSafeCard()
{
    if (const auto card = std::ranges::find_if(std::as_const(m_cards), &TrackerCard::isSafeToFocus);
        card != m_cards.cend())
        focusCard((*card)->tracker().id);
}

bool TodayPage::focusCard(const RecordId &trackerId)
{
    const auto card = std::ranges::find(std::as_const(m_cards), trackerId,
                                        [](const TrackerCard *other) { return other->tracker().id; });
    if (card == m_cards.cend())
        return false;
    (*card)->focusInput();
    ensureWidgetVisible(*card);
    return true;
}

void TodayPage::showEvent(QShowEvent *event)
{
    updateCards(event->spontaneous() ? CardPositions::Keep : CardPositions::Reset);
    QScrollArea::showEvent(event);
}

/// Shows a card for each recent tracker. With CardPositions::Keep, new cards are appended, and a card is
/// removed only if its tracker is gone or archived. A card with input is never removed.
void TodayPage::updateCards(CardPositions positions)
{
    m_dateLabel->setText(locale().toString(m_state.calendar().dayAt(m_clock.now()), QLocale::LongFormat));
    const bool keepsPositions = positions == CardPositions::Keep;
    const QList<Tracker> listed = m_state.trackers().ordered();
    QList<TrackerCard *> unused = m_cards;
    QList<TrackerCard *> cards;
    int newCount = 0;
    const auto place = [&](const Tracker &tracker) {
        const auto hasTracker = [id = tracker.id](const TrackerCard *card) {
            return card->tracker().id == id;
        };
        if (std::ranges::any_of(cards, hasTracker))
            return;
        const auto found = std::ranges::find_if(unused, hasTracker);
        if (found == unused.end() && ++newCount > maxNewCardsPerUpdate)
            return;
        cards.append(found == unused.end() ? createCard() : unused.takeAt(found - unused.begin()));
        const auto summary = m_state.summaries().constFind(tracker.id);
        const bool hasSummary = summary != m_state.summaries().cend();
        cards.last()->setTracker(tracker, hasSummary ? std::optional(*summary) : std::nullopt);
    };
    const auto placeExistingCards = [&] {
        for (const TrackerCard *card : std::as_const(m_cards)) {
            const Tracker tracker = m_state.trackers().forId(card->tracker().id);
            const bool exists = tracker.stored.exists() && isListed(tracker);
            if (!card->text().isEmpty() || (keepsPositions && exists && !tracker.isArchived()))
                place(tracker);
        }
    };
    if (keepsPositions)
        placeExistingCards();
    const auto recent = cards.size() < maxCards ? recentTrackers(listed) : QList<const Tracker *>();
    for (const Tracker *tracker : recent) {
        if (cards.size() < maxCards)
            place(*tracker);
    }
    if (!keepsPositions)
        placeExistingCards();
    const bool isEmpty = listed.isEmpty() && cards.isEmpty();
    m_cardPage->setVisible(!isEmpty);
    const auto holdsFocus = [this](const QWidget *part) {
        return part->isAncestorOf(window()->focusWidget());
    };
    if (!isEmpty && (holdsFocus(m_welcomePage) || std::ranges::any_of(unused, holdsFocus)))
        m_title->setFocus(); // Qt would choose the next input.
    qDeleteAll(unused);
    if (newCount > maxNewCardsPerUpdate && isVisible())
        QTimer::singleShot(1, this, [this, positions] { updateCards(positions); });

    if (std::exchange(m_cards, cards) != cards) {
        for (TrackerCard *card : std::as_const(cards)) {
            m_cardLayout->removeWidget(card);
            m_cardLayout->addWidget(card);
            card->show();
        }
        updateTabOrder();
    }

    m_welcomePage->setVisible(isEmpty);
    const auto otherCount = static_cast<int>(listed.size() - cards.size());
    m_moreLabel->setText(tr("The sidebar lists %Ln more tracker(s).", nullptr, otherCount));
    m_moreLabel->setVisible(otherCount > 0 && (cards.isEmpty() || cards.size() >= maxCards));
}

void TodayPage::updateTabOrder()
{
    QWidget *previous = m_tabAnchor;
    for (TrackerCard *card : std::as_const(m_cards))
        previous = card->appendToTabOrder(previous);
}

TrackerCard *TodayPage::createCard()
{
    auto *card = new TrackerCard(m_clock, m_cardPage);
    card->setLookup(m_lookup);
    connect(card, &TrackerCard::dayCheckRequested, this, [this, card](QDate day, bool isChecked) {
        Q_EMIT dayCheckRequested(card->tracker().id, day, isChecked);
    });
    connect(card, &TrackerCard::clicked, this, [this, card] { Q_EMIT trackerRequested(card->tracker().id); });
    connect(card, &TrackerCard::addRequested, this,
            [this, card](const EntryFields &fields) { addEntry(card, fields); });
    return card;
}

void TodayPage::addEntry(TrackerCard *card, EntryFields fields)
{
    fields.recordedAt = withLocalOffset(m_clock.now());
    const QString values = card->valuesText();
    const Tracker &tracker = card->tracker();
    if (!traitsOf(tracker).isMainlyNote)
        applyClockChange(tracker, tracker.visibleFields(), values, locale(), fields);
    const bool isTyped = !values.isEmpty();
    AdjacentEntries adjacent;
    if (m_lookup && isTyped)
        adjacent = m_lookup->adjacentEntries(tracker, fields.recordedAt, {});
    const auto entry = checkEntry(fields, tracker, adjacent);
    if (!entry) {
        card->showError(errorText(entry.error()));
        return;
    }
    if (isTyped && entry->question()) {
        card->clear();
        Q_EMIT entryFormRequested(fields.trackerId, values, fields.label);
        return;
    }
    m_pendingCard = card;
    Q_EMIT addEntryRequested(*entry);
}

} // namespace daybook
