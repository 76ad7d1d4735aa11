#include "models/subjects/medication/dosechanges.h"

#include "models/subjects/medication/doseschedule.h"
#include "models/subjects/medication/dosetext.h"
#include "models/tracker/valuetext.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Provides the translation context.
struct DoseChanges
{
    Q_DECLARE_TR_FUNCTIONS(DoseChanges)
};

QString scheduleChangeText(const DoseSchedule *before, const DoseSchedule &after, const TrackerField &field,
                           const QLocale &locale)
{
    const QString text = doseScheduleText(after, field, locale);
    if (!before)
        //: %1 is a schedule, such as "50 mg at 08:00 · Every day".
        return DoseChanges::tr("first schedule, %1").arg(text);
    if (after.isPaused())
        return text;
    DoseSchedule withNewDose = *before;
    withNewDose.dose = after.dose;
    if (withNewDose.repeats(after) && before->dose && after.dose)
        return u"%1 → %2"_s.arg(formatQuantity(field, *before->dose, locale),
                                formatQuantity(field, *after.dose, locale));
    return u"%1 → %2"_s.arg(doseScheduleText(*before, field, locale), text);
}

} // namespace

QList<DoseChange> doseChangesOf(const QList<TrackerStatistics> &drugs, const DateRange &days,
                                const QLocale &locale)
{
    QMap<QDate, QStringList> texts;
    for (const TrackerStatistics &drug : drugs) {
        const TrackerField field = drug.tracker.visibleFields().constFirst();
        const QList<DoseSchedule> schedules = doseSchedulesOf(drug.tracker, drug.today);
        for (const DoseSchedule &schedule : schedules) {
            const DoseSchedule *before = settingOn(schedules, schedule.from.addDays(-1));
            if (!days.contains(schedule.from) || (!before && schedule.from == days.from))
                continue;
            texts[schedule.from] += DoseChanges::tr("%1: %2").arg(
                drug.tracker.title(), scheduleChangeText(before, schedule, field, locale));
        }
    }
    QList<DoseChange> changes;
    for (const auto &[day, dayTexts] : texts.asKeyValueRange())
        changes.append({.number = int(changes.size()) + 1, .day = day, .texts = dayTexts});
    return changes;
}

} // namespace daybook
