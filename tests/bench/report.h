#pragma once

#include "tests/bench/durations.h"

#include <QByteArray>
#include <QElapsedTimer>
#include <QJsonObject>
#include <QList>
#include <QString>

namespace daybook {

/// One line of the table: a measure against its baseline in the same run.
struct ReportRow
{
    QString benchmark; ///< `P1`
    QString description;
    QString unit; ///< of median, p99 and baseline
    double median = 0;
    double p99 = 0;
    double baseline = 0;
    double goal = 0; ///< the ratio must not exceed it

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

/// For people; widths fit the contents.
QString toTable(const QList<ReportRow> &rows);
/// One object with all rows.
QByteArray toJson(const QList<ReportRow> &rows);

/// The one line of a single measure: count, milliseconds, p50, p95, p99 and this process's peak memory.
QByteArray toJsonLine(qint64 count, double milliseconds, const Durations &durations);

inline double elapsedMs(const QElapsedTimer &timer)
{
    return static_cast<double>(timer.nsecsElapsed()) / 1e6;
}

/// Prints to standard output.
void print(const QString &text);

} // namespace daybook
