#pragma once

#include "models/tracker/trackermapping.h"

namespace daybook {

/// The tracker whose setting a merge keeps.
enum class MergeAnswer { Target, Source, Both };
using MergeAnswers = QMap<QString, MergeAnswer>; ///< by MergeQuestion::key

/// A contradiction between the settings of two trackers, or a pair of similar rules. The texts are
/// translated.
struct MergeQuestion
{
    QString key;     ///< such as `reminder` or `prices:reading`
    QString subject; ///< such as "Reminder"
    QString targetText;
    QString sourceText;
    bool allowsBoth = false; ///< otherwise MergeAnswer::Both is no answer

    bool operator==(const MergeQuestion &) const = default;
};

/// Combines the settings and rules of two trackers. See "Merging and deleting" in trackers.md.
struct TrackerMerge
{
    Tracker target; ///< with the fields, settings and rules of both; it prevails where an answer is missing
    QList<MergeQuestion> openQuestions = {};
    QMap<RecordId, RecordId> droppedRules = {}; ///< by the id of the similar rule that the user has kept
    QStringList addedFormulas = {};             ///< the names of the calculated fields that the target gains

    /// Merges the source of \p mapping into its target. Without \p answers, the result lists all questions.
    static TrackerMerge of(const TrackerMapping &mapping, const MergeAnswers &answers = {},
                           const QLocale &locale = {});
};

/// Returns \p tracker without the field \p fromKey, whose settings, rules and formulas then apply to \p
/// toKey. The settings of \p toKey prevail. Fails with InvalidValue if the fields are incompatible.
Result<Tracker> withCombinedFields(Tracker tracker, const QString &fromKey, const QString &toKey);
/// Moves the value of \p entry from \p fromKey to \p toKey. Fails with InvalidValue if both fields have a
/// value, and the values differ.
Result<void> combineValues(EntryFields &entry, const QString &fromKey, const QString &toKey);

} // namespace daybook
