#pragma once

#include "models/statistics/statistics.h"
#include "models/tracker/trackerlist.h"
#include "sync/internal/widgets/inlinemessage.h"
#include "ui/widgets/dialogpointer.h"

namespace daybook {

/// Asks the most important open question about a tracker: data that has arrived after its merge or deletion,
/// an unlikely entry, an irregular meter reading, a renamed label that is still in use, two fields or
/// trackers with one name, or an ambiguous currency.
class TrackerNotice final : public InlineMessage
{
    Q_OBJECT

public:
    /// The answers to a question about an entry.
    enum class EntryAnswer { Correct, Delete, ReplaceMeter, MarkAsTransfer };
    Q_ENUM(EntryAnswer)

    explicit TrackerNotice(QWidget *parent = nullptr);

    /// Shows the question for \p tracker, which is empty on other pages.
    void setTracker(const std::optional<Tracker> &tracker, const TrackerList &trackers);
    void setStatistics(const TrackerStatistics &statistics);
    /// Prefers the entry \p id if it is one of several unlikely or irregular entries.
    void setSelectedEntry(const std::optional<RecordId> &id);

Q_SIGNALS:
    /// \p targetId is null if there is no suggestion.
    void mergeRequested(const daybook::RecordId &sourceId, const daybook::RecordId &targetId);
    void restoreRequested();
    void editRequested();
    void currencyChoiceRequested();
    void combineRequested(const QString &fromKey, const QString &toKey);
    void labelRenameRequested(const QString &label);
    void saveRequested(const daybook::Tracker &tracker);
    void keepRequested(const QList<daybook::RecordId> &ids); ///< requests BulkEditor::confirmEntries()
    void unitCorrectionRequested(const QList<daybook::Entry> &entries);
    void entryAnswered(const daybook::RecordId &id, daybook::TrackerNotice::EntryAnswer answer);

private:
    using Answers = QList<std::pair<QString, std::function<void()>>>;

    void updateQuestion();
    bool askAboutLateData();
    bool askAboutUnlikelyEntry();
    bool askAboutReading();
    bool askAboutRenamedLabel();
    bool askAboutNamesake();
    bool askAboutFields();
    bool askAboutCurrency();
    void review(const QList<UnlikelyEntry> &entries);
    bool ask(const QString &question, const Answers &answers);

    Tracker m_tracker;
    bool m_hasTracker = false;
    TrackerList m_trackers;
    TrackerStatistics m_statistics;
    std::optional<RecordId> m_selectedId;
    Answers m_answers;
    QStringList m_shownTexts; ///< the question and its answers
    DialogPointer<QDialog> m_reviewDialog;
};

} // namespace daybook
