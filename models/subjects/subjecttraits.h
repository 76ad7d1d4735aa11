#pragma once

#include "models/tracker/tracker.h"

#include <limits>

namespace daybook {

/// Specifies which values of a field are unusual or impossible. A rule applies in every tracker,
/// because a custom tracker can also have a field for a weight.
struct ValueRule
{
    enum Kind {
        Plausible,         ///< the user is asked about a value outside the range
        Possible,          ///< see PhysicalLimits
        TypicalOfPerson,   ///< see PhysicalLimits
        PossibleForPerson, ///< see PhysicalLimits
        NearEarlierValues, ///< an amount is compared with the earlier ones; has no range
        AboveSecondField,  ///< the first visible field exceeds the second; has no range
    };
    /// As a `minimum`, excludes 0 and the negative values.
    static constexpr double aboveZero = std::numeric_limits<double>::min();

    Kind kind;
    bool (*appliesTo)(const Tracker &tracker, const TrackerField &field);
    std::optional<double> minimum = {};
    double maximum = 0;
    QString unit = {}; ///< of the range; if empty, the display unit of the field
};

/// Regular expressions for the headers of the columns that can fill a check mark, ignoring case.
struct CheckHeaders
{
    QString key = {};      ///< of the field
    QString same = {};     ///< a tick sets the mark; takes precedence
    QString opposite = {}; ///< a tick clears the mark
};

/// The rules for the rows that an import adds to a tracker.
struct ImportRules
{
    bool isDatedByEnd = false; ///< a row with a start and an end belongs to the day of its end
    /// If set, returns true if \p row and \p entry, which have the same date, record one event. The entry can
    /// come from an earlier import.
    bool (*isSameEvent)(const Tracker &tracker, const EntryFields &row, const EntryFields &entry) = nullptr;
    /// If set, returns a translated notice about the \p times of the new rows, or an empty string.
    QString (*noticeFor)(const QList<EntryTime> &times) = nullptr;
    /// A regular expression for the usual headers of the first field, ignoring case. If such a column goes to
    /// a plain tracker, the import asks whether `nameHeaders` and `isZeroUnmeasured` apply.
    QString valueHeaders = {};
    /// If not empty, each name in a column of a table, such as a drug, needs a tracker of its own. This
    /// regular expression matches the usual headers of that column, ignoring case.
    QString nameHeaders = {};
    bool isZeroUnmeasured = false;  ///< devices write 0 for the first field if they have measured nothing
    CheckHeaders checkHeaders = {}; ///< an import asks about any other column of ticks for this field
};

/// The properties that all trackers of a subject share. The defaults are those of a plain tracker.
struct SubjectTraits
{
    enum class Limits { None, Lower, Upper, Both };

    QString name; ///< such as `blood-pressure`; stored in records, and names the icon `subject-NAME.svg`
    bool isGeneric = false;           ///< nothing is known about the meaning of the fields
    bool isHealthMeasurement = false; ///< a report shows it on the page for an appointment
    bool isMainlyNote = false;        ///< the note is the content of an entry, and the values are optional
    /// An entry is a payment with a payee and a label, and labels can have budgets.
    bool hasPayments = false;
    /// An entry is one portion. It settles one time of a reminder, and keeps its size if the unit changes.
    bool hasPortions = false;
    bool hasCheckedDays = false;    ///< the user checks days off, so no entry recurs
    bool hasRefunds = true;         ///< an amount of money can be negative
    bool hasMeansByLabel = false;   ///< see TrackerView::hasMeansByLabel
    bool leadsWithRatio = false;    ///< see leadingKeyOf()
    bool showsLatestResult = false; ///< the figure of a formula is its latest result instead of its mean
    /// The limits of a target that the settings offer before More Options, in addition to the stored ones.
    Limits limits = Limits::Both;
    bool hasGoal = false;   ///< the settings offer a Goal before More Options
    QString heightKey = {}; ///< of the constant for a person's height, if there can be one
    QList<ValueRule> valueRules = {};
    ImportRules importRules = {};
};

} // namespace daybook
