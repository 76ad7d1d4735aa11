#include "sync/record/merge.h"

namespace daybook {

namespace {

bool isSameValue(const OffsetDateTime &a, const OffsetDateTime &b) { return a.instant == b.instant; }

template<typename T>
bool isSameValue(const T &a, const T &b)
{
    return a == b;
}

} // namespace

MergeResult mergeFields(const EntryFields &base, const EntryFields &local, const EntryFields &remote)
{
    MergeResult result{local, {}};
    const auto merge = [&](auto EntryFields::*member, EntryField field) {
        const bool localChanged = !isSameValue(base.*member, local.*member);
        const bool remoteChanged = !isSameValue(base.*member, remote.*member);
        if (!remoteChanged || isSameValue(local.*member, remote.*member))
            return;
        if (localChanged)
            result.conflicts.append(field);
        else
            result.fields.*member = remote.*member;
    };
    merge(&EntryFields::value, EntryField::Value);
    merge(&EntryFields::recordedAt, EntryField::RecordedAt);
    merge(&EntryFields::category, EntryField::Category);
    merge(&EntryFields::note, EntryField::Note);
    return result;
}

QList<EntryField> differingFields(const EntryFields &a, const EntryFields &b)
{
    QList<EntryField> differing;
    const auto compare = [&](auto EntryFields::*member, EntryField field) {
        if (!isSameValue(a.*member, b.*member))
            differing.append(field);
    };
    compare(&EntryFields::value, EntryField::Value);
    compare(&EntryFields::recordedAt, EntryField::RecordedAt);
    compare(&EntryFields::category, EntryField::Category);
    compare(&EntryFields::note, EntryField::Note);
    return differing;
}

void copyField(EntryFields &fields, EntryField field, const EntryFields &source)
{
    switch (field) {
    case EntryField::Value: fields.value = source.value; break;
    case EntryField::RecordedAt: fields.recordedAt = source.recordedAt; break;
    case EntryField::Category: fields.category = source.category; break;
    case EntryField::Note: fields.note = source.note; break;
    }
}

} // namespace daybook
