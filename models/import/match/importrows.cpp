#include "models/import/match/importrows.h"

#include "models/import/match/contentcomparison.h"
#include "models/tracker/valuetext.h"

namespace daybook {

namespace {

/// Returns \p stored with the values of \p row. Unless it is a typed entry that has been paired with a row,
/// it also gets the time and the texts that \p row has.
EntryFields updatedEntry(const Tracker &tracker, const EntryFields &stored, const EntryFields &row)
{
    EntryFields entry = stored;
    if (stored.importedRow.isNull()) {
        Fields fields = stored;
        for (const Fields given = row; const auto &[name, value] : given)
            fields.set(name, value);
        entry = EntryFields::from(fields);
        const bool keepsTime = !row.recordedAt.time() && row.recordedAt.date() == stored.recordedAt.date();
        entry.recordedAt = keepsTime ? stored.recordedAt : row.recordedAt;
    }
    if (!stored.parts.isEmpty())
        entry.label = stored.label;
    entry.values = stored.values;
    entry.values.insert(countedLike(tracker, row, stored).values);
    entry.replacedReadings = stored.replacedReadings;
    entry.replacedReadings.insert(row.replacedReadings);
    return entry;
}

} // namespace

ImportRows::ImportRows(const ImportPlan &plan) : m_plan(plan)
{
    qsizetype total = 0;
    for (const ImportPlan::Part &part : plan.parts()) {
        total += part.reader->entries().size();
        m_partEnds += total;
    }
    outcomes.fill(RowOutcome::New, total);
}

PlannedRow ImportRows::at(qsizetype index) const
{
    const qsizetype number = std::ranges::upper_bound(m_partEnds, index) - m_partEnds.begin();
    const ImportPlan::Part &part = m_plan.parts()[size_t(number)];
    return {&part, &part.reader->entries()[index - m_partEnds.value(number - 1)]};
}

EntryFields ImportRows::draftAt(qsizetype index) const
{
    if (const auto changed = drafts.constFind(index); changed != drafts.cend())
        return *changed;
    const PlannedRow row = at(index);
    return m_plan.draftOf(*row.part, *row.entry, row.content());
}

QList<qsizetype> ImportRows::newRowsOf(const RecordId &trackerId) const
{
    QList<qsizetype> rows;
    for (qsizetype i = 0; i < count(); ++i) {
        if (outcomes[i] == RowOutcome::New && at(i).destination().trackerId == trackerId)
            rows += i;
    }
    return rows;
}

QList<Entry> ImportRows::entriesOf(const QList<qsizetype> &rows) const
{
    QList<Entry> entries;
    for (const qsizetype i : rows)
        entries.append({ids[i], draftAt(i)});
    return entries;
}

void ImportRows::resolveSimilar(qsizetype index, const EntryFields &entry, const CandidateEntry &candidate)
{
    const Tracker &tracker = m_plan.tracker(entry.trackerId);
    const auto choice = m_plan.options().similarRows;
    const EntryFields changed = updatedEntry(tracker, candidate.entry, entry);
    if (choice == SimilarRows::KeepBoth) {
        outcomes[index] = RowOutcome::New;
    } else if (choice == SimilarRows::Update && changed != candidate.entry) {
        outcomes[index] = RowOutcome::Updated;
        updated.insert(index, candidate);
        drafts.insert(index, changed);
    } else if (!choice && similarCount++ == 0) {
        similarExample = tr("Line %1 has “%2”, and “%3” already has “%4”.")
                             .arg(QString::number(at(index).content().row.line), entrySummary(tracker, entry),
                                  tracker.title(), entrySummary(tracker, candidate.entry));
    }
}

} // namespace daybook
