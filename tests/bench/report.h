#pragma once

#include "tests/bench/durations.h"

#include <QByteArray>
#include <QElapsedTimer>
#include <QJsonObject>
#include <QList>
#include <QString>

#include <optional>

namespace daybook {

/// One row of the report: a measurement and its baseline from the same run.
struct ReportRow
{
    QString benchmark; ///< The benchmark ID, such as `P1`.
    QString description;
    QString unit; ///< The unit of median, p99 and baseline.
    double median = 0;
    double p99 = 0;
    std::optional<double> baseline = {};
    std::optional<double> goal = {}; ///< The maximum acceptable ratio(). A row without a goal has no verdict.

    double ratio() const { return median / baseline.value(); }
    bool meetsGoal() const { return ratio() <= goal.value(); }
};

/// Returns a row that compares the median of \p measured with \p baseline.
ReportRow comparisonRow(const char *benchmark, const QString &description, const char *unit,
                        const Durations &measured, std::optional<double> baseline,
                        std::optional<double> goal);
/// Returns a row with one value and no baseline.
ReportRow valueRow(const char *benchmark, const QString &description, const char *unit, double value);
/// Returns a row that compares one value with a fixed limit.
ReportRow limitRow(const char *benchmark, const QString &description, const char *unit, double value,
                   double limit);
/// Returns a limitRow() for a duration in milliseconds.
ReportRow latencyRow(const char *benchmark, const char *description, double milliseconds, double limit);

/// Formats \p rows as an aligned text table.
QString toTable(const QList<ReportRow> &rows);
/// Formats \p rows as one JSON object.
QByteArray toJson(const QList<ReportRow> &rows);

/// Formats the result of a single command as one line of JSON, including the peak memory of this process.
QByteArray toJsonLine(qint64 count, double milliseconds, const Durations &durations);

inline double elapsedMs(const QElapsedTimer &timer)
{
    return static_cast<double>(timer.nsecsElapsed()) / 1e6;
}

/// Returns the resident set size of \p process, or 0 if it is unavailable.
double residentMegabytes(qint64 process);

/// Prints to standard output.
void print(const QString &text);

} // namespace daybook
