#pragma once

#include "models/statistics/statistics.h"
#include "models/tracker/trackerlist.h"
#include "sync/widgets/support/inlinemessage.h"

namespace daybook {

/// Asks the most important open question about a tracker: a unit that version 1.0 has changed, entries that
/// have arrived after a merge, an irregular meter reading, or a namesake that it could be merged with.
class TrackerNotice final : public InlineMessage
{
    Q_OBJECT

public:
    /// The answers to a question about an entry.
    enum class EntryAnswer { Correct, Delete, ReplaceMeter };
    Q_ENUM(EntryAnswer)

    explicit TrackerNotice(QWidget *parent = nullptr);

    /// Shows the question for \p tracker, which is empty on other pages.
    void setTracker(const std::optional<Tracker> &tracker, const TrackerList &trackers);
    void setStatistics(const TrackerStatistics &statistics);
    /// Prefers the entry \p id if it is one of several irregular readings.
    void setSelectedEntry(const std::optional<RecordId> &id);

Q_SIGNALS:
    void mergeRequested(const QString &targetKey);
    void saveRequested(const daybook::Tracker &tracker);
    /// Requests to ask what the display units of \p edited mean for the existing entries.
    void unitChangeRequested(const daybook::Tracker &edited);
    void entryAnswered(const daybook::RecordId &id, daybook::TrackerNotice::EntryAnswer answer);

private:
    using Answers = QList<std::pair<QString, std::function<void()>>>;

    void updateQuestion();
    bool askAboutUnit();
    bool askAboutLateEntries();
    bool askAboutReading();
    bool askAboutNamesake();
    bool ask(const QString &question, const Answers &answers);

    Tracker m_tracker;
    bool m_hasTracker = false;
    TrackerList m_trackers;
    TrackerStatistics m_statistics;
    std::optional<RecordId> m_selectedId;
    Answers m_answers;
    QString m_question;
};

} // namespace daybook
