#include "models/entry/entryorder.h"

#include "models/entry/textsearch.h"

namespace daybook {

namespace {

/// Returns a pair that orders entries by \p field. Only the member for the type of the field is set.
std::pair<qint64, QString> sortValue(const Entry &entry, const QString &field)
{
    if (field == EntryOrder::syncStateField)
        return {static_cast<qint64>(entry.sync.state), {}};
    const FieldValue value = Fields(entry.fields).value(field);
    if (const auto *text = std::get_if<QString>(&value))
        return {0, foldText(*text)};
    if (const auto *number = std::get_if<Decimal>(&value))
        return {number->thousandths(), {}};
    if (const auto *time = std::get_if<OffsetDateTime>(&value))
        return {toEpochMilliseconds(time->instant), {}};
    return {value == FieldValue(true) ? 1 : 0, {}};
}

} // namespace

bool EntryOrder::precedes(const Entry &a, const Entry &b) const
{
    const auto first = sortValue(a, field);
    const auto second = sortValue(b, field);
    if (first == second)
        return a.fields.recordedAt.instant > b.fields.recordedAt.instant;
    return direction == Qt::AscendingOrder ? first < second : second < first;
}

} // namespace daybook
