#include "sync/record/merge.h"

namespace daybook {

namespace {

bool same(const RecordedAt &a, const RecordedAt &b) { return a.instant == b.instant; }

template<typename T>
bool same(const T &a, const T &b)
{
    return a == b;
}

} // namespace

MergeOutcome mergeFields(const EntryFields &base, const EntryFields &mine, const EntryFields &theirs)
{
    MergeOutcome outcome{mine, {}};
    const auto merge = [&](auto EntryFields::*member, EntryField field) {
        const bool mineChanged = !same(base.*member, mine.*member);
        const bool theirsChanged = !same(base.*member, theirs.*member);
        if (!theirsChanged || same(mine.*member, theirs.*member))
            return;
        if (mineChanged)
            outcome.conflicts.append(field);
        else
            outcome.fields.*member = theirs.*member;
    };
    merge(&EntryFields::value, EntryField::Value);
    merge(&EntryFields::recordedAt, EntryField::RecordedAt);
    merge(&EntryFields::category, EntryField::Category);
    merge(&EntryFields::note, EntryField::Note);
    return outcome;
}

QList<EntryField> differences(const EntryFields &a, const EntryFields &b)
{
    QList<EntryField> found;
    const auto compare = [&](auto EntryFields::*member, EntryField field) {
        if (!same(a.*member, b.*member))
            found.append(field);
    };
    compare(&EntryFields::value, EntryField::Value);
    compare(&EntryFields::recordedAt, EntryField::RecordedAt);
    compare(&EntryFields::category, EntryField::Category);
    compare(&EntryFields::note, EntryField::Note);
    return found;
}

void takeField(EntryFields &fields, EntryField field, const EntryFields &from)
{
    switch (field) {
    case EntryField::Value: fields.value = from.value; break;
    case EntryField::RecordedAt: fields.recordedAt = from.recordedAt; break;
    case EntryField::Category: fields.category = from.category; break;
    case EntryField::Note: fields.note = from.note; break;
    }
}

} // namespace daybook
