#pragma once

#include "models/subjects/subject.h"

namespace daybook {

/// The monthly payment to a supplier, from the billing month that contains a certain day.
struct Advance
{
    QDate from = {}; ///< null for the advance that applies from the beginning
    Decimal amount = {};
    QString currency = {}; ///< empty if the meter had no price yet

    bool operator==(const Advance &) const = default;
};

/// The quantities on the bill for the previous year.
struct LastBill
{
    QDate from = {};                   ///< a day of the billing year that follows the bill
    std::optional<Quantity> used = {}; ///< the sum of all rates
    std::optional<Quantity> fedIn = {};

    bool operator==(const LastBill &) const = default;
};

/// How the supplier of a meter is paid. It is stored in Tracker::subjectSettings; see trackers.md.
struct Billing
{
    static constexpr int monthsPerYear = 12;

    QList<Advance> advances = {};     ///< oldest first
    QDate yearStart = {};             ///< the first day of any billing year; null for January 1
    int paymentCount = monthsPerYear; ///< per year; the first months have no payment if there are fewer
    QList<LastBill> lastBills = {};   ///< oldest first

    static Billing of(const Tracker &meter);
    void writeTo(Tracker &meter) const;
    /// Describes \p setting if it is a part of a Billing.
    static SettingText settingText(const SubjectSetting &setting, const QLocale &locale);

    /// Returns the twelve months of the billing year that contains \p day.
    QList<DateRange> monthsOfYear(QDate day) const;
    DateRange yearOf(QDate day) const;
    /// Returns the bill before the billing year of \p day. Its members are empty if it is unknown.
    LastBill lastBillOn(QDate day) const;
    /// Replaces lastBillOn() for the day LastBill::from.
    void setLastBill(const LastBill &bill);

    bool operator==(const Billing &) const = default;
};

/// Returns true if \p tracker is a meter of a household, or its consumption.
bool canHaveAdvance(const Tracker &tracker);
/// Returns a field for an amount in the currency of the prices of \p meter.
TrackerField advanceField(const Tracker &meter);
/// Returns a field for a quantity in the unit on the bills of \p meter, such as kWh for gas.
TrackerField billedField(const Tracker &meter);

} // namespace daybook
