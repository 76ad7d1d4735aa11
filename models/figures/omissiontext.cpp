#include "models/figures/omissiontext.h"

#include "models/figures/figuretext.h"
#include "models/tracker/calculator.h"

namespace daybook {

QString omissionText(const Tracker &tracker, const Omission &omission, const QLocale &locale)
{
    const CalculatedField *calculated = tracker.calculatedField(omission.fieldKey);
    if (calculated && omission.kind == Omission::Kind::Incomplete)
        return FigureText::tr(
                   "The total of “%1” leaves out %Ln entry(s) for which the formula has no result.", nullptr,
                   pluralCount(omission.count))
            .arg(calculated->name);
    if (calculated)
        return FigureText::tr("“%1” cannot be calculated. %2")
            .arg(calculated->name, Calculator(tracker, calculated->key).problem());
    const TrackerField *field = tracker.field(omission.fieldKey);
    const QString name = field ? tracker.uniqueNameOf(*field) : omission.fieldKey;
    const bool hasUnit = !omission.unit.isEmpty();
    const QString unit = hasUnit ? unitSymbol(omission.unit, locale) : FigureText::tr("no unit");
    const int count = pluralCount(omission.count);
    QString text;
    switch (omission.kind) {
    case Omission::Kind::Values:
    case Omission::Kind::Formula:
    case Omission::Kind::Incomplete:
        text =
            FigureText::tr("The figures leave out %Ln value(s) of “%1” whose unit cannot be converted (%2).",
                           nullptr, count);
        break;
    case Omission::Kind::Impossible:
        return FigureText::tr(
                   "The figures leave out %Ln impossible value(s) of “%1”. A value counts after you "
                   "correct or confirm it.",
                   nullptr, count)
            .arg(name);
    case Omission::Kind::Repeated:
        return FigureText::tr("The figures leave out %Ln repeated entry(s).", nullptr, count);
    case Omission::Kind::Price:
        text = FigureText::tr("The cost leaves out %Ln price(s) of “%1” whose unit cannot be converted (%2).",
                              nullptr, count);
        break;
    case Omission::Kind::Currency:
        text = FigureText::tr("The cost leaves out %Ln price(s) of “%1” in another currency (%2).", nullptr,
                              count);
        break;
    case Omission::Kind::Income:
        text = FigureText::tr("The balance leaves out %Ln value(s) of “%1” in another currency (%2).",
                              nullptr, count);
        break;
    case Omission::Kind::Target:
        text = FigureText::tr(
            "A limit or goal of “%1” has no effect, because its unit cannot be converted (%2).");
        break;
    }
    return text.arg(name, unit);
}

} // namespace daybook
