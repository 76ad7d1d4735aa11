#pragma once

#include <DaybookSync/Global>

#include <QList>
#include <QString>

#include <array>

namespace daybook {

/// Describes a row that violates an invariant.
struct Violation
{
    int invariant = 0; ///< 1 to 9 as listed in queue.md; 0 for SQLite's own checks
    QString detail;    ///< contains ids and counts, but no user data

    bool operator==(const Violation &) const = default;
};

constexpr int maxViolationsPerInvariant = 100;

/// The result of checkIntegrity().
struct DAYBOOKSYNC_EXPORT IntegrityReport
{
    qint64 records = 0;
    qint64 operations = 0;
    qint64 attempts = 0;
    std::array<qint64, 10> violationCounts{}; ///< per invariant, including unlisted violations
    QList<Violation> violations;              ///< at most maxViolationsPerInvariant per invariant

    void add(int invariant, const QString &detail);
    bool isClean() const { return violations.isEmpty(); }
};

} // namespace daybook
