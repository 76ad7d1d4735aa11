#pragma once

#include "models/tracker/tracker.h"

#include <QCoreApplication>

#include <memory>

namespace daybook {

/// Evaluates one CalculatedField with muparser. See "Calculated fields" in statistics.md.
///
/// Copies share their state, so use a calculator and its copies in one thread at a time.
class Calculator
{
    Q_DECLARE_TR_FUNCTIONS(Calculator)

public:
    /// The key of the only meter that a formula can use, and the key of the field that must accompany it.
    static constexpr QLatin1StringView odometerKey{"odometer"};
    static constexpr QLatin1StringView fuelKey{"fuel"};
    static constexpr int maxFormulaLength = 200; ///< of the typed text

    /// Prepares the calculated field \p fieldKey, which \p tracker must have.
    Calculator(const Tracker &tracker, const QString &fieldKey);

    /// Explains in a translated sentence why the formula never has a value. Empty if it is valid.
    QString problem() const;
    /// Returns the stored fields on which the result depends, in the order of Tracker::fields.
    QList<TrackerField> inputs() const;
    /// Returns true if the formula uses the meter odometerKey. It then applies to the sums between two
    /// readings of that meter, and not to one entry.
    bool usesOdometer() const;
    /// Returns true if the result changes with one amount, but not if all amounts grow by the same factor. A
    /// period then has the result for their sums.
    bool isRatio() const;
    /// Returns Amount if an input is an amount and the result is no ratio, and otherwise Measurement.
    TrackerKind kind() const;

    /// Returns \p values, which are those of inputs(), with 0 for each empty one if the formula only adds
    /// amounts. Returns no value if all are empty, or if any other formula has an empty input.
    std::optional<QList<double>> completed(const QList<std::optional<double>> &values) const;
    /// Returns the result for \p values, which are those of inputs() in their display units. Returns no value
    /// after a division by zero, or if the magnitude of the result is 10^12 or more. Uses the constants of \p
    /// day.
    std::optional<double> evaluate(const QList<double> &values, QDate day) const;
    /// Returns the result for \p entry, rounded to CalculatedField::decimals. Returns no value if an input
    /// cannot be converted, or like completed().
    std::optional<Rational> valueOf(const EntryFields &entry) const;

    /// Gives the calculated field \p fieldKey of \p tracker the typed formula \p text.
    ///
    /// The formula refers to each field by its key and a unit. That is the display unit, unless the name is
    /// followed by another one, as in `Distance[km]`. A BMI keeps the units of its current formula.
    ///
    /// A text without a field is a constant in CalculatedField::unit. It applies from \p from, or corrects
    /// the latest value if that is null. The first value of a constant applies to all days. The constant
    /// \p heightKey is read with parseHeight().
    ///
    /// Fails with InvalidValue and a translated sentence if \p text has an unknown word or is an invalid
    /// constant. For other errors, see problem().
    static Result<void> setFormula(Tracker &tracker, const QString &fieldKey, const QString &text,
                                   const QLocale &locale, QDate from = {}, const QString &heightKey = {});
    /// Returns the formula or the latest constant of \p field in the form that setFormula() accepts.
    static QString formulaText(const Tracker &tracker, const CalculatedField &field, const QLocale &locale);
    /// Works like formulaText(), but also omits the units that a BMI keeps.
    static QString plainFormulaText(const Tracker &tracker, CalculatedField field, const QLocale &locale);
    /// Lists the units in which \p formula reads its fields, such as `Weight in kg, Height in m`.
    static QString unitsText(const Tracker &tracker, const QString &formula);

private:
    static Result<QString> parseFormula(const Tracker &tracker, const QString &fieldKey, const QString &text,
                                        const QLocale &locale);

    struct Private;
    std::shared_ptr<Private> d;
};

} // namespace daybook
