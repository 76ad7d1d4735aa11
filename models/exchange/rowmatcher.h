#pragma once

#include "models/exchange/importwriter.h"
#include "models/io/planning/importplan.h"

namespace daybook {

class EntryStore;

/// Compares the entries of an ImportPlan with the account, before anything is written. See "Identity" and
/// "Checks" in import.md. Use it only in the thread that owns its store.
class RowMatcher
{
    Q_DECLARE_TR_FUNCTIONS(RowMatcher)

public:
    /// The arguments must outlive the matcher.
    RowMatcher(const EntryStore &store, const TrackerList &trackers, const ImportPlan &plan,
               const ImportRequest &request, ImportReport &report);

    /// Decides on each entry, and adds the counts, the preview and any question to the report.
    Result<void> match(const Progress &progress);

    qsizetype entryCount() const { return m_ids.size(); }
    /// Returns the changes for the entries from \p first to before \p last. An addition can have a null id.
    QList<RecordChange> changes(qsizetype first, qsizetype last) const;
    /// Returns ImportPlan::trackerChanges(), including the fields that income needs.
    QHash<QString, RecordChange> trackerChanges() const;
    /// Returns the id of the row that replaces a recurring entry, by the id of that entry.
    QHash<RecordId, RecordId> replacementIds() const;

private:
    enum class Outcome : quint8 { New, Existing, Deleted, Updated, Invalid };

    /// An entry of the plan.
    struct Row
    {
        const ImportPlan::Part *part;
        const RowEntry *entry;
        const SeriesDestination &destination() const { return part->destinations[entry->series]; }
        RowContent content() const { return part->reader->contentOf(*entry); }
    };

    /// An existing entry on a day that has new rows, or an earlier revision of it.
    struct Candidate
    {
        RecordId id;
        Fields stored;
        bool isRevision = false;
    };

    Row rowAt(qsizetype index) const;
    Result<Fields> fieldsAt(qsizetype index) const;
    Result<void> deriveIds(const Progress &progress);
    void numberOccurrences();
    Result<void> matchIds(const Progress &progress);
    Result<void> matchVersion1Ids();
    Result<void> matchSourceId(qsizetype index, const RecordId &id);
    Result<void> matchRecurring(const QString &trackerKey);
    Result<void> matchContents(const QString &trackerKey, const Progress &progress);
    Result<QList<Candidate>> loadCandidates(const QString &trackerKey, const QSet<qint64> &days) const;
    void resolveSimilar(qsizetype index, const Fields &fields, const Candidate &candidate);
    Result<void> classifyIncome(const QString &trackerKey);
    Result<void> checkOtherTrackers(const QList<qsizetype> &rows);
    Result<void> checkFarValues(const QList<qsizetype> &rows);
    void addPlausibilityNotices(const QList<qsizetype> &rows);
    void count();

    const EntryStore &m_store;
    const TrackerList &m_trackers;
    const ImportPlan &m_plan;
    const ImportRequest &m_request;
    ImportReport &m_report;
    QList<qsizetype> m_partEnds;
    QList<RecordId> m_ids; ///< for each entry of each part
    QList<Outcome> m_outcomes;
    QSet<RecordId> m_matchedIds;              ///< the existing entries that belong to a row
    QHash<qsizetype, RecordChange> m_updates; ///< by the index of the entry
    /// By the index of the entry: the deletion of the recurring entry that it replaces, the cause of that
    /// deletion, and its own addition.
    QHash<qsizetype, QList<RecordChange>> m_replacements;
    QSet<qsizetype> m_incomeRows;
    QHash<QString, Tracker> m_incomeTrackers; ///< the destinations of m_incomeRows, by key
    qint64 m_recurringCount = 0;              ///< the part of m_similarCount that resembles recurring entries
    qint64 m_similarCount = 0;
    QString m_similarExample;
    int m_noticeCount = 0;
};

} // namespace daybook
