#pragma once

#include "models/import/parsers/unitspelling.h"
#include "models/units/unit.h"

#include <QString>

// The words from which profiles are suggested, in the most common languages.

namespace daybook {

/// The meaning of a word in a column name or a cell.
enum class Term {
    Date,
    SecondaryDate, ///< a date that is not the time of the entry if there is another, such as a value date
    TimeOfDay,
    Hour,
    Minute,
    Year,
    Month,
    Day,
    Account,
    Duration,
    Zone,
    Value, ///< a name that does not describe the measurement
    Money,
    Price,     ///< money that can have three fraction digits
    Converted, ///< an amount in another currency than that of the account
    Debit,
    Credit,
    Balance,
    CarriedBalance, ///< describes a row with the opening or closing balance
    Total,
    Statistic, ///< an average, a minimum or a maximum
    Status,
    Failed, ///< the status of a payment that was not made, or not yet
    Unit,
    Tracker,
    Category,
    Source,     ///< the sensor or user that a row belongs to
    SeriesName, ///< describes a column named Value
    Note,
    Payee, ///< also a Note
    Systolic,
    Diastolic,
    Pulse,
    Pressure,
    Weight,
    Glucose,
    Body,    ///< a measurement that cannot be zero
    Sum,     ///< a measurement whose values are added up
    Steps,   ///< a sum that is always a whole number
    Score,   ///< a judgment, such as a mood
    Neutral, ///< money that is neither spent nor received
    Meter,
};

/// A column name or other short text that can be searched for terms.
class Phrase
{
public:
    /// Splits \p text into words at punctuation and at changes of case. Ignores case and accents.
    explicit Phrase(QStringView text = {});

    bool has(Term term) const;
    bool hasAny(std::initializer_list<Term> terms) const;
    /// Returns true if the phrase has any term at all.
    bool isKnown() const;
    /// Returns true if the phrase names something that is measured.
    bool namesMeasurement() const;
    /// Returns the folded words, with a space before and after each.
    const QString &words() const { return m_words; }

private:
    QString m_words;
    mutable quint64 m_checkedTerms = 0; ///< a bit for each Term; a wide table tests each name many times
    mutable quint64 m_foundTerms = 0;
};

/// The text of a header cell, split into a name and a unit.
struct ColumnName
{
    QString name;
    QString unit;
    Phrase phrase; ///< of the name

    /// Recognizes a unit in brackets or at the end, as in `Weight (kg)` and `weight_kg`.
    static ColumnName parse(QStringView text);
};

/// Returns the key that the tracker templates use for a field named \p name, or an empty string.
QString standardFieldKey(const QString &name);
/// Returns true if \p name, such as `Value` or `Amount`, could describe the field of any tracker.
bool isGenericFieldName(const QString &name);

/// Returns true if the trimmed \p text is empty or means "not measured", such as `--` or `null`.
bool isMissingValue(QStringView text);
/// Returns true for a tick mark or a word such as `yes`, false for the opposite, and otherwise no value.
std::optional<bool> tickOf(QStringView text);
/// Returns -1 if the cell \p text means outgoing money, such as `Debit` or `Af`, 1 for incoming money, and 0
/// otherwise.
int directionOf(QStringView text);

} // namespace daybook
