#pragma once

#include <QString>

namespace daybook {

/// The number of records that failed to sync with the same error code.
struct FailureGroup
{
    QString errorCode; ///< empty if a newer version of the library created the operations
    qint64 recordCount = 0;

    bool operator==(const FailureGroup &) const = default;
};

/// The number of records that match each sync filter.
struct RecordCounts
{
    qint64 notSynced = 0;
    qint64 needAttention = 0;
    qint64 conflicts = 0;

    bool operator==(const RecordCounts &) const = default;
};

} // namespace daybook
