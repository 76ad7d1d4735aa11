#pragma once

#include "sync/core/result.h"

#include <QList>
#include <QString>

#include <array>

namespace daybook {

class Connection;
struct Schema;

/// Describes a row that violates an invariant.
struct Violation
{
    int invariant = 0; ///< 1 to 9 as listed in queue.md; 0 for SQLite's own checks
    QString detail;    ///< contains ids and counts, but no user data

    bool operator==(const Violation &) const = default;
};

constexpr int maxViolationsPerInvariant = 100;

/// The result of checkIntegrity().
struct IntegrityReport
{
    qint64 records = 0;
    qint64 operations = 0;
    qint64 attempts = 0;
    std::array<qint64, 10> violationCounts{}; ///< per invariant, including unlisted violations
    QList<Violation> violations;              ///< at most maxViolationsPerInvariant per invariant

    void add(int invariant, const QString &detail);
    bool isClean() const { return violations.isEmpty(); }
};

/// Checks the invariants listed in queue.md for all accounts, in one read transaction.
///
/// The check reads the whole database, which takes seconds for a million records. It stops early if SQLite's
/// own integrity check fails.
///
/// Invariants 3, 4 and 9 describe behavior over time, so only their consequences for a snapshot are checked.
Result<IntegrityReport> checkIntegrity(Connection &connection, const Schema &schema);

} // namespace daybook
