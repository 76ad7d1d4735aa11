#pragma once

#include "models/overview/entrysource.h"

namespace daybook {

class RecordReader;

/// The EntrySource for the database of this device. Use it only in the thread of its reader.
///
/// EntryRows::key() is RecordCursor::key().
class DeviceEntries final : public EntrySource
{
public:
    explicit DeviceEntries(const RecordReader &reader) : m_reader(reader) {}

    Rows rows(const RecordId &trackerId, const DateRange &dates, Qt::SortOrder order,
              const QStringList &fields) const override;
    Rows rowsAt(const QList<qint64> &keys, const QStringList &fields) const override;
    Result<QList<Entry>> entries(const RecordId &trackerId, const DateRange &dates) const override;
    Result<QList<Entry>> ruleEntries(const RecordId &trackerId, const RecordId &ruleId) const override;
    Result<QSet<QString>> rulePeriods(const RecordId &trackerId, const RecordId &ruleId) const override;
    /// Returns the entries that are in conflict, for example because this device has deleted them while
    /// another has changed them.
    Result<QSet<RecordId>> unavailableIds(const QList<RecordId> &ids) const override;

private:
    const RecordReader &m_reader;
};

} // namespace daybook
