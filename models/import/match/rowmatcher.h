#pragma once

#include "models/import/suggest/importplan.h"
#include "models/import/write/importwriter.h"
#include "models/import/write/profilestore.h"
#include "models/subjects/money/import/payeelabels.h"
#include "models/subjects/money/import/typedparts.h"

#include <DaybookSync/Progress>

namespace daybook {

class EntryStore;
struct ComparedEntry;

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
    /// Returns the entries from \p first to before \p last that must be stored. Fails like checkEntry(). Can
    /// be called in any thread after match().
    Result<QList<CheckedRow>> checkedRows(qsizetype first, qsizetype last) const;
    /// Returns the existing entries that a row repeats or resembles.
    const QSet<RecordId> &matchedIds() const { return m_matchedIds; }
    /// Returns ImportPlan::trackers(), including the fields that income needs.
    const QHash<RecordId, Tracker> &destinations() const { return m_destinations; }
    const LeftOutRows &newlyLeftOut() const { return m_newlyLeftOut; }
    /// Returns true if the entry \p entryId is deleted, because the source has withdrawn or replaced its row.
    bool withdraws(const RecordId &entryId) const;

private:
    enum class Outcome : quint8 {
        New,
        Existing,
        Deleted,
        Updated,
        Invalid,
        TooLong,
        Transfer,
        LeftOut,
        Withdrawn
    };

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
        EntryFields entry = EntryFields::from(stored);
    };

    /// An id of the row `index` that the account knows.
    struct UsedId
    {
        qsizetype index;
        RecordId id;
        RecordId entryId; ///< differs for a paired entry, and is null for a deleted one
    };

    Row rowAt(qsizetype index) const;
    EntryFields draftAt(qsizetype index) const;
    QList<qsizetype> newRowsOf(const RecordId &trackerId) const;
    QList<Entry> entriesOf(const QList<qsizetype> &rows) const;
    Result<void> deriveIds(const Progress &progress);
    QList<qsizetype> numberOccurrences(QList<RecordId> &ids) const;
    IdScope scopeAt(qsizetype index) const;
    Result<void> lookUp(const QList<RecordId> &ids, const QSet<RecordId> &otherTrackers,
                        const Progress &progress,
                        const std::function<Result<void>(const UsedId &)> &visit) const;
    void markAsKnown(const UsedId &used);
    Result<void> matchIds(const Progress &progress);
    Result<void> matchVersion3Ids(const Progress &progress);
    Result<void> applyCorrections(const Progress &progress);
    Result<void> matchDeletedVersion1Rows(const Progress &progress);
    void rejectInvalidValues();
    Result<void> leaveOutRows();
    Result<void> resolveChangedRow(qsizetype index, const Candidate &other, bool isUnrelated);
    Result<void> findRepeatedImports(const RecordId &trackerId, const Progress &progress);
    Result<void> matchPairs(const RecordId &trackerId);
    Result<void> addPair(qsizetype index, const ExpectedPayment &payment);
    Result<void> matchContents(const RecordId &trackerId, const Progress &progress);
    ComparedEntry compared(const Candidate &candidate, QDate day) const;
    void matchEvents(const Tracker &tracker, const QList<Candidate> &candidates);
    Result<QList<Candidate>> loadCandidates(const RecordId &trackerId, const QSet<QDate> &days) const;
    void resolveSimilar(qsizetype index, const EntryFields &entry, const Candidate &candidate);
    Result<void> examinePayments(const RecordId &trackerId);
    Result<void> checkOtherTrackers(const QList<qsizetype> &rows);
    Result<void> checkFarValues(const QList<qsizetype> &rows);
    void addPlausibilityNotices(const QList<qsizetype> &rows);
    void addNoticeForTimes(const QList<qsizetype> &rows);
    ImportAnswer otherTrackerAnswer(const SeriesDestination &destination) const;
    EntryFields labeledDraftAt(qsizetype index) const;
    void count();

    const EntryStore &m_store;
    const TrackerList &m_trackers;
    const ImportPlan &m_plan;
    const ImportRequest &m_request;
    ImportReport &m_report;
    QList<qsizetype> m_partEnds;
    QList<RecordId> m_ids; ///< for each entry of each part
    QList<Outcome> m_outcomes;
    QSet<RecordId> m_matchedIds;             ///< the existing entries that belong to a row
    QHash<RecordId, RecordId> m_pairedIds;   ///< see pairedEntryIds()
    QMap<RecordId, Entry> m_repeatedImports; ///< see repeatedImports(); for one tracker at a time
    /// A field whose value checkValue() rejects, or no key if the note is too long, by the index of the
    /// entry.
    QMap<qsizetype, QString> m_invalidKeys;
    QHash<qsizetype, EntryFields>
        m_drafts; ///< the drafts that differ from the plan, by the index of the entry
    QHash<qsizetype, Candidate> m_updated; ///< the entries that are updated, by the index of the entry
    QHash<RecordId, Tracker> m_destinations;
    QHash<RecordId, PayeeLabels> m_labels; ///< by tracker
    /// The changes to further entries, by the index of the entry that causes them.
    QMultiHash<qsizetype, CheckedRow> m_sideEffects;
    QHash<qsizetype, Record> m_withdrawn; ///< the entries that are deleted, by the index of the correction
    LeftOutRows m_leftOut;
    LeftOutRows m_newlyLeftOut;
    QMultiHash<const SeriesDestination *, const RowEntry *>
        m_uncounted; ///< transfers and rows that are left out
    qint64 m_similarCount = 0;
    QString m_similarExample;
    int m_noticeCount = 0;
};

} // namespace daybook
