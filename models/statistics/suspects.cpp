#include "models/statistics/suspects.h"

#include <algorithm>
#include <array>

namespace daybook {

namespace {

/// Wrong readings are off by about the same amount where they begin and where they end. A new meter instead
/// needs many small steps to make up for a fall.
bool compensates(qint64 jump, qint64 fall) { return jump > fall / 3 * 2; }

/// Examines the readings in order, and keeps those that are valid so far.
class MeterJudge
{
public:
    explicit MeterJudge(std::span<const qint64> readings)
        : m_readings(readings),
          m_verdicts(readings.size()),
          m_laterMaxima(readings.begin(), readings.end())
    {
        for (size_t i = readings.size(); i > 1; --i)
            m_laterMaxima[i - 2] = std::max(m_laterMaxima[i - 2], m_laterMaxima[i - 1]);
    }

    std::vector<MeterVerdict> judge()
    {
        for (size_t next = 0; next < m_readings.size();) {
            if (m_valid.empty() || m_readings[next] >= m_readings[m_valid.back()])
                m_valid.push_back(next++);
            else
                next = explainFall(next);
        }
        return std::move(m_verdicts);
    }

private:
    /// Prefers the explanation with fewer errors, and applies both if they are equally good. Returns the next
    /// reading to examine.
    size_t explainFall(size_t fallen)
    {
        const std::optional<size_t> highStart = startOfHighReadings(fallen);
        std::optional<size_t> lowEnd;
        if (!followsExtraDigit(fallen))
            lowEnd = endOfLowReadings(fallen);
        if (!highStart && !lowEnd) {
            m_verdicts[fallen] = MeterVerdict::Restart;
            m_valid.clear();
            return fallen;
        }
        const size_t highErrors = highStart ? errorCount(m_valid[*highStart], m_valid.back() + 1) : SIZE_MAX;
        const size_t lowErrors = lowEnd ? errorCount(fallen, *lowEnd) : SIZE_MAX;
        for (; highErrors <= lowErrors && m_valid.size() > highStart.value_or(0); m_valid.pop_back())
            m_verdicts[m_valid.back()] = MeterVerdict::Suspect;
        for (; lowErrors <= highErrors && fallen < lowEnd.value_or(0); ++fallen)
            m_verdicts[fallen] = MeterVerdict::Suspect;
        return fallen;
    }

    /// Returns true if the newest reading \p fallen continues the series, and the reading before it has risen
    /// ten times as much as both of its neighbors. No later reading can decide between the two yet.
    bool followsExtraDigit(size_t fallen) const
    {
        if (fallen + 1 < m_readings.size() || m_valid.size() < 3)
            return false;
        const auto last = std::span(m_valid).last(3);
        const qint64 level = m_readings[last[1]];
        const qint64 usualRise = std::max(level - m_readings[last[0]], m_readings[fallen] - level);
        return m_readings[fallen] > level && (m_readings[last[2]] - level) / 10 >= usualRise;
    }

    /// Returns the position in m_valid at which the readings jumped up before they fell back at \p fallen.
    std::optional<size_t> startOfHighReadings(size_t fallen) const
    {
        const auto valueOf = [this](size_t index) { return m_readings[index]; };
        const auto first = std::ranges::upper_bound(m_valid, valueOf(fallen), {}, valueOf);
        const bool hasJumped =
            first != m_valid.begin() && compensates(valueOf(*first) - valueOf(*std::prev(first)),
                                                    valueOf(m_valid.back()) - valueOf(fallen));
        return hasJumped ? std::optional(size_t(first - m_valid.begin())) : std::nullopt;
    }

    /// Returns the reading that jumps back to the level before \p fallen. Returns the end if the series ends
    /// with that value, because nothing shows yet that a new meter is running.
    std::optional<size_t> endOfLowReadings(size_t fallen) const
    {
        const qint64 level = m_readings[m_valid.back()];
        const auto isSpike = [&](size_t index) {
            return index + 1 < m_readings.size() && m_readings[index + 1] < level &&
                   m_readings[index + 1] > m_readings[index - 1];
        };
        for (size_t index = fallen + 1; index < m_readings.size() && m_laterMaxima[index] >= level; ++index) {
            if (m_readings[index] < level || isSpike(index))
                continue;
            const qint64 jump = m_readings[index] - m_readings[index - 1];
            const qint64 fall = level - m_readings[fallen];
            return compensates(jump, fall) ? std::optional(index) : std::nullopt;
        }
        const bool isLastValue = std::ranges::all_of(
            m_readings.subspan(fallen), [&](qint64 value) { return value == m_readings[fallen]; });
        return isLastValue ? std::optional(m_readings.size()) : std::nullopt;
    }

    /// A repeated value, such as the 0 of a sensor that is offline, counts as one error.
    size_t errorCount(size_t begin, size_t end) const
    {
        size_t count = 1;
        for (size_t index = begin + 1; index < end; ++index) {
            if (m_readings[index] != m_readings[index - 1])
                ++count;
        }
        return count;
    }

    std::span<const qint64> m_readings;
    std::vector<MeterVerdict> m_verdicts;
    std::vector<qint64> m_laterMaxima; ///< the highest reading from each index on
    std::vector<size_t> m_valid;       ///< the indexes of the valid readings since the last restart
};

/// Returns true if at least half of \p values are typical of a person, or the first one is. The first value
/// still shows a person after a faulty script has outnumbered the correct values.
bool describesPerson(const PhysicalLimits &limits, std::span<const RecordedValue> values)
{
    const auto isTypical = [&limits](const RecordedValue &value) {
        return limits.typicalOfPerson.contains(value.steps);
    };
    return std::ranges::count_if(values, isTypical) * 2 >= std::ssize(values) || isTypical(values.front());
}

} // namespace

QSet<qint64> findImpossibleValues(const PhysicalLimits &limits, std::span<const RecordedValue> values)
{
    constexpr size_t neighborCount = 3;
    constexpr qint64 maxGrowth = 5; // A misplaced decimal point changes a value by a factor of 10.
    const bool isPerson = describesPerson(limits, values);
    QSet<qint64> impossible;
    std::array<qint64, neighborCount> neighbors{}; // the latest values that count
    for (size_t count = 0; const RecordedValue &value : values) {
        const bool hasGrown = value.steps > 0 && value.steps / maxGrowth < std::ranges::max(neighbors);
        const bool isPossible =
            isPerson && !hasGrown ? limits.allows(value.steps) : limits.possible.contains(value.steps);
        if (isPossible || value.isConfirmed)
            neighbors.at(count++ % neighborCount) = value.steps;
        else
            impossible += value.readingKey;
    }
    return impossible;
}

std::vector<MeterVerdict> judgeMeterReadings(std::span<const qint64> readings)
{
    return MeterJudge(readings).judge();
}

} // namespace daybook
