#include "tests/bench/report.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTextStream>

#include <algorithm>
#include <array>

namespace daybook {

namespace {

QString formatNumber(double value) { return QString::number(value, 'f', 2); }

double rounded(double value) { return formatNumber(value).toDouble(); }

/// Returns the peak resident set size of this process in bytes, or 0 if it is unavailable.
qint64 peakMemoryBytes()
{
    QFile status(QStringLiteral("/proc/self/status"));
    if (!status.open(QIODevice::ReadOnly))
        return 0;
    for (const QByteArray &line : status.readAll().split('\n'))
        if (line.startsWith("VmHWM:"))
            return line.mid(6).chopped(2).trimmed().toLongLong() * 1024;
    return 0;
}

QJsonObject toObject(const ReportRow &row)
{
    QJsonObject object{{QStringLiteral("measure"), row.benchmark},
                       {QStringLiteral("work"), row.description},
                       {QStringLiteral("unit"), row.unit},
                       {QStringLiteral("median"), rounded(row.median)},
                       {QStringLiteral("p99"), rounded(row.p99)}};
    if (row.baseline) {
        object.insert(u"baseline", rounded(*row.baseline));
        object.insert(u"ratio", rounded(row.ratio()));
    }
    if (row.goal) {
        object.insert(u"goal", *row.goal);
        object.insert(u"met", row.meetsGoal());
    }
    return object;
}

} // namespace

ReportRow comparisonRow(const char *benchmark, const QString &description, const char *unit,
                        const Durations &measured, std::optional<double> baseline, std::optional<double> goal)
{
    return {QLatin1StringView(benchmark),
            description,
            QLatin1StringView(unit),
            measured.median(),
            measured.percentile(99),
            baseline,
            goal};
}

ReportRow valueRow(const char *benchmark, const QString &description, const char *unit, double value)
{
    return {QLatin1StringView(benchmark), description, QLatin1StringView(unit), value, value};
}

ReportRow limitRow(const char *benchmark, const QString &description, const char *unit, double value,
                   double limit)
{
    return {QLatin1StringView(benchmark), description, QLatin1StringView(unit), value, value, limit, 1};
}

ReportRow latencyRow(const char *benchmark, const char *description, double milliseconds, double limit)
{
    return limitRow(benchmark, QLatin1StringView(description), "ms", milliseconds, limit);
}

QString toTable(const QList<ReportRow> &rows)
{
    constexpr int columns = 8;
    using Line = std::array<QString, columns>;
    QList<Line> lines{{QStringLiteral("#"), QStringLiteral("work"), QStringLiteral("median"),
                       QStringLiteral("p99"), QStringLiteral("baseline"), QStringLiteral("ratio"),
                       QStringLiteral("goal"), QString()}};
    for (const ReportRow &row : rows) {
        const QString unit = QLatin1Char(' ') + row.unit;
        Line line{row.benchmark, row.description, formatNumber(row.median) + unit,
                  formatNumber(row.p99) + unit};
        if (row.baseline) {
            line[4] = formatNumber(*row.baseline) + unit;
            line[5] = formatNumber(row.ratio());
        }
        if (row.goal) {
            line[6] = formatNumber(*row.goal);
            line[7] = row.meetsGoal() ? QStringLiteral("met") : QStringLiteral("missed");
        }
        lines.append(line);
    }
    std::array<qsizetype, columns> widths{};
    for (const Line &line : lines)
        for (size_t column = 0; column < line.size(); ++column)
            widths.at(column) = std::max(widths.at(column), line.at(column).size());
    QString text;
    for (const Line &line : lines) {
        QString lineText;
        for (size_t column = 0; column < line.size(); ++column) {
            const auto width = static_cast<int>(widths.at(column));
            const bool isText = column < 2 || column + 1 == line.size();
            lineText += isText ? line.at(column).leftJustified(width) : line.at(column).rightJustified(width);
            lineText += QLatin1String("  ");
        }
        text += lineText.trimmed() + QLatin1Char('\n');
    }
    return text;
}

QByteArray toJson(const QList<ReportRow> &rows)
{
    QJsonArray array;
    for (const ReportRow &row : rows)
        array.append(toObject(row));
    return QJsonDocument(QJsonObject{{QStringLiteral("rows"), array}}).toJson();
}

QByteArray toJsonLine(qint64 count, double milliseconds, const Durations &durations)
{
    const QJsonObject line{{QStringLiteral("count"), count},
                           {QStringLiteral("milliseconds"), rounded(milliseconds)},
                           {QStringLiteral("p50"), rounded(durations.percentile(50))},
                           {QStringLiteral("p95"), rounded(durations.percentile(95))},
                           {QStringLiteral("p99"), rounded(durations.percentile(99))},
                           {QStringLiteral("peakMemoryBytes"), peakMemoryBytes()}};
    return QJsonDocument(line).toJson(QJsonDocument::Compact) + '\n';
}

double residentMegabytes(qint64 process)
{
    QFile file(QStringLiteral("/proc/%1/statm").arg(process));
    if (!file.open(QIODevice::ReadOnly))
        return 0;
    constexpr double pagesPerMegabyte = 1e6 / 4096;
    return file.readAll().split(' ').value(1).toDouble() / pagesPerMegabyte;
}

void print(const QString &text) { QTextStream(stdout) << text << Qt::flush; }

} // namespace daybook
