#include "sync/record/merge.h"

#include <algorithm>

namespace daybook {

namespace {

bool isSameValue(const FieldValue &a, const FieldValue &b)
{
    const auto *timeA = std::get_if<OffsetDateTime>(&a);
    const auto *timeB = std::get_if<OffsetDateTime>(&b);
    return timeA && timeB ? timeA->instant == timeB->instant : a == b;
}

} // namespace

MergeResult mergeFields(const Collection &collection, const Fields &base, const Fields &local,
                        const Fields &remote)
{
    const QStringList localChanges = differingFields(base, local);
    const QStringList remoteChanges = differingFields(base, remote);
    MergeResult result{local, {}};
    for (const QString &name : differingFields(local, remote)) {
        const QStringList unit = collection.mergeUnit(name);
        const auto touchesUnit = [&unit](const QStringList &changes) {
            return std::ranges::find_first_of(changes, unit) != changes.end();
        };
        if (!touchesUnit(remoteChanges))
            continue;
        if (touchesUnit(localChanges))
            result.conflicts.append(name);
        else
            result.fields.set(name, remote.value(name));
    }
    return result;
}

QStringList differingFields(const Fields &a, const Fields &b)
{
    QStringList differing;
    for (const auto &[name, value] : a)
        if (!isSameValue(value, b.value(name)))
            differing.append(name);
    for (const auto &[name, value] : b)
        if (!a.contains(name))
            differing.append(name);
    differing.sort();
    return differing;
}

} // namespace daybook
