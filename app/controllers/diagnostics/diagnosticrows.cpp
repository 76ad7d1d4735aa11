#include "app/controllers/diagnostics/diagnosticrows.h"

#include "sync/internal/problemtext.h"
#include "sync/internal/texts/attempttext.h"
#include "sync/internal/texts/timetext.h"

#include <DaybookSync/Operation>
#include <DaybookSync/Record>

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

namespace daybook {

using namespace Qt::StringLiterals;

namespace {

/// Provides the translation context.
struct DiagnosticRows
{
    Q_DECLARE_TR_FUNCTIONS(DiagnosticRows)
};

QString capitalized(QString text)
{
    if (!text.isEmpty())
        text[0] = text[0].toUpper();
    return text;
}

QString clockOffsetText(std::optional<Milliseconds> difference)
{
    if (!difference)
        return {};
    if (difference->count() < 0)
        return DiagnosticRows::tr("%1 behind").arg(durationText(-*difference));
    return DiagnosticRows::tr("%1 ahead").arg(durationText(*difference));
}

QString metricGroupText(Metric::Id id)
{
    using enum Metric::Id;
    switch (id) {
    case QueueDepth:
    case OldestAge: return DiagnosticRows::tr("Queue");
    case Attempts:
    case Replays:
    case LeaseRecoveries: return DiagnosticRows::tr("Attempts");
    case PermanentFailures: return DiagnosticRows::tr("Rejected Operations");
    case DatabaseSize:
    case ClockOffset: return DiagnosticRows::tr("This Device");
    }
    return {};
}

QString sampleTitle(Metric::Id id, const Metric::Sample &sample)
{
    using enum Metric::Id;
    switch (id) {
    case QueueDepth: return capitalized(operationStateText(std::get<OperationState>(sample.subject)));
    case OldestAge: return DiagnosticRows::tr("Age of oldest pending operation");
    case Attempts: {
        Attempt attempt;
        attempt.result = std::get<AttemptResult>(sample.subject);
        return attemptResultText(attempt);
    }
    case Replays: return DiagnosticRows::tr("Replayed responses");
    case LeaseRecoveries: return DiagnosticRows::tr("Expired leases reclaimed");
    case PermanentFailures: return capitalized(problemText(sample.labelValue()).reason);
    case DatabaseSize: return DiagnosticRows::tr("Database size");
    case ClockOffset: return DiagnosticRows::tr("Server clock");
    }
    return {};
}

QString sampleValueText(Metric::Id id, const Metric::Sample &sample, Instant now)
{
    if (const auto *start = std::get_if<Metric::AgeStart>(&sample.value))
        return start->has_value() ? durationText(now - start->value()) : DiagnosticRows::tr("None");
    if (const auto *offset = std::get_if<Metric::Offset>(&sample.value))
        return clockOffsetText(*offset);
    const qint64 number = std::get<qint64>(sample.value);
    return id == Metric::Id::DatabaseSize ? QLocale().formattedDataSize(number) : QLocale().toString(number);
}

} // namespace

QList<DiagnosticMetric> diagnosticRows(QList<Metric> metrics, Instant now)
{
    std::ranges::sort(metrics, {}, &Metric::id);
    QList<DiagnosticMetric> rows;
    for (const Metric &metric : std::as_const(metrics)) {
        for (const Metric::Sample &sample : metric.samples)
            rows.append({metricGroupText(metric.id), sampleTitle(metric.id, sample),
                         sampleValueText(metric.id, sample, now), metric.sampleName(sample.labelValue())});
    }
    return rows;
}

QList<DiagnosticMetric> invalidRecordRows(const QList<InvalidRecord> &records)
{
    constexpr qsizetype maxListedRecords = 20;
    if (records.isEmpty())
        return {};
    const QString group = DiagnosticRows::tr("Invalid Records on the Server");
    QList<DiagnosticMetric> rows;
    rows.append({group, DiagnosticRows::tr("Total"), QLocale().toString(records.size()), {}});
    for (const InvalidRecord &record : records.mid(0, maxListedRecords))
        rows.append({group, capitalized(record.detail), record.collection, record.id.toString()});
    return rows;
}

} // namespace daybook
