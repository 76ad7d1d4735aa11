#include "models/subjects/meter/rowfigures.h"

#include "models/statistics/meterseries.h"
#include "models/subjects/meter/registers.h"
#include "models/tracker/calculator.h"
#include "models/tracker/valuetext.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Provides the translation context.
struct RowFigureText
{
    Q_DECLARE_TR_FUNCTIONS(RowFigureText)
};

/// No field has this key, because the random part of a key is longer.
QString consumptionKeyOf(const TrackerField &meter) { return meter.key + randomKeySeparator + u"used"_s; }

} // namespace

QList<TrackerField> rowFigureFields(const Tracker &tracker)
{
    QList<TrackerField> meters = tracker.visibleFields();
    meters.removeIf([&tracker](const TrackerField &field) {
        return tracker.aggregationOf(field) != TrackerKind::Meter || field.key == Calculator::odometerKey;
    });
    const QList<TrackerField> fedIn = registersOf(tracker, RegisterRole::FedIn);
    const bool hasOneUse = meters.size() == fedIn.size() + 1;
    QList<TrackerField> columns;
    for (const TrackerField &meter : std::as_const(meters)) {
        //: The column for the rise of a meter, whose name is %1
        QString name = RowFigureText::tr("%1 since last").arg(tracker.uniqueNameOf(meter));
        if (fedIn == QList{meter})
            name = RowFigureText::tr("Fed in");
        else if (hasOneUse && !fedIn.contains(meter))
            name = RowFigureText::tr("Used");
        else if (registersOf(tracker, RegisterRole::Used).contains(meter))
            name = RowFigureText::tr("%1 used").arg(tracker.uniqueNameOf(meter));
        columns.append({consumptionKeyOf(meter), name, meter.unit, meter.decimals, meter.type});
    }
    for (const CalculatedField &field : tracker.shownCalculatedFields()) {
        if (Calculator(tracker, field.key).usesOdometer())
            columns += field.toField();
    }
    return columns;
}

Result<ReadingFigures> rowConsumptions(ReadingSource &source, const TrackerView &view,
                                       const Calendar &calendar, const DateRange &days)
{
    MeterSeries series(view, calendar, days);
    TRY(series.read(source, days));
    ReadingFigures figures;
    for (size_t field = 0; field < series.scales().size(); ++field)
        figures.insert(consumptionKeyOf(series.scales()[field].field()), series.increases(field, days));
    return figures;
}

QString rowFigureText(const RowFigures &figures, const TrackerField &field, const RecordId &id,
                      const QLocale &locale)
{
    const QHash<RecordId, qint64> column = figures.value(field.key);
    const auto steps = column.constFind(id);
    return steps == column.cend() ? QString() : formatGrouped(field, fromSteps(field, *steps), locale);
}

} // namespace daybook
