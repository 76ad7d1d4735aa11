#pragma once

#include <vector>

namespace daybook {

/// A set of measured durations, in milliseconds.
class Durations
{
public:
    void add(double milliseconds) { m_values.push_back(milliseconds); }
    int count() const { return static_cast<int>(m_values.size()); }
    double total() const;
    /// Returns the nearest-rank percentile, or 0 if the set is empty. \p percent ranges from 0 to 100.
    double percentile(double percent) const;
    double median() const { return percentile(50); }

private:
    std::vector<double> m_values;
};

} // namespace daybook
