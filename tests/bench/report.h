#pragma once

#include "tests/bench/durations.h"

#include <QByteArray>
#include <QElapsedTimer>
#include <QJsonObject>
#include <QList>
#include <QString>

namespace daybook {

/// One row of the report: a measurement and its baseline from the same run.
struct ReportRow
{
    QString benchmark; ///< The benchmark ID, such as `P1`.
    QString description;
    QString unit; ///< The unit of median, p99 and baseline.
    double median = 0;
    double p99 = 0;
    double baseline = 0;
    double goal = 0; ///< The maximum acceptable ratio().

    double ratio() const { return baseline > 0 ? median / baseline : 0; }
    bool meetsGoal() const { return ratio() <= goal; }
};

/// Returns a row that compares one duration with a fixed limit, both in milliseconds.
inline ReportRow latencyRow(const char *benchmark, const char *description, double milliseconds, double limit)
{
    return {QString::fromLatin1(benchmark),
            QString::fromLatin1(description),
            QStringLiteral("ms"),
            milliseconds,
            milliseconds,
            limit,
            1};
}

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

/// Prints to standard output.
void print(const QString &text);

} // namespace daybook
