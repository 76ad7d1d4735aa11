#include "models/import/match/rowids.h"

#include "models/import/identity/rowidentity.h"

#include <numeric>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Calls \p visit for each entry of \p parts, with a text that locates the entry in the file.
template<typename Visitor>
void forEachEntry(const std::vector<ImportPlan::Part> &parts, const Visitor &visit)
{
    for (const ImportPlan::Part &part : parts) {
        const ProfileReader &reader = *part.reader;
        qint64 line = -1;
        int ordinal = 0;
        for (const RowEntry &entry : reader.entries()) {
            const RowContent content = reader.contentOf(entry);
            ordinal = std::exchange(line, content.row.line) == content.row.line ? ordinal + 1 : 0;
            visit(u"%1 %2 %3 "_s.arg(reader.table().fileIndex).arg(line).arg(ordinal) + reader.table().part,
                  reader, entry, content);
        }
    }
}

} // namespace

QList<qsizetype> numberOccurrences(QList<RecordId> &ids, const std::function<int(qsizetype)> &fileOf)
{
    std::vector<qint32> order(size_t(ids.size()));
    std::iota(order.begin(), order.end(), 0);
    std::ranges::sort(order, {}, [&ids](qint32 i) { return std::tuple(ids.at(i), i); });
    QList<qsizetype> overlapping;
    RecordId first;
    int file = -1;
    int occurrence = 0;
    int usedCount = 0;
    for (const qint32 i : order) {
        if (ids[i].isNull())
            continue;
        const bool isRepeated = std::exchange(first, ids[i]) == ids[i];
        const int previousFile = std::exchange(file, fileOf(i));
        occurrence = isRepeated && file == previousFile ? occurrence + 1 : 0;
        if (!isRepeated)
            usedCount = 0;
        if (occurrence > 0)
            ids[i] = IdScope(u"#%1"_s.arg(occurrence)).apply(first);
        if (occurrence < usedCount)
            overlapping += i;
        usedCount = std::max(usedCount, occurrence + 1);
    }
    return overlapping;
}

Result<Version3Ids> Version3Ids::of(const ImportPlan &plan, const Progress &progress)
{
    TRY_ASSIGN(const auto earlier, plan.version3Parts(progress));
    Version3Ids result;
    if (earlier.empty() && std::ranges::none_of(plan.parts(), [](const ImportPlan::Part &part) {
            return part.reader->hasSharedIds();
        }))
        return result;
    QHash<QString, RecordId> ids;
    forEachEntry(
        earlier.empty() ? plan.parts() : earlier, [&ids](const QString &location, const ProfileReader &reader,
                                                         const RowEntry &entry, const RowContent &content) {
            ids.insert(location, rowId(reader, entry, content, reader.textOf(content.row, ColumnRole::Id)));
        });
    TRY(progress.check());
    forEachEntry(plan.parts(),
                 [&](const QString &location, const auto &...) { result.ids += ids.value(location); });

    // A correction can separate rows that had one tracker, or join rows that had two.
    for (const ImportPlan::Part &part : earlier) {
        for (const QList<RecordId> trackerIds = plan.earlierDestinationsOf(part.reader->table());
             const RecordId &id : trackerIds) {
            if (plan.options().tracker.isEmpty() || plan.trackers().contains(id))
                result.trackerIds += id;
        }
    }
    return result;
}

} // namespace daybook
