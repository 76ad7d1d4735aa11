#pragma once

#include "models/tracker/tracker.h"

namespace daybook {

struct SetupEditor;

/// The texts of the answers, as the user has typed them, by SetupQuestion::item. An empty text removes a
/// setting.
using SetupTexts = QMap<QString, QString>;

struct SetupAnswers
{
    SetupTexts texts = {};      ///< a missing or unchanged text changes nothing
    QStringList confirmed = {}; ///< the user has kept an unlikely answer
    /// Contains true if the previous value was wrong, and false if it has changed today.
    QMap<QString, bool> corrections = {};
};

/// Explains why an answer cannot be saved yet.
struct SetupProblem
{
    enum Kind {
        Impossible,
        Unlikely,     ///< see SetupAnswers::confirmed
        ReplacesPast, ///< see SetupAnswers::corrections
    };

    QString item;
    Kind kind;
    QString text; ///< translated
};

/// An answer to a question about days.
struct ScheduleChoice
{
    QString text;   ///< translated
    QString answer; ///< if it contains `%1`, the user also chooses a number of days
};

/// An optional question that completes a tracker.
struct SetupQuestion
{
    QString item; ///< untranslated, such as `goal`; unique among the questions of a tracker
    /// Changes SetupEditor::edited according to SetupEditor::text, or returns the problem of that answer.
    std::optional<SetupProblem> (*apply)(SetupEditor &setup) = nullptr;
    QString title;            ///< translated; names the unit of the answer
    QString answer = {};      ///< describes the current state of the tracker
    QString example = {};     ///< shows the form of an answer
    QStringList choices = {}; ///< if not empty, the answer is one of them
    /// If not empty, the answer is a Schedule::toString() for every day or for weekdays, or one of these.
    QList<ScheduleChoice> otherSchedules = {};
};

struct SetupResult
{
    Tracker tracker;                          ///< save it only if there is no `problem`
    QDate targetStart = {};                   ///< for EntryStore::saveTracker()
    std::optional<SetupProblem> problem = {}; ///< of the first question that has one
};

} // namespace daybook
