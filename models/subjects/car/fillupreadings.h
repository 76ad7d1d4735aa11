#pragma once

#include "models/statistics/readings/reading.h"
#include "models/tracker/calculator.h"
#include "models/tracker/trackerview.h"

#include <QHash>

namespace daybook {

/// The keys of the fields of a car. See "Fuel economy" in statistics.md.
namespace carfield {
inline constexpr QLatin1StringView odometer = Calculator::odometerKey;
inline constexpr QLatin1StringView fuel = Calculator::fuelKey;
inline constexpr QLatin1StringView partial("partial"); ///< a check mark: the tank is not full
inline constexpr QLatin1StringView missed("missed");   ///< a check mark: the previous fill-up has no entry
inline constexpr QLatin1StringView economy("economy"); ///< a calculated field
} // namespace carfield

/// Presents the entries of a car as the inputs of a formula that uses its odometer.
///
/// The reading of a full tank has the distance and the sums since the previous full tank. All other readings
/// have no values. See "Fuel economy" in statistics.md.
class FillUpReadings final : public ReadingSource
{
public:
    /// \p view shows the calculated field. \p source provides the readings of its TrackerView::inputView(),
    /// and must outlive this object.
    FillUpReadings(ReadingSource &source, const TrackerView &view);

    Result<void> scan(const DateRange &dates, Qt::SortOrder order, const Visitor &visit) override;
    /// \p keys must come from an earlier scan().
    Result<QList<Reading>> readings(const QList<qint64> &keys) override;

private:
    std::optional<qint64> valueOf(const Reading &reading, const QString &fieldKey) const;
    Result<QList<Reading>> readWithoutSuspects() const;
    Result<void> load();
    Reading withSums(Reading reading) const;

    ReadingSource &m_source;
    QStringList m_sourceKeys;
    QStringList m_inputKeys;
    std::optional<QHash<qint64, Reading::Values>> m_sums; ///< by the key of a reading; empty before load()
};

} // namespace daybook
