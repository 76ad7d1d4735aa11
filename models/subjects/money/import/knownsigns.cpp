#include "models/subjects/money/import/knownsigns.h"

#include "models/import/parsers/numberparser.h"
#include "models/store/entrystore.h"
#include "models/subjects/money/counterparty.h"

namespace daybook {

bool hasKnownSigns(const EntryStore &store, const Tracker &tracker, const Table &table,
                   const ImportProfile &profile, const ColumnRule &amounts)
{
    constexpr int maxSamples = 1000;
    const auto entries = store.entries({.trackerId = tracker.id}, {}, maxSamples);
    if (!entries)
        return false;
    // A description that occurs in both directions shows nothing.
    QHash<QString, QSet<bool>> directions;
    for (const Entry &entry : *entries) {
        if (const auto payment = paymentOf(tracker, entry.fields); payment && entry.id.isDerived())
            directions[counterpartyOf({.note = entry.fields.note}).key()] += payment->isReceived;
    }
    int agreeingCount = 0;
    int contradictingCount = 0;
    for (qsizetype i = 0; i < std::min<qsizetype>(table.rowCount(), maxSamples); ++i) {
        const CsvRow row = table.row(i);
        QStringList notes;
        for (const ColumnRule &rule : profile.columns) {
            if (const QString text = isNoteRole(rule.role) ? row.cell(rule.column).toString() : QString();
                !text.isEmpty() && !notes.contains(text))
                notes += text;
        }
        const auto amount =
            parseQuantity(row.cell(amounts.column), profile.format.decimalPoint.value_or(u'.'));
        const QSet<bool> known = directions.value(counterpartyOf({.note = notes.join(u' ')}).key());
        if (!amount || notes.isEmpty() || known.size() != 1)
            continue;
        const bool isReceived = amount->value.thousandths() * profile.spendingSign < 0;
        ++(known.contains(isReceived) ? agreeingCount : contradictingCount);
    }
    return agreeingCount > 2 * contradictingCount;
}

} // namespace daybook
