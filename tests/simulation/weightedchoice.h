#pragma once

#include "sync/core/clock.h"
#include "sync/core/random.h"
#include "tests/simulation/coverage.h"

#include <functional>
#include <vector>

namespace daybook {

/// Runs randomly selected actions, each with a probability proportional to its weight.
template<typename... Args>
class WeightedChoice
{
public:
    /// Returns false if the action does not apply in the current state.
    using Action = std::function<bool(Args...)>;

    WeightedChoice(const char *category, Random &random, Coverage &coverage)
        : m_category(category),
          m_random(random),
          m_coverage(coverage)
    {
    }

    void add(const char *name, int weight, Action action)
    {
        m_coverage.expect(coverageLabel(name));
        m_choices.push_back({name, weight, std::move(action)});
        m_totalWeight += weight;
    }

    /// Runs one action and returns its name for the trace.
    QString runRandom(Args... arguments)
    {
        int remaining = static_cast<int>(m_random.next64() % static_cast<quint64>(m_totalWeight));
        auto choice = m_choices.cbegin();
        while ((remaining -= choice->weight) >= 0)
            ++choice;
        const QString name = QLatin1String(choice->name);
        if (!choice->action(arguments...))
            return name + QStringLiteral(": skipped");
        m_coverage.count(coverageLabel(choice->name));
        return name;
    }

private:
    struct Choice
    {
        const char *name;
        int weight;
        Action action;
    };

    QString coverageLabel(const char *name) const
    {
        return QStringLiteral("%1: %2").arg(m_category, QLatin1String(name));
    }

    QLatin1String m_category;
    Random &m_random;
    Coverage &m_coverage;
    std::vector<Choice> m_choices;
    int m_totalWeight = 0;
};

} // namespace daybook
