#include "models/tracker/entrycontent.h"

#include <QSet>

#include <algorithm>

namespace daybook {

bool canBeCopy(const Entry &entry)
{
    return entry.id.isDerived() && !entry.fields.occurrence && entry.fields.importedRow.isNull();
}

EntryContent::EntryContent(const Tracker &first, const Tracker &second)
    : m_shownFields(first.fields),
      m_comparesNames(first.fields.size() > 1 || second.fields.size() > 1)
{
}

QString EntryContent::keyOf(const Tracker &tracker, const EntryFields &entry) const
{
    QStringList parts;
    for (const auto &[key, value] : entry.values.asKeyValueRange())
        parts += valueText(tracker.field(key) ? *tracker.field(key) : TrackerField{key, key}, value);
    parts.sort();
    // The file has the clock time, but not always the UTC offset.
    const auto &time = entry.recordedAt.time();
    parts += entry.recordedAt.date().toString(Qt::ISODate);
    parts += time ? time->wallClock().time().toString(Qt::ISODate) : QString();
    return (parts << entry.label << entry.note.simplified()).join(u'\n');
}

QString EntryContent::valueText(const TrackerField &field, const Quantity &value) const
{
    const auto namesake = std::ranges::find_if(m_shownFields, [&](const TrackerField &other) {
        return !m_comparesNames || other.name.compare(field.name, Qt::CaseInsensitive) == 0;
    });
    const auto number = namesake != m_shownFields.end() ? namesake->toDisplay(value) : std::nullopt;
    return (m_comparesNames ? field.name.toCaseFolded() : QString()) + u'\t' +
           (number ? number->toString() : value.toString());
}

QList<RecordId> findCopiesWithin(const Tracker &tracker, const QList<Entry> &entries)
{
    // A key is slow to compute, and few days have entries of both kinds.
    QSet<QDate> importedDays;
    QSet<QDate> otherDays;
    for (const Entry &entry : entries)
        (canBeCopy(entry) ? importedDays : otherDays) += entry.fields.recordedAt.date();
    const QSet<QDate> days = importedDays & otherDays;

    const EntryContent content(tracker, tracker);
    QHash<QString, int> originalCounts;
    for (const Entry &entry : entries) {
        if (!canBeCopy(entry) && days.contains(entry.fields.recordedAt.date()))
            ++originalCounts[content.keyOf(tracker, entry.fields)];
    }
    QList<RecordId> copies;
    for (const Entry &entry : entries) {
        if (canBeCopy(entry) && days.contains(entry.fields.recordedAt.date()) &&
            originalCounts[content.keyOf(tracker, entry.fields)]-- > 0)
            copies += entry.id;
    }
    return copies;
}

} // namespace daybook
