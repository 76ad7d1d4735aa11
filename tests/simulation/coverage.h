#pragma once

#include <QString>
#include <QStringList>

#include <map>

namespace daybook {

/// Counts how often each action, fault and state transition occurs across all seeds.
class Coverage
{
public:
    /// Registers \p name as a case that must occur at least once.
    void expect(const QString &name) { m_counts.try_emplace(name, 0); }
    void count(const QString &name, qint64 times = 1) { m_counts[name] += times; }

    QStringList uncovered() const
    {
        QStringList names;
        for (const auto &[name, count] : m_counts) {
            if (count == 0)
                names.append(name);
        }
        return names;
    }
    const std::map<QString, qint64> &counts() const { return m_counts; }

private:
    std::map<QString, qint64> m_counts;
};

} // namespace daybook
