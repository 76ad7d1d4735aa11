#include "app/server/phone/phoneview.h"

#include "app/server/trackers/entrydraft.h"
#include "models/tracker/trackerrecord.h"
#include "models/tracker/trackersettings.h"

namespace daybook::server {

using namespace Qt::StringLiterals;

Decoded<PhoneView> readPhoneView(const DraftContext &context)
{
    const auto trackers = context.records(trackerCollection().name);
    const auto trackerSettings = context.records(trackerSettingCollection().name);
    const auto rules = context.records(recurrenceCollection().name);
    const auto settings = context.records(settingCollection().name);
    if (!trackers || !settings)
        return tooManyTrackersProblem();
    const GrantedTrackers granted(*trackers + trackerSettings.value_or(QList<Record>()) +
                                      rules.value_or(QList<Record>()),
                                  context.grants);
    QList<Tracker> shown = granted.trackers().ordered();
    shown.removeIf([&granted](const Tracker &tracker) {
        return !isAvailableOnPhone(tracker) || !granted.contains(tracker);
    });
    return PhoneView{granted, shown, AccountSettings::from(*settings), trackerSettings && rules};
}

PhoneReading allowedReading(const DraftContext &context)
{
    if (!context.grants || context.grants->contains(figuresGrant))
        return PhoneReading::Figures;
    return context.grants->contains(readGrant) ? PhoneReading::RecentEntries : PhoneReading::None;
}

Decoded<QDate> checkPhoneRead(const DraftContext &context, const QUrlQuery &query, PhoneReading needed)
{
    if (allowedReading(context) < needed)
        return Problem{ProblemCode::Forbidden,
                       u"This phone may not read this data. Add it again, and allow that."_s};
    const QDate day = QDate::fromString(query.queryItemValue(u"date"_s), u"yyyy-MM-dd"_s);
    // Any other date would let a phone read the whole history, day by day.
    constexpr int maxDaysFromUtc = 2;
    const QDate today = EntryTime(OffsetDateTime{context.now}).date();
    if (!day.isValid() || std::abs(today.daysTo(day)) > maxDaysFromUtc)
        return validationFailed({{u"/date"_s, u"must be the current date, such as %1; check the clock"_s.arg(
                                                  today.toString(Qt::ISODate))}});
    return day;
}

} // namespace daybook::server
