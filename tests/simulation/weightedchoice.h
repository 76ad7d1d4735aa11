#pragma once

#include "sync/core/random.h"
#include "tests/simulation/coverage.h"

#include <functional>
#include <vector>

namespace daybook {

/// What may happen next, each thing as often as its weight says.
template<typename... Where>
class Lot
{
public:
    /// False where there was nothing to do.
    using Act = std::function<bool(Where...)>;

    Lot(const char *kind, Random &random, Coverage &coverage)
        : m_kind(kind),
          m_random(random),
          m_coverage(coverage)
    {
    }

    void add(const char *name, int weight, Act act)
    {
        m_coverage.expect(labelOf(name));
        m_chances.push_back({name, weight, std::move(act)});
        m_weight += weight;
    }

    /// Lets one of them happen and says which.
    QString draw(Where... where)
    {
        int left = static_cast<int>(m_random.bits() % static_cast<quint64>(m_weight));
        auto chance = m_chances.cbegin();
        while ((left -= chance->weight) >= 0)
            ++chance;
        const QString name = QLatin1String(chance->name);
        if (!chance->act(where...))
            return name + QStringLiteral(": nothing to do");
        m_coverage.count(labelOf(chance->name));
        return name;
    }

private:
    struct Chance
    {
        const char *name;
        int weight;
        Act act;
    };

    QString labelOf(const char *name) const
    {
        return QStringLiteral("%1: %2").arg(m_kind, QLatin1String(name));
    }

    QLatin1String m_kind;
    Random &m_random;
    Coverage &m_coverage;
    std::vector<Chance> m_chances;
    int m_weight = 0;
};

} // namespace daybook
