#include "models/subjects/sleep/clockchange.h"

#include "models/subjects/subject.h"
#include "models/tracker/valuetext.h"

#include <DaybookSync/Clock>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace daybook {

namespace {

/// Returns the offset of the local clock at \p timeOfDay on \p date. A skipped time has the earlier offset.
std::chrono::minutes localOffsetAt(QDate date, std::chrono::minutes timeOfDay)
{
    for (const auto before : {0h, 1h, 2h}) {
        const QDateTime clock =
            QDateTime(date, QTime(0, 0), utcZone).addSecs(std::chrono::seconds(timeOfDay - before).count());
        if (const QList<OffsetDateTime> times = resolveLocalTime(clock); !times.isEmpty())
            return times.first().utcOffset;
    }
    return {};
}

std::chrono::minutes elapsedTimeOf(const TimeSpan &span, const EntryTime &recordedAt, bool isSleep)
{
    const auto &time = recordedAt.time();
    const bool isOtherZone = time && withLocalOffset(time->instant).utcOffset != time->utcOffset;
    // Without AM and PM, only a long sleep is known to be at night.
    if (isOtherZone || (span.isHalfDay && !(isSleep && span.length >= 4h)))
        return span.length;
    std::chrono::minutes start = span.start;
    if (span.isHalfDay)
        start = (start + 6h) % 12h + 18h; // From 6 PM to 6 AM.
    start %= 24h;
    const bool isDatedByStart =
        time && time->wallClock().time().msecsSinceStartOfDay() == Milliseconds(start).count();
    if (start + span.length > 24h && !isDatedByStart)
        start -= 24h;
    const QDate date = recordedAt.date();
    const auto elapsed =
        span.length - (localOffsetAt(date, start + span.length) - localOffsetAt(date, start));
    return elapsed > 0min ? elapsed : span.length;
}

} // namespace

void applyClockChange(const Tracker &tracker, const QList<TrackerField> &fields, const QString &text,
                      const QLocale &locale, EntryFields &entry)
{
    const QStringList texts = splitValues(text, fields);
    for (qsizetype index = 0; index < fields.size(); ++index) {
        const auto span =
            fields[index].isDuration() ? parseTimeSpan(texts.value(index).trimmed(), locale) : std::nullopt;
        if (!span)
            continue;
        const Milliseconds elapsed =
            elapsedTimeOf(*span, entry.recordedAt, traitsOf(tracker).importRules.isDatedByEnd);
        if (elapsed != span->length)
            entry.setValue(fields[index].key, Quantity(*Decimal::fromThousandths(elapsed.count()), u"s"_s));
    }
}

QString describeInputAt(const Tracker &tracker, const TrackerField &field, const QString &text,
                        const QLocale &locale, const EntryTime &recordedAt)
{
    const QString description = describeInput(field, text, locale);
    EntryFields entry{.recordedAt = recordedAt};
    if (!description.isEmpty())
        applyClockChange(tracker, {field}, text, locale, entry);
    const auto elapsed = entry.value(field.key);
    return elapsed ? spellDuration(Rational(elapsed->number), locale) : description;
}

} // namespace daybook
