#include "app/cli/suggestion.h"

#include "sync/internal/textsearch.h"

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Returns the number of insertions, deletions, replacements and swaps of neighbors that turn \p a into \p b.
qsizetype editDistance(const QString &a, const QString &b)
{
    QList<QList<qsizetype>> costs(a.size() + 1, QList<qsizetype>(b.size() + 1));
    for (qsizetype i = 0; i <= a.size(); ++i) {
        for (qsizetype j = 0; j <= b.size(); ++j) {
            qsizetype cost = i + j;
            if (i > 0 && j > 0)
                cost = std::min({costs[i - 1][j] + 1, costs[i][j - 1] + 1,
                                 costs[i - 1][j - 1] + int(a[i - 1] != b[j - 1])});
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                cost = std::min(cost, costs[i - 2][j - 2] + 1);
            costs[i][j] = cost;
        }
    }
    return costs.last().last();
}

} // namespace

QString suggestion(const QString &typed, const QStringList &names)
{
    constexpr qsizetype maxComparedLength = 200; // The cost of the comparison is quadratic.
    const QString folded = foldText(typed.left(maxComparedLength));
    QStringList nearest;
    // More differences are another word. The dashes of an option do not count.
    qsizetype limit = (folded.size() - folded.count(u'-')) / 3;
    for (const QString &name : names) {
        const QString known = foldText(name);
        const bool isPart = folded != known && known.contains(folded);
        const qsizetype distance = isPart ? 1 : editDistance(folded, known);
        if (distance > limit)
            continue;
        if (distance < std::exchange(limit, distance))
            nearest.clear();
        nearest += name;
    }
    nearest.removeDuplicates();
    return nearest.isEmpty() ? QString() : u" Did you mean '%1'?"_s.arg(nearest.join("' or '"_L1));
}

} // namespace daybook
