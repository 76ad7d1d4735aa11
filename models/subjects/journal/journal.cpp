#include "models/subjects/money/cashflow.h"
#include "models/subjects/mood/mood.h"
#include "models/subjects/subject.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// Notes by day, each with an optional mood.
class JournalSubject final : public Subject
{
    Q_DECLARE_TR_FUNCTIONS(JournalSubject)

public:
    JournalSubject()
        : Subject({.name = u"journal"_s, .isMainlyNote = true, .limits = SubjectTraits::Limits::None})
    {
    }

    QList<TrackerTemplate> templates(const QLocale &) const override
    {
        return {createTemplate(DailyLife, tr("Notes by day"), 9,
                               {.name = tr("Journal"), .fields = {moodField()}})};
    }

    QList<SetupQuestion> questions(const SetupEditor &setup) const override
    {
        return {setup.reminderQuestion()};
    }

    EntryStyle entryStyle(const Tracker &tracker) const override
    {
        const bool hasMood = tracker.visibleFields().constFirst().type == FieldType::Rating;
        return {.cardInput = hasMood ? EntryStyle::CardInput::Rating : EntryStyle::CardInput::Text,
                .hasTrend = false,
                .hasTarget = false};
    }

    /// A journal whose fields have become a meter or money keeps its cost or its balance.
    QList<Figure> figures(const FigureBuilder &builder) const override
    {
        TrackerView plain = builder.statistics().tracker;
        plain.declaredSubject.clear();
        if (plain.kind == TrackerKind::Meter || cashFlowOf(plain, builder.statistics().overall))
            return subjectOf(plain).figures(builder);
        return builder.figuresOfKind();
    }

    SummaryText describe(const Tracker &tracker, const TrackerSummary &summary,
                         const QLocale &locale) const override
    {
        return summary.latest ? lastEntrySummary(summary, locale) : summaryOfKind(tracker, summary, locale);
    }
};

} // namespace

std::unique_ptr<Subject> createJournal() { return std::make_unique<JournalSubject>(); }

} // namespace daybook
