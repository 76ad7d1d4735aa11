#pragma once

#include "models/statistics/fieldscale.h"
#include "models/statistics/reading.h"

#include <DaybookSync/Result>

namespace daybook {

class RecordCursor;
class RecordReader;

/// The ReadingSource for the entries of one tracker in the database. Use it only in the thread of its
/// reader.
class ReadingScanner final : public ReadingSource
{
public:
    /// \p tracker is a Tracker::focusedOn() view, and \p spellings are its categories. A scan fails with
    /// Canceled if \p progress cancels it. If \p label is set, a scan omits the entries with another label.
    ReadingScanner(const RecordReader &reader, const Tracker &tracker, QStringList spellings,
                   Progress progress, const std::optional<QString> &label = {});

    Result<void> scan(Instant from, Instant until, Qt::SortOrder order, const Visitor &visit) override;
    Result<QList<Reading>> readings(const QList<qint64> &keys) override;

private:
    /// Assigns a member of the JSON object `values` to an element of Reading::values or
    /// Reading::replacedValues.
    struct Member
    {
        std::string quotedKey;
        qsizetype field = 0;
        bool isReplaced = false;
    };

    Reading emptyReading() const;
    Result<void> readValues(const RecordCursor &row, Reading &reading) const;
    void readTypedValues(const RecordCursor &row, Reading &reading) const;
    Result<void> parseMembers(std::string_view json, Reading &reading) const;

    const RecordReader &m_reader;
    Tracker m_tracker;
    std::vector<FieldScale> m_scales; ///< by visible field
    bool m_readsMembers = false;      ///< the JSON object `values` can affect a reading
    QStringList m_spellings;
    Progress m_progress;
    std::optional<QString> m_label; ///< folded
    std::vector<Member> m_members;
};

} // namespace daybook
