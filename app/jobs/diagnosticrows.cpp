#include "app/jobs/diagnosticrows.h"

#include "sync/queue/queuemetrics.h"
#include "ui/details/attempttext.h"
#include "ui/presentation/errortext.h"
#include "ui/presentation/timetext.h"

#include <QCoreApplication>
#include <QLocale>

namespace daybook {

namespace {

/// The translation context of this file.
struct Figures
{
    Q_DECLARE_TR_FUNCTIONS(Figures)
};

/// Figures of one group, in their order.
class Group
{
public:
    Group(QString group, QList<DiagnosticFigure> &to) : m_group(std::move(group)), m_to(to) {}

    void add(const QString &words, const QString &value, const QString &name)
    {
        m_to.append({m_group, words, value, name});
    }
    void add(const QString &words, qint64 number, const QString &name)
    {
        add(words, QLocale().toString(number), name);
    }

private:
    QString m_group;
    QList<DiagnosticFigure> &m_to;
};

/// As it stands at the beginning of a line.
QString capitalised(QString words)
{
    if (!words.isEmpty())
        words[0] = words[0].toUpper();
    return words;
}

QString labelled(const char *family, const char *label, const QString &value)
{
    return QStringLiteral("%1{%2=\"%3\"}").arg(QLatin1StringView(family), QLatin1StringView(label), value);
}

QString clockWords(std::optional<Milliseconds> difference)
{
    if (!difference)
        return {};
    const QString length = durationText(difference->count() < 0 ? -*difference : *difference);
    return difference->count() < 0 ? Figures::tr("%1 behind").arg(length)
                                   : Figures::tr("%1 ahead").arg(length);
}

} // namespace

QList<DiagnosticFigure> diagnosticFigures(const QueueMetrics &metrics,
                                          std::optional<Milliseconds> clockDifference, Instant now)
{
    QList<DiagnosticFigure> figures;
    Group queue(Figures::tr("Queue"), figures);
    for (const OperationState state : allOperationStates)
        queue.add(capitalised(stateWords(state)), metrics.operations.value(state),
                  labelled("offline_queue_depth", "state", name(state)));
    queue.add(Figures::tr("Oldest that still has to be sent"),
              metrics.oldestWaitingAt ? durationText(now - *metrics.oldestWaitingAt) : Figures::tr("none"),
              QStringLiteral("offline_queue_oldest_age_seconds"));

    Group tries(Figures::tr("Tries"), figures);
    for (auto it = metrics.attempts.begin(); it != metrics.attempts.end(); ++it) {
        Attempt ended;
        ended.result = it.key();
        tries.add(resultWords(ended), it.value(),
                  labelled("offline_attempts_total", "result", name(it.key())));
    }
    tries.add(Figures::tr("Answered with a stored reply"), metrics.replays,
              QStringLiteral("offline_replays_total"));
    tries.add(Figures::tr("Taken over after a lease ran out"), metrics.leaseRecoveries,
              QStringLiteral("offline_lease_recoveries_total"));

    Group refusals(Figures::tr("Refused for good"), figures);
    for (auto it = metrics.permanentFailures.begin(); it != metrics.permanentFailures.end(); ++it)
        refusals.add(capitalised(problemText(it.key()).what), it.value(),
                     labelled("offline_permanent_failures_total", "code", it.key()));

    Group computer(Figures::tr("This computer"), figures);
    computer.add(Figures::tr("Size of the data file"), QLocale().formattedDataSize(metrics.databaseBytes),
                 QStringLiteral("offline_database_bytes"));
    computer.add(Figures::tr("Clock of the server"), clockWords(clockDifference),
                 QStringLiteral("offline_clock_difference_seconds"));
    return figures;
}

} // namespace daybook
