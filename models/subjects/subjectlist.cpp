#include "models/subjects/subject.h"
#include "models/tracker/calculator.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// The first visible field of a tracker, from which its subject is inferred.
struct Lead
{
    const Tracker &tracker;
    const TrackerField &field;
    TrackerKind kind;
};

bool isAny(const Lead &) { return true; }
bool isAmount(const Lead &lead) { return lead.kind == TrackerKind::Amount; }
bool isRating(const Lead &lead)
{
    return lead.kind == TrackerKind::Measurement && lead.field.type == FieldType::Rating;
}
bool isMeasured(const Lead &lead) { return lead.kind == TrackerKind::Measurement && !isRating(lead); }
bool isMass(const Lead &lead) { return isMeasured(lead) && dimensionOf(lead.field.unit) == Dimension::Mass; }
bool isDailyDuration(const Lead &lead)
{
    return lead.kind == TrackerKind::DailyTotal && lead.field.isDuration();
}

bool isPressurePair(const Lead &lead)
{
    if (!isMeasured(lead) || lead.field.unit != u"mmHg")
        return false;
    const QList<TrackerField> fields = lead.tracker.visibleFields();
    return fields.size() > 1 && fields[1].unit == lead.field.unit;
}

/// Other substances have the same units, but cannot be converted.
bool isGlucose(const Lead &lead)
{
    return isMeasured(lead) && lead.field.accepts(u"mg/dL"_s) && lead.field.accepts(u"mmol/L"_s);
}

/// Accepts a check mark, and an amount that has a default value, and a goal or a limit of 0.
bool isHabit(const Lead &lead)
{
    const auto &[tracker, field, kind] = lead;
    const bool hasDefault = tracker.defaultValue && field.key == tracker.fields.first().key;
    return isAmount(lead) &&
           (field.type == FieldType::CheckMark ||
            (hasDefault && (field.hasPositiveMinimum() || field.upperLimit() == Rational())));
}

bool isSpending(const Lead &lead) { return isAmount(lead) && lead.tracker.spendingField() == &lead.field; }

bool isOdometer(const Lead &lead)
{
    const TrackerField *fuel = lead.tracker.field(Calculator::fuelKey);
    return lead.kind == TrackerKind::Meter && lead.field.key == Calculator::odometerKey && fuel &&
           !fuel->isHidden;
}

bool isUtility(const Lead &lead)
{
    return (lead.kind == TrackerKind::Meter && !isOdometer(lead)) || isConsumption(lead.tracker, lead.field);
}

bool isEnergy(const Lead &lead)
{
    return isUtility(lead) && dimensionOf(lead.field.unit) == Dimension::Energy;
}

struct Listing
{
    enum Inference { ByFields, IfDeclared };

    std::unique_ptr<Subject> subject;
    Inference inference;
    bool (*fits)(const Lead &lead);
};

} // namespace

// Declares and calls the function of a subject's folder, so that this file includes none of those folders.
#define DAYBOOK_SUBJECT(create)                                                                              \
    [] {                                                                                                     \
        extern std::unique_ptr<Subject> create();                                                            \
        return create();                                                                                     \
    }()

/// Lists the subjects in the order of their templates. A tracker has the subject that it declares if that is
/// inferred IfDeclared and fits. Otherwise, it has the first one that fits ByFields.
static const auto &subjectListings()
{
    using enum Listing::Inference;
    static const auto listings = std::to_array<Listing>({
        {DAYBOOK_SUBJECT(createWeight), ByFields, isMass},
        {DAYBOOK_SUBJECT(createBloodPressure), ByFields, isPressurePair},
        {DAYBOOK_SUBJECT(createGlucose), ByFields, isGlucose},
        {DAYBOOK_SUBJECT(createSleep), IfDeclared, isDailyDuration},
        {DAYBOOK_SUBJECT(createMedication), IfDeclared, isAmount},
        {DAYBOOK_SUBJECT(createHabit), ByFields, isHabit},
        {DAYBOOK_SUBJECT(createMood), ByFields, isRating},
        {DAYBOOK_SUBJECT(createJournal), IfDeclared, isAny},
        {DAYBOOK_SUBJECT(createMoney), ByFields, isSpending},
        {DAYBOOK_SUBJECT(createElectricity), ByFields, isEnergy},
        {DAYBOOK_SUBJECT(createGas), IfDeclared, isUtility},
        {DAYBOOK_SUBJECT(createWater), IfDeclared, isUtility},
        {DAYBOOK_SUBJECT(createMeter), ByFields, isUtility},
        {DAYBOOK_SUBJECT(createCar), ByFields, isOdometer},
        {DAYBOOK_SUBJECT(createOther), ByFields, isAny},
    });
    return listings;
}

/// Returns the listing that \p tracker declares, or else the last one.
static const Listing &declaredListing(const Tracker &tracker)
{
    const auto &listings = subjectListings();
    return *std::find_if(listings.begin(), listings.end() - 1, [&tracker](const Listing &listing) {
        return listing.subject->traits.name == tracker.declaredSubject;
    });
}

QList<const Subject *> allSubjects()
{
    QList<const Subject *> subjects;
    for (const Listing &listing : subjectListings())
        subjects += listing.subject.get();
    return subjects;
}

const Subject &subjectOf(const Tracker &tracker)
{
    const auto first = std::ranges::find(tracker.fields, false, &TrackerField::isHidden);
    if (first == tracker.fields.end())
        return *subjectListings().back().subject;
    const Lead lead{tracker, *first, tracker.aggregationOf(*first)};
    if (const Listing &declared = declaredListing(tracker);
        declared.inference == Listing::IfDeclared && declared.fits(lead))
        return *declared.subject;
    const auto isInferred = [&lead](const Listing &listing) {
        return listing.inference == Listing::ByFields && listing.fits(lead);
    };
    return *std::ranges::find_if(subjectListings(), isInferred)->subject;
}

bool isConsumption(const Tracker &tracker, const TrackerField &field)
{
    static const QStringList billedUnits{u"Wh"_s, u"kWh"_s, u"MWh"_s, u"m³"_s, u"ft³"_s};
    return tracker.aggregationOf(field) == TrackerKind::Amount &&
           (billedUnits.contains(field.unit) || !field.tariffs.isEmpty());
}

const SubjectTraits &declaredTraitsOf(const Tracker &tracker)
{
    return declaredListing(tracker).subject->traits;
}

QString leadingKeyOf(const Tracker &tracker)
{
    const QString firstKey = tracker.visibleFields().constFirst().key;
    const QList<CalculatedField> calculated = tracker.shownCalculatedFields();
    // The car of version 2.0 starts with the fuel, and has a field for the distance.
    const bool leadsWithRatio = traitsOf(tracker).leadsWithRatio || firstKey == Calculator::fuelKey;
    if (leadsWithRatio && !calculated.isEmpty() && Calculator(tracker, calculated.first().key).isRatio())
        return calculated.first().key;
    return firstKey;
}

} // namespace daybook
