#pragma once

#include "models/tracker/tracker.h"

#include <QLocale>

/// \file
/// The optional questions that complete a tracker. The functions are pure.

namespace daybook {

enum class SetupItem {
    Name,
    Unit,
    EconomyUnit,
    Currency,
    Height,
    Goal,    ///< the value toward which a measurement should move
    Minimum, ///< of each day
    Range,
    Days, ///< the answer is a Schedule::toString(), or a number of times per week such as `3/week`
    StartDay,
    Dose,
    Reminder,
    Budget,
    Payday,
    EnergyContent,
    Price,
};

/// The texts of the answers, as the user has typed them. An empty text removes a setting.
using SetupTexts = QMap<SetupItem, QString>;

struct SetupQuestion
{
    SetupItem item;
    QString title;            ///< translated; names the unit of the answer
    QString answer = {};      ///< describes the current state of the tracker
    QString example = {};     ///< shows the form of an answer
    QStringList choices = {}; ///< if not empty, the answer is one of them
};

/// Returns up to three questions for the subject of \p tracker. Their titles follow the units in \p typed.
QList<SetupQuestion> setupQuestions(const Tracker &tracker, const QLocale &locale,
                                    const SetupTexts &typed = {});

struct SetupAnswers
{
    SetupTexts texts = {};           ///< a missing or unchanged text changes nothing
    QList<SetupItem> confirmed = {}; ///< the user has kept an unlikely answer
    /// Contains true if the previous value was wrong, and false if it has changed today.
    QMap<SetupItem, bool> corrections = {};
};

/// Explains why an answer cannot be saved yet.
struct SetupProblem
{
    enum Kind {
        Impossible,
        Unlikely,     ///< see SetupAnswers::confirmed
        ReplacesPast, ///< see SetupAnswers::corrections
    };

    SetupItem item;
    Kind kind;
    QString text; ///< translated
};

struct SetupResult
{
    Tracker tracker;                          ///< save it only if there is no `problem`
    QDate targetStart = {};                   ///< for EntryStore::saveTracker()
    std::optional<SetupProblem> problem = {}; ///< of the first question that has one
};

/// Returns \p tracker with \p answers, and without Tracker::isSetupPending.
SetupResult applySetup(const Tracker &tracker, const SetupAnswers &answers, const Calendar &calendar,
                       QDate today, const QLocale &locale);

/// Returns the times per week in the answer \p text to SetupItem::Days, or 0 if it is a schedule.
int timesPerWeekIn(const QString &text);
QString timesPerWeekAnswer(int times); ///< reverses timesPerWeekIn()

} // namespace daybook
