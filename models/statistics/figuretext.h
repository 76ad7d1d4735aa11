#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// The translated text of one summary tile.
struct Figure
{
    /// Untranslated. Measurements: `latest`, `average`, `label`, `morning`, `evening`, `trend`, `range`,
    /// `progress`,
    /// `goal`, `rate`, `related`. Amounts and meters: `total`, `target`, `streak`, `dailyAverage`,
    /// `previous`, `fallingReading`, `income`, `balance`, `month`, `monthCost`, `cost`, `forecast`,
    /// `dosesToday`, `lastDose`, `doses`. Both: `calculated`, `inTarget`, `change`.
    QString id;
    QString title = {};
    QString value = {};
    QString detail = {};
    bool isWarning = false; ///< a maximum is exceeded, or a meter reading needs correction

    bool operator==(const Figure &) const = default;
};

/// The most figures that a page or a report shows.
constexpr qsizetype maxShownFigures = 6;

/// Returns the figures that suit the tracker's subject and have a value, the most important first.
QList<Figure> summaryFigures(const TrackerStatistics &statistics, const QLocale &locale = {});

/// Returns the total of \p label in \p field with its unit, or its spending and its budget, such as
/// `€260.00 of €300.00`.
QString labelAmountText(const TrackerField &field, const LabelTotal &label, const QLocale &locale = {});
/// Returns a text such as `€40.00 left` or `within budget in 2 of 3 months`. It is empty if \p label has no
/// budget.
QString labelBudgetText(const TrackerField &field, const LabelTotal &label, const QLocale &locale = {});

/// Returns a sentence that names \p omission, which belongs to \p tracker or to a view of it.
QString omissionText(const Tracker &tracker, const Omission &omission, const QLocale &locale = {});

/// Returns true if morning and evening averages are meaningful: for paired values such as blood pressure, and
/// for other measurements that are regularly taken at both times of day.
bool hasMorningAndEvening(const TrackerStatistics &statistics);

/// The translated text of a TrackerSummary.
struct SummaryText
{
    QString value;       ///< such as `124/79 mmHg`, `€842.30` or `2 of 3`; a dash if there are no entries
    QString when = {};   ///< such as `today`, `3 days ago` or `this month`
    QString line = {};   ///< both in one line for the sidebar, such as `124/79 mmHg · today`
    QString target = {}; ///< such as `€842.30 spent` or `2.3 kg to go`; can be empty
};

SummaryText summaryText(const Tracker &tracker, const TrackerSummary &summary, const QLocale &locale = {});

/// Returns the day and the time of an entry, such as `yesterday, 08:44`.
QString entryAgeText(const EntryTime &recordedAt, QDate today, const QLocale &locale = {});

/// Returns a title such as `December 2026`, `2026`, `Dec 21 – Dec 27, 2026` or `All Time`.
QString periodText(const Period &period, const QLocale &locale = {});

/// Returns the target range with its unit, such as `90–135 mmHg` or `at most €1,000.00`, or an empty string.
QString targetText(const TrackerField &field, const QLocale &locale = {});
QString targetTextWithoutUnit(const TrackerField &field, const QLocale &locale = {}); ///< see targetText()

/// Formats a sum or a recorded value with group separators and without its unit, such as `1,204.50` or
/// `7:20`. Keeps up to three fraction digits, so that displayed parts add up to their total. See withUnit().
QString formatExact(const TrackerField &field, const Rational &value, const QLocale &locale = {});

/// Formats a mean or an interpolated consumption like formatExact(), but rounds it to TrackerField::decimals.
/// Small numbers get more digits. If the field has no fixed decimals, about four significant digits are kept.
QString formatRounded(const TrackerField &field, const Rational &value, const QLocale &locale = {});

/// Formats an amount of money with two fraction digits, such as `€121.00`.
QString formatCost(const Cost &cost, const QLocale &locale = {});

/// Formats \p percentage, such as `77%`.
QString formatPercentage(int percentage, const QLocale &locale = {});

} // namespace daybook
