#include "models/subjects/money/import/paymentreview.h"

#include "models/store/entrystore.h"
#include "models/subjects/money/counterparty.h"
#include "models/subjects/money/import/incomeclassifier.h"
#include "models/subjects/money/paymentmatcher.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

constexpr int maxSides = 20'000; ///< bounds the memory

bool knowsSigns(const Tracker &tracker)
{
    return tracker.spendingField() && (tracker.spendingField()->spendingSign != 0 || tracker.hasIncome());
}

/// Returns \p entry as a transfer, or as a payment that the user has declared to be none.
EntryFields withTransferMark(const Tracker &tracker, EntryFields entry, bool isTransfer)
{
    const Payment payment = paymentOf(tracker, entry).value_or(Payment());
    if (isTransfer)
        return withPaymentKind(tracker, entry, PaymentKind::Transfer);
    entry.isConfirmed = true;
    if (payment.kind != PaymentKind::Transfer)
        return entry;
    return withPaymentKind(tracker, entry, payment.isReceived ? PaymentKind::Refund : PaymentKind::Spending);
}

} // namespace

PaymentReview::PaymentReview(const Tracker &tracker, const QList<Entry> &recent,
                             const StatementRows &statement, const ImportOptions &options,
                             ImportReport &report)
    : m_tracker(tracker),
      m_statement(statement),
      m_options(options),
      m_report(report),
      m_history(tracker, recent),
      m_decisions{tracker}
{
}

Result<PaymentReview::Decisions> PaymentReview::run(const EntryStore &store, const TrackerList &trackers,
                                                    const Tracker &tracker, const StatementRows &statement,
                                                    const ImportOptions &options, ImportReport &report)
{
    TRY_ASSIGN(const auto recent, store.entries({.trackerId = tracker.id}, {}, maxRecentPayments));
    // A transfer has a direction, even if the tracker does not state the sign of spending.
    Tracker directed = tracker;
    if (!knowsSigns(tracker) && tracker.spendingField() == tracker.fields.constData()) {
        TRY_ASSIGN(directed.fields.first().spendingSign, store.usualSign(tracker));
    }
    PaymentReview review(directed, recent, statement, options, report);
    review.m_decisions.tracker = tracker;
    TRY_ASSIGN(review.m_decisions.labels, PayeeLabels::load(store, tracker));
    IncomeClassifier classifier(tracker, recent, options);
    review.learnFromRows();
    TRY(review.findSides(store, trackers, classifier));
    for (const StatementRows::Row &row : statement.rows) {
        if (!row.isKnown)
            review.apply(row, classifier);
    }
    review.addNotices();
    classifier.addTo(report);
    return review.m_decisions;
}

/// Lets the user's choices and the paired entries apply to the other rows of their counterparties.
void PaymentReview::learnFromRows()
{
    for (const StatementRows::Row &row : m_statement.rows) {
        const RowChoice choice = m_options.rows.value(row.number);
        if (row.isKnown || (!row.isPaired && choice == RowChoice()))
            continue;
        const EntryFields draft = m_statement.contentOf(row.number).draft;
        if (choice.isTransfer.value_or(draft.value(transferKey).has_value()))
            m_history.add(withTransferMark(m_tracker, draft, true));
        if (choice.label)
            m_decisions.labels.choose(draft, *choice.label);
        else if (!draft.importedRow.isNull())
            m_decisions.labels.add({row.entryId, draft});
    }
}

PaymentReview::Verdict PaymentReview::verdictOf(const StatementRows::Row &row) const
{
    Verdict verdict{m_statement.contentOf(row.number)};
    EntryFields &draft = verdict.content.draft;
    std::optional<bool> isTransfer = m_options.rows.value(row.number).isTransfer;
    // The typed entry or the rule states the kind of a paired row.
    if (!row.isPaired) {
        verdict.isSkipped = !isTransfer && paymentOf(m_tracker, draft) &&
                            std::ranges::any_of(verdict.content.skippedWords, [&](const QString &words) {
                                return isDescribedBy(m_tracker, draft, words);
                            });
        if (isTransfer != true && !verdict.isSkipped && !m_sideRows.value(row.number))
            verdict.precedent = m_history.precedentOf(draft);
    }
    if (!isTransfer && (verdict.isSkipped || verdict.precedent))
        isTransfer = true;
    if (!isTransfer && m_sideRows.contains(row.number))
        isTransfer = m_sideRows[row.number];
    if (isTransfer)
        draft = withTransferMark(m_tracker, draft, *isTransfer);
    return verdict;
}

Result<void> PaymentReview::findSides(const EntryStore &store, const TrackerList &trackers,
                                      const IncomeClassifier &classifier)
{
    if (m_statement.rows.isEmpty())
        return {};
    const auto [first, last] = std::ranges::minmax(m_statement.rows, {}, &StatementRows::Row::day);
    QHash<RecordId, StatementRows::Row> storedRows;
    QList<TransferSide> sides;
    for (const StatementRows::Row &row : m_statement.rows) {
        if (!row.entryId.isNull())
            storedRows.insert(row.entryId, row);
        if (row.isKnown || sides.size() == maxSides || m_options.rows.value(row.number).isTransfer == false)
            continue;
        const Verdict verdict = verdictOf(row);
        const EntryFields &draft = verdict.content.draft;
        if (verdict.isSkipped)
            m_decisions.skipped += row.number;
        if (const auto payment = paymentOf(m_tracker, draft);
            payment && draft.parts.isEmpty() && !classifier.chosenKind(draft))
            sides.append({{row.entryId, draft}, *payment, row.number, verdict.content.account, false});
    }
    // The margin includes the other side of each entry that a row can reach.
    EntryFilter filter{.from = first.day.addDays(-2LL * maxBookingDelay),
                       .to = last.day.addDays(2LL * maxBookingDelay)};
    for (const QList<Tracker> listed = trackers.listed(); const Tracker &other : listed) {
        const Tracker &tracker = other.id == m_tracker.id ? m_tracker : other;
        if (!knowsSigns(tracker))
            continue;
        filter.trackerId = tracker.id;
        TRY_ASSIGN(QList<Entry> entries, store.entries(filter, {}, maxSides));
        // All devices must choose the same of two equal entries.
        std::sort(entries.begin(), entries.end(), [](const Entry &a, const Entry &b) { return a.id < b.id; });
        for (const Entry &entry : std::as_const(entries)) {
            const auto payment = paymentOf(tracker, entry.fields);
            const StatementRows::Row row = storedRows.value(entry.id);
            const bool isInFile = row.number > 0 || m_statement.matchedIds.contains(entry.id);
            if (!payment || !canBeTransferSide(entry) || (isInFile && !row.isKnown))
                continue;
            const QString account = isInFile ? m_statement.contentOf(row.number).account : QString();
            sides.append({entry, *payment, row.number, account});
            if (isInFile && sides.last().isTransfer())
                m_decisions.transfers += row.number;
        }
    }
    for (const auto pairs = matchTransferSides(sides, {first.day, last.day});
         const auto &[row, other] : pairs)
        offer(row, other, trackers);
    return {};
}

/// Lists \p row with its \p other side, and makes both transfers unless the user has rejected that.
void PaymentReview::offer(const TransferSide &row, const TransferSide &other, const TrackerList &trackers)
{
    const auto trackerOf = [&](const TransferSide &side) {
        const RecordId &id = side.entry.fields.trackerId;
        return id == m_tracker.id ? m_tracker : trackers.forId(id);
    };
    const qint64 line = m_statement.contentOf(row.number).line;
    const QString rowText = entrySummary(m_tracker, row.entry.fields);
    const QString otherText = entrySummary(trackerOf(other), other.entry.fields);
    if (m_decisions.skipped.contains(row.number) || m_decisions.skipped.contains(other.number)) {
        m_report.notices +=
            tr("“%1” still counts, but may be the other side of a skipped transfer. If it is, "
               "mark it as a transfer.")
                .arg(row.isTransfer() ? otherText : rowText);
        return;
    }
    const bool isRejected =
        m_options.confirmsTransfers == false || m_options.rejectedTransfers.contains(row.number);
    m_report.transfers.append({.number = row.number,
                               .line = line,
                               .rowText = rowText,
                               .entryText = otherText,
                               .isRejected = isRejected,
                               .isOtherSide = true});
    for (const TransferSide *side : {&row, &other}) {
        // A mark on one side prevents the same offer, so a stored entry gets it only if it has to.
        if (side->isTransfer() || (isRejected && side->isStored && !row.isTransfer() && !other.isTransfer()))
            continue;
        const EntryFields marked = withTransferMark(trackerOf(*side), side->entry.fields, !isRejected);
        if (side->isStored)
            m_decisions.edits.append({row.number, side->entry, marked});
        else
            m_sideRows.insert(side->number, !isRejected);
        if (!isRejected && side->number > 0) {
            m_history.add(marked);
            m_decisions.transfers += side->number;
        }
    }
}

void PaymentReview::apply(const StatementRows::Row &row, IncomeClassifier &classifier)
{
    const Verdict verdict = verdictOf(row);
    const EntryFields &draft = verdict.content.draft;
    const RowChoice choice = m_options.rows.value(row.number);
    const bool isTransfer = draft.value(transferKey).has_value();
    if (isTransfer)
        m_decisions.transfers += row.number;
    if (verdict.isSkipped) {
        m_decisions.skipped += row.number;
        m_skippedReceiptCount += int(paymentOf(m_tracker, draft).value_or(Payment()).isReceived);
        return;
    }
    if (verdict.precedent || choice.isTransfer == true)
        m_report.transfers.append(
            {.number = row.number,
             .line = verdict.content.line,
             .rowText = entrySummary(m_tracker, draft),
             .entryText = verdict.precedent ? entrySummary(m_tracker, *verdict.precedent) : QString(),
             .isRejected = !isTransfer});
    if (isTransfer || choice.isTransfer || m_sideRows.contains(row.number))
        m_decisions.drafts.insert(row.number, draft);
    if (!row.isPaired && knowsSigns(m_decisions.tracker) && classifier.classify(row.number, draft)) {
        m_decisions.tracker = withIncomeField(m_decisions.tracker);
        m_decisions.drafts.insert(row.number,
                                  withPaymentKind(m_decisions.tracker, draft, PaymentKind::Income));
    }
    if (!row.entryId.isNull() || choice.label)
        return;
    if (const QString label = m_decisions.labels.labelFor(draft); !label.isEmpty() && draft.label.isEmpty())
        ++m_report.labeled;
    else if (!label.isEmpty() && label != draft.label)
        ++m_otherLabelCount;
}

void PaymentReview::addNotices()
{
    const auto isOpen = [](const ImportPair &pair) { return pair.isOtherSide; };
    if (const auto count = std::ranges::count_if(m_report.transfers, isOpen);
        count > 0 && !m_options.confirmsTransfers.has_value())
        m_report.ask({ImportQuestion::Topic::Transfers,
                      tr("Rows whose amount has left or reached another of your accounts: %L1. If these are "
                         "transfers, neither side counts as spending or income.")
                          .arg(count),
                      {{tr("Confirm Transfers"), {.confirmsTransfers = true}},
                       {tr("Keep as Payments"), {.confirmsTransfers = false}}}});
    if (const qsizetype count = m_decisions.skipped.size(); count > 0)
        m_report.notices += tr("Rows that are skipped as transfers: %L1 sent, %L2 received.")
                                .arg(count - m_skippedReceiptCount)
                                .arg(m_skippedReceiptCount);
    else if (!m_options.transfers.isEmpty())
        m_report.notices += tr("No new row has the words “%1”, so none is skipped as a transfer.")
                                .arg(m_options.transfers.join(u", "_s));
    if (m_otherLabelCount > 0)
        m_report.notices +=
            tr("Rows that keep the label of the file, although their payee had another label last time: %L1. "
               "To use your own labels, do not import the column of labels.")
                .arg(m_otherLabelCount);
}

} // namespace daybook
