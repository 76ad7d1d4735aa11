#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

/// The number of the entries that match a search, and the sums of their amounts. See "Search" in
/// statistics.md.
struct SearchTotals
{
    struct Sum
    {
        enum Kind { Spending, Income, Other };

        Kind kind = Other;
        QString title = {};      ///< names the tracker and the field; empty unless `kind` is Other
        TrackerField field = {}; ///< has the unit and the format of `value`
        Rational value = {};     ///< spending is positive, even if its tracker stores it as negative

        bool operator==(const Sum &) const = default;
    };

    qint64 count = 0;
    QList<Sum> sums = {}; ///< in the order of Sum::Kind

    /// Adds \p value, which is in \p unit, to the sum for the field \p fieldKey of \p tracker. Does nothing
    /// unless that field is a visible amount.
    void add(const Tracker &tracker, const QString &fieldKey, const Rational &value, const QString &unit);
    /// Returns the translated number of entries, followed by each sum.
    QStringList texts(const QLocale &locale) const;

    bool operator==(const SearchTotals &) const = default;
};

} // namespace daybook
