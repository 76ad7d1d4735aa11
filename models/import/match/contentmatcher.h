#pragma once

#include "models/import/match/importrows.h"

namespace daybook {

class EntryStore;
struct ComparedEntry;
struct ExpectedPayment;

/// Matches the new rows of one tracker with entries that have other ids: typed entries, due items, and
/// entries from another kind of file. See "Identity" and "The same payment" in import.md.
class ContentMatcher
{
    Q_DECLARE_TR_FUNCTIONS(ContentMatcher)

public:
    /// The arguments must outlive the matcher. \p tracker is a destination of the plan.
    ContentMatcher(const EntryStore &store, const Tracker &tracker, ImportRows &rows, ImportReport &report);

    /// Decides on the rows, and lists the pairs in the report.
    Result<void> match(const Progress &progress);

private:
    Result<void> findRepeatedImports(const Progress &progress);
    Result<QList<CandidateEntry>> loadCandidates(const QSet<QDate> &days) const;
    Result<void> matchContents(const Progress &progress);
    ComparedEntry compared(const CandidateEntry &candidate, QDate day) const;
    void matchEvents(const QList<CandidateEntry> &candidates);
    Result<void> matchPairs();
    Result<void> addPair(qsizetype index, const ExpectedPayment &payment);

    const EntryStore &m_store;
    const Tracker &m_tracker;
    ImportRows &m_rows;
    ImportReport &m_report;
    QMap<RecordId, Entry> m_repeatedImports; ///< see repeatedImports()
};

} // namespace daybook
