#pragma once

#include "models/import/suggest/importplan.h"
#include "models/import/write/importwriter.h"
#include "models/import/write/profilestore.h"

namespace daybook {

enum class RowOutcome : quint8 {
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

/// An entry of an ImportPlan.
struct PlannedRow
{
    const ImportPlan::Part *part;
    const RowEntry *entry;

    const SeriesDestination &destination() const { return part->destinations[entry->series]; }
    RowContent content() const { return part->reader->contentOf(*entry); }
};

/// An existing entry that may belong to a row, or an earlier revision of it.
struct CandidateEntry
{
    RecordId id;
    Fields stored;
    bool isRevision = false;
    EntryFields entry = EntryFields::from(stored);
};

/// The entries of all parts of an ImportPlan in one sequence, with the decisions that the steps of RowMatcher
/// have made on them. An index is a position in that sequence.
class ImportRows
{
    Q_DECLARE_TR_FUNCTIONS(ImportRows)

public:
    /// \p plan must outlive the object. All rows start as new.
    explicit ImportRows(const ImportPlan &plan);

    const ImportPlan &plan() const { return m_plan; }
    qsizetype count() const { return outcomes.size(); }
    PlannedRow at(qsizetype index) const;
    EntryFields draftAt(qsizetype index) const;
    QList<qsizetype> newRowsOf(const RecordId &trackerId) const;
    QList<Entry> entriesOf(const QList<qsizetype> &rows) const;
    /// Applies the user's choice to the row \p index, whose \p entry resembles \p candidate. Without a
    /// choice, it counts the row for the question.
    void resolveSimilar(qsizetype index, const EntryFields &entry, const CandidateEntry &candidate);

    QList<RecordId> ids;
    QList<RowOutcome> outcomes;
    QSet<RecordId> matchedIds;                     ///< the existing entries that belong to a row
    QHash<RecordId, RecordId> pairedIds;           ///< see pairedEntryIds()
    QHash<qsizetype, EntryFields> drafts;          ///< only if they differ from the plan
    QHash<qsizetype, CandidateEntry> updated;      ///< the entry that a row updates
    QMultiHash<qsizetype, CheckedRow> sideEffects; ///< the changes to further entries that a row causes
    QHash<qsizetype, Record> withdrawn;            ///< the entry that a correction deletes
    LeftOutRows leftOut;
    LeftOutRows newlyLeftOut;
    QMultiHash<const SeriesDestination *, const RowEntry *> uncounted; ///< transfers and omitted rows
    qint64 similarCount = 0; ///< the rows that need the user's choice
    QString similarExample;

private:
    const ImportPlan &m_plan;
    QList<qsizetype> m_partEnds;
};

} // namespace daybook
