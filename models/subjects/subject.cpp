#include "models/subjects/subject.h"

#include "models/figures/figuretext.h"
#include "models/tracker/trackerrecord.h"

namespace daybook {

TrackerTemplate Subject::createTemplate(Group group, const QString &description, int color, Tracker tracker,
                                        const QString &id) const
{
    const QStringList groups{tr("Health"), tr("Daily Life"), tr("Money and Home"), tr("Anything Else")};
    tracker.color = trackerColors().at(color);
    tracker.declaredSubject = traits.isGeneric ? QString() : traits.name;
    return {id.isEmpty() ? traits.name : id, groups.at(group), description, tracker};
}

QList<TrackerTemplate> trackerTemplates(const QLocale &locale)
{
    QList<TrackerTemplate> templates;
    for (const Subject *subject : allSubjects())
        templates += subject->templates(locale);
    return templates;
}

std::optional<Tracker> templateTracker(const QString &id, const QLocale &locale)
{
    const QList<TrackerTemplate> templates = trackerTemplates(locale);
    const auto found = std::ranges::find(templates, id, &TrackerTemplate::id);
    return found == templates.end() ? std::nullopt : std::optional(found->tracker);
}

QList<SetupQuestion> setupQuestions(const Tracker &tracker, const QLocale &locale, QDate today,
                                    const SetupTexts &typed)
{
    return subjectOf(tracker).questions({tracker, {typed}, locale, today});
}

SetupResult applySetup(const Tracker &tracker, const SetupAnswers &answers, const Calendar &calendar,
                       QDate today, const QLocale &locale, Instant now)
{
    SetupEditor editor{tracker, answers, locale, today, now};
    for (const SetupQuestion &question : setupQuestions(tracker, locale, today)) {
        if (answers.texts.value(question.item, question.answer) == question.answer)
            continue;
        editor.select(question);
        if (const auto problem = question.apply(editor))
            return {tracker, {}, problem};
    }

    SetupResult result{editor.edited};
    result.tracker.isSetupPending = false;
    // The first answers replace the target of the template, and a budget never applies to earlier months.
    if (!tracker.isSetupPending || traitsOf(tracker).hasPayments)
        result.targetStart = defaultTargetStart(tracker, result.tracker, calendar, today);
    return result;
}

QList<Figure> summaryFigures(const TrackerStatistics &statistics, const QLocale &locale, FigureMedium medium)
{
    if (statistics.overall.fields.isEmpty())
        return {};
    QList<Figure> figures = subjectOf(statistics.tracker).figures({statistics, locale, medium});
    figures.removeIf([](const Figure &figure) { return figure.value == unknownFigure(); });
    return figures;
}

SummaryText summaryText(const Tracker &tracker, const TrackerSummary &summary, const QLocale &locale)
{
    const TrackerView view(tracker, leadingKeyOf(tracker));
    return subjectOf(view).describe(view, summary, locale);
}

} // namespace daybook
