#pragma once

#include <DaybookSync/Record>

#include <memory>

namespace daybook {

class QueryScan;

/// Steps through the result of a Query without holding it in memory. See RecordReader::cursor().
///
/// Use it only in the thread of its reader, and destroy it before the reader.
class DAYBOOKSYNC_EXPORT RecordCursor
{
public:
    RecordCursor(RecordCursor &&other) noexcept;
    RecordCursor &operator=(RecordCursor &&other) noexcept;
    ~RecordCursor();

    /// Advances to the next record, and returns false at the end. The first call reads the first record.
    Result<bool> next();

    /// Returns the current record. Only for a cursor that was opened without a list of fields.
    Result<Record> record() const;

    /// Returns the value of the requested field number \p index. It is valid until next() is called. See
    /// Field::toVariant() for a more convenient but slower form.
    const FieldValue &value(int index) const;
    /// Returns the requested field number \p index, which is a DerivedField. Such a field has no value().
    qint64 derivedValue(int index) const;
    /// Returns a number that identifies the current record in this database file until the record is deleted.
    /// Numbers rise in the order of storage. Only for a cursor that was opened with a list of fields.
    qint64 key() const;
    /// Returns the id of the current record. Only for the result of RecordReader::cursorAt().
    RecordId id() const;

private:
    friend class RecordReader;
    explicit RecordCursor(std::unique_ptr<QueryScan> scan);

    std::unique_ptr<QueryScan> d;
};

} // namespace daybook
