#pragma once

#include "models/statistics/reading.h"

namespace daybook {

/// A ReadingSource for entries in memory.
class ReadingList final : public ReadingSource
{
public:
    /// Treats all \p entries as entries of \p tracker. They can be in any order.
    ReadingList(const Tracker &tracker, const QList<Entry> &entries);

    Result<void> scan(Instant from, Instant until, Qt::SortOrder order, const Visitor &visit) override;
    Result<QList<Reading>> readings(const QList<qint64> &keys) override;

private:
    QList<Reading> m_readings; ///< oldest first; the key of a reading is its index
};

} // namespace daybook
