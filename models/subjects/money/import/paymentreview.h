#pragma once

#include "models/import/types/importtypes.h"
#include "models/subjects/money/import/payeelabels.h"
#include "models/subjects/money/import/transferhistory.h"
#include "models/subjects/money/transfersides.h"
#include "models/tracker/trackerlist.h"

#include <QCoreApplication>

#include <functional>

namespace daybook {

class EntryStore;
class IncomeClassifier;

/// The rows of a file that belong to one tracker with payments.
struct StatementRows
{
    struct Row
    {
        qint64 number = 0; ///< see ImportPair::number
        QDate day;
        RecordId entryId;      ///< of the stored entry that the row repeats or updates; null for a new entry
        bool isKnown = false;  ///< the row changes nothing
        bool isPaired = false; ///< the row updates an entry or settles a due item
    };

    struct Content
    {
        qint64 line = 0;
        EntryFields draft;
        QString account;          ///< distinguishes the accounts of one file
        QStringList skippedWords; ///< see ImportProfile::transfers
    };

    QList<Row> rows;
    std::function<Content(qint64 number)> contentOf; ///< A long file is not converted at once.
    QSet<RecordId> matchedIds;                       ///< all stored entries that belong to a row
};

/// Decides how StatementRows count, and which labels they get. See "Transfers", "Income" and
/// "Labels" in import.md.
class PaymentReview
{
    Q_DECLARE_TR_FUNCTIONS(PaymentReview)

public:
    /// A change to a stored entry that is one side of a transfer.
    struct Edit
    {
        qint64 number; ///< of the row that causes it
        Entry original;
        EntryFields edited;
    };

    struct Decisions
    {
        Tracker tracker; ///< including a field for income if a row needs it
        PayeeLabels labels = {};
        QHash<qint64, EntryFields> drafts = {}; ///< those that the review has changed, by number
        QSet<qint64> skipped = {};
        QSet<qint64> transfers = {}; ///< including skipped and known rows
        QList<Edit> edits = {};
    };

    /// Reviews \p statement for \p tracker, which must have a Tracker::spendingField(). Adds the transfers,
    /// the notices and any question to \p report.
    static Result<Decisions> run(const EntryStore &store, const TrackerList &trackers, const Tracker &tracker,
                                 const StatementRows &statement, const ImportOptions &options,
                                 ImportReport &report);

private:
    /// A row that the import adds or updates.
    struct Verdict
    {
        StatementRows::Content content; ///< with the row as a transfer if it is one
        bool isSkipped = false;
        std::optional<EntryFields> precedent = {}; ///< see TransferHistory::precedentOf()
    };

    PaymentReview(const Tracker &tracker, const QList<Entry> &recent, const StatementRows &statement,
                  const ImportOptions &options, ImportReport &report);

    void learnFromRows();
    Verdict verdictOf(const StatementRows::Row &row) const;
    Result<void> findSides(const EntryStore &store, const TrackerList &trackers,
                           const IncomeClassifier &classifier);
    void offer(const TransferSide &row, const TransferSide &other, const TrackerList &trackers);
    void apply(const StatementRows::Row &row, IncomeClassifier &classifier);
    void addNotices();

    const Tracker &m_tracker;
    const StatementRows &m_statement;
    const ImportOptions &m_options;
    ImportReport &m_report;
    TransferHistory m_history;
    Decisions m_decisions;
    QHash<qint64, bool>
        m_sideRows; ///< true if a row becomes a transfer by its other side; false if it must not
    qint64 m_otherLabelCount = 0;
    qint64 m_skippedReceiptCount = 0;
};

} // namespace daybook
