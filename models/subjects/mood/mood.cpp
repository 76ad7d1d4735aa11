#include "models/subjects/mood/mood.h"

#include "models/subjects/subject.h"

using namespace Qt::StringLiterals;

namespace daybook {

namespace {

/// A mood, or any other rating.
class MoodSubject final : public Subject
{
    Q_DECLARE_TR_FUNCTIONS(MoodSubject)

public:
    MoodSubject()
        : Subject({.name = u"mood"_s, .isHealthMeasurement = true, .limits = SubjectTraits::Limits::None})
    {
    }

    QList<TrackerTemplate> templates(const QLocale &) const override
    {
        return {createTemplate(DailyLife, tr("A rating and a note"), 7,
                               {.name = tr("Mood"), .fields = {moodField()}})};
    }

    QList<SetupQuestion> questions(const SetupEditor &setup) const override
    {
        return {setup.reminderQuestion()};
    }

    EntryStyle entryStyle(const Tracker &) const override
    {
        return {.cardInput = EntryStyle::CardInput::Rating};
    }

    QList<Figure> figures(const FigureBuilder &builder) const override
    {
        QList<Figure> figures = builder.figuresOfKind();
        if (Figure *latest = findFigure(figures, u"latest"); latest && builder.hasReadingToday())
            latest->title = tr("Today");
        return figures;
    }
};

} // namespace

TrackerField moodField()
{
    return {.key = u"mood"_s,
            .name = MoodSubject::tr("Mood"),
            .type = FieldType::Rating,
            .ratingWords = {MoodSubject::tr("Awful"), MoodSubject::tr("Bad"), MoodSubject::tr("Okay"),
                            MoodSubject::tr("Good"), MoodSubject::tr("Great")}};
}

std::unique_ptr<Subject> createMood() { return std::make_unique<MoodSubject>(); }

} // namespace daybook
