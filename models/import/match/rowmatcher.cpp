#include "models/import/match/rowmatcher.h"

#include "models/entry/importedid.h"
#include "models/import/identity/rowidentity.h"
#include "models/import/match/contentmatcher.h"
#include "models/import/match/idmatcher.h"
#include "models/import/match/serieschecker.h"
#include "models/store/entryqueries.h"
#include "models/store/entrystore.h"
#include "models/subjects/journal/notelimit.h"
#include "models/subjects/money/import/pairfinder.h"
#include "models/subjects/money/import/paymentreview.h"

namespace daybook {

namespace {

constexpr qsizetype rowsPerProgressReport = 500;

} // namespace

RowMatcher::RowMatcher(const EntryStore &store, const TrackerList &trackers, const ImportPlan &plan,
                       const ImportRequest &request, ImportReport &report)
    : m_store(store),
      m_trackers(trackers),
      m_plan(plan),
      m_request(request),
      m_report(report),
      m_rows(plan),
      m_destinations(plan.trackers())
{
}

Result<void> RowMatcher::match(const Progress &progress)
{
    TRY(deriveIds(progress));
    TRY_ASSIGN(m_rows.pairedIds, pairedEntryIds(m_store));
    TRY_ASSIGN(m_rows.leftOut, leftOutRows(m_store));
    TRY(IdMatcher(m_store, m_trackers, m_request, m_rows).match(progress));
    m_report.changed += m_rows.withdrawn.size();
    SeriesChecker checker(m_store, m_trackers, m_request, m_rows, m_report);
    rejectInvalidValues(checker);
    TRY(leaveOutRows());
    QList<RecordId> trackerIds;
    for (const ImportSeries &series : std::as_const(m_report.series)) {
        if (!trackerIds.contains(series.tracker.id))
            trackerIds += series.tracker.id;
    }
    const QList<RecordId> comparedIds = m_request.skipDuplicates ? trackerIds : QList<RecordId>();
    for (const RecordId &id : comparedIds)
        TRY(ContentMatcher(m_store, m_plan.tracker(id), m_rows, m_report).match(progress));
    TRY(checker.check());
    TRY(askAboutMatches());
    for (const RecordId &id : std::as_const(trackerIds)) {
        constexpr int maxLabels = 100;
        TRY_ASSIGN(const QStringList labels, recentLabels(m_store, id, maxLabels));
        m_report.labels += labels;
        TRY(examinePayments(id));
    }
    if (!m_rows.uncounted.isEmpty())
        m_plan.excludeFromEffects(m_rows.uncounted);
    count();
    return {};
}

Result<QList<CheckedRow>> RowMatcher::checkedRows(qsizetype first, qsizetype last) const
{
    QList<CheckedRow> rows;
    for (qsizetype i = first; i < last; ++i) {
        const Tracker &tracker = *m_destinations.constFind(m_rows.at(i).destination().trackerId);
        if (m_rows.outcomes[i] == RowOutcome::Updated) {
            const auto updated = m_rows.updated.constFind(i);
            TRY_ASSIGN(const CheckedEntry checked,
                       checkEntry(labeledDraftAt(i), tracker, {}, updated->entry));
            rows.emplaceBack(updated->id, checked, updated->stored);
        } else if (m_rows.outcomes[i] == RowOutcome::New) {
            TRY_ASSIGN(const CheckedEntry checked, checkEntry(labeledDraftAt(i), tracker));
            rows.emplaceBack(m_rows.ids[i], checked);
        }
        rows += m_rows.sideEffects.values(i);
        // ImportHistory takes a deletion that follows a pair for a part of that pair.
        if (const auto withdrawn = m_rows.withdrawn.constFind(i); withdrawn != m_rows.withdrawn.cend())
            rows.prepend(CheckedRow(*withdrawn));
    }
    return rows;
}

bool RowMatcher::withdraws(const RecordId &entryId) const
{
    return std::ranges::find(m_rows.withdrawn, entryId, &Record::id) != m_rows.withdrawn.end();
}

/// Returns m_rows.draftAt() with the label that the user has chosen, or else its own, or else that of its
/// payee.
EntryFields RowMatcher::labeledDraftAt(qsizetype index) const
{
    EntryFields draft = m_rows.draftAt(index);
    const auto labels = m_labels.constFind(draft.trackerId);
    if (const auto chosen = m_plan.options().rows.value(index + 1).label)
        draft.label = *chosen;
    else if (labels != m_labels.cend() && draft.label.isEmpty())
        draft.label = labels->labelFor(draft);
    return draft;
}

Result<void> RowMatcher::deriveIds(const Progress &progress)
{
    const qsizetype total = m_rows.count();
    m_rows.ids.reserve(total);
    for (const ImportPlan::Part &part : m_plan.parts()) {
        QList<IdScope> scopes;
        for (const SeriesDestination &destination : part.destinations)
            scopes += destination.idScopes.value(0, IdScope(destination.trackerId));
        for (const RowEntry &entry : part.reader->entries()) {
            if (m_rows.ids.size() % rowsPerProgressReport == 0)
                TRY(progress.report({.fraction = double(m_rows.ids.size()) / double(total)}));
            const RowContent content = part.reader->contentOf(entry);
            // checkEntry() encodes the entry, so it runs only once, for the rows that are stored.
            const EntryFields draft = m_plan.draftOf(part, entry, content);
            for (const TrackerField &field : m_plan.tracker(draft.trackerId).fields) {
                for (const auto &value : {draft.value(field.key), draft.replacedReading(field.key)}) {
                    if (value && !checkValue(field, *value))
                        m_invalidKeys.insert(m_rows.ids.size(), field.key);
                }
            }
            if (!checkNoteLength(m_plan.tracker(draft.trackerId), draft))
                m_invalidKeys.insert(m_rows.ids.size(), {});
            m_rows.ids += scopes[entry.series].apply(rowId(*part.reader, entry, content));
        }
    }
    return {};
}

void RowMatcher::rejectInvalidValues(SeriesChecker &checker)
{
    for (const auto &[index, key] : m_invalidKeys.asKeyValueRange()) {
        if (m_rows.outcomes[index] != RowOutcome::New && m_rows.outcomes[index] != RowOutcome::Updated)
            continue;
        m_rows.outcomes[index] = key.isEmpty() ? RowOutcome::TooLong : RowOutcome::Invalid;
        if (!key.isEmpty())
            checker.askAboutScale(index, key);
    }
}

/// Marks the new rows that the user leaves out now or has left out before.
Result<void> RowMatcher::leaveOutRows()
{
    const QMap<qint64, RowChoice> &choices = m_plan.options().rows;
    for (const auto &[number, choice] : choices.asKeyValueRange()) {
        if (number > m_rows.count())
            return importFileError(
                tr("The file has no row %1. Preview the import to see the rows.").arg(number));
        const EntryFields draft = m_rows.draftAt(number - 1);
        if (choice.isTransfer && !paymentOf(m_plan.tracker(draft.trackerId), draft))
            return importFileError(tr("Row %1 is not a payment, so it cannot be a transfer.").arg(number));
    }

    for (qsizetype i = 0; i < m_rows.count() && !(m_rows.leftOut.isEmpty() && choices.isEmpty()); ++i) {
        const RecordId &trackerId = m_rows.at(i).destination().trackerId;
        const RecordId id = IdScope(trackerId).apply(m_rows.ids[i]);
        const bool wasLeftOut = std::ranges::any_of(m_rows.leftOut.values(id), [&](const RecordId &other) {
            return other == trackerId || m_trackers.originsOf(trackerId).contains(other);
        });
        const bool isLeftOut = choices.contains(i + 1) ? choices[i + 1].isLeftOut == true : wasLeftOut;
        if (!isLeftOut ||
            (m_rows.outcomes[i] != RowOutcome::New && m_rows.outcomes[i] != RowOutcome::Updated))
            continue;
        if (!wasLeftOut && !m_rows.ids[i].isNull())
            m_rows.newlyLeftOut.insert(id, trackerId);
        m_rows.outcomes[i] = RowOutcome::LeftOut;
        m_rows.uncounted.insert(&m_rows.at(i).destination(), m_rows.at(i).entry);
    }
    m_report.newlyLeftOut = m_rows.newlyLeftOut.size();
    return {};
}

/// Asks about the similar rows and the pairs. Fails if the user has rejected a pair that does not exist.
Result<void> RowMatcher::askAboutMatches()
{
    if (m_rows.similarCount > 0)
        m_report.ask({ImportQuestion::Topic::SimilarRows,
                      tr("%1 Rows that resemble an existing entry: %L2.")
                          .arg(m_rows.similarExample)
                          .arg(m_rows.similarCount),
                      {{tr("Update Entries"), {.similarRows = SimilarRows::Update}},
                       {tr("Keep Both"), {.similarRows = SimilarRows::KeepBoth}},
                       {tr("Skip These Rows"), {.similarRows = SimilarRows::Skip}}}});
    for (const qint64 number : m_plan.options().rejectedPairs) {
        const RowOutcome outcome = m_rows.outcomes.value(number - 1, RowOutcome::New);
        if (std::ranges::count(m_report.pairs, number, &ImportPair::number) == 0 &&
            outcome != RowOutcome::Existing && outcome != RowOutcome::LeftOut)
            return importFileError(
                tr("The file has no pair %1. Preview the import to see the pairs.").arg(number));
    }
    if (!m_report.pairs.isEmpty() && !m_plan.options().confirmsPairs.has_value())
        m_report.ask(
            {ImportQuestion::Topic::Pairs,
             tr("Rows that are probably recorded or due already: %L1. Each pair becomes one entry "
                "with the amount of its row.")
                 .arg(m_report.pairs.size()),
             {{tr("Confirm Pairs"), {.confirmsPairs = true}}, {tr("Keep Both"), {.confirmsPairs = false}}}});
    return {};
}

/// Applies the PaymentReview of the rows of a tracker.
Result<void> RowMatcher::examinePayments(const RecordId &trackerId)
{
    const Tracker &tracker = m_plan.tracker(trackerId);
    if (!tracker.spendingField())
        return {};
    const auto contentOf = [this](qint64 number) -> StatementRows::Content {
        const PlannedRow row = m_rows.at(number - 1);
        const ProfileReader &reader = *row.part->reader;
        const RowContent content = row.content();
        const auto changed = m_rows.drafts.constFind(number - 1);
        return {content.row.line,
                changed != m_rows.drafts.cend() ? *changed : m_plan.draftOf(*row.part, *row.entry, content),
                QString::number(qHash(reader.table().header)) + reader.table().account +
                    reader.textOf(content.row, ColumnRole::Account),
                row.part->mapping.profile.transfers};
    };
    StatementRows statement{{}, contentOf, m_rows.matchedIds};
    for (qsizetype i = 0; i < m_rows.count(); ++i) {
        if (m_rows.at(i).destination().trackerId != trackerId)
            continue;
        const QDate day = m_rows.at(i).entry->recordedAt().date();
        if (m_rows.outcomes[i] == RowOutcome::Existing)
            statement.rows.append({i + 1, day, m_rows.pairedIds.value(m_rows.ids[i], m_rows.ids[i]), true});
        else if (m_rows.outcomes[i] == RowOutcome::Updated)
            statement.rows.append({i + 1, day, m_rows.updated.constFind(i)->id, false, true});
        else if (m_rows.outcomes[i] == RowOutcome::New)
            statement.rows.append(
                {i + 1, day, {}, false, m_rows.drafts.contains(i) && m_rows.drafts[i].occurrence});
    }
    TRY_ASSIGN(const auto review,
               PaymentReview::run(m_store, m_trackers, tracker, statement, m_plan.options(), m_report));
    m_labels.insert(trackerId, review.labels);
    m_destinations.insert(trackerId, review.tracker);
    for (const auto &[number, draft] : review.drafts.asKeyValueRange())
        m_rows.drafts.insert(number - 1, draft);
    for (const qint64 number : review.skipped)
        m_rows.outcomes[number - 1] = RowOutcome::Transfer;
    for (const qint64 number : review.transfers)
        m_rows.uncounted.insert(&m_rows.at(number - 1).destination(), m_rows.at(number - 1).entry);
    for (const PaymentReview::Edit &edit : review.edits) {
        const EntryFields &original = edit.original.fields;
        TRY_ASSIGN(const auto checked,
                   checkEntry(edit.edited, m_trackers.forId(original.trackerId), {}, original));
        m_rows.sideEffects.insert(edit.number - 1, CheckedRow(edit.original.id, checked, Fields(original)));
        ++m_report.changed;
    }
    for (ImportSeries &series : m_report.series)
        series.tracker = m_destinations.value(series.tracker.id);
    return {};
}

void RowMatcher::count()
{
    using enum SkippedRow::Reason;
    for (qsizetype i = 0; i < m_rows.count(); ++i) {
        const RowOutcome outcome = m_rows.outcomes[i];
        const bool isAccepted = outcome == RowOutcome::New || outcome == RowOutcome::Updated;
        // Only the listed entries are converted.
        if ((isAccepted || outcome == RowOutcome::LeftOut) &&
            m_report.preview.size() < ImportReport::maxPreviewEntries) {
            m_report.preview += labeledDraftAt(i);
            m_report.previewRows.append({i + 1, m_rows.at(i).content().row.line, !isAccepted});
        }
        if (isAccepted) {
            ++(outcome == RowOutcome::Updated ? m_report.changed : m_report.added);
            continue;
        }
        if (m_plan.options().rows.contains(i + 1) && outcome == RowOutcome::Existing)
            m_report.notices += tr("Row %1 has an entry already, which stays as it is.").arg(i + 1);
        const SkippedRow::Reason reason = outcome == RowOutcome::Deleted ? Deleted : Existing;
        if (outcome == RowOutcome::Invalid || outcome == RowOutcome::TooLong)
            m_report.skip({m_rows.at(i).content().row.line,
                           outcome == RowOutcome::TooLong ? InvalidText : InvalidValue,
                           m_rows.at(i).content().row.excerpt(u' ')});
        else if (outcome == RowOutcome::Withdrawn)
            m_report.skip(m_rows.at(i).content().row.line, FailedPayment, m_rows.draftAt(i));
        else if (outcome == RowOutcome::Transfer || outcome == RowOutcome::LeftOut)
            m_report.skip(m_rows.at(i).content().row.line,
                          outcome == RowOutcome::LeftOut ? LeftOut : Filtered, m_rows.draftAt(i));
        else if (m_report.skippedRows.size() < ImportReport::maxListedRows)
            m_report.skip(m_rows.at(i).content().row.line, reason, m_rows.draftAt(i));
        else
            m_report.skip({.reason = reason});
    }
}

} // namespace daybook
