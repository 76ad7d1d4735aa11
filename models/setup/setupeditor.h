#pragma once

#include "models/setup/setupquestion.h"

#include <QCoreApplication>
#include <QLocale>

namespace daybook {

/// Describes a tracker as questions, and applies their answers to a copy of it.
struct SetupEditor
{
    Q_DECLARE_TR_FUNCTIONS(SetupEditor)

public:
    using Problem = std::optional<SetupProblem>;

    const Tracker original;
    const SetupAnswers answers;
    const QLocale locale;
    const QDate today;
    const Instant now = {}; ///< not set while the questions are only described
    const TrackerField first = original.visibleFields().constFirst();
    Tracker edited = original;
    SetupQuestion current = {}; ///< see select()
    QString text = {};          ///< the answer to `current`

    SetupQuestion nameQuestion(const QString &title = tr("Name")) const;
    /// Offers \p units, and the current unit, for the first field.
    SetupQuestion unitQuestion(QStringList units) const;
    SetupQuestion reminderQuestion(const QList<QTime> &example = {QTime(20, 0)},
                                   const QString &title = tr("Remind me at")) const;
    QString typedUnit() const; ///< the answer to unitQuestion()
    QString withTypedUnit(const QString &title) const;
    QString valueText(const std::optional<Quantity> &value) const; ///< of the first field; empty for no value

    void select(const SetupQuestion &question); ///< Sets `current` and `text`.
    TrackerField &field(qsizetype index = 0);   ///< a visible field of `edited`
    QString quoted() const { return text.left(40); }
    Problem impossible(const QString &explanation) const;
    Problem notPositive(double example) const;
    /// Asks whether the value \p understood is correct if it \p isUnlikely, unless the user has confirmed it.
    Problem askIf(bool isUnlikely, const QString &understood) const;
    /// Asks about \p value unless it is from \p lowest to \p highest in \p unit.
    Problem askIfOutside(const std::optional<Quantity> &value, int lowest, int highest, const QString &unit);
    /// Asks whether the value that applies since \p previousStart was wrong, unless no entry depends on it.
    Problem askAboutPast(QDate previousStart) const;
    /// Returns the first day of a value that replaces the one from \p previousStart.
    QDate startAfter(QDate previousStart) const;
    /// Parses the answer as a positive value of the first field. \p value is empty for an empty answer.
    Problem readPositive(std::optional<Quantity> &value);
    /// Parses the answer as times of day, and sorts them.
    Problem readTimes(QList<QTime> &times) const;
    QString timesText(const QList<QTime> &times) const; ///< reverses readTimes()
    /// Reads `LOWEST-HIGHEST` or `HIGHEST`, in which a limit can be missing. Returns false if it is invalid.
    bool readLimits(TrackerField &limited, const QString &limits) const;
    QString limitsText(const TrackerField &limited) const; ///< reverses readLimits()
};

} // namespace daybook
