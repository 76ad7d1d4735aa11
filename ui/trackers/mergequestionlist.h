#pragma once

#include "models/tracker/editing/trackermerge.h"

#include <QScrollArea>

namespace daybook {

/// Lists the contradictions between two trackers, and lets the user choose the settings that a merge keeps.
class MergeQuestionList final : public QScrollArea
{
    Q_OBJECT

public:
    explicit MergeQuestionList(QWidget *parent = nullptr);

    /// Shows the questions of \p mapping without answers. Hides the widget if there are none.
    void setMapping(const std::optional<TrackerMapping> &mapping);
    const MergeAnswers &answers() const { return m_answers; }
    /// Focuses the first question without an answer. \returns false if all questions have one.
    bool focusOpenQuestion();

private:
    QWidget *createChoices(const MergeQuestion &question, const TrackerMapping &mapping);

    QList<std::pair<QString, QWidget *>> m_firstButtons; ///< with their MergeQuestion::key
    MergeAnswers m_answers;
};

} // namespace daybook
