#include "models/tracker/unusualvalue.h"

#include "models/calendar/datetimeformat.h"
#include "models/tracker/valuetext.h"

#include <QCoreApplication>

namespace daybook {

namespace {

/// Provides the translation context.
struct Plausibility
{
    Q_DECLARE_TR_FUNCTIONS(Plausibility)
};

} // namespace

QString UnusualValue::question(const QLocale &locale) const
{
    QString text;
    switch (reason) {
    case Reason::BelowPreviousReading:
        if (isOldMeter)
            text = Plausibility::tr("%1 is below the previous reading, %2. Is it correct?");
        else
            text = Plausibility::tr("%1 is below the previous reading, %2. Was the meter replaced?");
        break;
    case Reason::AboveNextReading:
        text = Plausibility::tr("%1 is above the next reading, %2. Is it correct?");
        break;
    case Reason::FarFromPreviousValues:
        text = Plausibility::tr("%1 is far from the previous value, %2. Is it correct?");
        break;
    case Reason::HighConsumption:
        text = Plausibility::tr(
            "%1 means far more consumption than usual since the previous reading, %2. Is it correct?");
        break;
    case Reason::Swapped:
        text = Plausibility::tr("The first value, %1, is below the second, %2. Are they in the right order?");
        break;
    case Reason::Implausible:
        return Plausibility::tr("%1 is an unlikely value. Is it correct?")
            .arg(formatQuantity(field, value, locale));
    case Reason::TransferWithAmount:
        return Plausibility::tr(
                   "Another device has added %1 to this transfer, so it counts now. Is that correct?")
            .arg(formatQuantity(field, value, locale));
    case Reason::TransferSide:
        return Plausibility::tr("This may be a transfer, with the %1 of %2 as its other side. Does it count?")
            .arg(formatQuantity(field, value, locale),
                 locale.toString(adjacentTime.date(), QLocale::ShortFormat));
    case Reason::UnusualPortion:
        text = Plausibility::tr("%1 is not the usual dose, %2. Is it correct?");
        break;
    case Reason::SamePortion:
        return Plausibility::tr("This dose is already recorded (%1). Did you take another one?")
            .arg(dateTimeText(adjacentTime, locale));
    case Reason::SamePayment:
        return Plausibility::tr("A payment of %1 is already recorded for %2. Is this another one?")
            .arg(formatQuantity(field, adjacentValue, locale),
                 locale.toString(adjacentTime.date(), QLocale::ShortFormat));
    case Reason::SameFillUp:
        return Plausibility::tr("A fill-up of %1 is already recorded for %2, so this one does not count. Is "
                                "it another purchase?")
            .arg(formatQuantity(field, adjacentValue, locale),
                 locale.toString(adjacentTime.date(), QLocale::ShortFormat));
    case Reason::SameOccurrence:
        return Plausibility::tr("This recurring entry is already recorded for %1. Is this another one?")
            .arg(locale.toString(adjacentTime.date(), QLocale::ShortFormat));
    case Reason::DeletedPayment:
        return Plausibility::tr("Another entry for this payment has been deleted. Does the payment count?");
    case Reason::ImportedCopy:
        return Plausibility::tr("This imported entry equals another one. Do both count?");
    case Reason::InFuture:
        return Plausibility::tr("The date is more than a month in the future. Is it correct?");
    case Reason::InDistantPast:
        return Plausibility::tr("The date is more than a century ago. Is it correct?");
    }
    return text.arg(formatQuantity(field, value, locale), formatQuantity(field, adjacentValue, locale));
}

} // namespace daybook
