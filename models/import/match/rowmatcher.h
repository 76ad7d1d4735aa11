#pragma once

#include "models/import/match/importrows.h"
#include "models/subjects/money/import/payeelabels.h"

#include <DaybookSync/Progress>

namespace daybook {

class EntryStore;
class SeriesChecker;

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

    qsizetype entryCount() const { return m_rows.count(); }
    /// Returns the entries from \p first to before \p last that must be stored. Fails like checkEntry(). Can
    /// be called in any thread after match().
    Result<QList<CheckedRow>> checkedRows(qsizetype first, qsizetype last) const;
    /// Returns the existing entries that a row repeats or resembles.
    const QSet<RecordId> &matchedIds() const { return m_rows.matchedIds; }
    /// Returns ImportPlan::trackers(), including the fields that income needs.
    const QHash<RecordId, Tracker> &destinations() const { return m_destinations; }
    const LeftOutRows &newlyLeftOut() const { return m_rows.newlyLeftOut; }
    /// Returns true if the entry \p entryId is deleted, because the source has withdrawn or replaced its row.
    bool withdraws(const RecordId &entryId) const;

private:
    Result<void> deriveIds(const Progress &progress);
    void rejectInvalidValues(SeriesChecker &checker);
    Result<void> leaveOutRows();
    Result<void> askAboutMatches();
    Result<void> examinePayments(const RecordId &trackerId);
    EntryFields labeledDraftAt(qsizetype index) const;
    void count();

    const EntryStore &m_store;
    const TrackerList &m_trackers;
    const ImportPlan &m_plan;
    const ImportRequest &m_request;
    ImportReport &m_report;
    ImportRows m_rows;
    /// A field whose value checkValue() rejects, or no key if the note is too long, by the index of the row.
    QMap<qsizetype, QString> m_invalidKeys;
    QHash<RecordId, Tracker> m_destinations;
    QHash<RecordId, PayeeLabels> m_labels; ///< by tracker
};

} // namespace daybook
