#pragma once

#include "models/checks/checkedentry.h"
#include "ui/presentation/accountstate.h"

#include <QPointer>
#include <QScrollArea>

class QLabel;

namespace daybook {

class EntryLookup;
class TileLayout;
class TrackerCard;
class WelcomePage;

/// Shows a card for each recently used tracker, or the WelcomePage if there are no trackers.
///
/// The page scrolls, and has its own title and margins. Cards are sorted when the page is shown. While it is
/// visible, they keep their positions and their input.
class TodayPage final : public QScrollArea
{
    Q_OBJECT

public:
    static constexpr int maxCards = 24;

    /// \p clock and \p state must outlive the page.
    TodayPage(const Clock &clock, const AccountState &state, QWidget *parent = nullptr);

    /// Sets the source of earlier values for the plausibility check. \p lookup may be null and is not owned.
    void setLookup(const EntryLookup *lookup);
    /// Removes all cards with their input. Call this after AccountState::reset().
    void reset();

    /// Completes addEntryRequested(): clears the input of the card.
    void entryAdded();
    /// Completes addEntryRequested(): shows \p text in the card and keeps its input.
    void showError(const QString &text);
    /// Returns true if the user has typed text into a card.
    bool hasUnsavedChanges() const;
    /// Focuses the input of the first card, or the first template. Focuses the title instead of a card that
    /// is not TrackerCard::isSafeToFocus().
    void focusFirstInput();
    /// Focuses the first card that is TrackerCard::isSafeToFocus(), if there is one.
    void focusFirstSafeCard();

    /// Focuses the input of the card of \p trackerId. Returns false if the tracker has no card.
    bool focusCard(const RecordId &trackerId);

    /// Adds \p height pixels below the cards, so that the last row can be scrolled above a message.
    void setCoveredHeight(int height);

    /// Places \p widget between the title and the cards, and takes ownership of it.
    void addTopWidget(QWidget *widget);
    WelcomePage &welcomePage() { return *m_welcomePage; }

Q_SIGNALS:
    void addEntryRequested(const daybook::CheckedEntry &entry);
    /// Requests to open the page of the tracker \p trackerId and to submit \p values in its form, because the
    /// form must ask a question about them. The card is already cleared.
    void entryFormRequested(const daybook::RecordId &trackerId, const QString &values, const QString &label);
    void dayCheckRequested(const daybook::RecordId &trackerId, QDate day, bool isChecked); ///< for a habit
    void trackerRequested(const daybook::RecordId &trackerId); ///< The user wants to open the tracker's page.

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    enum class CardPositions { Reset, Keep };

    void updateVisibleCards();
    void updateCards(CardPositions positions);
    void updateMargins();
    void updateTabOrder();
    TrackerCard *createCard();
    void addEntry(TrackerCard *card, EntryFields fields);

    const Clock &m_clock;
    const AccountState &m_state;
    const EntryLookup *m_lookup = nullptr;
    WelcomePage *m_welcomePage;
    QWidget *m_cardPage;
    TileLayout *m_cardLayout;
    QWidget *m_tabAnchor; ///< precedes the cards in the tab order, and never has the focus
    QLabel *m_title;
    QLabel *m_dateLabel;
    QLabel *m_moreLabel;
    int m_coveredHeight = 0;
    QList<TrackerCard *> m_cards;        ///< in display order
    QPointer<TrackerCard> m_pendingCard; ///< the source of the last addEntryRequested()
};

} // namespace daybook
