#pragma once

#include "models/import/match/importrows.h"

namespace daybook {

class EntryStore;

/// Recognizes the rows whose ids the account knows, including the ids of earlier versions and the targets of
/// corrections. See "Identity" in import.md.
class IdMatcher
{
    Q_DECLARE_TR_FUNCTIONS(IdMatcher)

public:
    /// The arguments must outlive the matcher. Each row needs its id from rowId(), in the scope of its
    /// tracker.
    IdMatcher(const EntryStore &store, const TrackerList &trackers, const ImportRequest &request,
              ImportRows &rows);

    Result<void> match(const Progress &progress);

private:
    /// An id of the row `index` that the account knows.
    struct UsedId
    {
        qsizetype index;
        RecordId id;
        RecordId entryId; ///< differs for a paired entry, and is null for a deleted one
    };

    QList<qsizetype> numberOccurrences(QList<RecordId> &ids) const;
    IdScope scopeAt(qsizetype index) const;
    Result<void> lookUp(const QList<RecordId> &ids, const QSet<RecordId> &otherTrackers,
                        const Progress &progress,
                        const std::function<Result<void>(const UsedId &)> &visit) const;
    void markAsKnown(const UsedId &used);
    Result<void> matchIds(const Progress &progress);
    Result<void> resolveChangedRow(qsizetype index, const CandidateEntry &other, bool isUnrelated);
    Result<void> matchVersion3Ids(const Progress &progress);
    Result<void> matchDeletedVersion1Rows(const Progress &progress);
    Result<void> applyCorrections(const Progress &progress);

    const EntryStore &m_store;
    const TrackerList &m_trackers;
    const ImportPlan &m_plan;
    const ImportRequest &m_request;
    ImportRows &m_rows;
};

} // namespace daybook
