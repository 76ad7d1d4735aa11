#include "sync/storage/recordcursor.h"

#include "sync/storage/queryscan.h"
#include "sync/storage/schema/collectiontable.h"

namespace daybook {

using namespace Qt::StringLiterals;

RecordCursor::RecordCursor(std::unique_ptr<QueryScan> scan) : d(std::move(scan)) {}

RecordCursor::RecordCursor(RecordCursor &&other) noexcept = default;

RecordCursor &RecordCursor::operator=(RecordCursor &&other) noexcept = default;

RecordCursor::~RecordCursor() = default;

Result<bool> RecordCursor::next() { return d->next(); }

Result<Record> RecordCursor::record() const
{
    if (!d->values().empty())
        return Error{ErrorKind::InvalidArgument, u"the cursor reads only some fields"_s};
    return d->record();
}

const FieldValue &RecordCursor::value(int index) const { return d->values()[size_t(index)]; }

qint64 RecordCursor::derivedValue(int index) const { return d->derivedValue(index); }

qint64 RecordCursor::key() const { return d->row().number(0); }

RecordId RecordCursor::id() const { return d->row().id<RecordId>(1); }

} // namespace daybook
