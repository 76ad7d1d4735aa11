#pragma once

#include "models/statistics/readings/fieldscale.h"
#include "models/statistics/readings/reading.h"
#include "models/statistics/suspects.h"

#include <DaybookSync/Progress>
#include <DaybookSync/Result>

namespace daybook {

class EntryRows;
class EntrySource;
class ValueIterator;

/// The ReadingSource for the entries of one tracker in an EntrySource.
///
/// It moves the values that findImpossibleValues() finds to Reading::impossible.
class ReadingScanner final : public ReadingSource
{
public:
    /// A scan fails with Canceled if \p progress cancels it. If \p label is set, a scan omits the entries
    /// with another label, and the other shares of a split payment.
    ReadingScanner(const EntrySource &entries, const TrackerView &tracker, Progress progress,
                   const std::optional<QString> &label = {});

    /// Makes scan() omit the readings with one of \p keys.
    void setSkippedKeys(const QSet<qint64> &keys) { m_skippedKeys = keys; }

    Result<void> scan(const DateRange &dates, Qt::SortOrder order, const Visitor &visit) override;
    Result<QList<Reading>> readings(const QList<qint64> &keys) override;

private:
    /// Assigns the stored values with one key and one unit to a field.
    struct Member
    {
        std::string key;
        std::string unit;
        std::optional<qsizetype> field = {}; ///< the index among the visible fields, if it is one of them
        std::optional<FieldScale::Converter> converter = {};
    };

    QStringList valueFields() const;
    Reading emptyReading() const;
    bool readRow(const EntryRows &row, Reading &reading);
    void readShares(const FieldValue &parts, Reading &reading) const;
    bool reduceToLabel(Reading &reading) const;
    bool readValues(const FieldValue &stored, Reading::Values &values, Reading &reading);
    Result<void> removeImpossibleValues(Reading &reading);
    Result<QSet<qint64>> readImpossibleKeys(qsizetype field);
    const Member &memberFor(const ValueIterator &value);

    const EntrySource &m_entries;
    TrackerView m_tracker;
    bool m_hasLabelFigures;
    std::vector<FieldScale> m_scales;     ///< by visible field
    std::vector<PhysicalLimits> m_limits; ///< by visible field
    QHash<qsizetype, QSet<qint64>>
        m_impossibleKeys; ///< by visible field; read when a value exceeds its limits
    Progress m_progress;
    QSet<qint64> m_skippedKeys;
    std::optional<QString> m_label; ///< folded
    std::vector<Member> m_members;  ///< grows while rows are read
};

} // namespace daybook
