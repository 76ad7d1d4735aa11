#pragma once

#include "models/statistics/statistics.h"

namespace daybook {

/// The translated text of one summary tile.
struct Figure
{
    QString id; ///< untranslated, such as `latest` or `total`
    QString title = {};
    QString value = {};
    QString detail = {};
    bool isWarning = false; ///< a maximum is exceeded, or a meter reading needs correction

    bool operator==(const Figure &) const = default;
};

/// Paper is read on a later day, so it has dates instead of words such as "today".
enum class FigureMedium { Screen, Paper };

/// The most figures that a page or a report shows.
constexpr qsizetype maxShownFigures = 6;

/// Returns the figure \p id of \p figures, or null.
Figure *findFigure(QList<Figure> &figures, QStringView id);

/// Returns true if morning and evening averages are meaningful: for paired values such as blood pressure, and
/// for other measurements that are regularly taken at both times of day.
bool hasMorningAndEvening(const TrackerStatistics &statistics);

/// Creates the figures for one TrackerStatistics, from which a subject chooses. A figure that does not apply
/// has the value unknownFigure().
class FigureBuilder
{
public:
    /// \p statistics must have fields, and must outlive the builder.
    FigureBuilder(const TrackerStatistics &statistics, const QLocale &locale,
                  FigureMedium medium = FigureMedium::Screen);

    const TrackerStatistics &statistics() const { return m_statistics; }
    const QLocale &locale() const { return m_locale; }
    bool isForPaper() const { return m_medium == FigureMedium::Paper; }

    /// Returns all figures for the kind of the tracker, the most important first.
    QList<Figure> figuresOfKind() const;

    /// Returns the last reading of the period that is not in the future, or null.
    const Reading *latestReading() const;
    /// Returns true if the latestReading() can be titled as the one of today, which it cannot on paper.
    bool hasReadingToday() const;
    /// Returns the 7-day average of the field with the index \p field on \p day.
    std::optional<Rational> averageOn(qsizetype field, QDate day) const;

    /// Returns the total of the period, followed by the result of a calculated field.
    QList<Figure> totals() const;
    Figure total(const QString &id, const QString &title, const Bucket &bucket) const;
    bool isTargetPeriod() const; ///< true if the period has the length of the target's period
    /// Returns the progress if isTargetPeriod(), and otherwise the share of the periods that met the target.
    /// \p budgetTitle replaces the title of that share if the target is only a maximum.
    Figure target(const QString &budgetTitle = {}) const;
    Figure streak() const;
    /// Returns the figures that compare the total with other periods and with one day.
    QList<Figure> comparisons() const;

private:
    /// Returns the number for a field, or an empty string if it is unknown.
    using FieldFormatter = std::function<QString(const TrackerField &field, qsizetype index)>;
    using Member = std::optional<Rational> FieldStatistics::*;

    QList<Figure> measurementFigures() const;
    QString headline(const FieldFormatter &format) const;
    QString roundedHeadline(const Bucket &bucket, Member member) const;
    Figure latest() const;
    Figure mean(const QString &id, const QString &title, const Bucket &bucket) const;
    QList<Figure> labelMeans() const;
    QList<Figure> relatedTotals() const;
    QList<Figure> calculated() const;
    QList<Figure> goalFigures(const GoalProgress &progress) const;
    Figure trend() const;
    Figure range() const;
    Figure shareInTarget(const TargetCounts &counts, const QString &totalText,
                         const QString &budgetTitle = {}) const;
    Figure change(const Bucket &previous, Member member, const QString &title) const;
    Figure changeOfTotal(const Bucket &previous) const;
    Figure targetProgress(qsizetype index) const;

    const TrackerStatistics &m_statistics;
    const Tracker &m_tracker;
    QList<TrackerField> m_fields;
    QLocale m_locale;
    FigureMedium m_medium;
};

} // namespace daybook
