#include "models/entry/entryorder.h"

#include "sync/core/textsearch.h"

namespace daybook {

namespace {

/// Returns a pair that orders entries by \p field. Only the member for the type of the field is set.
std::pair<qint64, QString> sortValue(const Entry &entry, const EntryOrder &order)
{
    const QString &field = order.field;
    if (field == EntryOrder::syncStateField)
        return {static_cast<qint64>(entry.sync.state), {}};
    if (field.startsWith(EntryOrder::valuesPrefix))
        return {EntryOrder::sortKey(entry.fields.values, field), {}};
    const FieldValue value = Fields(entry.fields).value(field);
    if (const auto *text = std::get_if<QString>(&value))
        return {0, order.sortText(*text)};
    if (const auto *number = std::get_if<Decimal>(&value))
        return {number->thousandths(), {}};
    if (const auto *time = std::get_if<OffsetDateTime>(&value))
        return {toEpochMilliseconds(time->instant), {}};
    return {value == FieldValue(true) ? 1 : 0, {}};
}

} // namespace

qint64 EntryOrder::sortKey(const EntryValues &values, const QString &field)
{
    const auto value = values.constFind(field.sliced(valuesPrefix.size()));
    return value == values.cend() ? -Decimal::maximumThousandths - 1 : value->thousandths();
}

QString EntryOrder::sortText(const QString &text) const
{
    return foldText(trackerNames.isEmpty() ? text : trackerNames.value(foldCategory(text), text));
}

bool EntryOrder::precedes(const Entry &a, const Entry &b) const
{
    const auto first = sortValue(a, *this);
    const auto second = sortValue(b, *this);
    if (first == second)
        return a.fields.recordedAt.instant > b.fields.recordedAt.instant;
    return direction == Qt::AscendingOrder ? first < second : second < first;
}

} // namespace daybook
