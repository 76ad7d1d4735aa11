#include "ui/trackers/mergequestionlist.h"

#include "ui/conflict/wrappingradiobutton.h"
#include "ui/widgets/controls.h"

#include <QBoxLayout>
#include <QLabel>

namespace daybook {

using namespace Qt::StringLiterals;

MergeQuestionList::MergeQuestionList(QWidget *parent) : QScrollArea(parent)
{
    setFrameShape(NoFrame);
    setFocusPolicy(Qt::NoFocus);
    setWidgetResizable(true);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    hide();
}

void MergeQuestionList::setMapping(const std::optional<TrackerMapping> &mapping)
{
    m_answers.clear();
    m_firstButtons.clear();
    auto *contents = new QWidget;
    auto *column = new QVBoxLayout(contents);
    column->setContentsMargins({});
    int lineCount = 0;
    if (mapping) {
        const TrackerMerge merge = TrackerMerge::of(*mapping, {}, locale());
        if (!merge.addedFormulas.isEmpty()) {
            column->addWidget(
                createWrappingLabel(tr("“%1” also gets these calculated fields: %2")
                                        .arg(mapping->target.title(), merge.addedFormulas.join(u", "_s))));
            lineCount += 2;
        }
        for (const MergeQuestion &question : merge.openQuestions) {
            lineCount += 5;
            //: %1 is a setting, such as "Reminder".
            QLabel *subject = createWrappingLabel(tr("%1: Which do you want to keep?").arg(question.subject));
            column->addWidget(subject);
            column->addWidget(createChoices(question, *mapping));
        }
    }
    column->addStretch();
    setWidget(contents);
    setMinimumHeight(std::min(lineCount, 14) * fontMetrics().height());
    setHidden(lineCount == 0);
}

QWidget *MergeQuestionList::createChoices(const MergeQuestion &question, const TrackerMapping &mapping)
{
    auto *choices = new QWidget;
    auto *row = new QHBoxLayout(choices);
    row->setContentsMargins({});
    const auto addChoice = [&](MergeAnswer answer, const QString &objectName, const QString &text) {
        auto *button = new WrappingRadioButton;
        button->setObjectName(objectName);
        button->setPlainText(text, question.subject + u'\n' + text);
        row->addWidget(button, 1);
        connect(button, &QRadioButton::toggled, this, [this, key = question.key, answer](bool isChecked) {
            if (isChecked)
                m_answers.insert(key, answer);
        });
        return button;
    };
    //: A tracker and its setting
    const QString setting = tr("From “%1”: %2");
    m_firstButtons.append(
        {question.key, addChoice(MergeAnswer::Target, u"keepTargetButton"_s,
                                 setting.arg(mapping.target.title(), question.targetText))});
    addChoice(MergeAnswer::Source, u"keepSourceButton"_s,
              setting.arg(mapping.source.title(), question.sourceText));
    if (question.allowsBoth)
        addChoice(MergeAnswer::Both, u"keepBothSettingsButton"_s, tr("Both"));
    return choices;
}

bool MergeQuestionList::focusOpenQuestion()
{
    const auto open = std::ranges::find_if(
        m_firstButtons, [this](const auto &button) { return !m_answers.contains(button.first); });
    if (open == m_firstButtons.end())
        return false;
    open->second->setFocus();
    ensureWidgetVisible(open->second);
    return true;
}

} // namespace daybook
